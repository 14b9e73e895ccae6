// Which proposal pays, and which guess could change that.
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { RegisterFigure, TippingPoint } from '../generated/schema.ts';
import { Figure, Open, Part, Row, Shown, TRENDS } from './Cells.tsx';

const SIGNS: Record<RegisterFigure['trend'], string> = { TREND_SAME: '', TREND_BETTER: '▾ ', TREND_WORSE: '▴ ' };
/** The scale of a tipping point is logarithmic, and reaches this factor to each side. */
const SCALE_FACTOR = 40;

export function Balance(): JSX.Element {
  const { designs, balance, unpriced, sections } = useContext(Shown).register;
  const heading = (design: number): JSX.Element => (designs[design].is_recommended
    ? <small class="good">recommended</small>
    : <small>{design === 0 && balance.length > 0 && sections[0]?.is_money && `${sections[0].unit} a year`}</small>);
  return (
    <div role="rowgroup" class="rr-balance">
      {balance.length > 0 && <Row kind="rr-head" cell={heading}><Part kind="rr-question"><h2>Which proposal pays?</h2></Part></Row>}
      {balance.map(({ label, cells }, line) => (
        <Row key={label} kind={line > 0 && line === balance.length - 1 ? 'rr-gain' : ''} cell={(design) => <Figure figure={cells[design]} />}><Part>{label}</Part></Row>
      ))}
      {unpriced.length > 0 && <Row kind="rr-plain rr-apart" cell={() => null}><Part><b>Harm without a price</b></Part></Row>}
      {unpriced.map(({ label, cells }) => (
        <Row key={label} kind="rr-plain" cell={(design) => <span class={TRENDS[cells[design].trend]}>{SIGNS[cells[design].trend]}{cells[design].text}</span>}>
          <Part>{label}</Part>
        </Row>
      ))}
      <Row kind="rr-pad" cell={() => null} />
    </div>
  );
}

export function Scale({ factor, trend }: Pick<TippingPoint, 'factor' | 'trend'>): JSX.Element | null {
  if (factor === undefined) return null;
  const from = Math.min(48, (50 * Math.abs(Math.log(factor))) / Math.log(SCALE_FACTOR));
  return (
    <span class="rr-scale" aria-hidden="true">
      <i class={TRENDS[trend]} style={{ [factor < 1 ? 'left' : 'right']: 0, width: `${50 - from}%` }} />
      <b />
    </span>
  );
}

export function TippingPoints(): JSX.Element | null {
  const { tipping_points, margin, designs } = useContext(Shown).register;
  if (tipping_points.length === 0) return null;
  return (
    <div class="rr-guesses">
      <h2>Which guess could change the {designs.length > 1 ? 'decision' : 'answer'}?</h2>
      {margin && <small>{margin}</small>}
      <p class="rr-label" aria-hidden="true"><span>assumed</span><span>if instead</span><span>then</span></p>
      {tipping_points.map(({ title, is_missing, assumed, instead, then, trend, factor }, rank) => (
        <div key={title} class="rr-tip">
          <span><b>{title}</b> {rank === 0 && <em>find out first</em>}</span>
          <Scale factor={factor} trend={trend} />
          <p><span class="poor">{is_missing ? <Open>? {assumed}</Open> : assumed}</span><span>{instead}</span><b class={TRENDS[trend]}>{then}</b></p>
        </div>
      ))}
    </div>
  );
}
