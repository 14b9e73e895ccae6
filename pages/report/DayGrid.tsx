// A grid of designs and bad days. Each cell is one run, which plays on the map when it is chosen.
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { Playbacks, unpack } from '../records/playbacks.ts';
import { usePosition } from './address.ts';
import { ComparingStage, viewpoint_keys } from './ComparingStage.tsx';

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
  /** The cell opens this address instead of its run. */
  link?: string;
}

interface DayGridProps {
  columns: GridHeading[];
  rows: GridHeading[];
  cell_at: (row: number, column: number) => GridCell;
  /** Keeps the grids of a page apart in the address. */
  prefix: string;
  hint?: string;
}

const NONE = -1;

export function DayGrid({ columns, rows, cell_at, prefix, hint }: DayGridProps) {
  const stage_prefix = `${prefix}cell:`;
  const [position, choose] = usePosition(`${prefix}cell`, rows.length * columns.length, NONE, viewpoint_keys(stage_prefix));
  // Cells count down the columns, so a choice stays the same on paper, which has more columns.
  const chosen: [number, number] | undefined = position === NONE ? undefined : [position % rows.length, Math.floor(position / rows.length)];
  const playbacks = useContext(Playbacks);
  const has_runs = rows.some((_, row) => columns.some((__, column) => cell_at(row, column).reproduce in playbacks));
  const run = chosen && unpack(playbacks[cell_at(...chosen).reproduce]);
  const staged = run && { run, title: `${rows[chosen[0]].title}: ${columns[chosen[1]].title}` };
  const grid = useRef<HTMLTableElement>(null);
  const stage = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // An address can choose a cell in a closed fold.
    if (chosen) grid.current?.closest('details')?.setAttribute('open', '');
    // The map gets its height once it knows its width.
    requestAnimationFrame(() => stage.current?.scrollIntoView({ block: 'nearest' }));
  }, [position]);
  return (
    <>
      <table ref={grid} class="day-grid">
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
                const content = (
                  <>
                    <span class="bad-day">{title}</span>
                    {cell.word && <b>{cell.word}</b>}
                    <span class="harm">{cell.harm}</span>
                    <span class="harm-in-words">{cell.harm_in_words}</span>
                    {cell.note && <small>{cell.note}</small>}
                  </>
                );
                return (
                  <td key={column} class={cell.tone}>
                    {cell.link
                      ? <a href={cell.link}>{content}</a>
                      : <button type="button" disabled={!cell.reproduce} aria-pressed={is_chosen} onClick={() => { choose(is_chosen ? NONE : column * rows.length + row); }}>{content}</button>}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {staged && <div ref={stage} class="cell-stage"><ComparingStage key={position} base={staged} chosen={staged} prefix={stage_prefix} /></div>}
      <p class={chosen ? 'again chosen' : 'again'} aria-live="polite">
        <small>{chosen ? <>Run it: <code>{cell_at(...chosen).reproduce}</code></> : hint ?? `Each cell is one run of that day alone. Choose one to see ${has_runs ? 'that run' : 'its command'}.`}</small>
      </p>
    </>
  );
}
