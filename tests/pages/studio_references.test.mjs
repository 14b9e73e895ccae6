// Renaming and deleting parts and calls in the studio.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { load, require_from_pages } from './load.mjs';

const { Guide } = await load('studio/schema/guide.ts');
const references = await load('studio/references.ts');
const { lost_entries } = await load('studio/parts.ts');
const { new_name, with_call } = await load('studio/design_edits.ts');
const { unset } = await load('studio/yaml/changes.ts');

const guide = new Guide(JSON.parse(readFileSync(new URL('../../scenarios/schema/scenario.schema.json', import.meta.url), 'utf8')));
const deleted = (draft, name, section = 'components') => references.deleted(draft, guide, { section, name });
const renamed = (text, name, to, section = 'components') => references.renamed({ text, variant: '' }, guide, { section, name }, to);

const text = `scenario: shop
components:
  web:
    needs:
      - cache # for speed
      - db
      - vault # for keys
  cache: {needs: db}
  db: {timeout: 2s}
  vault: {members: [db, other]}
capabilities: {buy: [web, db], export: db}
users:
  all: {rate: 1/s, uses: [buy, export]}
  auditors: {rate: 1/s, uses: export}
faults:
  both: {at: 5min, down: [db, cache]}
  call: {at: 6min, down: web/db}
  member: {at: 7min, down: vault/db}
teams:
  ops: {watches: {down: buy}, runbook: {mend: {takes: 5min, repair: call}}}
variants:
  own: {components: {cache: {needs: [db, vault]}, extra: {}}}
`;

test('a deleted component takes only what has nothing else', () => {
  assert.equal(deleted({ text, variant: '' }, 'db'), `scenario: shop
components:
  web:
    needs:
      - cache # for speed
      - vault # for keys
  cache: {}
  vault: {members: [db, other]}
capabilities: {buy: [web]}
users:
  all: {rate: 1/s, uses: [buy]}
faults:
  both: {at: 5min, down: [cache]}
  member: {at: 7min, down: vault/db}
teams:
  ops: {watches: {down: buy}, runbook: {mend: {takes: 5min}}}
variants:
  own: {components: {cache: {needs: [vault]}, extra: {}}}
`);
});

test('a variant drops the same, and leaves the base alone', () => {
  const [base, variant] = deleted({ text, variant: 'own' }, 'db').split('variants:');
  assert.equal(base, text.split('variants:')[0]);
  for (const part of ['cache: {needs: [vault]}', 'web: {needs: {db: null}}', 'db: null', 'buy: {needs: {db: null}}', 'export: null', 'auditors: null', 'all: {uses: ["buy"]}', 'both: {down: ["cache"]}', 'call: null', 'repair: null']) {
    assert.ok(variant.includes(part), `${part} in ${variant}`);
  }
});

test('a new name reaches calls and falsifiers, but no member of the same name', () => {
  const expecting = `${text}expect:\n  - {falsified_by: [components.db.replicas=1, components.db-2.replicas=1]}\n`;
  const result = renamed(expecting, 'db', 'store');
  assert.deepEqual(result.match(/[\w./]*db[\w-]*/g), ['db', 'vault/db', 'components.db-2']);
  assert.match(result, /web\/store.*components\.store\.replicas=1/s);
});

test('a part keeps its own name, and gets none that a variant uses', () => {
  assert.equal(new_name({ text, variant: '' }, 'DB', 'db', 'db'), 'db');
  assert.equal(new_name({ text, variant: '' }, 'extra', 'db', 'db'), 'extra-2');
});

test('an emptied field leaves a null only where a variant hides the base', () => {
  assert.match(unset(text, ['components', 'db', 'timeout']), /db: \{\}/);
  assert.match(unset(text, ['variants', 'own', 'components', 'db', 'timeout']), /db: \{timeout: null\}/);
  assert.equal(unset(text, ['variants', 'own', 'components', 'db', 'replicas']), text);
});

test('a component that others merge is deleted, and they keep their fields', () => {
  const merging = 'components:\n  web: &web {replicas: 2, needs: [db, log]}\n  api:\n    <<: *web\n    threads: 4\n  db: {}\n  log: {}\n';
  assert.equal(deleted({ text: merging, variant: '' }, 'web'), 'components:\n  api:\n    replicas: 2\n    needs: [db, log]\n    threads: 4\n  db: {}\n  log: {}\n');
  assert.doesNotMatch(deleted({ text: merging, variant: '' }, 'db'), /db/);
  assert.equal(renamed(merging, 'db', 'store'), merging.replaceAll('db', 'store'));
});

test('a copy of a stack is changed as in a variant, and renamed only in its stack', () => {
  const stacked = 'stacks:\n  region:\n    for_each: [west, east]\n    components: {web: {needs: db}}\ncomponents:\n  db: {}\n  cache: {}\n';
  const draft = { text: stacked, variant: '' };
  const { components } = require_from_pages('yaml').parse(with_call(draft, 'web-east', 'cache'));
  assert.deepEqual(components['web-east'], { needs: { cache: {} } });
  assert.equal(new_name(draft, 'web-west', 'service'), 'web-west-2');
  assert.throws(() => renamed(stacked, 'web-west', 'shop'), /The stack region makes web-west/);
  assert.throws(() => deleted(draft, 'web-west'), /The stack region makes web-west/);
});

const zoned = `places: [eu/a, eu/b]
components:
  web: {in: [eu/a, eu/b], needs: [db, pay: {only_for: buy}]} # the front
  db: {in: eu/a, standby: {in: eu/b, takes: 1min}}
  pay: {}
capabilities: {browse: web, buy: web}
users: {all: {rate: 50/s, uses: {browse: 90%, buy: 10%}}}
faults: {fire: {at: 1min, down: eu/b}, cut: {at: 1min, down: web/db}}
teams: {ops: {watches: {down: buy, for: 1min}, runbook: {look: {takes: 1min}}}}
`;
const base = { text: zoned, variant: '' };
const data = (text) => require_from_pages('yaml').parse(text);

test('a deleted journey takes the calls that only it makes, and the others keep their requests', () => {
  const after = deleted(base, 'buy', 'capabilities');
  assert.deepEqual(data(after).components.web.needs, ['db']);
  assert.deepEqual(data(after).users.all, { rate: '45/s', uses: { browse: '100%' } });
  assert.deepEqual([...lost_entries(zoned, after, '')], [['capabilities', ['buy']], ['teams', ['ops']]]);
});

test('a zone is deleted with its standbys and faults, but not while it is the only one of a component', () => {
  const { places, components, faults } = data(deleted(base, 'eu/b', 'places'));
  assert.deepEqual([places, components.web.in, components.db, Object.keys(faults)], [['eu/a'], ['eu/a'], { in: 'eu/a' }, ['cut']]);
  assert.throws(() => deleted(base, 'eu/a', 'places'), /Move db out of eu\/a first/);
});

test('a zone and a journey are renamed everywhere', () => {
  assert.equal(renamed(zoned, 'eu/b', 'North', 'places'), zoned.replaceAll('eu/b', 'eu/north'));
  assert.equal(renamed(zoned, 'buy', 'order', 'capabilities'), zoned.replaceAll('buy', 'order'));
});

test('a removed call takes its faults, and leaves the component', () => {
  const without = (variant) => references.without_call({ text: zoned, variant }, guide, { section: 'components', name: 'web' }, 'db');
  assert.equal(without(''), zoned.replace('[db, ', '[').replace(', cut: {at: 1min, down: web/db}', ''));
  assert.deepEqual(data(without('lean')), { ...data(zoned), variants: { lean: { components: { web: { needs: { db: null } } }, faults: { cut: null } } } });
});
