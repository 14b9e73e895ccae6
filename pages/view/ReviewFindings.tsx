// The list of a review: one line for each finding, which opens its explanation. The program has written and ordered them.
import { useContext } from 'preact/hooks';
import type { Candidate, Finding, Scenario, SearchReport } from '../generated/schema.ts';
import { Stage } from '../map/Stage.tsx';
import { StillMap } from '../map/SystemMap.tsx';
import { Playbacks, unpack } from '../records/playbacks.ts';
import { change_of, finding_of, findings_by_number, type WordedSearch } from '../records/reviews.ts';
import { useFold } from './paper.ts';
import { Fact, section_of, SectionParts } from './Sections.tsx';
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
  play: (failures: Candidate[]) => void;
  /** The position of the design that the studio shows. */
  design: number;
  show_design: (variant: string) => void;
}

function Actions({ finding, actions }: { finding: Finding; actions: ReviewActions }) {
  const button = (text: string, act: () => void, label?: string) => (
    <button type="button" class="review-action" aria-label={label} disabled={actions.is_stale} onClick={act}>{text}</button>
  );
  const can_apply = actions.can_apply(finding);
  return (
    <p class="finding-actions">
      {can_apply && button('Apply', () => { actions.apply(finding); }, `Apply: ${finding.decision?.fix ?? ''}`)}
      {can_apply && actions.can_make_variant && button('Try as a variant', () => { actions.apply(finding, true); })}
      {finding.failures.length > 0 && button('Play this failure', () => { actions.play(finding.failures); })}
    </p>
  );
}

export interface ReviewFindingsProps {
  search: WordedSearch;
  design?: Scenario;
  chosen?: Finding;
  choose: (id: string | null) => void;
  actions?: ReviewActions;
}

function FindingMap({ finding, search, design }: { finding: Finding; search: SearchReport; design?: Scenario }) {
  const run = unpack(useContext(Playbacks)[`finding ${search.scenario}/${search.variant}/${finding.id}`]);
  if (run) return <Stage runs={[{ run }]} />;
  return design ? <StillMap design={design} finding={finding} /> : null;
}

/** The parts that stay visible while a finding is closed. */
const NOTES = ['change', 'accepted', 'same cause', 'open', 'assumed'];

function Item({ finding, search, design, chosen, choose, actions }: ReviewFindingsProps & { finding: Finding }) {
  const is_open = finding === chosen;
  const section = section_of(search.briefing, finding.id);
  const notes = section?.parts.filter(({ title }) => NOTES.includes(title)) ?? [];
  return (
    <li class={is_open ? 'finding is-open' : 'finding'}>
      <button type="button" aria-expanded={is_open} onClick={() => choose(is_open ? null : finding.id)}>
        <span class="finding-rank">{finding.number || '–'}</span>
        <b>{section?.status && <><Fact item={section.status} /> </>}<Unbroken text={section?.title ?? finding.title} /></b>
        {notes.flatMap(({ title, items }) => items.filter(({ is_detail }) => !is_detail).map(({ text }) => <span key={text}>{title}: {text}</span>))}
      </button>
      <div class="explanation" hidden={!is_open}>
        <SectionParts section={section} shows={(label) => label !== 'id' && !NOTES.includes(label)} />
        {actions && <Actions finding={finding} actions={actions} />}
        {is_open && <FindingMap finding={finding} search={search} design={design} />}
      </div>
    </li>
  );
}

export function ReviewFindings(props: ReviewFindingsProps) {
  const { search, chosen } = props;
  const [shows_all, toggle] = useFold();
  const all = findings_by_number(search);
  const listed = search.overview?.listed.flatMap((id) => finding_of(search, id) ?? []) ?? [];
  const others = all.filter((finding) => !listed.includes(finding));
  // The table can choose any finding.
  const wanted = others.filter((finding) => finding === chosen || change_of(finding));
  if (all.length === 0) return null;
  return (
    <div class="review-findings">
      <ol class="findings">
        {[...listed, ...(shows_all ? others : wanted)].map((finding) => <Item key={finding.id} finding={finding} {...props} />)}
      </ol>
      {(shows_all || wanted.length < others.length) && (
        <button type="button" class="fold" aria-expanded={shows_all} onClick={toggle}>
          {shows_all ? 'Show less' : 'Show all findings'}
        </button>
      )}
    </div>
  );
}
