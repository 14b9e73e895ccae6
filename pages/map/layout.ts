// Where the cards and arrows of a map are. It depends only on the designs and the width, so nothing moves with time or
// with a switch. Harm travels in reading order, from what is called to its callers. Dagre orders the cards;
// the roomiest style that fits is used, and a layer that is still too wide wraps.
import { Graph, layout } from '@dagrejs/dagre';
import { curveBumpX, curveBumpY, line } from 'd3-shape';
import { fitted } from '../text/names.ts';
import type { MapEdge, MapNode } from './graph.ts';

export interface Point {
  x: number;
  y: number;
}

/** `x` and `y` are its centre. */
export interface Box extends Point {
  id: string;
  label: string;
  width: number;
  height: number;
}

export interface Card extends Box {
  /** Several for a group. */
  nodes: MapNode[];
  /** It has room for the notes of a cause, and names its zones. */
  is_large: boolean;
}

/** What all cards must have room for. */
export interface Contents {
  /** The number of columns of replicas. */
  zones: number;
  /** By the id of each large card: all sets of notes that it may show. */
  notes: ReadonlyMap<string, string[][]>;
}

/** `from` calls `to`, and the arrow points at `from`. */
export interface Arrow {
  from: Card;
  to: Card;
  edges: MapEdge[];
  path: string;
  tip: Point;
  /** On the path, halfway through the gap beside the callee. */
  middle: Point;
}

export interface Style {
  is_across: boolean;
  /** Roomy cards name their members, and their arrows have labels. */
  size: 'roomy' | 'normal' | 'small';
  card_width: number;
  layer_gap: number;
}

export interface Drawing {
  style: Style;
  width: number;
  height: number;
  /** In reading order. */
  cards: Card[];
  arrows: Arrow[];
}

export const MARGIN = 12;
export const MOST_NAMED_MEMBERS = 6;
/** Up to this width, a map prefers to run from top to bottom. */
export const NARROW = 700;
const GAP = 8;
const LARGE_WIDTH = { roomy: 250, normal: 240, small: 208 };
const DOT_PITCH = 9;
const MOST_DOT_ROWS = 4;
/** Each member of a quorum counts, so it keeps its dot longer. */
const MOST_VOTER_ROWS = 7;
/** Of the 12 px font, with a margin. */
const LETTER = 6.9;
const MOST_ROOMY_HEIGHT = 560;
const LINE = 16;

const across = (size: Style['size'], card_width: number, layer_gap: number): Style => ({ is_across: true, size, card_width, layer_gap });
const down = (size: Style['size'], card_width: number, layer_gap: number): Style => ({ is_across: false, size, card_width, layer_gap });

/** In order of preference. The last style is the one that wraps. */
const WIDE_STYLES = [across('roomy', 170, 100), across('roomy', 170, 48), across('normal', 160, 48), across('normal', 132, 24), across('small', 108, 18), across('small', 96, 14), down('normal', 140, 24)];
const NARROW_STYLES = [down('roomy', 170, 56), down('normal', 150, 20), down('small', 108, 18)];

/** Lines break at blanks and after hyphens. */
function lines_of(label: string, letters: number): number {
  let [lines, used] = [1, 0];
  for (const word of label.match(/[^ -]+[ -]?/g) ?? []) {
    if (used > 0 && used + word.trimEnd().length > letters) [lines, used] = [lines + 1, 0];
    used += word.length;
    for (; used > letters + 1; used -= letters) ++lines;
  }
  return lines;
}

/** Whether its card has one column of replicas for each zone. */
export const has_columns = ({ component, places }: MapNode, zones: number): boolean => zones > 0 && places.length > 0 && component?.members.length === 0;

/** Whether its card has a plain row of dots, where it has no columns. */
export function has_dots({ component, places }: MapNode): boolean {
  if (!component) return false;
  return component.members.length > 0 || component.quorum !== undefined || component.standby !== undefined || (component.replicas?.most ?? 0) > (places.length > 0 ? 1 : 2);
}

/** How many dots fit into each column of a card, in a row and in all. */
export function column_room({ nodes: [node], width }: Pick<Card, 'nodes' | 'width'>, zones: number): { width: number; rows: number; dots: number } {
  const column = Math.min(56, Math.floor((width - 14) / zones) - 2);
  const per_row = Math.max(1, Math.floor((column - 2) / DOT_PITCH));
  const most = (node.most_in_place ?? Math.ceil((node.component?.replicas?.least ?? 1) / Math.max(1, node.places.length))) + Number(node.standby.length > 0 && node.places.length === 1);
  const rows = Math.min(node.component?.quorum ? MOST_VOTER_ROWS : MOST_DOT_ROWS, Math.max(1, Math.ceil(most / per_row)));
  return { width: column, rows, dots: rows * per_row };
}

/** The room below the name and the state, for everything that the card may show during a run. */
function gauges_height(node: MapNode, { size }: Style, width: number, zones: number): number {
  if (!node.component) return 0;
  const { members, quorum, funds, lending, queue, capacity, threads, timelock } = node.component;
  const lines = (letters: number) => LINE * Math.ceil((letters * LETTER) / (width - 14));
  const are_named = size === 'roomy' && members.length > 0 && members.length <= MOST_NAMED_MEMBERS;
  const plain_dots = are_named ? members.length * LINE : has_dots(node) ? LINE : 0;
  const dots = has_columns(node, zones) ? 8 + DOT_PITCH * column_room({ nodes: [node], width }, zones).rows : plain_dots;
  const votes = quorum || members.length > 0 ? lines(members.length > 0 ? 22 : 16) : 0;
  const can_queue = queue !== undefined || (size === 'roomy' && (capacity ?? threads) !== undefined);
  const rules = [timelock, quorum?.shrinks].filter(Boolean).length * lines(18);
  return dots + votes + rules + (funds || lending ? 2 * LINE + 8 : 0) + (can_queue ? LINE + 8 : 0);
}

function card_of(nodes: MapNode[], style: Style, { zones, notes }: Contents): Card {
  const [first] = nodes;
  const is_group = nodes.length > 1;
  const all_notes = is_group ? undefined : notes.get(first.id);
  const width = all_notes ? LARGE_WIDTH[style.size] : style.card_width;
  const letters = Math.floor((width - (style.size === 'small' ? 14 : 34)) / LETTER);
  const label = is_group ? `${fitted(first.title, 2 * letters - 10)} +${nodes.length - 1}` : fitted(first.title, Math.min(48, 3 * letters - 4));
  const note_lines = Math.max(0, ...(all_notes ?? []).map((one) => lines_of(one.join(' '), Math.floor((width - 16) / 6.1))));
  const zone_names = all_notes && has_columns(first, zones) ? LINE : 0;
  const below = is_group ? LINE : gauges_height(first, style, width, zones) + zone_names + LINE * note_lines;
  const height = (all_notes ? 34 : 26) + LINE * lines_of(label, letters) + below;
  return { id: is_group ? `group ${first.id}` : first.id, label, nodes, x: 0, y: 0, width, height, is_large: all_notes !== undefined };
}

interface Route {
  from: Card;
  to: Card;
  edges: MapEdge[];
  points: Point[];
}

function arrange(groups: MapNode[][], edges: MapEdge[], style: Style, contents: Contents): { cards: Card[]; routes: Route[]; width: number; height: number } {
  const cards = groups.map((nodes) => card_of(nodes, style, contents));
  const homes = new Map(cards.flatMap((card) => card.nodes.map(({ id }) => [id, card] as const)));
  const routes = new Map<string, Route>();
  for (const edge of edges) {
    const [from, to] = [homes.get(edge.from), homes.get(edge.to)];
    if (!from || !to || from === to) continue;
    const key = `${from.id}/${to.id}`;
    routes.set(key, { from, to, edges: [...(routes.get(key)?.edges ?? []), edge], points: [] });
  }
  const graph = new Graph();
  const whole = { rankdir: style.is_across ? 'RL' : 'BT', nodesep: style.size === 'roomy' ? 20 : GAP + 2, edgesep: 6, ranksep: style.layer_gap, marginx: MARGIN, marginy: MARGIN };
  graph.setGraph(whole);
  // Dagre keeps ids as keys of objects, where a name such as "constructor" is taken.
  for (const card of cards) graph.setNode(`#${card.id}`, card);
  for (const route of routes.values()) graph.setEdge(`#${route.from.id}`, `#${route.to.id}`, route);
  // Heavy edges from one more node keep the capabilities in the last layer.
  const capabilities = cards.filter(({ nodes }) => !nodes[0].component);
  if (capabilities.length > 1) graph.setNode('users', { width: 0, height: 0 });
  for (const card of capabilities.length > 1 ? capabilities : []) graph.setEdge('users', `#${card.id}`, { weight: 4 * routes.size + 1 });
  // Likewise, large causes that call nothing stand in the first.
  const firsts = cards.filter((card) => card.is_large && ![...routes.values()].some(({ from }) => from === card));
  if (firsts.length > 1) graph.setNode('causes', { width: 0, height: 0 });
  for (const card of firsts.length > 1 ? firsts : []) graph.setEdge(`#${card.id}`, 'causes', { weight: 4 * routes.size + 1 });
  layout(graph);
  // Every second point lies in a layer that the arrow passes.
  for (const route of routes.values()) route.points = route.points.slice(1, -1).filter((_, i) => i % 2 === 1).reverse();
  const boxes = [...cards, ...[...routes.values()].flatMap(({ points }) => points.map((point) => ({ ...point, width: 0, height: 0 })))];
  const [left, top] = [Math.min(...boxes.map((box) => box.x - box.width / 2)), Math.min(...boxes.map((box) => box.y - box.height / 2))];
  const width = Math.max(0, ...boxes.map((box) => box.x + box.width / 2 - left)) + 2 * MARGIN;
  const height = Math.max(0, ...boxes.map((box) => box.y + box.height / 2 - top)) + 2 * MARGIN;
  for (const point of [...cards, ...[...routes.values()].flatMap(({ points }) => points)]) Object.assign(point, { x: point.x + MARGIN - left, y: point.y + MARGIN - top });
  cards.sort((a, b) => (style.is_across ? a.x - b.x || a.y - b.y : a.y - b.y || a.x - b.x));
  return { cards, routes: [...routes.values()], width, height };
}

/** Moves the cards of each layer into rows of this width, and returns the height of all. */
function wrap(cards: Card[], style: Style, width: number, full_width: number): number {
  const pitch = style.card_width + GAP;
  const per_row = Math.max(1, Math.floor((width - 2 * MARGIN + GAP) / pitch));
  const layers = [...new Set(cards.map(({ y }) => y))].map((y) => cards.filter((card) => card.y === y));
  let top = MARGIN;
  for (const layer of layers) {
    const count = Math.ceil(layer.length / per_row);
    for (let number = 0; number < count; ++number) {
      const row = layer.filter((_, i) => i % count === number);
      const height = Math.max(...row.map((card) => card.height));
      let least = MARGIN + style.card_width / 2;
      row.forEach((card, i) => {
        const most = width - MARGIN - style.card_width / 2 - (row.length - 1 - i) * pitch;
        Object.assign(card, { x: Math.min(most, Math.max(least, (card.x * width) / full_width)), y: top + height / 2 });
        least = card.x + pitch;
      });
      top += height + GAP;
    }
    top += style.layer_gap - GAP / 2;
  }
  return top - style.layer_gap + MARGIN;
}

function arrow_of({ from, to, edges, points }: Route, { is_across, card_width }: Style): Arrow {
  const sign = Math.sign(is_across ? from.x - to.x : from.y - to.y) || 1;
  const along = ({ x, y }: Point, by: number): [number, number] => (is_across ? [x + sign * by, y] : [x, y + sign * by]);
  const half = (card: Card) => (is_across ? card.width : card.height) / 2;
  const passed = is_across ? card_width / 2 : 20;
  const [x, y] = along(from, -half(from) - 1);
  const stops = [along(to, half(to)), ...points.flatMap((point) => [along(point, -passed), along(point, passed)]), along(from, -half(from) - 7)];
  const middle = { x: (stops[0][0] + stops[1][0]) / 2, y: (stops[0][1] + stops[1][1]) / 2 };
  return { from, to, edges, path: line().curve(is_across ? curveBumpX : curveBumpY)(stops) ?? '', tip: { x, y }, middle };
}

/** The drawing is never wider than `room`, so no text shrinks. */
export function draw(groups: MapNode[][], edges: MapEdge[], room: number, contents: Contents): Drawing {
  let layers = 1;
  const styles = room > NARROW ? WIDE_STYLES : NARROW_STYLES;
  // Where large cards in several layers would not fit, only those that call nothing stay large.
  const first_notes = new Map([...contents.notes].filter(([id]) => !edges.some(({ from }) => from === id)));
  for (const style of styles) {
    if (style.is_across && layers * (style.card_width + style.layer_gap) - style.layer_gap > room) continue;
    // Without calls, all cards are in one layer, which would make a tall column.
    if (style.is_across && edges.length === 0 && groups.length > 4) continue;
    if (style.size === 'roomy' && groups.length > 14) continue;
    for (const notes of style.size === 'small' && first_notes.size < contents.notes.size ? [contents.notes, first_notes] : [contents.notes]) {
      const { cards, routes, width, height } = arrange(groups, edges, style, { ...contents, notes });
      if (style.is_across) layers = new Set(cards.map(({ x }) => x)).size;
      const is_too_tall = style.size === 'roomy' && height > MOST_ROOMY_HEIGHT;
      if (width <= room && !is_too_tall) return { style, width, height, cards, arrows: routes.map((route) => arrow_of(route, style)) };
    }
  }
  const style = styles[styles.length - 1];
  const { cards, routes, width } = arrange(groups, edges, style, { ...contents, notes: new Map() });
  const height = wrap(cards, style, room, width);
  return { style, width: room, height, cards, arrows: routes.map((route) => arrow_of({ ...route, points: [] }, style)) };
}

/** The box to which an arrow key moves the focus. */
export function neighbour(boxes: Box[], from: Box, key: string): Box | undefined {
  const direction = new Map([['ArrowLeft', [-1, 0]], ['ArrowRight', [1, 0]], ['ArrowUp', [0, -1]], ['ArrowDown', [0, 1]]]).get(key);
  if (!direction) return undefined;
  const [dx, dy] = direction;
  const ahead = (box: Box) => (box.x - from.x) * dx + (box.y - from.y) * dy;
  const distance = (box: Box) => ahead(box) + 2 * Math.abs((box.x - from.x) * dy + (box.y - from.y) * dx);
  return boxes.filter((box) => ahead(box) > 1).sort((a, b) => distance(a) - distance(b))[0];
}
