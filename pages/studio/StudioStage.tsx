// The map on which people design. Each gesture is one edit of the text, and so one step of undo.
import type { EditorView } from '@codemirror/view';
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { RunRecord, SearchReport } from '../generated/schema.ts';
import type { MapEditor } from '../map/editing.ts';
import { Stage } from '../map/Stage.tsx';
import { time_in_words } from '../map/words.ts';
import { CardForm } from './CardForm.tsx';
import { type Draft, gesture_fault, type Harm, with_call, with_fault, without_fault } from './design_edits.ts';
import { replace_text } from './editor/gesture.ts';
import { fault_mover, step_of } from './hands.ts';
import { move_member, places_of_members, written_places } from './members.ts';
import type { Guide } from './schema/guide.ts';
import type { Studio } from './studio.ts';
import { apply } from './yaml/edits.ts';
import { parse, path_in } from './yaml/tree.ts';

/** With `variant`, the studio then shows that one. */
export function edit_design(studio: Studio, view: EditorView, change: (draft: Draft) => string, variant = studio.variant.value): void {
  try {
    replace_text(view, change({ text: view.state.doc.toString(), variant: studio.variant.value, design: studio.run.value?.record.design }));
    if (variant !== studio.variant.value) studio.choose(variant);
  } catch (error) {
    studio.trouble.value = (error as Error).message;
  }
}

/** The fields of a component that the verdict or the review asks for. */
function questions_about(name: string, { judgement }: RunRecord, review: SearchReport | undefined): string[] {
  const doubts = [judgement?.doubt, ...(review?.unconfirmed.map(({ doubt }) => doubt) ?? [])];
  const paths = doubts.map((one) => one?.path ?? '');
  const prefix = `components.${name}.`;
  return paths.filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length));
}

/** Arrow keys change a closed list at once, so a button confirms the choice. */
function Choice({ label, choices }: { label: string; choices: { text: string; act: () => void }[] }) {
  const [chosen, choose] = useState('');
  if (choices.length === 0) return null;
  const choice = choices.find(({ text }) => text === chosen) ?? choices[0];
  return (
    <span>
      <select aria-label={label} value={choice.text} onChange={(event) => { choose(event.currentTarget.value); }}>{choices.map(({ text }) => <option key={text}>{text}</option>)}</select>{' '}
      <button type="button" class="action" onClick={choice.act}>{label}</button>
    </span>
  );
}

function FaultStart({ record, fault, at_s, move }: { record: RunRecord; fault: string; at_s: number; move: ReturnType<typeof fault_mover> }) {
  // The record follows the hand later, and its horizon may grow meanwhile.
  const [held, hold] = useState<{ at_s: number; end_s: number; released_in?: RunRecord }>();
  const now = held && (held.released_in ?? record) === record ? held : { at_s, end_s: record.horizon_s };
  const follow = ({ valueAsNumber }: HTMLInputElement, is_done: boolean) => {
    hold({ at_s: valueAsNumber, end_s: now.end_s, released_in: is_done ? record : undefined });
    move(fault, valueAsNumber, is_done);
  };
  return (
    <label class="fault-start">
      <input
        type="range" aria-label={`Start of ${fault}`} aria-valuetext={time_in_words(record, now.at_s)} min={0} max={now.end_s - step_of(now.end_s)} step={step_of(now.end_s)} value={now.at_s}
        onInput={(event) => { follow(event.currentTarget, false); }} onChange={(event) => { follow(event.currentTarget, true); }}
      />
      <small>{fault} at {time_in_words(record, now.at_s)}</small>
    </label>
  );
}

export function StudioStage({ studio, guide, view, record, review }: { studio: Studio; guide: Guide; view: EditorView; record: RunRecord; review?: SearchReport }): JSX.Element {
  const time = useSignal<number | undefined>(undefined);
  const move_fault = useMemo(() => fault_mover(studio, view), [studio, view]);
  const { design } = record;
  // The failures of a finding are not in the text.
  const is_replay = studio.played.value.length > 0;
  const target_of = (id: string) => id.replace('place ', '');
  const has_fault = (id: string, harm: Harm) => studio.played.value.length === 0 && (
    studio.faults.value.some((name) => design?.faults[name]?.[harm]?.of.join() === target_of(id))
    || gesture_fault({ text: studio.text.value, variant: studio.variant.value }, target_of(id), harm) !== undefined
  );
  const toggle = (id: string, harm: Harm) => {
    const repairs = has_fault(id, harm);
    if (is_replay) studio.play([]);
    // A fault that was only chosen for this run ends, but stays in the text.
    for (const name of studio.faults.value) studio.toggle_fault(name);
    edit_design(studio, view, (draft) => (repairs ? without_fault(draft, target_of(id), harm) : with_fault(draft, target_of(id), harm, guide.units('duration'))));
    time.value = undefined;
  };
  const editor: MapEditor = {
    is_broken: (id) => has_fault(id, 'down'),
    toggle_broken: (id) => { toggle(id, 'down'); },
    add_call: (from, to) => { edit_design(studio, view, (draft) => with_call(draft, from, to)); },
    move_replica: (component, from, to) => {
      edit_design(studio, view, ({ text, variant }) => {
        const places = places_of_members(record, component, written_places(parse(text), variant, component));
        return places.includes(from) ? apply(text, move_member(text, path_in(variant, ['components', component]), places, from, to) ?? []) : text;
      });
    },
    controls: (id) => {
      const callees = id.startsWith('place ') ? [] : Object.keys(design?.components ?? {}).filter((name) => name !== id);
      const homes = [...new Set(places_of_members(record, id, []))].filter(Boolean);
      const moves = homes.flatMap((from) => Object.keys(design?.places ?? {}).filter((to) => to !== from).map((to) => ({ text: `${from} to ${to}`, act: () => { editor.move_replica(id, from, to); } })));
      return (
        <div class="stage-controls">
          {!id.startsWith('capability ') && <button type="button" class="action" onClick={() => { toggle(id, 'down'); }}>{has_fault(id, 'down') ? 'Repair it' : 'Break it'}</button>}
          {!id.includes(' ') && <button type="button" class="action" onClick={() => { toggle(id, 'slow'); }}>{has_fault(id, 'slow') ? 'Restore its speed' : 'Slow it down'}</button>}
          <Choice label="Add the call" choices={callees.map((text) => ({ text, act: () => { editor.add_call(id, text); } }))} />
          <Choice label="Move a replica" choices={moves} />
          {design && <CardForm key={id} name={id} design={design} questions={questions_about(id, record, review)} studio={studio} guide={guide} edit={(change, variant) => { edit_design(studio, view, change, variant); }} />}
        </div>
      );
    },
  };
  const starts = Object.entries(design?.faults ?? {}).flatMap(([fault, { at, when }]) => (
    at === undefined || when || is_replay ? [] : [<FaultStart key={fault} record={record} fault={fault} at_s={at} move={move_fault} />]
  ));
  return <Stage runs={[{ run: record }]} time={time} editor={editor}>{starts.length > 0 && <div class="stage-controls">{starts}</div>}</Stage>;
}
