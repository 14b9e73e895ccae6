// How much of a register fits: the designs that get a column, and the risks that get a row.
import type { RegisterLine, RiskRegister, RiskRow, RiskSection } from '../generated/schema.ts';

/** In pixels: the details of a risk, and each design. */
const DETAILS_WIDTH = 640;
const DESIGN_WIDTH = 132;
/** A sheet of A4 at the zoom of Print.css. */
export const PAPER_WIDTH = 1350;
const MOST_PROPOSALS = 3;
const MOST_RISKS = 11;
const MOST_NARROW_RISKS = 7;

export interface Layout {
  /** Each risk takes three lines, and no other column. */
  is_narrow: boolean;
  /** Positions in the register's designs. */
  columns: number[];
  most_risks: number;
}

/** The chosen proposal always has a column. */
export function layout_of({ designs }: RiskRegister, width: number, chosen: number): Layout {
  const room = Math.floor((width - DETAILS_WIDTH) / DESIGN_WIDTH) - 1;
  const is_narrow = room < Math.min(1, designs.length - 1);
  const columns = designs.map((_, design) => design).slice(0, 1 + Math.max(1, Math.min(room, MOST_PROPOSALS)));
  if (chosen >= columns.length && chosen < designs.length) columns[columns.length - 1] = chosen;
  return { is_narrow, columns, most_risks: is_narrow ? MOST_NARROW_RISKS : MOST_RISKS };
}

export interface Folded {
  risks: RiskRow[];
  rest: RegisterLine[];
}

/** The sections share the rows; a short one leaves its part to the other. */
export function folded({ sections }: RiskRegister, section: RiskSection, most: number): Folded {
  const other = sections.find((one) => one !== section)?.risks.length ?? 0;
  const shown = section.risks.slice(0, Math.max(most - other, Math.ceil(most / 2)));
  const rank = ({ number }: RiskRow): number => number || Number.MAX_SAFE_INTEGER;
  return { risks: [...shown].sort((a, b) => rank(a) - rank(b)), rest: shown[shown.length - 1]?.rest ?? [] };
}
