// A game day on the map. It draws what the agents and probes have reported, and the predicting run only on request.
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { RunRecord } from '../generated/schema.ts';
import { Stage } from '../map/Stage.tsx';
import { unpack } from '../records/playbacks.ts';

/** With `is_live`, the map follows the end of the record until the reader chooses a time. */
export function GameDayStage({ record, playback, is_live = false }: { record: RunRecord; playback?: string; is_live?: boolean }): JSX.Element {
  const time = useSignal<number | undefined>(undefined);
  const [shows_prediction, show_prediction] = useState(false);
  const predicted = useMemo(() => {
    const run = unpack(playback);
    return run && { ...run, start: record.start };
  }, [playback, record.start]);
  const run = useMemo(() => ({ ...record, design: predicted?.design }), [record, predicted]);
  const observed = { run, title: `Observed on ${record.game_day?.deployment ?? 'staging'}` };
  return (
    <Stage runs={predicted && shows_prediction ? [{ run: predicted, title: 'Predicted, in one simulated run' }, observed] : [observed]} time={time} opens_at_s={is_live ? record.horizon_s : undefined}>
      <div class="stage-controls">
        {predicted && !record.game_day?.extents.some(({ state }) => state === 'STATE_STARVED') && <label><input type="checkbox" checked={shows_prediction} onChange={() => { show_prediction(!shows_prediction); }} /> Side by side with one simulated run</label>}
        {is_live && time.value !== undefined && <button type="button" class="action" onClick={() => (time.value = undefined)}>Back to now</button>}
      </div>
    </Stage>
  );
}
