// Which is better, the base or the variant that the studio shows, as `compare --against design-review` says.
import { useSignal, useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { DesignTable } from '../generated/schema.ts';
import { Statements } from '../view/Sections.tsx';
import { compare, type Question } from './api.ts';
import { Runner } from './runner.ts';
import type { Studio } from './studio.ts';

export function Comparison({ studio }: { studio: Studio }): JSX.Element | null {
  const result = useSignal<{ question: Question; table?: DesignTable; trouble?: string } | undefined>(undefined);
  const runner = useMemo(() => new Runner<Question, { table?: DesignTable; trouble?: string }>(
    ({ text, variant }) => compare(text, variant).then((table) => ({ table }), (error: unknown) => ({ trouble: (error as Error).message })),
    (answer, question) => { result.value = { ...answer, question }; },
    () => undefined,
  ), []);
  const is_known = (question: Question) => result.peek()?.question.text === question.text && result.peek()?.question.variant === question.variant;
  useSignalEffect(() => {
    const run = studio.run.value;
    if (run && !run.is_provisional && run.question.variant && !is_known(run.question)) runner.ask(run.question);
  });
  const { question } = studio;
  const { table, trouble } = result.value ?? {};
  if (!question.variant) return null;
  const rows = table?.day_order.map((day) => table.days[day]).filter(({ cells }) => cells.some(({ status }) => status !== 'STATUS_NO_TARGET')) ?? [];
  return (
    <section class="comparison" aria-label="Comparison with the base" aria-live="polite">
      {!is_known(question) ? <p class="hint">Comparing {question.variant} with the base…</p> : (
        <>
          <p><b>{table?.headline ?? trouble}</b></p>
          <details>
            <summary>Against the bad days of the list design-review</summary>
            <Statements rows={rows.map(({ title, cells }) => [title, cells.map(({ status_text, harm_text }, i) => `${table?.designs[i].name} ${status_text}${harm_text && ` (${harm_text})`}`).join('; ')])} />
          </details>
        </>
      )}
    </section>
  );
}
