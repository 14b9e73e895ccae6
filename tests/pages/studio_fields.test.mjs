// The forms read and write fields, whether the file has them in their short or their long form.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './load.mjs';

const { with_field, written_field } = await load('studio/fields.ts');
const { is_blank } = await load('studio/parts.ts');

const cases = [
  ['buy: web # why', 'value', '5USD', 'buy: {needs: web, value: 5USD} # why'],
  ['buy: [web, db]', 'slo.target', '99%', 'buy: {needs: [web, db], slo: {target: 99%}}'],
  ['buy: {slo: 99%}', 'slo.target', '99.9%', 'buy: {slo: 99.9%}'],
  ['buy: {slo: 99%}', 'slo.rto', '5min', 'buy: {slo: {target: 99%, rto: 5min}}'],
  ['buy: {slo: {target: 99%, rto: 5min}}', 'slo.rto', '', 'buy: {slo: {target: 99%}}'],
  ['buy: {needs: web, slo: 99%}', 'slo.target', '', 'buy: {needs: web}'],
  ['buy: {slo: 99%}', 'slo.rto', '', 'buy: {slo: 99%}'],
  ['buy: {}', 'value', '1,000USD', 'buy: {value: "1,000USD"}'],
];

for (const [before, field, value, after] of cases) {
  test(`${field}=${value} in ${before}`, () => {
    const [path, text] = [['capabilities', 'buy', ...field.split('.')], `capabilities:\n  ${before}\n`];
    const changed = with_field({ text, variant: '' }, path, value);
    assert.equal(changed, `capabilities:\n  ${after}\n`);
    assert.equal(written_field({ text: changed, variant: '' }, path), value);
  });
}

test('a variant shows a short form of the base, and takes it away with a null', () => {
  const [draft, path] = [{ text: 'components: {db: {price: 9kUSD}}\n', variant: 'free' }, ['components', 'db', 'price', 'per_year']];
  assert.equal(written_field(draft, path), '9kUSD');
  const text = with_field(draft, path, '');
  assert.equal(text, `${draft.text}variants: {free: {components: {db: {price: null}}}}\n`);
  assert.equal(written_field({ ...draft, text }, path), '');
});

test('a file is blank until it has more than a name and zones, or a mistake', () => {
  const texts = ['', 'scenario: a\n', 'scenario: a\nplaces: [b]\n', 'scenario: a\ncomponent: {}\n', 'scenario: [a\n', 'notes'];
  assert.deepEqual(texts.map(is_blank), [true, true, true, false, false, false]);
});
