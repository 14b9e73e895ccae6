// Numbers in the text are handles: drag them sideways, or change them with Alt and the arrow keys.

import { Prec, RangeSetBuilder, StateField } from '@codemirror/state';
import type { ChangeSet, EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap } from '@codemirror/view';
import type { DecorationSet } from '@codemirror/view';
import type { Guide, Range } from '../schema/guide.ts';
import { numbers_in, nudged } from '../schema/quantity.ts';
import { parse, scalars } from '../yaml/tree.ts';
import { change_once, Gesture, gesture_end, gesture_number } from './gesture.ts';

interface Handle {
  from: number;
  to: number;
  range: Range;
}

const PIXELS_PER_STEP = 6;

export function handles_in(text: string, guide: Guide): Handle[] {
  const found: Handle[] = [];
  for (const { node, path, is_key } of scalars(parse(text).contents)) {
    if (is_key || !node.range || !/^(([-$€£.]|[A-Z]{3} ?)?[0-9.]|at least |at most |between )/.test(node.source ?? '')) continue;
    const range = guide.range_at(path);
    if (!range) continue;
    const start = node.range[0] + (text.startsWith(node.source!, node.range[0]) ? 0 : 1); // a quote
    for (const number of numbers_in(node.source!)) {
      const from = start + number.from;
      found.push({ from, to: from + number.text.length, range });
    }
  }
  return found;
}

interface Handles {
  list: Handle[];
  marks: DecorationSet;
}

/** While a hand moves, handles only move with the text. */
function mapped({ list, marks }: Handles, changes: ChangeSet): Handles {
  const move = (handle: Handle) => ({
    ...handle,
    from: changes.mapPos(handle.from, -1),
    to: changes.mapPos(handle.to, 1),
  });
  return { list: list.map(move), marks: marks.map(changes) };
}

export function number_handles(guide: Guide): Extension {
  const read = (state: EditorState): Handles => {
    const list = handles_in(state.doc.toString(), guide);
    const marks = new RangeSetBuilder<Decoration>();
    for (const { from, to } of list) marks.add(from, to, Decoration.mark({ class: 'cm-handle' }));
    return { list, marks: marks.finish() };
  };
  const handles = StateField.define<Handles>({
    create: read,
    update: (old, transaction) => {
      const has_ended = transaction.effects.some((effect) => effect.is(gesture_end));
      if (!transaction.docChanged) return has_ended ? read(transaction.state) : old;
      return gesture_number(transaction) === undefined ? read(transaction.state) : mapped(old, transaction.changes);
    },
    provide: (field) => EditorView.decorations.from(field, (value) => value.marks),
  });

  const handle_at = (state: EditorState, pos: number) =>
    state.field(handles).list.find(({ from, to }) => from <= pos && pos <= to);
  /** How the number looks some steps further. */
  const moved = (state: EditorState, { from, to, range }: Handle) => {
    const text = state.sliceDoc(from, to);
    return (steps: number) => [{ from, to, insert: nudged(text, steps, range, guide.units(range.unit)) }];
  };

  const nudge = (steps: number) => (view: EditorView) => {
    const handle = handle_at(view.state, view.state.selection.main.head);
    if (!handle) return false;
    change_once(view, moved(view.state, handle)(steps));
    return true;
  };

  const drag = (event: PointerEvent, view: EditorView): boolean => {
    const is_handle = (event.target as Element).closest('.cm-handle') !== null;
    if (!is_handle || event.button !== 0 || event.shiftKey || event.detail > 1) return false;
    const pos = view.posAtCoords(event);
    const handle = pos === null ? undefined : handle_at(view.state, pos);
    if (!handle) return false;
    const edits_at = moved(view.state, handle);
    const gesture = new Gesture(view);
    let is_sliding = false;
    const move = (next: PointerEvent) => {
      const distance = next.clientX - event.clientX;
      is_sliding ||= Math.abs(distance) >= PIXELS_PER_STEP;
      if (!is_sliding) return;
      document.documentElement.classList.add('is-sliding');
      gesture.change(edits_at(Math.trunc(distance / PIXELS_PER_STEP)));
    };
    const end = (last: Event) => {
      window.removeEventListener('pointermove', move);
      window.removeEventListener('pointerup', end);
      window.removeEventListener('pointercancel', end);
      document.documentElement.classList.remove('is-sliding');
      if (is_sliding && last.type === 'pointercancel') gesture.cancel();
      else if (is_sliding) gesture.end();
      else {
        view.dispatch({ selection: { anchor: pos! } });
        view.focus();
      }
    };
    window.addEventListener('pointermove', move);
    window.addEventListener('pointerup', end);
    window.addEventListener('pointercancel', end);
    return true;
  };

  return [
    handles,
    Prec.high(keymap.of([
      { key: 'Alt-ArrowUp', run: nudge(1) },
      { key: 'Alt-ArrowDown', run: nudge(-1) },
    ])),
    EditorView.domEventHandlers({
      pointerdown: (event, view) => drag(event, view),
      // The selection must not follow the hand.
      mousedown: (event, view) => {
        const is_handle = (event.target as Element).closest('.cm-handle') !== null;
        if (!is_handle || event.button !== 0 || event.shiftKey || event.detail > 1) return false;
        event.preventDefault();
        return view !== null;
      },
    }),
  ];
}

