// The parts that all sections of a register share. A design is a column, from its name down to its net gain.
import { createContext, type ComponentChildren, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Answer, PricedRemedy, RegisterFigure, RiskRegister } from '../generated/schema.ts';
import type { Layout } from './layout.ts';

export type TryRemedy = (remedy: PricedRemedy) => void;

export const Shown = createContext<Layout & { register: RiskRegister; try_remedy?: TryRemedy }>(undefined!);

export const TRENDS: Record<RegisterFigure['trend'], string> = { TREND_SAME: '', TREND_BETTER: 'good', TREND_WORSE: 'bad' };

const STATUSES: Record<Answer, [sign: string, word: string, tone: string]> = {
  ANSWER_UNSPECIFIED: ['', '', ''],
  ANSWER_HOLDS: ['✓', 'holds', 'good'],
  ANSWER_FAILS: ['✗', 'FAILS', 'bad'],
  ANSWER_UNKNOWN: ['?', 'unknown', 'poor'],
};

export function Status({ answer, is_short = false }: { answer: Answer; is_short?: boolean }): JSX.Element {
  const [sign, word, tone] = STATUSES[answer];
  return <b class={`rr-status ${tone}`}><span aria-hidden="true">{sign} </span><span class={is_short ? 'spoken' : ''}>{word}</span></b>;
}

export function Open({ children }: { children: ComponentChildren }): JSX.Element {
  return <span class="rr-open">{children}</span>;
}

export function Figure({ figure: { text, trend, is_open } }: { figure: RegisterFigure }): JSX.Element {
  return is_open ? <Open>? {text}</Open> : <span class={text === '–' ? 'soft' : TRENDS[trend]}>{text}</span>;
}

/** A piece of a bar; `width` is in pixels. */
export function Piece({ kind, width, is_open = false }: { kind: string; width: number; is_open?: boolean }): JSX.Element | null {
  return width < 0.4 ? null : <i class={`${kind} ${is_open ? 'rr-hatched' : ''}`} style={{ width: `${width.toFixed(1)}px` }} />;
}

interface RowProps {
  kind: string;
  /** The cells before those of the designs. */
  children?: ComponentChildren;
  cell: (design: number) => ComponentChildren;
}

export function Row({ kind, children, cell }: RowProps): JSX.Element {
  const { register, columns } = useContext(Shown);
  return (
    <div role="row" class={`rr-row ${kind}`}>
      {children}
      {columns.map((design) => (
        <div role="cell" key={design} class={`rr-design ${design === 0 ? 'rr-first' : ''} ${register.designs[design].is_recommended ? 'rr-best' : ''}`}>
          {kind === 'rr-head' && <b class="on-paper">{register.designs[design].name}</b>}
          {cell(design)}
        </div>
      ))}
    </div>
  );
}

export function Part({ kind = '', children }: { kind?: string; children?: ComponentChildren }): JSX.Element {
  return <div role="cell" class={kind}>{children}</div>;
}
