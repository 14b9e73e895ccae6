// One outage in the index: what happened, what it hung on, and what would have helped. All is from the story of its page.
import type { ComponentChildren } from 'preact';
import type { Story } from '../generated/schema.ts';
import { type AssessedRun, down_in } from '../records/read.ts';
import { harm_time_of, has_happened } from '../records/stories.ts';
import { date_and_time, day } from '../text/clock.ts';
import { capital, list_of, short_places } from '../text/names.ts';
import { Sentence } from '../view/Sentence.tsx';
import { Strip } from './Strip.tsx';

/** A page of the site. */
export interface Report {
  href: string;
  /** The run without remedies. */
  record: AssessedRun;
  /** Only an incident, or a design with switches, has one. */
  story?: Story;
}

/** One thing brought everything down. */
export function has_chokepoint(record: AssessedRun): boolean {
  return record.findings.chokepoints.length === 1;
}

function Fact({ title, value, children }: { title: string; value: ComponentChildren; children?: ComponentChildren }) {
  return (
    <div>
      <dt>{title}</dt>
      <dd>
        <b>{value}</b>
        {children && <small>{children}</small>}
      </dd>
    </div>
  );
}

function When({ story }: { story?: Story }) {
  if (!story || !has_happened(story)) return <b>Invented</b>;
  const at_s = harm_time_of(story);
  return (
    <time dateTime={new Date(Date.parse(story.start) + 1000 * at_s).toISOString()}>
      <b>{day(story.start, at_s)}</b> {date_and_time(story.start, at_s).split(/[ ,]/)[2]}
    </time>
  );
}

/** The switches that the page recommends. */
function Remedy({ story: { combinations, best_combination: best, currency } }: { story: Story }) {
  if (best === undefined) return null;
  const { title, result, drawbacks } = combinations[best];
  return (
    <Fact title={result?.kind === 'KIND_UNHARMED' ? 'Prevented by' : 'Reduced by'} value={capital(title)}>
      <Sentence statement={result} currency={currency} />{drawbacks.length > 0 && ` But ${drawbacks.join('; ')}.`}
    </Fact>
  );
}

export function Exhibit({ href, record, story }: Report) {
  const places = short_places(Object.keys(record.design?.places ?? {}));
  const title_of = (name: string) => record.findings.course?.parts.find(({ scope, subject }) => scope !== 'fault' && subject === name)?.title;
  const hung_on = record.findings.chokepoints.map((name) => title_of(name) ?? places.get(name) ?? name);
  const down = down_in(record);
  return (
    <article class="exhibit">
      <p class="date">
        <When story={story} />
        <small>{record.scenario}</small>
      </p>
      <div class="story">
        <p class="cause">{record.design?.title}</p>
        <h2>
          <a href={href}>
            <Sentence statement={story?.designs[0].result ?? record.findings.headline} currency={record.currency} />
          </a>
        </h2>
        <Strip record={record} first={story?.capability ? [story.capability, ...down] : down} />
        <dl>
          {hung_on.length > 0 && (
            <Fact title="Root cause" value={<mark>{list_of(hung_on)}</mark>}>
              {down.length > 1 && `${down.length} capabilities stopped with it`}
            </Fact>
          )}
          {story && <Remedy story={story} />}
        </dl>
      </div>
    </article>
  );
}
