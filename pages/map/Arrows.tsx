// The calls of a frame. An arrow points at the caller, as harm travels.
import { scaleSqrt } from 'd3-scale';
import type { JSX } from 'preact';
import { type Frame, worst_of } from './frame.ts';
import type { Arrow, Card, Style } from './layout.ts';
import type { Scene } from './scene.ts';
import { is_notable, traffic_in_words } from './words.ts';

const width_of_load = scaleSqrt([0, 1], [1.5, 5]).clamp(true);

export const has_labels = ({ is_across, layer_gap }: Style): boolean => layer_gap >= (is_across ? 100 : 56);

function Call({ arrow, frame, style, busiest, is_dimmed }: { arrow: Arrow; frame: Frame; style: Style; busiest: number; is_dimmed: boolean }) {
  const { from, to, edges, path, tip, middle } = arrow;
  const call = worst_of(edges.flatMap((edge) => frame.calls.get(`${edge.from}/${edge.to}`) ?? []));
  if (!call) return null;
  const traffic = edges.length === 1 && call.traffic?.calls ? call.traffic : undefined;
  const width = Math.max(call.is_followed ? 3 : 0, Math.round(2 * width_of_load((traffic?.calls ?? 0) / busiest)) / 2);
  const label = style.is_across ? { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 19, 'text-anchor': 'middle' } : { x: to.x + 8, y: to.y + to.height / 2 + 14 };
  const angle = style.is_across ? (from.x < to.x ? 180 : 0) : from.y < to.y ? 270 : 90;
  return (
    <g class={`map-call is-${edges[0].kind}${is_dimmed ? ' is-dimmed' : ''}`} data-call={`${from.id}/${to.id}`} data-tone={call.tone}>
      {traffic && is_notable(traffic.retries, traffic) && <path class="map-retries" d={path} stroke-width={width + 3 + 6 * Math.min(1, traffic.retries / traffic.calls)} />}
      <path class="map-line" d={path} stroke-width={width} />
      {traffic && <path class="map-flow" d={path} stroke-width={0.55 * width} />}
      <path class="map-tip" d="M0 0l-8 -5v10z" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
      {edges.length === 1 && call.counted && <text class="map-count" {...middle} text-anchor="middle" dominant-baseline="central">{call.counted}×</text>}
      {edges[0].kind === 'collateral' && (has_labels(style) || !style.is_across) && (
        <text class={call.tone === 'down' ? 'is-errors' : ''} {...label}>{call.tone === 'down' && 'stolen '}collateral</text>
      )}
    </g>
  );
}

/** All calls to a part. The label stands at a straight arrow, or below the card where a curve would cross it. */
function Load({ card, frame, scene: { arrows, style: { is_across } } }: { card: Card; frame: Frame; scene: Scene }) {
  const traffic = frame.parts.get(card.id)?.traffic;
  if (!traffic) return null;
  const x = is_across ? card.x + card.width / 2 + 8 : card.x + 12;
  const y = (line: number) => (is_across ? card.y + [-11, 19, 33][line] : card.y + card.height / 2 + 16 + 14 * line);
  const lines = Object.entries(traffic_in_words(traffic)).filter(([, text]) => text);
  if (is_across && arrows.some(({ from, to, edges }) => to === card && (Math.abs(from.y - to.y) > 8 || edges[0].kind === 'collateral'))) {
    return <text x={card.x + card.width / 2 - 6} y={card.y + card.height / 2 + 12} text-anchor="end">{lines.map(([kind, text]) => <tspan key={kind} class={`is-${kind}`} dx={6}>{text}</tspan>)}</text>;
  }
  return <>{lines.map(([kind, text], i) => <text key={kind} class={`is-${kind}`} x={x} y={y(i)}>{text}</text>)}</>;
}

export function Arrows({ scene, frame, is_dimmed }: { scene: Scene; frame: Frame; is_dimmed: (card: Card) => boolean }): JSX.Element {
  const { cards, arrows, style, inset } = scene;
  const busiest = [...frame.parts.values()].reduce((most, { traffic }) => Math.max(most, traffic?.peak ?? 0), 1);
  return (
    <svg class="map-arrows" width={scene.width} height={scene.height} aria-hidden="true">
      <g transform={`translate(${inset} 0)`}>
        {arrows.map((arrow, i) => <Call key={i} arrow={arrow} frame={frame} style={style} busiest={busiest} is_dimmed={is_dimmed(arrow.from) || is_dimmed(arrow.to)} />)}
        {has_labels(style) && cards.map((card) => <Load key={card.id} card={card} frame={frame} scene={scene} />)}
      </g>
    </svg>
  );
}
