// A law: in every incident of the library, with any switches on, each caption agrees with the records that it speaks of.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { load_together } from './load.mjs';

const { contrast_of, frame_at, index_page, outside_of, read_report, timeline_of, unpack } = await load_together(
  ['map/captions.ts', 'map/frame.ts', 'map/timeline.ts', 'records/playbacks.ts', 'site/main.tsx'].map((module) => `export * from './${module}'`),
);
const options = { skip: !process.env.CHOKEPOINT && 'CHOKEPOINT names no program' };
const library = fileURLToPath(new URL('../../scenarios/library/incidents/', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'chokepoint-captions-'));
/** The clock of a page shows minutes. */
const MINUTE_S = 60;
const UNITS_S = { ms: 0.001, s: 1, min: 60, h: 3600, d: 86400 };
const LENGTH = String.raw`(?:[\d.]+ (?:ms|s|min|h|d)\b ?)+`;
const incidents = [];

before(() => {
  for (const name of options.skip ? [] : readdirSync(library)) {
    const file = join(folder, 'report.html');
    execFileSync(process.env.CHOKEPOINT, ['report', join(library, name), '--variant', 'base', '-o', file], { stdio: 'ignore' });
    const { runs, stories: [story], playbacks } = read_report(/id="report">(.*?)<\/script>/s.exec(readFileSync(file, 'utf8'))[1]);
    incidents.push({ href: name, record: runs[0], story, runs: story.combinations.map(({ reproduce }) => timeline_of(unpack(playbacks[reproduce]))) });
  }
});

after(() => rmSync(folder, { recursive: true }));

const incident = (name) => incidents.find(({ href }) => href.startsWith(name));

/** `bits` are the named switches. */
function combination(name, ...switches) {
  const { story, runs } = incident(name);
  const bits = switches.reduce((sum, one) => sum | (1 << story.switches.findIndex((other) => other.name === one)), 0);
  return { ...story.combinations[bits], base: runs[0], run: runs[bits] };
}

/** The seconds of "1 h 5 min", and how far they may be rounded. */
function seconds_of(text = '') {
  const parts = [...text.matchAll(/([\d.]+) (\w+)/g)];
  return [parts.reduce((sum, [, count, unit]) => sum + count * UNITS_S[unit], 0), UNITS_S[parts.at(-1)?.[2]] ?? 0];
}

/** Joins those that touch. */
function spells_of(intervals) {
  const spells = [];
  for (const { from_s, to_s } of intervals.filter((one) => one.to_s > one.from_s)) {
    if (spells.at(-1)?.to_s === from_s) spells.at(-1).to_s = to_s;
    else spells.push({ from_s, to_s });
  }
  return spells;
}

const outages_of = (run, name) => spells_of(run.history('capability', name).filter(({ state }) => state === 'down'));
const harm_of = (run, name) => spells_of(run.parts.get(name)?.spans ?? []);
const total_s = (spells) => spells.reduce((sum, { from_s, to_s }) => sum + to_s - from_s, 0);
const overlap = (a, b) => a.from_s < b.to_s && b.from_s < a.to_s;

function is_at(time_s, phase, delay) {
  const [delay_s, rounding_s] = seconds_of(delay);
  return Math.abs(time_s - phase.from_s - delay_s) <= Math.max(MINUTE_S, rounding_s);
}

/** `check` returns how many claims it has tested. */
function in_each_phase(check) {
  let claims = 0;
  for (const { story, runs } of incidents) {
    runs.forEach((run, bits) => {
      for (const line of run.course.storylines) {
        line.phases.forEach((phase, i) => {
          const where = `${story.combinations[bits].reproduce}, ${line.capability}, at ${phase.from_s} s: ${phase.event} ${phase.effect}`;
          claims += check({ run, capability: line.capability, phase, earlier: line.phases[i - 1], where });
        });
      }
    });
  }
  assert.ok(claims > 100, `only ${claims} claims`);
}

test('what "stops" begins an outage at the stated time', options, () => {
  in_each_phase(({ run, phase, where }) => {
    const claims = [...phase.effect.matchAll(new RegExp(`(?:^|\\. )([^.]+?) stops?(?: after (${LENGTH}))?[.,]`, 'g'))];
    for (const [, subjects, delay] of claims) {
      const named = run.course.parts.filter(({ scope, title }) => scope === 'capability' && subjects.toLowerCase().split(/ and |, /).includes(title.toLowerCase()));
      assert.ok(named.length > 0, where);
      for (const { subject } of named) assert.ok(outages_of(run, subject).some(({ from_s }) => is_at(from_s, phase, delay)), where);
    }
    return claims.length;
  });
});

test('what "works again" recovers at the stated time, and what "works" has no outage', options, () => {
  in_each_phase(({ run, capability, phase, earlier, where }) => {
    const claim = new RegExp(` works( again)?(?: after (${LENGTH}))?[.,]`).exec(phase.effect);
    if (!claim) return 0;
    const [, again, delay] = claim;
    if (again) assert.ok(harm_of(run, capability).some(({ to_s }) => is_at(to_s, phase, delay)), where);
    else if (earlier?.down_s > 0) assert.match(earlier.effect, /works again/, where);
    if (!delay) assert.ok(!outages_of(run, capability).some((one) => overlap(one, phase)), where);
    return 1;
  });
});

test('a step that is waited for is still to be done, and the harm lasts until then', options, () => {
  in_each_phase(({ run, capability, phase, where }) => {
    const [, name] = /until responders finish "(.*?)"/.exec(phase.effect) ?? [];
    if (!name) return 0;
    const steps = run.run.intervals.filter(({ scope, subject, to_s }) => scope === 'step' && subject.endsWith(`/${name.replaceAll(' ', '-')}`) && to_s > phase.from_s);
    const lasts_until = ({ to_s }, step) => to_s >= step.to_s - Math.max(MINUTE_S, (step.to_s - phase.from_s) / 10);
    assert.ok(harm_of(run, capability).some((harm) => overlap(harm, phase) && steps.some((step) => lasts_until(harm, step))), where);
    return 1;
  });
});

test('"Without the change" stands where the two records differ, then and in all', options, () => {
  let claims = 0;
  for (const { story, runs } of incidents) {
    const [base] = runs;
    const troubles = (run, id) => run.history('component', id).filter(({ state }) => state !== 'up');
    runs.forEach((run, bits) => {
      for (const { subject: id, spans } of base.course.parts.filter(({ scope }) => scope === 'component')) {
        for (const at_s of [0, base.run.horizon_s, ...spans.flatMap(({ from_s, to_s }) => [from_s, (from_s + to_s) / 2, to_s])]) {
          if (!contrast_of(id, base, run, at_s)) continue;
          const where = `${story.combinations[bits].reproduce}: ${id} at ${at_s} s`;
          assert.ok(base.state('component', id, at_s).state !== 'up' || base.gauge('stolen', id, at_s) > 0, where);
          assert.equal(run.gauge('stolen', id, at_s), 0, where);
          assert.notDeepEqual([troubles(run, id), run.peak('stolen', id)], [troubles(base, id), base.peak('stolen', id)], where);
          ++claims;
        }
      }
    });
  }
  assert.ok(claims > 100);
  const contrast = (id, at_s, ...names) => contrast_of(id, combination(...names).base, combination(...names).run, at_s);
  assert.equal(contrast('adapter', 600, 'kelp', 'monitor'), undefined);
  assert.equal(contrast('matching-engine', 29500, 'coinbase', 'standby'), undefined);
  assert.equal(contrast('adapter', 2200, 'kelp', 'verifier'), 'Without the change: robbed of 292 million USD.');
});

test('"no gain" means that no capability and no vault gains', options, () => {
  let claims = 0;
  for (const { story, runs } of incidents) {
    const guess_bits = story.switches.reduce((bits, { guess }, i) => (guess ? bits | (1 << i) : bits), 0);
    story.combinations.forEach(({ gain, amount, reproduce }, bits) => {
      const [before, run] = [runs[bits & guess_bits], runs[bits]];
      if (/ (less|fewer)$/.test(gain)) assert.ok(amount < story.combinations[bits & guess_bits].amount, reproduce);
      if (gain !== 'no gain') return;
      ++claims;
      for (const { subject } of before.course.parts) {
        assert.ok(run.peak('stolen', subject) >= 0.99 * before.peak('stolen', subject), `${reproduce}: ${subject}`);
        assert.ok(total_s(outages_of(run, subject)) >= 0.9 * total_s(outages_of(before, subject)) - MINUTE_S, `${reproduce}: ${subject}`);
      }
    });
  }
  assert.ok(claims >= 3);
  assert.match(combination('kelp', 'cap').benefits[0], /bad debt is 42 million USD instead of 189 million USD/);
});

test('a wait names the step that ends it, also if its cause stays out', options, () => {
  const words = (capability, ...names) => combination(...names).run.course.storylines.find((line) => line.capability === capability).phases.map(({ effect }) => effect).join(' ');
  assert.match(words('use-exchange', 'cloudflare', 'kill-switch'), /waits for the file of bot rules until responders finish "switch off"\.$/);
  assert.match(words('trade', 'dynamodb', 'region'), /It works again after 1 min \d+ s, without DynamoDB\./);
  assert.match(words('trade', 'dynamodb'), /failing until 1\d min after responders finish "restore record"/);
});

test('harm beyond the axis is named, and a standby that leads shows no votes', options, () => {
  const { base } = combination('dynamodb');
  const line = base.course.storylines.find(({ capability }) => capability === 'trade');
  assert.match(outside_of(base.parts.get('connect'), line), /^later: down for \d+ min/);
  assert.equal(outside_of(base.parts.get('trade'), line), undefined);
  const { detail, votes } = frame_at(combination('coinbase', 'standby').run, 12000).parts.get('matching-engine');
  assert.deepEqual([detail, votes], ['failed over', undefined]);
});

test("the site's index has the date, the result and the best switches of each page", options, () => {
  const [head, ...exhibits] = index_page(incidents, []).split('<article').map((html) => html.replace(/<\/?(?:span|b|em|strong|mark)\b[^>]*>/g, ''));
  assert.match(head, /6 outages, rebuilt from public reports.*ends with 1 invented case/s);
  assert.match(exhibits.at(-1), /Invented.*7 of 20 venues stop/s);
  for (const { href, story } of incidents) {
    const exhibit = exhibits.find((html) => html.includes(`href="${href}"`));
    const best = story.combinations[story.best_combination];
    assert.match(best.gain, / (less|fewer)$/);
    for (const text of [story.designs[0].result.text, best.title.slice(1), best.result.text]) assert.ok(exhibit.includes(text), `${href}: ${text}`);
  }
  assert.match(exhibits.join(), /1 Apr 2026.*drift.*21 Feb 2025.*bybit/s);
});
