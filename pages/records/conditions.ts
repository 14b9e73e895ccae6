// The conditions of an answer, and where their turning points lie within their ranges.
import type { Precondition, SearchReport } from '../generated/schema.ts';
import { NEVER_S } from '../text/durations.ts';

const BY_RATIO_FROM = 10;

export function event_titles({ events }: Precondition, search: SearchReport): string[] {
  return events.map((name) => search.events.find(({ event }) => event === name)?.title || name);
}

export interface Scale {
  /** An open end is absent. */
  least?: number;
  most?: number;
  /** The part in which the answer holds, as shares of the scale. */
  from: number;
  to: number;
}

/** Undefined for an assumption, and for a choice between yes and no. An open range has its turning points around the middle. */
export function scale_of({ range, unit, at_least, at_most }: Precondition): Scale | undefined {
  if (!range || (at_least === undefined && at_most === undefined)) return undefined;
  const { least } = range;
  const most = unit === 'UNIT_DURATION' && (range.most ?? 0) >= NEVER_S ? undefined : range.most;
  if (least === most || (unit === 'UNIT_NONE' && least === 0 && most === 1)) return undefined;
  const share_of = (value: number, if_open: number) => {
    if (value <= (least ?? -Infinity)) return 0;
    if (value >= (most ?? Infinity)) return 1;
    if (least === undefined || most === undefined) return at_least === undefined || at_most === undefined ? 1 / 2 : if_open;
    const is_by_ratio = unit !== 'UNIT_RATIO' && least > 0 && most >= BY_RATIO_FROM * least;
    return is_by_ratio ? Math.log(value / least) / Math.log(most / least) : (value - least) / (most - least);
  };
  return { least, most, from: at_least === undefined ? 0 : share_of(at_least, 1 / 3), to: at_most === undefined ? 1 : share_of(at_most, 2 / 3) };
}
