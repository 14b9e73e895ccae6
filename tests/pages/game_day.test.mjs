// The report of a game day in a real browser. CHOKEPOINT is the path of the program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';

const options = { skip: !has_browser };
const root = mkdtempSync(join(tmpdir(), 'chokepoint-game-day-'));
let browser;

before(async () => {
  if (has_browser) browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(root, { recursive: true });
});

/** The page of a recorded latency game day, with this objective and this number of touched packets. */
function report(p95, count, change = () => {}) {
  const [plan, record] = ['plan', 'record'].map((name) => JSON.parse(readFileSync(new URL(`../e2e/played/tickets/zone-slow/${name}.json`, import.meta.url), 'utf8')));
  plan.objectives = [{ name: 'p95 of <buy>', capability: 'buy', measure: 'response_p95', at_most: p95, unit: 'UNIT_DURATION' }];
  record.game_day.impacts = [{ injection: '001', agent: 'a', cause: 'zone-slow', count, unit: 'packets' }];
  record.game_day.previous_id = 'tickets-1';
  record.game_day.changes = ['objectives: missed, was met'];
  change(record);
  const folder = mkdtempSync(join(root, 'day-'));
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
  writeFileSync(join(folder, 'record.json'), JSON.stringify(record));
  execFileSync(process.env.CHOKEPOINT, ['report', folder, '-o', `${folder}.html`], { stdio: 'ignore' });
  return pathToFileURL(`${folder}.html`).href;
}

test('a failed undo stands above the picture', options, async () => {
  const url = report(0.2, 412, (record) => {
    record.outcome = 'OUTCOME_NOT_REVERTED';
    const injection = { id: '001', agent: 'a', step: 'INJECTION_STEP_UNKNOWN' };
    record.events.push({ kind: 'EVENT_KIND_FAULT', subject: 'zone-slow', text: '001 on a: not reverted, no token', injection });
  });
  const { page } = await open(browser, url, { width: 1440, theme: 'light' });
  const text = (await page.locator('.game-day').innerText()).replace(/\s+/g, ' ');
  assert.match(text, /^Verdict for zone-slow: \w+ NOT REVERTED a fault may still be active on a\. .*no token/);
  assert.ok((await page.getByText('no token').first().boundingBox()).y < 400);
});

test('a game day opens with its verdict, its charts, what was hit and what users saw', options, async () => {
  const url = report(0.2, 412);
  for (const [width, theme] of [[1440, 'light'], [390, 'dark']]) {
    const { page, complaints } = await open(browser, url, { width, theme });
    const text = (await page.locator('.game-day').innerText()).replace(/\s+/g, ' ');
    assert.match(text, /^Verdict for zone-slow: \w+ .*Game day \S+ tickets on staging, \d{4}-\d\d-\d\d \d\d:\d\d UTC/);
    assert.match(text, /Hit packets on .* late on .*, from [\d.]+ s to [\d.]+ s Touched 412 packets Users saw \w+: answers took/);
    assert.match(text, /Objectives missed: p95 of <buy>: response_p95 of \d+ ms, must be at most 200 ms Prediction met/);
    assert.match(text, /Changes since tickets-1: objectives: missed, was met/);
    assert.equal(await page.getByRole('img', { name: /^requests that succeed/ }).count(), 2);
    assert.equal(await page.getByRole('img', { name: /^median response time: .* to (\d+ ms|1 s) predicted, .* to [57]\d\d ms observed/ }).count(), 2);
    await page.locator('.day-details > summary').click();
    await has_no_sideways_scrolling(page);
    await is_accessible(page);
    assert.deepEqual(complaints, []);
    await page.close();
  }
});

test('a fault that touched nothing leaves the verdict unknown', options, async () => {
  const { page } = await open(browser, report(1, 0));
  assert.equal(await page.locator('.game-day h2').innerText(), 'Verdict for zone-slow: unknown');
  assert.match(await page.locator('.briefing').first().innerText(), /Touched\s+no real traffic/);
  await page.close();
});
