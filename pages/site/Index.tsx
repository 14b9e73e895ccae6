// The first page of the site: all outages, the newest first.
import { has_happened } from '../records/stories.ts';
import { plural } from '../text/names.ts';
import { Exhibit, has_chokepoint, type Report } from './Exhibit.tsx';

export interface Notebook {
  href: string;
  title: string;
}

const is_real = ({ story }: Report) => story !== undefined && has_happened(story);

function newest_first(a: Report, b: Report): number {
  const date = (report: Report) => (is_real(report) ? report.record.start : '');
  return date(b).localeCompare(date(a));
}

export function Index({ reports, notebooks }: { reports: Report[]; notebooks: Notebook[] }) {
  const real = reports.filter(is_real);
  const alone = real.filter(({ record }) => has_chokepoint(record)).length;
  const invented = reports.length - real.length;
  return (
    <main class="museum">
      <header>
        <p>The outage museum</p>
        <h1>What was the single point of failure?</h1>
        <p>
          {plural(real.length, 'outage')}, rebuilt from public reports and simulated minute by minute. In{' '}
          {alone === real.length ? 'each' : alone} of them, everything that failed depended on one thing.{' '}
          {invented > 0 && `The list ends with ${plural(invented, 'invented case')}. `}
          Open an outage, and try its switches to see what would have prevented it.
        </p>
        <p>Or work it out yourself. These lessons contain exercises:</p>
        <ul>
          {notebooks.map(({ href, title }) => (
            <li key={href}>
              <a href={href}>{title}</a>
            </li>
          ))}
        </ul>
      </header>
      {[...reports].sort(newest_first).map((report) => (
        <Exhibit key={report.href} {...report} />
      ))}
      <footer>
        <small>
          All numbers come from simulations with one seed. Each scenario names its sources and says which numbers are guesses.
          Made with Chokepoint.
        </small>
      </footer>
    </main>
  );
}
