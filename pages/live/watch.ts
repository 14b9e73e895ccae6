// Asks the controller once a second what happens. It does not use the event stream: a browser opens at most six
// connections to a host, and streams in a few forgotten tabs would keep the Stop button waiting.
import { batch, signal } from '@preact/signals';
import { type Controller, type Live, Refused, type ShowReply } from './controller.ts';
import { lacks_current_outage } from './course.ts';
import { needs_attention } from './states.ts';

const EVERY_MS = 1000;
/** The charts may lag behind by this share of the game day. */
const MOST_LAG = 0.01;

export class Watch {
  readonly live = signal<Live | undefined>(undefined);
  /** Game days that run; if none does, the last one. */
  readonly days = signal<ShowReply[]>([]);
  /** Why there are no news, and since when. */
  readonly problem = signal<{ text: string; since: Date } | undefined>(undefined);

  /** Why the link to this page did not work. */
  readonly notice = signal('');
  /** Why the controller shows this page nothing. */
  readonly refusal = signal('');

  constructor(private readonly controller: Controller) {}

  async run(): Promise<never> {
    for (;;) {
      if (this.controller.has_link()) await this.use_link();
      try {
        await this.look();
        this.problem.value = undefined;
        this.refusal.value = '';
      } catch (error) {
        if (error instanceof Refused) this.lock(error.message);
        else this.problem.value = { text: (error as Error).message, since: this.problem.peek()?.since ?? new Date() };
      }
      await this.pause();
    }
  }

  /** Stops all game days, and shows that before the next news. */
  async stop(): Promise<void> {
    const stop = await this.controller.stop();
    const live = this.live.peek();
    if (live) this.live.value = { ...live, stop };
  }

  private async use_link(): Promise<void> {
    try {
      await this.controller.use_link();
      this.notice.value = '';
      this.refusal.value = '';
    } catch (error) {
      this.notice.value = (error as Error).message;
    }
  }

  /** Forgets all that the page has shown. */
  private lock(reason: string): void {
    batch(() => {
      if (this.live.peek()) this.notice.value = '';
      this.refusal.value = reason;
      this.problem.value = undefined;
      this.live.value = undefined;
      this.days.value = [];
    });
  }

  /** A new link ends the pause. After a refusal nothing else does, since each further one would go to the audit log. */
  private async pause(): Promise<void> {
    if (this.controller.has_link()) return;
    const listening = new AbortController();
    await new Promise((done) => {
      addEventListener('hashchange', done, { signal: listening.signal });
      if (!this.refusal.peek()) setTimeout(done, EVERY_MS);
    });
    listening.abort();
  }

  private async look(): Promise<void> {
    const live = await this.controller.live();
    let ids = live.game_days.filter(needs_attention).map((one) => one.id);
    if (ids.length === 0) ids = await this.last_one();
    const days = await Promise.all(ids.map((id) => this.day(id, live)));
    this.live.value = live;
    this.days.value = days;
  }

  /** The one on the page has just ended, or this page was opened later. */
  private async last_one(): Promise<string[]> {
    const shown = this.days.peek();
    if (this.live.peek() && shown.length < 2) return shown.map((day) => day.status.id);
    const all = await this.controller.game_days();
    return all.filter((one) => one.state !== 'GAME_DAY_STATE_PLANNED').slice(-1).map((one) => one.id);
  }

  /** Asks for the plan and the record only when something has changed, or the record lags behind. */
  private async day(id: string, live: Live): Promise<ShowReply> {
    const known = this.days.peek().find((day) => day.status.id === id);
    const status = live.game_days.find((one) => one.id === id);
    if (known && (!status || (status.state === known.status.state && status.news === known.status.news))) {
      const day = { ...known, status: status ?? known.status };
      const lags = status && needs_attention(status) && status.at_s - known.comparison.horizon_s / status.pace > MOST_LAG * status.length_s;
      if (!lags && !status?.capabilities.some((one) => lacks_current_outage(day, one.capability))) return day;
    }
    return this.controller.game_day(id);
  }
}
