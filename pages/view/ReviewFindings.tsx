// The findings of a review, one for each cause. Those that rest on a guess follow as questions.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Candidate, Finding, Origin, Remedy, SearchReport } from '../generated/schema.ts';
import { causes_of, change_of, number_of } from '../records/reviews.ts';
import { plural } from '../text/names.ts';
import { Fold } from './Fold.tsx';

const MOST_FINDINGS = 5;
const MOST_QUESTIONS = 3;
const MOST_REMEDIES = 3;

/** What the studio can do with a finding. */
export interface ReviewActions {
  /** The text has changed since the search, so remedies and lines may not fit it. */
  is_stale: boolean;
  apply: (remedy: Remedy) => void;
  played: Candidate[];
  play: (failures: Candidate[]) => void;
}

export function Location({ origin }: { origin?: Origin }) {
  const text = origin && [origin.file && [origin.file, origin.line].filter(Boolean).join(':'), origin.resource].filter(Boolean).join(', ');
  return text ? <code>{text}</code> : null;
}

function RemedyItem({ remedy, actions }: { remedy: Remedy; actions?: ReviewActions }) {
  return (
    <div class="remedy">
      <p>{remedy.text}</p>
      {remedy.source_text && <code>{remedy.source_text}</code>}
      {actions && remedy.changes.length > 0 && (
        <button type="button" class="review-action" aria-label={`Apply: ${remedy.text}`} disabled={actions.is_stale} onClick={() => actions.apply(remedy)}>
          Apply
        </button>
      )}
    </div>
  );
}

function Details({ finding, is_open, actions, children }: { finding: Finding; is_open: boolean; actions?: ReviewActions; children: ComponentChildren }) {
  const { cause, location, decision, assumptions, failures, baseline } = finding;
  const simulated = finding.fix?.remedies ?? [];
  const remedies = finding.remedies.filter(({ move, component }) => !simulated.some((one) => one.move === move && one.component === component));
  const items = remedies.map((remedy, i) => <RemedyItem key={i} remedy={remedy} actions={actions} />);
  return (
    <dl hidden={!is_open}>
      {change_of(finding) && baseline?.harm?.text && <><dt>In the baseline</dt><dd>{baseline.harm.text}</dd></>}
      <dt>{finding.question ? 'Possible cause' : 'Cause'}</dt>
      <dd>
        <p>{decision?.why || cause}</p>
        <Location origin={location} />
        {actions && (
          <button type="button" class="review-action" disabled={actions.is_stale} onClick={() => actions.play(failures)}>
            Play
          </button>
        )}
      </dd>
      {simulated.length > 0 && <dt>Fix</dt>}
      {simulated.length > 0 && (
        <dd>
          {simulated.map((remedy, i) => <RemedyItem key={i} remedy={remedy} actions={actions} />)}
          <p class="remedy soft">{decision?.cost} {decision?.then}</p>
        </dd>
      )}
      {remedies.length > 0 && <dt>Not simulated</dt>}
      {remedies.length > 0 && (
        <dd>
          {items.slice(0, MOST_REMEDIES)}
          {items.length > MOST_REMEDIES && <Fold says={`${items.length - MOST_REMEDIES} more`}>{items.slice(MOST_REMEDIES)}</Fold>}
        </dd>
      )}
      {assumptions.length > 0 && <dt>Assumed</dt>}
      {assumptions.map((text) => <dd key={text}>{text}</dd>)}
      {children}
    </dl>
  );
}

export interface ReviewFindingsProps {
  search: SearchReport;
  chosen?: Finding;
  choose: (id: string | null) => void;
  actions?: ReviewActions;
}

interface ListProps extends ReviewFindingsProps {
  causes: Finding[][];
  most: number;
  noun: string;
}

function List({ causes, most, noun, search, chosen, choose, actions }: ListProps) {
  const [shows_all, show_all] = useState(false);
  const is_wanted = (finding: Finding) => finding === chosen || change_of(finding) || search.events.some((row) => row.finding === finding.id);
  const first = causes.filter((cause, i) => i < most || cause.some(is_wanted));
  const item = (cause: Finding[]) => {
    const finding = cause.find((one) => one === chosen) ?? cause[0];
    const { id, title, question, harm, is_inherent } = finding;
    const change = change_of(finding);
    const others = cause.filter((one) => one !== finding).map((other, i) => (
      <dd key={i}><button type="button" class="review-link" onClick={() => choose(other.id)}>{other.title}</button></dd>
    ));
    return (
      <li key={cause[0].id} class={finding === chosen ? 'finding is-open' : 'finding'}>
        <button type="button" aria-expanded={finding === chosen} onClick={() => choose(finding === chosen ? null : id)}>
          <span class="finding-rank">{(!is_inherent && number_of(search, cause[0])) || '–'}</span>
          <b>{question || title}{change && <> <mark>{change}</mark></>}</b>
          <span>{question && `Unconfirmed: ${title}. `}{harm?.text}</span>
        </button>
        <Details finding={finding} is_open={finding === chosen} actions={actions}>
          {others.length > 0 && <dt>{question ? 'Same question' : 'Same cause'}</dt>}
          {others}
        </Details>
      </li>
    );
  };
  if (causes.length === 0) return null;
  return (
    <div>
      <ol class="findings">{(shows_all ? causes : first).map(item)}</ol>
      {first.length < causes.length && (
        <button type="button" class="fold" aria-expanded={shows_all} onClick={() => show_all(!shows_all)}>
          {shows_all ? 'Show less' : plural(causes.length - first.length, `more ${noun}`)}
        </button>
      )}
    </div>
  );
}

export function ReviewFindings(props: ReviewFindingsProps) {
  const causes = causes_of(props.search);
  const facts = causes.filter(([main]) => !main.question);
  const questions = causes.slice(facts.length);
  // The table can select a finding that is not ranked.
  const unranked = props.chosen?.is_inherent ? [[props.chosen]] : [];
  return (
    <div class="review-findings">
      <List {...props} causes={[...facts, ...unranked]} most={MOST_FINDINGS} noun="finding" />
      {questions.length > 0 && (
        <div class="questions" role="group" aria-label="Questions">
          <p><b>Questions</b> <small>These findings rest on a guess.</small></p>
          <List {...props} causes={questions} most={MOST_QUESTIONS} noun="question" />
        </div>
      )}
    </div>
  );
}
