// Why the harm lasted: a bar on real time for what was hit, for each cause, and for the capabilities.
import type { JSX } from 'preact';
import type { PartCourse, RoleSpan } from '../generated/schema.ts';
import { spoken } from '../text/names.ts';
import { placed } from '../view/Lane.tsx';
import { outside_of } from './captions.ts';
import { tone_of_state } from './frame.ts';
import type { Timeline } from './timeline.ts';

export interface Axis {
  from_s: number;
  to_s: number;
  /** In pixels. */
  width: number;
}

export interface Row {
  subject: string;
  title: string;
  is_capability: boolean;
}

/** Of the 12 px font, with a margin. */
const LETTER = 6.6;
const PADDING = 10;

const width_of = (text: string) => text.length * LETTER + PADDING;
const x_of = (at_s: number, { from_s, to_s, width }: Axis) => Math.min(width, Math.max(0, ((at_s - from_s) / (to_s - from_s)) * width));

/** Neighbours with the same look become one, also across a gap that is too small to see. */
function drawn_spans(part: PartCourse | undefined, axis: Axis): RoleSpan[] {
  const spans: RoleSpan[] = [];
  const look = ({ role, state }: RoleSpan) => `${role} ${tone_of_state(state) === 'deceived'}`;
  for (const span of part?.spans ?? []) {
    if (span.to_s <= axis.from_s || span.from_s >= axis.to_s) continue;
    const last = spans[spans.length - 1] as RoleSpan | undefined;
    if (last && look(last) === look(span) && x_of(span.from_s, axis) - x_of(last.to_s, axis) < 1) last.to_s = span.to_s;
    else spans.push({ ...span });
  }
  return spans;
}

/** The summary stands where it fits: in the longest bar if no step is named there, or else beside the bars. */
function Summary({ part, spans, axis }: { part: PartCourse; spans: RoleSpan[]; axis: Axis }) {
  const { summary } = part;
  const outside = outside_of(part, axis);
  if (outside) return <span class="bar-text" style={{ right: 0 }}>{outside}</span>;
  if (!summary || spans.length === 0) return null;
  const length = ({ from_s, to_s }: RoleSpan) => x_of(to_s, axis) - x_of(from_s, axis);
  const [longest] = spans.filter(({ role }) => role !== 'ROLE_WAITS' && role !== 'ROLE_IMPAIRED' || spans.every((one) => one.role === role)).sort((a, b) => length(b) - length(a)) as (RoleSpan | undefined)[];
  const [left, right] = [x_of(spans[0].from_s, axis), x_of(spans[spans.length - 1].to_s, axis)];
  if (longest && part.work.length === 0 && length(longest) >= width_of(summary)) {
    return <span class="bar-text" data-role={longest.role} data-tone={tone_of_state(longest.state)} data-state={longest.state} style={{ left: `${x_of(longest.from_s, axis)}px` }}>{summary}</span>;
  }
  if (axis.width - right >= width_of(summary)) return <span class="bar-text" style={{ left: `${right}px` }}>{summary}</span>;
  return left >= width_of(summary) ? <span class="bar-text" style={{ right: `${axis.width - left}px` }}>{summary}</span> : null;
}

function Work({ part, spans, axis }: { part: PartCourse; spans: RoleSpan[]; axis: Axis }) {
  let free_from = 0;
  return (
    <>
      {part.work.map(({ step, from_s, to_s }) => {
        const own = spans.find((span) => span.role === 'ROLE_CAUSE' && span.from_s < to_s && span.to_s > from_s);
        if (!own) return null;
        const [left, right] = [Math.max(free_from, x_of(Math.max(from_s, own.from_s), axis)), x_of(Math.min(to_s, own.to_s), axis)];
        free_from = Math.max(free_from, right);
        const name = spoken(step.slice(step.indexOf('/') + 1));
        return right > left && <span key={`${step} ${from_s}`} class="bar-text is-work" data-role={own.role} style={{ left: `${left}px` }} title={`Responders: ${name}`}>{right - left >= width_of(name) && name}</span>;
      })}
    </>
  );
}

/** Stolen money is a stepped area. */
function Stolen({ timeline, subject, axis }: { timeline: Timeline; subject: string; axis: Axis }) {
  const gauge = timeline.steps('stolen', subject);
  const most = timeline.peak('stolen', subject);
  if (!gauge || most <= 0) return null;
  const steps = gauge.at_s.map((at_s, i) => `H${x_of(at_s, axis)}V${1 - gauge.values[i] / most}`).join('');
  return <svg viewBox={`0 0 ${axis.width} 1`} preserveAspectRatio="none" aria-hidden="true"><path d={`M0 1${steps}H${axis.width}V1Z`} /></svg>;
}

interface BarsProps {
  rows: Row[];
  timeline: Timeline;
  /** The run without remedies. Its bars stay as dashed outlines. */
  before?: Timeline;
  axis: Axis;
  followed: string;
  follow: (capability: string) => void;
}

export function Bars({ rows, timeline, before, axis, followed, follow }: BarsProps): JSX.Element {
  const can_follow = (subject: string) => timeline.course.storylines.some(({ capability }) => capability === subject);
  return (
    <>
      {rows.map(({ subject, title, is_capability }, i) => {
        const part = timeline.parts.get(subject);
        const spans = drawn_spans(part, axis);
        const old = drawn_spans(before?.parts.get(subject), axis).filter(({ role }) => role === 'ROLE_CAUSE' || role === 'ROLE_DOWN');
        const kind = [is_capability && 'is-capability', subject === followed && 'is-followed', is_capability && i > 0 && !rows[i - 1].is_capability && 'is-first'];
        return (
          <div key={subject} class={['bar-row', ...kind].filter(Boolean).join(' ')} data-subject={subject}>
            {can_follow(subject)
              ? <button type="button" class="bar-name" aria-pressed={subject === followed} title={`Follow ${title}`} onClick={() => { follow(subject); }}>{title}</button>
              : <span class="bar-name" title={title}>{title}</span>}
            <div class="bar" role="img" aria-label={part ? part.summary || part.spans[0].state : 'works'}>
              {old.map((span) => <i key={span.from_s} class="is-before" style={placed(span.from_s, span.to_s, axis)} />)}
              {spans.map((span) => <i key={span.from_s} class={span.to_s > axis.to_s ? 'is-cut' : undefined} data-role={span.role} data-tone={tone_of_state(span.state)} data-state={span.state} style={placed(span.from_s, span.to_s, axis)} />)}
              <Stolen timeline={timeline} subject={subject} axis={axis} />
              {part && <><Work part={part} spans={spans} axis={axis} /><Summary part={part} spans={spans} axis={axis} /></>}
            </div>
          </div>
        );
      })}
    </>
  );
}
