// The map and its player in a real browser, compared with the records that the program prints.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, is_accessible, launch, open } from './browser.mjs';
import { program, serve } from './studio_program.mjs';

const options = { skip: (!has_browser && 'Chromium is missing') || (!program && 'chokepoint is not built') };
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-stage-'));
const chokepoint = (...words) => execFileSync(program, words, { encoding: 'utf8', maxBuffer: 1 << 27, stdio: ['ignore', 'pipe', 'ignore'] });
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

async function open_run(context, scenario) {
  const json = chokepoint('run', scenario, '--json');
  const record = JSON.parse(json);
  chokepoint('report', write('run.json', json), '-o', join(folder, 'run.html'));
  const url = pathToFileURL(join(folder, 'run.html')).href;
  const { page, complaints } = await open(browser, url);
  context.after(async () => {
    await page.close();
    assert.deepEqual(complaints, []);
  });
  const go = async (at_s) => {
    await page.goto(`${url}#${record.scenario}:t=${at_s}`);
    await page.locator(`.stage[data-time="${at_s}"]`).waitFor();
  };
  return { page, record, go, part: (id) => page.locator(`[data-id="${id}"]`) };
}

const time_of = async (page) => Number(await page.locator('.stage').getAttribute('data-time'));

test('May 2026 has the states of its record at each drawn time, and nothing moves', options, async (context) => {
  const { page, record, go, part } = await open_run(context, 'may-2026');
  const positions = new Set();
  assert.equal(await page.locator('.phases [aria-pressed=true] time').innerText(), '01:29', 'the longest phase');
  const slider = page.getByRole('slider', { name: 'Time' });
  for (let step = 0; step < 400; step += 23) {
    await slider.fill(String(step));
    const at_s = await time_of(page);
    const drawn = await page.evaluate(() => ({
      parts: Array.from(document.querySelectorAll('.map-node'), ({ dataset }) => `${dataset.id} ${dataset.state}`),
      replicas: Array.from(document.querySelectorAll('.map-column .map-dot:not(.is-standby)'), (dot) => `${dot.closest('.map-column').dataset.place} ${dot.title}`),
      counted: Array.from(document.querySelectorAll('.map-column:has(.map-meter)'), ({ dataset }) => `${dataset.place} ${dataset.component}/`),
      positions: Array.from(document.querySelectorAll('[data-id]'), (box) => JSON.stringify(box.getBoundingClientRect())).join(),
    }));
    const now = (scope) => record.intervals.filter((one) => one.scope === scope && one.from_s <= at_s && at_s < one.to_s);
    const parts = [...now('component').map((one) => `${one.subject} ${one.state}`), ...now('capability').map((one) => `capability ${one.subject} ${one.state}`)];
    assert.deepEqual(drawn.parts.sort(), parts.sort(), `at ${at_s} s`);
    const replicas = now('replica').filter(({ rack }) => rack).map((one) => `${one.rack.replace(/\/rack-\d+$/, '')} ${one.subject} ${one.state}`);
    assert.deepEqual(drawn.replicas.sort(), replicas.filter((one) => !drawn.counted.some((start) => one.startsWith(start))).sort(), `at ${at_s} s`);
    positions.add(drawn.positions);
  }
  assert.equal(positions.size, 1);

  await go(8000);
  assert.match(await part('matching-engine').innerText(), /no quorum.*2 votes, needs 3\s+It has lost 3 of its 5 replicas.*Its standby is down/s);
  assert.match(await part('event-log').innerText(), /[1-9].* waiting/);
  await part('ledger').click();
  assert.deepEqual(await page.locator('.map-node:not(.is-dimmed)').evaluateAll((all) => all.map(({ title }) => title)), ['event-log', 'ledger']);
  assert.match(await page.locator('.map-why').innerText(), /^It waits for Kafka\.$/);
  await is_accessible(page);
});

test('a theft shows its false votes and its funds, and zooms', options, async (context) => {
  const { page, go, part } = await open_run(context, 'kelp');
  await go(600);
  assert.match(await part('nodes').innerText(), /2 false votes, needs 3/);
  assert.match(await part('adapter').innerText(), /393M USD$/);
  await go(2200);
  assert.deepEqual(await part('nodes').locator('.map-dot[title]').evaluateAll((all) => all.map(({ dataset }) => dataset.tone)), ['deceived', 'deceived', 'down']);
  assert.match(await part('adapter').innerText(), /101M USD left\s+292M stolen/);
  await go(7000);
  assert.equal(await part('nodes').locator('.map-fault').getAttribute('title'), 'fault: false answers', 'the flood is over');
  const { width } = await part('adapter').boundingBox();
  await page.getByRole('button', { name: 'Zoom in' }).press('Enter');
  assert.equal(((await part('adapter').boundingBox()).width / width).toFixed(2), '1.50');
});

test('a retry storm shows its retries, and plays by keyboard', options, async (context) => {
  const { page, record, go } = await open_run(context, 'retry-storm');
  const { step_s, columns } = record.samples;
  await go(300);
  assert.equal(await page.locator('.map-retries, .is-errors').count(), 0);
  await go(1800);
  const retried = columns.find(({ metric }) => metric === 'retried').values[1800 / step_s] / step_s;
  // A gauge skips changes of 5 %, and has two digits.
  assert.ok(Math.abs(parseFloat(await page.locator('.is-retries').textContent()) / retried - 1) < 0.1);

  const slider = page.getByRole('slider', { name: 'Time' });
  for (const key of ['Home', 'PageDown']) await slider.press(key);
  assert.match(await page.locator('.phases [aria-pressed=true]').innerText(), /00:10:00.*shop slows down/s);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const start_s = await time_of(page);
  await slider.press('ArrowLeft');
  const next_time = page.locator('.stage').evaluate((stage) => new Promise((resolve) => {
    new MutationObserver(() => resolve([Number(stage.dataset.time), document.getAnimations().length])).observe(stage, { attributeFilter: ['data-time'] });
    stage.querySelector('.player-play').click();
  }));
  assert.deepEqual(await next_time, [start_s, 0], 'it steps to the next phase, and nothing flows');
});

test('a slow capability is not healthy, and titles stay text', options, async (context) => {
  const title = '<img src=x> </script>';
  const { page, go, part } = await open_run(context, write('slow.yaml', JSON.stringify({
    scenario: 'slow', horizon: '30min',
    components: { constructor: { title, takes: '50ms' } },
    capabilities: { buy: { title, needs: 'constructor' } },
    users: { all: { rate: '10/s', uses: 'buy' } },
    faults: { drag: { title, at: '10min', for: '5min', slow: 'constructor', by: '10x' } },
  })));
  await go(700);
  assert.match(await part('capability buy').innerText(), /^<img src=x> <\/script>\s+slow, p95/);
  await part('capability buy').click();
  assert.equal(await page.locator('.map-why').innerText(), `It waits for ${title}.`);
  assert.ok((await page.locator('.phases').innerText()).includes(title));
  assert.equal(await page.locator('img').count(), 0);
});

test('gestures alone build a design of three parts, and break its zone', options, async (context) => {
  const studio = await serve(write('new.yaml', '# my design\nscenario: mine\n'));
  context.after(studio.stop);
  const { page } = await open(browser, studio.address);
  const add = async (kind, name) => {
    await page.getByLabel('Kind of the new part').selectOption(kind);
    await page.getByLabel('Name of the new part').fill(name);
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    await page.locator(kind === 'zone' ? '.cm-touched' : `.map-node[title=${name}]`).first().waitFor();
  };
  const call = (key) => page.locator(`[data-call="${key}"]`).waitFor({ state: 'attached' });
  await add('zone', 'Zone A');
  await add('service', 'web');
  await add('service', 'api');
  await add('database', 'db');
  await add('capability', 'buy');
  await page.locator('[data-port=web]').dragTo(page.locator('[data-id=api]'));
  await call('web/api');
  await page.locator('[data-id=api]').press('Enter');
  await page.getByRole('combobox', { name: 'Add the call' }).selectOption('db');
  await page.getByRole('button', { name: 'Add the call' }).press('Enter');
  await call('api/db');
  await page.getByRole('button', { name: 'Break zone-a' }).click();
  await page.locator('[data-id="capability buy"][data-state=down]').waitFor();
  await page.locator('.verdict', { hasText: /fails/i }).waitFor(); // the first run comes before its verdict
  assert.match(await page.locator('.verdict').innerText(), /^buy is down for 3\d min.*FAILS.*cause\s+zone-a/s);
  assert.deepEqual((await page.locator('.cm-line').allTextContents()).filter(Boolean), [
    '# my design', 'scenario: mine', 'places:', '  zone-a: {}',
    'components:', '  web: {in: zone-a, needs: api}', '  api: {in: zone-a, needs: db}', '  db: {type: database, in: zone-a}',
    'capabilities:', '  buy: {needs: web}', 'faults:', '  zone-a-down: {at: 5min, for: 30min, down: zone-a}',
  ]);
  await is_accessible(page);
  await page.getByLabel('Name of the new part').press('Control+z'); // only undoes typing in the field
  await page.locator('[data-id=web]').press('Control+z');
  await page.locator('[data-id="capability buy"][data-state=up]').waitFor();
  await page.getByRole('button', { name: 'Break zone-a' }).evaluate((button) => [button.click(), button.click()]);
  await Promise.all([page.waitForResponse('**/api/file'), page.keyboard.press('Control+s')]); // it waits for both changes
  assert.doesNotMatch(await page.locator('.cm-content').innerText(), /zone-a-down/, 'the second click repairs');
  await call('api/db');
  await page.close();
});

test('a design of six parts gets a standby as a variant without any YAML, and is saved after a restart', options, async (context) => {
  const file = join(folder, 'six.yaml');
  let studio = await serve(file);
  context.after(() => studio.stop());
  const { page } = await open(browser, studio.address);
  page.setDefaultTimeout(120_000);
  const card = (name) => page.locator(`.map-node[title=${name}]`);
  const add = async (kind, name, where) => {
    await page.getByLabel('Kind of the new part').selectOption(kind);
    await page.getByLabel('Name of the new part').fill(name);
    if (where) await page.getByLabel(kind === 'capability' ? 'What it needs' : 'Where it runs').selectOption({ label: where });
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    if (kind !== 'zone') await card(name).waitFor();
  };
  const call = async (from, to) => {
    await page.locator(`[data-port=${from}]`).dragTo(card(to));
    await page.locator(`[data-call="${from}/${to}"]`).waitFor({ state: 'attached' });
  };
  for (const zone of ['a', 'b']) await add('zone', zone);
  for (const name of ['front', 'api', 'orders', 'stock', 'extra']) await add('service', name, 'in all zones');
  await add('database', 'db', 'in a');
  await add('external', 'pay');
  await add('capability', 'buy', 'needs front');
  for (const [from, to] of [['front', 'api'], ['api', 'orders'], ['api', 'extra'], ['orders', 'stock'], ['orders', 'pay'], ['stock', 'db']]) await call(from, to);
  await card('extra').click();
  await page.getByRole('button', { name: 'Delete' }).click();
  await card('extra').waitFor({ state: 'detached' });
  await card('front').click();
  await page.getByLabel('name', { exact: true }).fill('Web');
  await page.getByLabel('name', { exact: true }).press('Enter');
  await card('web').waitFor();
  await page.getByRole('button', { name: 'Break a', exact: true }).click();
  await page.locator('[data-id="capability buy"][data-state=down]').waitFor();
  await card('db').click();
  await page.getByLabel('Make the next change a variant').check();
  await page.getByLabel('standby').selectOption('b');
  await page.locator('.comparison', { hasText: /Choose db-standby|db-standby saves/ }).waitFor();
  await is_accessible(page);

  const { address } = studio;
  await studio.stop();
  studio = await serve(file);
  assert.equal(studio.address, address);
  await Promise.all([page.waitForResponse((reply) => reply.url().endsWith('/api/file') && reply.ok()), page.keyboard.press('Control+s')]);
  const saved = readFileSync(file, 'utf8');
  assert.doesNotMatch(saved, /extra|front/);
  assert.match(saved, /pay: \{type: external\}.*buy: \{needs: web\}.*variants:.*db-standby:.*standby.*in: b/s);
  chokepoint('check', file);
  await page.close();
});

/** Layers of one to four components in two to five zones, with long names, and one of three faults. */
function drawn_design(seed) {
  let state = seed;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const places = ['north', 'south', 'east', 'west', 'centre'].slice(0, 2 + below(4));
  const layers = Array.from({ length: 2 + below(7) }, (_, depth) => Array.from({ length: 1 + below(4) }, (_, i) => `${['db', 'order-router', 'customer-notifications'][below(3)]}-${depth}${i}`));
  const kinds = [{ in: places, replicas: 14 }, { in: places }, { in: places }, { in: [places[0], places[0], places[1]], replicas: 3, quorum: 'majority' }, { type: 'database', in: places[0], standby: { in: places[1] } }];
  const components = Object.fromEntries(layers.flatMap((names, depth) => names.map((name) => [name, { ...kinds[below(5)], needs: layers[depth + 1]?.filter((_, i) => i === 0 || below(2)) }])));
  const capabilities = Object.fromEntries(layers[0].map((name, i) => [`use-${i}`, { needs: name, title: ['buying', 'changing a delivery address'][below(2)] }]));
  const harm = [{ down: places[0] }, { down: layers.at(-1)[0] }, { failing: layers[1][0], share: '40%' }][seed % 3];
  return JSON.stringify({ scenario: 'drawn', places, components, capabilities, faults: { trouble: { at: '10min', for: '40min', ...harm } } });
}

test('drawn designs have no overlap, no clipping and no text under 12 pixels', options, async (context) => {
  for (let seed = 1; seed <= 6; ++seed) {
    const { page } = await open_run(context, write('drawn.yaml', drawn_design(seed)));
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 900 });
      await page.waitForFunction(() => document.querySelector('.map-arrows').getBoundingClientRect().width <= innerWidth);
      const flaws = await page.locator('.stage').evaluate((stage) => {
        const all = (selector) => [...stage.querySelectorAll(selector)].filter((one) => one.textContent);
        const box = (one) => one.getBoundingClientRect();
        const touch = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
        const apart = all('.map-node, .map-chip, .bar-text, .bar-name, .phases li, .player-track small, .player-clock');
        const is_outside = (one) => {
          const [own, frame] = [box(one), box(one.closest('.map-viewport, .stage'))];
          return own.left < frame.left || own.right > frame.right || own.bottom > frame.bottom + 1;
        };
        return [
          ...apart.flatMap((a, i) => apart.slice(0, i).filter((b) => touch(box(a), box(b))).map((b) => `${a.textContent} overlaps ${b.textContent}`)),
          ...[...apart, ...all('.map-state')].filter((one) => is_outside(one) || one.scrollWidth > one.clientWidth + 8).map((one) => `${one.textContent} is clipped`),
          ...all('*').filter((one) => parseFloat(getComputedStyle(one).fontSize) < 12).map((one) => `${one.textContent} is small`),
        ];
      });
      assert.deepEqual(flaws, [], `design ${seed} at ${width}`);
    }
    await is_accessible(page);
  }
});
