// The stage of a chosen design, and on request that of the unchanged design beside it. The address keeps that choice,
// the followed capability and the time.
import type { ComponentChildren, JSX } from 'preact';
import { Stage, type StagedRun } from '../map/Stage.tsx';
import type { Playback } from '../map/timeline.ts';
import { useChoice, useLinkedTime } from './address.ts';

interface ComparingStageProps {
  base: StagedRun;
  chosen: StagedRun;
  family?: Playback[];
  /** Keeps the stages of a page apart in the address. */
  prefix: string;
  follows?: string;
  aside?: ComponentChildren;
  /** The controls that choose. */
  children?: ComponentChildren;
}

/** The time and the followed capability. They mean nothing on another day. */
export const viewpoint_keys = (prefix: string): string[] => [`${prefix}t`, `${prefix}follow`];

export function ComparingStage({ base, chosen, family, prefix, follows, aside, children }: ComparingStageProps): JSX.Element {
  const [time_key, follow_key] = viewpoint_keys(prefix);
  const time = useLinkedTime(time_key);
  const [followed, follow] = useChoice(follow_key);
  const [view, set_view] = useChoice(`${prefix}view`);
  const is_split = view === 'both';
  return (
    <Stage runs={is_split ? [base, chosen] : [chosen]} family={family} time={time} follows={followed ?? follows} follow={follow} aside={aside}>
      {family && family.length > 1 && (
        <div class="stage-controls">
          {children}
          <label><input type="checkbox" checked={is_split} onChange={() => { set_view(is_split ? undefined : 'both'); }} /> Side by side with the unchanged design</label>
        </div>
      )}
    </Stage>
  );
}
