// The captions that compare two runs, or a run with what is drawn of it. All others come from the record's course.
import type { PartCourse } from '../generated/schema.ts';
import type { Timeline } from './timeline.ts';

/** For a part that works at this time only because of a change. Undefined if both runs harm it alike. */
export function contrast_of(id: string, before: Timeline, after: Timeline, at_s: number): string | undefined {
  const was = before.parts.get(id)?.summary;
  const state = before.span(id, at_s)?.state;
  const is_spared = state !== undefined && !after.span(id, at_s) && after.state('component', id, at_s)?.state !== state;
  return is_spared && was !== after.parts.get(id)?.summary ? `Without the change: ${was}.` : undefined;
}

/** For a part whose harm lies wholly outside of the drawn time, so that its empty bar does not read as health. */
export function outside_of({ spans, summary }: PartCourse, { from_s, to_s }: { from_s: number; to_s: number }): string | undefined {
  if (!summary || spans.some((span) => span.to_s > from_s && span.from_s < to_s)) return undefined;
  const when = [spans[0].to_s <= from_s && 'earlier', spans[spans.length - 1].from_s >= to_s && 'later'];
  return `${when.filter(Boolean).join(' and ')}: ${summary}`;
}
