// The studio on a laptop's screen: no edit surprises, saving keeps what was typed, and the winner is that of `compare`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { has_browser, is_accessible, launch } from './browser.mjs';
import { program, saved_text, serve } from './studio_program.mjs';

const options = { skip: (!has_browser && 'Chromium is missing') || (!program && 'chokepoint is not built') };
let browser;

before(async () => {
  if (!options.skip) browser = await launch();
});

after(() => browser?.close());

const SHOP = `scenario: shop
places: [a, b]
components:
  web: {in: [a, b], needs: [db, pay: {only_for: buy}]}
  db: {type: database, in: a} # the oldest machine
  pay: {type: external}
capabilities: {browse: web, buy: web}
users: {people: {rate: 2/s, uses: {browse: 50%, buy: 50%}}}
faults: {outage: {at: 1min, for: 2min, down: pay}}
`;

/** Without a text, the folder starts empty. */
async function open_studio(context, argument, text) {
  const folder = mkdtempSync(join(tmpdir(), 'chokepoint-studio-forms-'));
  const file = join(folder, argument || 'my-design.yaml');
  if (text) writeFileSync(file, text);
  let studio = await serve(argument, folder);
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  page.setDefaultTimeout(120_000);
  const errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  context.after(async () => {
    await page.close();
    await studio.stop();
    rmSync(folder, { recursive: true });
    assert.deepEqual(errors, []);
  });
  await page.goto(`${studio.address}#view=run`);
  const saved = () => saved_text(page, file);
  const restart = async () => {
    await studio.stop();
    studio = await serve(argument, folder);
  };
  const [button, field] = [(name) => page.getByRole('button', { name, exact: true }), (name) => page.getByLabel(name, { exact: true })];
  return { page, folder, file, saved, restart, button, field, card: (name) => page.locator(`.map-node[title=${name}]`) };
}

test('the winner is that of compare, although the file has a fault that separates nothing', options, async (context) => {
  const { page, file, button } = await open_studio(context, 'shop.yaml', `${SHOP}variants: {standby: {components: {db: {standby: b}}}}\n`);
  await button('standby').click();
  const shown = await page.locator('.comparison b').innerText();
  const table = JSON.parse(execFileSync(program, ['compare', file, '--against', 'design-review', '--json'], { maxBuffer: Infinity }));
  assert.equal(table.designs[table.ranking[0]].name, 'standby');
  assert.equal(shown, table.headline);
  assert.match(await page.locator('.comparison summary').innerText(), /design-review/);
  await button('Risks').click();
  await page.locator('.studio-register', { hasText: 'kinds of failure from the list design-review' }).waitFor();
});

test('any change can become a variant, which undo and redo follow', options, async (context) => {
  const { page, saved, button, field, card } = await open_studio(context, 'shop.yaml', SHOP);
  await page.route('**/api/compare', () => {}); // not needed here
  const is_shown = (name) => page.locator('.bar-top [aria-pressed=true]', { hasText: name }).waitFor();
  await field('Make the next change a variant').check();
  await card('db').click();
  await button('Delete').click();
  await is_shown('without-db');
  assert.equal(await saved(), `${SHOP}variants: {without-db: {components: {web: {needs: {db: null}}, db: null}}}\n`);
  await page.keyboard.press('Control+z');
  await card('db').waitFor();
  assert.equal(await saved(), SHOP);
  assert.equal(await page.locator('.notice').count(), 0);
  await page.keyboard.press('Control+Shift+z');
  await is_shown('without-db');

  await button('as it is').click();
  await field('Make the next change a variant').check();
  await page.locator('[data-component=db] .map-dot').dragTo(page.locator('[data-component=db][data-place=b]'));
  await is_shown('db-zones');

  await button('as it is').click();
  await field('Make the next change a variant').check();
  await field('Start of outage').press('ArrowRight');
  await is_shown('outage-moved');
  const text = await saved();
  assert.ok(text.startsWith(SHOP));
  assert.match(text, /db-zones: \{components: \{db: \{in: b\}\}\}, outage-moved: \{faults: \{outage: \{at: /);
});

test('forms cover no card, ask before a surprise, and are saved as typed', options, async (context) => {
  const { page, saved, button, field, card } = await open_studio(context, 'shop.yaml', SHOP);
  await card('db').click();
  assert.equal(await field('replicas').getAttribute('placeholder'), '1');
  const form = await page.locator('.map-detail').boundingBox();
  for (const name of ['db', 'pay', 'web', 'buy']) {
    const { x, y, height } = await card(name).boundingBox();
    assert.ok(x >= form.x + form.width && y + height <= 650, `${name} is in view`);
  }
  assert.equal(await page.locator('main').evaluate((main) => main.scrollTop), 0);

  await field('replicas').fill('many');
  await field('replicas').press('Enter');
  assert.match(await page.getByRole('dialog').innerText(), /mistake.*many/s);
  await button('Keep my design').click();
  await field('price/year').fill('9kUSD');
  await field('replicas').fill('4');
  assert.equal(await saved(), SHOP.replace('in: a}', 'in: a, price: {per_year: 9kUSD}, replicas: 4}'));

  await card('buy').click();
  for (const [name, value] of [['value', '30USD'], ['availability', '99.9%'], ['RTO', '5min'], ['people', '4/s']]) {
    await field(name).fill(value);
    await field(name).press('Enter');
  }
  const text = await saved();
  assert.match(text, /buy: \{needs: web, value: 30USD, slo: \{target: 99.9%, rto: 5min\}\}.*rate: 4\/s/s);
  await is_accessible(page);

  await card('web').click();
  await button('Delete').click();
  assert.match(await page.getByRole('dialog').innerText(), /components\s+web\s+capabilities\s+browse and buy\s+users\s+people/);
  await page.keyboard.press('Escape');
  assert.equal(await saved(), text);
  await button('Remove the call to db').click();
  assert.equal(await saved(), text.replace('[db, ', '['));
  await card('browse').click();
  await button('Remove the call to web').click();
  assert.match(await page.getByRole('dialog').innerText(), /capabilities\s+browse/);
});

test('a new file invites, and its saves survive a double click, a move and a restart', options, async (context) => {
  const { page, folder, file, saved, restart, button, field, card } = await open_studio(context, '');
  await page.getByRole('heading', { name: 'Describe your system' }).waitFor();
  assert.equal(await page.locator('.notice, .cm-lintRange-error').count(), 0);
  await field('Name of the new part').fill('web');
  await button('Add').dblclick();
  await card('web').waitFor();
  const statuses = [];
  await Promise.all([page.waitForResponse((reply) => reply.url().endsWith('/api/file') && statuses.push(reply.status()) === 2), button('Save').dblclick()]);
  assert.deepEqual(statuses, [200, 200]);
  const text = readFileSync(file, 'utf8');
  assert.equal(text, 'scenario: my-design\ncomponents:\n  web: {}\n');

  renameSync(file, join(folder, 'moved.yaml'));
  assert.equal(await saved(), text);
  await restart();
  await button('Add').click();
  assert.match(await saved(), /service: \{\}/);
  await card('service').waitFor(); // its run ends the notice that the studio had stopped
  assert.equal(await page.locator('.notice').count(), 0);
  assert.deepEqual(readdirSync(folder).sort(), ['moved.yaml', 'my-design.yaml']);
});

test('a change that waits for its check is not lost to the next gesture', options, async (context) => {
  const { page, saved, button, field, card } = await open_studio(context, 'shop.yaml', `${SHOP}variants: {other: {}}\n`);
  await page.route('**/api/compare', () => {});
  let held;
  await page.route('**/api/check', async (route) => {
    await held;
    await route.continue();
  });
  /** The text after these gestures, which come faster than the program answers. */
  const hurried = async (gestures) => {
    const { promise, resolve } = Promise.withResolvers();
    held = promise;
    await gestures();
    resolve();
    return saved();
  };
  const enter = async (name, value) => {
    await field(name).fill(value);
    await field(name).press('Enter');
  };
  const slide = (at_s) => field('Start of outage').evaluate((slider, value) => {
    slider.value = value;
    slider.dispatchEvent(new Event('input'));
  }, at_s);

  await card('web').click();
  assert.doesNotMatch(await hurried(() => enter('replicas', '4').then(() => enter('replicas', ''))), /replicas/);
  assert.match(await hurried(() => field('a').click().then(() => field('b').click())), /web: \{needs/);

  await hurried(() => field('timeout').fill('3s').then(() => field('Start of outage').focus()).then(() => slide(30)));
  await slide(120);
  assert.match(await saved(), /timeout: 3s.*outage: \{at: 2min/s);

  await hurried(() => field('timeout').fill('4s').then(() => button('other').click()));
  assert.equal(await button('other').getAttribute('aria-pressed'), 'true');

  await button('as it is').click();
  assert.doesNotMatch(await hurried(() => enter('name', 'front').then(() => enter('replicas', '5'))), /web/);
});
