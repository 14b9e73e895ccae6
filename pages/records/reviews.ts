// The reviews of one scenario: which of them share a table, its rows, and their findings.
import type { BaselineState, Briefing, EventVerdict, Finding, RunRecord, SearchReport } from '../generated/schema.ts';

/** The order of the rows, as in search.proto. Events of a later version come last. */
const EVENTS = ['nothing', 'machine', 'drain', 'zone', 'region', 'network', 'gray', 'dependency', 'release', 'data', 'traffic', 'theft', 'exploit', 'fault'];

/** A search with its words. */
export interface WordedSearch extends SearchReport {
  briefing?: Briefing;
}

export interface ReviewedDesign {
  search: WordedSearch;
  /** A run of the same design, for the map. */
  record?: RunRecord;
}

export interface EventColumn {
  name: string;
  events: EventVerdict[];
  /** Position among the searches. Absent for a baseline. */
  design?: number;
  /** The ids of its ranked findings. */
  ranked: string[];
}

export interface EventRow {
  key: string;
  title: string;
  /** One for each column. Absent where the event does not apply. */
  cells: (EventVerdict | undefined)[];
}

/** False for a search that has only cut sets. */
export function has_review(search: SearchReport): boolean {
  return search.headline !== '' || search.findings.length > 0 || search.events.length > 0;
}

/** The designs of each section. Those with a table share one; the others have a section each. */
export function sections_of(searches: SearchReport[], records: RunRecord[]): ReviewedDesign[][] {
  const designs = searches.map((search) => ({ search, record: records.find((run) => run.variant === search.variant) }));
  const tabled = designs.filter(({ search }) => search.events.length > 0);
  const others = designs.filter((design) => !tabled.includes(design)).map((design) => [design]);
  return tabled.length > 0 ? [tabled, ...others] : others;
}

/** Each design follows its baseline. Designs with the same baseline share its column. */
export function columns_of(searches: SearchReport[]): EventColumn[] {
  const columns: EventColumn[] = [];
  const baselines = new Set<string>();
  searches.forEach(({ variant, events, baseline, findings = [] }, design) => {
    const content = JSON.stringify([baseline?.name, baseline?.events]);
    if (baseline?.events.length && !baselines.has(content)) {
      baselines.add(content);
      columns.push({ name: `baseline: ${baseline.name}`, events: baseline.events, ranked: [] });
    }
    const earlier = searches.slice(0, design).filter((other) => other.variant === variant).length;
    const name = variant || (baseline && searches.length === 1 ? 'now' : 'base');
    const ranked = findings.filter(({ is_inherent }) => !is_inherent).map(({ id }) => id);
    columns.push({ name: earlier > 0 ? `${name} (${earlier + 1})` : name, events, design, ranked });
  });
  return columns;
}

/** Aligns the columns by event. A row that is inherent in all of them is left out, unless a ranked finding fails it. */
export function rows_of(columns: EventColumn[]): EventRow[] {
  const position = ({ event, theft }: EventVerdict) => {
    const kind = theft ? 'theft' : event;
    return EVENTS.includes(kind) ? EVENTS.indexOf(kind) : EVENTS.length;
  };
  // The event of a theft depends on its rank, and its title on its vault.
  const key_of = ({ event, title, theft }: EventVerdict) => (theft ? title : event);
  const verdicts = columns.flatMap(({ events }) => events).sort((a, b) => position(a) - position(b));
  return [...new Set(verdicts.map(key_of))].flatMap((key) => {
    const cells = columns.map(({ events }) => events.find((verdict) => key_of(verdict) === key));
    const named = cells.find((cell, i) => cell && (!cell.is_inherent || (cell.answer === 'ANSWER_FAILS' && columns[i].ranked.includes(cell.finding))));
    return named ? [{ key, title: named.title || key, cells }] : [];
  });
}

const CHANGES: Partial<Record<BaselineState, string>> = {
  BASELINE_STATE_NEW: 'new', BASELINE_STATE_WORSE: 'worse', BASELINE_STATE_UNCERTAIN: 'uncertain',
};

/** How a finding differs from the baseline, if it does. */
export function change_of({ baseline }: Finding): string | undefined {
  return baseline && CHANGES[baseline.state];
}

export function finding_of({ findings, unconfirmed }: SearchReport, id: string): Finding | undefined {
  return [...findings, ...unconfirmed].find((finding) => finding.id === id);
}

/** Those without a number come first: a gate or a game day has added them. */
export function findings_by_number({ findings, unconfirmed }: SearchReport): Finding[] {
  return [...findings, ...unconfirmed].sort((a, b) => a.number - b.number);
}

export const headline_of = ({ overview, headline }: SearchReport): string => overview?.headline || headline;
