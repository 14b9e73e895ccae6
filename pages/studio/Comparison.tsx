// Which is better, the base or the variant that the studio shows, as `compare` says.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { DesignTable } from '../generated/schema.ts';
import { Statements } from '../view/Sections.tsx';
import { compare } from './api.ts';
import type { Studio } from './studio.ts';

/** The work begins when the text has not changed for this long. */
const REST_MS = 300;

export function Comparison({ studio }: { studio: Studio }): JSX.Element | null {
  const [result, set_result] = useState<{ text: string; variant: string; table?: DesignTable; trouble?: string }>();
  const { text, variant } = studio.question;
  const has_errors = studio.has_errors.value;
  useEffect(() => {
    if (!variant || has_errors) return undefined;
    const control = new AbortController();
    const ask = async () => {
      const answer = await compare(text, variant, control.signal).then((table) => ({ table }), (error: unknown) => ({ trouble: (error as Error).message }));
      if (!control.signal.aborted) set_result({ text, variant, ...answer });
    };
    const timer = setTimeout(() => void ask(), REST_MS);
    return () => {
      clearTimeout(timer);
      control.abort();
    };
  }, [text, variant, has_errors]);
  if (!variant) return null;
  const { table, trouble } = result ?? {};
  const days = studio.run.value?.record.design?.incident ? 'the faults of this incident' : 'the bad days of the list design-review';
  const rows = table?.day_order.map((day) => table.days[day]).filter(({ cells }) => cells.some(({ status }) => status !== 'STATUS_NO_TARGET')) ?? [];
  return (
    <section class="comparison" aria-label="Comparison with the base" aria-live="polite">
      {result?.text !== text || result.variant !== variant ? <p class="hint">Comparing {variant} with the base, against {days}…</p> : (
        <>
          <p><b>{table?.headline ?? trouble}</b></p>
          <details>
            <summary>Against {days}</summary>
            <Statements rows={rows.map(({ title, cells }) => [title, cells.map(({ status_text, harm_text }, i) => `${table?.designs[i].name} ${status_text}${harm_text && ` (${harm_text})`}`).join('; ')])} />
          </details>
        </>
      )}
    </section>
  );
}
