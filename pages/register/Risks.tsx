// Where the loss comes from: one section of a register, whose rows add up to its total.
import { Fragment, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { PricedRemedy, RegisterFigure, RiskRow, RiskSection } from '../generated/schema.ts';
import { Figure, Open, Part, Piece, Row, Shown, Status } from './Cells.tsx';
import { folded, type Folded } from './layout.ts';

/** In pixels. Times need more room for their text than money does. */
const BAR_WIDTH = { money: 52, time: 26 };
/** A smaller part of the total has no room for its number. */
const LABELLED_SHARE = 0.03;

function Bar({ cells, design, scale }: { cells: RegisterFigure[]; design: number; scale: number }): JSX.Element {
  const [first, own] = [scale * cells[0].amount, scale * cells[design].amount];
  const { is_open } = cells[design];
  return (
    <span class="rr-track" aria-hidden="true">
      {design === 0 ? <Piece kind="rr-loss" width={own} is_open={is_open} /> : (
        <>
          <Piece kind="rr-kept" width={Math.min(first, own)} />
          <Piece kind="rr-saved" width={first - own} is_open={is_open} />
          <Piece kind="rr-over" width={own - first} is_open={is_open} />
        </>
      )}
    </span>
  );
}

function Details({ risk }: { risk: RiskRow }): JSX.Element {
  const number = <i class="rr-number">{risk.number || '+'}</i>;
  const name = <span title={risk.targets.join(', ')}>{risk.failure}{risk.target && <>: <b>{risk.target}</b></>}</span>;
  const every = <span class={risk.is_guessed ? 'poor' : ''}>{risk.every}</span>;
  const harm = risk.is_harm_open ? <Open>? {risk.harm}</Open> : risk.harm;
  if (useContext(Shown).is_narrow) {
    return (
      <Part kind="rr-lines">
        <span>{number} {name}</span>
        <small>{risk.cause && `${risk.cause}, `}{every}</small>
        <small><Status answer={risk.answer} /> {harm}{risk.limit && `, limit ${risk.limit.replaceAll(' ', '\u00a0')}`}</small>
      </Part>
    );
  }
  return (
    <>
      <Part>{number}</Part>
      <Part kind="rr-text">{name}</Part>
      <Part kind="rr-text rr-cause">{risk.cause}</Part>
      <Part kind="rr-right">{every}</Part>
      <Part kind="rr-right">{harm}</Part>
      <Part kind="rr-right rr-cause">{risk.limit}</Part>
      <Part><Status answer={risk.answer} /></Part>
    </>
  );
}

function Remedy({ remedy }: { remedy: PricedRemedy }): JSX.Element {
  const { try_remedy } = useContext(Shown);
  const { text, gain, price_text, drawbacks } = remedy;
  return (
    <Row kind="rr-remedy" cell={() => null}>
      <Part kind="rr-remedy-text">
        <span>
          {text} {gain?.text && <b><Figure figure={gain} /> a year.</b>}{' '}
          <small>Price: {price_text}.{drawbacks.length > 0 && ` Worse: ${drawbacks[0]}.`}</small>
        </span>
        {try_remedy && <button type="button" class="review-action" onClick={() => { try_remedy(remedy); }}>Try as a variant</button>}
      </Part>
    </Row>
  );
}

/** The total of the first design, in the parts that its rows have. */
function Strip({ shown, total }: { shown: Folded; total: number }): JSX.Element {
  const parts = [...shown.risks.map(({ number, cells }) => ({ label: `${number}`, ...cells[0] })), ...shown.rest.map(({ cells }) => ({ label: 'rest', ...cells[0] }))];
  return (
    <span class="rr-strip" aria-hidden="true">
      {parts.filter(({ amount }) => amount > total / 1000).map(({ label, amount, is_open }) => (
        <i key={label} class={`${label === 'rest' ? 'rr-kept' : ''} ${is_open ? 'rr-hatched' : ''}`} style={{ flex: amount / total }}>
          {amount / total > LABELLED_SHARE * (label === 'rest' ? 2 : 1) && <u>{label}</u>}
        </i>
      ))}
    </span>
  );
}

export function Risks({ section }: { section: RiskSection }): JSX.Element {
  const { register, columns, is_narrow, most_risks } = useContext(Shown);
  const shown = folded(register, section, most_risks);
  const largest = Math.max(...[...shown.risks, ...shown.rest].flatMap(({ cells }) => columns.map((design) => cells[design].amount)));
  const scale = BAR_WIDTH[section.is_money || is_narrow ? 'money' : 'time'] / (largest || 1);
  const figures = (cells: RegisterFigure[]) => (design: number): JSX.Element => <><Bar cells={cells} design={design} scale={scale} /><Figure figure={cells[design]} /></>;
  const strip = <Strip shown={shown} total={section.total[0].amount} />;
  return (
    <div role="rowgroup" class="rr-risks">
      <div class="rr-repeated">
        <Row kind="rr-head" cell={(design) => <small>{design > 0 ? 'change' : `${section.is_money ? section.unit : 'time'} a year`}</small>}>
          <Part kind="rr-question"><h2>{section === register.sections[0] ? 'Where does the loss come from?' : 'And the downtime without a price?'}</h2></Part>
          {!is_narrow && <><Part kind="rr-label">cause</Part>{['every', 'harm', 'limit'].map((label) => <Part key={label} kind="rr-label rr-right">{label}</Part>)}</>}
        </Row>
      </div>
      {shown.risks.map((risk) => (
        <Fragment key={`${risk.day} ${risk.target}`}>
          <Row kind="rr-risk" cell={figures(risk.cells)}><Details risk={risk} /></Row>
          {risk.remedy && <Remedy remedy={risk.remedy} />}
        </Fragment>
      ))}
      {shown.rest.map(({ label, detail, cells }) => (
        <Row key={label} kind="rr-risk" cell={figures(cells)}><Part kind="rr-rest">{label} <small>{detail}</small></Part></Row>
      ))}
      <Row kind="rr-total" cell={(design) => <Figure figure={section.total[design]} />}>
        <Part kind="rr-sum">{is_narrow ? 'total' : <>{strip} = total</>}</Part>
      </Row>
      {is_narrow && strip}
    </div>
  );
}
