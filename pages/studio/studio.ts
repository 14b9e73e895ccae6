// What the studio knows: the text, the chosen design, and the last good run of them.
import { batch, computed, signal } from '@preact/signals';
import type { Candidate, Scenario } from '../generated/schema.ts';
import type { AssessedRun } from '../records/read.ts';
import { untimed_faults } from '../records/year.ts';
import { Refused, simulate } from './api.ts';
import type { Answer, Mistake, Question } from './api.ts';
import { is_blank } from './parts.ts';
import { Runner } from './runner.ts';
import { keys_at, parse } from './yaml/tree.ts';
import type { Tree } from './yaml/tree.ts';

export interface Run {
  record: AssessedRun;
  question: Question;
  took_ms: number;
  /** It has no verdict yet. Further runs may also find a worse target. */
  is_provisional: boolean;
}

function in_order(names: readonly string[], order: readonly string[]): string[] {
  const rank = (name: string) => (order.includes(name) ? order.indexOf(name) : order.length);
  return [...names].sort((a, b) => rank(a) - rank(b));
}

/** The program sorts what has names by its name. People know it in the order of their text. */
function sort_like(tree: Tree, design: Scenario): void {
  for (const section of ['places', 'components', 'capabilities', 'faults', 'teams'] as const) {
    const entries = design[section] as Record<string, unknown> | undefined;
    if (!entries) continue;
    const names = in_order(Object.keys(entries), keys_at(tree, [section]));
    Object.assign(design, { [section]: Object.fromEntries(names.map((name) => [name, entries[name]])) });
  }
}

const message_of = (error: unknown) => (error instanceof Refused ? error.message : String(error));

/** Who types for this long without a pause is in one gesture. */
const TYPING_PAUSE_MS = 1500;

export class Studio {
  readonly text = signal('');
  private readonly chosen = signal('');
  /** The base stands in for a chosen variant that the text lacks, as after an undo. */
  readonly variant = computed(() => (this.chosen.value && keys_at(parse(this.text.value), ['variants']).includes(this.chosen.value) ? this.chosen.value : ''));
  readonly variants = signal<string[]>([]);
  /** A found set that is played instead of the scenario's own faults. */
  readonly played = signal<Candidate[]>([]);
  /** Rare faults of the scenario that happen in this run. */
  readonly faults = signal<string[]>([]);
  /** When some of those faults begin, as the text would say it. In the text, `at` would make them scheduled ones. */
  private readonly starts = new Map<string, string>();
  /** The last run of a text without mistakes. */
  readonly run = signal<Run | undefined>(undefined);
  /** The run before the last gesture. */
  readonly ghost = signal<AssessedRun | undefined>(undefined);
  readonly mistakes = signal<Mistake[]>([]);
  /** Why there is no answer at all. */
  readonly trouble = signal('');
  readonly has_errors = computed(() => this.mistakes.value.some((mistake) => !mistake.is_remark));
  /** All that is wrong with the text is that it has no component yet. */
  readonly is_new = computed(() => this.mistakes.value.length === 1 && is_blank(this.text.value));

  private gesture: number | undefined;
  private typed_at = -Infinity;
  private asked_at = 0;
  private is_opening = true;
  private readonly runner = new Runner<Question, Answer>(
    (question) => {
      this.asked_at = performance.now();
      return simulate({ ...question, is_provisional: true });
    },
    (answer, question) => this.show(answer, question),
    (error) => {
      this.trouble.value = message_of(error);
      this.ask_for_verdict();
    },
  );
  /** The verdict has its own queue, so that its further runs delay no first run. */
  private readonly confirmer = new Runner<Run, Answer | string>(
    ({ question }) => simulate(question).catch(message_of),
    (answer, first) => { this.confirm(answer, first); },
    (error) => { this.trouble.value = message_of(error); },
  );
  private confirming: Run | undefined;

  get question(): Question {
    const faults = this.faults.value;
    const changes = [...this.starts].filter(([name]) => faults.includes(name)).map(([name, at]) => `faults.${name}.at=${at}`);
    return { text: this.text.value, variant: this.variant.value, failures: this.played.value, faults, changes, is_brief: false };
  }

  /** The text has changed, by the gesture of this number or by typing. */
  write(text: string, gesture: number | undefined): void {
    const now = performance.now();
    const is_typed_on = gesture === undefined && now - this.typed_at < TYPING_PAUSE_MS;
    const is_new = gesture !== this.gesture || (gesture === undefined && !is_typed_on);
    if (is_new) this.keep_ghost();
    this.gesture = gesture;
    if (gesture === undefined) this.typed_at = now;
    this.text.value = text;
    this.runner.ask(this.question);
  }

  choose(variant: string): void {
    this.keep_ghost();
    this.chosen.value = variant;
    this.runner.ask(this.question);
  }

  toggle_fault(name: string): void {
    const now = this.faults.value;
    this.keep_ghost();
    this.starts.delete(name);
    this.faults.value = now.includes(name) ? now.filter((other) => other !== name) : [...now, name];
    this.runner.ask(this.question);
  }

  /** Moves a chosen fault in the run only. */
  start_fault(name: string, at: string, is_new_gesture: boolean): void {
    if (is_new_gesture) this.keep_ghost();
    this.starts.set(name, at);
    this.runner.ask(this.question);
  }

  play(failures: Candidate[]): void {
    this.keep_ghost();
    this.played.value = failures;
    this.runner.ask(this.question);
  }

  private keep_ghost(): void {
    this.ghost.value = this.run.value?.record;
  }

  /** A run without a fault shows little, so the studio opens with the first fault that has no time. True if it asks again. */
  private choose_first_fault(record: AssessedRun, question: Question): boolean {
    this.is_opening = false;
    const [fault] = in_order(untimed_faults(record), keys_at(parse(question.text), ['faults']));
    if (!record.findings.has_no_fault || fault === undefined) return false;
    this.toggle_fault(fault);
    return true;
  }

  /** The text or the variant may no longer have a chosen fault. True if it asks again. */
  private drop_missing_fault({ mistakes }: Answer, question: Question): boolean {
    const missing = question.faults.find((name) => mistakes.some(({ message }) => message === `there is no fault '${name}'`));
    if (missing === undefined && question.changes.length === 0) return false;
    this.starts.clear(); // the start of a missing fault is a mistake of its own
    this.faults.value = this.faults.value.filter((name) => name !== missing);
    this.runner.ask(this.question);
    return true;
  }

  private show(answer: Answer, question: Question): void {
    if (answer.record ? this.is_opening && this.choose_first_fault(answer.record, question) : this.drop_missing_fault(answer, question)) return;
    batch(() => {
      this.trouble.value = '';
      this.mistakes.value = answer.mistakes;
      const { record } = answer;
      if (!record) return;
      const tree = parse(question.text);
      this.variants.value = in_order(answer.variants, keys_at(tree, ['variants']));
      if (record.design) sort_like(tree, record.design);
      this.run.value = { record, question, took_ms: performance.now() - this.asked_at, is_provisional: true };
    });
    this.ask_for_verdict();
  }

  private ask_for_verdict(): void {
    const first = this.run.value;
    if (!first?.is_provisional || first === this.confirming || this.runner.has_next) return;
    this.confirming = first;
    this.confirmer.ask(first);
  }

  /** Replaces a first run by the one with the verdict, unless the next edit has come first. A string says why there is none. */
  private confirm(answer: Answer | string, first: Run): void {
    if (this.run.value !== first) return;
    const record = typeof answer === 'string' ? undefined : answer.record;
    if (record?.design) sort_like(parse(first.question.text), record.design);
    batch(() => {
      if (!record) this.trouble.value = typeof answer === 'string' ? answer : answer.mistakes.map(({ message }) => message).join(' ');
      this.run.value = { ...first, record: record ?? first.record, is_provisional: false };
    });
  }
}
