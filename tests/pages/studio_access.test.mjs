// Only the page of the studio may ask it for something. Requests are written by hand, as no browser would let us.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { program, serve } from './studio_program.mjs';

const skip = program ? false : 'the program is not built';
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-studio-'));
const file = join(folder, 'first.yaml');
let studio;
let port;
let token;

before(async () => {
  if (skip) return;
  copyFileSync(fileURLToPath(new URL('../../scenarios/library/examples/first.yaml', import.meta.url)), file);
  studio = await serve(file);
  port = Number(new URL(studio.address).port);
  token = /name="token" content="(\w+)"/.exec(await (await fetch(studio.address)).text())[1];
});

after(() => {
  studio?.stop();
  rmSync(folder, { recursive: true });
});

/** Sends bytes and returns the status of every answer that comes within a moment after the first one. */
function send(text) {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1');
    let received = '';
    socket.setEncoding('utf8');
    socket.on('error', reject);
    socket.on('data', (data) => {
      if (received === '') setTimeout(() => socket.destroy(), 500);
      received += data;
    });
    socket.on('close', () => resolve([...received.matchAll(/^HTTP\/1\.1 (\d+)/gm)].map((found) => Number(found[1]))));
    socket.write(text);
  });
}

const question = () => JSON.stringify({ text: readFileSync(file, 'utf8'), seed: '1' });

function request(method, path, headers = {}, body = '') {
  const all = { Host: `127.0.0.1:${port}`, 'Content-Length': Buffer.byteLength(body), ...headers };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
  return `${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n${body}`;
}

const run = (headers) => request('POST', '/api/run', headers, question());

test('answers its own page', { skip }, async () => {
  assert.deepEqual(await send(run({ 'X-Chokepoint-Token': token, Origin: `http://127.0.0.1:${port}` })), [200]);
});

test('refuses a question without the token', { skip }, async () => {
  assert.deepEqual(await send(run({})), [403]);
  assert.deepEqual(await send(run({ 'X-Chokepoint-Token': '0'.repeat(32) })), [403]);
});

test('refuses the page of another origin, also on this machine', { skip }, async () => {
  for (const origin of ['http://evil.example', `http://127.0.0.1:${port + 1}`, `http://127.0.0.1:${port}.evil.example`, 'null']) {
    assert.deepEqual(await send(run({ 'X-Chokepoint-Token': token, Origin: origin })), [403], origin);
  }
  assert.deepEqual(await send(request('GET', '/', { 'Sec-Fetch-Site': 'cross-site' })), [403]);
});

test('refuses a host name that somebody has pointed here', { skip }, async () => {
  for (const path of ['/', '/api/file', '/api/schema']) {
    assert.deepEqual(await send(request('GET', path, { Host: `evil.example:${port}` })), [403], path);
  }
  assert.deepEqual(await send(run({ 'X-Chokepoint-Token': token, Host: `evil.example:${port}` })), [403]);
});

test('takes no request out of the body of a refused one', { skip }, async () => {
  const hidden = run({ 'X-Chokepoint-Token': token });
  for (const headers of [{}, { Host: `evil.example:${port}` }, { Origin: 'http://evil.example' }]) {
    assert.deepEqual(await send(request('POST', '/api/run', headers, hidden)), [403]);
    assert.deepEqual(await send(request('POST', '/nowhere', headers, hidden)), [404]);
  }
});

test('saves nothing for anybody else', { skip }, async () => {
  const before_it = readFileSync(file, 'utf8');
  const text = JSON.stringify({ name: 'first.yaml', text: 'gone', sha256: '' });
  assert.deepEqual(await send(request('POST', '/api/file', {}, text)), [403]);
  assert.deepEqual(await send(request('POST', '/api/file', { 'X-Chokepoint-Token': token }, text)), [409]);
  const of_another_file = JSON.stringify({ name: 'other.yaml', text: 'gone', sha256: createHash('sha256').update(before_it).digest('hex') });
  assert.deepEqual(await send(request('POST', '/api/file', { 'X-Chokepoint-Token': token }, of_another_file)), [403]);
  assert.equal(readFileSync(file, 'utf8'), before_it);
});
