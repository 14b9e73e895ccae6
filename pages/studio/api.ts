// What the page asks the program that serves it. The messages are those of page.proto.
import type { DesignTable, Mistake, Mistakes, StudioAnswer, StudioFile, StudioRegisterUpdate, StudioReviewUpdate, StudioRun } from '../generated/schema.ts';
import type { AssessedRun } from '../records/read.ts';
import type { Schema } from './schema/guide.ts';

export type { Mistake, StudioFile };

export type Question = Omit<StudioRun, 'seed'>;

export interface Answer {
  record?: AssessedRun;
  mistakes: Mistake[];
  variants: string[];
}

/** The program answered with an error, or not at all. `status` is 0 when nobody answered. */
export class Refused extends Error {
  constructor(readonly status: number, message: string) {
    super(message);
  }
}

const ENDED_EARLY = 'The work ended early. The terminal of the studio may show why.';

const token_in = (page: Document) => page.querySelector<HTMLMetaElement>('meta[name=token]')?.content ?? '';
let renewed_token = '';
const token = () => renewed_token || token_in(document);

/** A restarted studio has a new token, which its page carries. True if it differs from the one that was refused. */
async function renew_token(refused: string): Promise<boolean> {
  const page = await fetch('/').then((reply) => reply.text(), () => '');
  renewed_token = /<meta name="token" content="([^"]*)"/.exec(page)?.[1] ?? renewed_token;
  return token() !== refused;
}

async function reply_to(path: string, message?: unknown, signal?: AbortSignal): Promise<Response> {
  const options: RequestInit = signal ? { signal } : {};
  const used = token();
  if (message !== undefined) {
    options.method = 'POST';
    options.headers = { 'Content-Type': 'application/json', 'X-Chokepoint-Token': used };
    options.body = JSON.stringify(message);
  }
  let reply: Response;
  try {
    reply = await fetch(path, options);
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new Refused(0, 'The studio has stopped. Start `chokepoint studio` again; your text is still here.');
  }
  if (reply.ok) return reply;
  if (reply.status === 403 && (await renew_token(used))) return reply_to(path, message, signal);
  const body = await reply.json().catch(() => ({}));
  throw new Refused(reply.status, body.error ?? `The studio answered with status ${reply.status}.`);
}

async function request<Reply>(path: string, message?: unknown, signal?: AbortSignal): Promise<Reply> {
  return (await reply_to(path, message, signal)).json().catch(() => ({}));
}

export async function simulate(question: Question, signal?: AbortSignal): Promise<Answer> {
  const { record, findings, briefing, mistakes, variants } = await request<StudioAnswer>('/api/run', { seed: '1', ...question }, signal);
  return { mistakes, variants, record: record && findings && { ...record, findings, briefing } };
}

/** The errors of all designs of the text. */
export const check = async (text: string): Promise<Mistake[]> => (await request<Mistakes>('/api/check', { text })).mistakes;

/** The signal stops the work. Its answer has begun before it can fail, so the status says nothing. */
export async function compare(text: string, variant: string, signal: AbortSignal): Promise<DesignTable> {
  const table = await request<DesignTable & { error?: string }>('/api/compare', { text, variant }, signal);
  if (!table.headline) throw new Refused(422, table.error ?? ENDED_EARLY);
  return table;
}

export const review = (text: string, variant: string, seeks_all_limits: boolean, signal: AbortSignal): AsyncGenerator<StudioReviewUpdate> =>
  updates('/api/review', { text, variant, max_failures: 2, seeks_all_limits }, signal);

export const risk_register = (text: string, variant: string, prices_remedies: boolean, signal: AbortSignal): AsyncGenerator<StudioRegisterUpdate> =>
  updates('/api/register', { text, variant, prices_remedies }, signal);

/** The updates of long work as they come; the last has its result. The signal stops the work. */
async function* updates<Update extends { progress: number }>(path: string, message: unknown, signal: AbortSignal): AsyncGenerator<Update> {
  const reply = await reply_to(path, message, signal);
  const reader = reply.body!.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  let progress = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop()!;
    for (const line of lines) {
      const update: Update & { error?: string } = JSON.parse(line);
      if (update.error) throw new Refused(422, update.error);
      progress = update.progress;
      yield update;
    }
  }
  if (progress < 1) throw new Refused(500, ENDED_EARLY);
}

/** A draft from traces, manifests and metrics. `text` is what the page has now: an earlier draft is updated. */
export const import_files = (text: string, files: { name: string; text: string }[]): Promise<StudioFile> =>
  request('/api/import', { text, files });

export const read_schema = (): Promise<Schema> => request('/api/schema');
export const read_file = (): Promise<StudioFile> => request('/api/file');
export const save_file = (file: StudioFile): Promise<StudioFile> => request('/api/file', file);
