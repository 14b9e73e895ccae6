// A year: how available each capability is, what spends its error budget, and what each variant buys.
import { useState } from 'preact/hooks';
import type { YearOfCapability, YearOfDesign, YearReport } from '../generated/schema.ts';
import { spending_of } from '../records/year.ts';
import { duration } from '../text/durations.ts';
import { list_of, plural } from '../text/names.ts';
import { how_often, money, share } from '../text/numbers.ts';
import { Bands } from './Bands.tsx';
import { Caveats } from './Caveats.tsx';
import { Fold } from './Fold.tsx';
import { Judgement } from './Judgement.tsx';
import { verdict_of } from './YearVerdict.tsx';

function Budget({ year, most_s }: { year: YearOfCapability; most_s: number }) {
  const width = (seconds: number) => `${(seconds / most_s) * 100}%`;
  return (
    <span class="budget" aria-hidden="true">
      {year.budget_s !== undefined && <i class="allowed" style={{ width: width(year.budget_s) }} />}
      <i class={year.is_over_budget ? 'lost over' : 'lost'} style={{ width: width(year.lost_s) }} />
      {year.lost_low_s !== undefined && year.lost_high_s !== undefined && (
        <i class="confidence" style={{ left: width(year.lost_low_s), width: width(year.lost_high_s - year.lost_low_s) }} />
      )}
    </span>
  );
}

function Capability({ year, most_s }: { year: YearOfCapability; most_s: number }) {
  const { lost_s } = year;
  const has_missed = year.is_over_budget;
  const { shown, faults_left, pairs_left } = spending_of(year);
  const left = [faults_left > 0 && plural(faults_left, 'more fault'), pairs_left > 0 && `${plural(pairs_left, 'pair')} of faults`].filter((text): text is string => !!text);
  return (
    <div class="year-of">
      <h3>
        {year.capability} <b class={has_missed ? 'bad' : ''}>{share(year.availability)}</b>
      </h3>
      <Budget year={year} most_s={most_s} />
      <p>
        {year.text} <em class={has_missed || year.missed_objectives.length > 0 ? 'bad' : ''}>{year.slo_text}</em>
      </p>
      <ul>
        {shown.map((fault) => (
          <li key={fault.faults.join()}>
            <span>{fault.faults.join(' + ') || 'without any fault'}</span>
            <span class="part">
              <i style={{ width: `${(fault.lost_s / Math.max(lost_s, 1e-9)) * 100}%` }} />
            </span>
            <small>
              {duration(fault.lost_s)}
              {fault.faults.length > 0 && `: ${how_often(fault.times)}, ${duration(fault.lost_each_s)} each`}
            </small>
          </li>
        ))}
        {left.length > 0 && <li>{list_of(left)}</li>}
      </ul>
    </div>
  );
}

function FaultVerdicts({ design: { judgements } }: { design: YearOfDesign }) {
  if (judgements.length === 0) return null;
  const held = judgements.filter(({ answer }) => answer === 'ANSWER_HOLDS');
  const conditional = held.filter(({ conditions }) => conditions.length > 0).length;
  const says = `The design holds in ${held.length} of ${plural(judgements.length, 'fault')}, each alone and at its worst`;
  return (
    <Fold says={conditional > 0 ? `${says}; in ${conditional} of them only under assumptions` : says}>
      {judgements.map((one) => <Judgement key={one.faults.join()} judgement={one} />)}
    </Fold>
  );
}

function Net({ design, first, currency }: { design: YearOfDesign; first: YearOfDesign; currency: string }) {
  if (design.net_gain === undefined) return <td>{design === first ? '–' : 'unknown'}</td>;
  const net = Math.round(design.net_gain);
  const is_bound = first.capabilities.some((c) => c.is_lower_bound && c.value_lost > 0 && !c.value_is);
  return (
    <td class={net > 0 ? 'good' : ''}>
      {is_bound && 'at least '}{net > 0 && '+'}{net < 0 && '−'}{money(Math.abs(net), currency)}
    </td>
  );
}

export interface YearProps {
  year: YearReport;
  currency: string;
  /** The result stands above already. */
  is_below_verdict?: boolean;
}

export function Year({ year, currency, is_below_verdict = false }: YearProps) {
  const [chosen, choose] = useState(0);
  const design = year.designs[chosen] ?? year.designs[0];
  if (!design) return null;
  const all = year.designs.flatMap((d) => d.capabilities);
  const most_s = Math.max(1, ...all.flatMap((c) => [c.lost_s, c.lost_high_s ?? 0, c.budget_s ?? 0]));
  const capabilities = year.designs[0]!.capabilities.map((c) => c.capability);
  const lost = (d: (typeof year.designs)[number]) => d.capabilities.reduce((sum, c) => sum + c.value_lost, 0);
  const has_money = year.designs.some((d) => lost(d) >= 1);
  const has_lost_writes = year.designs.some((d) => d.lost_writes_s > 0);
  const has_price = year.designs.some((d) => d.price > 0);
  const has_net = year.designs.some((d) => d.net_gain !== undefined);
  return (
    <section class="year">
      <header>
        <h2>{is_below_verdict ? 'Causes of downtime' : 'In a year'}{design.variant && ` with ${design.variant}`}</h2>
        {!is_below_verdict && chosen === 0 && <p class="review-headline">{verdict_of(year).join(' ')}</p>}
        <p class="hint">
          Expected from how often each fault happens. The pale bar is the error budget
          {all.some((c) => c.lost_low_s !== undefined) && ', and the blue line the 95% confidence interval'}.
        </p>
      </header>
      <div class="years">
        {design.capabilities.map((c) => (
          <Capability key={c.capability} year={c} most_s={most_s} />
        ))}
      </div>
      {design.lost_writes_text && <p class="lost-writes">{design.lost_writes_text}</p>}
      <Bands bands={design.range_bands} />
      <FaultVerdicts design={design} />
      <Caveats caveats={design.caveats} />
      {year.designs.length > 1 && (
        <table>
          <caption>Variants compared</caption>
          <thead>
            <tr>
              <th scope="col">downtime a year</th>
              {capabilities.map((name) => (
                <th scope="col" key={name}>{name}</th>
              ))}
              {has_lost_writes && <th scope="col">writes</th>}
              {has_money && <th scope="col">{year.value_label || 'value lost'}</th>}
              {has_price && <th scope="col">price</th>}
              {has_net && <th scope="col">net</th>}
            </tr>
          </thead>
          <tbody>
            {year.designs.map((d, i) => (
              <tr key={i} class={i === chosen ? 'chosen' : ''}>
                <th scope="row">
                  <button type="button" aria-pressed={i === chosen} onClick={() => choose(i)}>{d.variant || 'base'}</button>
                </th>
                {capabilities.map((name) => {
                  const c = d.capabilities.find((x) => x.capability === name);
                  const has_missed = c !== undefined && c.is_over_budget;
                  return (
                    <td key={name} class={has_missed ? 'bad' : ''}>
                      {c?.is_lower_bound && 'at least '}{c ? duration(c.lost_s) : '–'}{has_missed && ' (over budget)'}
                      {c?.missed_objectives.map(({ objective, times, text }) => (
                        <div key={objective} title={text}><small class="bad">misses {objective} {times ? how_often(times) : 'always'}</small></div>
                      ))}
                    </td>
                  );
                })}
                {has_lost_writes && <td>{d.lost_writes_s > 0 ? duration(d.lost_writes_s) : 'none'}</td>}
                {has_money && (
                  <td>
                    {money(lost(d), currency)}
                    {i > 0 && Math.abs(lost(year.designs[0]!) - lost(d)) >= 1 && (
                      <small class={lost(d) < lost(year.designs[0]!) ? 'good' : 'bad'}>
                        {' '}
                        {lost(d) < lost(year.designs[0]!) ? '−' : '+'}
                        {money(Math.abs(lost(year.designs[0]!) - lost(d)), currency)}
                      </small>
                    )}
                  </td>
                )}
                {has_price && <td>{d.price > 0 ? money(d.price, currency) : 'not stated'}</td>}
                {has_net && <Net design={d} first={year.designs[0]!} currency={currency} />}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
