// The review of the design: asks for a search, and remembers its result for each text, so that undo brings it back.
import { computed, effect, signal } from '@preact/signals';
import type { SearchReport } from '../generated/schema.ts';
import type { WordedSearch } from '../records/reviews.ts';
import { review } from './api.ts';
import type { Studio } from './studio.ts';

const MOST_RESULTS = 12;
/** A search that ends within this time shows only its result, so that the page does not flicker. */
const QUICK_MS = 400;
/** A review begins when the text has not changed for this long. */
const REST_MS = 700;

export interface Result {
  text: string;
  variant: string;
  report: SearchReport;
  is_final: boolean;
}

export class Search {
  /** The newest first. */
  private readonly results = signal<Result[]>([]);
  /** The designs of the present text. */
  private readonly of_text = computed(() => this.results.value.filter(({ text }) => text === this.studio.text.value));
  private readonly current = computed(() => this.of_text.value.find(({ variant }) => variant === this.studio.variant.value));
  private readonly running = signal<{ control: AbortController; variant: string } | undefined>(undefined);
  private last_shown: SearchReport | undefined;
  readonly report = computed((): SearchReport | undefined => {
    this.last_shown = this.current.value?.report ?? this.last_shown ?? this.results.value[0]?.report;
    return this.last_shown;
  });
  /** The report, and the finished reviews of the text's other designs, in the order of the text. */
  readonly designs = computed((): SearchReport[] => {
    const report = this.report.value;
    if (this.is_stale.value) return report ? [report] : [];
    const known = this.of_text.value.filter((one) => one.is_final || one.report === report);
    const order = ['', ...this.studio.variants.value];
    return known.sort((a, b) => order.indexOf(a.variant) - order.indexOf(b.variant)).map((one) => one.report);
  });
  /** The two finished reviews that were shown last. */
  private readonly finished = signal<{ before?: Result; now?: Result }>({});
  /** What an edit or the choice of a design has led to. Absent until its review is finished. */
  readonly step = computed(() => {
    const { before, now } = this.finished.value;
    return before && now && now === this.current.value ? { before, now } : undefined;
  });
  /** The report is about another text or variant. */
  readonly is_stale = computed(() => this.current.value === undefined);
  readonly is_final = computed(() => this.current.value?.is_final ?? false);
  /** The variant whose search is running. */
  readonly searched = computed(() => this.running.value?.variant);
  /** The search of this design was stopped, or has failed. */
  readonly is_stopped = signal(false);
  /** Why it has failed. */
  readonly error = signal('');
  /** The share of the running search that is done. */
  readonly progress = signal(0);
  /** Each edit is reviewed. */
  readonly follows_text = signal(false);

  constructor(private readonly studio: Studio) {
    effect(() => {
      const now = this.current.value;
      const last = this.finished.peek().now;
      if (now?.is_final && now !== last) this.finished.value = { before: last, now };
    });
    effect(() => {
      const design = { text: studio.text.value, variant: studio.variant.value };
      this.abort();
      this.is_stopped.value = false;
      this.error.value = '';
      if (!this.follows_text.value || studio.has_errors.value) return;
      const timer = setTimeout(() => void this.search(design), REST_MS);
      return () => clearTimeout(timer);
    });
  }

  start(): void {
    this.is_stopped.value = false;
    this.error.value = '';
    void this.search(this.studio.question);
  }

  /** Reviews the shown design again. The program's cache has the runs that it has made before. */
  seek_all_limits(): void {
    void this.search(this.studio.question, true);
  }

  stop(): void {
    this.abort();
    this.is_stopped.value = true;
  }

  private abort(): void {
    this.running.peek()?.control.abort();
    this.running.value = undefined;
  }

  /** After a variant comes the base, so that the two stand side by side. */
  private async search({ text, variant: shown }: { text: string; variant: string }, seeks_all_limits = false): Promise<void> {
    this.abort();
    const control = new AbortController();
    try {
      for (const variant of new Set([shown, ''])) {
        const is_again = seeks_all_limits && variant === shown;
        if (!is_again && this.results.value.some((one) => one.text === text && one.variant === variant && one.is_final)) continue;
        this.running.value = { control, variant };
        await this.follow(text, variant, is_again, control.signal);
      }
    } catch (error) {
      if (control.signal.aborted) return;
      this.is_stopped.value = true;
      this.error.value = (error as Error).message;
    }
    if (this.running.value?.control === control) this.running.value = undefined;
  }

  /** While it seeks all limits, the finished review stays on the page. */
  private async follow(text: string, variant: string, seeks_all_limits: boolean, stopped: AbortSignal): Promise<void> {
    const shows_from = seeks_all_limits ? Infinity : performance.now() + QUICK_MS;
    let latest: WordedSearch | undefined;
    this.progress.value = 0;
    for await (const { report, briefing, progress } of review(text, variant, seeks_all_limits, stopped)) {
      this.progress.value = progress;
      if (report) latest = { ...report, briefing };
      if (!latest || (progress < 1 && performance.now() < shows_from)) continue;
      const others = this.results.value.filter((one) => one.text !== text || one.variant !== variant);
      this.results.value = [{ text, variant, report: latest, is_final: progress >= 1 }, ...others].slice(0, MOST_RESULTS);
      latest = undefined;
    }
    stopped.throwIfAborted();
  }
}
