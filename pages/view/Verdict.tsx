// The first thing on a page: what nobody can do, what it hangs on, what it costs.
import { parts_off } from '../records/places.ts';
import type { Link } from '../generated/schema.ts';
import { type AssessedRun, down_in } from '../records/read.ts';
import { duration } from '../text/durations.ts';
import { list_of, short_places } from '../text/names.ts';
import { count, money } from '../text/numbers.ts';
import { Bands } from './Bands.tsx';
import { Delta } from './Delta.tsx';
import { Figure } from './Figure.tsx';
import { Judgement } from './Judgement.tsx';
import { Sentence } from './Sentence.tsx';

const MOST_ASSUMPTIONS = 3;
const MOST_LOOPS = 3;

/** What happens to the thing on which everything hangs. */
function fate(record: AssessedRun, link: Link): string {
  const off = parts_off(record, link);
  if (!off || (link.scope === 'place' && record.design?.incident)) return ''; // nobody publishes racks
  const is_one = off === 'the only';
  if (link.scope === 'place') return `, where ${off} ${is_one ? 'rack shuts' : 'racks shut'} down`;
  // A provider or a certificate stands nowhere and has no replicas to lose.
  if (is_one && !record.design?.components?.[link.subject]?.in?.length) return ', which is down';
  return `, which loses ${is_one ? 'its only replica' : `${off} replicas`}`;
}

function Because({ record }: { record: AssessedRun }) {
  const { chokepoints, faults } = record.findings;
  const down = down_in(record);
  if (down.length === 0) return null;
  const places = short_places(Object.keys(record.design?.places ?? {}));
  const longest_first = [...record.outages].sort((a, b) => b.to_s - b.from_s - (a.to_s - a.from_s));
  const first = longest_first.flatMap((outage) => outage.links).find((link) => link.subject === chokepoints[0]);
  if (first && chokepoints.length === 1) {
    return (
      <>
        {first.state === 'deceived' ? 'Deceived first' : 'Root cause'}: <mark>{places.get(first.subject) ?? first.subject}</mark>
        {fate(record, first)}.{' '}
      </>
    );
  }
  if (chokepoints.length > 1) {
    return <>Root causes: {list_of(chokepoints.map((name) => places.get(name) ?? name))}. </>;
  }
  return faults.length > 1 ? <>Root cause: {list_of(faults)} together. </> : null;
}

export interface VerdictProps {
  record: AssessedRun;
  /** The run before a gesture: the costs show the difference from it. */
  ghost?: AssessedRun;
  /** The page opens with something larger, of which this run is an example. */
  is_example?: boolean;
  /** In the studio, one run can show that a design fails, but only its review says that it holds. */
  says_only_fails?: boolean;
}

export function Verdict({ record, ghost, is_example = false, says_only_fails = false }: VerdictProps) {
  const Title = is_example ? 'h3' : 'h1';
  const { findings, judgement } = record;
  const has_verdict = !findings.has_no_verdict && (!says_only_fails || judgement?.answer === 'ANSWER_FAILS');
  // What was lost before is still worth a line when nothing is lost any more.
  const cost = record.costs[0] ?? (ghost?.costs[0] && { ...ghost.costs[0], amount: 0 });
  const cost_before = ghost && (ghost.costs.find((one) => one.what === cost?.what)?.amount ?? 0);
  return (
    <section class={is_example ? 'verdict example' : 'verdict'}>
      <div class="says">
        <Title>
          <Sentence statement={findings.headline} currency={record.currency} />
        </Title>
        <p>
          {findings.details.map((detail) => (
            <span class={detail.kind === 'KIND_UNHARMED' ? 'soft' : undefined}>
              <Sentence statement={detail} currency={record.currency} />{' '}
            </span>
          ))}
          <Because record={record} />
        </p>
        {[...new Set(record.outages.flatMap(({ loops }) => loops.map(({ text }) => text)))].slice(0, MOST_LOOPS).map((text) => (
          <p key={text} class="loop"><b>Feedback loop:</b> {text}.</p>
        ))}
        {has_verdict && <Judgement briefing={record.briefing} />}
        {findings.assumptions?.slice(0, MOST_ASSUMPTIONS).map((text) => (
          <p key={text} class="assumed">
            <b>Assumed:</b> {text}
          </p>
        ))}
        {record.seed_warning && <p class="seed-warning">{record.seed_warning}</p>}
      </div>
      <dl class="figures">
        {cost && (
          <Figure
            value={money(cost.amount, record.currency)}
            delta={<Delta now={cost.amount} before={cost_before} text={(amount) => money(amount, record.currency)} />}
          >
            {cost.what}
          </Figure>
        )}
        {findings.requested > 0 && !(is_example && record.design?.incident) && (
          <Figure
            value={count(findings.failed)}
            of={`of ${count(findings.requested)}`}
            delta={<Delta now={findings.failed} before={ghost?.findings.failed} text={count} />}
          >
            requests fail
          </Figure>
        )}
        {record.costs.slice(1).map(({ amount, what }) => (
          <Figure key={what} value={money(amount, record.currency)}>
            {what}
          </Figure>
        ))}
        {findings.onset_s !== undefined && (
          <Figure value={findings.onset_s < 1 ? 'at once' : duration(findings.onset_s)}>from fault to first outage</Figure>
        )}
      </dl>
      <Bands bands={record.range_bands} says_only_fails={says_only_fails} />
    </section>
  );
}
