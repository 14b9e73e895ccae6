// The settings of the selected component, journey or zone. Their descriptions and defaults come from the schema.
import { X } from 'lucide';
import type { ComponentChildren, JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Scenario } from '../generated/schema.ts';
import { contains } from '../map/graph.ts';
import { Icon } from '../map/Icon.tsx';
import { short_places } from '../text/names.ts';
import { type Draft, with_users } from './design_edits.ts';
import type { Designer } from './designer.ts';
import { with_field, written_field } from './fields.ts';
import { written_places } from './members.ts';
import type { Part } from './parts.ts';
import { deleted, renamed, without_call } from './references.ts';
import type { Guide } from './schema/guide.ts';
import { written_duration } from './schema/quantity.ts';
import type { Studio } from './studio.ts';
import { parse } from './yaml/tree.ts';

interface FormProps {
  part: Part;
  design: Scenario;
  studio: Studio;
  guide: Guide;
  designer: Designer;
}

interface EntryProps {
  label: string;
  value: string;
  about?: string;
  placeholder?: string;
  enter: (typed: string) => Promise<unknown>;
}

/** Shows what was typed until the text has it, or has refused it. */
function Entry({ label, value, about, placeholder, enter }: EntryProps) {
  const [typed, type] = useState<string>();
  const waiting = useRef(0); // entries that `value` does not show yet
  const commit = async (entered: string) => {
    if (waiting.current++ > 0 || entered.trim() !== value) await enter(entered.trim());
    --waiting.current;
    type((now) => (now === entered ? undefined : now));
  };
  return (
    <label title={about}>
      <span>{label}</span>
      <input type="text" value={typed ?? value} placeholder={placeholder} onInput={({ currentTarget }) => { type(currentTarget.value); }} onChange={({ currentTarget }) => void commit(currentTarget.value)} />
    </label>
  );
}

const path_of = ({ section, name }: Part, field: string) => [section, name, ...field.split('.')];

function set({ part, designer }: FormProps, field: string, value: string): Promise<boolean> {
  return designer.edit({ name: `${part.name}-${field.split('.')[0]}`, of: part, write: (draft) => with_field(draft, path_of(part, field), value) });
}

/** `inherited` is what a type or a stack gives it. */
function Field({ field, label = field, inherited, ...form }: FormProps & { field: string; label?: string; inherited?: string }) {
  const path = path_of(form.part, field);
  const about = form.guide.description_at(path);
  const example = form.guide.forms_at(path.slice(0, -1)).flatMap(({ properties }) => properties?.[path[path.length - 1]]?.examples ?? []).find(Boolean);
  const value = written_field({ text: form.studio.text.value, variant: form.studio.variant.value }, path);
  return <Entry label={label} value={value} about={about?.text} placeholder={inherited ?? about?.fallback ?? (example && `e.g. ${example}`)} enter={(typed) => set(form, field, typed)} />;
}

const Group = ({ legend, children }: { legend: string; children: ComponentChildren }) => <fieldset><legend>{legend}</legend>{children}</fieldset>;

const Remove = ({ label, remove }: { label: string; remove: () => unknown }) => (
  <button type="button" class="remove" aria-label={label} title={label} onClick={remove}><Icon of={X} /></button>
);

function Calls({ part, designer, guide, callees }: FormProps & { callees: { name: string }[] }) {
  if (callees.length === 0) return null;
  const remove = (callee: string) => designer.edit({ name: `${part.name}-without-${callee}`, write: (draft) => without_call(draft, guide, part, callee) });
  return <Group legend="calls">{callees.map(({ name }) => <span key={name}>{name}<Remove label={`Remove the call to ${name}`} remove={() => remove(name)} /></span>)}</Group>;
}

const COMPONENT_FIELDS = ['replicas', 'timeout', 'in'];

function ComponentFields({ questions, ...form }: FormProps & { questions: string[] }) {
  const { design, designer, part, studio } = form;
  const component = design.components[part.name];
  const all_places = Object.keys(design.places);
  const zones = all_places.filter((place) => !all_places.some((other) => other !== place && contains(place, other)));
  const short = short_places(zones);
  const zones_in = (places: string[]) => places.flatMap((place) => zones.filter((zone) => contains(place, zone)));
  const used = zones_in(component.in);
  const simulated = studio.run.value!.question;
  const toggle_zone = (zone: string) => {
    const write = (draft: Draft) => {
      // The run knows what is inherited, but not the last clicks.
      const [old, written] = [simulated, draft].map(({ text, variant }) => written_places(parse(text), variant, part.name));
      const now = old.join() === written.join() ? used : zones_in(written);
      const next = now.includes(zone) ? now.filter((one) => one !== zone) : [...now, zone];
      return with_field(draft, path_of(part, 'in'), next.length > 1 ? `[${next.join(', ')}]` : next.join());
    };
    void designer.edit({ name: `${part.name}-zones`, of: part, write });
  };
  const standby = component.standby?.in[0] ?? '';
  const choose_standby = async (list: HTMLSelectElement) => {
    if (!(await set(form, list.value ? 'standby.in' : 'standby', list.value))) list.value = standby;
  };
  const asked = [...new Set(questions)].filter((field) => !COMPONENT_FIELDS.includes(field));
  const { replicas, timeout } = component;
  return (
    <>
      <Field {...form} field="replicas" inherited={replicas && [...new Set([replicas.least, replicas.most])].join('..')} />
      <Field {...form} field="timeout" inherited={timeout ? written_duration(timeout) : undefined} />
      {zones.length > 0 && (
        <>
          <label title={form.guide.description_at(path_of(part, 'standby'))?.text}>
            <span>standby</span>
            <select value={standby} onChange={({ currentTarget }) => void choose_standby(currentTarget)}>
              <option value="">none</option>
              {[...new Set([...zones, standby])].filter(Boolean).map((place) => <option key={place} value={place}>in {short.get(place) ?? place}</option>)}
            </select>
          </label>
          <Group legend="zones">
            {zones.map((zone) => <label key={zone}><input type="checkbox" checked={used.includes(zone)} onClick={(event) => { event.preventDefault(); toggle_zone(zone); }} />{short.get(zone)}</label>)}
          </Group>
        </>
      )}
      <Field {...form} field="price.per_year" label="price/year" />
      <Field {...form} field="price.per_replica" label="per replica" />
      <Calls {...form} callees={component.needs} />
      {asked.length > 0 && <Group legend="open questions">{asked.map((field) => <Field key={field} {...form} field={field} />)}</Group>}
    </>
  );
}

/** They need a target of availability. */
const OBJECTIVES = [['slo.p95', 'p95'], ['slo.rto', 'RTO'], ['slo.rpo', 'RPO']];

function JourneyFields(form: FormProps) {
  const { design, designer, guide, part } = form;
  const groups = Object.keys(design.users).filter((group) => design.users[group].uses.some(({ name }) => name === part.name));
  const remove = (name: string) => designer.edit({ name: `without-${name}`, is_deletion: true, write: (draft) => deleted(draft, guide, { section: 'users', name }) });
  const add_users = (rate: string) => designer.edit({ name: `${part.name}-users`, write: (draft) => with_users(draft, part.name, rate) });
  return (
    <>
      <Field {...form} field="value" />
      <Field {...form} field="slo.target" label="availability" />
      {design.capabilities[part.name].slo && OBJECTIVES.map(([field, label]) => <Field key={field} {...form} field={field} label={label} />)}
      <Group legend="users">
        {groups.map((name) => (
          <span key={name}>
            <Field {...form} part={{ section: 'users', name }} field={design.users[name].clients ? 'clients' : 'rate'} label={name} />
            {design.users[name].uses.length > 1 && <small>for {design.users[name].uses.length} journeys</small>}
            <Remove label={`Delete the users ${name}`} remove={() => remove(name)} />
          </span>
        ))}
        {groups.length === 0 && <Entry label="requests" value="" placeholder="e.g. 100/s" enter={add_users} />}
      </Group>
      <Calls {...form} callees={design.capabilities[part.name].needs} />
    </>
  );
}

/** `questions` are the fields of a component that a verdict or the review asks for, such as "standby.takes". */
export function PartForm({ questions, ...form }: FormProps & { questions: string[] }): JSX.Element {
  const { design, designer, guide, part } = form;
  const own_name = part.name.slice(part.name.lastIndexOf('/') + 1);
  return (
    <div class="part-form" role="group" aria-label={`Settings of ${part.name}`}>
      <Entry label="name" value={own_name} enter={(typed) => designer.edit({ write: (draft) => renamed(draft, guide, part, typed) })} />
      {part.section === 'components' && Object.hasOwn(design.components, part.name) && <ComponentFields {...form} questions={questions} />}
      {part.section === 'capabilities' && Object.hasOwn(design.capabilities, part.name) && <JourneyFields {...form} />}
      <button type="button" class="action" onClick={() => void designer.edit({ name: `without-${own_name}`, is_deletion: true, write: (draft) => deleted(draft, guide, part) })}>Delete</button>
    </div>
  );
}
