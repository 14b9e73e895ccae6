// The one way in which gestures, forms and fixes change the text. It decides where a change goes, and asks before one that
// leaves a mistake or removes more than was meant.
import type { EditorView } from '@codemirror/view';
import { signal } from '@preact/signals';
import { list_of } from '../text/names.ts';
import { check } from './api.ts';
import { type Draft, new_variant_name } from './design_edits.ts';
import { replace_text } from './editor/gesture.ts';
import { lost_entries, type Part, refuse_missing } from './parts.ts';
import type { Studio } from './studio.ts';

export interface Change {
  /** What a variant with this change is called. Without it, the change concerns all designs, as a new name does. */
  name?: string;
  /** In the base, it becomes a variant whether or not that was ticked. */
  is_variant?: boolean;
  /** The part that it changes, which the design must still have. */
  of?: Part;
  /** It is meant to remove one entry. Any other loss needs a question. */
  is_deletion?: boolean;
  /** The new text. Throws where the change has no place. */
  write: (draft: Draft) => string;
}

export interface Confirmation {
  title: string;
  rows: [string, string][];
  /** The button that agrees. */
  action: string;
}

const MOST_MISTAKES = 3;

async function new_mistakes(before: string, after: string): Promise<string[]> {
  const found = await check(after);
  const known = found.length > 0 ? await check(before) : [];
  return [...new Set(found.map(({ message }) => message))].filter((message) => !known.some((one) => one.message === message));
}

async function objection(before: string, after: string, variant: string, is_deletion = false): Promise<Confirmation | undefined> {
  const mistakes = await new_mistakes(before, after);
  const lost = lost_entries(before, after, variant);
  const losses = [...lost.values()].flat().length > Number(is_deletion) ? [...lost].map(([section, names]): [string, string] => [section, list_of(names)]) : [];
  if (mistakes.length > 0) {
    const rows = mistakes.slice(0, MOST_MISTAKES).map((message): [string, string] => ['mistake', message]);
    return { title: 'Make this change, and correct the text yourself?', rows: [...rows, ...losses], action: 'Change anyway' };
  }
  return losses.length > 0 ? { title: 'Delete these parts?', rows: losses, action: 'Delete them' } : undefined;
}

export class Designer {
  readonly makes_variant = signal(false);
  readonly question = signal<(Confirmation & { answer: (agrees: boolean) => void }) | undefined>(undefined);
  private queue: Promise<unknown> = Promise.resolve();

  constructor(private readonly studio: Studio, readonly view: EditorView) {}

  /** Waits for the changes that were asked for before. */
  in_turn<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    const result = this.queue.then(work);
    this.queue = result.catch(() => undefined);
    return result;
  }

  /** One step of undo. True if the text has changed. */
  edit(change: Change): Promise<boolean> {
    return this.in_turn(() => this.make(change)).catch((error: unknown) => {
      this.studio.trouble.value = (error as Error).message;
      return false;
    });
  }

  ask(confirmation: Confirmation): Promise<boolean> {
    return new Promise((resolve) => {
      const answer = (agrees: boolean) => {
        this.question.value = undefined;
        resolve(agrees);
      };
      this.question.value = { ...confirmation, answer };
    });
  }

  /** The design that the change goes to. */
  variant_for({ name, is_variant = false }: Omit<Change, 'write'>): string {
    const shown = this.studio.variant.value;
    const is_new = name !== undefined && !shown && (is_variant || this.makes_variant.value);
    return is_new ? new_variant_name(this.text(), name) : shown;
  }

  /** Shows another design, once this one has got its changes. */
  show(variant: string): void {
    void this.in_turn(() => this.studio.choose(variant));
  }

  /** Shows the design that has got a change. */
  follow(variant: string): void {
    if (variant === this.studio.variant.value) return;
    this.makes_variant.value = false;
    this.studio.choose(variant);
  }

  private text(): string {
    return this.view.state.doc.toString();
  }

  private async make(change: Change): Promise<boolean> {
    const [before, variant] = [this.text(), this.variant_for(change)];
    if (change.of) refuse_missing(before, variant, change.of);
    const after = change.write({ text: before, variant, design: this.studio.run.value?.record.design });
    if (after === before) return false;
    const question = await objection(before, after, variant, change.is_deletion);
    if (question && this.text() === before && !(await this.ask(question))) return false;
    if (this.text() !== before) return this.make(change); // somebody has typed meanwhile
    replace_text(this.view, after);
    this.follow(variant);
    return true;
  }
}
