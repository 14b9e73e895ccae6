// The top of the page: the file, its designs, and how the last run went.
import type { Designer } from './designer.ts';
import type { Document } from './document.ts';
import { save } from './keys.ts';
import type { Studio } from './studio.ts';

export interface BarProps {
  studio: Studio;
  document: Document;
  designer: Designer;
}

export function Bar({ studio, document, designer }: BarProps) {
  const run = studio.run.value;
  const variants = ['', ...studio.variants.value.filter((variant) => variant !== '')];
  return (
    <header class="bar-top">
      <b class="file" title={document.name}>
        {run?.record.scenario ?? document.name}
      </b>
      {variants.length > 1 && (
        <nav class="designs-switch" aria-label="Design">
          {variants.map((variant) => (
            <button
              key={variant}
              type="button"
              aria-pressed={variant === studio.variant.value}
              onClick={() => designer.show(variant)}
            >
              {variant || 'as it is'}
            </button>
          ))}
        </nav>
      )}
      <span class="end">
        {run && <small class="took">simulated in {Math.round(run.took_ms)} ms{run.is_provisional && '; provisional, further runs follow'}</small>}
        <button type="button" class={document.is_saved.value ? 'is-saved' : ''} onClick={() => save(designer, document)}>
          {document.is_saved.value ? 'Saved' : 'Save'}
        </button>
      </span>
    </header>
  );
}
