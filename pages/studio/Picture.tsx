// What follows from the text. While the text has mistakes, the last good picture stays, paler.
import { type Signal, useSignalEffect } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import type { AssessedRun } from '../records/read.ts';
import { Statements } from '../view/Sections.tsx';
import { Expectations, Verdict } from '../view/Verdict.tsx';
import { Comparison } from './Comparison.tsx';
import type { Designer } from './designer.ts';
import { Dials } from './Dials.tsx';
import { Hand } from './hands.ts';
import { Palette } from './Palette.tsx';
import type { Applied } from './ReviewStatus.tsx';
import { Risks } from './Risks.tsx';
import type { Guide } from './schema/guide.ts';
import type { Search } from './search.ts';
import { Spoken } from './Spoken.tsx';
import type { Studio } from './studio.ts';
import { StudioRegister } from './StudioRegister.tsx';
import { StudioReview } from './StudioReview.tsx';
import { StudioStage } from './StudioStage.tsx';
import { Trials } from './trials.ts';
import type { Dial } from './trials.ts';

export type View = 'risks' | 'review' | 'run';

export interface PictureProps {
  studio: Studio;
  guide: Guide;
  designer: Designer;
  search: Search;
  applied: Signal<Applied | undefined>;
  shown?: View;
  show: (view: View) => void;
}

function Invitation() {
  return (
    <section class="invitation">
      <h1>Describe your system</h1>
      <Statements rows={[['draw', 'Add its zones and components below.'], ['import', 'Drop a Compose file, Kubernetes objects or traces on this page.'], ['write', 'Type in the text. Ctrl-Space offers the fields.']]} />
    </section>
  );
}

export function Picture({ studio, guide, designer, search, applied, shown, show }: PictureProps) {
  const run = studio.run.value;
  const is_new = studio.is_new.value;
  const state = studio.has_errors.value || studio.trouble.value ? 'picture is-stale' : 'picture';
  return (
    <>
      {is_new && <Invitation />}
      {(is_new || shown === 'run' || (!shown && (run || studio.has_errors.value))) && <Palette studio={studio} guide={guide} designer={designer} />}
      {!run && !studio.has_errors.value && <p class="hint">Simulating…</p>}
      {run && shown && !is_new && (
        <div class={state} data-digest={run.record.digest} data-provisional={run.is_provisional || undefined}>
          {shown === 'risks' ? <StudioRegister studio={studio} designer={designer} /> : <Comparison studio={studio} />}
          {shown === 'run' && <OneRun record={run.record} search={search} studio={studio} designer={designer} guide={guide} />}
          <div hidden={shown !== 'review'}>
            <StudioReview studio={studio} search={search} designer={designer} record={run.record} applied={applied} show_run={() => show('run')} />
          </div>
        </div>
      )}
    </>
  );
}

interface OneRunProps {
  record: AssessedRun;
  search: Search;
  studio: Studio;
  designer: Designer;
  guide: Guide;
}

function OneRun({ record, search, studio, designer, guide }: OneRunProps) {
  const trials = useMemo(() => new Trials(guide), [guide]);
  useSignalEffect(() => {
    if (studio.question) trials.stop(); // a new question: its run gets the processors
  });
  useSignalEffect(() => {
    const run = studio.run.value;
    if (run && !run.is_provisional) void trials.start(run);
    else trials.stop();
  });
  useEffect(() => () => trials.stop(), [trials]);
  const hand = useMemo(() => new Hand(designer), [designer]);
  const turn = (dial: Dial, position: number, is_done: boolean) => {
    trials.hold();
    hand.move(dial.id.slice(dial.id.indexOf('.')), is_done, dial.choices[position]!.write);
    trials.turn(dial, position);
    if (is_done) trials.release(studio.run.value!);
  };
  const ghost = studio.ghost.value;
  return (
    <div class="one-run">
      <Spoken studio={studio} />
      <Verdict record={record} ghost={ghost} says_only_fails />
      <StudioStage studio={studio} guide={guide} designer={designer} record={record} review={search.report.value} />
      <Risks studio={studio} record={record} />
      {(trials.dials.value.length > 0 || record.outages.length > 0) && <Dials dials={trials.dials.value} turn={turn} />}
      <Expectations record={record} />
    </div>
  );
}
