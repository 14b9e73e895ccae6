// Changes of single values that leave every other byte as it is.

import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import { entry, MERGE_KEY, merged_entry, pairs_of, parse } from './tree.ts';
import type { Node, Pair, Path, Tree, YAMLMap, YAMLSeq } from './tree.ts';

/** Replaces the text between two offsets. Several edits all count from the text before them. */
export interface Edit {
  from: number;
  to: number;
  insert: string;
}

export function apply(text: string, edits: readonly Edit[]): string {
  let result = '';
  let at = 0;
  for (const edit of [...edits].sort((a, b) => a.from - b.from)) {
    result += text.slice(at, edit.from) + edit.insert;
    at = edit.to;
  }
  return result + text.slice(at);
}

/**
 * Writes one value, given as YAML on one line. Where the file lacks the key, it is added: on a line of its own in block
 * style, between the braces in flow style. Undefined when there is no place for it, such as below a single value.
 */
export function set_value(text: string, path: Path, value: string): Edit[] | undefined {
  const tree = parse(text);
  let node = tree.contents as Node | null;
  for (const [depth, step] of path.entries()) {
    const pair = pair_at(node, step);
    // A new key would replace all that the merge key brings below it.
    if (pair === undefined && depth < path.length - 1 && isMap(node) && merged_entry(tree, node, String(step))) return undefined;
    if (pair === undefined) return add(text, node, path.slice(depth), value);
    const next = pair.value as Node | null;
    const is_last = depth === path.length - 1;
    if (is_last) return next === null ? undefined : [replace(text, next, value)];
    if (isAlias(next)) return undefined; // a change below it would change other designs as well
    if (is_empty(next)) {
      const at = next?.range ?? undefined;
      if (!at) return undefined;
      const blank = /\s/.test(text[at[0] - 1] ?? '') ? '' : ' ';
      return [{ from: at[0], to: at[1], insert: blank + nested(path.slice(depth + 1), value, true) }];
    }
    node = next;
  }
  return undefined;
}

/**
 * Writes a list of texts. Items that stay keep their comments, and the list keeps its style. What was a single value
 * or an alias becomes a list, and a list of one text a single value.
 */
export function set_list(text: string, path: Path, items: readonly string[]): Edit[] | undefined {
  const tree = parse(text);
  const list = written(tree, path);
  const whole = items.length === 1 ? items[0]! : `[${items.join(', ')}]`;
  if (!isSeq(list) || list.items.length === 0) return set_value(text, path, whole);
  const old = list.items as Node[];
  if (!old.every((item) => isScalar(item))) return set_value(text, path, whole);
  const edits: Edit[] = [];
  for (let i = 0; i < Math.min(old.length, items.length); ++i) {
    if (String((old[i] as { value: unknown }).value) !== items[i]) edits.push(replace(text, old[i]!, items[i]!));
  }
  const last = old[old.length - 1]!.range!;
  if (items.length > old.length) return [...edits, appended(text, list, items.slice(old.length))];
  if (items.length < old.length && items.length > 0) {
    const kept = old[items.length - 1]!.range!;
    const end = (offset: number) => (list.flow ? offset : end_of_line(text, offset));
    return [...edits, { from: end(kept[1]), to: end(last[1]), insert: '' }];
  }
  return edits;
}

function appended(text: string, list: YAMLSeq, items: readonly string[]): Edit {
  const last = list.items[list.items.length - 1] as Node;
  const end = text.slice(0, last.range![1]).trimEnd().length;
  if (list.flow) return { from: end, to: end, insert: items.map((item) => `, ${item}`).join('') };
  const from = end_of_line(text, end);
  const dash = line_break(text) + ' '.repeat(column_of(text, dash_before(text, list.items[0] as Node))) + '- ';
  return { from, to: from, insert: items.map((item) => dash + item).join('') };
}

/** Adds an item to a list that is not empty. */
export function append_item(text: string, path: Path, item: string): Edit[] | undefined {
  const list = written(parse(text), path);
  return isSeq(list) && list.items.length > 0 ? [appended(text, list, [item])] : undefined;
}

/** Removes a key with its value from a mapping, if it is there. */
export function remove_entry(text: string, path: Path): Edit[] | undefined {
  const map = written(parse(text), path.slice(0, -1));
  if (!isMap(map)) return map === undefined ? [] : undefined;
  const pairs = map.items as Pair[];
  const index = pairs.indexOf(entry(map, String(path[path.length - 1]))!);
  if (index < 0) return [];
  if (pairs.length === 1) return [replace(text, map, '{}')];
  const start = (i: number) => (pairs[i]!.key as Node).range![0];
  const end = (i: number) => text.slice(0, end_of_pair(pairs[i]!)).trimEnd().length;
  if (!map.flow) return [{ from: Math.max(0, start(index) - column_of(text, start(index)) - line_break(text).length), to: end_of_line(text, end(index)), insert: '' }];
  return [index === 0 ? { from: start(0), to: start(1), insert: '' } : { from: end(index - 1), to: end(index), insert: '' }];
}

/** Removes an item from a list of several. The other items keep their comments. */
export function remove_item(text: string, path: Path): Edit[] {
  const list = written(parse(text), path.slice(0, -1));
  if (!isSeq(list) || list.items.length < 2) return [];
  const items = list.items as Node[];
  const index = Number(path[path.length - 1]);
  const start = (i: number) => items[i]!.range![0];
  const end = (i: number) => text.slice(0, items[i]!.range![1]).trimEnd().length;
  if (list.flow) return [index === 0 ? { from: start(0), to: start(1), insert: '' } : { from: end(index - 1), to: end(index), insert: '' }];
  const dash = dash_before(text, items[index]!);
  return [{ from: dash - column_of(text, dash) - line_break(text).length, to: end_of_line(text, end(index)), insert: '' }];
}

/** Replaces the merge key of a mapping with the entries that it brings, in their order. `write` gives the text of one. */
export function expand_merge(text: string, map: YAMLMap, write: (pair: Pair) => string): Edit[] {
  const own = map.items as Pair[];
  const index = own.findIndex((pair) => pair === entry(map, MERGE_KEY));
  const start = (i: number) => (own[i].key as Node).range?.[0] ?? 0;
  const end = (i: number) => text.slice(0, end_of_pair(own[i])).trimEnd().length;
  const separator = map.flow ? ', ' : line_break(text) + ' '.repeat(column_of(text, start(index)));
  const behind = own.map((): string[] => []);
  let last = index;
  for (const pair of pairs_of(parse(text), map)) {
    if (own.includes(pair)) last = Math.max(last, own.indexOf(pair));
    else behind[last].push(write(pair));
  }
  const edits = behind.flatMap((entries, i) => {
    const at = map.flow ? end(i) : end_of_line(text, end(i));
    return i === index ? [] : entries.map((one) => ({ from: at, to: at, insert: separator + one }));
  });
  if (behind[index].length > 0) return [...edits, { from: start(index), to: end(index), insert: behind[index].join(separator) }];
  if (index + 1 < own.length) return [...edits, { from: start(index), to: start(index + 1), insert: '' }];
  return [{ from: index > 0 ? end(index - 1) : start(0), to: end(index), insert: index > 0 || map.flow ? '' : '{}' }];
}

/** What the file itself says at the path: an alias stays an alias. */
function written(tree: Tree, path: Path): Node | undefined {
  let node = tree.contents as Node | null | undefined;
  for (const step of path) node = pair_at(node, step)?.value as Node | null | undefined;
  return node ?? undefined;
}

function pair_at(node: Node | null | undefined, step: string | number): Pair | undefined {
  if (isMap(node)) return entry(node, String(step));
  if (!isSeq(node)) return undefined;
  if (typeof step === 'number') return { value: node.items[step] } as Pair;
  for (const item of node.items) {
    const found = isMap(item) ? entry(item, step) : undefined;
    if (found) return found;
  }
  return undefined;
}

function is_empty(node: Node | null): boolean {
  return node === null || (isScalar(node) && node.value === null);
}

function replace(text: string, node: Node, value: string): Edit {
  const [from, end_of_node] = node.range!;
  // The range of a block mapping includes the comment behind it.
  const to = isMap(node) && !node.flow ? end_of_pair(node.items[node.items.length - 1] as Pair) : end_of_node;
  // The end of a block is the start of the next line.
  const end = from + text.slice(from, to).trimEnd().length;
  const blank = /[:\-]/.test(text[from - 1] ?? '') ? ' ' : '';
  if (isSeq(node) && !node.flow) return replace_block(text, from, end, value);
  return { from, to: end, insert: blank + value };
}

/** A list of lines becomes one value behind its key. */
function replace_block(text: string, from: number, to: number, value: string): Edit {
  const before = text.slice(0, from);
  const colon = before.trimEnd().endsWith(':') ? before.trimEnd().length : from;
  return { from: colon, to, insert: (colon === from ? '' : ' ') + value };
}

function add(text: string, node: Node | null | undefined, path: Path, value: string): Edit[] | undefined {
  if (!isMap(node) || !node.range) return undefined;
  const insert = nested(path, value, false);
  const [from, to] = node.range;
  const last = node.items[node.items.length - 1] as Pair | undefined;
  if (node.flow) {
    if (last === undefined) return [{ from, to, insert: `{${insert}}` }];
    const end = end_of_pair(last);
    return [{ from: end, to: end, insert: `, ${insert}` }];
  }
  if (last === undefined) return undefined;
  const at = end_of_line(text, from + text.slice(from, Math.max(end_of_pair(last), from)).trimEnd().length);
  const indent = ' '.repeat(column_of(text, (node.items[0]!.key as Node).range![0]));
  return [{ from: at, to: at, insert: line_break(text) + indent + insert }];
}

/** `a: {b: value}`, with braces around it all when it stands for a whole mapping. */
function nested(path: Path, value: string, is_whole: boolean): string {
  const [first, ...rest] = path;
  const inside = rest.length === 0 ? value : nested(rest, value, true);
  return is_whole ? `{${first}: ${inside}}` : `${first}: ${inside}`;
}

function end_of_pair(pair: Pair): number {
  const value = pair.value as Node | null;
  return (value?.range ?? (pair.key as Node).range)![1];
}

function end_of_line(text: string, offset: number): number {
  const end = text.indexOf('\n', offset);
  if (end < 0) return text.length;
  return text[end - 1] === '\r' && end > offset ? end - 1 : end;
}

function line_break(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}

function column_of(text: string, offset: number): number {
  return offset - (text.lastIndexOf('\n', offset - 1) + 1);
}

function dash_before(text: string, item: Node): number {
  return text.lastIndexOf('-', item.range![0] - 1);
}
