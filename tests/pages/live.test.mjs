// A game day is watched and stopped from the live page, in a browser: node --test live.test.mjs
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { has_browser, launch } from './browser.mjs';
import { has_programs, stage } from './staging.mjs';

const skip = !has_programs || !has_browser;

let browser;

before(async () => {
  if (!skip) browser = await launch();
});

after(() => browser?.close());

async function open(link) {
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  page.mistakes = [];
  page.on('pageerror', (error) => page.mistakes.push(error.message));
  page.on('console', (message) => message.type() === 'error' && page.mistakes.push(message.text()));
  await page.goto(link);
  await page.getByRole('heading', { level: 1 }).waitFor();
  return page;
}

async function assert_needs_link(page) {
  await page.getByRole('heading', { name: 'This page needs a link.' }).waitFor();
  const text = await page.locator('body').innerText();
  assert.match(text, /chokepoint gameday page/);
  assert.doesNotMatch(text, /shop|practice|host/);
  assert.equal(await page.getByRole('button').count(), 0);
}

/** Enters a link in the address bar of an open tab, and waits for its session. */
async function paste(page, link) {
  await page.evaluate(() => (window.is_same_document = true));
  await page.goto(link);
  await page.getByText('maria, operator').waitFor();
  assert.ok(await page.evaluate(() => window.is_same_document), 'the tab was not reloaded');
  assert.equal(new URL(page.url()).hash, '');
}

test('a game day is watched and stopped', { skip, timeout: 120_000 }, async (context) => {
  const staging = stage(context, 'staged_game_day.py');
  const link = await staging.next();
  const origin = new URL(link).origin;

  const operator = await open(link);
  await operator.getByText('shop-stops is running: as predicted so far.').waitFor();
  await operator.getByText(/^1 fault active, it ends by \d\d:\d\d:\d\d UTC/).waitFor();
  await operator.locator('.map-node.is-capability[data-state=down]').first().waitFor();
  assert.equal(await operator.locator('.map-node.is-component[data-tone=down]').count(), 0, 'no probe has seen one');
  await operator.getByLabel('Side by side with one simulated run').check();
  await operator.locator('.map-panel', { hasText: 'Observed on' }).locator('.is-capability[data-state=down]').first().waitFor();
  await operator.locator('.map-panel', { hasText: 'Predicted' }).locator('.is-component[data-tone=down]').first().waitFor();
  await operator.getByText('maria, operator').waitFor();
  assert.equal(new URL(operator.url()).hash, '', 'the secret leaves the address');

  // A link works once, and without one the page shows nothing.
  await assert_needs_link(await open(origin));
  const colleague = await open(link);
  await colleague.getByText('This link has been used').waitFor();
  await assert_needs_link(colleague);
  await paste(colleague, await staging.ask('link'));
  await colleague.getByText('shop-stops is running').waitFor();

  // A page of another site can neither read nor stop.
  const other = createServer((_request, response) => response.setHeader('Content-Type', 'text/html').end('<p>evil</p>'));
  await new Promise((listens) => other.listen(0, '127.0.0.1', listens));
  const stranger = await browser.newPage();
  await stranger.goto(`http://127.0.0.1:${other.address().port}`);
  const answers = await stranger.evaluate(async (target) => {
    const hidden = `POST /api/v1/stop HTTP/1.1\r\nHost: ${new URL(target).host}\r\nContent-Length: 0\r\n\r\n`;
    const tries = [
      () => fetch(`${target}/api/v1/live`),
      () => fetch(`${target}/api/v1/stop`, { method: 'POST' }),
      () => fetch(`${target}/api/v1/stop`, { method: 'POST', headers: { 'X-Chokepoint-Token': 'x' } }),
      () => fetch(`${target}/api/v1/stop`, { method: 'POST', mode: 'no-cors', body: hidden }),
    ];
    return Promise.all(tries.map((ask) => ask().then((answer) => answer.status, () => 'failed')));
  }, origin);
  assert.deepEqual(answers, ['failed', 'failed', 'failed', 'failed']);
  other.close();
  assert.ok(await operator.getByText('as predicted so far').isVisible());

  // A double click stops nothing.
  await operator.getByRole('button', { name: 'Stop' }).dblclick();
  await operator.getByRole('button', { name: 'Stop', exact: true }).waitFor();
  assert.match(await operator.getByRole('heading', { level: 1 }).innerText(), /is running: as predicted so far/);
  await operator.getByRole('button', { name: 'Stop', exact: true }).click();
  await operator.getByRole('button', { name: 'Stop now' }).click();

  await operator.getByText('shop-stops was ended early.').waitFor();
  await operator.getByText('Reason: maria stopped all game days').waitFor();
  await colleague.getByText('shop-stops was ended early.').waitFor();
  await colleague.getByRole('heading', { name: /^Verdict for [\w-]+: (FAILS|unknown)$/ }).waitFor();
  assert.deepEqual(operator.mistakes, []);

  assert.equal(await staging.end(), 0, 'the shop is open again');
});

test('a tab outlives its controller, and stops a series between two days', { skip, timeout: 300_000 }, async (context) => {
  const staging = stage(context, 'staged_series.py');
  const page = await open(await staging.ask('link'));
  await staging.ask('restart');
  await assert_needs_link(page);
  await page.getByText('There is no such session, or it has ended.').waitFor();
  await paste(page, await staging.ask('link'));

  // The question stays open from before the first day until after it.
  const stop = page.getByRole('button', { name: 'Stop', exact: true });
  await stop.click();
  await staging.ask('play_first_day');
  await page.getByRole('heading', { name: /^first is running/ }).waitFor();
  await page.getByText(/^Day 1 of 2/).waitFor();
  await page.getByText(/It ended on /).waitFor();
  await page.getByRole('row', { name: /^first .*holds$/ }).waitFor();
  await page.getByRole('button', { name: 'Keep running' }).click();
  await stop.click();
  await page.getByRole('button', { name: 'Stop now' }).click();
  await page.getByText('maria has stopped all game days.').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Stop' }).count(), 0);
  assert.match(await staging.ask('expect_a_stop'), /before second: maria stopped all game days/);
  await page.getByRole('heading', { name: 'The series of shop has ended.' }).waitFor();
  await staging.ask('lift');
  await stop.waitFor();

  await staging.ask('restart_with_tls');
  const link = await staging.ask('link');
  assert.match(link, /^https:/);
  const remote = await open(new URL(link).origin);
  await assert_needs_link(remote);
  await paste(remote, link);

  assert.equal(await staging.end(), 0);
});
