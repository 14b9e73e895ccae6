// What the live page says of a game day, and when it calls it "as predicted".
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './load.mjs';

const { story_of } = await load('live/story.ts');
const { Watch } = await load('live/watch.ts');
const { active_faults, in_words } = await load('live/faults.ts');

const injection = (id, agent) => ({
  id, agent, at_s: 15, duration_s: 30, cause: 'zone-a-dark', target: 'zone-a',
  fault: "duration: 60.000s\npacket_loss: {interface: 'uplink'}\n",
});

/** At pace 2x: trade is predicted to be down from 15 s to 45 s of the game day. */
function day({ at_s, down = [], is_up = true, state = 'RUNNING', step = 'INJECTED', reason = '' }) {
  const in_scenario = ({ from_s, to_s }) => ({ from_s: from_s * 2, to_s: to_s * 2, share: 1 });
  return {
    plan: {
      injections: [injection('001', 'a1'), injection('002', 'a2')],
      windows: [{ capability: 'trade', ...in_scenario({ from_s: 15, to_s: 45 }) }],
      work: [],
      objectives: [],
    },
    status: {
      id: 'x', state: `GAME_DAY_STATE_${state}`, reason, scenario: 'zone-loss', at_s, length_s: 90, pace: 2,
      capabilities: [{ capability: 'trade', is_up }],
      injections: ['001', '002'].map((id) => ({ id, step: `INJECTION_STEP_${step}` })),
    },
    record: { start: '2026-12-17T14:31:30Z' },
    comparison: { capabilities: [{ capability: 'trade', resolution_s: 1, measures: [], observed_down: down.map(in_scenario) }] },
  };
}

const live = { agents: [{ hello: { agent: 'a1', lease: 15 }, silent_s: 2 }] };
const says = (one) => {
  const { start, end, then } = story_of(live, [day(one)]);
  return `${start} ${end}. ${then}`;
};

test('a game day is as predicted while it is down when all runs are', () => {
  const text = says({ at_s: 30, is_up: false, down: [{ from_s: 15.4, to_s: 20 }] });
  assert.match(text, /^zone-loss is running: as predicted so far\. 2 faults active, all end by \d\d:\d\d:15\.$/);
});

test('an outage that the comparison lacks is not too short, and the page asks again', async () => {
  const lagging = { at_s: 30, is_up: false };
  assert.match(says(lagging), /as predicted so far/);
  assert.match(says({ at_s: 30 }), /not as predicted/);

  const replies = [day(lagging), day({ ...lagging, down: [{ from_s: 25, to_s: 30 }] })];
  const { status } = replies[0];
  const watch = new Watch({ live: async () => ({ game_days: [status] }), game_day: async () => replies.shift() });
  for (let look = 0; look < 3; look++) await watch.look();
  assert.match(story_of(live, watch.days.value).then, /^trade was down for 10 s less than predicted/);
});

test('a predicted outage is not good news once it exceeds an objective', () => {
  const story = (at_s) => {
    const one = day({ at_s, is_up: false, down: [{ from_s: 15, to_s: 16 }] });
    one.plan.objectives = [{ name: 'rto of trade', capability: 'trade', measure: 'longest_outage', at_most: 10 }];
    return story_of(live, [one]);
  };
  assert.equal(story(19).tone, 'good');
  assert.deepEqual([story(21).end, story(21).tone], ['as predicted, it misses rto of trade', 'bad']);
});

test('a game day with an unknown verdict is not good news', () => {
  const one = day({ at_s: 90, state: 'MET', step: 'REVERTED' });
  one.status.objectives = { result: 'RESULT_UNKNOWN' };
  assert.equal(story_of(live, [one]).end, 'an unknown verdict');
  const story = story_of(live, [day({ at_s: 90, state: 'INCONCLUSIVE', step: 'REVERTED' })]);
  assert.deepEqual([story.end, story.tone], ['inconclusive', 'poor']);
});

test('an outage that no run has is no prediction', () => {
  const text = says({ at_s: 60, is_up: false, down: [{ from_s: 15, to_s: 45 }, { from_s: 50, to_s: 51 }] });
  assert.match(text, /^zone-loss is running: trade is down, and that was not predicted\./);
});

test('an outage that is missing is no prediction either', () => {
  assert.match(says({ at_s: 30 }), /not as predicted\. trade was down for 15 s less than predicted\./);
  assert.match(says({ at_s: 15.6 }), /as predicted so far/, 'a probe needs a moment to see it');
});

test('an ended game day says which verdict failed', () => {
  assert.match(says({ at_s: 90, state: 'NOT_EXERCISED', step: 'REVERTED' }), /^zone-loss was not exercised\./);
  const missed = day({ at_s: 90, state: 'MISSED', step: 'REVERTED' });
  assert.equal(story_of(live, [missed]).end, 'not go as predicted');
  missed.status.objectives = { result: 'RESULT_MISSED' };
  assert.equal(story_of(live, [missed]).end, 'missed its objectives');
});

test('an aborted game day says whether users are back', () => {
  const story = (state, recovery) => {
    const one = day({ at_s: 90, state, step: 'REVERTED' });
    one.status.recovery = { not_back: [], ...recovery };
    return story_of(live, [one]);
  };
  assert.match(story('REVERTING', { is_watching: true }).then, /^No fault is active\. The probes go on/);
  assert.match(story('ABORTED', { users_are_back: true, back_after_s: 12 }).then, /Users were back 12 s after the last revert/);
  const down = story('ABORTED', { not_back: ['trade'], watched_s: 120 });
  assert.deepEqual([down.end, down.tone], ['users are not back', 'bad']);
  assert.match(down.then, /trade still failed 2 min after/);
});

test('a trial has no prediction to meet', () => {
  const end = (state) => {
    const one = day({ at_s: 30, state });
    one.plan.trial = { kind: 'KIND_SILENCE' };
    return story_of(live, [one]).end;
  };
  assert.deepEqual(['RUNNING', 'INCONCLUSIVE'].map(end), ['a trial, which only measures', 'finished a trial']);
});

test('a failed undo shows with its error while the controller still waits', () => {
  const one = day({ at_s: 50, state: 'REVERTING', step: 'UNKNOWN' });
  Object.assign(one.status.injections[0], { agent: 'a1', text: "its 'undo' failed (exit code 3: no token)" });
  const { end, tone, then } = story_of(live, [one]);
  assert.deepEqual([end, tone], ['zone-loss may still be active', 'bad']);
  assert.match(then, /^a1: its 'undo' failed \(exit code 3: no token\)/);
});

test('a one-time action is never called reverted', () => {
  for (const state of ['RUNNING', 'REVERTING', 'ABORTED']) {
    const one = day({ at_s: 50, state, step: 'DONE' });
    for (const injection of one.status.injections) injection.agent = 'a1';
    const { start, end, then } = story_of(live, [one]);
    assert.match(then, /The one-time action on a1 is done, and cannot be undone\./);
    assert.doesNotMatch(`${start} ${end} ${then}`, /reverted/);
  }
});

test('a fault that may be left comes first', () => {
  const left = day({ at_s: 50, state: 'NOT_REVERTED', step: 'UNKNOWN' });
  const { start, end, tone, then } = story_of(live, [day({ at_s: 5 }), left]);
  assert.equal(`${start} ${end}`, 'A fault of zone-loss may still be active');
  assert.equal(tone, 'bad');
  assert.match(then, /a1 and a2/);
});

test('faults of one cause stand together', () => {
  const { plan, status } = day({ at_s: 30 });
  const [fault, ...others] = active_faults(plan, status, live.agents);
  assert.equal(others.length, 0);
  assert.equal(fault.what, 'packet loss, interface uplink');
  assert.deepEqual(fault.hosts.map((host) => host.agent), ['a1', 'a2']);
  assert.deepEqual(active_faults(plan, day({ at_s: 50, step: 'REVERTED' }).status, []), []);
});

test('YAML of a manual step reads like a sentence', () => {
  assert.equal(in_words('{rebuild: book, in: [zone-b]}'), 'rebuild book in zone-b');
});

test('the live map calls a capability slow until a fast answer arrives', async () => {
  const { with_slowness } = await load('live/slowness.ts');
  const samples = { step_s: 1, columns: [{ subject: 'buy', metric: 'response_p50_s', values: [0.01, 0.05, 2, 0, 2, 0.01] }] };
  const { intervals } = with_slowness({ samples, intervals: [{ subject: 'buy', state: 'up', from_s: 0, to_s: 6 }] });
  assert.deepEqual(intervals.map(({ state, to_s }) => [state, to_s]), [['up', 2], ['slow', 5], ['up', 6]]);
});
