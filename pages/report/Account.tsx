// A scenario in plain words: what happens, its switches, what they teach, and what was guessed.
import type { Story } from '../generated/schema.ts';
import { clock, date_and_time, day, has_date } from '../text/clock.ts';
import { Sentence } from '../view/Sentence.tsx';
import { RemedyTable } from './RemedyTable.tsx';
import { has_happened, Switchboard } from './Switchboard.tsx';

const DAY_S = 86400;
const HOUR_S = 3600;

function Moments({ story: { moments, start } }: { story: Story }) {
  if (moments.length === 0) return null;
  const length_s = moments[moments.length - 1].at_s - moments[0].at_s;
  const time_of = (at_s: number) => {
    if (length_s < HOUR_S / 4) return clock(start, at_s, true);
    const rounded = 60 * Math.round(at_s / 60);
    return length_s >= DAY_S ? `${day(start, rounded)} ${clock(start, rounded)}` : clock(start, rounded);
  };
  return (
    <ol class="moments">
      {moments.map(({ at_s, text, is_guessed }, i) => (
        <li key={i}>
          <b>{time_of(at_s)}</b>
          <span>{text}{is_guessed && <small class="guessed"> The reason is assumed; see below.</small>}</span>
        </li>
      ))}
    </ol>
  );
}

function Notes({ story: { lesson, guesses } }: { story: Story }) {
  if (!lesson && guesses.length === 0) return null;
  const [first, ...reasons] = lesson.split('\n');
  return (
    <section class="notes">
      {lesson && <p class="lesson"><b>{first}</b> {reasons.join(' ')}</p>}
      {guesses.map(({ text, without }) => <p key={text} class="guess"><b>Assumed:</b> {text} {without}</p>)}
    </section>
  );
}

/** With `leads`, it opens the page. `about` describes the scenario. */
export function Account({ story, about, leads, prefix }: { story: Story; about?: string; leads: boolean; prefix: string }) {
  const Title = leads ? 'h1' : 'h2';
  return (
    <div class="account">
      <section>
        {leads && has_date(story.start) && <p class="page-head">{date_and_time(story.start, story.moments[0]?.at_s)}</p>}
        <Title>
          {story.title && <span class="account-title">{story.title.replace(/([^.!?])$/, '$1.')} </span>}
          <Sentence statement={story.designs[0].result} currency={story.currency} />
        </Title>
        {leads && !has_happened(story) && <p class="account-about"><b>This is a simulation.</b> {about}</p>}
        <Moments story={story} />
      </section>
      {story.switches.length > 0 && <Switchboard story={story} prefix={prefix} />}
      <RemedyTable story={story} />
      <Notes story={story} />
    </div>
  );
}
