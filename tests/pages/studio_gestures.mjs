// A law: after any gesture of the studio, a file of the library is valid and keeps its comments, and undo restores its bytes.
// The gestures go through the page's own designer and editor state, without a browser. A question about a mistake is declined.
// $CHOKEPOINT_SEEDS chooses other draws, such as 2..20.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { after, test } from 'node:test';
import { load_together, require_from_pages } from './load.mjs';
import { program, serve } from './studio_program.mjs';

const SEEDS = process.env.CHOKEPOINT_SEEDS ?? (process.env.CHOKEPOINT_FURTHER ? '2..20' : '1');
const [FIRST_SEED, LAST_SEED = FIRST_SEED] = SEEDS.split('..').map(Number);
const GESTURES_A_FILE = 5;

const page = await load_together([
  ...['designer', 'design_edits', 'fields', 'members', 'parts', 'references', 'editor/gesture', 'schema/guide', 'yaml/tree'].map((name) => `export * from './studio/${name}.ts'`),
  "export { EditorState, Transaction } from '@codemirror/state'",
  "export { redo, undo } from '@codemirror/commands'",
]);
const { Lexer } = require_from_pages('yaml');
const scenarios = join(import.meta.dirname, '../../scenarios');
const guide = new page.Guide(JSON.parse(readFileSync(join(scenarios, 'schema/scenario.schema.json'), 'utf8')));
const files = globSync(join(scenarios, 'library/{.,designs,examples,incidents}/*.yaml')).sort();

const folder = mkdtempSync(join(tmpdir(), 'chokepoint-gestures-'));
const server = await serve('new.yaml', folder);
after(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});
const fetch_address = fetch;
globalThis.fetch = (path, options) => fetch_address(new URL(path, server.address), options);
globalThis.document = { querySelector: () => null };

/** The gestures that the design offers, each as the function that writes it. */
function gestures(text, variant, pick) {
  const [zones, components, journeys, users] = ['places', 'components', 'capabilities', 'users'].map((section) => page.names_in(text, variant, section));
  const [zone, component, journey] = [zones, components, journeys].map(pick);
  const part = pick([['places', zone], ['components', component], ['components', component], ['capabilities', journey]].filter(([, name]) => name).map(([section, name]) => ({ section, name })));
  const callee = component && pick(page.keys_at(page.parse(text), ['components', component, 'needs']));
  const places = component ? page.written_places(page.parse(text), variant, component) : [];
  const field = (section, name, choices) => name && ((draft) => {
    const [key, value] = pick(choices);
    const written = page.with_field(draft, [section, name, ...key.split('.')], value);
    assert.equal(page.written_field({ ...draft, text: written }, [section, name, ...key.split('.')]), value, `${name}.${key}`);
    return written;
  });
  return Object.entries({
    'add a zone': (draft) => page.with_part(draft, 'zone', 'New Zone', ''),
    'add a component': (draft) => page.with_part(draft, pick(['service', 'database', 'cache', 'queue', 'multisig']), '', zone ?? ''),
    'add a journey': component && ((draft) => page.with_part(draft, 'capability', 'visit', component)),
    'add users': journey && ((draft) => page.with_users(draft, journey, '5/s')),
    'add a call': component && ((draft) => page.with_call(draft, pick([component, `capability ${journey}`].slice(0, journey ? 2 : 1)), pick(components.filter((one) => one !== component)) ?? component)),
    'remove a call': callee && ((draft) => page.without_call(draft, guide, { section: 'components', name: component }, callee)),
    break: part && part.section !== 'capabilities' && ((draft) => page.with_fault(draft, part.name, 'down', guide.units('duration'))),
    'move a replica': places.length > 0 && zone && ((draft) => page.with_moved_replica(draft, component, places, pick(places), zone)),
    'set up a component': field('components', component, [['replicas', '7'], ['timeout', '3s'], ['timeout', ''], ['price.per_year', '9kUSD'], ['price.per_year', ''], ['standby.in', zone ?? '']]),
    'set up a journey': field('capabilities', journey, [['value', '2USD'], ['value', ''], ['slo.target', '99.5%'], ['slo.target', ''], ['slo.rto', '10min']]),
    'set up users': field('users', pick(users), [['rate', '3/s']]),
    rename: part && ((draft) => page.renamed(draft, guide, part, 'Other Name')),
    delete: part && ((draft) => page.deleted(draft, guide, part)),
  }).filter(([, write]) => write);
}

function open(text) {
  const view = {
    state: page.EditorState.create({ doc: text, extensions: [page.gesture_history, page.touched_text] }),
    dispatch: (change) => { view.state = (change instanceof page.Transaction ? change : view.state.update(change)).state; },
  };
  const studio = { variant: { value: '' }, run: {}, trouble: {}, choose: (variant) => { studio.variant.value = variant; } };
  return { view, studio, designer: new page.Designer(studio, view), text: () => view.state.doc.toString() };
}

function comments_in(text) {
  const comments = [];
  let offset = 0;
  for (const token of new Lexer().lex(text)) {
    if (token.startsWith('#')) comments.push({ comment: token, offset });
    if (text.startsWith(token, offset)) offset += token.length;
  }
  return comments;
}

/** A comment goes only with the value before it. */
function assert_comments_stay(before, after, about) {
  const values = [...page.scalars(page.parse(before).contents)];
  const kept = comments_in(after).map(({ comment }) => comment);
  for (const { comment, offset } of comments_in(before).filter((one) => !kept.includes(one.comment))) {
    const { path } = values.findLast(({ node }) => node.range[0] < offset);
    const [old, now] = [before, after].map((text) => page.value_at(page.parse(text), path));
    const is_gone = now === undefined || now.value === null || (typeof path.at(-1) === 'number' && old.value !== now.value);
    assert.ok(is_gone, `${about} loses ${comment}`);
  }
}

const outside_variants = (text) => ({ ...page.parse(text).toJS(), variants: undefined });

for (let seed = FIRST_SEED; seed <= LAST_SEED; ++seed) {
  test(`gestures of seed ${seed} leave the library's files valid and commented, and can be undone`, async (context) => {
    let state = seed * 7919;
    const pick = (choices) => choices[(state = (state * 48271) % 2147483647) % choices.length];
    const results = [];
    let tried = 0;
    for (const file of files) {
      const { view, studio, designer, text } = open(readFileSync(file, 'utf8'));
      designer.question.subscribe((question) => {
        const mistake = question?.rows.find(([label]) => label === 'mistake');
        if (mistake) context.diagnostic(`${basename(file)} asks: ${mistake[1]}`);
        question?.answer(!mistake);
      });
      for (let step = 0; step < GESTURES_A_FILE; ++step, ++tried) {
        const before = text();
        studio.variant.value = pick(['', '', '', pick(page.keys_at(page.parse(before), ['variants'])) ?? '']);
        designer.makes_variant.value = pick([false, false, false, true]);
        const [name, write] = pick(gestures(before, studio.variant.value, pick));
        const spares_base = name !== 'rename' && (designer.makes_variant.value || studio.variant.value !== '');
        const about = `${basename(file)}, step ${step} (${name})`;
        studio.trouble.value = '';
        if (!(await designer.edit({ name: name === 'rename' ? undefined : name, is_deletion: name === 'delete', write }))) {
          assert.match(studio.trouble.value, /^(|Move .* first\.|The stack .*)$/, about);
          assert.equal(text(), before, about);
          continue;
        }
        const changed = text();
        assert_comments_stay(before, changed, about);
        if (spares_base) assert.deepEqual(outside_variants(changed), outside_variants(before), about);
        page.undo(view);
        assert.equal(text(), before, about);
        page.redo(view);
        assert.equal(text(), changed, about);
        results.push(join(folder, `${seed}-${step}-${basename(file)}`));
        writeFileSync(results.at(-1), changed);
      }
    }
    const { mistakes } = JSON.parse(spawnSync(program, ['check', '--json', ...results], { encoding: 'utf8', maxBuffer: Infinity }).stdout);
    assert.deepEqual(mistakes.filter(({ is_remark }) => !is_remark), []);
    assert.ok(results.length > tried * 2 / 3, `only ${results.length} of ${tried} gestures changed a file`);
  });
}
