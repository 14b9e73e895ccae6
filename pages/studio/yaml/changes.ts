// Writes the changes of a remedy into a text. Only what differs is written, so comments and layout stay.
import { isAlias, isMap, isPair, isScalar, isSeq, visit } from 'yaml';
import type { Change, Fix } from '../../generated/schema.ts';
import { is_in_copy } from '../stacks.ts';
import { append_item, apply, type Edit, expand_merge, remove_entry, set_value } from './edits.ts';
import { entry, key_of, MERGE_KEY, merged_entry, merged_maps, type Node, type Pair, pairs_of, parse, type Path, path_in, resolved, text_of, type Tree, value_at } from './tree.ts';

export const is_null = (node: Node | undefined): boolean => node === undefined || (isScalar(node) && node.value === null);

/** In flow style, with aliases written out. */
export function one_line(tree: Tree, given: unknown): string {
  const node = resolved(tree, given as Node);
  if (isSeq(node)) return `[${node.items.map((item) => list_item(tree, item)).join(', ')}]`;
  if (isMap(node)) return `{${pairs_of(tree, node).map((pair) => pair_line(tree, pair)).join(', ')}}`;
  const text = is_null(node) ? 'null' : (text_of(node) ?? '');
  return /^\w[\w./%+ -]*$/.test(text) ? text : JSON.stringify(text);
}

function pair_line(tree: Tree, { key, value }: Pair): string {
  return `${one_line(tree, key)}: ${one_line(tree, value)}`;
}

/** A name with settings needs no braces in a list: [db: {timeout: 1s}]. */
function list_item(tree: Tree, item: unknown): string {
  return isMap(item) && pairs_of(tree, item).length === 1 ? one_line(tree, item).slice(1, -1) : one_line(tree, item);
}

function edited(text: string, path: Path, edits: Edit[] | undefined): string {
  if (!edits) throw new Error(`The text has no place for ${path.join('.')}, so nothing was changed. Write that entry as a mapping, and try again.`);
  return apply(text, edits);
}

/**
 * Writes out the aliases and merge keys through which an edit at the path would change other entries, or miss its own.
 * A value that is overwritten whole can stand beside its merge key.
 */
export function unshared(text: string, path: Path, is_overwritten = false): string {
  const tree = parse(text);
  const shared = new Set<unknown>(path.map((_, depth) => value_at(tree, path.slice(0, depth + 1))));
  const share = (node: unknown) => {
    visit((node ?? null) as Node | null, { Node: (_, inside) => void shared.add(inside) });
  };
  share(value_at(tree, path));
  const expanded = new Set<unknown>();
  for (const [depth, step] of path.slice(0, is_overwritten ? -1 : undefined).entries()) {
    const map = value_at(tree, path.slice(0, depth));
    if (isMap(map) && merged_maps(tree, map).some((one) => merged_entry(tree, one, String(step)))) expanded.add(map);
  }
  // Anchors inside a merge key go with it.
  for (let count = -1; count !== shared.size + expanded.size;) {
    count = shared.size + expanded.size;
    visit(tree, {
      Map: (_, map) => {
        const merge = entry(map, MERGE_KEY)?.value;
        visit((merge ?? null) as Node | null, { Alias: (__, alias) => void (shared.has(alias.resolve(tree)) && expanded.add(map)) });
        if (expanded.has(map)) share(merge);
      },
    });
  }
  const edits: Edit[] = [];
  visit(tree, (_, node, parents) => {
    if (isPair(node) && key_of(node) === MERGE_KEY && expanded.has(parents[parents.length - 1])) return visit.SKIP;
    if (isMap(node) && expanded.has(node)) edits.push(...expand_merge(text, node, (pair) => pair_line(tree, pair)));
    if (isAlias(node) && node.range && shared.has(node.resolve(tree))) edits.push({ from: node.range[0], to: node.range[1], insert: one_line(tree, node) });
    return undefined;
  });
  return apply(text, edits);
}

export function overwrite(text: string, path: Path, value: string): string {
  const own = unshared(text, path, true);
  return edited(own, path, set_value(own, path, value));
}

function remove(text: string, path: Path): string {
  const own = unshared(text, path);
  return edited(own, path, remove_entry(own, path));
}

/** A mapping, or a list such as [web, db: {timeout: 1s}], by name. Undefined for anything else, and for repeated names. */
function entries_of(tree: Tree, node: Node | undefined): Map<string, Node | undefined> | undefined {
  if (isMap(node)) return new Map(pairs_of(tree, node).map((pair) => [key_of(pair), pair.value as Node]));
  if (!isSeq(node)) return undefined;
  const entries = new Map<string, Node | undefined>();
  for (const item of node.items) {
    if (isScalar(item)) entries.set(text_of(item) ?? '', undefined);
    if (isMap(item) && item.items.length === 1) entries.set(key_of(item.items[0] as Pair), item.items[0].value as Node);
  }
  return entries.size === node.items.length ? entries : undefined;
}

/** Null takes away what the base gives a variant, or a type gives a component. Elsewhere the entry itself goes. */
function clear(text: string, path: Path): string {
  const in_base = path[0] === 'variants' ? path.slice(2) : path;
  const is_inherited = (in_base[0] === 'components' && in_base.length === 3) || is_in_copy(parse(text), in_base) || (in_base !== path && value_at(parse(text), in_base) !== undefined);
  return is_inherited ? overwrite(text, path, 'null') : remove(text, path);
}

/** The field gets its default again. Only a variant needs a null for that, where the base sets the field. */
export function unset(text: string, path: Path): string {
  const is_inherited = path[0] === 'variants' && value_at(parse(text), path.slice(2)) !== undefined;
  return is_inherited ? overwrite(text, path, 'null') : remove(text, path);
}

/** Makes the value at the path say what `wanted`, a node of `source`, says. */
function assign(text: string, path: Path, source: Tree, wanted: Node | undefined): string {
  if (is_null(wanted)) return clear(text, path);
  const tree = parse(text);
  const old = value_at(tree, path);
  if (one_line(tree, old) === one_line(source, wanted)) return text;
  const [before, after] = [entries_of(tree, old), entries_of(source, wanted)];
  const names = [...(before?.keys() ?? [])];
  const is_extension = isMap(wanted) ? isMap(old) : names.length > 0 && names.every((name) => after?.has(name));
  if (!is_extension && isSeq(old) && isSeq(wanted) && old.items.length === wanted.items.length) {
    const items = wanted.items.map((item) => list_item(source, item));
    return items.reduce((rest, item, i) => (item === list_item(tree, old.items[i]) ? rest : overwrite(rest, [...path, i], item)), text);
  }
  const is_counted = path[path.length - 1] === 'in' && isMap(old); // {a: 2} counts replicas, and has no settings
  if (!before || !after || !is_extension || is_counted) return overwrite(text, path, one_line(source, wanted));
  let result = text;
  for (const [name, value] of after) {
    if (value === undefined && before.has(name) && is_null(before.get(name))) continue;
    if (isMap(old) || before.get(name) !== undefined) {
      result = assign(result, [...path, name], source, value ?? (parse('{}').contents as Node));
      continue;
    }
    const item = value === undefined ? name : `${name}: ${one_line(source, value)}`;
    result = unshared(result, path);
    result = edited(result, path, before.has(name) ? set_value(result, [...path, names.indexOf(name)], item) : append_item(result, path, item));
  }
  return names.filter((name) => !after.has(name)).reduce((rest, name) => remove(rest, [...path, name]), result);
}

/**
 * The remedies of a fix were tested together, so they are written together. Each has the changes that it would make
 * alone: where two of them overlap, the later would undo the earlier, and the result is empty.
 */
export function changes_of_fix(fix: Fix | undefined): Change[] {
  const remedies = fix?.remedies ?? [];
  const overlap = (a: Change, b: Change) => a.path.every((key, i) => key === b.path[i]) && (a.path.length < b.path.length || a.value !== b.value);
  const undoes = (later: Change[], earlier: Change[]) => later.some((one) => earlier.some((other) => overlap(one, other)));
  const is_sound = remedies.every(({ is_proved, changes }, i) => is_proved && !undoes(changes, remedies.slice(0, i).flatMap((one) => one.changes)));
  return is_sound ? remedies.flatMap(({ changes }) => changes) : [];
}

/** The text with the changes in this variant. Throws when one of them has no place in it. */
export function with_changes(text: string, variant: string, changes: Pick<Change, 'path' | 'value'>[]): string {
  return changes.reduce((result, { path, value }) => {
    const source = parse(value);
    return assign(result, path_in(variant, path), source, source.contents ?? undefined);
  }, text);
}
