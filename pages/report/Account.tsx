// A scenario in plain words: what happens, its switches, what they teach, and what was guessed.
import type { ComponentChildren } from 'preact';
import type { Scenario, Story } from '../generated/schema.ts';
import { harm_time_of, has_happened } from '../records/stories.ts';
import { date_and_time, has_date } from '../text/clock.ts';
import { duration } from '../text/durations.ts';
import { Sentence } from '../view/Sentence.tsx';
import { useHeadline } from '../view/Title.tsx';
import { RemedyTable } from './RemedyTable.tsx';
import { Switchboard, useStorySwitches } from './Switchboard.tsx';

function Sources({ sources }: { sources: Scenario['sources'] }) {
  const keys = Object.keys(sources).sort();
  if (keys.length === 0) return null;
  return (
    <section class="sources">
      <h2>Sources</h2>
      <ul>
        {keys.map((key) => {
          const { title, url, about } = sources[key];
          return <li key={key}>[{key.toUpperCase()}] {/^https?:\/\//.test(url) ? <a href={url} rel="noreferrer">{title}</a> : title}{about && `. ${about}`}</li>;
        })}
      </ul>
    </section>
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

/** With `leads`, it opens the page. `stage` stands below its title. */
export function Account({ story, design, leads, prefix, stage }: { story: Story; design?: Scenario; leads: boolean; prefix: string; stage?: ComponentChildren }) {
  const Title = useHeadline(leads);
  const [on] = useStorySwitches(story, prefix);
  const changed = on > 0 ? story.combinations[on] : undefined;
  return (
    <div class="account">
      <section>
        {leads && has_date(story.start) && (
          <p class="page-head">{date_and_time(story.start, harm_time_of(story))}, simulated{changed && story.title && `: ${story.title}`}</p>
        )}
        <Title class="account-headline">
          <span class={changed && 'is-replaced'}>
            {story.title && <span class="account-title">{story.title.replace(/([^.!?])$/, '$1.')} </span>}
            {story.switches.length > 0 && story.combinations.length === 0 && 'Without remedies: '}
            <Sentence statement={story.designs[0].result} currency={story.currency} />
          </span>
          {changed && <span>With your changes: <Sentence statement={changed.result} currency={story.currency} /></span>}
        </Title>
        {stage}
      </section>
      {story.switches.length > 0 && <Switchboard story={story} on={on} />}
      {leads && (
        <section class="account-about">
          <b>This is a simulation.</b> {has_happened(story) && 'It is fitted to published accounts, and guesses what they leave out. '}{design?.about}
        </section>
      )}
      <RemedyTable story={story} prefix={prefix} />
      <Notes story={story} />
      <Sources sources={design?.sources ?? {}} />
    </div>
  );
}

/** A story without its runs has no map, so it lists its moments and designs. */
export function StoredStory({ story }: { story: Story }) {
  const lists = (
    <>
      <ul>{story.moments.map(({ at_s, text }, i) => <li key={i}><b>{duration(at_s)}</b> {text}</li>)}</ul>
      <dl class="remedies">
        {story.designs.map(({ variant, title, result, cause }, i) => (
          <div key={i}><dt>{title || variant}</dt><dd><Sentence statement={result} currency={story.currency} /> {cause}</dd></div>
        ))}
      </dl>
    </>
  );
  return <Account story={story} leads={false} prefix={`${story.scenario}/`} stage={lists} />;
}
