// One or two frames of a system in the same layout, with the details of the selected part.
import { X, Zap } from 'lucide';
import type { ComponentChildren, JSX } from 'preact';
import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Finding, Scenario } from '../generated/schema.ts';
import { FoldedChips, ZoneChips } from './Chips.tsx';
import { describe } from './describe.ts';
import type { MapEditor } from './editing.ts';
import { type Frame, is_harmed, type PartState } from './frame.ts';
import { FrameView } from './FrameView.tsx';
import { graph_of, place_id, type SystemGraph } from './graph.ts';
import { MOST_UNGROUPED } from './groups.ts';
import { Icon } from './Icon.tsx';
import { type Contents, NARROW } from './layout.ts';
import { calls_between } from './paths.ts';
import { scene_of, union_of, zones_of } from './scene.ts';
import { still_frame } from './still.ts';
import { compact, some_names, state_in_words, traffic_in_words } from './words.ts';

export interface Panel {
  heading?: ComponentChildren;
  design: Scenario;
  frame: Frame;
  /** At any time of its run. */
  has_retries?: boolean;
  has_lies?: boolean;
  has_run?: boolean;
}

interface SystemMapProps {
  graph: SystemGraph;
  panels: Panel[];
  /** Ids of the parts that matter most. No group hides them. */
  pinned: string[];
  /** The ids to draw, for a phone or a wider screen. The others fold into one row. */
  path_for?: (is_narrow: boolean) => Set<string> | undefined;
  notes?: Contents['notes'];
  editor?: MapEditor;
}

const MOST_PINNED = 8;
const LEAST_PANEL_WIDTH = 340;

function Details({ id, part, design }: { id: string; part: PartState; design: Scenario }) {
  const graph = graph_of(design);
  const node = graph.nodes.find((one) => one.id === id);
  const replicas = part.dots.filter(({ tone, is_standby }) => tone !== 'unknown' && !is_standby);
  const causes = (part.waits_for ?? []).map((cause) => graph.nodes.find((one) => one.id === cause)?.title ?? cause);
  const facts = [
    state_in_words(part),
    replicas.length > 1 && `${replicas.filter(({ tone }) => tone === 'up').length} of ${replicas.length} up`,
    ...(part.traffic ? Object.values(traffic_in_words(part.traffic)) : []),
    part.backlog && `${compact(part.backlog.waiting)} waiting`,
    ...part.faults.map((fault) => `fault: ${fault}`),
  ];
  return (
    <>
      <p><b>{node?.title ?? id.replace('place ', '')}</b> {facts.filter(Boolean).join(', ')} {node && <span class="soft">({describe(node, graph)})</span>}</p>
      {part.counted && <dl class="map-counts" aria-label="Counted before the fault">{part.counted.rows.map(([label, value]) => <div key={label}><dt>{label}</dt><dd>{value}</dd></div>)}</dl>}
      {causes.length > 0 && <p class="map-why">It waits for {some_names(causes)}.</p>}
      {Boolean(part.notes?.length) && <p class="map-why">{part.notes?.join(' ')}</p>}
    </>
  );
}

function Key({ graph, panels, columns }: { graph: SystemGraph; panels: Panel[]; columns: string[] }) {
  const has_run = panels[0].has_run ?? false;
  const has_lies = panels.some((panel) => panel.has_lies ?? [...panel.frame.parts.values()].some(({ tone }) => tone === 'deceived'));
  const dashed = [...new Set(graph.edges.map(({ kind }) => kind))].filter((kind) => kind !== 'required');
  const line = (kind: string, text: string) => <span><i class={`map-key-${kind}`} />{text}</span>;
  const has = (field: 'standby' | 'quorum' | 'funds') => graph.nodes.some(({ component }) => component?.[field] && component.members.length === 0);
  const mark = (tone: string, text: string, kind = '') => <span><i class={`map-dot ${kind}`} data-tone={tone} />{text}</span>;
  return (
    <p class="map-key">
      {has_run && <>{line('cause', 'cause')}{line('waits', 'waits for one')}{line('works', 'works')}{mark('up', 'replica')}{mark('down', 'lost')}</>}
      {(has_lies || has('funds')) && mark('deceived', 'lying or deceived')}
      {has_run && has('quorum') && mark('up', 'leader', 'is-leading')}
      {has('standby') && mark(has_run ? 'up' : 'unknown', 'standby', 'is-standby')}
      {has_run && <span><span class="map-fault"><Icon of={Zap} /></span>fault</span>}
      {panels.some(({ has_retries }) => has_retries) && line('retries', 'retries')}
      {graph.edges.length > 0 && <span>A → B: B needs A</span>}
      {panels.some(({ frame }) => [...frame.calls.values()].some(({ traffic }) => traffic)) && line('flow', 'traffic')}
      {panels.some(({ frame }) => [...frame.parts.values()].some(({ counted }) => counted)) && <span>2×: calls per request, counted before the fault</span>}
      {dashed.length > 0 && line('dashed', dashed.join(' or '))}
      {columns.length > 1 && <span>Columns: {columns.join(', ')}</span>}
    </p>
  );
}

export function SystemMap({ graph: whole, panels, pinned, path_for, notes, editor }: SystemMapProps): JSX.Element {
  const root = useRef<HTMLDivElement>(null);
  const list_id = useId();
  const [width, set_width] = useState(0);
  const [is_unfolded, set_unfolded] = useState(false);
  const [opened, set_opened] = useState<string[]>([]);
  const [selection, set_selection] = useState<{ id?: string; panel: number }>({ panel: 0 });
  useLayoutEffect(() => {
    const measure = () => { set_width(root.current?.clientWidth ?? 0); };
    // A new height within the observer's callback would call it again.
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    if (root.current) observer.observe(root.current);
    measure();
    return () => { observer.disconnect(); };
  }, []);
  const columns = width >= panels.length * LEAST_PANEL_WIDTH ? panels.length : 1;
  const apart = [...pinned.slice(0, MOST_PINNED), ...opened];
  const is_narrow = width / columns <= NARROW;
  const { graph, folded } = useMemo(() => {
    const path = is_unfolded ? undefined : path_for?.(is_narrow);
    if (!path) return { graph: whole, folded: [] };
    const others = whole.nodes.filter(({ id }) => !path.has(id)).sort((a, b) => Number(pinned.includes(b.id)) - Number(pinned.includes(a.id)));
    const nodes = whole.nodes.filter(({ id }) => path.has(id));
    const places = whole.places.filter((place) => nodes.some((node) => node.places.includes(place)));
    return { graph: { ...whole, nodes, places, edges: whole.edges.filter(({ from, to }) => path.has(from) && path.has(to)) }, folded: others };
  }, [whole, path_for, is_narrow, is_unfolded]);
  const scene = useMemo(() => (width > 0 ? scene_of(graph, new Set(apart), width / columns, notes) : undefined), [graph, apart.join(), width, columns, notes]);
  const zones = useMemo(() => zones_of(editor ? whole.places : whole.all_places.filter((path) => pinned.includes(place_id(path))), whole.places), [whole, pinned.join()]);

  const { id } = selection;
  const chosen = Math.min(selection.panel, panels.length - 1);
  const part = panels[chosen].frame.parts.get(id ?? '');
  const highlighted = (panel: number) => {
    if (!part || id === undefined || !graph.nodes.some((node) => node.id === id)) return undefined;
    const causes = panels[panel].frame.parts.get(id)?.waits_for ?? [];
    if (causes.length > 0) return new Set([id, ...causes, ...causes.flatMap((cause) => calls_between(whole, id, cause).map(({ from }) => from))]);
    return editor ? undefined : new Set([id, ...graph.edges.flatMap(({ from, to }) => (from === id || to === id ? [from, to] : []))]);
  };
  const select = (panel: number, wanted?: string) => {
    const group = scene?.cards.find((card) => card.id === wanted && card.nodes.length > 1);
    if (group) set_opened([...opened, ...group.nodes.map((node) => node.id)]);
    else set_selection({ id: wanted, panel });
  };
  const find = (name: string) => {
    const node = whole.nodes.find((one) => one.name === name);
    if (!node) return;
    if (folded.includes(node)) set_unfolded(true);
    set_opened([node.id]);
    set_selection({ id: node.id, panel: chosen });
  };
  return (
    <div class="map" ref={root}>
      {whole.nodes.length > MOST_UNGROUPED && (
        <div class="map-groups">
          <input type="search" aria-label="Find a part" placeholder="Find a part" list={list_id} onInput={(event) => { find(event.currentTarget.value); }} />
          <datalist id={list_id}>{whole.nodes.map((node) => <option key={node.id} value={node.name} />)}</datalist>
          {opened.length > 0 ? <button type="button" onClick={() => { set_opened([]); }}>Close the groups</button> : graph.nodes.length > MOST_UNGROUPED && <small>Select a group to open it.</small>}
        </div>
      )}
      <div class={columns > 1 ? 'map-panels is-split' : 'map-panels'}>
        {panels.map(({ heading, frame }, i) => (
          <div key={panels.length - i} class="map-panel">
            <div class="map-heading">{heading}<ZoneChips zones={zones} frame={frame} selected={id} select={(wanted) => { select(i, wanted); }} editor={editor} /></div>
            {scene && <FrameView scene={scene} frame={frame} selected={id} highlighted={highlighted(i)} select={(wanted) => { select(i, wanted); }} editor={editor} />}
            <FoldedChips nodes={folded} frame={frame} selected={id} select={(wanted) => { select(i, wanted); }} unfold={() => { set_unfolded(true); }} />
          </div>
        ))}
      </div>
      <Key graph={graph} panels={panels} columns={scene?.columns.map(({ label }) => label) ?? []} />
      {id !== undefined && part && (
        <div class="map-detail">
          <button type="button" class="map-close" aria-label="Close the details" onClick={() => { select(chosen); }}><Icon of={X} /></button>
          <Details id={id} part={part} design={panels[chosen].design} />
          {editor?.controls(id)}
        </div>
      )}
    </div>
  );
}

/** A design without a run, and the way of a finding through it. */
export function StillMap({ design, finding }: { design: Scenario; finding?: Finding }): JSX.Element {
  const graph = useMemo(() => union_of([design], []), [design]);
  const frame = useMemo(() => still_frame(design, finding), [design, finding]);
  const pinned = [...frame.parts].filter(([, { tone }]) => is_harmed(tone)).sort(([, a], [, b]) => Number(a.tone === 'degraded') - Number(b.tone === 'degraded'));
  return <div class="stage"><SystemMap graph={graph} panels={[{ design, frame }]} pinned={pinned.map(([id]) => id)} /></div>;
}
