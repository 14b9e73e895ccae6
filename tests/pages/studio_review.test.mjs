// The studio judges an edit by its review: how the list changes, what can be applied, and variants side by side.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { has_browser, is_accessible, launch } from './browser.mjs';
import { load } from './load.mjs';
import { program, saved_text, serve } from './studio_program.mjs';

const { list_changes } = await load('studio/review_changes.ts');
const options = { skip: (!has_browser && 'Chromium is missing') || (!program && 'chokepoint is not built') };
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-studio-review-'));
const file = join(folder, 'shop.yaml');
let browser;

before(async () => {
  if (!options.skip) browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

function finding(id, more = {}) {
  return { id, kind: id.split(':')[0], summary: `${id}.`, number: 1, aliases: [], weak_points: ['db'], question: '', same_cause_as: '', ...more };
}

const changes = (earlier, later) =>
  list_changes({ findings: earlier, unconfirmed: [] }, { findings: later, unconfirmed: [] }).map(({ label, text }) => `${label}: ${text}`);

test('a weakness is new, has moved, has changed or is gone', () => {
  assert.deepEqual(changes([finding('place:a')], [finding('place:a')]), []);
  assert.deepEqual(changes([finding('place:a')], [finding('place:b')]), ['Moved: place:b. Before: place:a.']);
  assert.deepEqual(changes([finding('place:a')], [finding('place:b', { weak_points: ['web'] })]), ['New: place:b.', 'Gone: place:a.']);
  assert.deepEqual(changes([finding('data')], [finding('data', { summary: 'Less.' })]), ['Changed: Less. Before: data.']);
  assert.deepEqual(changes([finding('data', { question: 'Backup?' })], [finding('data')]), ['New: data.']);
});

test('a weakness is not gone while it is a question, unranked, or part of another finding', () => {
  assert.deepEqual(changes([finding('data')], [finding('data', { question: 'Backup?' })]), ['Now a question: data. Backup?']);
  assert.deepEqual(changes([finding('data')], [finding('data', { is_inherent: true })]), ['Now not counted: data.']);
  assert.deepEqual(changes([finding('data')], [finding('place:a'), finding('data', { same_cause_as: 'place:a' })]), ['New: place:a.']);
  assert.deepEqual(changes([finding('data')], [finding('shared:db', { aliases: ['data'] })]), ['Changed: shared:db. Before: data.']);
});

const SHOP = `scenario: shop
places: [a, b]
components:
  web: {in: [a, b], replicas: 4, needs: [db, pay]}
  db: {type: database, in: a}  # the oldest machine
  pay: {type: external}
capabilities: {buy: web}
users: {people: {rate: 2/s, uses: buy}}
faults: {fire: {every: 2y, for: 20min, down: a}}
variants:
  cash: {components: {web: {needs: {pay: null}}}}
`;

/** The studio after its first review. */
async function open_studio(context) {
  writeFileSync(file, SHOP);
  const studio = await serve(file);
  const page = await browser.newPage({ viewport: { width: 1280, height: 1000 } });
  page.setDefaultTimeout(120_000);
  const errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  context.after(async () => {
    await page.close();
    studio.stop();
    assert.deepEqual(errors, []);
  });
  await page.goto(studio.review);
  await page.locator('.review:not(.is-unsettled) .finding.is-open').waitFor();
  const button = (name) => page.getByRole('button', { name, exact: true });
  const verdict = (text) => page.locator('.review-status', { hasText: text }).innerText();
  return { page, button, verdict, saved: () => saved_text(page, file) };
}

test('a replica that is dragged to the other zone only moves the weakness', options, async (context) => {
  const { page, button, verdict } = await open_studio(context);
  await button('design on the map').click();
  await page.locator('.is-editable [data-component=db] .map-dot').dragTo(page.locator('.is-editable [data-component=db][data-place="b"]'));
  assert.match(await verdict('After this edit'), /2 weaknesses.*Moved\s+b is lost.*Before: a is lost/s);
  assert.doesNotMatch(await page.locator('main').innerText(), /holds/);
  await is_accessible(page);
});

test('an edit has no verdict and nothing green until its review has ended', options, async (context) => {
  const { page, button, verdict } = await open_studio(context);
  await button('All events').click();
  const colour = (selector) => page.locator(selector).first().evaluate((one) => getComputedStyle(one).color);
  assert.notEqual(await colour('.events .good'), await colour('.events thead th'));
  await page.route('**/api/review', () => {}); // never answered
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.type('#');
  assert.match(await verdict('Stop'), /^No verdict yet/);
  assert.match(await page.locator('.review h1').innerText(), /before the change/);
  assert.equal(await colour('.events .good'), await colour('.events thead th'));
  assert.ok(await button(/^Apply/).isDisabled()); // it would overwrite what was typed

  await button('Stop').click();
  await page.unroute('**/api/review');
  await button('Continue').click();
  assert.match(await verdict('After this edit'), /The list is the same/);
});

test('a tested fix is applied with one click, and undone', options, async (context) => {
  const { page, button, verdict, saved } = await open_studio(context);
  await is_accessible(page);
  const fix = button(/^Apply: Give db a standby/);
  await fix.click();
  await page.locator('[data-component=db] .is-standby').waitFor();
  assert.match(await verdict('After this edit'), /^Applied: Give db a standby.*1 weakness.*a is lost/s);
  const changed = (await saved()).split('\n').filter((line) => !SHOP.includes(line));
  assert.match(changed.join('\n'), /^ {2}db: .*standby.*# the oldest machine$/);

  await button('Undo').click();
  assert.equal(await saved(), SHOP);
  await fix.click();
  assert.notEqual(await saved(), SHOP);
  await page.keyboard.press('Control+z');
  assert.equal(await saved(), SHOP);
});

test('a remedy that was not tested cannot be applied', options, async (context) => {
  const { page, button } = await open_studio(context);
  await button(/^Show all findings/).click();
  await button(/pay is down/).click();
  assert.equal(await button(/^Apply/).count(), 1);
  assert.match(await page.locator('.finding.is-open').innerText(), /\nuntested\s[^]*Keep the last answers/);
  await button(/db is down/).click();
  assert.match(await page.locator('.finding.is-open').innerText(), /untested\s+Give db a standby/);
  assert.equal(await button(/^Apply/).count(), 0);
});

test('a variant stands beside the base', options, async (context) => {
  const { page, button, verdict } = await open_studio(context);
  await page.locator('.bar-top').getByText('cash').click();
  assert.match(await verdict('From the base design to cash'), /1 weakness.*Gone\s+pay is down/s);
  await button('All events, for 2 designs side by side').click();
  assert.deepEqual(await page.locator('.events thead button').allInnerTexts(), ['base', 'cash']);
  await button(/^Show finding \d of base: pay/).click();
  await page.locator('.bar-top [aria-pressed=true]', { hasText: 'as it is' }).waitFor();
  assert.match(await page.locator('.finding.is-open').innerText(), /pay is down/);
});

test('the studio opens on the register, and a chosen variant stands beside the base', options, async (context) => {
  const { page, button } = await open_studio(context);
  await page.goto(page.url().replace('#view=review', ''));
  const register = page.locator('.studio-register');
  await register.getByText('Where does the').first().waitFor();
  assert.match(await register.innerText(), /Failures (may )?cost .* a year\..*fire.*FAILS/s);
  await button('cash').click();
  await register.getByText('cash', { exact: true }).first().waitFor();
});

test('a click prices the remedies of the register, and one becomes a variant', options, async (context) => {
  const { page, button, saved } = await open_studio(context);
  await page.goto(page.url().replace('#view=review', ''));
  await button('Price remedies').click();
  const remedy = page.locator('.rr-remedy').first();
  assert.match(await remedy.innerText(), /Price: /);
  await page.getByRole('progressbar', { name: 'Remedies' }).waitFor({ state: 'detached' });
  await remedy.getByRole('button', { name: 'Try as a variant' }).evaluate((button) => [button.click(), button.click()]);
  const variants = (text) => text.slice(text.indexOf('\nvariants:')).match(/^ {2}[\w-]+:/gm).length;
  assert.equal(variants(await saved()), variants(SHOP) + 1);
});
