// The program's answer for a run or an event: holds, fails or unknown.
import type { Judgement as Judged } from '../generated/schema.ts';
import { conditions_of } from '../records/conditions.ts';
import { list_of, plural } from '../text/names.ts';

const WORDS: Record<string, [string, string]> = { ANSWER_HOLDS: ['holds', 'good'], ANSWER_FAILS: ['fails', 'bad'] };

export const answer_word = (answer: string): string => WORDS[answer]?.[0] ?? 'unknown';

export function AnswerWord({ of: { answer } }: { of: { answer: string } }) {
  return <b><span class={WORDS[answer]?.[1]}>{answer_word(answer)}</span></b>;
}

/** A provisional run has no judgement, and neither has one without a design. */
export function Judgement({ judgement }: { judgement: Judged | undefined }) {
  if (!judgement) return null;
  const { faults, reason } = judgement;
  const conditions = conditions_of(judgement);
  const first = judgement.answer === 'ANSWER_HOLDS' ? conditions[0] : undefined;
  const others = conditions.slice(first ? 1 : 0);
  return (
    <>
      <p class="judgement">
        Verdict{faults.length > 0 && ` for ${list_of(faults)}`}: <AnswerWord of={judgement} />. {first && `It assumes that ${first.text}. `}{reason} {judgement.unrelated_harm}
      </p>
      {others.length > 0 && (
        <details class="more-conditions">
          <summary>{first ? plural(others.length, 'more assumption') : 'What it would take to hold'}</summary>
          <ul class="caveats">{others.map(({ text }, i) => <li key={i}>{text}</li>)}</ul>
        </details>
      )}
    </>
  );
}
