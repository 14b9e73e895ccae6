// The report: one section for each kind of data that it contains.
import { type ComponentChildren, Fragment } from 'preact';
import { useContext, useMemo } from 'preact/hooks';
import type { RiskRegister, YearReport } from '../generated/schema.ts';
import type { AssessedReport, AssessedRun } from '../records/read.ts';
import { has_review, type ReviewedDesign, sections_of } from '../records/reviews.ts';
import { has_happened } from '../records/stories.ts';
import { examples_in } from '../records/year.ts';
import { Register } from '../register/Register.tsx';
import { list_of } from '../text/names.ts';
import { Concentration } from '../view/Concentration.tsx';
import { GameDay } from '../view/GameDay.tsx';
import { Reproduce } from '../view/Reproduce.tsx';
import { Review, type StagedDesign } from '../view/Review.tsx';
import { Result, Sections } from '../view/Sections.tsx';
import { Sweep } from '../view/Sweep.tsx';
import { IsTitled, Title } from '../view/Title.tsx';
import { Expectations } from '../view/Verdict.tsx';
import { Account, StoredStory } from './Account.tsx';
import { DesignTable } from './DesignTable.tsx';
import { is_series, link_to_day, table_order } from './series.ts';
import { Story } from './Story.tsx';
import { SwitchStage } from './Switchboard.tsx';

function Year({ report, year, leads }: { report: AssessedReport; year: YearReport; leads: boolean }) {
  return <>{year.risk_register && <Register register={year.risk_register} leads={leads} />}<Sections briefing={report.year_briefings[report.years.indexOf(year)]} /></>;
}

const is_told = (report: AssessedReport, scenario: string) => report.stories.some((one) => one.scenario === scenario && (one.is_incident || one.replaces_review));

/** Runs of the same scenario are designs to compare. */
function by_scenario(runs: AssessedRun[]): AssessedRun[][] {
  const groups = new Map<string, AssessedRun[]>();
  for (const run of runs) groups.set(run.scenario, [...(groups.get(run.scenario) ?? []), run]);
  return [...groups.values()];
}

/** The year that the part about a scenario opens with, if its runs are only an example of it. */
function opening_year(report: AssessedReport, scenario: string) {
  const year = report.years.find((one) => one.scenario === scenario && one.designs.length > 0);
  const runs = report.runs.filter((run) => run.scenario === scenario);
  return !runs.some((run) => run.played_faults) && examples_in(runs).length > 0 ? year : undefined;
}

function ReviewHead({ designs }: { designs: ReviewedDesign[] }) {
  const [{ search }] = designs;
  return (
    <header class="page-head">
      <p>
        <b>{search.scenario}</b>
        <span>review of {designs.length > 1 ? `${designs.length} designs` : search.variant || 'the design'}</span>
      </p>
      <p>found by simulation, seed {search.seed}</p>
    </header>
  );
}

interface ReviewsProps {
  sections: ReviewedDesign[][];
  records: AssessedRun[];
  /** They have the title of the page. */
  leads: boolean;
  /** The map of the scenario's own faults. */
  stage?: ComponentChildren;
  staged?: StagedDesign;
}

/** The reviews of one scenario. */
function Reviews({ sections, records, leads, stage, staged }: ReviewsProps) {
  const is_titled = useContext(IsTitled);
  if (sections.length === 0) return null;
  const searched = sections.flat().map(({ search }) => search.variant);
  const others = [...new Set(records.map(({ variant }) => variant))].filter((variant) => !searched.includes(variant));
  return (
    <>
      {leads && <ReviewHead designs={sections[0]} />}
      {sections.map((designs, i) => (
        <Review key={i} designs={designs} is_first={leads && i === 0 && !is_titled} stage={i === 0 && stage} staged={i === 0 ? staged : undefined}>
          {i === 0 && others.length > 0 && (
            <p class="review-unsearched soft">Not reviewed: {list_of(others.map((variant) => variant || 'base'))}. They may do better; choose designs with <code>--variant</code>.</p>
          )}
        </Review>
      ))}
    </>
  );
}

const are_quiet = (records: AssessedRun[]) => records.every((run) => run.injections.length === 0 && run.findings.headline?.kind === 'KIND_UNHARMED');

const has_table = (sections: ReviewedDesign[][]) => sections.length > 0 && sections[0][0].search.events.length > 0;

/** The switches or the table of remedies answer the reader's question, so the runs behind them are folded away. */
const is_folded = (report: AssessedReport, scenario: string) =>
  report.stories.some((one) => one.scenario === scenario && (one.is_incident || one.replaces_review) && one.days.length + one.switches.length > 0);

/**
 * An incident opens with its account. Otherwise the review comes first, except beside stored runs of an incident.
 * Without a table, the year or the run comes first; the review does if nothing happens in the run.
 */
function ScenarioPart({ report, records }: { report: AssessedReport; records: AssessedRun[] }) {
  const { scenario, verdicts, design } = records[0]!;
  const told = report.stories.find((one) => one.scenario === scenario);
  const prefix = told === report.stories[0] ? '' : `${encodeURIComponent(scenario)}/`;
  const story_leads = told !== undefined && (told.is_incident || told.replaces_review);
  const account_with = (stage?: ComponentChildren) => told && <Account story={told} design={(records.find(({ variant }) => !variant) ?? records[0]).design} leads={story_leads} prefix={prefix} stage={stage} />;
  const switched = told?.switches.length ? told : undefined;
  const account = account_with(switched && <SwitchStage story={switched} prefix={prefix} />);
  const comparison = report.comparison_briefings[report.comparisons.findIndex((one) => one.scenario === scenario)];
  const example = <Story records={records} comparison={comparison} title="For example" />;
  const sections = sections_of(report.searches.filter((search) => search.scenario === scenario), records);
  const year = opening_year(report, scenario);
  const has_faults = records.some((run) => run.injections.length > 0);
  const is_quiet = are_quiet(records);
  const is_incident = !is_quiet && (design?.incident ?? verdicts.some(({ basis }) => basis === 'BASIS_GIVEN'));
  const leads = has_table(sections) ? !is_incident : !year && is_quiet && sections.length > 0 && has_review(sections[0][0].search);
  const reviews = <Reviews sections={sections} records={records} leads={leads && !story_leads} />;
  if (story_leads) {
    const title = has_happened(told) ? 'The replay in detail' : 'The run in detail';
    const detail = year
      ? <><Year report={report} year={year} leads={false} />{example}</>
      : <Story records={records} comparison={comparison} title={title} />;
    const concentration = report.concentrations.find((one) => one.title === scenario);
    const market = concentration && <Concentration result={concentration} leads={false} />;
    if (told.switches.length === 0 && !year) {
      return <><Story records={records} comparison={comparison} title={title} opening={(stage) => <>{account_with(stage)}{market}</>} />{reviews}</>;
    }
    const opening = <>{account}{market}</>;
    if (!is_folded(report, scenario)) return <>{opening}{detail}{reviews}</>;
    const is_asked_for = year !== undefined || !records.some(({ variant }) => !variant);
    return (
      <>
        {opening}
        <details class="account-details" open={is_asked_for}>
          <summary>Details for engineers: the verdict and the variants</summary>
          <p class="hint">
            The switches do not change these runs, which use the names of the scenario file, and play all faults of a design together.
            The variants are designs of their own, with their own prices, and not the remedies above.
            A loss here includes the value of failed requests, and a design “fails” if it misses any objective, even narrowly.
          </p>
          {detail}
          {reviews}
          {!is_settled(report, records) && <Expectations record={records[0]!} />}
          <Reproduce records={records} />
        </details>
      </>
    );
  }
  if (year) return <>{reviews}{example}{account}</>;
  // Without variants, the switches are what would help, so their picture opens the review.
  const review_with = (stage: ComponentChildren, staged: StagedDesign) => (switched && records.length === 1
    ? <><Reviews sections={sections} records={records} leads stage={<SwitchStage story={switched} prefix={prefix} is_titled />} />{account_with()}</>
    : <><Reviews sections={sections} records={records} leads stage={stage} staged={staged} />{account}</>);
  const story = <Story records={records} comparison={comparison} title={leads ? (has_faults ? 'With its faults' : 'Without faults') : undefined} opening={leads && !is_quiet ? review_with : undefined} />;
  if (!leads) return <>{story}{account}{reviews}</>;
  if (!is_quiet) return story;
  // The table's first row already says what a quiet run shows.
  return <>{reviews}{account}{has_table(sections) ? <details class="quiet-run"><summary>The run without faults</summary>{story}</details> : story}</>;
}

/** A review has tested the objectives that a run without faults leaves open. */
function is_settled(report: AssessedReport, records: AssessedRun[]): boolean {
  const { scenario, verdicts, findings } = records[0]!;
  const is_reviewed = report.searches.some((search) => search.scenario === scenario && search.events.length > 0);
  return is_reviewed && are_quiet(records) && verdicts.every(({ name }) => findings.untested_objectives.includes(name));
}

/** What the report of a design could also show. */
function OnRequest({ report }: { report: AssessedReport }) {
  const designs = report.runs.flatMap(({ design }) => (design && !design.incident ? [design] : []));
  if (report.searches.length === 0) return null;
  const has_no_year = report.years.length === 0 && designs.some(({ faults }) => Object.values(faults).some(({ every }) => every !== undefined));
  const has_no_outages = report.outage_reports.length === 0 && designs.some(({ capabilities }) => Object.keys(capabilities).length > 0);
  if (!has_no_year && !has_no_outages) return null;
  return (
    <p class="on-request hint">
      {has_no_year && <><code>chokepoint report --year</code> also counts faults that overlap. </>}
      {has_no_outages && <><code>chokepoint report --outages</code> adds replays of real outages.</>}
    </p>
  );
}

/** `name` is the heading of a page on which no result has one. */
export function App({ report, name }: { report: AssessedReport; name: string }) {
  const scenarios = useMemo(() => by_scenario(report.runs), [report]);
  const lone_searches = report.searches.filter((search) => !report.runs.some((run) => run.scenario === search.scenario));
  const lone_reviews = [...new Set(lone_searches.map(({ scenario }) => scenario))].map((scenario) =>
    sections_of(lone_searches.filter((search) => search.scenario === scenario), []));
  const lone_stories = report.stories.filter((story) => !report.runs.some((run) => run.scenario === story.scenario));
  const unfolded = scenarios.filter((records) => !is_folded(report, records[0]!.scenario));
  const table_leads = scenarios.length === 0 && has_table(lone_reviews[0] ?? []);
  const first_years = report.years.filter(({ scenario }) => !is_told(report, scenario));
  const registers = [...first_years, ...report.design_tables].flatMap(({ risk_register }) => risk_register ?? []);
  const has_headline = registers.length > 0 || scenarios.length > 0 || table_leads || report.concentrations.length > 0;
  const title = report.title.trim() || (has_headline ? '' : name);
  const leads = (register?: RiskRegister) => !title && register === registers[0];
  const tables = table_order(report.design_tables).map((i) => [report.design_tables[i], i] as const);
  const newest_series = tables.find(([table]) => is_series(table))?.[0];
  return (
    <main>
      {title && <Title text={title} />}
      {first_years.map((year, i) => <Year report={report} key={i} year={year} leads={leads(year.risk_register)} />)}
      {tables.map(([table, i]) => (table.risk_register ? (
        <Fragment key={i}>
          <Register register={table.risk_register} leads={leads(table.risk_register)} />
          <details class="day-table"><summary>Each day of each design</summary><DesignTable table={table} briefing={report.table_briefings[i]} prefix={`table${i + 1}/`} /></details>
        </Fragment>
      ) : <DesignTable key={i} table={table} briefing={report.table_briefings[i]} prefix={`table${i + 1}/`} link_to={(day) => link_to_day(report, day)} shows_trends={table === newest_series} />))}
      <IsTitled.Provider value={title !== '' || registers.length > 0}>
        {scenarios.map((records) => (
          <ScenarioPart key={records[0]!.scenario} report={report} records={records} />
        ))}
        {lone_stories.map((story, i) => <StoredStory key={i} story={story} />)}
        {scenarios.length === 0 && report.concentrations.map((result, i) => <Concentration key={i} result={result} leads />)}
        {lone_reviews.map((sections, i) => (
          <Reviews key={i} sections={sections} records={[]} leads={table_leads && i === 0} />
        ))}
      </IsTitled.Provider>
      {report.years.filter(({ scenario }) => is_told(report, scenario) && !opening_year(report, scenario)).map((year, i) => (
        <Year report={report} key={i} year={year} leads={false} />
      ))}
      {report.briefings.map((briefing, i) => <Result key={i} briefing={briefing} />)}
      {report.sweeps.map((sweep, i) => <Sweep key={i} sweep={sweep} briefing={report.sweep_briefings[i]} />)}
      {report.game_days.map((day, i) => (
        <GameDay key={i} day={day} />
      ))}
      <OnRequest report={report} />
      {unfolded.filter((records) => !is_settled(report, records)).map((records) => (
        <Expectations key={records[0]!.scenario} record={records[0]!} />
      ))}
      {unfolded.map((records) => (
        <Reproduce key={records[0]!.scenario} records={records} />
      ))}
    </main>
  );
}
