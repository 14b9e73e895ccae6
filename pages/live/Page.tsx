// The whole page: what happens, the one thing to do about it, and the details.
import { Fragment } from 'preact';
import { GameDay } from '../view/GameDay.tsx';
import { GameDayStage } from '../view/GameDayStage.tsx';
import { Agents } from './Agents.tsx';
import { Courses } from './Course.tsx';
import { Faults } from './Faults.tsx';
import { with_slowness } from './slowness.ts';
import { needs_attention } from './states.ts';
import { Steps } from './Steps.tsx';
import { Stop } from './Stop.tsx';
import { story_of } from './story.ts';
import type { Watch } from './watch.ts';

function Problem({ watch }: { watch: Watch }) {
  const problem = watch.problem.value;
  if (!problem) return null;
  return (
    <p class="problem" role="alert">
      <b>No news since {problem.since.toLocaleTimeString('en-GB')}.</b> {problem.text} If it is gone, the
      hosts revert their faults themselves.
    </p>
  );
}

function NeedsLink({ reason }: { reason: string }) {
  document.title = 'This page needs a link';
  return (
    <main>
      <p class="problem" role="alert">
        {reason}
      </p>
      <section class="happening">
        <h1>This page needs a link.</h1>
        <p>
          Run <code>chokepoint gameday page</code>, and paste the link into the address bar of this tab.
        </p>
        <p>
          To stop all game days without the page: <code>chokepoint gameday stop</code>
        </p>
      </section>
    </main>
  );
}

export function Page({ watch }: { watch: Watch }) {
  if (watch.refusal.value) return <NeedsLink reason={watch.notice.value || watch.refusal.value} />;
  const live = watch.live.value;
  const days = watch.days.value;
  if (!live) return <main>{watch.problem.value ? <Problem watch={watch} /> : <p class="hint">Asking the controller…</p>}</main>;
  const story = story_of(live, days);
  document.title = `${story.start} ${story.end}`;
  return (
    <main>
      <header class="page-head">
        <p>
          <b>{live.controller}</b>
          <span>live</span>
        </p>
        <p>{`${live.user}, ${live.can_stop ? 'operator' : 'observer'}`}</p>
      </header>
      <Problem watch={watch} />
      {watch.notice.value && <p class="problem">{watch.notice.value}</p>}
      {!live.stop && <Stop key="stop" watch={watch} can_stop={live.can_stop} />}
      <section class="happening" role="status">
        <h1>
          {story.start} {story.end && <em class={story.tone}>{story.end}</em>}
          {story.end && '.'}
        </h1>
        <p>{story.then}</p>
        {live.stop && (
          <p>
            {live.stop.by} has stopped all game days. To allow them again: <code>chokepoint gameday lift</code>
          </p>
        )}
      </section>
      {days.map((day) =>
        needs_attention(day.status) ? (
          <Fragment key={day.status.id}>
            <Steps day={day} />
            {day.record && <GameDayStage record={with_slowness(day.record)} playback={day.plan.playback} is_live />}
            <Courses day={day} />
            <Faults day={day} agents={live.agents} />
          </Fragment>
        ) : (
          <GameDay key={day.status.id} day={{ ...day, record: day.record && with_slowness(day.record), playback: day.plan.playback }} />
        ),
      )}
      <Agents agents={live.agents} days={days} />
    </main>
  );
}
