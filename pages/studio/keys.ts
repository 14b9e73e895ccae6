// Saving, undo and redo from anywhere on the page. They wait for the changes that are under way.
import { redo, undo } from '@codemirror/commands';
import type { Designer } from './designer.ts';
import type { Document } from './document.ts';

const is_field = (target: unknown): target is HTMLInputElement => target instanceof HTMLInputElement && ['search', 'text'].includes(target.type);

/** A field gives its value to the text when it is left. */
export function save(designer: Designer, file: Document): void {
  const field = document.activeElement;
  if (is_field(field)) {
    field.blur();
    field.focus();
  }
  void designer.in_turn(() => file.save());
}

export function press(event: KeyboardEvent, designer: Designer, file: Document): void {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
  const key = event.key.toLowerCase();
  const has_own_undo = designer.view.hasFocus || is_field(event.target) || designer.question.value !== undefined;
  if (key === 's') {
    event.preventDefault();
    save(designer, file);
  } else if (['y', 'z'].includes(key) && !has_own_undo) {
    event.preventDefault();
    void designer.in_turn(() => (key === 'y' || event.shiftKey ? redo : undo)(designer.view));
  }
}
