// What leaves the screen: a printed report with its title, and pictures that are saved as SVG.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';
import { program } from './studio_program.mjs';

const options = { skip: (!has_browser && 'Chromium is missing') || (!program && 'chokepoint is not built') };
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-takeaways-'));
const MARKUP = '</text><script>&amp;';
const PARTS = ['auth', 'cart', 'tax', 'stock'];
const SHOP = {
  scenario: 'shop', horizon: '2h', places: ['eu/a', 'eu/b'],
  components: {
    web: { in: 'eu', replicas: 2, needs: ['db', ...PARTS] },
    db: { type: 'database', in: 'eu/a' },
    ...Object.fromEntries(PARTS.map((name) => [name, { in: 'eu/b' }])),
  },
  capabilities: { buy: { needs: 'web', title: MARKUP } },
  faults: { lost: { at: '10min', for: '30min', down: 'db' } },
  variants: { safer: { components: { db: { standby: { in: 'eu/b', takes: '20s' } } } } },
};
const day = (name, phase) => ({ name, title: `the day ${name}`, every: '2y', guessed: true, rto: '5min', phases: [phase] });
const DAYS = {
  bad_days: 'ours',
  days: ['db', ...PARTS].flatMap((down) => ['20min', '1h', '2h'].map((length) => day(`${down}-${length}`, { down, for: length }))),
};
/** Each switch makes one part optional, and only `dear` costs more than it saves. */
const REMEDIES = { auth: '1kUSD', cart: '2kUSD', tax: '3kUSD', stock: '4kUSD', dear: '900MUSD' };
const RANKED = {
  scenario: 'ranked', horizon: '2h',
  components: { web: { needs: Object.keys(REMEDIES) }, ...Object.fromEntries(Object.keys(REMEDIES).map((name) => [name, { type: 'external' }])) },
  capabilities: { buy: { needs: 'web', value: '100USD' } },
  users: { people: { rate: '1/s', uses: 'buy' } },
  faults: { lost: { at: '10min', for: '30min', down: 'auth' } },
  variants: Object.fromEntries(Object.entries(REMEDIES).map(([name, per_year]) => [`spare-${name}`, {
    components: { web: { needs: { [name]: { optional: true } }, timeout: '200ms' }, [name]: { price: { per_year } } },
  }])),
  designs: ['base', ...Object.keys(REMEDIES).map((name) => `spare-${name}`)],
  switches: { view: 'spare-auth' },
};
let browser;
let shop;
let ranked;

function write(name, data) {
  writeFileSync(join(folder, name), JSON.stringify(data));
  return name;
}

/** The address of a new report, and its data. */
function report(name, ...words) {
  const file = join(folder, `${name}.html`);
  execFileSync(program, ['--quiet', 'report', ...words, '-o', file], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  return { url: pathToFileURL(file).href, data: JSON.parse(/id="report">(.*?)<\/script>/s.exec(readFileSync(file, 'utf8'))[1]) };
}

async function opened(context, { url }, view) {
  const { page, complaints } = await open(browser, url, view);
  context.after(async () => {
    await page.close();
    assert.deepEqual(complaints, []);
  });
  return page;
}

const squeezed = (text) => text.normalize('NFKC').replace(/\s/g, '');

/** The text of each sheet, without spaces. */
async function printed(page) {
  const input = await page.pdf({ preferCSSPageSize: true });
  return execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' }).split('\f').map(squeezed);
}

const missing = (sheets, texts) => texts.filter((text) => !sheets.join('').includes(squeezed(text)));

before(async () => {
  if (options.skip) return;
  browser = await launch();
  shop = report('shop', write('shop.yaml', SHOP), '--against', write('days.yaml', DAYS), '--all-reviews', '--title', `Our shop ${MARKUP}\n\nFor the board.\nA draft.`);
  ranked = report('ranked', write('ranked.yaml', RANKED));
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

test('paper has each footnote, caveat, finding and risk, and the header on each sheet of a table', options, async (context) => {
  const page = await opened(context, shop);
  const on_screen = await page.locator('main').innerText();
  const sheets = await printed(page);
  const { design_tables: [{ risk_register }], table_briefings: [table], searches, reviews } = shop.data;
  const footnotes = table.sections.flatMap(({ parts }) => parts).filter(({ title }) => /^\[\d\]$/.test(title));
  const findings = reviews.flatMap(({ sections }, i) => sections.filter(({ id }) => searches[i].findings.some((one) => one.id === id)));
  const risks = risk_register.sections.flatMap((section) => section.risks);
  assert.ok(footnotes.length > 0 && searches.length === 2 && searches[0].findings.length > 3 && risks.length > 11, 'the screen folds some of each');
  assert.deepEqual(missing(sheets, [
    'holds [1]', ...footnotes.map(({ title, items }) => title + items[0].text), ...table.footer,
    'guessed frequency', ...risk_register.notes.map(({ text }) => text), ...risks.map(({ number, failure }) => `${number}${failure}`),
    ...findings.map(({ title }) => title), ...searches.flatMap(({ caveats }) => caveats), reviews[0].subject,
    'shop with safer:', 'The same design, seed and version give the same result.',
  ]), []);
  const with_days = sheets.filter((sheet) => /theday\w+-\w+(FAILS|holds)/.test(sheet));
  assert.ok(with_days.length > 1 && with_days.every((sheet) => sheet.includes('basesafer')));
  assert.doesNotMatch(sheets.join(''), /Showall|Showless|Showevery|SVG/);
  assert.equal(await page.locator('main').innerText(), on_screen, 'the folds close again');

  // The labels of the bars are placed in pixels, so a picture must only shrink.
  const track = () => page.locator('.review .player-track').first().evaluate(({ offsetWidth }) => offsetWidth);
  const width = await track();
  await page.emulateMedia({ media: 'print' });
  assert.ok(Math.abs(await track() - width) <= 2);
  await page.emulateMedia({ media: null });

  await page.evaluate(() => document.styleSheets[0].insertRule('@page { size: 297mm 80mm }', document.styleSheets[0].cssRules.length));
  const strips = await printed(page);
  assert.match(strips[strips.findIndex((sheet) => sheet.startsWith('Everyrisk')) + 1], /Wheredoesthelosscomefrom.*base.*safer/);
});

test('--title gives the only main heading, and the introduction', options, async (context) => {
  const story = report('story', 'shop.yaml', '--title', '\nOne fault\nIts story.');
  for (const [source, lines] of [[shop, [`Our shop ${MARKUP}`, 'For the board.', 'A draft.']], [story, ['One fault', 'Its story.']]]) {
    const page = await opened(context, source);
    assert.deepEqual([await page.title(), ...await page.locator('h1').allInnerTexts()], [lines[0], lines[0]]);
    assert.deepEqual(await page.locator('main > :first-child > *').allInnerTexts(), lines);
  }
});

test('comparisons and the picture of a run are saved as plain SVG, light and with their text', options, async (context) => {
  const page = await opened(context, shop, { theme: 'dark' });
  await page.getByText('Each day of each design').click();
  const saved = async (name) => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: `Save the ${name} as SVG` }).first().click()]);
    assert.equal(download.suggestedFilename(), `${name}.svg`);
    const file = readFileSync(await download.path(), 'utf8');
    assert.doesNotMatch(file, /NaN|undefined|var\(|color\(|style=|>SVG<|>Play</);
    assert.match(file, /<text [^>]*fill="#1b1a18"/, 'the ink of the light theme');
    const { tags, texts } = await page.evaluate((text) => {
      const all = [...new DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('*')];
      return { tags: all.map(({ localName }) => localName), texts: all.filter(({ localName }) => localName === 'text').map(({ textContent }) => textContent) };
    }, file);
    assert.deepEqual(tags.filter((tag) => !/^(svg|title|defs|clipPath|g|rect|polygon|polyline|line|circle|ellipse|path|text|tspan)$/.test(tag)), []);
    return texts.join(' ');
  };
  assert.match(await saved('register'), /base.*safer.*guessed frequency/);
  assert.match(await saved('comparison'), /the day db-1h FAILS.*holds \[1\].*\[1\] Assumes/);
  assert.match(await saved('designs'), /base.*FAILS.*safer/);
  const picture = await saved('picture');
  assert.ok(picture.includes(MARKUP) && /db down/.test(picture), picture);
});

test('a file with switches that lists its designs says which of them pay', options, async (context) => {
  const page = await opened(context, ranked);
  const rows = () => page.locator('.rr-proposals tr').evaluateAll((all) => all.map((row) => [...row.cells].map(({ textContent }) => textContent.trim())));
  const [head, ...proposals] = await rows();
  assert.deepEqual(head, ['proposal', 'change of loss, USD a year', 'extra price', 'net gain']);
  assert.deepEqual(proposals.map(([name, loss, price, gain]) => [name, loss[0], price[0], gain[0]]),
    Object.keys(REMEDIES).map((name) => [`spare-${name}`, '−', '+', name === 'dear' ? '−' : '+']));
  assert.match(await page.locator('.rr-subject').innerText(), /kinds of failure/);
  assert.equal(await page.locator('h1').count(), 1);
  const sheets = await printed(page);
  assert.deepEqual(missing(sheets, ['base spare-auth', 'spare-stock', 'base spare-dear']), [], 'each proposal has its column of days');
  await page.locator('.rr-proposals').getByRole('button', { name: 'spare-dear' }).click();
  assert.equal(await page.locator('.rr-names .rr-design b').last().innerText(), 'spare-dear');
  await is_accessible(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await page.locator('.rr-narrow').waitFor();
  await has_no_sideways_scrolling(page);
});

test('a chosen cell survives a reload, paper, and a switch that has the name of its choice', options, async (context) => {
  const page = await opened(context, { url: `${ranked.url}#view+table1/design=4` });
  await page.locator('.account').getByLabel('Side by side').first().check();
  assert.match(page.url(), /#view\+.*\+view=both$/);

  const table = page.locator('.day-table');
  await table.locator('> summary').click();
  assert.match(await table.locator('.again').first().innerText(), /Choose one to see its command/, 'the page has none of these runs');
  await table.locator('.day-grid tbody tr').nth(1).getByRole('button').last().click();
  const command = () => table.locator('.again.chosen').innerText();
  const chosen = await command();
  assert.match(chosen, /spare-tax/);
  await page.reload();
  assert.ok(await table.locator('.again.chosen').isVisible());
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  assert.equal(await table.locator('.day-grid').count(), 2);
  assert.equal(await command(), chosen);
});
