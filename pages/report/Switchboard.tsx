// The switches of a scenario, and what the chosen ones achieve. Each figure is from a run.
import type { Story, StoryDesign, StoryMiss, StorySwitch } from '../generated/schema.ts';
import { has_happened } from '../records/stories.ts';
import { capital, list_of, plural } from '../text/names.ts';
import { Sentence } from '../view/Sentence.tsx';
import { useSwitches } from './address.ts';
import { Curves } from './Curves.tsx';
import { ChosenDays, costs_of } from './RemedyTable.tsx';
import { StoryStage } from './StoryStage.tsx';

const title_of = ({ name, title }: StorySwitch) => (title === name ? name : capital(title));

interface ToggleProps {
  one: StorySwitch;
  is_on: boolean;
  /** The result after a click. */
  other?: StoryDesign;
  /** The result with only this switch. */
  alone?: StoryDesign;
  /** The harm before a click. */
  whole: number;
  toggle: () => void;
}

/** It has the same rows whatever is on, so that the switches below it stay in place. */
function Toggle({ one, is_on, other, alone, whole, toggle }: ToggleProps) {
  const has_bar = !is_on && !one.guess && other?.amount !== undefined && whole > 0;
  return (
    <label class="toggle">
      <input type="checkbox" role="switch" name={one.name} checked={is_on} onChange={toggle} />
      <span>
        <b>{one.guess ? `Drop the assumption, and suppose that ${one.title}` : title_of(one)}</b>
        {other && !one.guess && (
          <small class="toggle-result">
            {has_bar && <i><i style={{ width: `${100 * Math.min(1, (other.amount ?? 0) / whole)}%` }} /></i>}
            <span>{other.amount_text}{is_on && ' without it'}</span>
          </small>
        )}
        {alone?.benefits[0] && <small class="toggle-benefit">Its gain alone: {alone.benefits[0]}</small>}
      </span>
    </label>
  );
}

/** What each switch means and costs. */
function Remedies({ story }: { story: Story }) {
  const price_of = ({ name }: StorySwitch) => story.rows.filter(({ switches }) => switches[0] === name).map(costs_of)[0] ?? '';
  return (
    <dl class="remedies">
      {story.switches.filter((one) => one.about || price_of(one)).map((one) => (
        <div key={one.name}><dt>{title_of(one)}</dt><dd>{one.about} {price_of(one) && `${capital(price_of(one))}.`}</dd></div>
      ))}
    </dl>
  );
}

function Miss({ miss }: { miss: StoryMiss }) {
  return <>{miss.title === miss.name && 'the expectation '}{miss.title}: {miss.observed} instead of {miss.expected}</>;
}

/** `misses` belong to the dropped guesses without any remedy, because only that run can be compared with the facts. */
function Misfit({ story, misses }: { story: Story; misses: StoryMiss[] }) {
  if (misses.length === 0) return null;
  const [first, ...others] = misses;
  return (
    <div class="misfit">
      <p>
        <b>Treat this result with care.</b> Without the guess and without remedies, the {story.is_incident ? 'replay' : 'run'} misses{' '}
        <Miss miss={first} />.
      </p>
      {others.length > 0 && (
        <details>
          <summary>It also misses {plural(others.length, 'other expectation')}</summary>
          <ul>{others.map((miss) => <li key={miss.name}><Miss miss={miss} /></li>)}</ul>
        </details>
      )}
    </div>
  );
}

/** The result of the chosen combination. Bit i of `on` is set if switch i is on. */
function Combination({ story, on, guess_bits }: { story: Story; on: number; guess_bits: number }) {
  const now = story.combinations[on];
  const without_remedies = story.combinations[on & guess_bits];
  return (
    <>
      <div role="status">
        <p class="result"><Sentence statement={now.result} currency={story.currency} /></p>
        <p class="gain">
          {now === without_remedies ? 'No remedy is on.' : now.gain && `${capital(now.gain)}; without remedies it is ${without_remedies.amount_text}.`}
          {now.benefits.length > 0 && ` The gain lies elsewhere: ${now.benefits.join('; ')}.`}
          {now.cause && ` ${now.cause}`}
          {now.drawbacks.length > 0 && ` But ${now.drawbacks.join('; ')}.`}
        </p>
        <Misfit story={story} misses={without_remedies.misses} />
      </div>
      <Curves story={story} now={now} />
      <p class="again"><small>Run it: <code>{now.reproduce}</code></small></p>
    </>
  );
}

const guess_bits_of = ({ switches }: Story) => switches.reduce((bits, { guess }, i) => (guess ? bits | (1 << i) : bits), 0);

const chosen_in = ({ switches }: Story, bits: number) => switches.filter((_, i) => bits & (1 << i));

/** `prefix` keeps the switches of several scenarios apart in the address. */
export const useStorySwitches = (story: Story, prefix: string): ReturnType<typeof useSwitches> => useSwitches(story.switches.map(({ name }) => prefix + name));

/** The picture of the run, with the switches beside it. With `is_titled`, it states the result also while all are off. */
export function SwitchStage({ story, prefix, is_titled = false }: { story: Story; prefix: string; is_titled?: boolean }) {
  const { switches, combinations, best_combination: best } = story;
  const [on, choose] = useStorySwitches(story, prefix);
  const names_on = chosen_in(story, on).map(({ name }) => name);
  const toggles = (are_guesses: boolean) => switches.map((one, i) => Boolean(one.guess) === are_guesses && (
    <Toggle key={one.name} one={one} is_on={names_on.includes(one.name)} other={combinations[on ^ (1 << i)]} alone={combinations[1 << i]} whole={combinations[on]?.amount ?? 0} toggle={() => { choose(on ^ (1 << i)); }} />
  ));
  const aside = (
    <>
      <h2>{has_happened(story) ? 'What would have helped?' : 'What would help?'}</h2>
      {combinations.length > 0 && story.measure && <small>With each, {story.measure}:</small>}
      {toggles(false)}
      {best !== undefined && chosen_in(story, best).length > 1 && (
        <p class="best-switches">
          {capital(list_of(chosen_in(story, best).map(({ title }) => title)))} together: <b>{combinations[best].amount_text}</b>{' '}
          <button type="button" aria-pressed={best === on} onClick={() => { choose(best === on ? 0 : best); }}>Try it</button>
        </p>
      )}
      {guess_bits_of(story) !== 0 && <div class="guess-toggles">{toggles(true)}</div>}
    </>
  );
  return <StoryStage story={story} on={on} prefix={prefix} aside={aside} is_titled={is_titled} />;
}

/** What the chosen switches achieve. */
export function Switchboard({ story, on }: { story: Story; on: number }) {
  const guess_bits = guess_bits_of(story);
  const names_on = chosen_in(story, on).map(({ name }) => name);
  const has_combinations = story.combinations.length > 0;
  const shows_first_day = has_combinations && story.days[0]?.cells[0].reproduce === story.designs[0].reproduce;
  return (
    <section class="switchboard" aria-label="The switches and their result">
      <Remedies story={story} />
      <div class="outcome" role={has_combinations ? undefined : 'status'}>
        {has_combinations && <Combination story={story} on={on} guess_bits={guess_bits} />}
        {(on & guess_bits) === 0 && <ChosenDays story={story} on={names_on} first={shows_first_day ? 1 : 0} />}
        {!has_combinations && on > 0 && (
          <p class="again"><small>Run this combination: <code>{story.designs[0].reproduce} --variant {['base', ...names_on].join('+')}</code></small></p>
        )}
      </div>
    </section>
  );
}
