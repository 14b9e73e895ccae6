// The background and the borders of one CSS box, as shapes. It knows the effects that our styles use.
import { type Attributes, type Box, colours_in, paint, rounded, shape } from './shapes.ts';

const HATCH_GAP = 4;

/** A computed length such as "7px", "50%" or "calc(100% - 7px)". */
function length_of(value: string, whole: number, scale: number): number {
  const terms = [...value.replaceAll(' ', '').matchAll(/([+-]?[\d.]+)(%|px)/g)];
  return terms.reduce((sum, [, number, unit]) => sum + Number(number) * (unit === '%' ? whole / 100 : scale), 0);
}

function grown({ x, y, width, height }: Box, by: number): Box {
  return { x: x - by, y: y - by, width: Math.max(0, width + 2 * by), height: Math.max(0, height + 2 * by) };
}

/** The shape of a box, grown by some pixels. */
export function outline_of(box: Box, style: CSSStyleDeclaration, scale: number, attributes: Attributes = {}, by = 0): SVGElement {
  const { x, y, width, height } = grown(box, by);
  const corners = style.rotate === '45deg' ? '50% 0%, 100% 50%, 50% 100%, 0% 50%' : /^polygon\((.*)\)$/.exec(style.clipPath)?.[1];
  if (corners) {
    const points = corners.split(', ').map((corner) => {
      const [across = '', down = ''] = corner.match(/calc\(.*?\)|\S+/g) ?? [];
      return `${rounded(x + length_of(across, width, scale))},${rounded(y + length_of(down, height, scale))}`;
    });
    return shape('polygon', { points: points.join(' '), ...attributes });
  }
  const radius = length_of(style.borderTopLeftRadius, box.width, scale);
  return shape('rect', { x, y, width, height, rx: radius > 0 ? Math.max(0, Math.min(radius + by, width / 2, height / 2)) : undefined, ...attributes });
}

const lines = (ends: number[][], attributes: Attributes): SVGElement =>
  shape('path', { d: ends.map((line) => `M${line.map(rounded).join(' ')}`).join(''), fill: 'none', ...attributes });

function hatching({ x, y, width, height }: Box): number[][] {
  return Array.from({ length: Math.floor((width + height) / HATCH_GAP) }, (_, i) => (i + 1) * HATCH_GAP)
    .map((at) => [x + Math.min(at, width), y + Math.max(0, at - width), x + Math.max(0, at - height), y + Math.min(at, height)]);
}

/** Gradients draw stripes, the cross of a lost replica, and the dots of traffic. */
function pattern_of(box: Box, { backgroundImage: image }: CSSStyleDeclaration): SVGElement[] {
  const { x, y, width, height } = box;
  const stroke = { ...paint('stroke', image), 'stroke-width': 1.5 };
  if (image.startsWith('repeating-')) return [lines(hatching(box), stroke)];
  if (image.startsWith('linear-gradient(45deg')) return [lines([[x, y, x + width, y + height], [x + width, y, x, y + height]], stroke)];
  if (!image.startsWith('radial-')) return [];
  const dots = lines([[x + 3, y + height / 2, x + width, y + height / 2]], { ...stroke, 'stroke-width': 3, 'stroke-dasharray': '0 7', 'stroke-linecap': 'round' });
  return [shape('rect', { x, y, width, height, ...paint('fill', colours_in(image).at(-1) ?? '') }), dots];
}

function borders_of(box: Box, style: CSSStyleDeclaration, scale: number): SVGElement[] {
  const pen = (name: string): { width: number; attributes: Attributes } => {
    const kind = style.getPropertyValue(`${name}-style`);
    const width = kind === 'none' ? 0 : scale * parseFloat(style.getPropertyValue(`${name}-width`));
    const attributes = { fill: 'none', ...paint('stroke', style.getPropertyValue(`${name}-color`)), 'stroke-width': width, 'stroke-dasharray': kind === 'dashed' ? '3 2' : undefined };
    return { width, attributes };
  };
  const [top, right, bottom, left, outline] = ['border-top', 'border-right', 'border-bottom', 'border-left', 'outline'].map(pen);
  const ring = (attributes: Attributes, by: number): SVGElement => outline_of(box, style, scale, attributes, by);
  const shapes: SVGElement[] = [];
  if (outline.width > 0) shapes.push(ring(outline.attributes, scale * parseFloat(style.outlineOffset) + outline.width / 2));
  if (style.boxShadow.endsWith(' 0px 0px 0px 1px inset')) shapes.push(ring({ fill: 'none', ...paint('stroke', style.boxShadow) }, -0.5));
  if ([top, right, bottom, left].every(({ width }) => width > 0)) return [...shapes, ring(top.attributes, -top.width / 2)];
  const [x0, y0, x1, y1] = [box.x + left.width / 2, box.y + top.width / 2, box.x + box.width - right.width / 2, box.y + box.height - bottom.width / 2];
  const sides = [[top, [x0, y0, x1, y0]], [right, [x1, y0, x1, y1]], [bottom, [x0, y1, x1, y1]], [left, [x0, y0, x0, y1]]] as const;
  return [...shapes, ...sides.filter(([{ width }]) => width > 0).map(([{ attributes }, ends]) => lines([[...ends]], attributes))];
}

/** `scale` is that of the transforms around the box. */
export function shapes_of_box(box: Box, style: CSSStyleDeclaration, scale: number): SVGElement[] {
  const fill = paint('fill', style.backgroundColor);
  return [...(fill.fill === 'none' ? [] : [outline_of(box, style, scale, fill)]), ...pattern_of(box, style), ...borders_of(box, style, scale)];
}
