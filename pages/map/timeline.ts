// A record, indexed for questions about one time.
import type { Course, Gauge, Interval, PartCourse, RoleSpan, RunRecord, Scenario } from '../generated/schema.ts';
import { plain_course } from './course.ts';
import { implied_design } from './implied_design.ts';

/** What the map reads of a record. */
export type Playback = Pick<RunRecord, 'start' | 'currency' | 'horizon_s' | 'design' | 'game_day' | 'injections' | 'intervals' | 'samples' | 'findings'>;

/** A fault on one of its targets. */
export interface Hit {
  fault: string;
  target: string;
  /** As the field of a fault names it: down, cut_off. */
  state: string;
  from_s: number;
  to_s: number;
}

/** Shorter samples catch single bursts of requests, or the gaps between them. */
const RATE_WINDOW_S = 4;

export const parent_of = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

export function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}

export class Timeline {
  readonly design: Scenario;
  readonly hits: Hit[];
  readonly course: Course;
  /** By subject. */
  readonly parts: Map<string, PartCourse>;
  /** A game day knows only its faults and what its probes saw. */
  readonly is_observed: boolean;
  /** The names of each component's replicas. */
  readonly replicas = new Map<string, string[]>();
  private readonly intervals = new Map<string, Interval[]>();
  private readonly gauges = new Map<string, Gauge>();
  private readonly columns = new Map<string, number[]>();

  constructor(readonly run: Playback) {
    this.design = run.design ?? implied_design(run.intervals);
    this.is_observed = run.game_day !== undefined;
    this.course = run.findings?.course ?? plain_course(run.intervals, run.horizon_s);
    this.parts = new Map(this.course.parts.map((part) => [part.subject, part]));
    for (const interval of run.intervals) {
      const key = `${interval.scope} ${interval.subject}`;
      if (interval.scope === 'replica' && !this.intervals.has(key)) append(this.replicas, parent_of(interval.subject), interval.subject);
      append(this.intervals, key, interval);
    }
    for (const gauge of run.samples?.gauges ?? []) this.gauges.set(`${gauge.metric} ${gauge.subject}`, gauge);
    for (const { scope, metric, subject, values } of run.samples?.columns ?? []) {
      if (scope !== 'component') this.columns.set(`${metric} ${subject}`, values);
    }
    this.hits = this.paired_injections();
  }

  /** Each injection lasts until its own revert. */
  private paired_injections(): Hit[] {
    const hits: Hit[] = [];
    const open = new Map<string, Hit[]>();
    for (const { fault, target, towards, at_s, is_reverted, state } of this.run.injections) {
      const key = [fault, target, towards, state].join('\n');
      if (is_reverted) {
        const hit = open.get(key)?.shift();
        if (hit) hit.to_s = at_s;
        continue;
      }
      // The simulator also injects what responders and other parts do.
      if (!this.is_observed && this.history('fault', fault).length === 0) continue;
      // The target of a game day begins with the name of its agent.
      const hit = { fault, target: target.replace(/^.*?, /, ''), state: state.replace('STATE_', '').toLowerCase(), from_s: at_s, to_s: this.run.horizon_s };
      hits.push(hit);
      append(open, key, hit);
    }
    return hits;
  }

  /** A span that lasts to the end of the run includes that end. */
  covers({ from_s, to_s }: { from_s: number; to_s: number }, at_s: number): boolean {
    return from_s <= at_s && (at_s < to_s || (at_s === to_s && to_s >= this.run.horizon_s));
  }

  history(scope: string, subject: string): Interval[] {
    return this.intervals.get(`${scope} ${subject}`) ?? [];
  }

  state(scope: string, subject: string, at_s: number): Interval | undefined {
    return this.history(scope, subject).find((interval) => this.covers(interval, at_s));
  }

  /** Undefined while the part works. */
  span(subject: string, at_s: number): RoleSpan | undefined {
    return this.parts.get(subject)?.spans.find((span) => this.covers(span, at_s));
  }

  gauge(metric: string, subject: string, at_s: number): number {
    const gauge = this.gauges.get(`${metric} ${subject}`);
    if (!gauge) return 0;
    const next = gauge.at_s.findIndex((time) => time > at_s);
    return next === 0 ? 0 : gauge.values[(next < 0 ? gauge.values.length : next) - 1];
  }

  /** The moving average of a gauge that counts per second. */
  rate(metric: string, subject: string, at_s: number): number {
    const gauge = this.gauges.get(`${metric} ${subject}`);
    if (!gauge || (this.run.samples?.step_s ?? 0) >= RATE_WINDOW_S) return this.gauge(metric, subject, at_s);
    const from_s = Math.max(0, at_s - RATE_WINDOW_S);
    const to_s = from_s + RATE_WINDOW_S;
    const overlap = (i: number) => Math.max(0, Math.min(to_s, gauge.at_s[i + 1] ?? to_s) - Math.max(from_s, gauge.at_s[i]));
    return gauge.values.reduce((sum, value, i) => sum + value * overlap(i), 0) / RATE_WINDOW_S;
  }

  /** The times at which a gauge changes, and its values from then on. */
  steps(metric: string, subject: string): Pick<Gauge, 'at_s' | 'values'> | undefined {
    return this.gauges.get(`${metric} ${subject}`);
  }

  peak(metric: string, subject: string): number {
    return this.gauges.get(`${metric} ${subject}`)?.values.reduce((most, value) => Math.max(most, value), 0) ?? 0;
  }

  /** The value of the sample that contains the time. The last one also stands for an unfinished sample at the end of the run. */
  sample(metric: string, subject: string, at_s: number): number | undefined {
    const values = this.columns.get(`${metric} ${subject}`) ?? [];
    const index_at = (time_s: number) => Math.floor(time_s / (this.run.samples?.step_s ?? 1));
    if (at_s > this.run.horizon_s) return undefined;
    return values[index_at(this.run.horizon_s) === values.length ? Math.min(index_at(at_s), values.length - 1) : index_at(at_s)];
  }
}

const timelines = new WeakMap<Playback, Timeline>();

export function timeline_of(run: Playback): Timeline {
  const timeline = timelines.get(run) ?? new Timeline(run);
  timelines.set(run, timeline);
  return timeline;
}
