// The named entries of a design, as its text has them.
import { isScalar } from 'yaml';
import { is_in_copy } from './stacks.ts';
import { keys_at, parse, path_in, value_at } from './yaml/tree.ts';

const SECTIONS = ['places', 'components', 'capabilities', 'users', 'faults', 'teams', 'expect'] as const;

export interface Part {
  section: (typeof SECTIONS)[number];
  name: string;
}

/** The part that the map knows by this id. */
export function part_of(id: string): Part {
  const [kind, name] = id.split(' ') as [string, string?];
  return name === undefined ? { section: 'components', name: id } : { section: kind === 'place' ? 'places' : 'capabilities', name };
}

/** A variant has the names of the base and its own, except those that it sets to null. */
export function names_in(text: string, variant: string, section: Part['section']): string[] {
  const tree = parse(text);
  const own = path_in(variant, [section]);
  const is_removed = (name: string) => {
    const node = value_at(tree, [...own, name]);
    return variant !== '' && isScalar(node) && node.value === null;
  };
  return [...new Set([...keys_at(tree, [section]), ...keys_at(tree, own)])].filter((name) => !is_removed(name));
}

/** The picture follows the text later, and a change of a part that it still shows would create that part anew. */
export function refuse_missing(text: string, variant: string, { section, name }: Part): void {
  if (names_in(text, variant, section).includes(name) || is_in_copy(parse(text), [section, name])) return;
  throw new Error(`The text no longer has ${name}, so nothing was changed.`);
}

/** By section. One that keeps its size has only got other names. */
export function lost_entries(before: string, after: string, variant: string): Map<string, string[]> {
  return new Map(SECTIONS.flatMap((section): [string, string[]][] => {
    const [old, now] = [names_in(before, variant, section), names_in(after, variant, section)];
    return now.length < old.length ? [[section, old.filter((name) => !now.includes(name))]] : [];
  }));
}

/** A new file, before its first component. */
export function is_blank(text: string): boolean {
  const tree = parse(text);
  return tree.errors.length === 0 && !isScalar(tree.contents) && keys_at(tree, []).every((key) => ['scenario', 'places'].includes(key));
}
