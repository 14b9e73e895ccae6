// The map on which people design. Each gesture is one edit of the text, and so one step of undo.
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { RunRecord, SearchReport } from '../generated/schema.ts';
import type { MapEditor } from '../map/editing.ts';
import { Stage } from '../map/Stage.tsx';
import { time_in_words } from '../map/words.ts';
import { gesture_fault, type Harm, with_call, with_fault, without_fault } from './design_edits.ts';
import type { Designer } from './designer.ts';
import { fault_mover, step_of } from './hands.ts';
import { places_of_members, with_moved_replica, written_places } from './members.ts';
import { PartForm } from './PartForm.tsx';
import { part_of } from './parts.ts';
import type { Guide } from './schema/guide.ts';
import type { Studio } from './studio.ts';
import { parse } from './yaml/tree.ts';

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

export function StudioStage({ studio, guide, designer, record, review }: { studio: Studio; guide: Guide; designer: Designer; record: RunRecord; review?: SearchReport }): JSX.Element {
  const time = useSignal<number | undefined>(undefined);
  const move_fault = useMemo(() => fault_mover(studio, designer), [studio, designer]);
  const { design } = record;
  // The failures of a finding are not in the text.
  const is_replay = studio.played.value.length > 0;
  const is_chosen = (target: string, harm: Harm) => !is_replay && studio.faults.value.some((name) => design?.faults[name]?.[harm]?.of.join() === target);
  const has_fault = (id: string, harm: Harm) => {
    const { name } = part_of(id);
    return is_chosen(name, harm) || (!is_replay && gesture_fault({ text: studio.text.value, variant: studio.variant.value }, name, harm) !== undefined);
  };
  const toggle = (id: string, harm: Harm) => {
    const target = part_of(id).name;
    const was_chosen = is_chosen(target, harm);
    if (is_replay) studio.play([]);
    // A fault that was only chosen for this run ends, but stays in the text.
    for (const name of studio.faults.value) studio.toggle_fault(name);
    void designer.edit({
      name: `${target}-${harm}`,
      is_deletion: true, // when it repairs
      write: (draft) => (was_chosen || (!is_replay && gesture_fault(draft, target, harm)) ? without_fault(draft, target, harm) : with_fault(draft, target, harm, guide.units('duration'))),
    });
    time.value = undefined;
  };
  const editor: MapEditor = {
    is_broken: (id) => has_fault(id, 'down'),
    toggle_broken: (id) => { toggle(id, 'down'); },
    add_call: (from, to) => void designer.edit({ name: `${part_of(from).name}-calls-${to}`, of: part_of(from), write: (draft) => with_call(draft, from, to) }),
    move_replica: (component, from, to) => void designer.edit({
      name: `${component}-zones`,
      of: part_of(component),
      write: (draft) => with_moved_replica(draft, component, places_of_members(record, component, written_places(parse(draft.text), draft.variant, component)), from, to),
    }),
    controls: (id) => {
      const callees = id.startsWith('place ') ? [] : Object.keys(design?.components ?? {}).filter((name) => name !== id);
      const homes = [...new Set(places_of_members(record, id, []))].filter(Boolean);
      const moves = homes.flatMap((from) => Object.keys(design?.places ?? {}).filter((to) => to !== from).map((to) => ({ text: `${from} to ${to}`, act: () => { editor.move_replica(id, from, to); } })));
      return (
        <div class="stage-controls">
          {design && <PartForm key={id} part={part_of(id)} design={design} questions={questions_about(id, record, review)} studio={studio} guide={guide} designer={designer} />}
          {!id.startsWith('capability ') && <button type="button" class="action" onClick={() => { toggle(id, 'down'); }}>{has_fault(id, 'down') ? 'Repair it' : 'Break it'}</button>}
          {!id.includes(' ') && <button type="button" class="action" onClick={() => { toggle(id, 'slow'); }}>{has_fault(id, 'slow') ? 'Restore its speed' : 'Slow it down'}</button>}
          <Choice label="Add the call" choices={callees.map((text) => ({ text, act: () => { editor.add_call(id, text); } }))} />
          <Choice label="Move a replica" choices={moves} />
        </div>
      );
    },
  };
  const starts = Object.entries(design?.faults ?? {}).flatMap(([fault, { at, when }]) => (
    at === undefined || when || is_replay ? [] : [<FaultStart key={fault} record={record} fault={fault} at_s={at} move={move_fault} />]
  ));
  return (
    <Stage runs={[{ run: record }]} time={time} editor={editor}>
      <div class="stage-controls">{starts}<small>Select a part to edit it, or click its hammer to break it. Drag from a ring to add a call, or a replica to another zone.</small></div>
    </Stage>
  );
}
