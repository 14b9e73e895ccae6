// Nothing on paper can be opened, so all that a screen folds away is open while the page is printed.
import { signal } from '@preact/signals';
import { options } from 'preact';
import { useState } from 'preact/hooks';

export const is_printing = signal(false);

/** Firefox copies the page for its sheets before Preact would render, so this renders at once. */
function begin_printing(): void {
  const usual = options.debounceRendering;
  const renders: (() => void)[] = [];
  options.debounceRendering = (render) => { renders.push(render); };
  is_printing.value = true;
  options.debounceRendering = usual;
  for (const render of renders) render();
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
