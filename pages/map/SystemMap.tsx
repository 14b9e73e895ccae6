// The system itself: capabilities, components, calls and places. It shows the recorded chains of a finding first, and can be searched.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Finding, Scenario } from '../generated/schema.ts';
import { short_places } from '../text/names.ts';
import { Fold } from '../view/Fold.tsx';
import { Switch } from '../view/Switch.tsx';
import { describe, type_and_size } from './describe.ts';
import { find_nodes, surroundings } from './find.ts';
import { excerpt, graph_of, type MapEdge, type MapNode, part_of, type SystemGraph } from './graph.ts';
import { type Highlight, highlight_of } from './highlight.ts';
import { type Box, draw, type Drawing, edge_path, fit, MOST_ROOMY_NODES, neighbour } from './layout.ts';
import { Matches, SearchField } from './MapSearch.tsx';

const MOST_NODES = 150;
/** With up to this many places, each has a fixed position among the marks of a component. */
const MOST_SLOTS = 6;
/** More edges are drawn faintly until a component is chosen. */
const MOST_CLEAR_EDGES = 70;

function classes(flags: Record<string, boolean | undefined>): string {
  return Object.keys(flags).filter((name) => flags[name]).join(' ');
}

const is_in = ({ places, standby }: MapNode, place?: string) => [...places, ...standby].some((one) => one === place);

function PlaceMarks({ all, places, standby, lit }: { all: string[]; places: string[]; standby: string[]; lit?: Highlight }) {
  const own = [...new Set([...places, ...standby])];
  if (own.length === 0) return null;
  return (
    <span class="map-marks">
      {(all.length <= MOST_SLOTS ? all : own.slice(0, MOST_SLOTS)).map((place) => (
        <i key={place} class={classes({ 'is-standby': standby.includes(place), 'is-home': places.includes(place), 'is-lost': lit?.places.has(place) })} />
      ))}
    </span>
  );
}

function PlaceBar({ all, lit, chosen, choose }: { all: string[]; lit?: Highlight; chosen?: string; choose: (place?: string) => void }) {
  if (all.length === 0) return null;
  const names = all.some((place) => place.length > 16) ? short_places(all) : undefined;
  const button = (place: string) => (
    <button
      key={place}
      type="button"
      class={classes({ 'map-place': true, 'is-failed': lit?.places.has(place) })}
      title={place}
      aria-pressed={place === chosen}
      onClick={() => choose(place === chosen ? undefined : place)}
    >
      <PlaceMarks all={all} places={[place]} standby={[]} lit={lit} />
      {names?.get(place) ?? place}
      {lit?.places.has(place) && <span class="spoken">, is hit</span>}
    </button>
  );
  const folded = all.slice(MOST_SLOTS).filter((place) => !lit?.places.has(place));
  return (
    <div class="map-places" role="group" aria-label="Places">
      <small>Places</small>
      {all.filter((place) => !folded.includes(place)).map(button)}
      {folded.length > 0 && <Fold says={`${folded.length} more`}>{folded.map(button)}</Fold>}
    </div>
  );
}

function Edges({ graph: { edges }, drawing, lit, focus, active }: CanvasProps & { drawing: Drawing }) {
  const boxes = new Map(drawing.boxes.map((box) => [box.id, box]));
  const is_hit = ({ from, to }: MapEdge) => lit?.calls.has(`${from}/${to}`);
  const is_dimmed = ({ from, to }: MapEdge) => focus !== undefined && !(focus.has(from) && focus.has(to));
  const is_active = ({ from, to }: MapEdge) => from === active || to === active;
  const layer = (name: string, some: MapEdge[]) => (
    <svg aria-hidden="true" viewBox={`0 0 ${drawing.width} ${drawing.height}`} preserveAspectRatio="none" class={classes({ [name]: true, 'is-dense': some.length > MOST_CLEAR_EDGES })}>
      {some.map((edge) => {
        const key = `${edge.from}/${edge.to}`;
        const [from, to] = [boxes.get(edge.from), boxes.get(edge.to)];
        const style = classes({ 'is-loose': edge.kind !== 'required', 'is-weak': lit?.weak.has(key), 'is-dimmed': is_dimmed(edge) });
        return from && to && <path key={key} class={style} d={edge_path(from, to, drawing.bends.get(key) ?? [])} />;
      })}
    </svg>
  );
  return (
    <>
      {layer('map-calls', edges)}
      {layer('map-hit', edges.filter(is_hit))}
      {layer('map-active', edges.filter(is_active))}
    </>
  );
}

interface CanvasProps {
  graph: SystemGraph;
  lit?: Highlight;
  /** Ids of the nodes on the path of the finding, and of those that are not dimmed. Absent: all. */
  path?: Set<string>;
  focus?: Set<string>;
  match?: string;
  place?: string;
  active?: string;
  activate: (id?: string) => void;
}

function Canvas(props: CanvasProps) {
  const { graph, lit, path, focus, match, place, active, activate } = props;
  const canvas = useRef<HTMLDivElement>(null);
  const [width, set_width] = useState(720);
  const [tab_stop, set_tab_stop] = useState('');
  useLayoutEffect(() => {
    const measure = () => set_width((old) => canvas.current?.clientWidth || old);
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    if (canvas.current) observer.observe(canvas.current);
    measure();
    return () => observer.disconnect();
  }, []);
  // Most edits in the studio leave the shape as it is.
  const shape = useMemo(() => JSON.stringify([graph.nodes.map(({ id }) => id), graph.edges]), [graph]);
  const natural = useMemo(() => draw(graph), [shape]);
  const drawing = useMemo(() => fit(natural.width > width && !natural.is_compact ? draw(graph, true) : natural, width), [natural, width]);
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]));
  const linked = new Set(graph.edges.flatMap(({ from, to }) => (from === active || to === active ? [from, to] : [])));
  const move_focus = (event: KeyboardEvent, box: Box) => {
    const next = neighbour(drawing.boxes, box, event.key);
    if (!next) return;
    event.preventDefault();
    canvas.current?.querySelectorAll('button')[drawing.boxes.indexOf(next)].focus();
  };
  const button = (box: Box, { id, name, component, places, standby }: MapNode, is_in_place: boolean) => (
    <button
      key={id}
      type="button"
      class={classes({
        'map-node': true, 'is-capability': !component, 'is-external': component?.external,
        'is-failed': lit?.failed.has(id), 'is-affected': lit?.affected.has(id), 'is-weak': lit?.weak.has(id),
        'is-linked': active === undefined ? is_in_place : linked.has(id),
        'is-aside': path?.has(id) === false, 'is-dimmed': focus?.has(id) === false, 'is-match': id === match,
      })}
      style={{ left: `${(box.x / width) * 100}%`, top: `${box.y}px`, width: `${(box.width / width) * 100}%`, height: `${box.height}px` }}
      title={name}
      tabIndex={id === (nodes.has(tab_stop) ? tab_stop : drawing.boxes[0].id) ? 0 : -1}
      onKeyDown={(event) => move_focus(event, box)}
      onClick={(event) => event.currentTarget.focus()}
      onFocus={() => {
        set_tab_stop(id);
        activate(id);
      }}
      onBlur={() => activate()}
      onPointerEnter={() => activate(id)}
      onPointerLeave={() => activate(canvas.current?.contains(document.activeElement) ? tab_stop : undefined)}
    >
      <b>{box.label}</b>
      {!drawing.is_compact && <small>{lit?.keys?.has(id) ? `${lit.keys.get(id)?.length} of ` : ''}{component ? type_and_size(component) : 'capability'}</small>}
      <PlaceMarks all={graph.places} places={places} standby={standby} lit={lit} />
      {lit?.affected.has(id) && <span class="spoken">{lit.failed.has(id) ? ', fails' : ', is affected'}</span>}
      {lit?.weak.has(id) && <span class="spoken">, weak point</span>}
    </button>
  );
  return (
    <div ref={canvas} class={classes({ 'map-canvas': true, 'is-compact': drawing.is_compact })} role="group" aria-label="Components" style={{ height: `${drawing.height}px` }}>
      <Edges {...props} drawing={drawing} />
      {drawing.boxes.map((box) => {
        const node = nodes.get(box.id);
        return node && button(box, node, is_in(node, place));
      })}
    </div>
  );
}

function Legend({ graph, lit, has_aside, is_guess }: { graph: SystemGraph; lit?: Highlight; has_aside: boolean; is_guess: boolean }) {
  const keys: [boolean, string, string][] = [
    [Boolean(lit?.failed.size || lit?.places.size), 'is-failed', lit?.keys ? 'compromised' : 'what fails'],
    [Boolean(lit?.path.size), 'is-affected', lit?.keys ? 'deceived or robbed' : is_guess ? 'what it may harm' : 'what it harms'],
    [has_aside, 'is-affected is-aside', 'affected, off the path'],
    [Boolean(lit?.weak.size), 'is-weak', 'weak points'],
    [graph.nodes.some((node) => node.standby.length > 0), 'is-standby', 'standby'],
    [graph.nodes.some((node) => node.component?.external), 'is-external', 'external'],
    [graph.edges.some((edge) => edge.kind !== 'required'), 'is-loose', graph.edges.some((edge) => edge.kind === 'control') ? 'member, or can take control' : 'optional, alternative or for startup'],
  ];
  return <p class="map-legend">{keys.map(([is_used, name, text]) => is_used && <span key={name}><i class={name} />{text}</span>)}</p>;
}

/** What the picture leaves out. */
function Omitted({ graph, whole, lit, is_path }: { graph: SystemGraph; whole: SystemGraph; lit?: Highlight; is_path: boolean }) {
  if (graph.nodes.length === whole.nodes.length) return null;
  const affected = ({ nodes }: SystemGraph) => nodes.filter(({ id }) => lit?.affected.has(id)).length;
  const more = affected(whole) - affected(graph);
  return (
    <p class="map-omitted">
      {is_path && 'The path has '}{graph.nodes.length} of {whole.nodes.length} parts{is_path ? '.' : ' are shown. The search finds the others.'}
      {more > 0 && ` ${more} more ${more === 1 ? 'is' : 'are'} affected.`}
    </p>
  );
}

const NO_PATH = new Set<string>();
const FIRST_VIEW = { query: '', position: 0, shows_all: false, place: undefined as string | undefined };

export function SystemMap({ design, finding }: { design: Scenario; finding?: Finding }) {
  const [view, set_view] = useState(FIRST_VIEW);
  const [active, activate] = useState<string>();
  useLayoutEffect(() => set_view(FIRST_VIEW), [finding]);
  const whole = useMemo(() => graph_of(design), [design]);
  const marks = useMemo(() => finding && highlight_of(finding, design, whole), [finding, whole]);
  const path = marks?.path ?? NO_PATH;
  const matches = useMemo(() => find_nodes(whole, view.query), [whole, view.query]);
  const position = view.position < matches.length ? view.position : 0;
  const match: MapNode | undefined = matches[position];
  const has_path = path.size > 0 && path.size < whole.nodes.length;
  const is_path = has_path && !match && !view.shows_all;
  const focus = useMemo(() => (match ? surroundings(whole, match.id) : is_path ? path : undefined), [whole, match, is_path, path]);
  // A small map keeps its layout, and dims what is out of focus. A large one leaves that out.
  const graph = useMemo(() => {
    const part = focus && whole.nodes.length > MOST_ROOMY_NODES ? part_of(whole, focus) : whole;
    const in_place = whole.nodes.filter((node) => is_in(node, view.place)).map(({ id }) => id);
    const weak = [...(marks?.weak ?? [])].flatMap((point) => point.split('/'));
    return excerpt(part, [...(focus ?? []), ...in_place, ...path, ...weak, ...(marks?.affected ?? [])], MOST_NODES);
  }, [whole, focus, path, view.place]);
  if (whole.nodes.length === 0) return null;

  const lit = match ? undefined : marks;
  const node = graph.nodes.find(({ id }) => id === active) ?? match;
  const search = { query: view.query, matches, position, search: (query: string, at: number) => set_view({ ...view, query, position: at, place: undefined }) };
  const views = [{ value: 'path', text: 'Path of the finding' }, { value: 'all', text: 'Whole system' }];
  return (
    <figure class={classes({ map: true, 'is-guess': Boolean(finding?.question) })} aria-label="Map of the system">
      <div class="map-tools">
        <SearchField {...search} />
        {has_path && <Switch label="Part of the map" choices={views} chosen={match ? '' : is_path ? 'path' : 'all'} choose={(part) => set_view({ ...FIRST_VIEW, shows_all: part === 'all' })} />}
        <Matches {...search} />
      </div>
      <PlaceBar all={whole.places} lit={lit} chosen={view.place} choose={(place) => set_view({ ...FIRST_VIEW, shows_all: true, place })} />
      {finding && lit && <p class="map-title">{finding.question && 'Unknown: '}{finding.title}</p>}
      {[...(lit?.keys ?? [])].map(([id, keys]) => <p key={id} class="map-keys"><b>{id}</b>: {keys.join(', ')}</p>)}
      <Canvas graph={graph} lit={lit} path={has_path ? path : undefined} focus={focus} match={match?.id} place={view.place} active={node?.id} activate={activate} />
      <figcaption>
        <Legend graph={graph} lit={lit} has_aside={has_path && graph.nodes.some(({ id }) => lit?.affected.has(id) && !path.has(id))} is_guess={Boolean(finding?.question)} />
        <Omitted graph={graph} whole={whole} lit={lit} is_path={is_path} />
        <p class="map-detail" aria-live="polite">
          {node ? <><b>{node.name}</b>: {describe(node, whole)}</> : <span class="hint">Point at a component to see its calls, or move with the arrow keys.</span>}
        </p>
      </figcaption>
    </figure>
  );
}
