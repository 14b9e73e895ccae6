// The state of a whole system at one time. It is a pure function of the record, and knows no positions.
import type { Component, Interval, Role } from '../generated/schema.ts';
import { FAULT_WORDS, tone_of } from '../records/states.ts';
import { duration } from '../text/durations.ts';
import { for_users_hit } from '../text/numbers.ts';
import { type Counted, counted_call, counted_part } from './counts.ts';
import { notes_of } from './course.ts';
import { capability_id, contains, graph_of, type MapEdge, type MapNode, place_id, type SystemGraph, spares_of } from './graph.ts';
import { calls_between, key_of } from './paths.ts';
import { append, parent_of, type Timeline } from './timeline.ts';

/** From harmless to worst. */
export const TONES = ['unknown', 'up', 'degraded', 'deceived', 'down'] as const;
export type Tone = (typeof TONES)[number];

export const is_harmed = (tone: Tone | undefined): boolean => tone !== undefined && tone !== 'up' && tone !== 'unknown';

export function worst_of<T extends { tone: Tone }>(all: T[]): T | undefined {
  return all.reduce<T | undefined>((worst, one) => (!worst || TONES.indexOf(one.tone) > TONES.indexOf(worst.tone) ? one : worst), undefined);
}

/** A part works, is a cause, or waits for one. A capability is down or impaired instead. */
export type PartRole = 'works' | 'cause' | 'waits' | 'down' | 'impaired';

const ROLES: Partial<Record<Role, PartRole>> = { ROLE_CAUSE: 'cause', ROLE_WAITS: 'waits', ROLE_DOWN: 'down', ROLE_IMPAIRED: 'impaired' };

/** A replica, a standby or a member. */
export interface Dot {
  name: string;
  state: string;
  tone: Tone;
  place: string;
  is_leading?: boolean;
  is_standby?: boolean;
}

/** All calls to one component, per second. */
export interface Traffic {
  calls: number;
  retries: number;
  errors: number;
  peak: number;
}

export interface PartState {
  /** The record's word. */
  state: string;
  tone: Tone;
  /** A figure that goes with the state. */
  detail?: string;
  /** What faults do to it now. */
  faults: string[];
  dots: Dot[];
  /** Absent for a place, and where nothing is known. */
  role?: PartRole;
  /** A capability other than the one that the page follows. */
  is_other?: boolean;
  /** Ids of the causes that it waits for. */
  waits_for?: string[];
  /** Of a cause: why it stays out. */
  notes?: string[];
  votes?: { present: number; lying: number; needed: number; total: number };
  /** What else decides a vote. */
  rules?: string[];
  funds?: { left: number; stolen: number; most: number };
  backlog?: { waiting: number; most: number };
  traffic?: Traffic;
  /** Of a game day, which knows no state of a component. */
  counted?: Counted;
}

export interface CallState {
  tone: Tone;
  /** It carries the harm of the capability that the page follows. */
  is_followed?: boolean;
  /** The record counts calls where they arrive, so only the call of a sole caller has its own figures. */
  traffic?: Traffic;
  /** Of a game day: the calls per request before its faults. */
  counted?: string;
}

export interface Frame {
  /** Capabilities, components and places, by id. */
  parts: Map<string, PartState>;
  /** By "caller/callee". */
  calls: Map<string, CallState>;
  currency: string;
}

const OUT_OF_ROTATION = ['removed by health checks', 'ejected'];
const UNOBSERVED: PartState = { state: 'not observed', tone: 'unknown', faults: [], dots: [] };

export const tone_of_state = (state: string): Tone => (state === 'deceived' || state === 'lying' ? 'deceived' : tone_of(state));

function state_of(interval: Interval | undefined): { state: string; tone: Tone } {
  const state = interval?.state ?? 'up';
  return { state, tone: tone_of_state(state) };
}

function capability_at(timeline: Timeline, name: string, at_s: number): PartState {
  const interval = timeline.state('capability', name, at_s);
  if (!interval) return { ...UNOBSERVED };
  const part: PartState = { ...state_of(interval), faults: [], dots: [] };
  const sample = (metric: string) => timeline.sample(metric, name, at_s) ?? 0;
  const percent = Math.round((100 * sample('failed')) / (sample('failed') + sample('succeeded')));
  const fails = percent > 0 ? `${percent}% fail` : '';
  const response_s = sample('response_p95_s');
  const response = response_s > 0 ? `p95 ${duration(response_s)}` : '';
  if (part.tone !== 'up') return { ...part, detail: for_users_hit(interval).trim() || (part.tone === 'down' ? '' : fails || response) };
  // A probe's intervals are only up or down.
  if (timeline.is_observed && fails) return { ...part, state: 'degraded', tone: 'degraded', detail: fails };
  return { ...part, detail: timeline.is_observed ? response : '' };
}

function dots_at(timeline: Timeline, node: MapNode, component: Component, at_s: number): Dot[] {
  const { name } = node;
  if (component.members.length > 0) {
    // Only a run that samples its components has the states of members.
    const is_known = timeline.peak('votes_total', name) > 0;
    return component.members.map((member): Dot => {
      const gauge = (metric: string) => timeline.gauge(metric, `${name}/${member.name}`, at_s);
      const dot = { name: member.name, place: member.in.length === 1 ? member.in[0] : '' };
      if (!is_known) return { ...dot, state: 'not recorded', tone: 'unknown' };
      if (gauge('lying') > 0) return { ...dot, state: 'compromised', tone: 'deceived' };
      const state = gauge('absent') >= 1 ? 'down' : gauge('absent') > 0 ? 'degraded' : 'up';
      return { ...dot, state, tone: state };
    });
  }
  const is_leading = (subject: string) => timeline.gauge('leading', subject, at_s) > 0;
  const spares = spares_of(node);
  const is_out_of_rotation = OUT_OF_ROTATION.includes(timeline.state('component', name, at_s)?.state ?? '');
  const dots = (timeline.replicas.get(name) ?? []).flatMap((replica): Dot[] => {
    const interval = timeline.state('replica', replica, at_s);
    if (!interval) return [];
    const state = interval.state === 'up' && is_out_of_rotation ? 'running, but out of rotation' : interval.state;
    const tone = state === 'up' ? 'up' : state === 'starting' ? 'degraded' : 'down';
    // Repaired replicas elect a leader again, but a promoted standby keeps the traffic.
    return [{ name: replica, state, tone, place: parent_of(interval.rack), is_leading: is_leading(replica) && !spares.some((spare) => is_leading(spare.name)) }];
  });
  return [...dots, ...spares.map(({ name: spare, places }): Dot => (
    { name: spare, ...state_of(timeline.state('standby', spare, at_s)), place: places.length === 1 ? places[0] : '', is_standby: true, is_leading: is_leading(spare) }
  ))];
}

/** Enough members vote, but neither the honest nor the lying ones have a quorum. */
function is_split(timeline: Timeline, name: string, at_s: number): boolean {
  const [all, lying, needed] = ['votes', 'false_votes', 'votes_needed'].map((metric) => timeline.gauge(metric, name, at_s));
  return all >= needed && Math.max(lying, all - lying) < needed;
}

function component_at(timeline: Timeline, node: MapNode, component: Component, at_s: number): PartState {
  const interval = timeline.state('component', node.name, at_s);
  if (!interval) {
    const counted = counted_part(timeline.run.game_day?.baseline, node.name);
    return counted ? { ...UNOBSERVED, state: counted.summary, counted } : { ...UNOBSERVED };
  }
  const now = (metric: string) => timeline.gauge(metric, node.name, at_s);
  const peak = (metric: string) => timeline.peak(metric, node.name);
  const part: PartState = { ...state_of(interval), faults: [], dots: dots_at(timeline, node, component, at_s) };
  // A majority of five equal members is recorded as just over 2.5.
  const needed = component.members.some(({ share }) => share !== undefined) ? peak('votes_needed') : Math.ceil(peak('votes_needed'));
  const has_failed_over = part.tone === 'up' && part.dots.some(({ is_standby, is_leading }) => is_standby && is_leading);
  // A standby that leads needs no votes.
  if (has_failed_over) part.detail = 'failed over';
  else if (now('votes_total') > 0) part.votes = { present: now('votes'), lying: now('false_votes'), needed, total: now('votes_total') };
  if (part.state === 'halted' && is_split(timeline, interval.cause, at_s)) part.detail = 'inputs disagree';
  part.rules = [component.quorum?.shrinks ? 'or all that answer' : '', component.timelock ? `timelock ${duration(component.timelock)}` : ''].filter(Boolean);
  const most = Math.max(peak('funds'), now('funds') + now('stolen'));
  if (most > 0) part.funds = { left: now('funds'), stolen: now('stolen'), most };
  const queued = component.queue ? 'backlog' : 'waiting';
  if (component.queue ? peak(queued) > 0 : is_harmed(part.tone) && now(queued) > 0) part.backlog = { waiting: now(queued), most: peak(queued) };
  const rate = (metric: string) => timeline.rate(metric, node.name, at_s);
  if (peak('calls') > 0) part.traffic = { calls: rate('calls'), retries: rate('retries'), errors: rate('errors'), peak: peak('calls') };
  return part;
}

function place_at(timeline: Timeline, path: string, at_s: number): PartState {
  if (timeline.is_observed) return { ...UNOBSERVED };
  // A temperature is read at the end of its sample.
  const degrees = timeline.sample('temperature_degC', path, at_s - (timeline.run.samples?.step_s ?? 0));
  return { ...state_of(timeline.state('place', path, at_s)), detail: degrees === undefined ? '' : `${Math.round(degrees)} °C`, faults: [], dots: [] };
}

function with_role(timeline: Timeline, { name, component }: MapNode, part: PartState, at_s: number): PartState {
  if (part.tone === 'unknown') return part;
  const span = timeline.span(name, at_s);
  if (!span && !component) return { ...part, role: part.tone === 'up' ? 'works' : 'impaired' };
  if (!span) return { ...part, role: 'works', tone: part.state === 'degraded' || part.state === 'draining' ? 'up' : part.tone };
  const robbed = span.state === 'robbed' && { state: span.state, tone: 'down' as const };
  return { ...part, ...robbed, role: ROLES[span.role], waits_for: span.waits_for, notes: notes_of(span) };
}

/** A call has the colour of the harm that passes through it, also between parts that work. */
function mark_harmed_calls(graph: SystemGraph, frame: Frame, followed: string): void {
  for (const [id, part] of frame.parts) {
    for (const cause of part.waits_for ?? []) {
      const tone = frame.parts.get(cause)?.tone === 'deceived' ? 'deceived' : part.role === 'impaired' ? 'degraded' : 'down';
      for (const call of calls_between(graph, id, cause).flatMap((edge) => frame.calls.get(key_of(edge)) ?? [])) {
        if (call.tone !== 'down') call.tone = tone;
        call.is_followed ||= id === capability_id(followed);
      }
    }
  }
}

const carries_requests = ({ kind }: MapEdge) => kind !== 'startup' && kind !== 'control' && kind !== 'collateral';

/** After its end, a simulated run keeps its last state, and a game day has none. */
export function frame_at(timeline: Timeline, time_s: number, followed = ''): Frame {
  const { design, run: { horizon_s, currency } } = timeline;
  const frame: Frame = { parts: new Map(), calls: new Map(), currency };
  const at_s = timeline.is_observed ? time_s : Math.min(time_s, horizon_s);
  const graph = graph_of(design);
  const { nodes, edges, all_places } = graph;
  const hits = timeline.hits.filter((hit) => timeline.covers(hit, at_s));
  const faults_on = (is_target: (target: string) => boolean) => [...new Set(hits.filter(({ target }) => is_target(target)).map(({ state }) => FAULT_WORDS[state] ?? state))];
  for (const node of nodes) {
    const { id, name, component } = node;
    const part = component ? component_at(timeline, node, component, at_s) : capability_at(timeline, name, at_s);
    // A standby has a dot of its own.
    if (component) part.faults = faults_on((target) => (contains(name, target) && !spares_of(node).some((spare) => spare.name === target)) || target === component.software);
    if (!component && followed) part.is_other = name !== followed;
    frame.parts.set(id, with_role(timeline, node, part, at_s));
  }
  for (const [users, { uses }] of Object.entries(design.users)) {
    for (const part of uses.flatMap(({ name }) => frame.parts.get(capability_id(name)) ?? [])) part.faults = [...part.faults, ...faults_on((target) => target === users)];
  }
  for (const path of all_places) {
    frame.parts.set(place_id(path), { ...place_at(timeline, path, at_s), faults: faults_on((target) => contains(path, target) || contains(target, path)) });
  }
  const callers = new Map<string, string[]>();
  for (const { from, to } of edges.filter(carries_requests)) append(callers, to, from);
  for (const edge of edges) {
    const [caller, callee] = [edge.from, edge.to].map((id) => frame.parts.get(id) ?? UNOBSERVED);
    const is_sole = carries_requests(edge) && callers.get(edge.to)?.length === 1;
    const is_robbed = Boolean(caller.funds?.stolen) && edge.kind === 'collateral';
    const tone = is_robbed ? 'down' : callee.tone === 'deceived' || callee.tone === 'unknown' ? callee.tone : 'up';
    const counted = callee.counted && carries_requests(edge) ? counted_call(timeline.run.game_day?.baseline, edge, callers.get(edge.to) ?? []) : undefined;
    frame.calls.set(key_of(edge), { tone, traffic: is_sole ? callee.traffic : undefined, counted });
  }
  mark_harmed_calls(graph, frame, followed);
  return frame;
}
