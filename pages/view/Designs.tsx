// The same day in several designs, each on one time axis. A click chooses the design that the page shows.
import type { Briefing, Briefing_Section } from '../generated/schema.ts';
import { differences } from '../records/differences.ts';
import { capability_rows } from '../records/history.ts';
import { type AssessedRun, down_in } from '../records/read.ts';
import { duration } from '../text/durations.ts';
import { placed } from './Lane.tsx';
import { SaveSvg } from './SaveSvg.tsx';
import { Result, SectionTable } from './Sections.tsx';

const MOST_STRIPS = 5;
const MOST_CHANGES = 3;

interface DesignsProps {
  records: AssessedRun[];
  briefing: Briefing;
  /** The position in `records` of the design that the page shows. */
  chosen: number;
  choose: (index: number) => void;
}

function Strips({ record, names }: { record: AssessedRun; names: string[] }) {
  const stretch = { from_s: 0, to_s: record.horizon_s };
  const rows = new Map(capability_rows(record).map((row) => [row.name, row]));
  return (
    <span class="strips">
      {names.map((name) => (
        <i key={name} title={name}>
          {rows.get(name)?.bars.map((bar) => {
            const style = placed(bar.from_s, bar.to_s, stretch);
            return style && <i class={bar.tone} style={style} title={`${name}: ${bar.state} ${duration(bar.to_s - bar.from_s)}`} />;
          })}
        </i>
      ))}
    </span>
  );
}

export function Designs({ records, briefing, chosen, choose }: DesignsProps) {
  const names = [...new Set([...records.flatMap(down_in), ...records.flatMap((record) => capability_rows(record).map((row) => row.name))])].slice(0, MOST_STRIPS);
  const changes_of = ({ design }: AssessedRun) => (design && records[0].design ? differences(records[0].design, design) : []);
  const own = (section: Briefing_Section) => (section.id !== 'designs' ? undefined : (
    <SectionTable
      section={section}
      lead={(name, index) => {
        const changes = changes_of(records[index]);
        return (
          <>
            <button type="button" class="review-link" aria-pressed={chosen === index} onClick={() => choose(index)}>{name}</button>
            <small title={changes.join('\n')}>{changes.slice(0, MOST_CHANGES).join('; ')}{changes.length > MOST_CHANGES && `; ${changes.length - MOST_CHANGES} more`}</small>
          </>
        );
      }}
      extra={(_, index) => <Strips record={records[index]} names={names} />}
    />
  ));
  return <Result name="designs" briefing={briefing} own={own}><SaveSvg name="designs" /></Result>;
}
