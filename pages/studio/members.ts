// Where the replicas of a component stand, and how a hand moves one of them.
import type { RunRecord } from '../generated/schema.ts';
import type { Draft } from './design_edits.ts';
import { unshared } from './yaml/changes.ts';
import { apply, set_list } from './yaml/edits.ts';
import { path_in, texts_of, value_at } from './yaml/tree.ts';
import type { Path, Tree } from './yaml/tree.ts';

/**
 * The place of each replica at the start of the run, in order of their numbers. Replicas take turns over the written
 * places. Only where these contain others, the record says in which one a replica stands.
 */
export function places_of_members(record: RunRecord, component: string, written: readonly string[]): string[] {
  const recorded = new Map<number, string>();
  for (const interval of record.intervals) {
    if (interval.scope !== 'replica' || interval.rack === undefined) continue;
    const slash = interval.subject.lastIndexOf('/');
    const number = Number(interval.subject.slice(slash + 1));
    if (interval.subject.slice(0, slash) !== component || recorded.has(number)) continue;
    recorded.set(number, interval.rack.slice(0, interval.rack.lastIndexOf('/')));
  }
  const places = [...recorded].sort(([a], [b]) => a - b).map(([, place]) => place);
  if (written.length === 0) return places;
  return places.map((place, i) => {
    const whole = written[i % written.length]!;
    return place.startsWith(`${whole}/`) ? place : whole;
  });
}

/** The places that the text gives to a component, in the design of a variant. */
export function written_places(tree: Tree, variant: string, component: string): string[] {
  const path: Path = ['components', component, 'in'];
  const own = value_at(tree, path_in(variant, path));
  return texts_of(tree, own ?? value_at(tree, path)) ?? [];
}

/** The last replica in one place gets another place. */
export function moved(places: readonly string[], from: string, to: string): string[] {
  const last = places.lastIndexOf(from);
  return places.map((place, i) => (i === last ? to : place));
}

/**
 * The shortest list that says the same. Replicas take turns over the places of `in`, so [a, b, a, b] is [a, b].
 */
export function shortest(places: readonly string[]): string[] {
  const length = places.findIndex((_, i) => i > 0 && places.every((place, j) => place === places[j % i]));
  return places.slice(0, length < 0 ? places.length : length);
}

/** The text with one replica in another place. `places` has that of each replica. */
export function with_moved_replica({ text, variant }: Draft, component: string, places: string[], from: string, to: string): string {
  if (from === to || !places.includes(from)) return text;
  const path = path_in(variant, ['components', component, 'in']);
  const own = unshared(text, path, true);
  return apply(own, set_list(own, path, shortest(moved(places, from, to))) ?? []);
}
