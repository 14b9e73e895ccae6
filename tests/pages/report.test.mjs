// The pages of `chokepoint report` in a real browser. CHOKEPOINT is the path of the program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';
import { compared_runs } from './compared_runs.mjs';
import { large_scenario } from './large.mjs';
import { load } from './load.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const library = `${root}scenarios/library/`;
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-report-'));
const { duration } = await load('text/durations.ts');
const { money } = await load('text/numbers.ts');
let browser;

function chokepoint(...words) {
  const options = { maxBuffer: 1 << 28, stdio: ['ignore', 'pipe', 'ignore'] };
  try {
    return JSON.parse(execFileSync(process.env.CHOKEPOINT, [...words, '--json'], options));
  } catch (failed) {
    if (failed.status === 1) return JSON.parse(failed.stdout); // an expectation was missed
    throw failed;
  }
}

const as_list = (json) => (Array.isArray(json) ? json : [json]);

/** The address of the page about some results: what --json printed, paths or flags. */
function written(name, results, title = '') {
  const inputs = results.map((result, i) => {
    if (typeof result === 'string') return result;
    const file = join(folder, `${name}-${i}.json`);
    writeFileSync(file, JSON.stringify(result));
    return file;
  });
  const page = join(folder, `${name}.html`);
  execFileSync(process.env.CHOKEPOINT, ['report', ...inputs, '--title', title, '-o', page], { stdio: ['ignore', 'ignore', 'inherit'] });
  return pathToFileURL(page).href;
}

before(async () => {
  if (has_browser) browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const options = { skip: (!has_browser && 'Chromium is missing') || (!process.env.CHOKEPOINT && 'CHOKEPOINT names no program') };

/** What the first lines must say, from the measures alone. */
function expected(record) {
  const of = (subject, name) => record.measures.find((m) => m.scope === 'capability' && m.subject === subject && m.name === name)?.value ?? 0;
  const shortest = Math.min(60, record.horizon_s / 20);
  const capabilities = record.measures.filter((m) => m.name === 'longest_outage' && m.value >= shortest).map((m) => m.subject);
  const used = Object.values(record.design?.users ?? {}).flatMap((users) => users.uses.map((use) => use.name));
  const worst = capabilities.sort(
    (a, b) => of(b, 'value_lost') - of(a, 'value_lost') || used.includes(b) - used.includes(a) || of(b, 'longest_outage') - of(a, 'longest_outage'),
  )[0];
  const sum = (name) => record.measures.filter((m) => m.name === name).reduce((all, m) => all + m.value, 0);
  return { worst, length: worst && duration(of(worst, 'outage')), lost: sum('value_lost'), stolen: sum('funds_lost') };
}

async function says_what_the_record_says(page, record) {
  const { worst, length, lost, stolen } = expected(record);
  const headline = await page.locator('.verdict > :first-child').first().innerText();
  const says = await page.locator('.verdict').first().innerText();
  if (worst) assert.match(says, new RegExp(`(down for (at least )?|: )${length}`));
  else assert.doesNotMatch(headline, / down for /);
  if (stolen > lost) assert.equal(headline, `Attackers steal ${money(stolen, record.currency)}.`);
  else if (worst) assert.ok(headline.toLowerCase().includes((record.design.capabilities[worst].title ?? worst).toLowerCase()), headline);
  if (lost + stolen >= 1) assert.ok(says.includes(money(lost + stolen, record.currency)), says);
}

const scenarios = [
  ['incidents/dynamodb-dns-2025.yaml'],
  ['incidents/kelp-bridge-2026.yaml'],
  ['designs/bounty.yaml'],
  ['designs/exchange.yaml'],
  ['examples/first.yaml', '--fault', 'zone-a-lost'],
  ['examples/shop.yaml'],
];

for (const [file, ...more] of scenarios) {
  test(`the report on ${file} says what its record says`, options, async () => {
    const [record] = as_list(chokepoint('run', library + file, ...more));
    const { page, complaints } = await open(browser, written('run', [record]));
    await says_what_the_record_says(page, record);
    const { about } = record.design;
    if (about) assert.equal(await page.locator('.about').innerText(), about);
    const marks = (await page.locator('.expectations td').allTextContents()).flatMap((text) => /^(calibrated|given)( \(\w\))?$/.exec(text)?.[1] ?? []);
    const inputs = record.verdicts.filter((verdict) => ['BASIS_CALIBRATED', 'BASIS_GIVEN'].includes(verdict.basis));
    assert.deepEqual(marks.sort(), inputs.map((verdict) => verdict.basis.replace('BASIS_', '').toLowerCase()).sort());
    await has_no_sideways_scrolling(page);
    assert.deepEqual(complaints, []);
    await page.close();
  });
}

/** Computes a result when the first test asks for it. */
function shared(compute) {
  let result;
  return () => (result ??= compute());
}

const year_of_first = shared(() => chokepoint('year', `${library}examples/first.yaml`));

/** The folder of a game day that was played, with what is predicted today. */
const played = shared(() => {
  const results = join(folder, 'played');
  const plan = join(results, 'plan.json');
  const scenario = `${library}gamedays/slow-zone.yaml`;
  const deployment = `${root}scenarios/deployments/mini-exchange.yaml`;
  mkdirSync(results, { recursive: true });
  execFileSync(process.env.CHOKEPOINT, ['gameday', 'plan', scenario, '--deployment', deployment, '--seeds', '5', '--out', plan], { stdio: 'ignore' });
  const { digest, variant, overrides } = JSON.parse(readFileSync(plan, 'utf8'));
  const record = { ...JSON.parse(readFileSync(`${root}tests/e2e/played/slow-zone.json`, 'utf8')), digest, variant, overrides };
  writeFileSync(join(results, 'record.json'), JSON.stringify(record));
  return results;
});

function swept() {
  const sweep = join(folder, 'sweep.yaml');
  const draw = 'draw: {lasts: {set: faults.zone-a-lost.for, range: 10min..1h}}';
  const lines = ['sweep: how-long', `scenario: ${library}examples/first.yaml`, 'variants: [base, standby]', 'set: [faults.zone-a-lost.at=5min]', draw, 'runs: 6'];
  writeFileSync(sweep, lines.join('\n'));
  return chokepoint('sweep', 'run', sweep, '--out', join(folder, 'swept'));
}

test('a report on everything is one small, accessible page in both themes and widths', options, async () => {
  const scenario = `${library}incidents/coinbase-use1-az4-2026.yaml`;
  const designs = ['base', 'three-zones', 'healthy-log-control-plane', 'drilled-standby', 'all-remedies'];
  const runs = compared_runs(chokepoint('compare', scenario, ...designs.flatMap((name) => ['--variant', name])));
  const results = [
    runs,
    chokepoint('search', scenario, '--capability', 'trade', '--max-failures', '1'),
    year_of_first(),
    swept(),
    played(),
  ];
  const url = written('everything', results);
  assert.equal(runs.length, 5);
  assert.ok(statSync(fileURLToPath(url)).size < 1e6, `${statSync(fileURLToPath(url)).size} bytes`);
  for (const [width, theme] of [[1440, 'light'], [390, 'dark']]) {
    const { page, complaints } = await open(browser, url, { width, theme });
    await says_what_the_record_says(page, runs[0]);
    assert.match(await page.locator('.verdict').first().innerText(), /This is a guess/);
    await page.evaluate(() => document.querySelectorAll('details').forEach((details) => (details.open = true)));
    await has_no_sideways_scrolling(page);
    await is_accessible(page);
    const titles = (await page.locator('h2').allInnerTexts()).join('\n');
    for (const title of ['all-remedies', 'What is weakest', 'how-long', 'Verdict for slow-50ms', 'Expectations', 'Run it again']) {
      assert.ok(titles.includes(title), `${title} in ${titles}`);
    }
    assert.deepEqual(complaints, []);
    await page.close();
  }
});

test('a scenario whose faults come at random opens on the register of its year', options, async () => {
  const file = `${library}examples/first.yaml`;
  const years = as_list(year_of_first());
  const url = written('year', [file, '--year']);
  const worst = years[0].designs[0].capabilities.reduce((a, b) => (b.value_lost > a.value_lost ? b : a));
  for (const [width, theme] of [[1440, 'light'], [390, 'dark']]) {
    const { page, complaints } = await open(browser, url, { width, theme });
    assert.equal(await page.locator('h1').count(), 1);
    assert.equal(await page.locator('.events thead button').count(), 2);
    assert.equal(await page.locator('h1').innerText(), years[0].risk_register.headline);
    const { text } = years[0].risk_register.journeys.find(({ name }) => name === worst.capability).cells[0];
    assert.ok((await page.locator('.risk-register').innerText()).includes(text.split(' ')[0]));
    assert.match((await page.locator('h2').allInnerTexts()).join('\n'), /For example/);
    await has_no_sideways_scrolling(page);
    await is_accessible(page);
    assert.deepEqual(complaints, []);
    await page.close();
  }
});

test('a click chooses a design', options, async () => {
  const runs = compared_runs(chokepoint('compare', `${library}starter.yaml`));
  const { page, complaints } = await open(browser, written('moves', [runs]));
  const headline = await page.locator('h1').innerText();
  const other = page.locator('.designs button[aria-pressed=false]').first();
  await other.click();
  assert.notEqual(await page.locator('h1').innerText(), headline);
  assert.deepEqual(complaints, []);
  await page.close();
});

test('100 components, 40 places and long names fit', options, async () => {
  const file = join(folder, 'large.yaml');
  writeFileSync(file, large_scenario());
  const [record] = as_list(chokepoint('run', file));
  const url = written('large', [record]);
  for (const width of [1440, 390]) {
    const { page, complaints } = await open(browser, url, { width });
    await says_what_the_record_says(page, record);
    await has_no_sideways_scrolling(page);
    for (const unfold of await page.locator('.map-unfold').all()) await unfold.click();
    const cards = await page.locator('.map-node').count();
    assert.ok(cards <= 30);
    await page.locator('.is-group').first().press('Enter');
    assert.ok((await page.locator('.map-node').count()) > cards);
    await page.getByLabel('Find a part').fill('customer-facing-order-management-service-63');
    assert.equal(await page.locator('.map-node[aria-pressed=true]').getAttribute('data-state'), 'down');
    assert.deepEqual(complaints, []);
    await page.close();
  }
});

test('text of a scenario is never markup', options, async () => {
  const [record] = as_list(chokepoint('run', `${library}examples/shop.yaml`));
  const evil = '</script><img src=x onerror="document.title=1"><b>&amp;';
  const runs = [{ ...record, scenario: evil, variant: evil, reproduce: evil, design: { ...record.design, about: evil } }];
  const { page, complaints } = await open(browser, written('evil', [runs], evil));
  assert.equal(await page.title(), evil);
  assert.equal(await page.locator('img').count(), 0);
  assert.ok((await page.locator('.page-head').innerText()).includes(evil));
  assert.deepEqual(complaints, []);
  await page.close();
});

test('each kind of data makes a page of its own', options, async () => {
  const search = chokepoint('search', `${library}examples/first.yaml`);
  const year = year_of_first();
  for (const [title, result] of [['zone-a is lost', search], ['Failures cost', year], ['Game day', played()]]) {
    const { page, complaints } = await open(browser, written('single', [result]));
    assert.ok((await page.locator('main').innerText()).includes(title));
    assert.equal(await page.locator('section').count(), 1);
    assert.deepEqual(complaints, []);
    await page.close();
  }
});
