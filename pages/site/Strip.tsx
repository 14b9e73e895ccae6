// The capabilities of a run as bars on one time axis. The bars are SVG, which needs no style attributes.
import { capability_rows } from '../records/history.ts';
import type { RunRecord } from '../generated/schema.ts';
import { clock, day } from '../text/clock.ts';
import { duration } from '../text/durations.ts';
import { bar_in_words } from '../view/Lane.tsx';

const MOST_ROWS = 5;

/** The capabilities in `first` stand on top; the rest shows what went on. */
export function Strip({ record, first }: { record: RunRecord; first: string[] }) {
  const { start, horizon_s } = record;
  const place = (name: string) => (first.includes(name) ? first.indexOf(name) : first.length);
  const rows = [...capability_rows(record)].sort((a, b) => place(a.name) - place(b.name)).slice(0, MOST_ROWS);
  return (
    <figure class="strip">
      {rows.map((row) => (
        <div key={row.name}>
          <span>{record.design?.capabilities[row.name]?.title ?? row.name}</span>
          <svg
            viewBox={`0 0 ${horizon_s} 1`}
            preserveAspectRatio="none"
            role="img"
            aria-label={row.bars.slice(0, 3).map((bar) => bar_in_words(bar, start, horizon_s)).join(', ') || 'up throughout'}
          >
            <rect class="up" width={horizon_s} height="1" />
            {row.bars.map((bar) => (
              <rect class={bar.tone} x={bar.from_s} width={Math.max(bar.to_s - bar.from_s, horizon_s / 400)} height="1" />
            ))}
          </svg>
        </div>
      ))}
      <figcaption>
        <span>{horizon_s > 86400 ? day(start, 0) : clock(start, 0)}</span>
        <span>{duration(horizon_s)} later</span>
      </figcaption>
    </figure>
  );
}
