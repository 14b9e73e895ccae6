// One scenario from the verdict to the command that repeats it. With several designs, one of them is chosen.
import type { ComponentChildren } from 'preact';
import type { Briefing } from '../generated/schema.ts';
import { design_name } from '../records/differences.ts';
import type { AssessedRun } from '../records/read.ts';
import { capital } from '../text/names.ts';
import { Designs } from '../view/Designs.tsx';
import { Head } from '../view/Head.tsx';
import type { StagedDesign } from '../view/Review.tsx';
import { Sentence } from '../view/Sentence.tsx';
import { Switch } from '../view/Switch.tsx';
import { Verdict } from '../view/Verdict.tsx';
import { usePosition } from './address.ts';
import { ComparingStage } from './ComparingStage.tsx';

const MOST_RESULTS = 5;

export interface StoryProps {
  records: AssessedRun[];
  /** The designs side by side. */
  comparison: Briefing;
  /** For runs that are not the main result of the page. */
  title?: string;
  /** What comes first on the page, and so takes the map. */
  opening?: (stage: ComponentChildren, staged: StagedDesign) => ComponentChildren;
}

export function Story({ records, comparison, title, opening }: StoryProps) {
  const prefix = `${encodeURIComponent(records[0]!.scenario)}:`;
  const [chosen, choose] = usePosition(`${prefix}design`, records.length);
  const record = records[chosen]!;
  const show = (variant: string) => {
    if (variant !== record.variant) choose(records.findIndex((run) => run.variant === variant));
  };
  const staged = (run: AssessedRun) => ({
    run,
    title: <>{records.length > 1 && `Design “${run.design?.variant_title ?? design_name(run, records)}”: `}<Sentence statement={run.findings.headline} currency={run.currency} /></>,
  });
  // Each design answers for the capability that the picture follows.
  const followed = records[0].findings.course?.storylines[0]?.capability;
  const result_of = ({ findings, currency }: AssessedRun) => {
    const part = findings.course?.parts.find(({ subject }) => subject === followed);
    return part && findings.course?.storylines[0].capability !== followed ? `${capital(part.title)} is ${part.summary}.` : <Sentence statement={findings.headline} currency={currency} />;
  };
  const designs = records.length > 1 && (
    <>
      <b>What would help?</b>
      <Switch label="Design on the map" choices={records.map((run, value) => ({ value, text: design_name(run, records) }))} chosen={chosen} choose={choose} />
      <ul class="design-results">
        {records.map((run, i) => i !== chosen && <li key={i}><b>{design_name(run, records)}:</b> {result_of(run)}</li>).filter(Boolean).slice(0, MOST_RESULTS)}
      </ul>
    </>
  );
  const stage = <ComparingStage base={staged(records[0]!)} chosen={staged(record)} family={records} prefix={prefix} aside={designs} />;
  return (
    <>
      {opening?.(stage, { variant: record.variant, show })}
      <div class={title ? 'story example' : 'story'}>
        {title ? <h2>{title}{chosen > 0 && `, in the design ${design_name(record, records)}`}</h2> : <Head record={record} />}
        {!opening && stage}
        <Verdict record={record} is_example={title !== undefined} />
        {chosen === 0 && record.design?.about && <p class="about">{record.design.about}</p>}
        {records.length > 1 && !records.every(({ findings }) => findings.has_no_fault && findings.headline?.kind === 'KIND_UNHARMED') && <Designs records={records} briefing={comparison} chosen={chosen} choose={choose} />}
      </div>
    </>
  );
}
