// What hands in the picture do to the text. A gesture begins with the first call and ends with `is_done`.
import type { Designer } from './designer.ts';
import { Gesture } from './editor/gesture.ts';
import { written_duration } from './schema/quantity.ts';
import type { Studio } from './studio.ts';
import { set_value } from './yaml/edits.ts';
import type { Edit } from './yaml/edits.ts';
import { path_in } from './yaml/tree.ts';

/** One hand: all that it does between taking and letting go is one gesture. */
export class Hand {
  private held: { gesture: Gesture; before: string; variant: string } | undefined;
  /** Where a change would have gone after the last move. */
  private target = '';

  constructor(private readonly designer: Designer) {}

  /** `name` is as in a Change. `edits_of` gets the text before the gesture. */
  move(name: string, is_done: boolean, edits_of: (text: string, variant: string) => Edit[] | undefined): void {
    const { view } = this.designer;
    const target = this.designer.variant_for({ name });
    // A slider that returns to its value never says that it is done.
    if (this.held?.gesture.is_overtaken || target !== this.target) this.held = undefined;
    this.held ??= { gesture: new Gesture(view), before: view.state.doc.toString(), variant: target };
    const { gesture, before, variant } = this.held;
    const edits = edits_of(before, variant);
    if (edits) {
      gesture.change(edits);
      this.designer.follow(variant);
    }
    this.target = this.designer.variant_for({ name });
    if (!is_done) return;
    gesture.end();
    this.held = undefined;
  }
}

/** Moves the start of a fault. */
export function fault_mover(studio: Studio, designer: Designer): (fault: string, at_s: number, is_done: boolean) => void {
  const hand = new Hand(designer);
  let is_moving = false;
  return (fault, at_s, is_done) => {
    const is_new = !is_moving;
    is_moving = !is_done;
    const at = written_duration(at_s);
    if (studio.faults.value.includes(fault)) return studio.start_fault(fault, at, is_new);
    hand.move(`${fault}-moved`, is_done, (text, variant) => set_value(text, path_in(variant, ['faults', fault, 'at']), at));
  };
}

/** A hand is no finer than a few hundred steps. */
export function step_of(horizon_s: number): number {
  return [1, 5, 10, 30, 60, 300, 600, 3600].find((size) => horizon_s / size <= 400) ?? 3600;
}
