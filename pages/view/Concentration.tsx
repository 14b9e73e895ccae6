// Which provider stops which system: a ranking, and a matrix with one cell for each pair.
import { useState } from 'preact/hooks';
import type { Concentration as Result, ProviderEffect, ProviderReach } from '../generated/schema.ts';
import { Caveats } from './Caveats.tsx';
import { useFold } from './paper.ts';
import { useHeadline } from './Title.tsx';

const MOST_PROVIDERS = 12;

/** The class of a cell, its sign, and what both mean. */
const MARKS = {
  direct: ['direct', '●', 'stops'],
  through: ['through', '◐', 'stops through another provider or system'],
  impaired: ['impaired', '!', 'has errors or delays'],
  survives: ['survives', '✓', 'uses it, and goes on'],
  unknown: ['unknown', '?', 'may use it: names only a larger place, or a host in a setting'],
  silent: ['silent', '·', 'states no use of it'],
} as const;

type Mark = (typeof MARKS)[keyof typeof MARKS];

function mark_of({ effect, through }: ProviderEffect): Mark {
  if (effect === 'EFFECT_STOPPED') return through.length > 0 ? MARKS.through : MARKS.direct;
  if (effect === 'EFFECT_IMPAIRED') return MARKS.impaired;
  if (effect === 'EFFECT_SURVIVES') return MARKS.survives;
  return effect === 'EFFECT_UNKNOWN' ? MARKS.unknown : MARKS.silent;
}

function Legend({ providers }: { providers: ProviderReach[] }) {
  const used = Object.values(MARKS).filter((mark) => providers.some(({ effects }) => effects.some((one) => mark_of(one) === mark)));
  return (
    <p class="concentration-legend">
      {used.map(([style, sign, meaning]) => <span key={style}><i class={style} aria-hidden="true">{sign}</i> {meaning}</span>)}
    </p>
  );
}

function Ranking({ providers, systems }: { providers: ProviderReach[]; systems: number }) {
  return (
    <ol class="concentration-ranking">
      {providers.map(({ name, kind, title, stops, how, effects }) => (
        <li key={`${kind} ${name}`}>
          <span><b>{name}</b> <small class="soft">{title || kind}</small></span>
          <span class="concentration-bar" aria-hidden="true">
            {Object.values(MARKS).flatMap((mark) => effects.filter((one) => mark_of(one) === mark).map((one) => <i key={one.system} class={mark[0]} />))}
          </span>
          <b class="concentration-count">{stops} of {systems}</b>
          <span class="soft">{how}</span>
        </li>
      ))}
    </ol>
  );
}

/** The arrows move by one cell, and Home and End to the ends of the row. */
function move_focus(event: KeyboardEvent, row: number, column: number, columns: number): void {
  const goals: Record<string, [number, number] | undefined> = {
    ArrowUp: [row - 1, column], ArrowDown: [row + 1, column], ArrowLeft: [row, column - 1], ArrowRight: [row, column + 1],
    Home: [row, 0], End: [row, columns - 1],
  };
  const goal = goals[event.key];
  if (!goal || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  const cell = (event.currentTarget as HTMLElement).closest('tbody')?.rows[goal[0]]?.querySelectorAll('button')[goal[1]];
  cell?.focus({ preventScroll: true });
  cell?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

function Matrix({ result, providers }: { result: Result; providers: ProviderReach[] }) {
  const [chosen, choose] = useState<[ProviderReach, number]>();
  const effect = chosen && chosen[0].effects[chosen[1]];
  const tab_stop = effect ?? providers[0].effects[0];
  return (
    <div>
      <h3>Which provider stops which system</h3>
      <p class="soft">Choose a cell to see what happens, and the command that repeats it. The arrow keys move between cells.</p>
      <div class="concentration-matrix">
        <table role="grid" aria-label="Systems and providers">
          <thead>
            <tr>
              <th scope="col">system</th>
              {providers.map(({ name, kind }) => <th key={`${kind} ${name}`} scope="col"><span>{name}</span></th>)}
            </tr>
          </thead>
          <tbody>
            {result.systems.map(({ name, title }, row) => (
              <tr key={name}>
                <th scope="row">{title}</th>
                {providers.map((provider, column) => {
                  const one = provider.effects[row];
                  const [style, sign] = mark_of(one);
                  const label = `${title}, if ${provider.name} fails: ${one.text}`;
                  return (
                    <td key={`${provider.kind} ${provider.name}`}>
                      <button
                        type="button" class={style} title={label} aria-label={label} aria-pressed={one === effect}
                        tabIndex={one === tab_stop ? 0 : -1}
                        onClick={() => choose([provider, row])}
                        onFocus={(event) => event.currentTarget.matches(':focus-visible') && choose([provider, row])}
                        onKeyDown={(event) => move_focus(event, row, column, providers.length)}
                      >{sign}</button>
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="concentration-cell" aria-live="polite">
        {chosen && effect && (
          <>
            <b>{result.systems[chosen[1]].title}, if {chosen[0].name} fails:</b> {effect.text}
            {effect.command && <> To repeat it: <code>{effect.command}</code></>}
          </>
        )}
      </p>
    </div>
  );
}

/** With `leads`, it has the title of the page. */
export function Concentration({ result, leads }: { result: Result; leads: boolean }) {
  const [shows_all, show_all] = useFold();
  const Headline = useHeadline(leads);
  const providers = shows_all ? result.providers : result.providers.slice(0, MOST_PROVIDERS);
  const hidden = result.providers.length - providers.length;
  return (
    <section class="concentration">
      {leads && <p class="soft">Concentration of {result.title}, found by simulation</p>}
      {leads ? <Headline class="title">{result.headline}</Headline> : <h2>Which provider matters most? {result.headline}</h2>}
      {leads && <h2>How many systems stop if one provider fails</h2>}
      <Legend providers={providers} />
      <Ranking providers={providers} systems={result.systems.length} />
      {hidden > 0 && <button type="button" class="fold" onClick={show_all}>Show {hidden} more</button>}
      {providers.length > 0 && <Matrix result={result} providers={providers} />}
      <Caveats caveats={result.notes} />
    </section>
  );
}
