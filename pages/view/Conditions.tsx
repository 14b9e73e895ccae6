// The conditions of a review as a checklist. The studio also draws each turning point on a scale.
import type { Precondition, SearchReport } from '../generated/schema.ts';
import { event_titles, scale_of } from '../records/conditions.ts';
import { quantity } from '../text/numbers.ts';
import { Fold } from './Fold.tsx';

function TurningPoint({ condition, currency }: { condition: Precondition; currency: string }) {
  const scale = scale_of(condition);
  if (!scale) return null;
  const { at_least, at_most, unit, is_stated } = condition;
  const shown = (value: number) => quantity(value, unit, currency);
  const percent = (share: number) => `${100 * share}%`;
  const { from, to } = scale;
  const least = shown(scale.least ?? 0);
  const most = scale.most === undefined ? (unit === 'UNIT_DURATION' ? 'never' : 'unlimited') : shown(scale.most);
  const turn = [at_least, at_most].filter((value) => value !== undefined).map(shown).join(' to ');
  const at = percent(at_least === undefined ? to : at_most === undefined ? from : (from + to) / 2);
  const range = is_stated ? 'stated range' : 'plausible range';
  return (
    <div class="turning-point" role="img" aria-label={`Turns at ${turn}, in the ${range} from ${least} to ${most}`}>
      <b style={{ left: at, transform: `translateX(-${at})` }}>{turn}</b>
      <span class="turning-scale"><i style={{ left: percent(from), right: percent(1 - to) }} /></span>
      <small><span>{least}</span><span>{range}</span><span>{most}</span></small>
    </div>
  );
}

/** Only the studio can `seek_all`, and only it draws scales. */
export function Conditions({ search, seek_all, is_busy = false }: { search: SearchReport; seek_all?: (() => void) | undefined; is_busy?: boolean }) {
  const { conditions, condition_lines: lines, currency } = search;
  const item = (condition: Precondition, i: number) => {
    const { text, path, is_simulated } = condition;
    const events = event_titles(condition, search);
    return (
      <li key={i}>
        <div>
          <b>{text}</b>
          <small>
            {events.length > 0 && `Needed when ${events.join('; ')}. `}
            {!is_simulated && 'The limit is an estimate. '}
            <code>{path}</code>
          </small>
        </div>
        <TurningPoint condition={condition} currency={currency} />
      </li>
    );
  };
  const scaled = seek_all ? conditions.filter(scale_of) : [];
  return (
    <div class="conditions">
      <ul class="checklist">{lines.map((line, i) => <li key={i}><label><input type="checkbox" />{line}</label></li>)}</ul>
      {search.are_conditions_partial && (
        <p class="hint">
          Further assumed values may matter.{' '}
          {seek_all ? <button type="button" class="action" disabled={is_busy} onClick={seek_all}>Find all limits</button> : <><code>chokepoint report --details</code> tries them all.</>}
        </p>
      )}
      {scaled.length > 0 && <Fold says="Where each answer turns"><ul class="turning-points">{scaled.map(item)}</ul></Fold>}
    </div>
  );
}
