// Numbers in the text are moved step by step, in their unit and within their range.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { load } from './load.mjs';

const { Guide } = await load('studio/schema/guide.ts');
const { handles_in } = await load('studio/editor/numbers.ts');
const { quantity } = await load('text/numbers.ts');
const { nudged, number_of, numbers_in, scaled, written_duration } = await load('studio/schema/quantity.ts');

const schema = new URL('../../scenarios/schema/scenario.schema.json', import.meta.url);
const guide = new Guide(JSON.parse(readFileSync(schema, 'utf8')));

function moved(path, text, steps) {
  const range = guide.range_at(path);
  return nudged(text, steps, range, guide.units(range.unit));
}

const replicas = ['components', 'web', 'replicas'];
const at = ['faults', 'crash', 'at'];
const timeout = ['components', 'web', 'timeout'];
const share = ['faults', 'crash', 'share'];
const heating = ['places', 'hall', 'cooling', 'heating'];

for (const [path, text, steps, expected] of [
  [replicas, '3', 2, '5'],
  [replicas, '3', -9, '1'],
  [at, '28min', 3, '31min'],
  [at, '5min', -9, '0min'],
  [at, '5h51m', 2, '6h10m'],
  [timeout, '5s', -9, '1s'],
  [share, '70%', 90, '100%'],
  [heating, '0.75degC/min', 1, '0.76degC/min'],
  [['users', 'all', 'rate'], '1200/s', 1, '1300/s'],
  [['capabilities', 'buy', 'value'], '367USD', 1, '380USD'],
  [['capabilities', 'buy', 'value'], '100,000 USD', 1, '110000 USD'],
  [['users', 'all', 'rate'], '10k/s', 1, '11k/s'],
  [at, '1 min 30 s', 1, '1m31s'],
  [at, '1,5 s', 1, '1,5 s'],
  [replicas, '3', 0, '3'],
]) {
  test(`${text} moved by ${steps} is ${expected}`, () => assert.equal(moved(path, text, steps), expected));
}

test('there and back again gives the same number', () => {
  for (const text of ['9', '10', '95', '100']) assert.equal(moved(replicas, moved(replicas, text, 3), -3), text);
});

test('durations are written as people write them', () => {
  assert.deepEqual([0, 90, 1680, 21060, 86400].map(written_duration), ['0s', '1m30s', '28min', '5h51m', '1d']);
});

test('values for a dial have two digits that count', () => {
  const range = guide.range_at(heating);
  assert.equal(scaled('0.75degC/min', 0.5, range, guide.units(range.unit)), '0.38degC/min');
  const duration = guide.range_at(at);
  assert.equal(scaled('90min', 2, duration, guide.units('duration')), '3h');
});

test('a dial scales each end of a range', () => {
  const twice = (text) => scaled(text, 2, guide.range_at(timeout), guide.units('duration'));
  assert.equal(twice('1s-5s'), '2s-10s');
  assert.equal(twice('1 to 45s'), '1 to 45s');
  assert.deepEqual(['1s..20s', '1s..never', '..5s', 'at least 4s', 'between 1s and 20s'].map(twice), ['2s..40s', '2s..never', '..10s', 'at least 8s', 'between 2s and 40s']);
});

test('the ends of a range in words are handles', () => {
  const text = `components:
  web: {capacity: at least 100/s, timeout: "between 1s and 30s", startup: at most 5min, title: at least 3 shops}
`;
  assert.deepEqual(handles_in(text, guide).map(({ from, to }) => text.slice(from, to)), ['100/s', '1s', '30s', '5min']);
});

test('only numbers with a meaning are handles', () => {
  const text = `scenario: shop-2
start: 2026-05-07T23:20:00Z
components:
  web: {replicas: 3..12, takes: 5ms, in: 5} # 7 of 9
  db: {replicas: "4"}
expect: {fast: {outage: buy, is: ..5min}}
`;
  const numbers = handles_in(text, guide).map(({ from, to }) => text.slice(from, to));
  assert.deepEqual(numbers, ['3', '12', '5ms', '4', '5min']);
});

test('what the pages print is read back, and fits the schema', () => {
  let state = 1;
  const draw = () => 10 ** (-3 + (17 * (state = (state * 48271) % 2147483647)) / 2147483647);
  const fields = {
    duration: timeout, rate: ['users', 'all', 'rate'], ratio: share, money: ['capabilities', 'buy', 'value'], bytes: ['components', 'web', 'data'],
    bandwidth: ['places', 'hall', 'bandwidth'], temperature_rate: heating,
  };
  for (const [kind, path] of Object.entries(fields)) {
    const fits = (text) => guide.forms_at(path).some(({ pattern }) => pattern && new RegExp(pattern, 'u').test(text));
    for (let i = 0; i < 300; ++i) {
      const value = draw();
      const text = quantity(value, `UNIT_${kind.toUpperCase()}`, 'EUR');
      const read = number_of(text, guide.units(guide.range_at(path).unit));
      assert.ok(Math.abs(read - value) <= 0.05 * value + 0.005, `${text} is read as ${read}`);
      assert.ok(fits(text), text);
      for (const range of [`${text}..${text}`, `between ${text} and ${text}`]) assert.deepEqual(numbers_in(range).map((end) => end.text), [text, text]);
    }
  }
});

test('typed quantities have the value that the loader gives them', () => {
  for (const [kind, text, value] of [
    ['duration', '6mo', 15778800], ['duration', '3 days', 259200], ['rate', '120 per minute', 2], ['rate', '10k/s', 1e4],
    ['money', '8000USD/month', 96000], ['money', '$1.5M', 1.5e6], ['money', '5 MXN', 5], ['duration', '1,500 s', undefined],
  ]) assert.equal(number_of(text, guide.units(kind)), value, text);
});
