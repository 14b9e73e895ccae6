// The matrix of providers and systems in a real browser. CHOKEPOINT is the path of the program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';

const options = { skip: (!has_browser && 'Chromium is missing') || (!process.env.CHOKEPOINT && 'CHOKEPOINT names no program') };

test('the matrix explains a cell, is one tab stop, follows the arrows, fits a phone, and keeps titles as text', options, async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'chokepoint-concentration-'));
  const browser = await launch();
  context.after(async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  });
  const title = '<img src=x> </script>';
  writeFileSync(join(folder, 'market.yaml'), JSON.stringify({
    scenario: 'market',
    places: ['cloud-a', 'cloud-b'],
    components: { rpc: { type: 'external', in: 'cloud-a' }, broker: { in: 'cloud-a' }, swap: { in: 'cloud-b', needs: 'rpc' } },
    capabilities: { buy: { needs: 'broker' }, trade: { needs: 'swap', title } },
  }));
  execFileSync(process.env.CHOKEPOINT, ['concentration', 'market.yaml', '-o', 'page.html'], { cwd: folder, stdio: 'ignore' });
  const { page, complaints } = await open(browser, pathToFileURL(join(folder, 'page.html')).href, { width: 390 });
  assert.equal(await page.locator('h1').innerText(), 'cloud-a stops 2 of 2 systems.');
  await page.getByRole('button', { name: `${title}, if cloud-a fails` }).click();
  assert.match(await page.locator('.concentration-cell').innerText(), /through rpc\. To repeat it: chokepoint run market.yaml --failure place:cloud-a/);
  for (const [key, system, provider] of [
    ['ArrowUp', 'buy', 'cloud-a'], ['ArrowUp', 'buy', 'cloud-a'], ['ArrowDown', title, 'cloud-a'],
    ['ArrowRight', title, await page.locator('thead span').nth(1).innerText()], ['Home', title, 'cloud-a'],
  ]) {
    await page.keyboard.press(key);
    await page.locator('.concentration-cell', { hasText: `${system}, if ${provider} fails` }).waitFor();
  }
  const tab_stops = (elements) => elements.filter((one) => one.tabIndex >= 0).map((one) => one === document.activeElement);
  assert.deepEqual(await page.locator('.concentration-matrix, .concentration-matrix *').evaluateAll(tab_stops), [true]);
  await is_accessible(page);
  await has_no_sideways_scrolling(page);
  assert.deepEqual(complaints, []);

  await context.test("only the library's venues are called invented", async () => {
    assert.doesNotMatch(await page.locator('main').innerText(), /invented/);
    execFileSync(process.env.CHOKEPOINT, ['concentration', 'many-venues', '-o', 'page.html'], { cwd: folder, stdio: 'ignore' });
    await page.reload();
    assert.match(await page.locator('main').innerText(), /twenty invented venues/i);
  });
});
