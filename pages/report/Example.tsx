// One outage of a scenario whose faults come at random, as an example of its year.
import type { JSX } from 'preact';
import type { DesignComparison } from '../generated/schema.ts';
import type { AssessedRun } from '../records/read.ts';
import { duration } from '../text/durations.ts';
import { list_of } from '../text/names.ts';
import { Story } from './Story.tsx';

/** "sms-down for 1 h". */
function in_words(record: AssessedRun, faults: string[]): string {
  const [only] = faults;
  const times = record.intervals.filter((one) => one.scope === 'fault' && one.subject === only);
  const ends = times.length === 1 && times[0].to_s > times[0].from_s && times[0].to_s < record.horizon_s;
  return faults.length === 1 && ends ? `${only} for ${duration(times[0].to_s - times[0].from_s)}` : list_of(faults);
}

/** `faults` happen in the runs. */
export function Example({ records, comparison, faults }: { records: AssessedRun[]; comparison: DesignComparison; faults: string[] }): JSX.Element {
  return <Story records={records} comparison={comparison} title={`For example: ${in_words(records[0], faults)}`} />;
}
