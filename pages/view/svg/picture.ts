// Redraws a part of the page as plain SVG, from the browser's own layout. Office programs and Inkscape cannot show HTML in an SVG, so
// it has only shapes and lines of text.
import { outline_of, shapes_of_box } from './boxes.ts';
import { type Attributes, paint, rounded, shape } from './shapes.ts';

const MARGIN = 12;
/** What only helps to operate the page. */
const CONTROLS = '.save-svg, .fold, .spoken, .again, .player-play, .map-zoom, .map-groups, .map-unfold, .map-close, .stage-controls, .review-action, input';
const GEOMETRY = ['d', 'points', 'transform', 'x', 'y', 'dx', 'x1', 'y1', 'x2', 'y2', 'cx', 'cy', 'r', 'rx', 'ry', 'width', 'height'];
const PRESENTATION = ['opacity', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin'];

function font_of(style: CSSStyleDeclaration, scale: number): Attributes {
  return {
    'font-family': style.fontFamily.includes('monospace') ? 'monospace' : undefined,
    'font-size': scale * parseFloat(style.fontSize),
    'font-weight': Number(style.fontWeight) >= 600 ? 'bold' : undefined,
    'font-style': style.fontStyle === 'italic' ? 'italic' : undefined,
  };
}

/** Adjacent texts as lines. Each keeps its place and its width, whichever font the viewer has. */
function lines_of(texts: Text[], style: CSSStyleDeclaration, scale: number): SVGElement[] {
  const range = document.createRange();
  const lines: { text: string; first: DOMRect; right: number }[] = [];
  for (const node of texts) {
    for (const { index, 0: letter } of node.data.matchAll(/./gsu)) {
      range.setStart(node, index);
      range.setEnd(node, index + letter.length);
      const [box, line] = [[...range.getClientRects()].at(-1), lines.at(-1)];
      if (!box || !letter.trim()) {
        if (line) line.text += ' ';
      } else if (line && box.top < line.first.top + line.first.height / 2) {
        Object.assign(line, { text: line.text + letter, right: box.right });
      } else {
        lines.push({ text: letter, first: box, right: box.right });
      }
    }
  }
  // The baseline of common fonts is at four fifths of their height.
  return lines.map(({ text, first, right }) => shape('text', {
    x: first.left, y: first.top + 0.8 * first.height, textLength: right - first.left, lengthAdjust: 'spacingAndGlyphs', ...font_of(style, scale), ...paint('fill', style.color),
  }, text.trim().replace(/ +/g, ' ')));
}

/** A copy of an inline drawing's part, with its style as attributes. Labels lose their halo, which SVG 1.1 would paint over them. */
function copy_of(node: Node): (SVGElement | string)[] {
  if (!(node instanceof SVGElement)) return [node.textContent ?? ''];
  const style = getComputedStyle(node);
  const look: Attributes = node instanceof SVGTextContentElement
    ? { ...font_of(style, 1), 'text-anchor': style.textAnchor, 'dominant-baseline': style.dominantBaseline, stroke: 'none' }
    : { ...paint('stroke', style.stroke), ...Object.fromEntries(PRESENTATION.map((name) => [name, style.getPropertyValue(name).replaceAll('px', '')])) };
  const geometry = Object.fromEntries(GEOMETRY.map((name) => [name, node.getAttribute(name) ?? undefined]));
  return [shape(node.localName, { ...geometry, ...paint('fill', style.fill), ...look }, ...[...node.childNodes].flatMap(copy_of))];
}

function drawing_of(svg: SVGSVGElement, { x, y, width, height }: DOMRect, scale: number): SVGElement {
  const view = svg.hasAttribute('viewBox') ? svg.viewBox.baseVal : undefined;
  const factors = view ? [width / view.width, height / view.height] : [scale];
  return shape('g', { transform: `translate(${rounded(x)} ${rounded(y)}) scale(${factors.join(' ')})` }, ...[...svg.children].flatMap(copy_of));
}

/** A mark that the style places on an element, such as the end of an error budget. */
function mark_of(element: Element, { x, y }: DOMRect, scale: number): SVGElement[] {
  const style = getComputedStyle(element, '::after');
  if (style.content === 'none' || style.position !== 'absolute') return [];
  const [left, top, width, height] = [style.left, style.top, style.width, style.height].map((length) => scale * parseFloat(length));
  return shapes_of_box({ x: x + left, y: y + top, width, height }, style, scale);
}

/** Adjacent texts count as one child. */
function children_of(element: Element): (Element | Text[])[] {
  const children: (Element | Text[])[] = [];
  for (const node of element.childNodes) {
    const last = children.at(-1);
    if (node instanceof Text && Array.isArray(last)) last.push(node);
    else if (node instanceof Text) children.push([node]);
    else if (node instanceof Element) children.push(node);
  }
  return children;
}

/** In the coordinates of the window. `clips` collects the clip paths. */
function shapes_of(element: Element, outer_scale: number, clips: SVGElement[]): SVGElement[] {
  const style = getComputedStyle(element);
  if (element.matches(CONTROLS) || !element.checkVisibility({ visibilityProperty: true }) || style.clipPath.startsWith('inset(50%')) return [];
  if (element instanceof HTMLDetailsElement && !element.open) return [];
  const box = element.getBoundingClientRect();
  const { a, b } = new DOMMatrix(style.transform);
  const scale = outer_scale * Math.hypot(a, b);
  let content = element instanceof SVGSVGElement
    ? [drawing_of(element, box, scale)]
    : children_of(element).flatMap((child) => (child instanceof Element ? shapes_of(child, scale, clips) : lines_of(child, style, scale)));
  if (element instanceof HTMLElement && style.overflowX !== 'visible' && content.length > 0) {
    const id = `clip-${clips.length}`;
    clips.push(shape('clipPath', { id }, outline_of(box, style, scale)));
    content = [shape('g', { 'clip-path': `url(#${id})` }, ...content)];
  }
  const all = [...[...element.getClientRects()].flatMap((part) => shapes_of_box(part, style, scale)), ...content, ...mark_of(element, box, scale)];
  return style.opacity === '1' ? all : [shape('g', { opacity: style.opacity }, ...all)];
}

/** The text of an SVG file. It is light in each theme. */
export function picture_of(element: HTMLElement, title: string): string {
  const { classList } = document.documentElement;
  classList.add('is-pictured');
  try {
    const clips: SVGElement[] = [];
    const shapes = shapes_of(element, 1, clips);
    const box = element.getBoundingClientRect();
    const [width, height] = [box.width, box.height].map((length) => Math.ceil(length) + 2 * MARGIN);
    return new XMLSerializer().serializeToString(shape(
      'svg',
      { width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': 'Inter, sans-serif' },
      shape('title', {}, title),
      shape('defs', {}, ...clips),
      shape('rect', { width, height, fill: '#ffffff' }),
      shape('g', { transform: `translate(${rounded(MARGIN - box.x)} ${rounded(MARGIN - box.y)})` }, ...shapes),
    ));
  } finally {
    classList.remove('is-pictured');
  }
}
