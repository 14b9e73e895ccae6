// The verdicts on a game day, what its faults touched, and what limits the result.
import type { Comparison, GameDayOrigin, GameDayVerdict, InjectionImpact, Judgement, RunRecord, WriteCheck } from '../generated/schema.ts';
import { recovery_in_words, users_are_not_back } from '../records/recovery.ts';
import { duration } from '../text/durations.ts';
import { count } from '../text/numbers.ts';
import { readable_text } from '../text/stored.ts';
import { AnswerWord } from './Judgement.tsx';

type Tone = 'good' | 'poor' | 'bad' | '';

const RESULTS: Record<string, [Tone, string]> = {
  RESULT_MET: ['good', 'met'],
  RESULT_MISSED: ['bad', 'missed'],
  RESULT_NOT_EXERCISED: ['bad', 'not exercised'],
  RESULT_NOT_APPLICABLE: ['', 'none'],
};

/** The result in a few words. Harm to users comes before the quality of the prediction. */
export function headline({ objectives, prediction, is_whole, is_inside, outcome, judgement, recovery }: Comparison): [Tone, string] {
  if (users_are_not_back(recovery)) return ['bad', 'users are not back'];
  if (objectives?.result === 'RESULT_MISSED') return ['bad', is_inside ? 'objectives missed, as predicted' : 'objectives missed'];
  if (outcome === 'OUTCOME_MET' && judgement?.answer === 'ANSWER_FAILS') return ['poor', 'as predicted, but the system fails'];
  if (prediction?.result === 'RESULT_NOT_EXERCISED') return ['bad', 'not exercised'];
  if (!is_whole) return prediction?.result === 'RESULT_MISSED' ? ['bad', 'not as predicted, ended early'] : ['poor', 'ended early'];
  if (outcome === 'OUTCOME_INCONCLUSIVE') return ['poor', 'inconclusive'];
  return is_inside ? ['good', 'as predicted'] : ['bad', 'not as predicted'];
}

/** "120 packets, 3 reads"; empty when nothing was touched. */
export function touched_text(amounts: { count?: string | undefined; unit: string }[]): string {
  const sums = new Map<string, number>();
  for (const amount of amounts) sums.set(amount.unit, (sums.get(amount.unit) ?? 0) + Number(amount.count ?? 0));
  const singular = (unit: string) => unit.replace(/ies$/, 'y').replace(/(?<=ss)es$|s$/, '');
  const text_of = (unit: string, sum: number) => (unit === 'checks' ? 'confirmed by its check' : `${count(sum)} ${sum === 1 ? singular(unit) : unit}`);
  return [...sums].filter(([, sum]) => sum > 0).map(([unit, sum]) => text_of(unit, sum)).join(', ');
}

function Lines({ lines }: { lines: string[] }) {
  if (lines.length === 0) return null;
  return (
    <ul>
      {lines.map((line) => (
        <li key={line}>{readable_text(line)}</li>
      ))}
    </ul>
  );
}

function Verdict({ title, verdict }: { title: string; verdict: GameDayVerdict | undefined }) {
  if (!verdict) return null;
  const [tone, text] = RESULTS[verdict.result] ?? ['poor', 'unknown'];
  return (
    <div>
      <dt>{title}</dt>
      <dd>
        <b class={tone}>{text}</b>
        <Lines lines={verdict.reasons} />
      </dd>
    </div>
  );
}

function System({ judgement }: { judgement: Judgement | undefined }) {
  if (!judgement) return null;
  return (
    <div>
      <dt>System</dt>
      <dd>
        <AnswerWord of={judgement} />
        <Lines lines={judgement.reason ? [judgement.reason] : []} />
      </dd>
    </div>
  );
}

function Notes({ title, lines }: { title: string; lines: string[] }) {
  if (lines.length === 0) return null;
  return (
    <div>
      <dt>{title}</dt>
      <dd>
        <Lines lines={lines} />
      </dd>
    </div>
  );
}

function writes_text(check: WriteCheck): string {
  return losses_text(check) + (check.duplicated ? `; ${count(check.duplicated)} stored more than once` : '');
}

function losses_text({ capability, confirmed, lost, lost_s, first_lost_at_s, failure, late }: WriteCheck): string {
  if (failure) return `${capability}: not read back: ${failure}`;
  if (lost === 0 && late > 0) return `${capability}: ${count(late)} of ${count(confirmed)} had not arrived at the end, and may still come`;
  if (lost === 0) return `${capability}: none of ${count(confirmed)} is lost`;
  return `${capability}: ${count(lost)} of ${count(confirmed)} are lost: the writes of ${duration(lost_s)}, from ${duration(Math.max(0, first_lost_at_s ?? 0))} on`;
}

function Touched({ fault, impacts }: { fault: string; impacts: InjectionImpact[] }) {
  const text = touched_text(impacts);
  const is_counted = impacts.length > 0 && impacts.every((one) => one.count !== undefined);
  return (
    <li>
      {fault}: {text || <span class={is_counted ? 'bad' : 'poor'}>{is_counted ? 'no real traffic' : 'not counted'}</span>}
      {text && impacts.every((one) => one.reach === 'REACH_NOT_REACHED') && <span class="poor">, at copies that the probes did not reach before the fault</span>}
    </li>
  );
}

function Changes({ origin }: { origin: GameDayOrigin | undefined }) {
  if (!origin?.previous_id) return null;
  return <Notes title={`Since ${origin.previous_id}`} lines={origin.changes.length > 0 ? origin.changes : ['no change beyond probe resolution and chance']} />;
}

export function GameDayVerdicts({ record, comparison }: { record: RunRecord | undefined; comparison: Comparison }) {
  const origin = record?.game_day;
  const faults = origin?.faults ?? [];
  const warnings = comparison.warnings;
  const written = comparison.prediction_as_written;
  return (
    <dl class="day-verdicts">
      <System judgement={comparison.judgement} />
      <Verdict title="Objectives" verdict={comparison.objectives} />
      <Verdict title="Prediction" verdict={comparison.prediction} />
      <Verdict title="As written" verdict={written && written.result === comparison.prediction?.result ? { ...written, reasons: [] } : written} />
      <Notes title="Recovery" lines={comparison.recovery ? [recovery_in_words(comparison.recovery)] : []} />
      <Notes title="Healthy system" lines={(origin?.corrections ?? []).map((one) => one.text)} />
      <Notes title="Confirmed writes" lines={(origin?.writes ?? []).map(writes_text)} />
      <Notes title="Invariants" lines={(origin?.checks ?? []).filter((one) => one.is_invariant).map((one) => `${one.name}: ${one.answer === 'ANSWER_HOLDS' ? 'held' : one.text || 'no result'}`)} />
      {faults.length > 0 && (
        <div>
          <dt>Touched</dt>
          <dd>
            <ul>
              {faults.map((fault) => (
                <Touched key={fault} fault={fault} impacts={(origin?.impacts ?? []).filter((one) => one.cause === fault)} />
              ))}
            </ul>
          </dd>
        </div>
      )}
      <Changes origin={origin} />
      {warnings.length > 0 && (
        <div>
          <dt class="poor">Warnings</dt>
          <dd>
            <Lines lines={warnings} />
          </dd>
        </div>
      )}
    </dl>
  );
}
