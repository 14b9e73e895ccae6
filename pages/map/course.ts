// Reads the course that `analysis` has written for a run: its storylines, and the role of each part.
import type { Course, Interval, PartCourse, Role, RoleSpan, Storyline } from '../generated/schema.ts';
import { tone_of } from '../records/states.ts';

const ROLES_OF_SCOPES: Partial<Record<string, Role>> = { fault: 'ROLE_HIT', component: 'ROLE_CAUSE', capability: 'ROLE_DOWN' };

/** For a running game day and any other record without a course. It has their states, and explains nothing. */
export function plain_course(intervals: Interval[], horizon_s: number): Course {
  const parts = new Map<string, PartCourse>();
  const components = new Set(intervals.filter(({ scope }) => scope === 'component').map(({ subject }) => subject));
  for (const { scope, subject, state, cause, from_s, to_s } of intervals) {
    let role = ROLES_OF_SCOPES[scope];
    if (!role || state === 'up' || (scope === 'component' && tone_of(state) !== 'down')) continue;
    if (scope === 'capability' && state !== 'down') role = 'ROLE_IMPAIRED';
    if (scope === 'component' && components.has(cause)) role = 'ROLE_WAITS';
    const part = parts.get(subject) ?? { scope, subject, title: subject, spans: [], summary: '', work: [] };
    part.spans.push({ from_s, to_s, role, state, waits_for: [], reasons: [], until: '' });
    parts.set(subject, part);
  }
  const main_parts = [...parts.values()].filter(({ scope }) => scope === 'fault').map(({ subject }) => subject);
  const harm = [...parts.values()].find(({ scope }) => scope !== 'component')?.spans[0];
  const opens_at_s = harm ? (harm.from_s + harm.to_s) / 2 : 0;
  return { parts: [...parts.values()], storylines: [{ capability: '', phases: [], from_s: 0, to_s: horizon_s, opens_at_s, ending: '', main_parts }] };
}

/** That of the capability, or else the main one. A run in which nothing happens is drawn whole. */
export function storyline_of({ storylines }: Course, capability: string | undefined, horizon_s: number): Storyline {
  const none: Storyline = { capability: '', phases: [], from_s: 0, to_s: 0, opens_at_s: 0, ending: '', main_parts: [] };
  const line = storylines.find((one) => one.capability === capability) ?? storylines.find(Boolean) ?? none;
  return line.to_s > line.from_s ? line : { ...line, to_s: horizon_s };
}

/** The position of the phase at this time; -1 outside of all. */
export const phase_at = ({ phases }: Storyline, at_s: number): number =>
  phases.findIndex(({ from_s, to_s, is_lasting }) => from_s <= at_s && (at_s < to_s || is_lasting));

/** What a card says of a cause, below its state. */
export function notes_of({ reasons, until }: RoleSpan): string[] {
  return until ? [...reasons, `This lasts ${until}.`] : reasons;
}
