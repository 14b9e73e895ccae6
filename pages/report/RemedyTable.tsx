// Which remedy helps on which bad day. The program has simulated and judged each cell.
import type { Story, StoryCell, StoryRow } from '../generated/schema.ts';
import { capital } from '../text/names.ts';
import { DayGrid, type GridCell } from './DayGrid.tsx';

const EFFECTS: Record<StoryCell['effect'], { word: string; tone: string }> = {
  EFFECT_UNSPECIFIED: { word: '', tone: 'unjudged' },
  EFFECT_HELPS: { word: 'helps', tone: 'helps' },
  EFFECT_HELPS_IN_PART: { word: 'helps in part', tone: 'in-part' },
  EFFECT_NONE: { word: 'no help', tone: 'no-help' },
  EFFECT_HARMS: { word: 'worse', tone: 'harms' },
};

const title_of = ({ title, switches }: StoryRow): string => (title === switches[0] ? title : capital(title));

/** For each day from `first` on, the run with all remedies if they are on, or else with the best chosen one. */
export function ChosenDays({ story: { days, rows }, on, first }: { story: Story; on: string[]; first: number }) {
  if (days.length <= first) return null;
  const is_on = (row: number) => rows[row].switches.every((name) => on.includes(name));
  const has_all = is_on(rows.length - 1);
  const has_several = !has_all && on.length > 1;
  return (
    <div class="chosen-days">
      <h3>{first > 0 ? 'On other bad days' : 'On each bad day'}</h3>
      <ul>
        {days.slice(first).map(({ title, cells, best_rows }, i) => {
          const row = has_all ? rows.length - 1 : (best_rows.find(is_on) ?? 0);
          const { clause, amount, amount_text, effect, note } = cells[row];
          const before = cells[0].amount_text;
          const has_effect = row > 0 && effect !== 'EFFECT_NONE';
          return (
            <li key={i} class={EFFECTS[effect].tone}>
              <b>{title}</b>
              <span>
                {clause}
                {has_effect && amount_text !== before && amount > 0 && `, instead of ${before}`}
                {has_effect && note && <small>{note}</small>}
                {has_effect && has_several && <small>with {rows[row].title}</small>}
              </span>
            </li>
          );
        })}
      </ul>
      {has_several && <p><small>Each line is the run with the best of the chosen remedies alone. Together they may do more, or less.</small></p>}
    </div>
  );
}

export function RemedyTable({ story: { days, rows } }: { story: Story }) {
  if (days.length === 0) return null;
  const cell_at = (row: number, day: number): GridCell => {
    const { effect, amount_text, clause, note, reproduce } = days[day].cells[row];
    return { ...EFFECTS[effect], harm: amount_text, harm_in_words: clause, note, reproduce };
  };
  return (
    <section class="remedy-table">
      <h2>Which remedy helps on which bad day?</h2>
      <DayGrid
        columns={days.map(({ title, measure }) => ({ title, detail: measure }))}
        rows={rows.map((row) => ({ title: title_of(row), detail: row.price_text }))}
        cell_at={cell_at}
      />
    </section>
  );
}
