// The run of a story with the chosen switches. Where they are too many to combine, it is a cell of the table of bad days.
import type { ComponentChildren, JSX } from 'preact';
import { useContext, useMemo } from 'preact/hooks';
import type { Story } from '../generated/schema.ts';
import type { StagedRun } from '../map/Stage.tsx';
import { Playbacks, unpack } from '../records/playbacks.ts';
import { list_of } from '../text/names.ts';
import { Sentence } from '../view/Sentence.tsx';
import { usePosition } from './address.ts';
import { ComparingStage, viewpoint_keys } from './ComparingStage.tsx';
import { row_for } from './RemedyTable.tsx';

interface StoryStageProps {
  story: Story;
  /** Bit i is set if switch i is on. */
  on: number;
  prefix: string;
  aside: ComponentChildren;
  is_titled: boolean;
}

export function StoryStage({ story, on, prefix, aside, is_titled }: StoryStageProps): JSX.Element | null {
  const { switches, combinations, days, rows } = story;
  const playbacks = useContext(Playbacks);
  const [chosen_day, choose_day] = usePosition(`${prefix}day`, days.length, 0, viewpoint_keys(prefix));
  const day = combinations.length > 0 ? undefined : days[chosen_day];
  const family = useMemo(() => {
    const each_switch = combinations.filter((_, bits) => (bits & (bits - 1)) === 0 || bits === combinations.length - 1);
    return (day?.cells ?? each_switch).flatMap(({ reproduce }) => unpack(playbacks[reproduce]) ?? []);
  }, [story, day]);
  const staged = (bits: number): StagedRun | undefined => {
    const chosen = switches.filter((_, i) => bits & (1 << i));
    if (day) {
      const row = row_for(story, day, chosen.map(({ name }) => name));
      const run = unpack(playbacks[day.cells[row].reproduce]);
      return run && { run, title: `${day.title}, ${row > 0 ? `with ${rows[row].title}` : 'without remedies'}: ${day.cells[row].clause}` };
    }
    const { reproduce, result } = combinations[bits] ?? story.designs[0];
    const run = unpack(playbacks[reproduce]);
    const design = bits > 0 ? `With ${list_of(chosen.map(({ title, guess }) => (guess ? `the supposition that ${title}` : title)))}` : 'Without remedies';
    const sentence = <Sentence statement={result} currency={story.currency} />;
    if (on === 0) return run && { run, title: is_titled ? sentence : undefined };
    return run && { run, title: bits > 0 ? <>{design}: {sentence}</> : design };
  };
  const [base, chosen] = [staged(0), staged(on)];
  if (!base || !chosen) return <div class="stage stage-aside">{aside}</div>;
  return (
    <ComparingStage base={base} chosen={chosen} family={family} prefix={prefix} follows={day ? undefined : story.capability} aside={aside}>
      {day && (
        <select aria-label="Bad day" value={chosen_day} onChange={(event) => { choose_day(event.currentTarget.selectedIndex); }}>
          {days.map(({ title }, i) => <option key={i} value={i}>{title}</option>)}
        </select>
      )}
    </ComparingStage>
  );
}
