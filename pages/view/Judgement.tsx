// The program's answer for a run or an event: holds, holds if, fails or unknown.
import type { Judgement as Judged } from '../generated/schema.ts';
import { type Answered, conditions_of } from '../records/conditions.ts';
import { list_of, plural } from '../text/names.ts';

const WORDS: Record<string, [string, string]> = { ANSWER_HOLDS: ['holds', 'good'], ANSWER_FAILS: ['fails', 'bad'] };

export const answer_word = (answer: string): string => WORDS[answer]?.[0] ?? 'unknown';

/** With conditions, the first of them follows the word. */
export function AnswerWord({ of }: { of: Answered }) {
  const [first] = conditions_of(of);
  const tone = WORDS[of.answer]?.[1];
  if (!first) return <b><span class={tone}>{answer_word(of.answer)}</span></b>;
  // The colour alone does not tell an open question from a usual precondition.
  const open = of.answer !== 'ANSWER_HOLDS' && <span class="spoken"> (unknown)</span>;
  return <><b><span class={tone ?? 'poor'}>holds if{open}</span></b> {first.text}</>;
}

/** A provisional run has no judgement, and neither has one without a design. */
export function Judgement({ judgement }: { judgement: Judged | undefined }) {
  if (!judgement) return null;
  const { faults, reason } = judgement;
  // "Holds if" would contradict a reason that says what the run has missed.
  const is_open = judgement.answer === 'ANSWER_UNKNOWN' && reason !== '';
  const others = conditions_of(judgement).slice(is_open ? 0 : 1);
  return (
    <>
      <p class="judgement">
        Verdict{faults.length > 0 && ` for ${list_of(faults)}`}: <AnswerWord of={is_open ? { answer: judgement.answer } : judgement} />. {reason} {judgement.unrelated_harm}
      </p>
      {others.length > 0 && (
        <details class="more-conditions">
          <summary>{is_open ? 'What it would take to hold' : plural(others.length, 'more assumption')}</summary>
          <ul class="caveats">{others.map(({ text }, i) => <li key={i}>{text}</li>)}</ul>
        </details>
      )}
    </>
  );
}
