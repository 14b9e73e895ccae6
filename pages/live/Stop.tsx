// One big Stop. It asks once more, with the answer in another place, so that a double click stops nothing.
// It is offered while no game day runs too, because the next day of a series may be about to begin.
import { useState } from 'preact/hooks';
import type { Watch } from './watch.ts';

type Step = 'ready' | 'sure?' | 'stopping';

export function Stop({ watch, can_stop }: { watch: Watch; can_stop: boolean }) {
  const [step, go] = useState<Step>('ready');
  const [error, set_error] = useState('');
  if (!can_stop) {
    return (
      <p class="only-watching">
        You are watching. To stop from here, open the page with a link for operators: <code>chokepoint gameday page</code>
      </p>
    );
  }
  const stop = async () => {
    go('stopping');
    set_error('');
    try {
      await watch.stop();
    } catch (problem) {
      set_error((problem as Error).message);
    }
    go('ready');
  };
  return (
    <div class="stop">
      {step === 'ready' && (
        <button type="button" class="stop-now" onClick={() => go('sure?')}>
          Stop
        </button>
      )}
      {step === 'sure?' && (
        <div class="sure" role="group" aria-label="Stop all game days?">
          <button type="button" class="keep" autofocus onClick={() => go('ready')}>
            Keep running
          </button>
          <button type="button" class="stop-now" onClick={stop}>
            Stop now
          </button>
          <p>Reverts all faults, and blocks new game days.</p>
        </div>
      )}
      {step === 'stopping' && (
        <button type="button" class="stop-now" disabled>
          Stopping…
        </button>
      )}
      {error && (
        <p class="failed" role="alert">
          <b>{error}</b> If faults stay active, run <code>chokepoint gameday stop</code>
        </p>
      )}
    </div>
  );
}
