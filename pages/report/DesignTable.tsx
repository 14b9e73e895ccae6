// Which design holds on which bad day.
import { useRef, useState } from 'preact/hooks';
import type { DayDifference, DesignTable as Table, TableCell, TableDay, TableDesign } from '../generated/schema.ts';
import { yearly_price } from '../text/numbers.ts';
import { AccountBars } from './AccountBars.tsx';
import { DayGrid, type GridCell } from './DayGrid.tsx';
import { DesignRanking } from './DesignRanking.tsx';

const SIDE_BY_SIDE = 3;

const TONES: Record<TableCell['status'], string> = {
  STATUS_UNSPECIFIED: 'unjudged',
  STATUS_HOLDS: 'helps',
  STATUS_FAILS: 'harms',
  STATUS_UNKNOWN: 'unjudged',
  STATUS_NO_TARGET: 'no-help',
  STATUS_NOT_COUNTED: 'unjudged',
};

const is_played = ({ cells }: TableDay): boolean => cells.some(({ status }) => status !== 'STATUS_NO_TARGET');

function question_of({ observed, designs }: Table): string {
  if (observed !== undefined) return 'How did staging do?';
  return designs.length > 1 ? 'Which design suffers least?' : 'On which bad days does it hold?';
}

/** How the design differs from the first one on that day. */
function difference_on({ gains, losses }: TableDesign, position: number): string {
  const told = (all: DayDifference[], word: string): string[] => all.filter(({ day }) => day === position).map((one) => {
    const at = one.largest_at ? ` at ${one.largest_at}` : '';
    const cause = one.cause ? ` (${one.cause})` : '';
    return `${one.basis === 'BASIS_ASSUMED' ? 'perhaps ' : ''}${word}${at}: ${one.harm_text} instead of ${one.first_harm_text}${cause}`;
  });
  return [...told(gains, 'better'), ...told(losses, 'worse')].join('; ');
}

export function DesignTable({ table }: { table: Table }) {
  const positions = table.day_order.filter((day) => is_played(table.days[day]));
  const days = positions.map((day) => table.days[day]);
  const unplayed = table.days.filter((day) => !is_played(day));
  // A table without a ranking, such as that of game days, keeps the order of its columns.
  const order = table.ranking.length > 0 ? table.ranking : table.designs.map((_, design) => design);
  const [chosen, set_chosen] = useState(order.find((design) => design > 0) ?? 0);
  const grid = useRef<HTMLDivElement>(null);
  const choose = (design: number): void => {
    set_chosen(design);
    grid.current?.scrollIntoView();
  };
  const is_ranked = table.designs.length > SIDE_BY_SIDE;
  const shown = is_ranked ? [0, chosen] : table.designs.map((_, design) => design);
  const notes = new Set(days.flatMap(({ cells }) => shown.map((design) => cells[design].note)));
  const cell_at = (day: number, column: number): GridCell => {
    const design = shown[column];
    const { status, status_text, harm_text, target, note, reproduce } = days[day].cells[design];
    const has_worst = target && (status !== 'STATUS_HOLDS' || harm_text);
    const word = note > 0 ? `${status_text} [${note}]` : status_text;
    const remark = difference_on(table.designs[design], positions[day]) || (has_worst ? `worst case: ${target}` : '');
    return { tone: TONES[status], word, harm: harm_text, harm_in_words: harm_text, note: remark, reproduce };
  };
  return (
    <section class="remedy-table design-table">
      <h2>{question_of(table)}</h2>
      <p>{table.headline}</p>
      {is_ranked && <DesignRanking table={table} order={order} chosen={chosen} choose={choose} />}
      {days.length > 0 && (
        <div ref={grid}>
          {!table.risk_register && <AccountBars table={table} shown={shown} />}
          <DayGrid
            columns={shown.map((design) => table.designs[design]).map(({ name, price, currency }) => ({ title: name, detail: price === undefined ? '' : yearly_price(price, currency) }))}
            rows={days.map(({ name, title }) => ({ title, detail: table.worse_days.includes(name) ? 'worse than last time' : '' }))}
            cell_at={cell_at}
          />
        </div>
      )}
      {table.notes.map((note, i) => notes.has(i + 1) && <p key={i} class="hint">[{i + 1}] {note}</p>)}
      {unplayed.length > 0 && <p class="hint">Not applicable: {unplayed.map(({ title }) => title).join('; ')}.</p>}
      {table.remarks.map((remark) => <p key={remark} class="hint">{remark}</p>)}
    </section>
  );
}
