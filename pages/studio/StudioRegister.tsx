// The risk register of the text: that of the base, beside the chosen variant. It is computed only while it is shown.
import { useSignal, useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import type { PricedRemedy, RiskRegister } from '../generated/schema.ts';
import { Register } from '../register/Register.tsx';
import { risk_register } from './api.ts';
import type { Designer } from './designer.ts';
import type { Studio } from './studio.ts';
import { with_changes } from './yaml/changes.ts';

/** The work begins when the text has not changed for this long. */
const REST_MS = 700;

export function StudioRegister({ studio, designer }: { studio: Studio; designer: Designer }): JSX.Element {
  const shown = useSignal<{ register: RiskRegister; is_stale: boolean } | undefined>(undefined);
  const progress = useSignal(0);
  const trouble = useSignal('');
  /** The text for which somebody has asked for remedies. */
  const priced = useSignal<string | undefined>(undefined);
  useSignalEffect(() => {
    const [text, variant] = [studio.text.value, studio.variant.value];
    const prices_remedies = priced.value === text && variant === '';
    const last = shown.peek();
    if (!prices_remedies) shown.value = last && { ...last, is_stale: true };
    progress.value = 0;
    trouble.value = '';
    if (studio.has_errors.value) return undefined;
    const control = new AbortController();
    const follow = async (): Promise<void> => {
      for await (const update of risk_register(text, variant, prices_remedies, control.signal)) {
        progress.value = update.progress;
        if (update.risk_register) shown.value = { register: update.risk_register, is_stale: false };
      }
    };
    const fail = (error: unknown): void => {
      if (!control.signal.aborted) trouble.value = (error as Error).message;
    };
    const timer = setTimeout(() => void follow().catch(fail), last && !prices_remedies ? REST_MS : 0);
    return () => {
      clearTimeout(timer);
      control.abort();
    };
  });
  const { register, is_stale } = shown.value ?? {};
  const is_working = progress.value < 1 && !trouble.value && !studio.has_errors.value;
  const is_base = studio.variant.value === '';
  const is_pricing = is_base && priced.value === studio.text.value;
  const has_remedy = register?.sections.some(({ risks }) => risks.some(({ remedy }) => remedy));
  const try_remedy = ({ changes, remedies }: PricedRemedy): void => {
    void designer.edit({ name: remedies[0].move, is_variant: true, write: ({ text, variant }) => with_changes(text, variant, changes) });
  };
  return (
    <div class="studio-register">
      <p class="hint" aria-live="polite">
        {trouble.value && `No register: ${trouble.value}`}
        {is_working && is_pricing && <><progress aria-label="Remedies" /> Pricing the remedies for the largest risks…</>}
        {is_working && !is_pricing && <><progress aria-label="Risk register" value={progress.value} /> {register && !is_stale ? 'Provisional: further runs may change it.' : 'Playing the failures of a year…'}</>}
        {progress.value >= 1 && is_base && !is_pricing && <><button type="button" class="review-action" onClick={() => { priced.value = studio.text.value; }}>Price remedies</button>{' '}</>}
        {progress.value >= 1 && is_pricing && !has_remedy && 'No standard remedy lessens the largest risks. '}
        {progress.value >= 1 && register?.designs.length === 1 && studio.variants.value.some(Boolean) && 'Choose a variant at the top to see whether it pays.'}
      </p>
      {register && <div class={is_stale ? 'is-stale' : ''}><Register register={register} leads try_remedy={is_stale ? undefined : try_remedy} /></div>}
    </div>
  );
}
