// Which remedy helps on which bad day. The program has simulated and judged each cell.
import type { Story, StoryCell, StoryDay, StoryRow } from '../generated/schema.ts';
import { capital } from '../text/names.ts';
import { SaveSvg } from '../view/SaveSvg.tsx';
import { DayGrid, type GridCell } from './DayGrid.tsx';

const EFFECTS: Record<StoryCell['effect'], { word: string; tone: string }> = {
  EFFECT_UNSPECIFIED: { word: '', tone: 'unjudged' },
  EFFECT_HELPS: { word: 'helps', tone: 'helps' },
  EFFECT_HELPS_IN_PART: { word: 'helps in part', tone: 'in-part' },
  EFFECT_NONE: { word: 'no help', tone: 'no-help' },
  EFFECT_HARMS: { word: 'worse', tone: 'harms' },
};

const title_of = ({ title, switches }: StoryRow): string => (title === switches[0] ? title : capital(title));

export const costs_of = ({ price_text, drawbacks }: StoryRow): string => [price_text, ...drawbacks].filter(Boolean).join('; ');

const is_chosen = ({ switches }: StoryRow, on: string[]) => switches.every((name) => on.includes(name));

/** The row with all remedies if they are on, or else with the best chosen one. */
export function row_for({ rows }: Story, { best_rows }: StoryDay, on: string[]): number {
  return [rows.length - 1, ...best_rows].find((row) => is_chosen(rows[row], on)) ?? 0;
}

/** The result of each day from `first` on. */
export function ChosenDays({ story, on, first }: { story: Story; on: string[]; first: number }) {
  const { days, rows } = story;
  if (days.length <= first) return null;
  const has_all = is_chosen(rows[rows.length - 1], on);
  const has_several = !has_all && on.length > 1;
  return (
    <div class="chosen-days">
      <h3>{first > 0 ? 'On other bad days' : 'On each bad day'}</h3>
      <ul>
        {days.slice(first).map(({ title, cells }, i) => {
          const row = row_for(story, days[first + i], on);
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

export function RemedyTable({ story: { days, rows }, prefix }: { story: Story; prefix: string }) {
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
        rows={rows.map((row) => ({ title: title_of(row), detail: costs_of(row) }))}
        cell_at={cell_at}
        prefix={prefix}
      />
      <SaveSvg name="remedies" />
    </section>
  );
}
