// The JSON of scenarios/schema/chokepoint/v1, as far as pages read it. Its comments explain each field.
// Run `read_report` or `read_record` on parsed JSON first: they fill in what older programs left out.

export interface Report {
  title: string;
  runs: RunRecord[];
  searches: SearchReport[];
  years: YearReport[];
  sweeps: SweepReport[];
  game_days: ObservedGameDay[];
}

export interface RunRecord {
  scenario: string;
  variant: string;
  overrides: string[];
  digest: string;
  seed: string;
  fault_seed?: string;
  version: string;
  start: string;
  currency: string;
  horizon_s: number;
  reproduce: string;
  design?: Scenario;
  game_day?: GameDayOrigin;
  injections: Injection[];
  events: Event[];
  intervals: Interval[];
  samples: Samples;
  measures: Measure[];
  verdicts: ExpectationVerdict[];
  outcome: string;
  outages: Outage[];
  /** Money that is gone, the largest amount first. */
  costs: Cost[];
}

export interface GameDayOrigin {
  id: string;
  deployment: string;
  pace: number;
  ended: string;
}

export interface Injection {
  at_s: number;
  state: string;
  target: string;
  towards: string;
  amount: number;
  factor: number;
  fault: string;
  is_reverted: boolean;
}

export interface Event {
  at_s: number;
  kind: string;
  subject: string;
  text: string;
  cause: string;
}

export type Scope = 'fault' | 'place' | 'rack' | 'component' | 'replica' | 'capability' | 'step';

export interface Interval {
  from_s: number;
  to_s: number;
  scope: Scope;
  subject: string;
  state: string;
  cause: string;
  rack?: string;
}

export interface Cost {
  /** value lost, stolen, or bad debt. */
  what: string;
  amount: number;
}

export interface Outage {
  capability: string;
  from_s: number;
  to_s: number;
  is_lasting: boolean;
  links: Link[];
  chokepoint: string;
  /** Feedback loops that kept it going; absent in older records. */
  loops?: { kind: string; components: string[]; text: string }[];
}

export interface Link {
  scope: Scope;
  subject: string;
  state: string;
  off: number;
  from_s: number;
  to_s: number;
  causes: number[];
}

export interface Samples {
  step_s: number;
  columns: Column[];
}

export interface Column {
  scope: string;
  subject: string;
  metric: string;
  values: number[];
}

export interface Measure {
  name: string;
  scope: string;
  subject: string;
  value: number;
  unit: Unit;
}

export type Unit =
  | 'UNIT_NONE'
  | 'UNIT_DURATION'
  | 'UNIT_RATE'
  | 'UNIT_RATIO'
  | 'UNIT_BYTES'
  | 'UNIT_BANDWIDTH'
  | 'UNIT_TEMPERATURE'
  | 'UNIT_TEMPERATURE_RATE'
  | 'UNIT_MONEY'
  | 'UNIT_INSTANT'
  | 'UNIT_ANY';

export interface ExpectationVerdict {
  name: string;
  met: boolean;
  basis: string;
  expected: string;
  observed: string;
  value?: number;
  unit: Unit;
  source: string;
  grade: string;
}

// The design: only what pages look at. All other fields are kept for showing differences.
export interface Scenario {
  scenario: string;
  about?: string;
  places?: Record<string, Place>;
  components?: Record<string, Component>;
  capabilities?: Record<string, Capability>;
  users?: Record<string, Users>;
  faults?: Record<string, Fault>;
  teams?: Record<string, Team>;
  [field: string]: unknown;
}

export interface Place {
  racks: number;
  [field: string]: unknown;
}

export interface Need {
  name: string;
  only_for?: { name: string; calls?: number }[];
  [field: string]: unknown;
}

export interface Component {
  type: string;
  in?: string[];
  needs?: Need[];
  [field: string]: unknown;
}

export interface Capability {
  needs: Need[];
  value?: number;
  [field: string]: unknown;
}

/** Who uses what, and how often. */
export interface Users {
  rate: number;
  uses?: { name: string; share?: number }[];
  [field: string]: unknown;
}

export interface Names {
  of: string[];
}

export interface Fault {
  at?: number;
  when?: unknown;
  every?: number;
  for?: unknown;
  share?: number;
  [field: string]: unknown;
}

export interface Team {
  people: number;
  runbook?: Record<string, unknown>;
  [field: string]: unknown;
}

export interface Candidate {
  kind: string;
  name: string;
}

export interface CutSet {
  failures: Candidate[];
  is_simulated: boolean;
  runs_down: number;
  longest_outage_s: number;
  cause: string;
  is_lasting: boolean;
  only_for_good: boolean;
}

export interface CapabilityCuts {
  capability: string;
  sets: CutSet[];
}

export interface SearchReport {
  scenario: string;
  variant: string;
  min_outage_s: number;
  seed: string;
  seeds: number;
  max_failures: number;
  candidates: Candidate[];
  capabilities: CapabilityCuts[];
  runs: string;
  sets_left_out: string;
}

export interface YearReport {
  scenario: string;
  first_seed: string;
  seeds: number;
  currency: string;
  designs: YearOfDesign[];
}

export interface YearOfDesign {
  variant: string;
  capabilities: YearOfCapability[];
  price: number;
  /** Components whose failures are not in the result. */
  not_counted: string[];
}

export interface YearOfCapability {
  capability: string;
  availability: number;
  lost_s: number;
  budget_s?: number;
  /** Expected number a year that miss the objective, and how long each is. */
  windows_missed?: number;
  window_s?: number;
  value_lost: number;
  faults: YearOfFault[];
}

export interface YearOfFault {
  faults: string[];
  times: number;
  lost_each_s: number;
  lost_s: number;
  longest_outage_s?: number;
  /** Requests a year. */
  failed: number;
}

export interface Estimate {
  value: number;
  low?: number;
  high?: number;
}

export interface SweepReport {
  sweep: string;
  scenario: string;
  digest: string;
  version: string;
  runs_planned: string;
  runs_done: string;
  runs_failed: string;
  axes: string[];
  points: PointReport[];
}

export interface PointReport {
  point: number;
  variant: string;
  values: string[];
  runs: string;
  measures: MeasureReport[];
  expectations: { name: string; runs: string; met: Estimate }[];
}

export interface MeasureReport {
  name: string;
  unit: Unit;
  runs: string;
  mean?: Estimate;
  median?: Estimate;
  p95?: Estimate;
  least: number;
  most: number;
  within?: Estimate;
  beside?: Estimate;
  influences: Influence[];
}

export interface Influence {
  drawn: string;
  explained: number;
  rank_correlation?: Estimate;
}

export interface ObservedGameDay {
  record: RunRecord;
  comparison?: Comparison;
}

export interface Band {
  low: number;
  median: number;
  high: number;
  share: number;
  unit: Unit;
}

export interface DownWindow {
  from_s: number;
  to_s: number;
  share: number;
}

export interface ComparedMeasure {
  measure: string;
  unit: Unit;
  predicted?: Band;
  observed?: number;
  decides: boolean;
  is_inside: boolean;
  outside_by: number;
  normalised_error: number;
}

export interface ComparedCapability {
  capability: string;
  score: number;
  resolution_s: number;
  measures: ComparedMeasure[];
  predicted_down: DownWindow[];
  observed_down: DownWindow[];
}

export interface Comparison {
  scenario: string;
  variant: string;
  runs: number;
  game_day: string;
  deployment: string;
  pace: number;
  ended: string;
  is_whole: boolean;
  is_inside: boolean;
  score: number;
  scale_s: number;
  horizon_s: number;
  capabilities: ComparedCapability[];
}
