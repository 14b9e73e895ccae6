// The text of a scenario as a tree that knows where everything is written. Works while the text has mistakes.

import { isAlias, isMap, isScalar, isSeq, parseDocument } from 'yaml';
import type { Document, Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';

/** Keys from the top of the file down to a value: ['components', 'web', 'in']. Items of lists are numbers. */
export type Path = readonly (string | number)[];

export type Tree = Document.Parsed;
export type { Node, Pair, Scalar, YAMLMap, YAMLSeq };

/** Where a design says something: a variant has its own text for it. */
export function path_in(variant: string, path: Path): Path {
  return variant === '' ? path : ['variants', variant, ...path];
}

/** Everything asks about the same few texts, and nobody changes a tree. */
const known: { text: string; tree: Tree }[] = [];
const MOST_KNOWN = 4;

export function parse(text: string): Tree {
  const found = known.find((one) => one.text === text);
  if (found) return found.tree;
  const tree = parseDocument(text, { strict: false, uniqueKeys: false, logLevel: 'silent' });
  known.unshift({ text, tree });
  known.length = Math.min(known.length, MOST_KNOWN);
  return tree;
}

/** The key as it is written; numbers and dates are names here. */
export function key_of(pair: Pair): string {
  const key = pair.key as Node | null;
  if (!isScalar(key)) return '';
  return key.source ?? String(key.value ?? '');
}

export function entry(map: YAMLMap, key: string): Pair | undefined {
  return map.items.find((pair) => key_of(pair as Pair) === key) as Pair | undefined;
}

/** An alias stands for the value of its anchor. */
export function resolved(tree: Tree, node: Node | null | undefined): Node | undefined {
  const value = isAlias(node) ? node.resolve(tree) : node;
  return (value as Node | undefined) ?? undefined;
}

export const MERGE_KEY = '<<';

/** The mappings that the merge key of this one names. */
export function merged_maps(tree: Tree, map: YAMLMap): YAMLMap[] {
  const value = resolved(tree, entry(map, MERGE_KEY)?.value as Node | null);
  return (isSeq(value) ? value.items.map((item) => resolved(tree, item as Node)) : [value]).filter((one) => isMap(one));
}

const known_pairs = new WeakMap<YAMLMap, Pair[]>();

/** The entries with the merge key resolved, as in scenarios/loader/document.cpp. */
export function pairs_of(tree: Tree, map: YAMLMap): Pair[] {
  if (!entry(map, MERGE_KEY)) return map.items as Pair[];
  const found = known_pairs.get(map);
  if (found) return found;
  known_pairs.set(map, []); // a mapping may merge itself while it is typed
  const by_key = new Map<string, Pair>();
  for (const pair of map.items as Pair[]) {
    if (key_of(pair) !== MERGE_KEY) by_key.set(key_of(pair), pair);
    else for (const one of merged_maps(tree, map).flatMap((other) => pairs_of(tree, other))) by_key.set(key_of(one), by_key.get(key_of(one)) ?? one);
  }
  known_pairs.set(map, [...by_key.values()]);
  return [...by_key.values()];
}

/** As `entry`, but also what the merge key brings. */
export function merged_entry(tree: Tree, map: YAMLMap, key: string): Pair | undefined {
  return pairs_of(tree, map).find((pair) => key_of(pair) === key);
}

/**
 * The value at the path, or undefined. A list of names with settings, [web: {timeout: 2s}], is read as the mapping that
 * it stands for.
 */
export function value_at(tree: Tree, path: Path): Node | undefined {
  let node = resolved(tree, tree.contents);
  for (const step of path) {
    if (isMap(node)) {
      node = resolved(tree, merged_entry(tree, node, String(step))?.value as Node | null);
    } else if (isSeq(node) && typeof step === 'number') {
      node = resolved(tree, node.items[step] as Node);
    } else if (isSeq(node)) {
      const name = String(step);
      const named = (node.items as Node[]).find((item) => isMap(item) && entry(item, name) !== undefined);
      node = named && resolved(tree, entry(named as YAMLMap, name)?.value as Node | null);
    } else {
      return undefined;
    }
  }
  return node;
}

/** The text of a scalar as it is written, without quotes. */
export function text_of(node: Node | undefined): string | undefined {
  return isScalar(node) ? (node.source ?? String(node.value ?? '')) : undefined;
}

/** One text, or the texts of a list; undefined for anything else. */
export function texts_of(tree: Tree, node: Node | undefined): string[] | undefined {
  const one = text_of(node);
  if (one !== undefined) return [one];
  if (!isSeq(node)) return undefined;
  return (node.items as Node[]).map((item) => text_of(resolved(tree, item)) ?? '');
}

/** The keys of the mapping at the path; for a list of names, these names. */
export function keys_at(tree: Tree, path: Path): string[] {
  const node = value_at(tree, path);
  if (isMap(node)) return pairs_of(tree, node).map(key_of);
  const items = isSeq(node) ? (node.items as Node[]).map((item) => resolved(tree, item)) : [node];
  return items.flatMap((item) => (isMap(item) && item.items.length === 1 ? key_of(item.items[0] as Pair) : (text_of(item) ?? []))).filter(Boolean);
}

export interface Visited {
  path: Path;
  node: Scalar;
  is_key: boolean;
}

/** Every scalar of the file, in order. What aliases stand for is visited once, at its anchor. */
export function* scalars(node: Node | null | undefined, path: Path = []): Generator<Visited> {
  if (isScalar(node)) {
    yield { path, node, is_key: false };
  } else if (isMap(node)) {
    for (const pair of node.items as Pair[]) {
      if (key_of(pair) === MERGE_KEY) {
        const is_own = ({ path: at }: Visited) => entry(node, String(at[path.length])) !== undefined;
        for (const one of isSeq(pair.value) ? pair.value.items : [pair.value]) yield* [...scalars(one as Node | null, path)].filter((found) => !is_own(found));
        continue;
      }
      const inside = [...path, key_of(pair)];
      if (isScalar(pair.key)) yield { path: inside, node: pair.key, is_key: true };
      yield* scalars(pair.value as Node | null, inside);
    }
  } else if (isSeq(node)) {
    for (const [i, item] of (node.items as Node[]).entries()) yield* scalars(item, [...path, i]);
  }
}

/** The innermost key or value at the offset. */
export function scalar_at(tree: Tree, offset: number): Visited | undefined {
  for (const found of scalars(tree.contents)) {
    const range = found.node.range;
    if (range && range[0] <= offset && offset <= range[1]) return found;
  }
  return undefined;
}
