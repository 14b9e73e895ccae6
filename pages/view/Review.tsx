// The review of one or more designs: the list of the chosen design, its map, and the details that are one step away.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Briefing, RunRecord, SearchReport } from '../generated/schema.ts';
import { StillMap } from '../map/SystemMap.tsx';
import { finding_of, has_review, headline_of, type ReviewedDesign, type WordedSearch } from '../records/reviews.ts';
import { compared_price } from '../text/numbers.ts';
import { Caveats } from './Caveats.tsx';
import { Conditions } from './Conditions.tsx';
import { is_printing } from './paper.ts';
import { type ReviewActions, ReviewFindings } from './ReviewFindings.tsx';
import { ReviewTable } from './ReviewTable.tsx';
import { Section, section_of, SectionParts, SectionTable } from './Sections.tsx';

function Title({ search, is_first, is_stale, stage }: { search: SearchReport; is_first: boolean; is_stale: boolean; stage: ComponentChildren }) {
  const { scenario, variant, overview } = search;
  const verdict = `${scenario}${variant && ` with ${variant}`}${is_stale ? ', before the change' : ''}: ${headline_of(search)}`;
  return (
    <header>
      {is_first ? <h1>{verdict}</h1> : <h2>What is weakest</h2>}
      {stage}
      <p class="review-headline">{!is_first && <b>{verdict} </b>}{stage && overview?.method && 'Above are the faults of the file. The review below tries failures of its own. '}{overview?.method && `${overview.method.replace(/\.$/, '')}.`}</p>
    </header>
  );
}

function DesignChoice({ searches, chosen, choose }: { searches: SearchReport[]; chosen: number; choose: (design: number) => void }) {
  return (
    <div class="review-designs" role="group" aria-label="Reviewed designs">
      {searches.map(({ variant }, design) => (
        <button key={design} type="button" aria-pressed={design === chosen} onClick={() => choose(design)}>
          <b>{variant || 'base'}</b> <span>{headline_of(searches[design])}</span>{' '}
          <small class="price">{compared_price(searches[design].price, searches, searches[design].currency)}</small>
        </button>
      ))}
    </div>
  );
}

function Rest({ briefing }: { briefing?: Briefing }) {
  return (
    <div class="review-rest">
      <SectionTable section={section_of(briefing, 'missing')} />
      <SectionParts section={section_of(briefing, 'rest')} />
      <SectionParts section={section_of(briefing, 'game days')} />
    </div>
  );
}

/** The studio can play each set. */
function CutSets({ search: { briefing, capabilities, impairments }, actions }: { search: WordedSearch; actions?: ReviewActions }) {
  const player = (id: string) => actions && ((_: unknown, row: number) => {
    const { failures } = [...capabilities, ...impairments].flatMap(({ capability, sets }) => (`sets ${capability}` === id ? sets : []))[row];
    return <button type="button" class="review-link" onClick={() => actions.play(failures)}>Play</button>;
  });
  return <div class="chokepoints">{briefing?.sections.filter(({ id }) => id.startsWith('sets')).map((one) => <Section key={one.id} section={one} extra={player(one.id)} />)}</div>;
}

/** The design on a stage. The review around that stage shares the choice. */
export interface StagedDesign {
  variant: string;
  show: (variant: string) => void;
}

export interface ReviewProps {
  /** Several designs must all have a table: see `sections_of`. */
  designs: ReviewedDesign[];
  /** The design on the map while there is no search. */
  record?: RunRecord;
  /** The page opens with the review. */
  is_first?: boolean;
  actions?: ReviewActions;
  /** Stands below the title. */
  stage?: ComponentChildren;
  staged?: StagedDesign;
  /** Stands below the list. */
  children?: ComponentChildren;
}

export function Review({ designs, record: unsearched, is_first = false, actions, stage, staged, children }: ReviewProps) {
  // `id` is null if the reader has closed the finding. An unknown id gives the one that the program explains.
  const [choice, set_choice] = useState<{ design: number; id: string | null; is_from_table?: boolean }>({ design: 0, id: '' });
  const [open_parts, set_open_parts] = useState<string[]>([]);
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const open = choice.is_from_table ? section.current?.querySelector('.finding.is-open') : undefined;
    open?.querySelector('button')?.focus({ preventScroll: true });
    open?.scrollIntoView({ block: 'center' });
  }, [choice]);

  const searches = designs.map(({ search }) => search);
  // A design without a run cannot be staged, and one variant may have several reviews.
  const on_stage = [choice.design, ...searches.keys()].find((i) => staged && (!designs[choice.design].record || searches[i].variant === staged.variant));
  const shown = actions?.design ?? on_stage ?? choice.design;
  const choose = (other: number, id?: string) => {
    if (other !== shown) actions?.show_design(searches[other].variant);
    staged?.show(searches[other].variant);
    set_choice({ design: other, id: id ?? '', is_from_table: id !== undefined });
  };
  const { search, record = unsearched }: Partial<ReviewedDesign> = designs[shown] ?? {};
  const design = record?.design;
  const sets = search && <CutSets search={search} actions={actions} />;
  const Heading = is_first ? 'h1' : 'h2';
  if (!search || !has_review(search)) {
    if (!design) return sets ?? null;
    return (
      <section class="review">
        <header><Heading>The system{search?.variant && ` with ${search.variant}`}</Heading></header>
        {children}
        {stage || <StillMap design={design} />}
        {sets}
      </section>
    );
  }

  const { overview, baseline, events } = search;
  const chosen = choice.id === null ? undefined : (finding_of(search, choice.id) ?? finding_of(search, overview?.explained ?? ''));
  const caveats = [...(baseline?.resolved.map(({ title }) => `No longer found: ${title}.`) ?? []), ...(baseline?.caveats ?? [])];
  const is_stale = actions?.is_stale ?? false;
  const Subheading = is_first ? 'h2' : 'h3';
  const part = (name: string, title: string, content: ComponentChildren) => {
    const is_open = open_parts.includes(name);
    const toggle = () => set_open_parts(is_open ? open_parts.filter((other) => other !== name) : [...open_parts, name]);
    return (
      <div class={`review-part is-${name}`}>
        <Subheading><button type="button" aria-expanded={is_open} onClick={toggle}>{title}</button></Subheading>
        <div hidden={!is_open}>{(is_open || name !== 'sets') && content}</div>
      </div>
    );
  };
  return (
    <section ref={section} class={search.is_unfinished || actions?.is_final === false ? 'review is-unsettled' : 'review'}>
      <Title search={search} is_first={is_first} is_stale={is_stale} stage={stage} />
      {search.briefing?.subject && <p class="hint">{search.briefing.subject}</p>}
      {searches.length > 1 && <DesignChoice searches={searches} chosen={shown} choose={choose} />}
      {baseline && <div class="review-change"><p class="review-headline">{baseline.headline}</p><Caveats caveats={caveats} /></div>}
      <ReviewFindings key={shown} search={search} design={design} chosen={chosen} choose={(id) => set_choice({ design: shown, id })} actions={actions} />
      {!is_stale && <Rest briefing={search.briefing} />}
      {children}
      {design && !chosen && !stage && <StillMap design={design} />}
      <div class="review-parts">
        {events.length > 0 && !search.briefing?.subject && part('events', searches.length > 1 ? `All events, for ${searches.length} designs side by side` : 'All events',
          <ReviewTable searches={searches} design={shown} choose={choose} />)}
        {(search.condition_lines.length > 0 || (actions && search.are_conditions_partial)) && part('conditions', 'Assumptions to check',
          <Conditions key={shown} search={search} seek_all={actions?.seek_all_limits} is_busy={is_stale || actions?.is_searching === true} />)}
        {search.caveats.length > 0 && part('notes', 'What the review assumed or left out', <Caveats caveats={search.caveats} />)}
        {part('sets', 'All sets of failures, by capability', sets)}
      </div>
      {is_printing.value && designs.map((other, i) => i !== shown && <Review key={i} designs={[other]} />)}
    </section>
  );
}
