// The table of a review: the answer for each kind of event. Several designs and a baseline are side by side.
import type { ComponentChildren } from 'preact';
import type { Answer, EventVerdict, SearchReport } from '../generated/schema.ts';
import { columns_of, type EventColumn, finding_of, rows_of } from '../records/reviews.ts';
import { answer_word } from './Judgement.tsx';
import { Unbroken } from './Unbroken.tsx';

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
  const [first, ...more] = answer === 'ANSWER_HOLDS' ? verdict.conditions : [];
  const word = answer_word(answer);
  return (
    <>
      <b class={`answer is-${word.toLowerCase()}`}><i aria-hidden="true">{SIGNS[answer] ?? '?'}</i>{word}</b>
      {first && <> <small>assumes that {first.text}{more.length > 0 && ` (and ${more.length} more)`}</small></>}
    </>
  );
}

function GameDay({ verdict: { answer, game_day } }: { verdict: EventVerdict }) {
  return game_day ? <p class={game_day.observed === (answer === 'ANSWER_FAILS' ? answer : 'ANSWER_HOLDS') ? 'evidence' : 'evidence is-other'}>{game_day.text}</p> : null;
}

/** A finding explains its row. Without one, the row has its own question or exception. */
function Result({ verdict, link }: { verdict: EventVerdict; link?: ComponentChildren }) {
  const { answer, outcome, reason } = verdict;
  const has_reason = reason !== '' && answer !== 'ANSWER_FAILS' && (!link || answer === 'ANSWER_HOLDS');
  return (
    <>
      {(outcome || link) && <p><Unbroken text={outcome} /> {link}</p>}
      {has_reason && <p class="event-reason">{reason}</p>}
      <GameDay verdict={verdict} />
    </>
  );
}

/** The button that selects the finding of a row. A click anywhere in its row, or cell, does the same. */
function link_of({ searches, choose }: ReviewTableProps, { design, name }: EventColumn, verdict: EventVerdict) {
  if (design === undefined) return undefined;
  const own = finding_of(searches[design], verdict.finding);
  if (!own) return undefined;
  const finding = finding_of(searches[design], own.same_cause_as) ?? own;
  const text = finding.number === 0 ? 'Details' : `Finding ${finding.number}`;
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
  return (
    <table class="events is-single">
      <thead>
        <tr>{['event', 'answer', 'outcome'].map((title) => <th key={title} scope="col">{title}</th>)}</tr>
      </thead>
      <tbody>
        {verdicts.map((verdict) => {
          const link = link_of(props, props.column, verdict);
          return (
            <tr key={verdict.event} class={link && 'has-finding'} onClick={link?.select}>
              <th scope="row">{verdict.title || verdict.event}</th>
              <td><AnswerMark verdict={verdict} /></td>
              <td><Result verdict={verdict} link={link?.button} /></td>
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
          <button type="button" aria-pressed={is_chosen(column)} onClick={() => choose(own)}>{column.name}</button>
        )}
      </th>
    );
  };
  const cell = (verdict: EventVerdict | undefined, i: number) => {
    const column = columns[i];
    const link = verdict && link_of(props, column, verdict);
    return (
      <td key={i} class={`${style_of(column)}${link ? ' has-finding' : ''}`} onClick={link?.select}>
        <span class="event-design">{column.name}</span>
        {verdict ? (
          <div>
            <AnswerMark verdict={verdict} />
            <Result verdict={verdict} link={link?.button} />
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
  return columns.length === 1 ? <OneDesign {...props} column={columns[0]} /> : <SideBySide {...props} columns={columns} />;
}
