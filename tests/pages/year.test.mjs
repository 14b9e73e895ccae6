// A year: what the page of a risk register opens with.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './load.mjs';

const { examples_in } = await load('records/year.ts');

test('a run is an example when it only has faults that were chosen for it', () => {
  const run = (overrides, faults) => ({ overrides, design: { faults } });
  const chosen = ['faults.crash.every=null', 'faults.crash.at=10min'];
  assert.deepEqual(examples_in([run(chosen, { crash: { at: 600 }, fire: { every: 1e8 } })]), ['crash']);
  assert.deepEqual(examples_in([run(chosen, { crash: { at: 600 }, fire: { at: 5 } })]), []);
  assert.deepEqual(examples_in([run([], { crash: { at: 600 } })]), []);
  assert.deepEqual(examples_in([]), []);
});
