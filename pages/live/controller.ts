// Talks to the controller. A session gives this page the rights of the user who made the link to it.
import type * as v1 from '../generated/schema.ts';

// The schema makes all messages optional, but a controller always sends these.
export type AgentStatus = v1.AgentStatus & Required<Pick<v1.AgentStatus, 'hello'>>;
export type Live = Omit<v1.Live, 'agents'> & { agents: AgentStatus[] };
export type ShowReply = v1.ShowReply & Required<Pick<v1.ShowReply, 'plan' | 'status' | 'comparison'>>;

const TOKEN = 'X-Chokepoint-Token';
const ANSWERS_WITHIN_MS = 5000;

/** The controller has denied access. The message omits its next step, because the page says how to get a link. */
export class Refused extends Error {}

async function ask(path: string, options: RequestInit = {}): Promise<Response> {
  let answer: Response;
  try {
    answer = await fetch(path, { ...options, signal: AbortSignal.timeout(ANSWERS_WITHIN_MS) });
  } catch {
    throw new Error('The controller does not answer.');
  }
  if (answer.ok) return answer;
  const [message = '', hint] = (await answer.text()).trim().split('\n');
  const text = `${message.slice(0, 1).toUpperCase()}${message.slice(1)}.`;
  throw answer.status === 403 ? new Refused(text) : new Error(hint ? `${text} Next step: ${hint}` : text);
}

export class Controller {
  private session = sessionStorage.getItem('session') ?? '';

  /** Whether the address bar holds a link that this page has not tried yet. */
  has_link(): boolean {
    return location.hash.length > 1;
  }

  /** Opens a session with the link in the address bar. If that fails, the present session stays. */
  async use_link(): Promise<void> {
    const link = encodeURIComponent(location.hash.slice(1));
    history.replaceState(null, '', location.pathname);
    await this.open_session(link);
  }

  live(): Promise<Live> {
    return this.read('/api/v1/live');
  }

  game_day(id: string): Promise<ShowReply> {
    return this.read(`/api/v1/game-days/${id}`);
  }

  /** In the order of their submission. */
  async game_days(): Promise<v1.GameDayStatus[]> {
    return (await this.read<{ game_days: v1.GameDayStatus[] }>('/api/v1/game-days')).game_days;
  }

  /** Reverts the faults of all game days and blocks new ones. */
  async stop(): Promise<v1.StopReply> {
    // Without a link, the certificate of the browser counts.
    if (!this.session) await this.open_session('certificate');
    return (await ask('/api/v1/stop', { method: 'POST', headers: { [TOKEN]: this.session } })).json();
  }

  private async open_session(secret: string): Promise<void> {
    const answer = await ask('/api/v1/session', { method: 'POST', headers: { [TOKEN]: secret } });
    this.keep(await answer.text());
  }

  private keep(session: string): void {
    this.session = session;
    sessionStorage.setItem('session', session);
  }

  private async read<T>(path: string): Promise<T> {
    try {
      const answer = await ask(path, { headers: this.session ? { [TOKEN]: this.session } : {} });
      return await answer.json();
    } catch (error) {
      if (!(error instanceof Refused) || !this.session) throw error;
      this.keep(''); // the session has ended, but the browser may have a certificate
      return this.read<T>(path).catch((again: Error) => Promise.reject(again instanceof Refused ? error : again));
    }
  }
}
