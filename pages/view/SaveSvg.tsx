// Saves the element in which it stands as a vector picture, for a paper or a slide.
import { Download } from 'lucide';
import type { JSX } from 'preact';
import { Icon } from '../map/Icon.tsx';
import { picture_of } from './svg/picture.ts';

function save(element: HTMLElement, name: string): void {
  const link = document.createElement('a');
  link.href = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture_of(element, name))}`;
  link.download = `${name}.svg`;
  link.click();
}

export function SaveSvg({ name }: { name: string }): JSX.Element {
  return (
    <button type="button" class="save-svg" aria-label={`Save the ${name} as SVG`} onClick={({ currentTarget: { parentElement } }) => { if (parentElement) save(parentElement, name); }}>
      <Icon of={Download} />SVG
    </button>
  );
}
