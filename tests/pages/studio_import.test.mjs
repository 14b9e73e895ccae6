// Files that are dropped onto the studio become a scenario.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { has_browser, launch } from './browser.mjs';
import { program, serve } from './studio_program.mjs';

const skip = !has_browser ? 'no chromium' : !program ? 'chokepoint is not built' : false;
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-import-'));
const file = join(folder, 'shop.yaml');
const wait = { timeout: 30_000 };
let browser;
let studio;
let page;

before(async () => {
  if (skip) return;
  writeFileSync(file, 'scenario: shop\ncomponents: {web: {}}\ncapabilities: {browse: web}\nusers: {all: {rate: 5/s, uses: browse}}\n');
  [browser, studio] = await Promise.all([launch(), serve(file)]);
  page = await browser.newPage();
  await page.goto(studio.review);
  await page.waitForSelector('.picture', wait);
});

after(async () => {
  studio?.stop();
  await browser?.close();
  rmSync(folder, { recursive: true });
});

/** What a browser does when a person drops a file anywhere on the page. */
const drop = (name, text) =>
  page.evaluate(
    ([name, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Array.isArray(text) ? new Uint8Array(text) : text], name));
      const target = document.querySelector('.cm-content');
      for (const kind of ['dragover', 'drop']) {
        target.dispatchEvent(new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true }));
      }
    },
    [name, text],
  );

const text = () => page.evaluate(() => document.querySelector('.cm-content').innerText);

const COMPOSE = 'services: {front: {ports: ["80:80"], environment: {DB_URL: "postgres://orders:5432"}}, orders: {image: "postgres:15"}}';
const button = (name, on = page) => on.getByRole('button', { name, exact: true });

test('a design stays unless the user agrees to replace it', { skip }, async () => {
  const before = await text();
  for (const decline of [() => button('Keep my design').click(), () => page.keyboard.press('Escape'), () => page.keyboard.press('Enter')]) {
    await drop('compose.yaml', COMPOSE);
    const question = page.getByRole('dialog', { name: 'Replace this design with a draft from compose.yaml?' });
    await question.waitFor(wait);
    await decline();
    await page.locator('dialog').waitFor({ state: 'detached', ...wait });
    assert.equal(await text(), before);
  }
});

test('a dropped Compose file becomes a scenario, which undo takes away', { skip }, async () => {
  await drop('compose.yaml', COMPOSE);
  await button('Replace').click(wait);
  await page.locator('.cm-line', { hasText: 'type: database' }).waitFor(wait);
  await page.locator('.map-node[title=front]').waitFor(wait);
  assert.match(await text(), /needs: front/);
  await page.keyboard.press('Control+z');
  await page.locator('.cm-line', { hasText: 'browse' }).first().waitFor(wait);
});

test('a file of another kind is refused, and the text stays', { skip }, async () => {
  const before = await text();
  await drop('photo.json', '{"width": 3}');
  await page.locator('.notice', { hasText: 'photo.json: it contains nothing that can be imported' }).waitFor(wait);
  assert.equal(await text(), before);
});

test('a compressed file in UTF-16 is read', { skip }, async () => {
  await drop('calls.txt.gz', [...gzipSync(Buffer.from('\ufeffkiosk -> ledger', 'utf16le'))]);
  await button('Replace').click(wait);
  await page.locator('.cm-line', { hasText: 'kiosk' }).first().waitFor(wait);
});

async function open(name, context, directory = folder) {
  const own = await serve(name, directory);
  context.after(own.stop);
  const tab = await browser.newPage();
  await tab.goto(own.review);
  return tab;
}

test('a Compose file is imported, and its draft is saved in a new file', { skip }, async (context) => {
  writeFileSync(join(folder, 'compose.yml'), COMPOSE);
  const tab = await open('compose.yml', context);
  await tab.locator('.map-node[title=front]').first().waitFor(wait);
  await button('Save', tab).click();
  await button('Saved', tab).waitFor(wait);
  assert.equal(readFileSync(join(folder, 'compose.yml'), 'utf8'), COMPOSE);
  assert.match(readFileSync(join(folder, 'compose-draft.yaml'), 'utf8'), /needs: front/);
});

test('the draft of a folder gets no name that Docker would prefer to its compose.yml', { skip }, async (context) => {
  const project = join(folder, 'compose');
  mkdirSync(project);
  writeFileSync(join(project, 'compose.yml'), COMPOSE);
  const tab = await open('.', context, project);
  await button('Save', tab).click();
  await button('Saved', tab).waitFor(wait);
  assert.deepEqual(readdirSync(project).sort(), ['compose-draft.yaml', 'compose.yml']);
});

test('a start continues with the draft of its own files, not with one of the same name', { skip }, async () => {
  const directory = join(folder, 'two');
  const opened = async (name) => {
    const own = await serve(name, directory);
    const file = await (await fetch(`${own.address}api/file`)).json().finally(own.stop);
    writeFileSync(join(directory, file.name), file.text);
    return file.name;
  };
  for (const name of ['a', 'b']) {
    mkdirSync(join(directory, name), { recursive: true });
    writeFileSync(join(directory, name, 'compose.yml'), COMPOSE);
  }
  assert.equal(await opened('a/compose.yml'), 'compose-draft.yaml');
  assert.equal(await opened('b/compose.yml'), 'compose-draft-2.yaml');
  assert.equal(await opened(join(directory, 'b/compose.yml')), 'compose-draft-2.yaml');
});

test('a save replaces whatever the studio has saved, but no file of another kind', { skip }, async (context) => {
  const path = join(folder, 'new.yaml');
  const tab = await open('new.yaml', context);
  const save = async (text) => {
    await tab.locator('.cm-content').fill(text);
    await button('Save', tab).click();
  };
  for (const text of ['some notes', 'scenario: new']) {
    await save(text);
    await button('Saved', tab).waitFor(wait);
    assert.equal(readFileSync(path, 'utf8'), text);
  }
  writeFileSync(path, COMPOSE);
  await save('scenario: newer');
  await tab.locator('.notice', { hasText: 'new.yaml is not a scenario' }).waitFor(wait);
  assert.equal(await button('Save mine', tab).count(), 0);
  assert.equal(readFileSync(path, 'utf8'), COMPOSE);
});

test('files that are neither scenarios nor importable are not opened', { skip }, () => {
  const files = {
    'staging.yaml': 'deployment: staging\ncomponents: {web: {members: [{agent: a, process: web}]}}\n',
    'days.yaml': 'bad_days: ours\ndays: [{name: crash, phases: [{down: any service}]}]\n',
    'record.json': readFileSync(new URL('../e2e/played/small/port/record.json', import.meta.url)),
    'series.json': '{"scenario":"shop","variant":"","days":[],"stopped":""}',
    'cut.json': '{"scenario":"shop","variant":"","da',
    'api.yaml': 'openapi: 3.0.0\ninfo: {title: shop}\npaths: {}\ncomponents: {}\n',
    'people.yaml': 'users: [ana, ben]\n',
    'notes.txt': 'Ask the team: what happened?\n- nothing\n',
  };
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(folder, name), content);
    const done = spawnSync(program, ['studio', name], { cwd: folder, encoding: 'utf8', ...wait });
    assert.equal(done.status, 2, name);
    assert.match(done.stderr, /not a scenario/, name);
  }
});
