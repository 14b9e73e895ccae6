// What agents counted on the healthy system, before the faults of a game day.
import type { Baseline, CallsPerRequest, ComponentBaseline, CopyBaseline, Reach } from '../generated/schema.ts';
import { capability_id, type MapEdge } from './graph.ts';
import { rate, some_names } from './words.ts';

export interface Counted {
  /** For its card. */
  summary: string;
  /** For its details: a label and a value each. */
  rows: [string, string][];
}

const REACHES: [Reach, string][] = [['REACH_REACHED', 'reached on'], ['REACH_NOT_REACHED', 'not reached on'], ['REACH_UNKNOWN', 'unknown on']];

const amount = (round_trips: number): number => (round_trips < 10 ? Number(round_trips.toFixed(1)) : Math.round(round_trips));
const is_counted = ({ without_probes }: CopyBaseline): boolean => without_probes.length > 0;
const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);

/** Over the capabilities that make calls: "2", "2–4". Empty if none does. */
function range_of(calls: CallsPerRequest[]): string {
  const amounts = calls.map(({ round_trips }) => amount(round_trips)).filter((one) => one > 0);
  return amounts.length === 0 ? '' : [...new Set([Math.min(...amounts), Math.max(...amounts)])].join('–');
}

const per_request = (range: string): string => `${range} ${range === '1' ? 'call' : 'calls'}/request`;
const by_capability = (calls: CallsPerRequest[]): string => calls.map(({ capability, round_trips }) => `${amount(round_trips)} for ${capability}`).join(', ');

/** Without replicas that agents can count, those of its callers' connections. */
function own_copies({ copies }: ComponentBaseline): CopyBaseline[] {
  const replicas = copies.filter(({ caller }) => !caller);
  return replicas.length > 0 ? replicas : copies;
}

function other_calls_per_second(copies: CopyBaseline[]): number {
  return sum(copies.filter(is_counted).map(({ without_probes }) => sum(without_probes.map(({ round_trips }) => Number(round_trips))) / sum(without_probes.map(({ seconds }) => seconds)) || 0));
}

/** Undefined if no agent counted the component. */
export function counted_part(baseline: Baseline | undefined, name: string): Counted | undefined {
  const component = baseline?.components.find((one) => one.component === name);
  if (!component?.copies.some(is_counted)) return undefined;
  const copies = own_copies(component);
  const range = range_of(component.calls);
  const other = other_calls_per_second(copies);
  const callers = [...new Set(component.calls_by_caller.map(({ caller }) => caller ?? ''))];
  const rows: [string, string][] = [
    ['calls per request', by_capability(component.calls)],
    ...callers.map((caller): [string, string] => [`from ${caller}`, by_capability(component.calls_by_caller.filter((one) => one.caller === caller))]),
    ['without probes', rate(other, 'calls')],
    ...REACHES.map(([reach, label]): [string, string] => [label, some_names([...new Set(copies.filter((copy) => copy.reach === reach).map(({ agent }) => agent))])]),
  ];
  const summary = range ? per_request(range)
    : copies.some(({ reach }) => reach === 'REACH_REACHED') ? 'probes reach it'
      : copies.every(({ reach }) => reach === 'REACH_NOT_REACHED') ? 'no probe reaches it' : rate(other, 'calls');
  return { summary, rows: rows.filter(([, value]) => value) };
}

/** The calls per request over one edge, such as "2–4". Undefined if the counts do not tell them from those of other callers. */
export function counted_call(baseline: Baseline | undefined, { from, to }: MapEdge, callers: string[]): string | undefined {
  const component = baseline?.components.find((one) => one.component === to);
  if (!component) return undefined;
  const own = component.calls_by_caller.filter(({ caller }) => caller === from);
  const is_entry = callers.every((caller) => caller.startsWith(capability_id('')));
  const shared = component.calls.filter(({ capability }) => (is_entry ? capability_id(capability) === from : callers.length === 1));
  const calls = own.length > 0 ? own : shared;
  return calls.length > 0 ? range_of(calls) || '0' : undefined;
}
