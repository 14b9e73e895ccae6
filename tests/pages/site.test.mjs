// The static site with one incident and one notebook, as files on disk. CHOKEPOINT is the path of the program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-site-'));
const site = join(folder, 'out');
const MAP = 'notebook-map-1.html';
let browser;

const outputs = [{ output_type: 'stream', name: 'stdout', text: 'a stored output' }];
const cell = (cell_type, source, id = cell_type) => ({ cell_type, id, metadata: {}, source, ...(cell_type === 'code' && { outputs, execution_count: 1 }) });
const notebook = {
  cells: [
    cell('markdown', '# A table and a diagram'),
    cell('code', 'import pandas as pd\nfrom matplotlib import pyplot as plt\nplt.plot([1, 2])\nplt.show()\npd.DataFrame({"a long title of a column " * 3: [1]})'),
    cell('code', `import sys\nsys.dont_write_bytecode = True\nsys.path.append(${JSON.stringify(`${root}notebooks`)})\nimport chokepoint\nchokepoint.simulate('drift').map()`, 'map'),
  ],
  metadata: { kernelspec: { name: 'python3', display_name: 'Python 3', language: 'python' } },
  nbformat: 4,
  nbformat_minor: 5,
};

const options = { skip: (!has_browser && 'Chromium is missing') || (!process.env.CHOKEPOINT && 'CHOKEPOINT names no program') };

before(async () => {
  if (options.skip) return;
  const file = join(folder, 'notebook.ipynb');
  writeFileSync(file, JSON.stringify(notebook));
  const incident = `${root}scenarios/library/incidents/drift-multisig-2026.yaml`;
  execFileSync(process.execPath, [`${root}pages/site/write.mjs`, site, incident, file], { stdio: 'ignore' });
  browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

test('every page of the site opens from disk, is accessible, and links only to pages of the site and to sources', options, async () => {
  const names = readdirSync(site).sort();
  assert.deepEqual(names, ['drift-multisig-2026.html', 'index.html', MAP, 'notebook.html']);
  for (const name of names.filter((one) => one !== MAP)) {
    for (const [width, theme] of [[1440, 'light'], [390, 'dark']]) {
      const { page, complaints } = await open(browser, pathToFileURL(join(site, name)).href, { width, theme });
      await has_no_sideways_scrolling(page);
      await is_accessible(page);
      const links = await page.locator('a:not(.sources a)').evaluateAll((all) => all.map((link) => link.getAttribute('href')));
      assert.ok(links.length > 0, name);
      for (const link of links) assert.ok(existsSync(join(site, link)), `${name} links to ${link}`);
      assert.deepEqual(complaints.filter((one) => one !== `request: ${pathToFileURL(join(site, MAP)).href}`), []);
      await page.close();
    }
  }
});

test('the index has the result of an outage, and leads to its page and back', options, async () => {
  const { page } = await open(browser, pathToFileURL(join(site, 'index.html')).href);
  const exhibit = page.locator('.exhibit');
  const headline = (await exhibit.locator('h2').innerText()).replace(/\s*→$/, '');
  assert.match(headline, /^The loss of funds is \d+ million USD\.$/);
  assert.match(await exhibit.innerText(), /^1 Apr\s2026.*Prevented by.*timelock.*No funds are stolen/s);
  await exhibit.getByRole('link').click();
  assert.ok((await page.locator('h1').innerText()).includes(headline));
  assert.equal(await page.getByRole('switch').count(), 5);
  await page.getByRole('link', { name: 'All outages' }).click();
  assert.equal(await exhibit.count(), 1);
  await page.close();
});

test('the notebook is run: it shows its table, its diagram and its map', options, async () => {
  const { page } = await open(browser, pathToFileURL(join(site, 'notebook.html')).href);
  assert.equal(await page.title(), 'A table and a diagram');
  assert.ok(await page.locator('img').evaluate((image) => image.naturalWidth > 100));
  assert.doesNotMatch(await page.locator('main').innerText(), /a stored output/);
  assert.equal(await page.locator('tbody tr').count(), 1);
  assert.equal(await page.frameLocator('iframe').locator('[data-id=council]').getAttribute('data-state'), 'deceived');
  await page.close();
});
