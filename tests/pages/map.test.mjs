// The map stays readable for any graph and width. It finds the path of a finding, and what the reader searches.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './load.mjs';

const { find_nodes, surroundings } = await load('map/find.ts');
const { excerpt, graph_of } = await load('map/graph.ts');
const { highlight_of } = await load('map/highlight.ts');
const { path_of } = await load('map/path.ts');
const { draw, fit } = await load('map/layout.ts');

function random_graph(size, seed) {
  let state = seed;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const ids = Array.from({ length: size }, (_, i) => (i === 0 ? 'constructor' : `${'x'.repeat(below(30))}${i}`));
  const callers = (i) => (i === 0 ? [] : [...new Set([below(i), below(i)])]);
  return {
    nodes: ids.map((id) => ({ id, name: id, places: [], standby: [] })),
    edges: ids.flatMap((to, i) => callers(i).map((from) => ({ from: ids[from], to, kind: 'required' }))),
    places: [],
  };
}

test('boxes never overlap or leave the map, and callers are above what they call', () => {
  for (const size of [1, 5, 16, 30, 100]) {
    const graph = random_graph(size, size);
    const natural = draw(graph);
    for (const width of [320, 730, 1120]) {
      const { boxes, height } = fit(natural, width);
      assert.equal(boxes.length, size);
      for (const a of boxes) {
        assert.ok(a.x >= a.width / 2 && a.x + a.width / 2 <= width && a.y + a.height / 2 <= height, `${a.id} is inside`);
        const overlapping = boxes.filter((b) => Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < a.height);
        assert.deepEqual(overlapping, [a]);
      }
      const y_of = (id) => boxes.find((box) => box.id === id).y;
      for (const { from, to } of graph.edges) assert.ok(y_of(from) < y_of(to), `${from} is above ${to}`);
    }
  }
});

test('needs for startup may form a cycle', () => {
  for (const size of [2, 20]) {
    const graph = random_graph(size, 1);
    graph.edges.push({ from: graph.nodes.at(-1).id, to: 'constructor', kind: 'startup' });
    assert.equal(draw(graph).boxes[0].id, 'constructor');
  }
});

test('the excerpt of a huge system has the finding and its callers', () => {
  const graph = random_graph(1200, 1);
  const { id } = graph.nodes.at(-1);
  const part = excerpt(graph, ['no-component', id], 150);
  assert.equal(part.nodes.length, 150);
  assert.deepEqual(part.edges.filter(({ to }) => to === id), graph.edges.filter(({ to }) => to === id));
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

function path(failure, weak_points, capabilities) {
  const graph = graph_of(DESIGN);
  const harm = { capabilities: capabilities.map((capability) => ({ capability })) };
  const finding = { failures: [failure], weak_points, affected: Object.keys(DESIGN.components), harm };
  return [...path_of(graph, highlight_of(finding, DESIGN, graph))].map((id) => id.replace('capability ', '')).sort();
}

test('a path follows the required calls of the harmed capability, and leaves out other affected components', () => {
  const zone = { kind: 'place', name: 'eu/a' };
  assert.deepEqual(path(zone, ['db'], ['buy']), ['buy', 'db', 'gateway', 'orders', 'stock']);
  assert.deepEqual(path(zone, ['db'], ['browse']), ['browse', 'cache', 'catalog', 'db', 'gateway']);
  assert.deepEqual(path(zone, ['db'], ['buy', 'browse']), ['browse', 'buy', 'cache', 'catalog', 'db', 'gateway', 'orders', 'stock']);
});

test('a path passes weak points above and below what fails', () => {
  assert.deepEqual(path({ kind: 'hang', name: 'db' }, ['orders/db'], []), ['db', 'orders']);
  assert.deepEqual(path({ kind: 'hang', name: 'db' }, ['catalog'], []), ['cache', 'catalog', 'db']);
  assert.deepEqual(path({ kind: 'component', name: 'catalog' }, ['db'], []), ['cache', 'catalog', 'db']);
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
  assert.deepEqual([...path_of(graph, lit)], ['company', 'council', 'owner', 'vault']);
  assert.deepEqual(graph.edges.filter(({ from }) => from === 'vault'), [{ from: 'vault', to: 'owner', kind: 'control' }]);
});

test('a finding that names no component has no path', () => {
  assert.deepEqual(path({ kind: 'surge', name: 'customers' }, ['removed'], ['buy']), []);
});

test('the search finds names, types and places, in any case and combination', () => {
  const graph = graph_of(DESIGN);
  const found = (query) => find_nodes(graph, query).map(({ name }) => name);
  assert.deepEqual(found('DB'), ['db', 'audit-db']);
  assert.deepEqual(found(' database  eu/b '), ['audit-db']);
  assert.deepEqual(found('capability'), ['browse', 'buy', 'help']);
  assert.deepEqual(found('external'), ['mail']);
  for (const query of ['', ' ', '.*', '(', 'database mail']) assert.deepEqual(found(query), []);
  assert.deepEqual([...surroundings(graph, 'stock')].sort(), ['db', 'orders', 'stock']);
});
