// A hand changes the text in many small steps, from the picture or by dragging a number. All steps of one gesture are
// one step of undo, and each counts from the text before the gesture.

import { history, isolateHistory, undo } from '@codemirror/commands';
import { Annotation, StateEffect, StateField, Text, Transaction } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { DecorationSet } from '@codemirror/view';
import { apply } from '../yaml/edits.ts';
import type { Edit } from '../yaml/edits.ts';

const gesture_of = Annotation.define<number>();
let gestures = 0;

/** What takes long can wait for it. */
export const gesture_end = StateEffect.define<null>();

export class Gesture {
  private readonly id = ++gestures;
  private readonly before: string;
  private written: Text;
  private is_revealed = false;

  constructor(private readonly view: EditorView) {
    this.written = view.state.doc;
    this.before = this.written.toString();
  }

  /** Something else has changed the text, which a further step would take back. */
  get is_overtaken(): boolean {
    return this.view.state.doc !== this.written;
  }

  /** The text becomes what it was before the gesture, with these edits. */
  change(edits: readonly Edit[]): void {
    if (this.is_overtaken) return;
    const now = this.view.state.doc.toString();
    const wanted = apply(this.before, edits);
    if (wanted === now) return;
    const { from, to: end, insert } = difference(now, wanted);
    const to = from + insert.length;
    this.view.dispatch({
      changes: { from, to: end, insert: Text.of(insert.split('\n')) }, // whatever ends lines in the file
      annotations: gesture_of.of(this.id), // and no user event: undo joins only typing and changes without one
      effects: [touch.of({ from, to }), ...this.reveal(from)],
    });
    this.written = this.view.state.doc;
  }

  /** A hand in the picture sees what it writes. The text moves once, at most. */
  private reveal(from: number): StateEffect<unknown>[] {
    if (this.is_revealed) return [];
    this.is_revealed = true;
    const line = this.view.state.doc.lineAt(from);
    return [EditorView.scrollIntoView(line.from, { y: 'nearest', yMargin: 120 })];
  }

  /** The next change, of whatever kind, is a step of its own. A gesture that changed nothing leaves no step. */
  end(): void {
    const { state } = this.view;
    const is_last = state.field(last_change).gesture === this.id;
    if (is_last && state.doc.toString() === this.before) undo(this.view);
    else this.view.dispatch({ annotations: isolateHistory.of('full'), effects: gesture_end.of(null) });
  }

  cancel(): void {
    this.change([]);
    this.end();
  }
}

/** A single change by hand, such as a click on a value. */
export function change_once(view: EditorView, edits: readonly Edit[]): void {
  const gesture = new Gesture(view);
  gesture.change(edits);
  gesture.end();
}

export function replace_text(view: EditorView, text: string): void {
  change_once(view, [{ from: 0, to: view.state.doc.length, insert: text }]);
}

/** The smallest replacement that makes one text the other. */
export function difference(now: string, wanted: string): Edit {
  const shorter = Math.min(now.length, wanted.length);
  let from = 0;
  while (from < shorter && now[from] === wanted[from]) ++from;
  let end = 0;
  while (end < shorter - from && now[now.length - 1 - end] === wanted[wanted.length - 1 - end]) ++end;
  return { from, to: now.length - end, insert: wanted.slice(from, wanted.length - end) };
}

/** The number of the gesture that made the change; undefined for what is typed, undone and so on. */
export function gesture_number(transaction: Transaction): number | undefined {
  return transaction.annotation(gesture_of);
}

interface LastChange {
  gesture: number | undefined;
  time: number;
}

const last_change = StateField.define<LastChange>({
  create: () => ({ gesture: undefined, time: 0 }),
  update: (last, transaction) => {
    if (!transaction.docChanged) return last;
    const is_typed = !transaction.isUserEvent('undo') && !transaction.isUserEvent('redo');
    const time = is_typed ? (transaction.annotation(Transaction.time) ?? 0) : 0;
    return { gesture: transaction.annotation(gesture_of), time };
  },
});

const TYPING_PAUSE_MS = 500; // milliseconds; what is typed after a longer pause is a step of its own

/** Undo that knows gestures. */
export const gesture_history: Extension = [
  last_change,
  history({
    newGroupDelay: Infinity,
    joinToEvent: (transaction, is_adjacent) => {
      const last = transaction.startState.field(last_change);
      const gesture = transaction.annotation(gesture_of);
      if (gesture !== undefined || last.gesture !== undefined) return gesture === last.gesture;
      return is_adjacent && (transaction.annotation(Transaction.time) ?? 0) - last.time < TYPING_PAUSE_MS;
    },
  }),
];

const touch = StateEffect.define<{ from: number; to: number }>();
const touched = Decoration.mark({ class: 'cm-touched' });

/** Marks what the last gesture has written, until somebody types. */
export const touched_text = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, transaction) => {
    let next = marks;
    if (transaction.docChanged) {
      next = gesture_number(transaction) !== undefined ? marks.map(transaction.changes) : Decoration.none;
    }
    for (const effect of transaction.effects) {
      if (effect.is(touch) && effect.value.from < effect.value.to) {
        const { doc } = transaction.state;
        const [from, to] = whole_value(doc.toString(), effect.value.from, effect.value.to);
        next = Decoration.set([touched.range(from, to)]);
      }
    }
    return next;
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** The word, or the list on one line, that contains what was written. */
function whole_value(text: string, from: number, to: number): [number, number] {
  const before = text.slice(text.lastIndexOf('\n', from - 1) + 1, from);
  const after = /^.*/.exec(text.slice(to))![0];
  const list = [/\[[^\]]*$/.exec(before), /^[^[]*?\]/.exec(after)];
  const [start, end] = list[0] && list[1] ? list : [/[^\s,:[\]{}]*$/.exec(before), /^[^\s,:[\]{}]*/.exec(after)];
  return [from - start![0].length, to + end![0].length];
}
