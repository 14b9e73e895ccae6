// Which design holds on which bad day.
import { useRef } from 'preact/hooks';
import type { Briefing, DesignTable as Table, TableCell, TableDay } from '../generated/schema.ts';
import { date_and_time, instant } from '../text/clock.ts';
import { yearly_price } from '../text/numbers.ts';
import { is_printing } from '../view/paper.ts';
import { SaveSvg } from '../view/SaveSvg.tsx';
import { Fact, section_of, SectionParts, Sections, SectionTable } from '../view/Sections.tsx';
import { AccountBars } from './AccountBars.tsx';
import { usePosition } from './address.ts';
import { DayGrid, type GridCell } from './DayGrid.tsx';
import { is_series } from './series.ts';
import { Trends } from './Trend.tsx';

const TONES: Record<TableCell['status'], string> = {
  STATUS_UNSPECIFIED: 'unjudged',
  STATUS_HOLDS: 'helps',
  STATUS_FAILS: 'harms',
  STATUS_UNKNOWN: 'unjudged',
  STATUS_NO_TARGET: 'no-help',
  STATUS_NOT_COUNTED: 'unjudged',
};

const PROPOSALS_ON_A_SHEET = 4;

const is_played = ({ cells }: TableDay): boolean => cells.some(({ status }) => status !== 'STATUS_NO_TARGET');

function question_of({ observed, designs }: Table): string {
  if (observed !== undefined) return 'How did staging do?';
  return designs.length > 1 ? 'Which design suffers least?' : 'On which bad days does it hold?';
}

/** On paper nobody can choose a proposal, so each stands beside the first design once. The chosen one keeps its column. */
function sheets_of(order: number[], chosen: number): number[][] {
  const proposals = [...new Set([chosen, ...order])].filter((design) => design > 0);
  const count = Math.max(1, Math.ceil(proposals.length / PROPOSALS_ON_A_SHEET));
  return Array.from({ length: count }, (_, i) => [0, ...proposals.slice(i * PROPOSALS_ON_A_SHEET, (i + 1) * PROPOSALS_ON_A_SHEET)]);
}

/** Why predictions were missed. */
function Explanation({ briefing }: { briefing: Briefing }) {
  const { title, answer, reason, subject, parts } = briefing;
  return (
    <div class="section">
      <h3>{title || 'Why the prediction was missed'}{answer && <>: <Fact item={answer} /></>}</h3>
      {reason && <p>{reason}</p>}
      {subject && <p class="soft">{subject}</p>}
      <SectionParts section={{ parts }} />
      <Sections briefing={briefing} />
    </div>
  );
}

interface DesignTableProps {
  table: Table;
  briefing: Briefing;
  /** Keeps the tables of a page apart in the address. */
  prefix: string;
  /** Only for a series: the address of a day's result, and whether its trends are the newest. */
  link_to?: (day: TableDay) => string | undefined;
  shows_trends?: boolean;
}

export function DesignTable({ table, briefing, prefix, link_to, shows_trends = false }: DesignTableProps) {
  const days = table.day_order.map((day) => table.days[day]).filter(is_played);
  const order = table.ranking;
  const ranking = section_of(briefing, 'ranking');
  const [chosen, set_chosen] = usePosition(`${prefix}design`, table.designs.length, order.find((design) => design > 0));
  const grid = useRef<HTMLDivElement>(null);
  const choose = (design: number): void => {
    grid.current?.scrollIntoView();
    set_chosen(design);
  };
  const shown = ranking ? [0, chosen] : table.designs.map((_, design) => design);
  const grids = ranking && is_printing.value ? sheets_of(order, chosen) : [shown];
  const cell_at = (day: number, design: number): GridCell => {
    const { status, status_text, harm_text, target, note, reproduce } = days[day].cells[design];
    const has_worst = target && (status !== 'STATUS_HOLDS' || harm_text);
    const word = note > 0 ? `${status_text} [${note}]` : status_text;
    const remark = has_worst ? `at ${target}` : '';
    const link = design === table.observed ? link_to?.(days[day]) : undefined;
    return { tone: TONES[status], word, harm: harm_text, harm_in_words: harm_text, note: remark, reproduce, link };
  };
  const played = [table.started_at && date_and_time(instant(table.started_at)), table.release && `release ${table.release}`].filter(Boolean).join(', ');
  const worse = `worse than ${table.designs[table.designs.length - 1]?.name}`;
  return (
    <section class="remedy-table design-table">
      <h2>{question_of(table)}</h2>
      {played && <p class="soft">{played}</p>}
      <p>{table.headline}</p>
      <div class="design-ranking">
        <SectionTable section={ranking} lead={(name, row) => (order[row] === 0 ? name : (
          <button type="button" class="review-link" aria-pressed={order[row] === chosen} onClick={() => choose(order[row])}>{name}</button>
        ))} />
      </div>
      {days.length > 0 && (
        <div ref={grid}>
          {!table.risk_register && <AccountBars table={table} shown={shown} />}
          {grids.map((designs, i) => (
            <DayGrid
              key={i}
              columns={designs.map((design) => table.designs[design]).map(({ name, price, currency }) => ({ title: name, detail: price === undefined ? '' : yearly_price(price, currency) }))}
              rows={days.map(({ name, title }) => ({ title, detail: table.worse_days.includes(name) ? worse : '' }))}
              prefix={i === 0 ? prefix : `${prefix}${i}/`}
              cell_at={(day, column) => cell_at(day, designs[column])}
              hint={is_series(table) ? 'Choose a cell to see its game day, or its simulated run.' : undefined}
            />
          ))}
        </div>
      )}
      <Sections briefing={{ ...briefing, sections: briefing.sections.filter(({ id }) => id !== 'ranking').map((one) => ({ ...one, is_detail: one.id === 'differences' })) }} />
      {shows_trends && <Trends days={days} />}
      {table.explanation && <Explanation briefing={table.explanation} />}
      <SaveSvg name="comparison" />
    </section>
  );
}
