// The report and the studio in Firefox. remote.test.mjs has the live page.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { has_firefox, open_firefox, press, shows } from './firefox.mjs';
import { program, serve } from './studio_program.mjs';

const SHOP = `scenario: shop
horizon: 1h
components:
  web: {replicas: 2, needs: db}
  db: {}
capabilities: {buy: web}
faults: {lost: {at: 10min, for: 20min, down: db}}
variants:
  optional: {components: {web: {needs: {db: {optional: true}}}}}
`;

const skip = (!has_firefox && 'Firefox is missing') || (!program && 'chokepoint is not built');

test('the report and the studio work in Firefox', { skip, timeout: 300_000 }, async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'chokepoint-firefox-'));
  const [file, report] = [join(folder, 'shop.yaml'), join(folder, 'shop.html')];
  context.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(file, SHOP);
  execFileSync(program, ['report', file, '--variant', 'base', '--variant', 'optional', '-o', report], { stdio: 'ignore' });
  const { page, errors } = await open_firefox(context, { downloads: folder });
  const down = '.map-node.is-capability[data-state=down]';
  await page.goto(pathToFileURL(report).href);
  assert.match(await page.$eval('.stage-title', ({ innerText }) => innerText), /is down for 2\d min/);
  assert.ok((await (await page.waitForSelector(down)).boundingBox()).width > 50);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
  await press(page, 'Save the picture as SVG');
  const picture = join(folder, 'picture.svg');
  while (!existsSync(picture) || !readFileSync(picture, 'utf8').endsWith('</svg>')) await setTimeout(50, null, { signal: context.signal });
  assert.match(readFileSync(picture, 'utf8'), /<text [^>]*>db<\/text>/);
  const paper = execFileSync('pdftotext', ['-', '-'], { input: await page.pdf(), encoding: 'utf8' });
  assert.match(paper, /shop with optional:/, 'paper also has the review that the screen does not show');
  await press(page, 'optional');
  await page.waitForSelector(down, { hidden: true });

  const studio = await serve(file);
  context.after(studio.stop);
  await page.goto(`${studio.address}#view=run`);
  await page.waitForSelector(down);
  await page.locator('.cm-line:last-child').click();
  await page.keyboard.type('# noted');
  await press(page, 'Save');
  await shows(page, 'Saved');
  assert.equal(readFileSync(file, 'utf8'), `${SHOP}# noted`);
  assert.deepEqual(errors, []);
});
