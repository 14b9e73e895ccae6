// What was predicted, and what staging did: a band with a point for each measure.
import type { Band, ComparedCapability, ComparedMeasure, Comparison, DownWindow, ObservedGameDay, RunRecord } from '../generated/schema.ts';
import { even_times } from '../text/clock.ts';
import { duration } from '../text/durations.ts';
import { plural } from '../text/names.ts';
import { quantity } from '../text/numbers.ts';
import { Briefing } from './Briefing.tsx';
import { Fold } from './Fold.tsx';
import { GameDayStage } from './GameDayStage.tsx';
import { placed } from './Lane.tsx';
import { ChartKey, ServiceChart, type Span } from './ServiceChart.tsx';

const OUTAGE_MEASURES: Record<string, string> = {
  onset: 'first down after',
  outage: 'down, all together',
  longest_outage: 'longest outage',
  recovery_time: 'recovered after',
};

const MEASURES: Record<string, string> = {
  ...OUTAGE_MEASURES,
  lost_time: 'failed tests, as an outage',
  success_ratio: 'tests that succeeded',
  slow_time: 'slow, all together',
  slow_response: 'slow answers took',
  added_response_p50: 'added to the median response',
  added_response_p95: 'added to the p95 response',
};

/** A band from the lowest to the highest prediction, paler as far as its tolerance goes, and a point. */
function Measure({ measure }: { measure: ComparedMeasure }) {
  const { predicted, observed, unit, is_inside, decides, outside_by, tolerance: blur } = measure;
  const values = [predicted?.low, predicted?.high, observed].filter((v): v is number => v !== undefined);
  if (values.length === 0) return null;
  const low = Math.min(...values) - blur;
  const high = Math.max(...values) + blur;
  const room = (high - low) * 0.3 || 1;
  const at = (value: number) => ((value - low + room) / (high - low + 2 * room)) * 100;
  const from = (a: number, b: number) => ({ left: `${at(a)}%`, width: `${at(b) - at(a)}%` });
  const say = (value: number) => quantity(value, unit, '');
  const is_off = decides && !is_inside;
  const range_of = (band: Band | undefined) => band && (say(band.low) === say(band.high) ? say(band.low) : `${say(band.low)} to ${say(band.high)}`);
  const range = range_of(predicted);
  const written = range_of(measure.as_written);
  const off_text = predicted?.high === 0 ? `no run predicts ${say(outside_by)} of it` : `${say(outside_by)} ${(observed ?? 0) > (predicted?.high ?? 0) ? 'more' : 'less'} than predicted`;
  return (
    <div class="measure">
      <small>{MEASURES[measure.measure] ?? measure.measure.replaceAll('_', ' ')}</small>
      <div class="band" aria-hidden="true">
        {predicted && (
          <>
            <i class="blur" style={from(predicted.low - blur, predicted.high + blur)} />
            <i style={from(predicted.low, predicted.high)} />
          </>
        )}
        {observed !== undefined && <b class={is_off ? 'off' : ''} style={{ left: `${at(observed)}%` }} />}
      </div>
      <b class={is_off ? 'bad' : ''}>{observed === undefined ? 'never' : say(observed)}</b>{' '}
      <small>
        {range === undefined ? 'no such prediction' : is_off && unit !== 'UNIT_RATIO' ? off_text : `predicted ${range}`}
        {written !== undefined && `; as written ${written}`}
      </small>
    </div>
  );
}

/** The periods in which a capability is down, darker where more runs agree. */
export function Down({ windows, horizon_s, kind, gap }: { windows: Omit<DownWindow, 'capability'>[]; horizon_s: number; kind: string; gap?: Span }) {
  const stretch = { from_s: 0, to_s: horizon_s };
  const gap_style = gap && placed(gap.from_s, gap.to_s, stretch);
  return (
    <div class={`down-lane ${kind}`}>
      {windows.map((window) => {
        const style = placed(window.from_s, window.to_s, stretch);
        return style && <i style={{ ...style, opacity: window.share }} />;
      })}
      {gap_style && <i class="gap" style={gap_style} />}
    </div>
  );
}

function TimeAxis({ horizon_s }: { horizon_s: number }) {
  return (
    <div class="down-axis">
      {even_times(horizon_s, 6).map((at_s) => (
        <small key={at_s} style={{ left: `${(at_s / horizon_s) * 100}%` }}>
          {at_s === 0 ? '0' : duration(at_s)}
        </small>
      ))}
    </div>
  );
}

/** A simulated run or the probe saw slow answers. */
function was_slow({ measures }: ComparedCapability): boolean {
  const slow = measures.find((one) => one.measure === 'slow_time');
  return (slow?.predicted?.high ?? 0) > 0 || (slow?.observed ?? 0) > 0;
}

/** From each injection to its revert, or to the end. */
export function fault_spans(record: RunRecord | undefined, end_s: number): Span[] {
  const all = record?.injections ?? [];
  return all.flatMap(({ is_reverted, target, fault, at_s }, i) => {
    if (is_reverted) return [];
    const revert = all.slice(i).find((one) => one.is_reverted && one.target === target && one.fault === fault);
    return [{ from_s: at_s, to_s: revert?.at_s ?? end_s }];
  });
}

/** The time up to `end_s` in which nobody measured. */
export function gap_of(record: RunRecord | undefined, end_s: number): Span | undefined {
  const from_s = record?.game_day?.unmeasured_from_s;
  return from_s !== undefined && from_s < end_s ? { from_s, to_s: end_s } : undefined;
}

/** Charts go on through a gap until the last revert, but give it at most half of their width. */
function charted_s(record: RunRecord | undefined, horizon_s: number): number {
  if (record?.game_day?.unmeasured_from_s === undefined) return horizon_s;
  return Math.min(2 * horizon_s, record.events.reduce((last, { at_s }) => Math.max(last, at_s), horizon_s));
}

const MOST_CHARTS = 2;

/** The capabilities with most failures come first, and then the slowest. */
function Charts({ record, comparison }: { record: RunRecord | undefined; comparison: Comparison }) {
  const { capabilities } = comparison;
  const horizon_s = charted_s(record, comparison.horizon_s);
  const gap = gap_of(record, horizon_s);
  const failures = (one: ComparedCapability) => one.observed_service.reduce((sum, { failed }) => sum + failed, 0);
  const waits = (one: ComparedCapability) => one.observed_service.reduce((sum, { response_s }) => sum + response_s, 0);
  const faults = fault_spans(record, horizon_s);
  const charts = capabilities.filter((one) => one.observed_service.length > 0).sort((a, b) => failures(b) - failures(a) || waits(b) - waits(a)).map((one) => (
    <figure key={one.capability} class="day-chart">
      <figcaption>{one.capability}</figcaption>
      <ServiceChart predicted={one.predicted_service} observed={one.observed_service} faults={faults} gap={gap} horizon_s={horizon_s} />
      <TimeAxis horizon_s={horizon_s} />
    </figure>
  ));
  if (charts.length === 0 || horizon_s <= 0) return null;
  return (
    <div class="day-charts">
      <ChartKey has_gap={gap !== undefined} />
      {charts.slice(0, MOST_CHARTS)}
      {charts.length > MOST_CHARTS && <Fold says={`Show ${plural(charts.length - MOST_CHARTS, 'more chart')}`}>{charts.slice(MOST_CHARTS)}</Fold>}
    </div>
  );
}

function Capability({ compared, comparison, is_latency }: { compared: ComparedCapability; comparison: Comparison; is_latency: boolean }) {
  const { capability, measures, predicted_down, observed_down } = compared;
  const { horizon_s } = comparison;
  const was_down = predicted_down.length > 0 || observed_down.length > 0;
  const is_slow = is_latency || was_slow(compared);
  const is_shown = (one: ComparedMeasure) => {
    if (one.measure in OUTAGE_MEASURES) return was_down;
    if (one.measure === 'success_ratio') return one.observed! < 1 || (one.predicted?.low ?? 1) < 1;
    if (one.measure.startsWith('added_response_')) return is_slow || (one.decides && !one.is_inside);
    return one.decides || (is_slow && !was_down);
  };
  const shown = Object.keys(MEASURES)
    .map((name) => measures.find((m) => m.measure === name))
    .filter((m): m is ComparedMeasure => m !== undefined && m.observed !== undefined && is_shown(m));
  const is_quiet = !was_down && !is_slow && shown.length === 0;
  const score = comparison.is_whole ? `score ${compared.score.toFixed(2)}; 0 is a perfect prediction` : '';
  return (
    <div class="compared">
      <h3>
        {capability} <small>{is_quiet ? 'was not expected to fail, and did not' : score}</small>
      </h3>
      {was_down && (
        <div class="down-lanes">
          <small>predicted</small>
          <Down windows={predicted_down} horizon_s={horizon_s} kind="predicted" />
          <small>observed</small>
          <Down windows={observed_down} horizon_s={horizon_s} kind="observed" />
          <span />
          <TimeAxis horizon_s={horizon_s} />
        </div>
      )}
      {shown.length > 0 && (
        <div class="measures">
          {shown.map((measure) => (
            <Measure key={measure.measure} measure={measure} />
          ))}
        </div>
      )}
    </div>
  );
}

function Bands({ day: { record }, comparison }: { day: ObservedGameDay; comparison: Comparison }) {
  if (comparison.prediction?.result === 'RESULT_NOT_APPLICABLE') return <p class="hint">This game day has no prediction.</p>;
  const is_latency = record?.injections.some((one) => one.state === 'STATE_SLOW') ?? false;
  return (
    <>
      <p class="hint day-legend">The band is {plural(comparison.runs, 'simulated run')}, the point is what staging did.</p>
      {comparison.capabilities.map((compared) => (
        <Capability key={compared.capability} compared={compared} comparison={comparison} is_latency={is_latency} />
      ))}
    </>
  );
}

/** Empty while it is unknown. A game day that has ended early can have met it only in part. */
export function prediction_in_words({ prediction, is_whole }: Comparison): string {
  if (prediction?.result === 'RESULT_MISSED') return 'The prediction was missed.';
  return prediction?.result === 'RESULT_MET' ? `The prediction was met${is_whole ? '' : ' until then'}.` : '';
}

export function GameDay({ day }: { day: ObservedGameDay }) {
  const { record, comparison, briefing } = day;
  const bands = comparison && <Bands day={day} comparison={comparison} />;
  const met = comparison && prediction_in_words(comparison);
  const charts = (
    <>
      {met && <p class="day-prediction"><b>{met}</b></p>}
      {comparison && <Charts record={record} comparison={comparison} />}
      {record && <GameDayStage record={record} playback={day.playback} />}
    </>
  );
  return briefing ? <Briefing id={record?.game_day?.id} briefing={briefing} picture={charts}>{bands}</Briefing> : null;
}
