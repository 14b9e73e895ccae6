// The sections of a briefing: a table, and labelled facts. The program has worded and ordered them.
import { type ComponentChildren, Fragment } from 'preact';
import type { Briefing, Briefing_Item, Briefing_Row, Briefing_Section } from '../generated/schema.ts';
import { Unbroken } from './Unbroken.tsx';

export const TONES: Record<string, string> = { TONE_GOOD: 'good', TONE_DOUBTFUL: 'poor', TONE_BAD: 'bad', TONE_DIM: 'soft', TONE_STRONG: 'strong' };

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
  return <>{where && <code class="file-line">{where}</code>}<span class={TONES[tone]}><Unbroken text={text} /></span></>;
}

interface SectionTableProps {
  section?: Briefing_Section;
  /** A further cell for each row, such as a chart or a button. */
  extra?: (row: Briefing_Row, index: number) => ComponentChildren;
  /** Replaces the text of each row's first cell. */
  lead?: (text: ComponentChildren, index: number) => ComponentChildren;
}

/** A column without any text takes no room. */
export function SectionTable({ section, extra, lead = (text) => text }: SectionTableProps) {
  if (!section?.rows.length) return null;
  const { columns, rows } = section;
  const used = [...columns.keys()].filter((i) => rows.some(({ cells }) => cells[i].text !== ''));
  const style_of = (i: number) => (columns[i].is_figure ? 'is-figure' : undefined);
  return (
    <div class="section-frame" tabIndex={0}>
      <table class="section-table">
        {used.some((i) => columns[i].title) && (
          <thead>
            <tr>{used.map((i) => (columns[i].title ? <th key={i} scope="col" class={style_of(i)}>{columns[i].title}</th> : <td key={i} />))}{extra && <td />}</tr>
          </thead>
        )}
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              {used.map((i) => <td key={i} class={style_of(i)}>{i === 0 ? lead(<Fact item={row.cells[i]} />, index) : <Fact item={row.cells[i]} />}</td>)}
              {extra && <td class="extra">{extra(row, index)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export function SectionParts({ section, shows = () => true }: { section?: Pick<Briefing_Section, 'parts'>; shows?: (label: string) => boolean }) {
  const parts = section?.parts.filter(({ title }) => shows(title)) ?? [];
  return <Statements rows={parts.map(({ title, items }) => [title, items.map((item, i) => <p key={i}><Fact item={item} /></p>)])} />;
}

export function Section(props: SectionTableProps & { level?: number }) {
  const { section, level } = props;
  if (!section) return null;
  return <div class="section">{section.title && <h3 aria-level={level}>{section.title}</h3>}<SectionTable {...props} /><SectionParts section={section} /></div>;
}

interface SectionsProps {
  briefing?: Briefing;
  /** Replaces the display of a section, unless it returns undefined. */
  own?: (section: Briefing_Section) => ComponentChildren;
}

/** All sections with the footer. Details are folded. */
export function Sections({ briefing, own }: SectionsProps) {
  const shown = (is_detail: boolean) => briefing?.sections.filter((one) => one.is_detail === is_detail).map((one, i) => <Fragment key={i}>{own?.(one) ?? <Section section={one} />}</Fragment>) ?? [];
  const details = shown(true);
  return (
    <>
      {shown(false)}
      {details.length > 0 && <details class="section"><summary>Details</summary>{details}</details>}
      {briefing?.footer.map((text) => <small key={text} class="footer">{text}</small>)}
    </>
  );
}

/** A whole result. */
export function Result({ name = 'result', briefing, own, children }: SectionsProps & { name?: string; briefing: Briefing; children?: ComponentChildren }) {
  const { title, answer, subject } = briefing;
  return (
    <section class={name}>
      <header><h2>{title}{answer && <>: <Fact item={answer} /></>}</h2>{subject && <p class="soft">{subject}</p>}</header>
      <Sections briefing={briefing} own={own} />
      {children}
    </section>
  );
}
