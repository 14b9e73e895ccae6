// Which run this is: scenario, design, time, and where the numbers come from.
import { design_name } from '../records/differences.ts';
import type { RunRecord } from '../generated/schema.ts';
import { date_and_time, has_date } from '../text/clock.ts';
import { duration } from '../text/durations.ts';

/** A run that repeats known facts is no prediction. */
function origin_of(record: RunRecord): string {
  if (record.game_day) return `observed on ${record.game_day.deployment}`;
  const inputs = [
    ...(record.verdicts.some((verdict) => verdict.basis === 'BASIS_GIVEN') ? ['given facts'] : []),
    ...(record.verdicts.some((verdict) => verdict.basis === 'BASIS_CALIBRATED') ? ['calibrated inputs'] : []),
  ];
  return `${inputs.length > 0 ? `simulated with ${inputs.join(' and ')}` : 'predicted by simulation'}, seed ${record.seed}`;
}

export function Head({ record }: { record: RunRecord }) {
  const is_base = !record.variant && record.overrides.length === 0;
  return (
    <header class="page-head">
      <p>
        <b>{record.scenario}</b>
        <span>{is_base ? 'as it is' : design_name(record)}</span>
        {record.start && (
          <span>
            {has_date(record.start) && `${date_and_time(record.start)}, `}{duration(record.horizon_s)}
          </span>
        )}
      </p>
      <p>{origin_of(record)}</p>
    </header>
  );
}
