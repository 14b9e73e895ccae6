// The table that opens a review: the answer for each kind of event. Several designs and a baseline are side by side.
import type { Answer, EventVerdict, SearchReport } from '../generated/schema.ts';
import { conditions_of } from '../records/conditions.ts';
import { causes_of, columns_of, type EventColumn, finding_of, number_of, rows_of } from '../records/reviews.ts';
import { plural } from '../text/names.ts';
import { compared_price } from '../text/numbers.ts';
import { answer_word, HoldsIf } from './Judgement.tsx';
import { Location } from './ReviewFindings.tsx';

/** With more columns, the screen has room for the reasons of the chosen design only. */
const MOST_FULL_COLUMNS = 3;
const SIGNS: Partial<Record<Answer, string>> = { ANSWER_HOLDS: '✓', ANSWER_FAILS: '✕' };

export interface ReviewTableProps {
  searches: SearchReport[];
  /** The position of the design whose findings are shown. */
  design: number;
  choose: (design: number, finding?: string) => void;
}

function AnswerMark({ verdict }: { verdict: EventVerdict }) {
  const { answer } = verdict;
  const word = answer_word(answer);
  return (
    <b class={`answer is-${word}`}>
      <i aria-hidden="true">{SIGNS[answer] ?? '?'}</i>{conditions_of(verdict).length > 0 ? <HoldsIf answer={answer} /> : word}
    </b>
  );
}

function FirstCondition({ verdict }: { verdict: EventVerdict }) {
  const [first, ...others] = conditions_of(verdict);
  if (!first) return null;
  return <p class="event-condition"><Outcome text={first.text} />{others.length > 0 && <> <small>and {plural(others.length, 'more condition')}</small></>}</p>;
}

function GameDay({ verdict: { answer, game_day } }: { verdict: EventVerdict }) {
  return game_day ? <p class={game_day.observed === (answer === 'ANSWER_FAILS' ? answer : 'ANSWER_HOLDS') ? 'evidence' : 'evidence is-other'}>{game_day.text}</p> : null;
}

/** Keeps each number on one line with the word after it, which is usually its unit. */
function Outcome({ text }: { text: string }) {
  return <>{text.split(/(\d [a-z%]{1,5}\b)/i).map((part, i) => (i % 2 === 1 ? <span key={i} class="unbroken">{part}</span> : part))}</>;
}

/** The button that selects the finding of a row. A click anywhere in its row, or cell, does the same. */
function link_of({ searches, choose }: ReviewTableProps, { design, name }: EventColumn, verdict: EventVerdict) {
  if (design === undefined) return undefined;
  const finding = finding_of(searches[design], verdict.finding);
  if (!finding) return undefined;
  const main = causes_of(searches[design]).find((cause) => cause.includes(finding))?.[0];
  const rank = main ? number_of(searches[design], main) : 0;
  const text = rank === 0 ? 'Details' : `${finding.question ? 'Question' : 'Finding'} ${rank}`;
  const label = `${text}${searches.length > 1 ? ` of ${name}` : ''}: ${finding.title}`;
  return {
    button: <button type="button" class="review-link" aria-label={label}>{text}</button>,
    select: (event: MouseEvent) => {
      const is_copying = !(event.target instanceof HTMLButtonElement) && getSelection()?.isCollapsed === false;
      if (!is_copying) choose(design, finding.id);
    },
  };
}

function OneDesign(props: ReviewTableProps & { column: EventColumn }) {
  const verdicts = rows_of([props.column]).flatMap(({ cells }) => cells[0] ?? []);
  const has_locations = verdicts.some(({ location }) => location?.file || location?.resource);
  const has_conditions = verdicts.some((verdict) => conditions_of(verdict).length > 0);
  return (
    <table class={has_conditions ? 'events is-single has-conditions' : 'events is-single'}>
      <thead>
        <tr>
          <th scope="col">event</th>
          <th scope="col">answer</th>
          <th scope="col">{has_conditions ? 'condition and outcome' : 'outcome'}</th>
          <th scope="col">reason or question</th>
          {has_locations && <th scope="col">location</th>}
        </tr>
      </thead>
      <tbody>
        {verdicts.map((verdict) => {
          const link = link_of(props, props.column, verdict);
          return (
            <tr key={verdict.event} class={link && 'has-finding'} onClick={link?.select}>
              <th scope="row">{verdict.title || verdict.event}</th>
              <td><AnswerMark verdict={verdict} /></td>
              <td class="event-outcome"><FirstCondition verdict={verdict} />{verdict.outcome && <Outcome text={verdict.outcome} />}</td>
              <td class="event-reason">{verdict.reason}{link && <> {link.button}</>}<GameDay verdict={verdict} /></td>
              {has_locations && <td class="event-location"><Location origin={verdict.location} /></td>}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function SideBySide(props: ReviewTableProps & { columns: EventColumn[] }) {
  const { searches, columns, design, choose } = props;
  const is_chosen = (column: EventColumn) => searches.length > 1 && column.design === design;
  const style_of = (column: EventColumn) => (is_chosen(column) ? 'is-chosen' : columns.length > MOST_FULL_COLUMNS ? 'is-brief' : '');
  const head = (column: EventColumn, i: number) => {
    const own = column.design;
    return (
      <th key={i} scope="col" class={style_of(column)}>
        {own === undefined || searches.length === 1 ? <b>{column.name}</b> : (
          <>
            <button type="button" aria-pressed={is_chosen(column)} onClick={() => choose(own)}>{column.name}</button>
            <small>{searches[own].summary}</small>
            <small class="price">{compared_price(searches[own].price, searches, searches[own].currency)}</small>
          </>
        )}
      </th>
    );
  };
  const cell = (verdict: EventVerdict | undefined, i: number) => {
    const column = columns[i];
    const link = verdict && link_of(props, column, verdict);
    return (
      <td key={i} class={`${style_of(column)}${link ? ' has-finding' : ''}`} title={style_of(column) === 'is-brief' ? verdict?.reason : undefined} onClick={link?.select}>
        <span class="event-design">{column.name}</span>
        {verdict ? (
          <div>
            <AnswerMark verdict={verdict} />
            <FirstCondition verdict={verdict} />
            <p><Outcome text={verdict.outcome} /></p>
            <p class="event-reason">{verdict.reason} <Location origin={verdict.location} /> {link?.button}</p>
            <GameDay verdict={verdict} />
          </div>
        ) : <span class="soft">does not apply</span>}
      </td>
    );
  };
  return (
    <div class="events-frame" role="group" aria-label="Designs side by side" tabIndex={columns.length > MOST_FULL_COLUMNS ? 0 : undefined}>
      <table class="events is-wide">
        <thead>
          <tr><th scope="col">event</th>{columns.map(head)}</tr>
        </thead>
        <tbody>
          {rows_of(columns).map(({ key, title, cells }) => (
            <tr key={key}><th scope="row">{title}</th>{cells.map(cell)}</tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export function ReviewTable(props: ReviewTableProps) {
  const columns = columns_of(props.searches);
  const days = props.searches[props.design]?.game_days;
  return (
    <>
      {columns.length === 1 ? <OneDesign {...props} column={columns[0]} /> : <SideBySide {...props} columns={columns} />}
      {days && <p class="evidence-summary"><b>{days.summary}</b> {days.ignored.join(' ')} {days.next_reason} <code>{days.next_command}</code></p>}
    </>
  );
}
