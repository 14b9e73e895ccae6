// Many designs with one row each, the best first.
import type { DayDifference, DesignTable } from '../generated/schema.ts';

const MOST_DAYS = 3;

interface DesignRankingProps {
  table: DesignTable;
  /** Positions in the table's designs. */
  order: number[];
  chosen: number;
  choose: (design: number) => void;
}

function Differences({ table, all, word }: { table: DesignTable; all: DayDifference[]; word: string }) {
  return (
    <>
      {all.slice(0, MOST_DAYS).map(({ day, basis, target, harm_text, first_harm_text }) => (
        <p key={day}>
          <b>{basis === 'BASIS_ASSUMED' ? `perhaps ${word}` : word}</b> {table.days[day].title}{target && ` at ${target}`}
          <small>{harm_text} instead of {first_harm_text}</small>
        </p>
      ))}
      {all.length > MOST_DAYS && <p>and on {all.length - MOST_DAYS} more</p>}
    </>
  );
}

export function DesignRanking({ table, order, chosen, choose }: DesignRankingProps) {
  return (
    <>
      <p class="hint">Each design is compared with {table.designs[0].name}. Choose one to see all its days.</p>
      <ol class="design-ranking">
        {order.map((position) => {
          const { name, title, holds, fails, gains, losses, drawbacks, price_text } = table.designs[position];
          return (
            <li key={position}>
              <button type="button" disabled={position === 0} aria-pressed={position === chosen} onClick={() => choose(position)}>
                {title || name}
                <small>{title && title !== name && `${name}: `}holds on {holds}, fails on {fails}</small>
              </button>
              <div class="helps"><Differences table={table} all={gains} word="better" /></div>
              <div class="harms">
                <Differences table={table} all={losses.filter(({ basis }) => basis !== 'BASIS_FEWER_TARGETS')} word="worse" />
                {[price_text, ...drawbacks].map((text) => text && <p key={text}>{text}</p>)}
              </div>
            </li>
          );
        })}
      </ol>
    </>
  );
}
