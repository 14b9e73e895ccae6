// The list of a review: one sentence for each finding, which opens its explanation. The program has written and ordered them.
import { type ComponentChildren, Fragment } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Candidate, Change, Finding, Origin, Scenario, SearchReport } from '../generated/schema.ts';
import { Stage } from '../map/Stage.tsx';
import { StillMap } from '../map/SystemMap.tsx';
import { Playbacks, unpack } from '../records/playbacks.ts';
import { change_of, finding_of, findings_by_number } from '../records/reviews.ts';
import { list_of } from '../text/names.ts';
import { Unbroken } from './Unbroken.tsx';

/** What the studio can do with a review. */
export interface ReviewActions {
  /** The text has changed since the search, so fixes and lines may not fit it. */
  is_stale: boolean;
  /** The search of this text has ended, also that for fixes. */
  is_final: boolean;
  is_searching: boolean;
  seek_all_limits: () => void;
  can_apply: (finding: Finding) => boolean;
  apply: (finding: Finding, makes_variant?: boolean) => void;
  can_make_variant: boolean;
  played: Candidate[];
  play: (failures: Candidate[]) => void;
  /** The position of the design that the studio shows. */
  design: number;
  show_design: (variant: string) => void;
}

/** Labelled statements. An empty one is left out. */
export function Statements({ rows }: { rows: [string, ComponentChildren][] }) {
  const shown = rows.filter(([, content]) => content);
  if (shown.length === 0) return null;
  return <dl class="statements">{shown.map(([label, content], i) => <Fragment key={i}><dt>{label}</dt><dd>{content}</dd></Fragment>)}</dl>;
}

export const paragraphs = (texts: string[]) => texts.some(Boolean) && texts.map((text, i) => text && <p key={i}>{text}</p>);

/** A line of the user's file. */
function Line({ origin, children }: { origin?: Origin; children?: ComponentChildren }) {
  const place = origin && [origin.file && [origin.file, origin.line].filter(Boolean).join(':'), origin.resource].filter(Boolean).join(', ');
  if (!place && !children) return null;
  return <code class="file-line">{place && <span class="soft">{place} </span>}{children && <span>{children}</span>}</code>;
}

function ChangedLine({ change: { path, value, location, written } }: { change: Change }) {
  const key = written ? path[path.length - 1] : path.slice(location ? -1 : 0).join('.');
  if (written === `${key}: ${value}`) return null;
  return (
    <Line origin={location}>
      {written && <del>- {written} </del>}
      {(value !== 'null' || !written) && <ins>+ {key}: {value}</ins>}
    </Line>
  );
}

function Why({ finding }: { finding: Finding }) {
  const { chain_text, reasons, cause, location } = finding;
  // A finding whose causes were not tested has only `cause`.
  if (reasons.length === 0) return <>{paragraphs([cause || chain_text])}<Line origin={location} /></>;
  return (
    <>
      {paragraphs([chain_text])}
      {reasons.map(({ text, location: origin, written, tested }, i) => (
        <div key={i} class="reason"><Line origin={origin}>{written}</Line><p>{text}. {tested}</p></div>
      ))}
    </>
  );
}

function TestedFix({ finding, actions }: { finding: Finding; actions?: ReviewActions }) {
  const { decision, fix } = finding;
  const remedies = fix?.remedies ?? [];
  const text = decision?.fix || remedies.map((remedy) => remedy.text).join(' ');
  const tested = decision?.then;
  return (
    <>
      <p>{text} {decision?.cost}</p>
      {remedies.map(({ source_text, changes }, i) => (
        <Fragment key={i}>{source_text ? <Line>{source_text}</Line> : changes.map((change, n) => <ChangedLine key={n} change={change} />)}</Fragment>
      ))}
      {tested && <p>Tested: {tested}</p>}
      {actions?.can_apply(finding) && (
        <button type="button" class="review-action" aria-label={`Apply: ${text}`} disabled={actions.is_stale} onClick={() => actions.apply(finding)}>
          Apply
        </button>
      )}
      {actions?.can_make_variant && actions.can_apply(finding) && (
        <button type="button" class="review-action" disabled={actions.is_stale} onClick={() => { actions.apply(finding, true); }}>Try as a variant</button>
      )}
    </>
  );
}

export interface ReviewFindingsProps {
  search: SearchReport;
  design?: Scenario;
  chosen?: Finding;
  choose: (id: string | null) => void;
  actions?: ReviewActions;
}

/** A guess that listed findings share stands under the first of them. */
function guess_notes(finding: Finding, listed: Finding[]): string[] {
  return finding.guesses.flatMap((guess) => {
    const sharing = listed.includes(finding) ? listed.filter(({ guesses }) => guesses.includes(guess)) : [finding];
    const where = sharing.length > 1 ? ` in ${list_of(sharing.map(({ number }) => String(number)))}` : '';
    return sharing[0] === finding ? [`Assumed${where}: ${guess}`] : [];
  });
}

function FindingMap({ finding, search, design }: { finding: Finding; search: SearchReport; design?: Scenario }) {
  const run = unpack(useContext(Playbacks)[`finding ${search.scenario}/${search.variant}/${finding.id}`]);
  if (run) return <Stage runs={[{ run }]} />;
  return design ? <StillMap design={design} finding={finding} /> : null;
}

function Item({ finding, listed, search, design, chosen, choose, actions }: ReviewFindingsProps & { finding: Finding; listed: Finding[] }) {
  const { id, number, summary, title, question, same_cause_as, is_inherent, failures, baseline, remedies, variants } = finding;
  const is_open = finding === chosen;
  const change = change_of(finding);
  const has_fix = Boolean(finding.fix?.remedies.length);
  const has_why = finding.chain_text || finding.cause || finding.reasons.length > 0;
  const lead = same_cause_as && finding_of(search, same_cause_as)?.number;
  const notes = [
    ...guess_notes(finding, listed),
    finding.acceptance && 'This risk is accepted.',
    question && `Question: ${question}`,
    lead && `It has the same cause as finding ${lead}.`,
    is_inherent && 'It is not counted.',
  ];
  return (
    <li class={is_open ? 'finding is-open' : 'finding'}>
      <button type="button" aria-expanded={is_open} onClick={() => choose(is_open ? null : id)}>
        <span class="finding-rank">{number || '–'}</span>
        <b><Unbroken text={summary || title} />{change && <> <mark>{change}</mark></>}</b>
        {notes.map((note, i) => (note ? <span key={i}>{note}</span> : null))}
      </button>
      <div class="explanation" hidden={!is_open}>
        <Statements
          rows={[
            ['Baseline', change && baseline?.harm?.text],
            ['Why', has_why && <Why finding={finding} />],
            ['Fix', has_fix && <TestedFix finding={finding} actions={actions} />],
            ['Variants', paragraphs(variants.map(({ text }) => text))],
            ['Not tested', !has_fix && paragraphs(remedies.map(({ text, source_text }) => `${text} ${source_text}`.trim()))],
          ]}
        />
        {is_open && <FindingMap finding={finding} search={search} design={design} />}
        {actions && failures.length > 0 && (
          <button type="button" class="review-action" disabled={actions.is_stale} onClick={() => actions.play(failures)}>Play this failure</button>
        )}
      </div>
    </li>
  );
}

export function ReviewFindings(props: ReviewFindingsProps) {
  const { search, chosen } = props;
  const [shows_all, show_all] = useState(false);
  const all = findings_by_number(search);
  const listed = search.overview?.listed.flatMap((id) => finding_of(search, id) ?? []) ?? [];
  const others = all.filter((finding) => !listed.includes(finding));
  // The table can choose any finding.
  const wanted = others.filter((finding) => finding === chosen || change_of(finding));
  if (all.length === 0) return null;
  return (
    <div class="review-findings">
      <ol class="findings">
        {[...listed, ...(shows_all ? others : wanted)].map((finding) => <Item key={finding.id} finding={finding} listed={listed} {...props} />)}
      </ol>
      {(shows_all || wanted.length < others.length) && (
        <button type="button" class="fold" aria-expanded={shows_all} onClick={() => show_all(!shows_all)}>
          {shows_all ? 'Show less' : 'Show all findings'}
        </button>
      )}
    </div>
  );
}
