// What happens, in two sentences.
import { recovery_in_words, users_are_not_back } from './recovery.ts';
import { clock, day as date, instant } from '../text/clock.ts';
import { some_names } from '../map/words.ts';
import { list_of, plural } from '../text/names.ts';
import { prediction_in_words } from '../view/GameDay.tsx';
import { courses_of } from './course.ts';
import { type ActiveFault, active_faults } from './faults.ts';
import type { AgentStatus, Live, ShowReply } from './controller.ts';
import type { Series } from './series.ts';
import { is_not_reverted, needs_attention, state_of } from './states.ts';

export interface Story {
  /** "zone-loss is running:" */
  start: string;
  /** "as predicted so far" */
  end: string;
  tone: 'good' | 'poor' | 'bad' | '';
  then: string;
  /** "Day 2 of 3: a zone is lost" */
  place?: string;
}

/** "14:32:05 UTC". Before the first fault, only the status has a start. */
export function time_of({ record, status }: ShowReply, at_s: number): string {
  return `${clock(record?.start || instant(status.started_at), at_s, status.length_s < 1800)} UTC`;
}

/** "zone-lost on shop", or only its row in a series. */
function name_of({ status: { series, faults, scenario } }: ShowReply): string {
  return series?.day || (faults.length > 0 ? `${some_names(faults)} on ${scenario}` : scenario);
}

function place_of({ status: { series } }: ShowReply): string | undefined {
  if (!series?.count) return undefined;
  const title = series.title && series.title !== series.day ? `: ${series.title}` : '';
  return `Day ${series.position} of ${series.count}${series.is_repeat ? ', played once more' : ''}${title}`;
}

/** Empty if the probes saw the whole game day. */
function gap_in_words(day: ShowReply): string {
  const from_s = day.record?.game_day?.unmeasured_from_s;
  return from_s === undefined ? '' : ` Nothing was measured after ${time_of(day, from_s / day.status.pace)}.`;
}

/** "2 faults are active, and all end by 14:32." */
function faults_in_words(day: ShowReply, faults: ActiveFault[]): string {
  const time = (at_s: number) => time_of(day, at_s);
  const number = faults.reduce((sum, fault) => sum + fault.hosts.length, 0);
  if (number === 0) {
    if (day.status.recovery) return `${faults_are_over(day)} ${recovery_in_words(day.status.recovery)}`;
    const next = Math.min(...day.plan.injections.map((one) => one.at_s).filter((at_s) => at_s > day.status.at_s));
    return Number.isFinite(next) ? `The next fault starts at ${time(next)}.` : `${faults_are_over(day)} It ends at ${time(day.status.length_s)}.`;
  }
  const end = time(Math.max(...faults.map((fault) => fault.to_s)));
  return number === 1 ? `1 fault active, it ends by ${end}.` : `${number} faults active, all end by ${end}.`;
}

/** For a game day without active faults. */
function faults_are_over({ status }: ShowReply): string {
  const done = status.injections.filter(({ step }) => step === 'INJECTION_STEP_DONE');
  if (done.length === 0) return 'No fault is active.';
  const others = done.length < status.injections.length ? ' No other fault is active.' : '';
  return `The one-time action on ${list_of([...new Set(done.map(({ agent }) => agent))])} is done, and cannot be undone.${others}`;
}

const is_or_are = (names: string[]) => `${list_of(names)} ${names.length === 1 ? 'is' : 'are'}`;

const unhealthy_in = (day: ShowReply) => courses_of(day).filter(({ state }) => state === 'unhealthy').map(({ capability }) => capability);

const fails = ({ comparison }: ShowReply) => comparison.judgement?.answer === 'ANSWER_FAILS';

function running(day: ShowReply, agents: AgentStatus[]): Story {
  const faults = faults_in_words(day, active_faults(day.plan, day.status, agents));
  const start = `${name_of(day)} is running:`;
  if (day.plan.trial) return { start, end: 'a trial, which only measures', tone: '', then: faults };
  const unhealthy = unhealthy_in(day);
  if (unhealthy.length > 0) return { start, end: `${is_or_are(unhealthy)} not healthy before any fault`, tone: 'bad', then: faults };
  const { result, reasons = [] } = day.prediction_so_far ?? {};
  const then = reasons.length > 0 ? `${reasons[0]}. ${faults}` : faults;
  switch (result) {
    case 'RESULT_MISSED':
      return { start, end: fails(day) ? 'it FAILS, and not as predicted' : 'not as predicted', tone: 'bad', then };
    case 'RESULT_UNKNOWN':
      return { start, end: `${fails(day) ? 'it FAILS, and is ' : ''}outside the prediction for now`, tone: fails(day) ? 'bad' : 'poor', then };
    case 'RESULT_MET':
      return fails(day) ? { start, end: 'it FAILS, as predicted so far', tone: 'bad', then } : { start, end: 'as predicted so far', tone: 'good', then };
    default:
      return { start: `${name_of(day)} is running.`, end: '', tone: '', then };
  }
}

function ended(day: ShowReply): Story {
  const { reason, at_s, recovery } = day.status;
  const scenario = name_of(day);
  const start = day.record?.start;
  const reverted = start ? `It ended on ${date(start, at_s)} at ${time_of(day, at_s)}.${gap_in_words(day)} ${faults_are_over(day)}` : 'Nothing was injected.';
  const after = `${reverted}${recovery ? ` ${recovery_in_words(recovery)}` : ''}`;
  const then = `${reason ? `Reason: ${reason}. ` : ''}${after}`;
  if (users_are_not_back(recovery)) return { start: `${scenario} has ended, and`, end: 'users are not back', tone: 'bad', then };
  const guard = day.record?.game_day?.guard;
  if ((guard?.is_decided || guard?.is_limit) && fails(day)) {
    return { start: scenario, end: 'FAILS', tone: 'bad', then: [`The faults were ended once that was certain: ${guard.text}.`, prediction_in_words(day.comparison), after].filter(Boolean).join(' ') };
  }
  switch (state_of(day.status)) {
    case 'MET':
      // A stored game day can be met with an unknown verdict.
      if ([day.status.objectives, day.status.prediction].some((verdict) => verdict?.result === 'RESULT_UNKNOWN')) {
        return { start: `${scenario} has`, end: 'an unknown verdict', tone: 'poor', then };
      }
      if (day.status.prediction?.result === 'RESULT_NOT_APPLICABLE') return { start: `${scenario} has`, end: 'met its objectives', tone: 'good', then };
      return { start: `${scenario} went`, end: 'as predicted', tone: 'good', then };
    case 'INCONCLUSIVE':
      if (day.plan.trial) return { start: `${scenario} has`, end: 'finished a trial', tone: '', then };
      return { start: `${scenario} was`, end: 'inconclusive', tone: 'poor', then };
    case 'NOT_EXERCISED':
      return { start: `${scenario} was`, end: 'not exercised', tone: 'bad', then };
    case 'MISSED':
      if (day.status.objectives?.result === 'RESULT_MISSED') return { start: `${scenario} has`, end: 'missed its objectives', tone: 'bad', then };
      return { start: `${scenario} did`, end: 'not go as predicted', tone: 'poor', then };
    case 'REFUSED':
      return { start: `${scenario} did`, end: 'not start', tone: 'poor', then };
    default:
      return { start: `${scenario} was`, end: 'ended early', tone: 'poor', then };
  }
}

const MOST_ERRORS = 3;

function story_of_day(day: ShowReply, agents: AgentStatus[]): Story {
  const { reason } = day.status;
  const scenario = name_of(day);
  const faults = active_faults(day.plan, day.status, agents);
  const hosts = [...new Set(faults.flatMap((fault) => fault.hosts.map((host) => host.agent)))];
  if (is_not_reverted(day.status)) {
    const errors = day.status.injections.filter(({ step, text }) => step === 'INJECTION_STEP_UNKNOWN' && text).map(({ agent, text }) => `${agent}: ${text}. `);
    return {
      start: 'A fault of',
      end: `${scenario} may still be active`,
      tone: 'bad',
      then: `${[...new Set(errors)].slice(0, MOST_ERRORS).join('')}Look at ${list_of(hosts)}: chokepoint-agent revert reverts everything on a host.`,
    };
  }
  switch (state_of(day.status)) {
    case 'STEADYING': {
      const unhealthy = unhealthy_in(day);
      if (unhealthy.length > 0) return { start: `${scenario} waits:`, end: `${is_or_are(unhealthy)} not healthy`, tone: 'bad', then: 'Nothing is injected until everything works.' };
      return { start: `${scenario} is about to start.`, end: '', tone: '', then: 'The controller checks first that everything works.' };
    }
    case 'RUNNING':
      return running(day, agents);
    case 'REVERTING':
      if (hosts.length === 0) {
        const users = day.status.recovery ? ` ${recovery_in_words(day.status.recovery)}` : '';
        const then = `${faults_are_over(day)}${users} Reason: ${reason}.${gap_in_words(day)}`;
        return fails(day) ? { start: scenario, end: 'FAILS', tone: 'bad', then } : { start: `${scenario} is`, end: 'ending early', tone: 'poor', then };
      }
      return { start: `${scenario} is`, end: 'being reverted', tone: 'poor', then: `${plural(hosts.length, 'host')} still ${hosts.length === 1 ? 'has' : 'have'} faults. Reason: ${reason}.${gap_in_words(day)}` };
    default:
      return ended(day);
  }
}

const URGENT = ['NOT_REVERTED', 'REVERTING', 'RUNNING', 'STEADYING'];

/** Undefined while a day of the series has more to say: between two days, or if users are not back. */
function story_of_series({ id, scenario, rows, result }: Series, days: ShowReply[]): Story | undefined {
  const own = days.filter(({ status }) => status.series?.id === id);
  if (days.some(({ status }) => needs_attention(status)) || own.some(({ status }) => users_are_not_back(status.recovery))) return undefined;
  if (!result) return own.length > 0 ? undefined : { start: 'No game day is running.', end: '', tone: '', then: `A series of ${scenario} has begun, and has played no day yet.` };
  const worse = rows.filter(({ is_worse }) => is_worse).map(({ day }) => day);
  const start = `The series of ${scenario} has ended`;
  return { start: `${start}${worse.length > 0 ? ':' : '.'}`, end: worse.length > 0 ? `${some_names(worse)} got worse` : '', tone: 'bad', then: result.headline };
}

/** The most urgent game day first; the others in the second sentence. */
export function story_of(live: Live, days: ShowReply[], series?: Series): Story {
  const of_series = series && story_of_series(series, days);
  if (of_series) return of_series;
  const rank = (day: ShowReply) => (URGENT.indexOf(is_not_reverted(day.status) ? 'NOT_REVERTED' : state_of(day.status)) + URGENT.length + 1) % (URGENT.length + 1);
  const [first, ...others] = [...days].sort((a, b) => rank(a) - rank(b));
  if (!first) return { start: 'No game day is running.', end: '', tone: '', then: 'There has not been one yet.' };
  const story = { ...story_of_day(first, live.agents), place: place_of(first) };
  const also = others.map(name_of);
  return also.length === 0 ? story : { ...story, then: `${story.then} ${is_or_are(also)} running too.` };
}
