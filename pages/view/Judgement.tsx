// The program's answer for a run or an event: holds, fails or unknown.
import type { Briefing } from '../generated/schema.ts';
import { Fact, section_of, SectionParts, SectionTable } from './Sections.tsx';

const WORDS: Record<string, [string, string]> = { ANSWER_HOLDS: ['holds', 'good'], ANSWER_FAILS: ['FAILS', 'bad'] };

/** The other facts of a run have their own figures on a page. */
const OPEN_POINTS = ['open', 'note', 'assumes', 'holds if', 'holds with all of', 'unrelated'];

export const answer_word = (answer: string): string => WORDS[answer]?.[0] ?? 'unknown';

export function AnswerWord({ of: { answer } }: { of: { answer: string } }) {
  return <b><span class={WORDS[answer]?.[1]}>{answer_word(answer)}</span></b>;
}

/** The answer, each journey against its limits, and what the answer rests on. A provisional run has none. */
export function Judgement({ briefing }: { briefing: Briefing | undefined }) {
  if (!briefing?.answer) return null;
  return (
    <div class="judgement">
      <p>{briefing.title}: <b><Fact item={briefing.answer} /></b></p>
      <SectionTable section={section_of(briefing, 'journeys')} />
      <SectionParts section={section_of(briefing, 'facts')} shows={(label) => OPEN_POINTS.includes(label)} />
    </div>
  );
}
