// What the gestures on the map write into the text. Each function returns the new text, or throws where it has no place.
import { isMap, isSeq } from 'yaml';
import type { Scenario } from '../generated/schema.ts';
import { part_of } from './parts.ts';
import { number_of, type Units, written_duration } from './schema/quantity.ts';
import { is_in_copy, stacks_of_copies } from './stacks.ts';
import { one_line, unshared, with_changes } from './yaml/changes.ts';
import { append_item, apply } from './yaml/edits.ts';
import { entry, keys_at, type Node, parse, path_in, text_of, value_at } from './yaml/tree.ts';

export interface Draft {
  text: string;
  variant: string;
  /** Of the last run, which may be older than the text. It only tells what the text inherits. */
  design?: Scenario;
}

/** The fields without which a type does nothing. */
const STARTING_FIELDS = new Map([['multisig', 'members: [key-1, key-2, key-3]']]);

const END_OF_DOCUMENT = /^\.\.\.(?!\S)/m;

const HARMS = { down: '', slow: ', by: 10x' };
export type Harm = keyof typeof HARMS;

/** Adds an entry to a mapping or to a list of names. A new section gets lines of its own. */
function with_entry({ text, variant }: Draft, path: string[], name: string, value: string): string {
  const tree = parse(text);
  const own = value_at(tree, path_in(variant, path));
  const item = value === '{}' ? name : `${name}: ${value}`;
  const set = (at: string[], to: string) => with_changes(text, variant, [{ path: at, value: to }]);
  if (!own && !variant && path.length === 1 && !(isMap(tree.contents) && tree.contents.flow)) {
    const lines = [...(tree.contents ? [] : ['scenario: design']), `${path[0]}:`, `  ${name}: ${value}`, ''];
    const [body] = text.split(END_OF_DOCUMENT);
    return body + [...(body === '' || body.endsWith('\n') ? [] : ['']), ...lines].join(text.includes('\r\n') ? '\r\n' : '\n') + text.slice(body.length);
  }
  if (isSeq(own)) {
    const alone = unshared(text, path_in(variant, path));
    const edits = append_item(alone, path_in(variant, path), item);
    return edits ? apply(alone, edits) : set(path, `[${item}]`);
  }
  const single = text_of(own);
  if (single && single !== 'null') return set(path, `[${single}, ${item}]`);
  // In a variant or a stack's copy, a list would replace the inherited needs, while a mapping adds to them.
  return !own && !variant && !is_in_copy(tree, path) && path.length > 1 ? set(path, item) : set([...path, name], value);
}

/** Names are unique across sections and variants. YAML reads "null" as no name. */
function free_name({ text }: Draft, wanted: string): string {
  const tree = parse(text);
  const variants = ['', ...keys_at(tree, ['variants'])];
  const taken = ['places', 'components', 'capabilities', 'users', 'faults', 'teams'].flatMap((section) => variants.flatMap((one) => keys_at(tree, path_in(one, [section]))));
  taken.push(...stacks_of_copies(tree).keys());
  let name = wanted;
  for (let number = 2; taken.includes(name) || name === 'null'; ++number) name = `${wanted}-${number}`;
  return name;
}

const as_name = (typed: string) => typed.toLowerCase().match(/[a-z0-9]+/g)?.join('-');

/** A valid name that is close to what was typed. A part may keep its `own`, and keeps the places above it. */
export function new_name(draft: Draft, typed: string, otherwise: string, own = ''): string {
  const name = as_name(typed);
  const wanted = name === undefined ? otherwise : own.slice(0, own.lastIndexOf('/') + 1) + name;
  return wanted === own ? own : free_name(draft, wanted);
}

export function new_variant_name(text: string, wanted: string): string {
  const taken = keys_at(parse(text), ['variants']);
  const stem = as_name(wanted) ?? 'variant';
  let name = stem;
  for (let number = 2; taken.includes(name); ++number) name = `${stem}-${number}`;
  return name;
}

/** `kind` is a type of component, "zone" or "capability". `target` is the places of a component, or what a capability needs. */
export function with_part(draft: Draft, kind: string, typed_name: string, target: string): string {
  const name = new_name(draft, typed_name, kind);
  if (kind === 'zone') return with_entry(draft, ['places'], name, '{}');
  if (kind === 'capability') return with_entry(draft, ['capabilities'], name, `{needs: ${target}}`);
  const fields = [kind !== 'service' && `type: ${kind}`, target && `in: ${target}`, STARTING_FIELDS.get(kind)];
  return with_entry(draft, ['components'], name, `{${fields.filter(Boolean).join(', ')}}`);
}

export function with_users(draft: Draft, capability: string, rate: string): string {
  return with_entry(draft, ['users'], free_name(draft, `${capability}-users`), `{rate: ${one_line(parse(rate), parse(rate).contents)}, uses: ${capability}}`);
}

/** `from` is an id of the map. */
export function with_call(draft: Draft, from: string, to: string): string {
  const { section, name } = part_of(from);
  if (section !== 'components' && section !== 'capabilities') return draft.text;
  const tree = parse(draft.text);
  // A capability may be written as its needs alone.
  const own = value_at(tree, path_in(draft.variant, [section, name]));
  const is_short = section === 'capabilities' && own !== undefined && !isMap(own);
  const path = is_short ? [section, name] : [section, name, 'needs'];
  const needs = path_in(draft.variant, path);
  const is_written = keys_at(tree, needs).includes(to) || isMap(value_at(tree, [...needs, to]));
  const is_inherited = (draft.variant !== '' || !own || is_in_copy(tree, path)) && draft.design?.[section][name]?.needs.some((need) => need.name === to);
  return is_written || is_inherited ? draft.text : with_entry(draft, path, to, '{}');
}

const fault_name = (target: string, harm: Harm) => `${target.slice(target.lastIndexOf('/') + 1)}-${harm}`;

/** The fault that `with_fault` wrote. With another name, a further field or a comment, it is the user's own. */
export function gesture_fault({ text, variant }: Draft, target: string, harm: Harm): string | undefined {
  const tree = parse(text);
  const sections = [path_in(variant, ['faults']), ['faults']];
  const is_plain = (path: (typeof sections)[number], name: string) => {
    const section = value_at(tree, path);
    const pair = isMap(section) ? entry(section, name) : undefined;
    if (!pair) return true;
    if (!isMap(pair.value)) return false;
    const [from, to] = [(pair.key as Node).range?.[0], pair.value.range?.[2]];
    return !/[#&]/.test(text.slice(from, to)) && keys_at(tree, [...path, name]).every((key) => ['at', 'for', 'by', harm].includes(key));
  };
  const field = (name: string, key: string) => sections.map((path) => text_of(value_at(tree, [...path, name, key]))).find(Boolean);
  return sections.flatMap((path) => keys_at(tree, path)).find((name) => (
    name.replace(/-\d+$/, '') === fault_name(target, harm) && field(name, harm) === target && field(name, 'at') && sections.every((path) => is_plain(path, name))
  ));
}

export function without_fault(draft: Draft, target: string, harm: Harm): string {
  const name = gesture_fault(draft, target, harm);
  return name ? with_changes(draft.text, draft.variant, [{ path: ['faults', name], value: 'null' }]) : draft.text;
}

/** The fault ends well within the horizon. `units` are those of durations. */
export function with_fault(draft: Draft, target: string, harm: Harm, units: Units): string {
  if (gesture_fault(draft, target, harm)) return draft.text;
  const horizon = [draft.variant, ''].map((variant) => text_of(value_at(parse(draft.text), path_in(variant, ['horizon'])))).find(Boolean);
  const horizon_s = number_of(horizon ?? '', units) ?? draft.design?.horizon ?? Infinity;
  const [at, length] = [Math.min(300, horizon_s / 6), Math.min(1800, horizon_s / 3)].map((seconds) => written_duration(Math.ceil(seconds)));
  return with_entry(draft, ['faults'], free_name(draft, fault_name(target, harm)), `{at: ${at}, for: ${length}, ${harm}: ${target}${HARMS[harm]}}`);
}
