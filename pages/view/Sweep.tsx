// Many runs of one scenario: the range of each result, its mean, and which uncertain value decides it.
import type { MeasureReport, PointReport, SweepReport } from '../generated/schema.ts';
import { list_of, plural } from '../text/names.ts';
import { quantity, share } from '../text/numbers.ts';
import { Caveats } from './Caveats.tsx';

function point_name(point: PointReport, axes: string[]): string {
  const values = axes.map((axis, i) => `${axis} ${point.values[i]}`);
  return [point.variant || (values.length === 0 ? 'base' : ''), ...values].filter(Boolean).join(', ');
}

function Range({ measure, most }: { measure: MeasureReport; most: number }) {
  const at = (value: number) => `${(Math.max(0, value) / most) * 100}%`;
  const { mean } = measure;
  return (
    <span class="range" aria-hidden="true">
      <i class="all" style={{ left: at(measure.least), width: at(measure.most - measure.least) }} />
      {mean?.low !== undefined && mean.high !== undefined && (
        <i class="sure" style={{ left: at(mean.low), width: at(Math.min(mean.high, most) - Math.max(0, mean.low)) }} />
      )}
      {mean && <b style={{ left: at(mean.value) }} />}
    </span>
  );
}

/** Drawn values that explain a part of the variance worth naming. */
function decisive(points: PointReport[], name: string): string[] {
  const found = new Map<string, number>();
  for (const point of points) {
    for (const { drawn, explained } of point.measures.find((m) => m.name === name)?.influences ?? []) {
      found.set(drawn, Math.max(explained, found.get(drawn) ?? 0));
    }
  }
  return [...found]
    .filter(([, explained]) => explained >= 0.1)
    .sort((a, b) => b[1] - a[1])
    .slice(0, 3)
    .map(([drawn, explained]) => `${drawn} (up to ${Math.round(explained * 100)}%)`);
}

/** Empty if no run has a verdict. */
function verdict_of(point: PointReport): string {
  const counts = { holds: point.runs_holding, fails: point.runs_failing, unknown: point.runs_unknown, 'no fault': point.runs_without_fault };
  return Object.entries(counts)
    .filter(([, runs]) => Number(runs) > 0)
    .map(([word, runs]) => `${word} in ${plural(Number(runs), 'run')}`)
    .join(', ');
}

export function Sweep({ sweep, currency }: { sweep: SweepReport; currency: string }) {
  const names = [...new Set(sweep.points.flatMap((point) => point.measures.map((m) => m.name)))];
  return (
    <section class="sweep">
      <header>
        <h2>{sweep.sweep}: {plural(Number(sweep.runs_done), 'run')}</h2>
        <p class="hint">
          The pale bar contains all runs, the dark bar the mean with 95% confidence.
          {Number(sweep.runs_done) < Number(sweep.runs_planned) && ` ${plural(Number(sweep.runs_planned) - Number(sweep.runs_done), 'run')} missing.`}
          {Number(sweep.runs_failed) > 0 && ` ${plural(Number(sweep.runs_failed), 'run')} without a result.`}
        </p>
      </header>
      {names.map((name) => {
        const of = (point: PointReport) => point.measures.find((m) => m.name === name);
        const most = Math.max(1e-9, ...sweep.points.map((point) => of(point)?.most ?? 0));
        const drivers = decisive(sweep.points, name);
        return (
          <div class="swept" key={name}>
            <h3>
              {name} {drivers.length > 0 && <small>differences explained by {list_of(drivers)}</small>}
            </h3>
            {sweep.points.map((point) => {
              const measure = of(point);
              return (
                measure && (
                  <div class="point" key={point.point}>
                    <span>{point_name(point, sweep.axes)}</span>
                    <Range measure={measure} most={most} />
                    <span>
                      <b>{measure.mean ? quantity(measure.mean.value, measure.unit, currency) : 'no result'}</b>{' '}
                      <small>
                        {quantity(measure.least, measure.unit, currency)} to {quantity(measure.most, measure.unit, currency)}
                        {measure.within && `, ${share(measure.within.value)} as expected`}
                      </small>
                    </span>
                  </div>
                )
              );
            })}
          </div>
        );
      })}
      <Caveats caveats={sweep.points.filter(verdict_of).map((point) => `Verdict for ${point_name(point, sweep.axes)}: ${verdict_of(point)}.`)} />
    </section>
  );
}
