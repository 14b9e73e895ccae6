// Rows that most readers do not need, behind one line that says what they are.
import type { ComponentChildren } from 'preact';
import { useFold } from './paper.ts';

export function Fold({ says, children }: { says: string; children: ComponentChildren }) {
  const [is_open, toggle] = useFold();
  return (
    <>
      {is_open && children}
      <button type="button" class="fold" aria-expanded={is_open} onClick={toggle}>
        {is_open ? 'Show less' : says}
      </button>
    </>
  );
}
