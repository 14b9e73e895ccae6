// The sections of a briefing: a table, and labelled facts. The program has worded and ordered them.
import { type ComponentChildren, Fragment } from 'preact';
import type { Briefing, Briefing_Item, Briefing_Section } from '../generated/schema.ts';

export const TONES: Record<string, string> = { TONE_GOOD: 'good', TONE_DOUBTFUL: 'poor', TONE_BAD: 'bad', TONE_DIM: 'soft' };

export const section_of = (briefing: Briefing | undefined, id: string): Briefing_Section | undefined => briefing?.sections.find((one) => one.id === id);

/** Labelled statements. An empty one is left out. */
export function Statements({ rows }: { rows: [string, ComponentChildren][] }) {
  const shown = rows.filter(([, content]) => content);
  if (shown.length === 0) return null;
  return <dl class="statements">{shown.map(([label, content], i) => <Fragment key={i}><dt>{label}</dt><dd>{content}</dd></Fragment>)}</dl>;
}

export function Fact({ item: { text, tone, place, is_code } }: { item: Briefing_Item }) {
  const where = place && <span class="soft">{place} </span>;
  if (is_code) return <code class="file-line">{where}<span class={TONES[tone]}>{text}</span></code>;
  return <>{where && <code class="file-line">{where}</code>}<span class={TONES[tone]}>{text}</span></>;
}

export function SectionTable({ section }: { section?: Briefing_Section }) {
  if (!section?.rows.length) return null;
  const used = [...section.columns.keys()].filter((i) => section.rows.some(({ cells }) => cells[i].text !== ''));
  return (
    <table class="section-table">
      <thead>
        <tr>{used.map((i) => (section.columns[i].title ? <th key={i} scope="col">{section.columns[i].title}</th> : <td key={i} />))}</tr>
      </thead>
      <tbody>
        {section.rows.map(({ cells }, row) => <tr key={row}>{used.map((i) => <td key={i}><Fact item={cells[i]} /></td>)}</tr>)}
      </tbody>
    </table>
  );
}

export function SectionParts({ section, shows = () => true }: { section?: Briefing_Section; shows?: (label: string) => boolean }) {
  const parts = section?.parts.filter(({ title }) => shows(title)) ?? [];
  return <Statements rows={parts.map(({ title, items }) => [title, items.map((item, i) => <p key={i}><Fact item={item} /></p>)])} />;
}
