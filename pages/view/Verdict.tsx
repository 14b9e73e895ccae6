// One run: its headline and totals, and each journey against its limits.
import type { Briefing_Section } from '../generated/schema.ts';
import type { AssessedRun } from '../records/read.ts';
import { count, money } from '../text/numbers.ts';
import { Delta } from './Delta.tsx';
import { Fact, Section, section_of, SectionParts, SectionTable } from './Sections.tsx';
import { Sentence } from './Sentence.tsx';
import { useHeadline } from './Title.tsx';

export interface VerdictProps {
  record: AssessedRun;
  /** The run before a gesture: the totals show the difference from it. */
  ghost?: AssessedRun;
  /** The page opens with something larger, of which this run is an example. */
  is_example?: boolean;
  /** In the studio, one run can show that a design fails, but only its review says that it holds. */
  says_only_fails?: boolean;
}

function Changes({ record: { findings, currency }, ghost }: { record: AssessedRun; ghost: AssessedRun }) {
  return (
    <p>
      <Delta now={findings.cost} before={ghost.findings.cost} text={(amount) => money(amount, currency)} />
      <Delta now={findings.failed} before={ghost.findings.failed} text={(amount) => `${count(amount)} failed requests`} />
    </p>
  );
}

function without_status({ columns, rows, ...rest }: Briefing_Section): Briefing_Section {
  return { ...rest, columns: columns.slice(1), rows: rows.map((row) => ({ ...row, cells: row.cells.slice(1) })) };
}

export function Verdict({ record, ghost, is_example = false, says_only_fails = false }: VerdictProps) {
  const headline = useHeadline(true);
  const Title = is_example ? 'h3' : headline;
  const { findings, briefing } = record;
  const answer = says_only_fails && briefing?.answer?.tone !== 'TONE_BAD' ? undefined : briefing?.answer;
  const is_withheld = says_only_fails && !answer;
  const [journeys, bands] = [section_of(briefing, 'journeys'), section_of(briefing, 'bands')];
  return (
    <section class={is_example ? 'verdict example' : 'verdict'}>
      <Title><Sentence statement={findings.headline} currency={record.currency} /></Title>
      {briefing?.subject && <p>{briefing.subject}</p>}
      {ghost && <Changes record={record} ghost={ghost} />}
      <div class={answer && 'judgement'}>
        {answer && <p>{briefing?.title}: <b><Fact item={answer} /></b></p>}
        <SectionTable section={answer ? journeys : journeys && without_status(journeys)} />
      </div>
      <SectionParts section={section_of(briefing, 'facts')} shows={(label) => !is_withheld || label !== 'assumes'} />
      <Section section={is_withheld ? bands && { ...bands, parts: bands.parts.filter(({ items }) => items[0].tone !== 'TONE_GOOD') } : bands} level={is_example ? 4 : 2} />
      {record.seed_warning && <p class="seed-warning">{record.seed_warning}</p>}
    </section>
  );
}

/** What the scenario expects of a run, and what the run did. It is open unless all are met. */
export function Expectations({ record }: { record: AssessedRun }) {
  const section = section_of(record.briefing, 'expectations');
  if (!section) return null;
  return (
    <section class="expectations">
      <details open={section.rows.some(({ cells }) => cells[0].tone !== 'TONE_GOOD')}>
        <summary><h2>{section.title}</h2></summary>
        <SectionTable section={section} />
        <SectionParts section={section} />
      </details>
    </section>
  );
}
