// The map stays readable for any graph and width. It shows the chains of a finding, and invents no states.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './load.mjs';

const { frame_at } = await load('map/frame.ts');
const { graph_of } = await load('map/graph.ts');
const { highlight_of } = await load('map/highlight.ts');
const { calls_between } = await load('map/paths.ts');
const { scene_of } = await load('map/scene.ts');
const { Timeline } = await load('map/timeline.ts');
const { rate, votes_in_words } = await load('map/words.ts');
const { read_report } = await load('records/read.ts');

function random_graph(size, seed) {
  let state = seed;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const ids = Array.from({ length: size }, (_, i) => (i === 0 ? 'constructor' : `${'x'.repeat(below(30))}${i}`));
  const callers = (i) => (i === 0 ? [] : [...new Set([below(i), below(i)])]);
  return {
    nodes: ids.map((id) => ({ id, name: id, title: id, component: { members: [] }, places: [], standby: [] })),
    edges: ids.flatMap((to, i) => callers(i).map((from) => ({ from: ids[from], to, kind: 'required' }))),
    places: [],
  };
}

test('cards never overlap or leave the map, what is called comes first, and each part is on one card', () => {
  for (const size of [1, 5, 16, 120]) {
    const graph = random_graph(size, size);
    const pinned = graph.nodes.at(-1).id;
    for (const room of [320, 730, 1120]) {
      const { cards, arrows, width, height, scale, style } = scene_of(graph, new Set([pinned]), room);
      assert.ok(cards.length <= 30 && scale >= 1 && cards.some(({ id }) => id === pinned));
      assert.deepEqual(cards.flatMap(({ nodes }) => nodes.map(({ id }) => id)).sort(), graph.nodes.map(({ id }) => id).sort());
      for (const a of cards) {
        assert.ok(a.x >= a.width / 2 && a.x + a.width / 2 <= width && a.y + a.height / 2 <= height, `${a.id} is inside`);
        assert.deepEqual(cards.filter((b) => 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height), [a]);
      }
      if (size <= 30) assert.ok(arrows.every(({ from, to }) => (style.is_across ? to.x < from.x : to.y < from.y)));
    }
  }
});

test('needs for startup may form a cycle', () => {
  for (const size of [2, 20]) {
    const graph = random_graph(size, 1);
    graph.edges.push({ from: graph.nodes.at(-1).id, to: 'constructor', kind: 'startup' });
    assert.equal(scene_of(graph, new Set(), 1120).cards.at(-1).id, 'constructor');
  }
});

const need = (name, more = {}) => ({ name, only_for: [], optional: false, ...more });
const component = (needs, more = {}) => ({ type: 'service', in: ['eu'], needs, one_of: [], members: [], software: '', ...more });
const DESIGN = {
  places: { 'eu/a': {}, 'eu/b': {} },
  faults: {},
  capabilities: { buy: { needs: [need('gateway')] }, browse: { needs: [need('gateway')] }, help: { needs: [need('pages')] } },
  components: {
    gateway: component([need('orders', { only_for: [{ name: 'buy' }] }), need('catalog', { only_for: [{ name: 'browse' }] })]),
    orders: component([need('db', { optional: true }), need('stock'), need('mail')]),
    catalog: component([need('cache')]),
    stock: component([need('db')]),
    cache: component([need('db')], { type: 'cache' }),
    db: component([], { type: 'database', in: ['eu/a'] }),
    'audit-db': component([], { type: 'database', in: ['eu/b'] }),
    mail: component([], { type: 'external', in: [] }),
    pages: component([]),
  },
};

/** Each chain leads from the zone through these components to a capability. */
function marks(...chains) {
  const link = (subject, i, all) => ({ scope: i === all.length - 1 ? 'capability' : subject.includes('/') ? 'standby' : 'component', subject });
  const finding = {
    failures: [{ kind: 'place', name: 'eu/a' }], weak_points: ['db'], affected: Object.keys(DESIGN.components),
    chains: chains.map((names) => ({ links: [{ scope: 'place', subject: 'eu/a' }, ...names.map(link)] })),
  };
  const { path, calls, weak, affected } = highlight_of(finding, DESIGN, graph_of(DESIGN));
  const names = (ids) => [...ids].map((id) => id.replace('capability ', '')).sort();
  return { path: names(path), calls: names(calls), weak: names(weak), affected: affected.size };
}

test('the path has the recorded chains, and no other call between their components', () => {
  const { path, calls } = marks(['db/standby', 'db', 'stock', 'orders', 'gateway', 'buy']);
  assert.deepEqual(path, ['buy', 'db', 'gateway', 'orders', 'stock']);
  assert.deepEqual(calls, ['buy/gateway', 'gateway/orders', 'orders/stock', 'stock/db']);
});

test('a chain also follows load from a caller to what it calls', () => {
  assert.deepEqual(marks(['cache', 'db', 'orders', 'gateway', 'buy']).calls, ['buy/gateway', 'cache/db', 'gateway/orders', 'orders/db']);
});

test('a theft marks each seat of its keys, and its path ends at the vault', () => {
  const quorum = (...names) => component([], { members: names.map((name) => ({ name, needs: '', software: '', in: [] })) });
  const design = {
    places: {}, faults: {}, capabilities: {},
    components: {
      company: quorum('ann', 'bob', 'cy'), council: quorum('ann', 'dee', 'eve'), owner: quorum('company', 'council'), guardian: quorum('ann'),
      vault: component([], { funds: { released_by: '', controlled_by: ['owner'] } }),
    },
  };
  const failures = ['company/ann', 'company/bob', 'council/dee'].map((name) => ({ kind: 'lying', name }));
  const graph = graph_of(design);
  const lit = highlight_of({ failures, theft: { vaults: ['vault'], path: ['company', 'council', 'owner', 'vault'] } }, design, graph);
  assert.deepEqual([...lit.keys], [['company', ['ann', 'bob']], ['council', ['ann', 'dee']]]);
  assert.deepEqual([...lit.failed], ['company', 'council']);
  assert.deepEqual([...lit.path], ['company', 'council', 'owner', 'vault']);
  assert.deepEqual(graph.edges.filter(({ from }) => from === 'vault'), [{ from: 'vault', to: 'owner', kind: 'control' }]);
});

test('a stored finding without chains has only its weak points', () => {
  assert.deepEqual(marks(), { path: [], calls: [], weak: ['db'], affected: 0 });
});

test('a game day has only the states that it observed', () => {
  const injection = { fault: 'crash', target: 'host-1, db/1', state: 'STATE_DOWN' };
  const timeline = new Timeline({
    design: { ...DESIGN, users: {} }, game_day: {}, horizon_s: 30,
    injections: [{ ...injection, at_s: 10 }, { ...injection, at_s: 20, is_reverted: true }],
    intervals: [{ scope: 'capability', subject: 'buy', state: 'down', from_s: 11, to_s: 30 }],
  });
  const known = (at_s) => [...frame_at(timeline, at_s).parts].filter(([, part]) => part.tone !== 'unknown' || part.faults.length + part.dots.length > 0)
    .map(([id, { state, faults }]) => [id, state, ...faults]);
  assert.deepEqual(known(15), [['capability buy', 'down'], ['db', 'not observed', 'down']]);
  assert.deepEqual(known(25), [['capability buy', 'down']]);
  assert.deepEqual(known(31), []);
});

test('a game day shows the calls that agents counted', () => {
  const copy = (reach, more = {}) => ({ agent: 'host-1', caller: '', reach, without_probes: [{ seconds: 2, round_trips: 6 }], ...more });
  const calls = (round_trips, capability = 'buy') => ({ capability, round_trips });
  const part = (component, copies, more = {}) => ({ component, copies, calls: [], calls_by_caller: [], ...more });
  const components = [
    part('gateway', [copy('REACH_REACHED')], { calls: [calls(1.02)] }),
    part('db', [copy('REACH_REACHED'), copy('REACH_NOT_REACHED', { agent: 'host-2' })],
      { calls: [calls(2), calls(4, 'refund'), calls(0, 'browse')], calls_by_caller: [{ ...calls(2), caller: 'orders' }] }),
    part('mail', [copy('REACH_NOT_REACHED')], { calls: [calls(0)] }),
    part('orders', [copy('REACH_UNKNOWN')]),
    part('stock', [copy('REACH_UNKNOWN', { without_probes: [] })]),
  ];
  const frame = frame_at(new Timeline({ design: { ...DESIGN, users: {} }, game_day: { baseline: { components } }, horizon_s: 30, injections: [], intervals: [] }), 5);
  assert.deepEqual(components.map(({ component }) => frame.parts.get(component).state), ['1 call/request', '2–4 calls/request', 'no probe reaches it', '3 calls/s', 'not observed']);
  assert.deepEqual(frame.parts.get('db').counted.rows, [
    ['calls per request', '2 for buy, 4 for refund, 0 for browse'], ['from orders', '2 for buy'], ['without probes', '6 calls/s'], ['reached on', 'host-1'], ['not reached on', 'host-2'],
  ]);
  assert.deepEqual(['capability buy/gateway', 'orders/db', 'stock/db'].map((key) => frame.calls.get(key).counted), ['1', '2', undefined]);
});

const span = (scope, subject, state, from_s, to_s, cause = '') => ({ scope, subject, state, from_s, to_s, cause });
const timeline_with = (run) => new Timeline({ design: { ...DESIGN, users: {} }, horizon_s: 1000, injections: [], intervals: [], ...run });

test('each occurrence of a fault has its own target', () => {
  const all = Array.from({ length: 20 }, (_, i) => ({ fault: 'z', state: 'STATE_DOWN', target: i % 2 ? 'db' : 'mail', at_s: 10 + 40 * i }));
  const timeline = timeline_with({
    injections: all.flatMap((one) => [one, { ...one, at_s: one.at_s + 20, is_reverted: true }]),
    intervals: all.flatMap(({ target, at_s }) => [span('fault', 'z', 'injected', at_s, at_s + 20), span('component', target, 'down', at_s, at_s + 20, 'z')]),
  });
  const hit = (time_s) => [...frame_at(timeline, time_s).parts].flatMap(([id, { faults, role }]) => faults.map(() => `${id} ${role}`));
  for (const { target, at_s } of all) assert.deepEqual([hit(at_s), hit(at_s + 20)], [[`${target} cause`], []]);
});

test('a record without a design shows the parts of its intervals, and a lie has its own colour', () => {
  const intervals = [span('capability', 'buy', 'down', 0, 9), span('component', 'rpc', 'lying', 0, 9)];
  const { parts } = frame_at(timeline_with({ design: undefined, intervals }), 5);
  assert.deepEqual([...parts].map(([id, { tone }]) => [id, tone]), [['capability buy', 'down'], ['rpc', 'deceived']]);
});

test('harm takes no short cut over an optional call', () => {
  const callees = calls_between(graph_of(DESIGN), 'capability buy', 'db').map(({ to }) => to);
  assert.deepEqual([...new Set(callees)].sort(), ['db', 'gateway', 'orders', 'stock']);
});

test('samples end where their column ends, and a rate averages over bursts', () => {
  const of = { metric: 'calls', subject: 'db' };
  const samples = { step_s: 1, columns: [{ ...of, values: [1, 2] }], gauges: [{ ...of, at_s: [5, 6], values: [80, 0] }] };
  const timeline = timeline_with({ samples });
  assert.deepEqual([1.5, 2.5].map((at_s) => timeline.sample('calls', 'db', at_s)), [2, undefined]);
  assert.equal(timeline_with({ samples, horizon_s: 2 }).sample('calls', 'db', 2), 2);
  assert.equal(timeline.rate('calls', 'db', 7), 20);
  assert.equal(rate(1 / 60, 'calls'), '1 call/min');
});

test('a close vote has the digits that decide it', () => {
  assert.equal(votes_in_words({ present: 1000, lying: 0, needed: 1001, total: 2000 }), '1,000 votes, needs 1,001');
  assert.equal(votes_in_words({ present: 0.6666, lying: 0, needed: 0.6667, total: 1 }), '66.66% votes, needs 66.67%');
});

test('"Infinity" and "NaN" are numbers only where the schema has numbers', () => {
  const runs = [{ horizon_s: 'NaN', design: { faults: { at: { title: 'Infinity', at: 'Infinity' } } } }];
  const { title, runs: [run] } = read_report(JSON.stringify({ title: 'NaN', runs, playbacks: {}, findings: [], run_briefings: [], searches: [], seed_warnings: {} }));
  assert.deepEqual([title, run.horizon_s, run.design.faults.at], ['NaN', NaN, { title: 'Infinity', at: Infinity }]);
});
