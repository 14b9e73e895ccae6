// Which remedy helps on which bad day. The program has simulated and judged each cell.
import { useState } from 'preact/hooks';
import type { Story, StoryCell, StoryRow } from '../generated/schema.ts';
import { capital } from '../text/names.ts';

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
  const [chosen, choose] = useState<StoryCell | null>(null);
  if (days.length === 0) return null;
  return (
    <section class="remedy-table">
      <h2>Which remedy helps on which bad day?</h2>
      <table>
        <thead>
          <tr>
            <td />
            {days.map(({ title, measure }, i) => <th key={i} scope="col">{title}<small>{measure}</small></th>)}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              <th scope="row">{title_of(row)}{row.price_text && <small>{row.price_text}</small>}</th>
              {days.map(({ title, cells }, i) => {
                const cell = cells[index];
                const { word, tone } = EFFECTS[cell.effect];
                return (
                  <td key={i} class={tone}>
                    <button type="button" aria-pressed={cell === chosen} onClick={() => choose(cell === chosen ? null : cell)}>
                      <span class="bad-day">{title}</span>
                      {word && <b>{word}</b>}
                      <span class="harm">{cell.amount_text}</span>
                      <span class="harm-in-words">{cell.clause}</span>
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
        <small>{chosen ? <>Run it: <code>{chosen.reproduce}</code></> : 'Each cell is one run of that day alone. Choose one to see its command.'}</small>
      </p>
    </section>
  );
}
