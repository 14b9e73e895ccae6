// Moving replicas between places, and the dials of a design.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { load } from './load.mjs';

const { Guide } = await load('studio/schema/guide.ts');
const { apply } = await load('studio/yaml/edits.ts');
const { places_of_members, shortest, with_moved_replica } = await load('studio/members.ts');
const { design_of, dials_of } = await load('studio/dials.ts');

const schema = new URL('../../scenarios/schema/scenario.schema.json', import.meta.url);
const guide = new Guide(JSON.parse(readFileSync(schema, 'utf8')));

const text = `components:
  db: {in: zone-a, replicas: 3} # why
teams:
  ops: {watches: {down: buy}, detection: 2min, runbook: {look: {takes: 5min}, act: {takes: 1h}}}
variants:
  spread: {components: {db: {in: [zone-a, zone-b]}}}
`;

function record_of(variant, places) {
  const intervals = places.map((place, i) =>
    ({ scope: 'replica', subject: `db/${i + 1}`, rack: `${place}/rack-${i}`, from_s: 0, to_s: 60, state: 'up', cause: '' }));
  return { variant, intervals, design: { places: { 'zone-a': {}, 'zone-b': {}, 'zone-c': {} } } };
}

test('a list of places is as short as it can be', () => {
  assert.deepEqual(shortest(['a', 'a', 'a']), ['a']);
  assert.deepEqual(shortest(['a', 'b', 'a', 'b', 'a']), ['a', 'b']);
  assert.deepEqual(shortest(['a', 'b', 'b']), ['a', 'b', 'b']);
  assert.deepEqual(shortest(['a']), ['a']);
});

test('replicas are known by their numbers, not by their order in the record', () => {
  const record = record_of('', ['a', 'b', 'c']);
  record.intervals.reverse();
  assert.deepEqual(places_of_members(record, 'db', []), ['a', 'b', 'c']);
  assert.deepEqual(places_of_members(record, 'web', []), []);
});

test('the text knows better than an old record, except where a written place contains others', () => {
  const record = record_of('', ['eu/a', 'us', 'eu/b', 'us']);
  assert.deepEqual(places_of_members(record, 'db', ['eu', 'asia']), ['eu/a', 'asia', 'eu/b', 'asia']);
});

test('a moved replica is written out, and nothing else changes', () => {
  const moved = (to) => with_moved_replica({ text, variant: '' }, 'db', ['zone-a', 'zone-a', 'zone-a'], 'zone-a', to);
  assert.equal(moved('zone-b'), text.replace('in: zone-a,', 'in: [zone-a, zone-a, zone-b],'));
  assert.equal(moved('zone-a'), text);
});

test('a dial spreads replicas over more places, in the text of the shown design', () => {
  const design = design_of(record_of('spread', ['zone-a', 'zone-b', 'zone-a']), text, guide);
  const [spread] = dials_of({ scope: 'component', subject: 'db' }, design);
  assert.deepEqual(spread.choices.map(({ label }) => label), ['one place', '2 places', '3 places']);
  assert.equal(spread.now, 1);
  const changed = apply(text, spread.choices[2].write(text, 'spread'));
  assert.equal(changed, text.replace('[zone-a, zone-b]', '[zone-a, zone-b, zone-c]'));
});

test('a dial of a team offers values around the present one', () => {
  const dials = dials_of({ scope: 'team', subject: 'ops' }, design_of(record_of('', ['zone-a']), text, guide));
  assert.deepEqual(dials.map(({ id }) => id), ['teams.ops.runbook.act.takes', 'teams.ops.detection']);
  const [act] = dials;
  assert.deepEqual(act.choices.map(({ value }) => value), ['15min', '30min', '45min', '1h', '1h30m', '2h', '4h']);
  assert.equal(act.now, 3);
});
