// Reads the JSON that the program wrote. Protocol Buffers write NaN and infinity as text, and leave out what is unset.
import { FIELDS, NUMBER, REPORT } from '../generated/numbers.ts';
import type { Briefing, Report, RunFindings, RunRecord } from '../generated/schema.ts';
import { unpack } from './playbacks.ts';

/** Only the schema tells the number "NaN" from a title. `type` is a position in FIELDS. */
function revive(value: unknown, type: number): unknown {
  if (Array.isArray(value)) return value.map((item) => revive(item, type));
  if (typeof value !== 'object' || value === null) return type === NUMBER && typeof value === 'string' ? Number(value) : value;
  const message = value as Record<string, unknown>;
  for (const key of Object.keys(message)) {
    const inner = FIELDS[type]['*'] ?? FIELDS[type][key];
    if (inner !== undefined) message[key] = revive(message[key], inner);
  }
  return message;
}

/** A record with what the program has found in it. */
export interface AssessedRun extends RunRecord {
  findings: RunFindings;
  briefing?: Briefing;
  /** Other seeds give another answer. */
  seed_warning?: string;
}

export interface AssessedReport extends Report {
  runs: AssessedRun[];
}

export function read_report(json: string): AssessedReport {
  const report = revive(JSON.parse(json), REPORT) as Report;
  const runs = report.runs.map((run, i) => {
    const { injections = [], intervals = [], samples, findings } = unpack(report.playbacks[`run ${i}`]) ?? {};
    return { ...run, injections, intervals, samples, findings: { ...report.findings[i], course: findings?.course }, seed_warning: report.seed_warnings[run.fingerprint], briefing: report.run_briefings[i] };
  });
  return { ...report, runs, searches: report.searches.map((search, i) => ({ ...search, briefing: report.reviews[i] })) };
}

/** The capabilities that are down, the worst first. */
export function down_in({ findings }: AssessedRun): string[] {
  return findings.capabilities.filter((one) => one.is_down).map((one) => one.capability);
}
