// A grid of designs and bad days. Each cell is one run, and shows its command when it is chosen.
import { useState } from 'preact/hooks';

export interface GridHeading {
  title: string;
  detail: string;
}

export interface GridCell {
  tone: string;
  word: string;
  /** The harm for a wide screen, and for a narrow one, which has no heading above it. */
  harm: string;
  harm_in_words: string;
  note: string;
  reproduce: string;
}

interface DayGridProps {
  columns: GridHeading[];
  rows: GridHeading[];
  cell_at: (row: number, column: number) => GridCell;
}

export function DayGrid({ columns, rows, cell_at }: DayGridProps) {
  const [chosen, choose] = useState<[number, number] | null>(null);
  return (
    <>
      <table>
        <thead>
          <tr>
            <td />
            {columns.map(({ title, detail }, column) => <th key={column} scope="col">{title}<small>{detail}</small></th>)}
          </tr>
        </thead>
        <tbody>
          {rows.map((heading, row) => (
            <tr key={row}>
              <th scope="row">{heading.title}{heading.detail && <small>{heading.detail}</small>}</th>
              {columns.map(({ title }, column) => {
                const cell = cell_at(row, column);
                const is_chosen = chosen?.[0] === row && chosen[1] === column;
                return (
                  <td key={column} class={cell.tone}>
                    <button type="button" disabled={!cell.reproduce} aria-pressed={is_chosen} onClick={() => choose(is_chosen ? null : [row, column])}>
                      <span class="bad-day">{title}</span>
                      {cell.word && <b>{cell.word}</b>}
                      <span class="harm">{cell.harm}</span>
                      <span class="harm-in-words">{cell.harm_in_words}</span>
                      {cell.note && <small>{cell.note}</small>}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p class={chosen ? 'again chosen' : 'again'} aria-live="polite">
        <small>{chosen ? <>Run it: <code>{cell_at(...chosen).reproduce}</code></> : 'Each cell is one run of that day alone. Choose one to see its command.'}</small>
      </p>
    </>
  );
}
