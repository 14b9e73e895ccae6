// Each journey's availability against its target.
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { JourneyRow, JourneyRow_Availability } from '../generated/schema.ts';
import { Open, Part, Piece, Row, Shown, Status } from './Cells.tsx';

/** In pixels: the error budget, and the longest bar. */
const BUDGET_WIDTH = 13;
const MOST_WIDTH = 36;

function Availability({ cell: { text, answer, budget_used } }: { cell: JourneyRow_Availability }): JSX.Element {
  if (budget_used === undefined) return <span>{text || '–'}</span>;
  const width = Math.min(MOST_WIDTH, BUDGET_WIDTH * budget_used);
  return (
    <>
      <span class="rr-track rr-budget" aria-hidden="true">
        <Piece kind="rr-kept" width={Math.min(width, BUDGET_WIDTH)} />
        <Piece kind="rr-over" width={width - BUDGET_WIDTH} />
      </span>
      <span class={answer === 'ANSWER_HOLDS' ? 'good' : ''}><Status answer={answer} is_short />{text}</span>
    </>
  );
}

function Journey({ row: { name, target, cells } }: { row: JourneyRow }): JSX.Element {
  const [{ answer, budget_text }] = cells;
  return (
    <Row kind="rr-journey" cell={(design) => <Availability cell={cells[design]} />}>
      {useContext(Shown).is_narrow ? (
        <Part kind="rr-lines"><b>{name}</b><small>{target ? `target ${target}${budget_text && `, budget ${budget_text}`}` : 'no target'}</small></Part>
      ) : (
        <>
          <Part kind="rr-journey-name">{name}</Part>
          <Part kind="rr-right soft">{target || <Open>not set</Open>}</Part>
          <Part kind="rr-right rr-used">{budget_text || '–'}</Part>
          <Part>{budget_text && <Status answer={answer} />}</Part>
        </>
      )}
    </Row>
  );
}

function Answer(): JSX.Element {
  const { designs, journeys } = useContext(Shown).register;
  const [{ targets_met }] = designs;
  if (!targets_met) return <p class="rr-answer"><b class="poor">unknown</b></p>;
  const answers = journeys.filter(({ cells }) => cells[0].budget_text).map(({ cells }) => cells[0].answer);
  const tone = answers.includes('ANSWER_FAILS') ? 'bad' : answers.includes('ANSWER_UNKNOWN') ? 'poor' : 'good';
  return <p class="rr-answer"><b class={tone}>{targets_met} hold</b>{designs[1] && `${designs[1].targets_met} with ${designs[1].name}`}</p>;
}

export function Targets(): JSX.Element {
  const { register: { designs, journeys }, is_narrow } = useContext(Shown);
  const name_of = (design: number): JSX.Element => (
    <>
      <b>{designs[design].name}</b>
      {!is_narrow && <small title={designs[design].title}>{designs[design].title}</small>}
      {!is_narrow && design === 0 && <small class="rr-unit">availability</small>}
    </>
  );
  return (
    <div role="rowgroup" class="rr-targets">
      <Row kind="rr-names" cell={name_of}>
        <Part kind="rr-question"><h2>Do we meet our targets?</h2>{!is_narrow && <Answer />}</Part>
        {!is_narrow && <><Part kind="rr-label rr-journey-name">journey</Part><Part kind="rr-label rr-right">target</Part><Part kind="rr-label rr-right rr-used">error budget used</Part></>}
      </Row>
      {journeys.map((row) => <Journey key={row.name} row={row} />)}
      <Row kind="rr-pad" cell={() => null} />
    </div>
  );
}
