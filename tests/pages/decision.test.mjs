// The first page of a report: the decision, its chain and the changes. And what a report shows only on request.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';
import { program, serve } from './studio_program.mjs';

const options = { skip: (!has_browser && 'Chromium is missing') || (!program && 'chokepoint is not built') };
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-decision-'));
const output = join(folder, 'page.html');
const chokepoint = (...words) => execFileSync(program, words, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
const words = async (locator) => (await locator.allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());
let browser;

before(async () => {
  if (!options.skip) browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

function write(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function data_of(...inputs) {
  chokepoint('report', ...inputs, '-o', output);
  return JSON.parse(/id="report">(.*?)<\/script>/s.exec(readFileSync(output, 'utf8'))[1]);
}

async function open_output(context) {
  const { page, complaints } = await open(browser, pathToFileURL(output).href);
  context.after(async () => {
    await page.close();
    assert.deepEqual(complaints, []);
  });
  return page;
}

function open_search(context, findings, more = {}) {
  const events = [{ event: 'zone', title: 'a zone is lost', answer: 'ANSWER_FAILS' }];
  data_of(write('search.json', JSON.stringify({ scenario: 'shop', candidates: [], summary: 'summary', judges_objectives: true, events, findings, ...more })));
  return open_output(context);
}

const link = (scope, subject, relation = 'UNSPECIFIED') => ({ scope, subject, relation: `RELATION_${relation}` });
const finding = (id, more = {}) => ({
  id, kind: 'component', title: `${id} is lost`, failures: [{ kind: 'component', name: id }], cause: `cause of ${id}`, harm: { text: `harm of ${id}` },
  remedies: [{ move: 'spread', component: id, text: 'An untested idea.' }], ...more,
});
const fixed = (id, more = {}) => finding(id, {
  decision: { what: `what of ${id}`, why: `why of ${id}`, fix: `fix of ${id}`, cost: `cost of ${id}`, then: `gain of ${id}` },
  fix: { remedies: [{ move: 'standby', component: id, text: `fix of ${id}`, is_proved: true }] }, ...more,
});

test('a failed game day is the decision, also without any simulated failure', options, async (context) => {
  const observed = finding('odd', { title: 'a game day failed: odd', kind: 'game-day', failures: [], remedies: [], game_day: { id: 'day-1', observed: 'ANSWER_FAILS' } });
  const page = await open_search(context, [observed, fixed('db')]);
  assert.deepEqual(await words(page.locator('h1')), ['a game day failed: odd']);
  assert.deepEqual(await words(page.locator('.decision dd')), ['harm of odd', 'cause of odd']);
});

test('the first printed page has the decision, its chain and only simulated changes', options, async (context) => {
  const chains = [
    { links: [link('place', 'eu/a'), link('component', 'db', 'RUNS_IN'), link('component', 'web', 'WAITS_FOR'), link('capability', 'buy', 'NEEDS')] },
    { links: [link('place', 'eu/a'), link('component', 'blog', 'RUNS_IN'), link('capability', 'read', 'NEEDS')] },
  ];
  const findings = [
    finding('guess', { question: 'Is it so?' }), finding('vendor', { kind: 'service' }),
    fixed('db', { capability: 'buy', chains, weak_points: ['web/db'] }), finding('cache', { fix: { moves_tried: 2 } }), fixed('log'),
  ];
  const page = await open_search(context, findings, { price: 1200, currency: 'EUR' });
  assert.deepEqual(await words(page.locator('h1')), ['what of db']);
  assert.deepEqual(await words(page.locator('.decision dd')), ['why of db', 'fix of db', 'cost of db Without it, the stated prices add up to 100 EUR a month.', 'gain of db']);
  assert.deepEqual(await words(page.locator('.chain-map :is(b, .chain-arrow)')), ['eu/a', 'hosts', 'db', 'holds up', 'web', 'needed by', 'buy']);
  assert.deepEqual(await words(page.locator('.chain-map .is-weak b')), ['web']);
  assert.deepEqual(await words(page.locator('.changes tbody tr')), [
    '1. db is lost harm of db fix of db gain of db cost of db', '3. log is lost harm of log fix of log gain of log cost of log',
  ]);
  assert.match(await page.locator('.changes caption').innerText(), /simulated alone.*no change for 2 other findings/);
  assert.doesNotMatch(await page.locator('.decision').innerText(), /untested/);
  await is_accessible(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await has_no_sideways_scrolling(page);

  const A4_INSIDE_MARGINS = { width: 1031, height: 710 };
  await page.setViewportSize(A4_INSIDE_MARGINS);
  await page.emulateMedia({ media: 'print' });
  const [changes, table] = await Promise.all(['.changes', '.events'].map((name) => page.locator(name).boundingBox()));
  assert.ok(changes.y + changes.height < A4_INSIDE_MARGINS.height && table.y > A4_INSIDE_MARGINS.height);
});

test('a stored finding opens with its title, harm and cause, and no chain is guessed', options, async (context) => {
  const page = await open_search(context, [finding('db')]);
  assert.deepEqual(await words(page.locator('h1, .decision dd')), ['db is lost', 'harm of db', 'cause of db', 'No change was simulated.']);
  assert.equal(await page.locator('.chain-map, .changes').count(), 0);
});

test('the decision names what it assumes, and what only the owner can answer', options, async (context) => {
  const page = await open_search(context, [finding('db', { assumptions: ['One disk.'], remedies: [{ move: 'question', text: 'Is there a copy?' }] })]);
  assert.deepEqual((await words(page.locator('.decision dd'))).slice(2), ['One disk.', 'No change was simulated.', 'Is there a copy?']);
});

const FAILOVER = `scenario: failover
horizon: 1h
places: [a, b]
components:
  web: {in: b, needs: db}
  db: {type: database, in: a, health_check: 2s, standby: {in: b, takes: 10s, behind: 20min}}
capabilities: {buy: web}
faults: {fire: {at: 30min, down: a}}
`;

test("the first page has the harm of the scenario's own fault, also if the decision is about another", options, async (context) => {
  data_of(write('failover.yaml', FAILOVER));
  const page = await open_output(context);
  assert.match(await page.locator('h1').innerText(), /^If b is lost/);
  assert.match(await page.locator('.decision .own-faults').innerText(), /^With the scenario's fault fire: db loses the last 20 min of writes\./);
});

test('a theft leads from the keys to the vault', options, async (context) => {
  const theft = { vaults: ['vault'], path: ['owner', 'vault'] };
  const page = await open_search(context, [finding('theft', { failures: [{ kind: 'lying', name: 'owner/ann' }], theft })]);
  assert.deepEqual(await words(page.locator('.chain-part')), ['owner/ann compromised', 'owner deceived', 'vault robbed']);
});

test('work that waits is neither down nor slow', options, async (context) => {
  const chains = [{ links: [link('component', 'worker'), link('component', 'jobs', 'DELIVERS_TO'), link('capability', 'send', 'NEEDS')] }];
  const harm = { capabilities: [{ capability: 'send', queue: 'jobs', waits_s: 7200 }] };
  const page = await open_search(context, [finding('worker', { capability: 'send', chains, harm })]);
  assert.deepEqual(await words(page.locator('.chain-part.is-capability')), ['send work waits 2 h']);
});

const SHOP = `scenario: shop
places: [aws/us-east-1/a, aws/us-east-1/b]
components:
  db: {type: database, in: aws/us-east-1/a, price: {per_year: 1200EUR}}
capabilities: {buy: {needs: db, slo: 99.9%}}
users: {people: {rate: 1/s, uses: buy}}
faults: {fire: {every: 5y, for: 1h, down: aws/us-east-1/a}}
variants:
  standby: {components: {db: {standby: {in: aws/us-east-1/b, takes: 10s}}}}
`;

test('the year and real outages come on request, and the outcomes of a search never', options, async (context) => {
  const file = write('shop.yaml', SHOP);
  const parts = ({ years, outage_reports, searches }) => [years.length, outage_reports.length, searches[0].outcomes.length];
  assert.deepEqual(parts(data_of(file, '--year')), [1, 0, 0]);
  assert.deepEqual(parts(data_of(file, '--outages')), [0, 1, 0]);
  assert.deepEqual(parts(data_of(file)), [0, 0, 0]);
  const page = await open_output(context);
  assert.match(await page.locator('h1').innerText(), /buy stops/);
  assert.match(await page.locator('.on-request').innerText(), /--year.*--outages/);
  assert.doesNotMatch(await page.locator('main').innerText(), /not tested/);
  const { stderr } = spawnSync(program, ['report', write('calm.yaml', SHOP.replace(/faults.*\n/, '')), '--year', '-o', output], { encoding: 'utf8' });
  assert.match(stderr, /no year.*'every'/);
});

test('compared designs show their prices', options, async (context) => {
  const searches = ['', 'dear', 'free'].map((variant, i) => ({
    scenario: 'shop', variant, candidates: [], currency: 'EUR', price: [100, 2500, undefined][i], events: [{ event: 'zone', answer: 'ANSWER_HOLDS' }],
  }));
  const runs = JSON.parse(spawnSync(program, ['compare', write('shop.yaml', SHOP), '--json'], { encoding: 'utf8', maxBuffer: 1 << 26 }).stdout);
  data_of(write('searches.json', JSON.stringify(searches)), write('runs.json', JSON.stringify(runs)));
  const page = await open_output(context);
  assert.deepEqual(await words(page.locator('.events .price')), ['100 EUR a year', '2,500 EUR a year', 'no price stated']);
  for (const part of ['.designs', '.played-faults']) assert.ok((await words(page.locator(`${part} .price`))).includes('1,200 EUR a year'), part);
});

const COMPOSE = 'services: {front: {ports: ["80:80"], environment: {DB_URL: "postgres://orders:5432"}}, orders: {image: "postgres:15"}}';
const draft = () => chokepoint('import', write('compose.yaml', COMPOSE));
const played = (...inputs) => data_of(...inputs).runs.map((run) => run.injections.map(({ fault }) => fault).join());

test('a report leaves out the example fault of an import, until it is edited or named', options, () => {
  assert.deepEqual(played(write('calls.txt', 'kiosk -> ledger')), ['']);
  const variants = 'variants:\n  longer: {faults: {orders-down: {for: 20min}}}\n  none: {faults: {orders-down: null}}\n  same: {}\n';
  assert.deepEqual(played(write('variants.yaml', draft() + variants)), ['', 'orders-down', '', '']);
  const file = write('draft.yaml', draft());
  assert.deepEqual(played(file, '--fault', 'orders-down'), ['orders-down']);
  const [{ overrides, reproduce }] = data_of(file).runs;
  assert.deepEqual(overrides, []);
  assert.match(reproduce, /--set '?faults\.orders-down=null/);
});

test('the studio leaves out the example fault of an import, until it is edited', options, async (context) => {
  const page = await browser.newPage();
  for (const [text, is_down] of [[draft(), false], [draft().replace('for: 10min', 'for: 20min'), true]]) {
    const studio = await serve(write('studio.yaml', text));
    context.after(studio.stop);
    await page.goto(studio.address);
    assert.equal(/ down for /.test(await page.locator('.verdict h1').innerText()), is_down);
  }
});
