// Adds a zone, a capability, or a component of a built-in type.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { with_part } from './design_edits.ts';
import type { Designer } from './designer.ts';
import type { Guide } from './schema/guide.ts';
import type { Studio } from './studio.ts';
import { keys_at, parse } from './yaml/tree.ts';

/** Types that others run. */
const OUTSIDE = ['external', 'cdn', 'dns', 'rpc'];

export function Palette({ studio, guide, designer }: { studio: Studio; guide: Guide; designer: Designer }): JSX.Element {
  const [kind, set_kind] = useState('service');
  const [name, set_name] = useState('');
  const [chosen, choose] = useState<string>();
  const types = new Set(guide.forms_at(['components', 'new', 'type']).flatMap(({ examples }) => examples ?? []).map(String));
  const design = studio.run.value?.record.design;
  const names = (section: 'places' | 'components') => (design ? Object.keys(design[section]) : keys_at(parse(studio.text.value), [section]));
  const places = names('places');
  const targets = kind === 'capability'
    ? names('components').map((one) => [one, `needs ${one}`])
    : [...places.map((one) => [one, `in ${one}`]), ...(places.length > 1 ? [[`[${places.join(', ')}]`, 'in all zones']] : []), ['', 'in no zone']];
  const [target] = targets.find(([value]) => value === chosen) ?? targets.find(Boolean) ?? [''];
  const choose_kind = (next: string) => {
    set_kind(next);
    if (OUTSIDE.includes(next) !== OUTSIDE.includes(kind)) choose(OUTSIDE.includes(next) ? '' : undefined);
  };
  const add = (event: Event) => {
    event.preventDefault();
    void designer.edit({ name: `with-${name || kind}`, write: (draft) => with_part(draft, kind, name, target) });
    set_name('');
  };
  return (
    <form class="stage-controls palette" onSubmit={add}>
      <select aria-label="Kind of the new part" value={kind} onChange={(event) => { choose_kind(event.currentTarget.value); }}>
        {['zone', 'capability', ...types].map((one) => <option key={one}>{one}</option>)}
      </select>
      <input type="text" aria-label="Name of the new part" placeholder="name" size={12} value={name} onInput={(event) => { set_name(event.currentTarget.value); }} />
      {kind !== 'zone' && (
        <select aria-label={kind === 'capability' ? 'What it needs' : 'Where it runs'} value={target} onChange={(event) => { choose(event.currentTarget.value); }}>
          {targets.map(([value, text]) => <option key={value} value={value}>{text}</option>)}
        </select>
      )}
      <button type="submit" class="action" disabled={targets.length === 0} onClick={(event) => { if (event.detail > 1) event.preventDefault(); /* a double click adds one part */ }}>Add</button>
    </form>
  );
}
