// Remedies edit a text as people write it, and leave the rest as it is.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './load.mjs';

const { changes_of_fix, with_changes } = await load('studio/yaml/changes.ts');
const { with_call, with_fault, with_part, without_fault } = await load('studio/design_edits.ts');

const cases = [
  ['a new field', 'db:\n  in: a  # why\nweb: {}', 'db.standby={in: b}', 'db:\n  in: a  # why\n  standby: {in: b}\nweb: {}'],
  ['an empty entry', 'db:\nweb: {}', 'db.replicas=3', 'db: {replicas: 3}\nweb: {}'],
  ['counted places', 'db: {in: {a: 2}}', 'db.in=[a, b]', 'db: {in: [a, b]}'],
  ['a short form', 'db: {standby: a}', 'db.standby={in: b}', 'db: {standby: {in: b}}'],
  ['a mapping', 'quorum:\n  need: 2  # low\n  write: 1ms', 'quorum={need: 3, write: 1ms}', 'quorum:\n  need: 3  # low\n  write: 1ms'],
  ['places as a mapping', 'places:\n  b: {racks: 2}  # old\n  a:\nx: 1', 'places=[a, b: {racks: 2}, c]', 'places:\n  b: {racks: 2}  # old\n  a:\n  c: {}\nx: 1'],
  ['a block list', 'needs:\n- db  # main\n- dns:\n    ttl: 1s\nx: 1', 'needs=[db: {timeout: 2s}, dns: {ttl: 1s}, log]', 'needs:\n- db: {timeout: 2s}  # main\n- dns:\n    ttl: 1s\n- log\nx: 1'],
  ['a renamed item', 'needs: [db, pay]', 'needs=[db, any-pay]', 'needs: [db, any-pay]'],
  ['a renamed item with settings', 'needs: [pay: {calls: 2}, db]', 'needs=[any: {calls: 2}, db]', 'needs: [any: {calls: 2}, db]'],
  ['a renamed line', 'needs:\n- pay: {calls: 2}  # why\n- db', 'needs=[any: {calls: 2}, db]', 'needs:\n- any: {calls: 2}  # why\n- db'],
  ['a setting that a list item loses', 'needs: [db: {calls: 2, retries: 3}, log: {ttl: 1s}]', 'needs=[db: {calls: 2}, log]', 'needs: [db: {calls: 2}, log: {}]'],
  ['repeated items', 'in: [a, a, b]', 'in=[a, b, c]', 'in: [a, b, c]'],
  ['an anchor', 'web: {in: &z [a]}\ndb: {in: *z}', 'web.in=[a, b]', 'web: {in: &z [a, b]}\ndb: {in: [a]}'],
  ['an alias', 'web: &w {in: a}\ndb: *w', 'db.in=b', 'web: &w {in: a}\ndb: {in: b}'],
  ['a field beside a merge key', 'a: &a {in: x, ttl: 1s}\nb: {<<: *a}', 'b.ttl=2s', 'a: &a {in: x, ttl: 1s}\nb: {<<: *a, ttl: 2s}'],
  ['a part of a merged field', 'a: &a {s: {in: x, takes: 1s}}\nb:\n  <<: *a\n  ttl: 1s', 'b.s.takes=2s', 'a: &a {s: {in: x, takes: 1s}}\nb:\n  s: {in: x, takes: 2s}\n  ttl: 1s'],
  ['the removal of a merged field', 'a: &a {in: x, ttl: 1s}\nb: {<<: *a, ttl: 2s}', 'b.ttl=null', 'a: &a {in: x, ttl: 1s}\nb: {in: x}'],
  ['what others merge', 'a: &a {x: 1, y: 2, z: 3}\nb:\n  <<: [*a, {w: 4}]\n  y: 5  # why\n', 'a.x=9', 'a: &a {x: 9, y: 2, z: 3}\nb:\n  x: 1\n  y: 5  # why\n  z: 3\n  w: 4\n'],
  ['an anchor inside a merge key', 'a: {<<: &m {x: 1, y: 2}}\nb: {<<: *m}', 'a.x=null', 'a: {y: 2}\nb: {x: 1, y: 2}'],
  ['an alias of a mapping that merges', 'a: &a {x: 1}\nb: &b {<<: *a}\nc: *b', 'c.y=2', 'a: &a {x: 1}\nb: &b {<<: *a}\nc: {x: 1, y: 2}'],
  ['a removal', 'db:\n  in: a\n  ttl: 1s\n  x: 1', 'db.ttl=null', 'db:\n  in: a\n  x: 1'],
  ['a removal between braces', 'db: {ttl: 1s, in: a}', 'db.ttl=null', 'db: {in: a}'],
  ['a removal of what a type may set', 'components: {db: {ttl: 1s}}', 'components.db.ttl=null', 'components: {db: {ttl: null}}'],
];

function changed(text, change, variant = '') {
  const [path, value] = change.split('=');
  return with_changes(text, variant, [{ path: path.split('.'), value }]);
}

for (const [name, before, change, after] of cases) {
  test(name, () => assert.equal(changed(before, change), after));
}

test('a variant gets the change, and the base stays', () => {
  assert.equal(changed('db: {in: a}\nvariants: {v: {}}', 'db.in=b', 'v'), 'db: {in: a}\nvariants: {v: {db: {in: b}}}');
});

test('a change without a place is an error', () => {
  assert.throws(() => changed('db: 3', 'db.in=b'), /no place for db\.in/);
});

test('a fix is written only as it was tested', () => {
  const remedy = (path, value, is_proved = true) => ({ is_proved, changes: [{ path: path.split('.'), value }] });
  const written = (...remedies) => changes_of_fix({ remedies }).map(({ value }) => value);
  assert.deepEqual(written(remedy('db.replicas', '2'), remedy('web.replicas', '3')), ['2', '3']);
  assert.deepEqual(written(remedy('places', '[a, b]'), remedy('places', '[a, b]')), ['[a, b]', '[a, b]']);
  assert.deepEqual(written(remedy('db.replicas', '2', false)), []);
  assert.deepEqual(written(remedy('web.needs', '[db: {timeout: 1s}]'), remedy('web.needs', '[db: {retries: 1}]')), []);
  assert.deepEqual(changes_of_fix(undefined), []);
});

test('a new call joins the needs in whatever form they are written', () => {
  const cases = [
    ['components: {web: {}}', 'web', 'components: {web: {needs: db}}'],
    ['components: {web: {needs: a}} # mine', 'web', 'components: {web: {needs: [a, db]}} # mine'],
    ['components:\n  web:\n    needs:\n      - a: {timeout: 1s} # slow\n', 'web', 'components:\n  web:\n    needs:\n      - a: {timeout: 1s} # slow\n      - db\n'],
    ['components: {web: {needs: {a: {calls: 2}}}}', 'web', 'components: {web: {needs: {a: {calls: 2}, db: {}}}}'],
    ['components: {api: &same {needs: [a]}, web: *same}', 'api', 'components: {api: &same {needs: [a, db]}, web: {needs: [a]}}'],
    ['capabilities: {buy: web}', 'capability buy', 'capabilities: {buy: [web, db]}'],
  ];
  for (const [text, from, expected] of cases) assert.equal(with_call({ text, variant: '' }, from, 'db'), expected);
});

test('a new part gets a free name that is no markup', () => {
  assert.equal(with_part({ text: 'places: [zone]', variant: '' }, 'zone', '', ''), 'places: [zone, zone-2]');
  assert.equal(with_part({ text: '', variant: '' }, 'cache', 'A: {b} #', ''), 'scenario: design\ncomponents:\n  a-b: {type: cache}\n');
});

const draft = (text, variant = '') => ({ text, variant });
const broken = (text) => with_fault(draft(text), 'db', 'down', { min: 60 });

test('a new part stays inside the document, and is not named null', () => {
  assert.equal(with_part(draft('scenario: a\n... # end\n'), 'service', 'NULL', ''), 'scenario: a\ncomponents:\n  null-2: {}\n... # end\n');
});

test('gestures follow the text without waiting for its run', () => {
  const text = broken('horizon: 6min\n');
  assert.equal(text, 'horizon: 6min\nfaults:\n  db-down: {at: 1min, for: 2min, down: db}\n');
  assert.equal(broken(text), text);
  assert.match(without_fault(draft(`${text}variants: {v: {}}`, 'v'), 'db', 'down'), /down: db.*db-down: null/s);
  const called = with_call(draft('components: {web: {}}'), 'web', 'db');
  assert.equal(with_call(draft(called), 'web', 'db'), called);
});

test("a repair removes the gesture's fault, and none of the user's", () => {
  for (const own of ['crash: {at: 1s, down: db}', 'db-down: {at: 1s, down: db} # why', 'db-down: {at: 1s, every: 1h, down: db}', 'db-down: {title: Oh, at: 1s, down: db}']) {
    const text = `faults:\n  ${own}\n`;
    assert.notEqual(broken(text), text);
    for (const before of [text, broken(text)]) assert.equal(without_fault(draft(before), 'db', 'down'), text);
  }
});
