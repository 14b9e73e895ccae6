// The table of a review: how its rows are aligned, and how stored searches look in a browser.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';
import { load } from './load.mjs';
import { program } from './studio_program.mjs';

const { columns_of, rows_of, sections_of } = await load('records/reviews.ts');
const options = { skip: (!has_browser && 'Chromium is missing') || (!program && 'chokepoint is not built') };
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-table-'));
let browser;

before(async () => {
  if (!options.skip) browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const row = (event, answer, more = {}) => ({ event, title: `${event} event`, answer: `ANSWER_${answer}`, ...more });
const finding = (id, more = {}) => ({ id, title: `${id} is lost`, failures: [{ kind: 'component', name: id }], cause: `cause of ${id}`, ...more });
const search = (variant, events, more = {}) => ({
  scenario: 'shop', variant, events, summary: `summary of ${variant || 'base'}`, headline: 'headline', candidates: [], ...more,
});
const aligned = (...searches) => rows_of(columns_of(searches)).map(({ key, cells }) => [key, ...cells.map((cell) => cell?.answer.slice(7))]);

test('rows have the order that the schema states, and new events come last', () => {
  const schema = readFileSync(new URL('../../scenarios/schema/chokepoint/v1/search.proto', import.meta.url), 'utf8');
  const events = /message EventVerdict \{[^:]*:(.*?)\./s.exec(schema)[1].match(/\w+/g).filter((word) => word !== 'or');
  const shuffled = ['later', ...[...events].reverse()].map((event) => row(event, 'HOLDS'));
  assert.deepEqual(aligned(search('', shuffled)).map(([event]) => event), [...events, 'later']);
});

test('designs are aligned by event, and an inherent row needs another design where it is not', () => {
  const one_region = search('', [row('zone', 'FAILS'), row('region', 'FAILS', { is_inherent: true })]);
  const two_regions = search('two', [row('machine', 'UNKNOWN'), row('region', 'HOLDS')]);
  assert.deepEqual(aligned(one_region), [['zone', 'FAILS']]);
  const ranked = search('', [row('region', 'FAILS', { is_inherent: true, finding: 'eu' })], { findings: [finding('eu')] });
  assert.deepEqual(aligned(ranked), [['region', 'FAILS']]);
  assert.deepEqual(aligned(one_region, one_region), [['zone', 'FAILS', 'FAILS']]);
  assert.deepEqual(aligned(one_region, two_regions), [['machine', undefined, 'UNKNOWN'], ['zone', 'FAILS', undefined], ['region', 'FAILS', 'HOLDS']]);
});

test('columns have distinct names, a shared baseline has one, and results without a table have none', () => {
  const events = [row('zone', 'HOLDS')];
  const names = (...searches) => columns_of(searches).map(({ name }) => name);
  const baseline = { name: 'old.yaml', events };
  assert.deepEqual(names(search('', events), search('', events)), ['base', 'base (2)']);
  assert.deepEqual(names(search('', events, { baseline }), search('b', events, { baseline })), ['baseline: old.yaml', 'base', 'b']);
  assert.deepEqual(names(search('a', events, { baseline: { name: 'old.json', events: [] } })), ['a']);
  const sections = sections_of([search('old', []), search('a', events), search('b', events)], []);
  assert.deepEqual(sections.map((designs) => designs.map((design) => design.search.variant)), [['a', 'b'], ['old']]);
});

async function open_searches(context, searches, view) {
  const [input, output] = ['search.json', 'search.html'].map((name) => join(folder, name));
  writeFileSync(input, JSON.stringify(searches));
  execFileSync(program, ['report', input, '-o', output], { stdio: ['ignore', 'ignore', 'inherit'] });
  const { page, complaints } = await open(browser, pathToFileURL(output).href, view);
  if (searches[0].events) await page.getByRole('button', { name: 'All events' }).click();
  context.after(async () => {
    await page.close();
    assert.deepEqual(complaints, []);
  });
  return page;
}

const words = async (locator) => (await locator.allInnerTexts()).map((text) => text.replace(/[✓✕]|(?<=\s)\?/g, '').replace(/\s+/g, ' ').trim());
const MARKUP = '<img src=x onerror="document.title=1">&amp;';
const numbered = (number, id, more) => finding(id, { number, summary: `If ${id} is lost.`, ...more });
const SHOP = search('', [
  row('nothing', 'HOLDS'),
  row('zone', 'FAILS', { outcome: 'back in 4 h 25 min', reason: 'cause of a', finding: 'a' }),
  row('region', 'FAILS', { is_inherent: true, finding: 'eu' }),
  row('dependency', 'UNKNOWN', { reason: 'How long does web wait?', finding: 'payment' }),
  row('data', 'UNKNOWN', { reason: MARKUP }),
], {
  overview: { headline: '2 weaknesses.', listed: ['web', 'db'], explained: 'web' },
  findings: [numbered(1, 'web'), numbered(2, 'db'), numbered(4, 'a', { same_cause_as: 'db' }), numbered(5, 'eu', { is_inherent: true })],
  unconfirmed: [numbered(3, 'payment', { question: 'How long does web wait?' })],
});

test('a row points to its finding instead of giving a cause, and opens it', options, async (context) => {
  const page = await open_searches(context, [SHOP]);
  assert.deepEqual(await words(page.locator('.events tbody tr')), [
    'nothing event holds', 'zone event FAILS back in 4 h 25 min Finding 2', 'dependency event unknown Finding 3', `data event unknown ${MARKUP}`,
  ]);
  await page.getByRole('rowheader', { name: 'zone event' }).click();
  assert.match(await page.locator('.finding.is-open').innerText(), /^2\s+FAILS\s+If db is lost\..*cause of db/s);
  await page.getByRole('button', { name: /^Finding 3/ }).press('Enter');
  assert.match(await page.locator('.finding.is-open > :focus').innerText(), /open: How long does web wait/);
  await is_accessible(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await has_no_sideways_scrolling(page);
});

test('game days mark their rows, and name the next command', options, async (context) => {
  const command = `chokepoint gameday run ${'deep/'.repeat(20)}shop.yaml --fault a-lost`;
  const page = await open_searches(context, [search('', [
    row('machine', 'HOLDS', { game_day: { observed: 'ANSWER_HOLDS', text: 'confirmed by one' } }),
    row('zone', 'HOLDS', { game_day: { observed: 'ANSWER_FAILS', text: MARKUP } }),
  ], { game_days: { summary: 'Summary.', ignored: ['Not counted.'], next_reason: 'Play next.', next_command: command } })]);
  assert.deepEqual(await words(page.locator('.evidence')), ['confirmed by one', MARKUP]);
  assert.deepEqual(await words(page.locator('.evidence.is-other')), [MARKUP]);
  assert.deepEqual(await words(page.locator('.review-rest dd')), ['machine event', 'Summary.', 'confirmed by one', MARKUP, 'Not counted.', `Play next. ${command}`]);
  await is_accessible(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await has_no_sideways_scrolling(page);
});

test('many designs share one table on any screen, and paper has all reasons', options, async (context) => {
  const others = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'x'.repeat(70)].map((name) =>
    search(name, [row('region', 'HOLDS', { reason: `reason of ${name}` })], { overview: { listed: [name] }, findings: [numbered(1, name)] }));
  const page = await open_searches(context, [SHOP, ...others], { theme: 'dark' });
  assert.equal(await page.locator('table.events').count(), 1);
  assert.deepEqual((await words(page.locator('.events tbody tr').first().locator('td'))).slice(0, 2), ['holds', 'does not apply']);
  await page.getByRole('button', { name: 'Finding 5 of base: eu is lost' }).click();
  assert.match(await page.locator('.finding.is-open').innerText(), /cause of eu/);
  await page.locator('thead').getByRole('button', { name: 'b', exact: true }).press('Enter');
  assert.deepEqual(await words(page.locator('.finding > button')), ['1 FAILS If b is lost.']);
  const reasons = async () => (await page.locator('.events').innerText()).match(/reason of \w+/g);
  assert.deepEqual(await reasons(), ['reason of b']);
  for (const width of [1440, 800, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await has_no_sideways_scrolling(page);
  }
  await is_accessible(page);
  await page.emulateMedia({ media: 'print' });
  assert.equal((await reasons()).length, others.length);
});

test('a baseline stands before the design, and new findings are marked', options, async (context) => {
  const baseline = { name: 'old.yaml', headline: '1 finding is new.', events: [row('zone', 'HOLDS', { finding: 'db' })], resolved: [finding('cache')] };
  const findings = [finding('db', { baseline: { state: 'BASELINE_STATE_NEW' } })];
  const page = await open_searches(context, [search('', [row('zone', 'FAILS', { finding: 'db' })], { baseline, findings })]);
  assert.deepEqual(await words(page.locator('table tr')), ['event baseline: old.yaml now', 'zone event holds FAILS Finding 1']);
  assert.match(await page.locator('.review').innerText(), /1 finding is new\..*No longer found: cache is lost.*db is lost.*change: new/s);
});

test('a search of version 0.3 has its findings and no table', options, async (context) => {
  const page = await open_searches(context, [{ scenario: 'old', candidates: [], headline: '1 weakness.', findings: [finding('db')] }]);
  assert.match(await page.locator('.review').innerText(), /1 weakness\..*db is lost.*cause of db/s);
  assert.equal(await page.locator('table.events').count(), 0);
});
