// The switches of a report in a real browser. CHOKEPOINT is the path of the program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { has_browser, has_no_sideways_scrolling, is_accessible, launch, open } from './browser.mjs';
import { captions_of } from './picture.mjs';

const folder = mkdtempSync(join(tmpdir(), 'chokepoint-switches-'));
const options = { skip: (!has_browser && 'Chromium is missing') || (!process.env.CHOKEPOINT && 'CHOKEPOINT names no program') };
let browser;
let may;

function report(name, ...inputs) {
  const file = join(folder, `${name}.html`);
  execFileSync(process.env.CHOKEPOINT, ['report', ...inputs, '-o', file], { stdio: 'ignore' });
  return pathToFileURL(file);
}

before(async () => {
  if (options.skip) return;
  may = report('may', 'may-2026');
  browser = await launch();
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const shows = (page, text) => page.locator('.result', { hasText: text }).waitFor();
const toggle = (page, name) => page.getByRole('switch', { name });

test('the page of an incident opens with its story, and has neither review nor verdict', options, async () => {
  const { page, complaints } = await open(browser, may.href);
  assert.match(await page.locator('h1').innerText(), /stops Coinbase\.\s+Trading is down for 8 h 1 min\./);
  assert.match(await captions_of(page), /23:48[^\n]+Trading stops.*01:29[^\n]+The matching engine has no quorum.*Trading is back at 07:49/s);
  assert.match(await page.locator('.notes').innerText(), /gains little.*three zones would give no outage instead of 7 h 51 min\. But the replay then misses/s);
  assert.doesNotMatch(await page.locator('main').innerText(), /Verdict|Findings of|What is weakest|default recovery/);
  assert.match(await page.locator('.account-about').innerText(), /^This is a simulation/);
  assert.equal(await page.locator('.sources a[href*="coinbase.com"]').count(), 1);
  assert.doesNotMatch(await page.locator('main').innerText(), /requests fail/);
  const { stories } = JSON.parse(await page.locator('#report').textContent());
  assert.ok(JSON.stringify(stories).length < 50_000, 'the combinations add little to the page');
  assert.deepEqual(complaints, []);
  await page.close();
});

test("the README's picture has the words and figures of the page", options, async () => {
  const { page } = await open(browser, may.href);
  const pictured = readFileSync(new URL('../../docs/pictures/may-2026.txt', import.meta.url), 'utf8');
  const now = await captions_of(page);
  const letters = (text) => text.replace(/\s/g, '');
  assert.equal(letters(now), letters(pictured), `docs/pictures/may-2026.png is stale; run ./dev renew. The page now says:\n${now}`);
  await page.close();
});

test('each combination has an address, which the keyboard, the back button and a reload follow', options, async () => {
  const { page } = await open(browser, may.href);
  await toggle(page, 'standby').press('Space');
  await shows(page, '7 h 51 min');
  assert.match(await page.locator('h1').innerText(), /With your changes: Trading is down for 7 h 51 min/);
  assert.match(await page.locator('.gain').innerText(), /less; without remedies it is 8 h 1 min\. Trading still waits for Kafka\./);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await shows(page, /1 h 3\d min/);
  assert.equal(page.url(), `${may.href}#standby+log`);
  assert.match(await captions_of(page), /01:29[^\n]+Trading stops/);
  await page.reload();
  await shows(page, /1 h 3\d min/);
  await page.goBack();
  await shows(page, '7 h 51 min');
  assert.equal(await toggle(page, 'self-repairing').isChecked(), false);
  await page.goBack();
  await shows(page, '8 h 1 min');
  await page.goForward();
  await toggle(page, 'standby').uncheck();
  assert.equal(page.url(), may.href);
  await page.close();
});

test('the switches are on the first screen, each changes the map in place, and a link keeps its time and what it follows', options, async () => {
  for (const width of [1280, 390]) {
    const { page } = await open(browser, may.href, { width });
    const stage = page.locator('.account .stage');
    const trade = stage.locator('[data-id="capability trade"]');
    const states = () => trade.evaluateAll((all) => all.map(({ dataset }) => dataset.state));
    // A phone has the map below the switches.
    for (const part of ['.phases', '.stage-aside', ...(width > 390 ? ['[data-id=matching-engine]'] : [])]) {
      const { y, height } = await stage.locator(part).boundingBox();
      assert.ok(y + height < 844, part);
    }
    await stage.getByRole('slider').fill('70');
    const position = await trade.getAttribute('style');
    assert.deepEqual(await states(), ['down']);
    await toggle(page, 'self-repairing').check();
    assert.deepEqual([await states(), await trade.getAttribute('style')], [['up'], position]);
    await stage.getByLabel('Side by side').check();
    await stage.getByTitle('Follow viewing balances').click();
    await page.waitForURL(/t=\d/);
    await page.reload();
    assert.equal(await stage.locator('.is-followed .bar-name').innerText(), 'viewing balances');
    assert.deepEqual(await states(), ['down', 'up']);
    await page.close();
  }
});

test('a pressed switch stays under the pointer, also on a page that opens with it on', options, async () => {
  for (const [width, fragment] of [[1280, '#zones'], [390, '']]) {
    const { page } = await open(browser, may.href + fragment, { width });
    for (const name of ['An engine in three zones', 'Drop the assumption']) {
      const one = toggle(page, name);
      await one.scrollIntoViewIfNeeded();
      const [box, was_on] = [await one.boundingBox(), await one.isChecked()];
      for (const is_on of [!was_on, was_on]) {
        await page.mouse.click(box.x + 10, box.y + 10);
        await page.evaluate(() => new Promise(requestAnimationFrame));
        assert.equal(await one.isChecked(), is_on);
        assert.ok(Math.abs((await one.boundingBox()).y - box.y) < 1, `${name} at ${width}${fragment}`);
      }
    }
    if (width > 390) assert.equal(await page.evaluate(() => scrollY), 0);
    await page.close();
  }
});

test('without the guess, three zones give no outage, and the replay misses the halt', options, async () => {
  for (const [width, theme] of [[1440, 'light'], [390, 'dark']]) {
    const { page } = await open(browser, `${may.href}#no-guess+unknown+zones`, { width, theme });
    assert.match(await page.getByRole('status').first().innerText(), /Trading stays up\..*misses the published 28 minutes until the halt: 2 h 9 min instead of 23 min to 33 min/s);
    await has_no_sideways_scrolling(page);
    await is_accessible(page);
    await toggle(page, 'Drop the assumption').uncheck();
    await shows(page, '7 h 51 min');
    assert.equal(await page.locator('.misfit').count(), 0);
    await page.close();
  }
});

test('the page of many venues counts them on each bad day, and offers no other fault as a help', options, async () => {
  const url = report('venues', 'many-venues');
  for (const [width, theme] of [[1280, 'light'], [390, 'dark']]) {
    const { page, complaints } = await open(browser, url.href, { width, theme });
    assert.match(await page.locator('h1').innerText(), /7 of 20 venues stop\./);
    assert.match(await page.locator('.account-about').innerText(), /^This is a simulation\. In a market .* twenty invented venues/);
    assert.doesNotMatch(await page.locator('main').innerText(), /As it was|would have helped/);
    await toggle(page, 'A second cloud').check();
    await page.locator('.gain', { hasText: 'down for less than 1 min are not counted' }).waitFor();
    await toggle(page, 'A second cloud').uncheck();
    await toggle(page, 'A second RPC provider').check();
    await shows(page, '6 of 20 venues stop.');
    assert.match(await page.locator('.gain').innerText(), /4 directly, 2 through the stablecoin/);
    await toggle(page, 'A second CDN').check();
    await page.locator('.chosen-days li', { hasText: /largest CDN fails\s*0 of 20 venues stop\s*with a second CDN/ }).waitFor();
    await page.locator('.remedy-table td.helps button').first().click();
    assert.match(await page.locator('.remedy-table .again').innerText(), /run many-venues --variant front-end-hour\+cdn/);
    assert.match(await page.locator('.cell-stage .stage-title').innerText(), /second CDN/);
    const command = await page.locator('.remedy-table .again').boundingBox();
    assert.ok(command.y + command.height <= page.viewportSize().height + 1, 'the command is in view');
    assert.match(await page.locator('.remedy-table td.helps').first().innerText(), width < 760 ? /0 of 20 venues stop/ : /0 of 20\s*$/);
    assert.equal(await page.locator('.designs').isVisible(), false);
    await page.locator('.account-details > summary').click();
    const remedies = await page.locator('.designs tr:has(button)').filter({ hasNotText: 'other faults' }).locator('button').allInnerTexts();
    assert.deepEqual(remedies, ['base', 'independent-nodes', 'second-cloud', 'second-node-provider', 'second-region']);
    assert.doesNotMatch(await page.locator('.designs h2').innerText(), /-hour|second-front-end/);
    await has_no_sideways_scrolling(page);
    await is_accessible(page);
    assert.deepEqual(complaints, []);
    await page.close();
  }
});

test('more than six switches open the page, and show the best chosen one for each day', options, async () => {
  const file = join(folder, 'seven.yaml');
  const parts = [...'abcdefg'];
  const each = (value) => Object.fromEntries(parts.map((name, i) => [name, value(name, i)]));
  writeFileSync(file, JSON.stringify({
    scenario: 'seven',
    components: { web: { needs: parts }, ...each(() => ({ startup: '0s' })) },
    capabilities: { buy: 'web' },
    faults: { first: { title: 'a fails', at: '1h', for: '1h', down: 'a' }, second: { title: 'b fails', at: '25h', for: '1h', down: 'b' } },
    switches: each((name) => ({ title: `no need for ${name}`, change: { components: { web: { needs: { [name]: { optional: true } } } } } })),
  }));
  const { page, complaints } = await open(browser, `${report('seven', file).href}#b+c`);
  assert.match(await page.locator('h1').innerText(), /buy is down for 2 h/);
  assert.match(await page.locator('.outcome').innerText(), /A fails\s+buy is down for 1 h\s+B fails\s+buy stays up\s+with no need for b.*--variant base\+b\+c/s);

  await toggle(page, 'no need for b').uncheck();
  const stage = page.locator('.account .stage').first();
  await stage.getByRole('slider').fill('200');
  await page.waitForURL(/t=\d/);
  await stage.getByLabel('Bad day').selectOption({ label: 'B fails' });
  await stage.getByText('B fails, with').or(stage.getByText('B fails, without')).waitFor();
  assert.equal(await stage.locator('[data-id="capability buy"]').getAttribute('data-state'), 'down', 'another day opens on its own outage');

  await page.locator('.remedy-table td.helps button').first().click();
  const title = await page.locator('.cell-stage .stage-title').innerText();
  await page.reload();
  assert.equal(await page.locator('.cell-stage .stage-title').innerText(), title);
  assert.deepEqual(complaints, []);
  await page.close();
});

test('on a phone, two phases do not overlap, and a later phase of a fault has no raw name', options, async () => {
  const file = join(folder, 'phases.yaml');
  writeFileSync(file, JSON.stringify({
    scenario: 'phases',
    incident: true,
    components: { web: { needs: ['db', 'cache'] }, db: { startup: '0s' }, cache: { startup: '0s' } },
    capabilities: { buy: 'web' },
    faults: { 'rack-lost': { at: '5min', for: '20min', down: 'db' }, 'rack-lost-2': { at: '25min', for: '1h', down: 'cache' } },
  }));
  const { page } = await open(browser, report('phases', file).href, { width: 390 });
  const boxes = await Promise.all((await page.locator('.phases').first().getByRole('button').all()).map((one) => one.boundingBox()));
  assert.equal(boxes.length, 2);
  assert.ok(boxes[0].y + boxes[0].height <= boxes[1].y);
  assert.deepEqual((await page.locator('.bar-name').allInnerTexts()).slice(0, 2), ['fault: rack lost', 'fault: rack lost, phase 2']);
  await page.close();
});

test('a review without variants opens with the switches, and its account follows them', options, async () => {
  const file = join(folder, 'reviewed.yaml');
  writeFileSync(file, JSON.stringify({
    scenario: 'reviewed',
    places: ['a', 'b'],
    components: { db: { type: 'database', in: 'a' } },
    capabilities: { buy: 'db' },
    faults: { lost: { at: '5min', for: '1h', down: 'a' } },
    switches: { spare: { title: 'a standby', change: { components: { db: { standby: { in: 'b', takes: '5min' } } } } } },
  }));
  const { page, complaints } = await open(browser, report('reviewed', file).href);
  assert.equal(await page.locator('.stage', { hasText: 'What would help?' }).count(), 1);
  assert.match(await page.locator('.review .stage').first().innerText(), /^buy is down for 1 h.*What would help\?.*A standby\s+5 min/s);
  await toggle(page, 'standby').check();
  await shows(page, /down for 5 min/);
  assert.deepEqual(complaints, []);
  await page.close();
});

test('any scenario can have switches beside its review, and its titles stay text', options, async () => {
  const title = '<img src=x> </script>';
  const files = ['one', 'two'].map((scenario) => {
    const file = join(folder, `${scenario}.yaml`);
    writeFileSync(file, JSON.stringify({
      scenario,
      components: { web: { needs: 'db' }, db: {} },
      capabilities: { buy: 'web' },
      faults: { lost: { at: '5min', for: '5min', down: 'db' } },
      switches: { alone: { title, change: { components: { web: { needs: { db: null } } } } } },
    }));
    return file;
  });
  const url = report('own', ...files);
  const { page, complaints } = await open(browser, url.href);
  await toggle(page, title).last().check();
  assert.equal(page.url(), `${url.href}#two/alone`);
  await shows(page, 'buy stays up.');
  assert.match(await page.locator('.result').first().innerText(), /^buy is down for/);
  assert.ok((await page.locator('.review').count()) >= 2);
  assert.deepEqual(complaints, []);
  await page.close();
});
