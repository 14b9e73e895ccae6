// Renames or deletes a part, with all that refers to it. The schema says which words of the text are names.
import { isMap, isScalar, isSeq } from 'yaml';
import { contains } from '../map/graph.ts';
import { list_of } from '../text/names.ts';
import { type Draft, new_name } from './design_edits.ts';
import { written_places } from './members.ts';
import { names_in, type Part } from './parts.ts';
import type { Guide } from './schema/guide.ts';
import { with_whole_shares } from './shares.ts';
import { stacks_of_copies } from './stacks.ts';
import { overwrite, unset, unshared } from './yaml/changes.ts';
import { apply, remove_item } from './yaml/edits.ts';
import { keys_at, parse, type Path, path_in, scalars, value_at, type Visited } from './yaml/tree.ts';

/** The schema's word for a name of each section. */
const KINDS = { places: 'place', components: 'component', capabilities: 'capability', users: 'users', faults: 'fault', teams: 'team', expect: 'expectation' };

/** Fields whose names, or keys, the schema does not mark. */
const UNMARKED = new Map([['only_for', 'capability'], ['in', 'place'], ['origins', 'component'], ['trip_of', 'component'], ['places', 'place']]);

/** Without one of these, what has it would mean something else. */
const ESSENTIAL = ['only_for', 'uses', 'watches', 'when'];
const CONDITIONS = ['watches', 'when'];
const SHARED_OUT = ['uses', 'one_of'];

/** What a step of a runbook says about its action. */
const DETAILS = new Map([['rebuild', ['in']], ['scale', ['in', 'by']], ['throttle', ['by']]]);

const is_section = (step: unknown): step is Part['section'] => Object.keys(KINDS).includes(String(step));
const in_base = (path: Path): Path => (path[0] === 'variants' ? path.slice(2) : path[0] === 'switches' ? path.slice(3) : path);

/** Which steps of a reference are the part's own name. The second is a component in the call web/db, but not in a member such as vault/db. */
function named_steps(text: string, reference: string, { section, name }: Part): number[] {
  if (section === 'places') return contains(name, reference) ? [name.split('/').length - 1] : [];
  const [first, second] = reference.split('/');
  const is_member = () => keys_at(parse(text), ['components', first, 'members']).includes(name) || value_at(parse(text), ['components', first, 'members', name]) !== undefined;
  const is_call = () => second === name && !is_member() && !['places', 'teams'].some((other) => keys_at(parse(text), [other]).includes(first));
  return [...(first === name ? [0] : []), ...(section === 'components' && is_call() ? [1] : [])];
}

/** Finds the name in a change that is written as for --set: components.db.replicas=1. */
function in_change({ section, name }: Part): RegExp {
  const as_step = String.raw`\b(?:${section === 'components' ? 'components|needs' : section})\.`;
  const as_value = String.raw`\.(?:needs|one_of|in)=(?:\[(?:.*, ?)?)?`;
  return new RegExp(String.raw`(?<=${as_step}|${as_value})${name}(?![\w-])`, 'g');
}

const is_change = (path: Path) => path.includes('falsified_by');

/** The entry's own keys are among them. */
function references(text: string, guide: Guide, part: Part): Visited[] {
  return [...scalars(parse(text).contents)].filter(({ path, node, is_key }) => {
    if (is_change(path)) return in_change(part).test(String(node.value));
    if (named_steps(text, String(node.value), part).length === 0) return false;
    const own = in_base(path);
    if (is_key && own.length === 2 && own[0] === part.section) return true;
    const field = is_key ? own.slice(0, -1) : own;
    const kinds = guide.forms_at(field).map((form) => form[is_key ? 'x-keys' : 'x-names']);
    const unmarked = UNMARKED.get(String(field.filter((step) => typeof step === 'string').pop()));
    return [...kinds, unmarked].some((kind) => kind === KINDS[part.section] || kind === 'anything');
  });
}

function refuse_copy(text: string, { name }: Part): void {
  const stack = stacks_of_copies(parse(text)).get(name);
  if (stack) throw new Error(`The stack ${stack} makes ${name}. Rename or remove it there.`);
}

/** In all designs. A zone stays in its region. */
export function renamed(draft: Draft, guide: Guide, part: Part, typed: string): string {
  const { text } = draft;
  refuse_copy(text, part);
  const to = new_name(draft, typed, part.name, part.name);
  const own = to.slice(to.lastIndexOf('/') + 1);
  return apply(text, references(text, guide, part).flatMap(({ path, node: { range, value } }) => {
    if (!range) return [];
    const steps = named_steps(text, String(value), part);
    const insert = is_change(path) ? text.slice(range[0], range[1]).replace(in_change(part), to) : String(value).split('/').map((step, i) => (steps.includes(i) ? own : step)).join('/');
    return [{ from: range[0], to: range[1], insert }];
  }));
}

/** What must go with the value at the path: each list or mapping that it leaves empty, and what makes no sense without it. */
function extent_of(text: string, path: Path): Path {
  const own = in_base(path);
  const [above, field] = [path.slice(0, -1), String(path[path.length - 1])];
  const entry = path.slice(0, path.length - own.length + 2);
  const parent = value_at(parse(text), above);
  const is_last = (isSeq(parent) || isMap(parent)) && parent.items.length === 1;
  if (own.length <= 2) return is_last && isSeq(parent) ? above : path;
  if (is_change(path)) return is_last && isSeq(parent) ? above : path;
  if (own[0] === 'expect') return entry;
  if (ESSENTIAL.includes(field) || CONDITIONS.includes(String(above[above.length - 1])) || (field === 'in' && own[2] === 'standby')) return extent_of(text, above);
  const adds_to_base = own !== path && isMap(parent) && value_at(parse(text), own.slice(0, 2)) !== undefined;
  if (adds_to_base && (own.length > 3 || own[0] === 'components')) return path;
  if (is_last && (own.length > 3 || isSeq(parent) || own[0] === 'places')) return extent_of(text, above);
  if (isSeq(parent)) return path;
  return own[0] === 'faults' || (own[0] === 'capabilities' && own.length === 3 && field === 'needs') ? entry : path;
}

function removed(text: string, path: Path): string {
  const [above, last] = [path.slice(0, -1), path[path.length - 1]];
  const rest = typeof last === 'number' ? apply(text, remove_item(text, path)) : unset(text, path);
  if (rest === text) throw new Error(`Remove ${path.join('.')} in the text first.`);
  if (SHARED_OUT.includes(String(above[above.length - 1]))) return with_whole_shares(rest, above);
  const details = path.includes('runbook') ? DETAILS.get(String(last)) : undefined;
  return details?.reduce((step, detail) => unset(step, [...above, detail]), rest) ?? rest;
}

type Filter = (reference: Visited) => boolean;

/** Removes the references that `is_meant` wherever `is_in_scope`, and then all references to the parts that went with them. */
function purged(text: string, guide: Guide, part: Part, is_in_scope: (path: Path) => boolean, is_meant: Filter = () => true): string {
  let rest = text;
  const is_live = ({ path, is_key }: Visited) => is_in_scope(path) && !(is_key && path[0] === 'variants' && value_at(parse(rest), in_base(path)) && value_at(parse(rest), path)?.toJSON() === null);
  for (let found; (found = references(rest, guide, part).filter(is_meant).find(is_live));) {
    const before = unshared(rest, found.path);
    const path = extent_of(before, found.path);
    const [section, name, field] = [...in_base(path), undefined];
    rest = removed(before, path);
    if (field === undefined && is_section(section) && section !== part.section) {
      const design = path.slice(0, -2);
      rest = purged(rest, guide, { section, name: String(name) }, (other) => is_in_scope(other) && design.every((step, i) => other[i] === step));
    }
  }
  return rest;
}

/** Gives the variant what the base would lose: a null for each entry or need that goes, and the rest of each shortened list. */
function with_losses(text: string, variant: string, after: string, path: Path): string {
  const [old, now, own] = [value_at(parse(text), path), value_at(parse(after), path), value_at(parse(text), path_in(variant, path))];
  if (JSON.stringify(old) === JSON.stringify(now) || (own && !isMap(own))) return text;
  const is_need = path.length === 3 ? path[2] === 'needs' : path.length === 2 && path[0] === 'capabilities' && now !== undefined && !isMap(old);
  const gone = keys_at(parse(text), path).filter((name) => !keys_at(parse(after), path).includes(name));
  const is_by_name = (is_need || path.length === 1) && !isMap(old) && gone.length > 0;
  if (is_by_name) return gone.reduce((rest, name) => overwrite(rest, path_in(variant, [...(is_need ? [...path.slice(0, 2), 'needs'] : path), name]), 'null'), text);
  if (isMap(old) && (isMap(now) || is_need || path.length < 2)) return keys_at(parse(text), path).reduce((rest, key) => with_losses(rest, variant, after, [...path, key]), text);
  return overwrite(text, path_in(variant, path), isScalar(now) ? String(now.source) : JSON.stringify(now ?? null));
}

/** In a variant, the base and the other variants keep what is removed. */
function without({ text, variant }: Draft, guide: Guide, part: Part, is_meant?: Filter): string {
  const purge = (is_in_design: (path: Path) => boolean) => purged(text, guide, part, is_in_design, is_meant);
  if (!variant) return purge(() => true);
  const base = purge((path) => in_base(path) === path);
  const own = purge((path) => path[0] === 'variants' && path[1] === variant);
  return Object.keys(KINDS).reduce((rest, section) => with_losses(rest, variant, base, [section]), own);
}

/** A component without a zone would never be lost. */
function refuse_last_zone({ text, variant }: Draft, zone: string): void {
  const stranded = names_in(text, variant, 'components').filter((name) => {
    const places = written_places(parse(text), variant, name);
    return places.length > 0 && places.every((place) => contains(zone, place));
  });
  if (stranded.length > 0) throw new Error(`Move ${list_of(stranded)} out of ${zone} first.`);
}

export function deleted(draft: Draft, guide: Guide, part: Part): string {
  refuse_copy(draft.text, part);
  if (part.section === 'places') refuse_last_zone(draft, part.name);
  return without(draft, guide, part);
}

/** The faults and expectations that name the call go with it. */
export function without_call(draft: Draft, guide: Guide, caller: Part, callee: string): string {
  refuse_copy(draft.text, caller);
  const text = without(draft, guide, { section: 'components', name: callee }, ({ path, node }) => {
    const [section, name, field] = in_base(path);
    return node.value === `${caller.name}/${callee}` || (section === caller.section && name === caller.name && (field === 'needs' || section === 'capabilities'));
  });
  if (text === draft.text) throw new Error(`${caller.name} has this call from its type. Remove it there.`);
  return text;
}
