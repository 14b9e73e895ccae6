// Each proposal's saving beside its price, when not all proposals have a column. A click gives one its column.
import type { JSX } from 'preact';
import type { RiskRegister } from '../generated/schema.ts';
import { spoken } from '../text/names.ts';
import { Figure } from './Cells.tsx';

export function Proposals({ register, columns, choose }: { register: RiskRegister; columns: number[]; choose: (design: number) => void }): JSX.Element {
  const { designs, sections, balance } = register;
  const lines = [
    ...sections.map(({ is_money, unit, total }) => ({ label: `change of ${is_money ? `loss, ${unit}` : unit} a year`, cells: total })),
    // The first of several lines repeats the loss.
    ...balance.slice(balance.length > 1 ? 1 : 0),
  ];
  const has_targets = designs[0].targets_met !== '';
  return (
    <div class="section-frame" tabIndex={0}>
      <table class="section-table rr-proposals">
        <thead>
          <tr>
            <th scope="col">proposal</th>
            {lines.map(({ label }) => <th key={label} scope="col" class="is-figure">{label}</th>)}
            {has_targets && <th scope="col" class="is-figure">targets met</th>}
          </tr>
        </thead>
        <tbody>
          {designs.map(({ name, title, is_recommended, targets_met }, design) => design > 0 && (
            <tr key={name} class={is_recommended ? 'rr-best' : undefined}>
              <th scope="row">
                <button type="button" aria-pressed={columns.includes(design)} onClick={() => { choose(design); }}>{name}</button>
                {spoken(title) !== spoken(name) && <small> {title}</small>}
              </th>
              {lines.map(({ label, cells }) => <td key={label} class="is-figure"><Figure figure={cells[design]} /></td>)}
              {has_targets && <td class="is-figure">{targets_met}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
