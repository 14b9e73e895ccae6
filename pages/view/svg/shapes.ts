// SVG elements, and the colours and places that they take.

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export type Attributes = Record<string, string | number | undefined>;

export const rounded = (value: number): number => Math.round(100 * value) / 100;

/** XML cannot hold most control characters, even escaped. */
const as_xml_text = (text: string): string => text.replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ');

export function shape(tag: string, attributes: Attributes, ...children: (Node | string)[]): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(name, String(typeof value === 'number' ? rounded(value) : value));
  }
  element.append(...children.map((child) => (typeof child === 'string' ? as_xml_text(child) : child)));
  return element;
}

/** The colours in a computed value, without the transparent ones. */
export function colours_in(value: string): string[] {
  return [...value.matchAll(/(?:rgba?|color)\([^)]*\)/g)].map(([colour]) => colour).filter((colour) => !/(?:^rgba.*,|\/) 0\)$/.test(colour));
}

/** A computed colour in the notation of SVG 1.1, which office programs read. */
export function paint(property: 'fill' | 'stroke', value: string): Attributes {
  const colour = colours_in(value).at(0);
  if (!colour) return { [property]: 'none' };
  const numbers = (colour.match(/[\d.]+(?:e-\d+)?/g) ?? []).map(Number);
  const bytes = numbers.slice(0, 3).map((part) => Math.round(colour.startsWith('color') ? 255 * part : part));
  return { [property]: `#${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}`, [`${property}-opacity`]: numbers.at(3) };
}
