// Nothing on paper can be opened, so all that a screen folds away is open while the page is printed.
import { signal } from '@preact/signals';
import { options } from 'preact';
import { useState } from 'preact/hooks';

export const is_printing = signal(false);

/** In pixels: the room for a picture on a sheet of A4, below a heading. */
const SHEET = { width: 980, height: 630 };
/** A taller picture takes two sheets, so that it stays legible. */
const LEAST_ZOOM = 0.6;
/** A narrower picture has a layout that paper lacks. */
const WIDE = 860;

/** A picture has placed its labels for its width on the screen. So it keeps that width, and shrinks as a whole. */
function fit_pictures(): void {
  for (const { offsetWidth: width, offsetHeight: height, style } of document.querySelectorAll<HTMLElement>('.stage')) {
    style.setProperty('--paper-width', width > WIDE ? `${width}px` : 'auto');
    style.setProperty('--paper-zoom', String(Math.min(1, SHEET.width / width, Math.max(LEAST_ZOOM, SHEET.height / height))));
  }
}

/** Firefox copies the page for its sheets before Preact would render, so this renders at once. */
function begin_printing(): void {
  const usual = options.debounceRendering;
  const renders: (() => void)[] = [];
  options.debounceRendering = (render) => { renders.push(render); };
  is_printing.value = true;
  options.debounceRendering = usual;
  for (const render of renders) render();
  fit_pictures();
}

export function follow_printing(): void {
  addEventListener('beforeprint', begin_printing);
  addEventListener('afterprint', () => { is_printing.value = false; });
}

/** Whether a fold is open, and how to open or close it. */
export function useFold(): [is_open: boolean, toggle: () => void] {
  const [is_open, set_open] = useState(false);
  return [is_open || is_printing.value, () => { set_open(!is_open); }];
}
