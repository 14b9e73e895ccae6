// The studio in a real browser, served by the real program, with the outage of May 2026.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, beforeEach, test } from 'node:test';
import { has_browser, is_accessible, launch } from './browser.mjs';
import { may_2026 as original, program, saved_text, serve } from './studio_program.mjs';

const skip = !has_browser ? 'no chromium' : !program ? 'chokepoint is not built' : false;
const hall = 'aws/us-east-1/use1-az4/hall-1';
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-studio-'));
const file = join(folder, 'may.yaml');
const wait = { timeout: 30_000 };
let browser;
let studio;
let page;
let errors;

before(async () => {
  if (skip) return;
  writeFileSync(file, original);
  [browser, studio] = await Promise.all([launch(), serve(file)]);
});

after(async () => {
  studio?.stop();
  await browser?.close();
  rmSync(folder, { recursive: true });
});

beforeEach(async () => {
  if (skip) return;
  writeFileSync(file, original);
  await page?.close();
  page = await browser.newPage({ viewport: { width: 1440, height: 1000 } });
  errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(studio.address);
  await page.waitForSelector('.picture', wait);
});

const headline = () => page.locator('.verdict h1');
const shows = (text) => page.locator('.verdict h1', { hasText: text }).waitFor(wait);
const line = (text) => page.locator('.cm-line', { hasText: text }).first();

/** The file as the studio would save it. */
const text_now = () => saved_text(page, file);

async function go_to(text) {
  await page.locator('.cm-content').focus();
  await page.keyboard.press('Control+f');
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
}

async function drag(from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 4 });
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
}

async function middle(locator) {
  await locator.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

test('a mistake is marked at its place, and the last good picture stays', { skip }, async () => {
  await shows('Trading is down');
  await go_to('replicas: 5');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.type('x');
  await page.locator('.cm-lintRange-error').waitFor(wait);

  assert.equal(await page.locator('.cm-lintRange-error').textContent(), '5x');
  assert.match(await headline().textContent(), /Trading is down/);
  assert.ok(await page.locator('.picture.is-stale').isVisible());

  await page.keyboard.press('Backspace');
  await page.locator('.picture:not(.is-stale)').waitFor(wait);
  assert.deepEqual(errors, []);
});

test('completion works in block and flow style', { skip }, async () => {
  const offered = page.locator('.cm-tooltip-autocomplete li');
  await go_to('spread: pack');
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await page.keyboard.type('halts', { delay: 20 });
  await offered.filter({ hasText: 'halts_after' }).waitFor(wait);
  await page.waitForTimeout(100); // the editor ignores keys for a moment after the list has come
  await page.keyboard.press('Enter');
  await page.keyboard.type('3s');
  assert.match(await text_now(), /    spread: pack\n    halts_after: 3s\n/);

  await go_to('down: matching-engine/standby');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.type(', cha', { delay: 20 });
  await offered.filter({ hasText: 'chance' }).waitFor(wait);
  assert.deepEqual(errors, []);
});

test('with three members dragged out of the hall, the engine keeps its quorum; undo gives the same bytes', { skip }, async () => {
  await shows('Trading is down');
  const column = (place) => page.locator(`[data-component=matching-engine][data-place="${place}"]`);
  const members = column(hall).locator('.map-dot');
  const lost_quorum = page.locator('.phases li', { hasText: 'no quorum' });
  await page.getByRole('slider', { name: 'Time' }).press('Home');
  for (const [i, zone] of ['az1', 'az2', 'az3'].entries()) {
    const target = column(`aws/us-east-1/use1-${zone}`);
    await members.last().dragTo(target);
    await target.locator('.map-dot').waitFor(wait);
    assert.equal(await members.count(), 4 - i);
  }
  await lost_quorum.waitFor({ ...wait, state: 'detached' });
  assert.notEqual(await text_now(), original);

  for (let i = 0; i < 3; ++i) await page.keyboard.press('Control+z');
  await lost_quorum.waitFor({ ...wait, state: 'attached' });
  assert.equal(await text_now(), original);
  assert.deepEqual(errors, []);
});

test('a fault moves with the hand, in one step of undo', { skip }, async () => {
  const start = await middle(page.locator('[aria-label="Start of chillers-fail"]'));
  await drag(start, { x: start.x + 80, y: start.y });
  await page.locator('.cm-touched').waitFor(wait);
  const moved = await text_now();
  assert.match(moved, /chillers-fail: \{at: [1-9]\w+, for: 5h51m/);

  await page.keyboard.press('Control+z');
  assert.equal(await text_now(), original);
});

test('a number is dragged sideways, and stays in its range', { skip }, async () => {
  await go_to('replicas: 5');
  const number = await middle(line('replicas: 5').locator('.cm-handle'));
  await drag(number, { x: number.x - 120, y: number.y });
  assert.match(await text_now(), /\n    replicas: 1\n    spread: pack/);
  await page.keyboard.press('Control+z');
  assert.equal(await text_now(), original);
});

test('saving says when somebody else has changed the file', { skip }, async () => {
  await go_to('replicas: 5');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.type('0');
  writeFileSync(file, `${original}# theirs\n`);
  await page.keyboard.press('Control+s');
  await page.locator('.notice', { hasText: 'has changed on disk' }).waitFor(wait);
  assert.equal(readFileSync(file, 'utf8'), `${original}# theirs\n`);

  await page.locator('.notice button', { hasText: 'Save mine' }).click();
  await page.locator('.bar-top button', { hasText: /^Saved$/ }).waitFor(wait);
  assert.match(readFileSync(file, 'utf8'), /replicas: 50\n/);
});

test('Windows line ends stay', { skip }, async () => {
  const windows = original.replaceAll('\n', '\r\n');
  writeFileSync(file, windows);
  await page.reload();
  await page.waitForSelector('.picture', wait);
  const start = await middle(page.locator('[aria-label="Start of chillers-fail"]'));
  await drag(start, { x: start.x + 80, y: start.y });
  const moved = await text_now();
  assert.equal(moved.replace(/chillers-fail: \{at: \w+/, 'chillers-fail: {at: 0s'), windows);
});

test('the designs of an incident meet its own faults', { skip }, async () => {
  await page.getByRole('button', { name: 'all-remedies', exact: true }).click();
  await page.locator('.comparison', { hasText: /Choose all-remedies.*Against the faults of this incident/ }).waitFor(wait);
});

test('all dials share one scale', { skip }, async () => {
  await page.locator('.dial').nth(1).waitFor(wait);
  const present = await page.locator('.dial .is-now > i').evaluateAll((bars) => bars.map((bar) => bar.style.height));
  assert.equal(new Set(present).size, 1, present.join());
});

test('the editor wraps long lines', { skip }, async () => {
  assert.equal(await page.locator('.cm-scroller').evaluate((text) => text.scrollWidth - text.clientWidth), 0);
});

test('everybody can use it, in both themes', { skip }, async () => {
  await page.locator('.dial').first().waitFor(wait);
  assert.match(await page.locator('.dials').innerText(), /how long trade is down with each value\. A full bar is \d/);
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme });
    await is_accessible(page);
  }
  assert.deepEqual(errors, []);
});

test('the editor says how the keyboard leaves it', { skip }, async () => {
  await page.locator('.cm-content').focus();
  await page.getByText('press Escape and then Tab').waitFor(wait);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  assert.equal(await page.locator('.editor:focus-within').count(), 0);
  assert.equal(await text_now(), original);
});
