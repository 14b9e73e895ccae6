// One run as one picture: bars for why it lasted, phases for what happened, and the map for how it spread. Every page shows runs
// through this component.
import { type Signal, useSignal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Storyline } from '../generated/schema.ts';
import { SaveSvg } from '../view/SaveSvg.tsx';
import type { Row } from './Bars.tsx';
import { contrast_of } from './captions.ts';
import { notes_of, phase_at, storyline_of } from './course.ts';
import type { MapEditor } from './editing.ts';
import { frame_at } from './frame.ts';
import { capability_id, place_id, type SystemGraph } from './graph.ts';
import { nodes_on_path } from './paths.ts';
import { Phases, Player } from './Player.tsx';
import { union_of } from './scene.ts';
import { type Panel, SystemMap } from './SystemMap.tsx';
import { type Playback, type Timeline, timeline_of } from './timeline.ts';

export interface StagedRun {
  run: Playback;
  title?: ComponentChildren;
}

interface StageProps {
  /** With two, both get a map. The bars and phases are those of the last. */
  runs: [StagedRun] | [StagedRun, StagedRun];
  /** Runs that may be shown later, the one without remedies first. The layout has room for all of them. */
  family?: Playback[];
  /** Seconds into the run; undefined until the reader has chosen a time. */
  time?: Signal<number | undefined>;
  /** What is shown until then. Default: the phase with the most harm. */
  opens_at_s?: number;
  /** The capability to follow. Default: the one that suffers most, or a theft. */
  follows?: string;
  /** The reader chooses another one. Default: the stage remembers it. */
  follow?: (capability: string) => void;
  editor?: MapEditor;
  /** Stands beside the bars: what would have helped. */
  aside?: ComponentChildren;
  /** Stands below the map. */
  children?: ComponentChildren;
}

const MOST_CAPABILITY_ROWS = 4;
const MOST_LARGE_CARDS = 3;

/** Those of the run without remedies keep their places. */
function rows_of(timelines: Timeline[], lines: Storyline[], graph: SystemGraph): Row[] {
  const part_of = (subject: string) => timelines.flatMap(({ parts }) => parts.get(subject) ?? []).find(Boolean);
  const main = [...new Set(lines.flatMap(({ main_parts }) => main_parts))].flatMap((subject) => part_of(subject) ?? []);
  const told = timelines.flatMap(({ course }) => course.storylines.map(({ capability }) => capability)).filter(Boolean);
  const all = [...new Set([...told, ...graph.nodes.filter(({ component }) => !component).map(({ name }) => name)])];
  const harmed = all.filter((name) => part_of(name) ?? name === lines[0].capability);
  const capabilities = (harmed.length > 0 ? harmed : all).slice(0, MOST_CAPABILITY_ROWS);
  const title_of = (id: string) => graph.nodes.find((node) => node.id === id)?.title;
  return [
    ...main.sort((a, b) => Number(a.scope === 'component') - Number(b.scope === 'component'))
      .map(({ scope, subject, title }) => ({ subject, title: scope === 'fault' ? `fault: ${title}` : (title_of(subject) ?? title), is_capability: false })),
    ...capabilities.map((subject) => ({ subject, title: title_of(capability_id(subject)) ?? subject, is_capability: true })),
  ];
}

/** Only the causes of the opening phase get large cards. */
function large_cards(timelines: Timeline[], line: Storyline): Map<string, string[][]> {
  const causes = line.phases.filter((_, i) => i === phase_at(line, line.opens_at_s)).flatMap((phase) => phase.causes).slice(0, MOST_LARGE_CARDS);
  return new Map(causes.map((id) => [id, timelines.flatMap(({ parts }) => parts.get(id)?.spans.map(notes_of) ?? [])]));
}

export function Stage({ runs, family, time: shared_time, opens_at_s, follows, follow, editor, aside, children }: StageProps): JSX.Element | null {
  const own_time = useSignal<number | undefined>(undefined);
  const time = shared_time ?? own_time;
  const [is_playing, set_playing] = useState(false);
  const [chosen, choose] = useState<string>();
  const [first, last] = [runs[0].run, runs[runs.length - 1].run];
  const graph = useMemo(() => {
    const all = [...new Set([...(family ?? []), first, last])];
    return union_of(all.map((run) => run.design ?? timeline_of(run).design), all, editor !== undefined);
  }, [family, first, last]);
  const picture = useMemo(() => {
    // A switch keeps the clock, the rows and the cards, so these come from the run without remedies.
    const [base, shown] = [timeline_of(family?.[0] ?? last), timeline_of(last)];
    const base_line = storyline_of(base.course, chosen ?? follows, base.run.horizon_s);
    const line = storyline_of(shown.course, base_line.capability, last.horizon_s);
    const lines = line.phases.length > 0 ? [base_line, line] : [base_line];
    const both = [base, shown];
    const ever_out = both.flatMap(({ course }) => course.parts.filter(({ scope }) => scope !== 'fault'));
    return {
      shown, line,
      before: base === shown ? undefined : base,
      opening_s: base_line.opens_at_s,
      stretch: { from_s: Math.min(...lines.map(({ from_s }) => from_s)), to_s: Math.max(...lines.map(({ to_s }) => to_s)) },
      rows: rows_of(both, lines, graph),
      notes: editor ? undefined : large_cards(both, base_line),
      path_for: editor ? undefined : (is_narrow: boolean) => nodes_on_path(graph, both, base_line.capability, is_narrow),
      pinned: [...new Set([
        ...[...lines.flatMap(({ main_parts }) => main_parts), ...base.hits.map(({ target }) => target)].map((name) => (graph.all_places.includes(name) ? place_id(name) : name.split('/')[0])),
        ...ever_out.filter(({ scope }) => scope === 'component').map(({ subject }) => subject),
      ])],
    };
  }, [graph, chosen, follows]);
  const { shown, line, stretch } = picture;
  const at_s = Math.min(Math.max(first.horizon_s, last.horizon_s), time.value ?? opens_at_s ?? picture.opening_s);
  const panels = runs.map(({ run, title }): Panel => {
    const timeline = timeline_of(run);
    const has_retries = run.samples?.gauges.some(({ metric }) => metric === 'retries');
    const has_lies = timeline.hits.some(({ state }) => state === 'lying');
    const heading = runs.length > 1 && <b class="stage-title">{title}</b>;
    const frame = frame_at(timeline, at_s, line.capability);
    for (const [id, part] of timeline === shown ? frame.parts : []) {
      const contrast = picture.before && picture.notes?.has(id) && contrast_of(id, picture.before, shown, at_s);
      if (contrast) part.notes = [contrast];
    }
    return { heading, design: timeline.design, has_retries, has_lies, has_run: true, frame };
  });
  if (!(stretch.to_s > stretch.from_s)) return null;
  const seek = (to_s: number) => { time.value = to_s; };
  const play = (plays: boolean) => {
    if (plays && (time.value === undefined || at_s >= stretch.to_s)) seek(stretch.from_s);
    set_playing(plays);
  };
  return (
    <div class={is_playing ? 'stage is-playing' : 'stage'} data-time={at_s}>
      <div class={aside ? 'stage-story has-aside' : 'stage-story'}>
        <div class="stage-bars">
          {runs.length === 1 && runs[0].title && <b class="stage-title">{runs[0].title}</b>}
          <Player timeline={shown} before={picture.before} line={line} rows={picture.rows} stretch={stretch} at_s={at_s} seek={seek} follow={follow ?? choose} is_playing={is_playing} set_playing={play} />
        </div>
        <Phases timeline={shown} line={line} at_s={at_s} seek={(to_s) => { set_playing(false); seek(to_s); }} />
        {aside && <div class="stage-aside">{aside}</div>}
      </div>
      <SystemMap graph={graph} panels={panels} pinned={picture.pinned} path_for={picture.path_for} notes={picture.notes} editor={editor} />
      {children}
      {!editor && <SaveSvg name="picture" />}
    </div>
  );
}
