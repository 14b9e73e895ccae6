// The top of the page: the file, its designs, and how the last run went.
import type { Document } from './document.ts';
import type { Studio } from './studio.ts';

export interface BarProps {
  studio: Studio;
  document: Document;
}

export function Bar({ studio, document }: BarProps) {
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
              onClick={() => studio.choose(variant)}
            >
              {variant || 'as it is'}
            </button>
          ))}
        </nav>
      )}
      <span class="end">
        {run && <small class="took">simulated in {Math.round(run.took_ms)} ms{run.is_provisional && '; provisional, further runs follow'}</small>}
        <button type="button" class="quiet" disabled={document.is_saved.value} onClick={() => void document.save()}>
          {document.is_saved.value ? 'Saved' : 'Save'}
        </button>
      </span>
    </header>
  );
}
