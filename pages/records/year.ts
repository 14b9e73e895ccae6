// Which runs are only examples of a year.
import type { RunRecord } from '../generated/schema.ts';

/**
 * The faults of runs that only are an example of what happens in a year: each run has faults that would otherwise come at
 * random (`--fault`), and no others. Empty for runs with a story of their own.
 */
export function examples_in(records: RunRecord[]): string[] {
  const chosen = (record: RunRecord) =>
    record.overrides.flatMap((change) => /^faults\.([^.=]+)\.at=/.exec(change)?.[1] ?? []);
  const is_example = records.every((record) => {
    const names = chosen(record);
    const others = Object.entries(record.design?.faults ?? {}).filter(([name]) => !names.includes(name));
    return names.length > 0 && others.every(([, fault]) => fault.at === undefined && fault.when === undefined);
  });
  return is_example && records[0] ? chosen(records[0]) : [];
}

/** The faults that a run has only on request. */
export function untimed_faults(record: RunRecord): string[] {
  return Object.entries(record.design?.faults ?? {})
    .filter(([, fault]) => fault.at === undefined && fault.when === undefined)
    .map(([name]) => name);
}
