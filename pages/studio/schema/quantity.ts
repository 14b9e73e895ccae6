// Numbers with units as they are written in a scenario: 28min, 1 min 30 s, 70%, 10k/s, 100,000 USD.

import type { Range } from './guide.ts';

export type Units = Record<string, number>;

const ROUND_SECONDS = [1, 5, 10, 30, 60, 300, 600, 1800, 3600, 6 * 3600, 86400];

/** As in scenarios/model/numerals.h. */
const MULTIPLIERS: Units = { k: 1e3, K: 1e3, thousand: 1e3, M: 1e6, million: 1e6, bn: 1e9, billion: 1e9, tn: 1e12, trillion: 1e12 };
const CURRENCY = '[$€£]|[A-Z]{3}';
const DIGITS = '(?:[1-9][0-9]{0,2}(?:,[0-9]{3})+|[0-9]+)(?:\\.[0-9]*)?(?:[eE][-+]?[0-9]+)?';
const QUANTITY = new RegExp(`^((?:${CURRENCY})\\s*|)(-?${DIGITS})((?![0-9,.])[^:]*)$`);
const COUNTED = new RegExp(`^(${Object.keys(MULTIPLIERS).join('|')})??(${CURRENCY}|req|requests)?(/[a-z]+)?$`);
const BETWEEN_ENDS = /(^(?:at least|at most|between|from) +| *(?:\.\.\.?|[…–—]) *| +(?:to|and|-) +|(?<=\S)(?<![0-9][eE])- *)/;

/** A quantity in its pieces. `size` is its unit in the base unit, and undefined for an unknown one. */
interface Parts {
  currency: string;
  digits: string;
  value: number;
  unit: string;
  size: number | undefined;
}

function size_of(unit: string, has_currency: boolean, units: Units): number | undefined {
  const plain = unit.replace(/\s+(per|an?)\s+/, '/').replace(/\s+/g, '');
  if (typeof units[plain] === 'number') return units[plain];
  const counted = COUNTED.exec(plain);
  if (!counted) return undefined;
  const [, multiplier, currency, period] = counted;
  const times = multiplier ? MULTIPLIERS[multiplier] : 1;
  if (period) return period in units ? times * units[period] : undefined;
  return plain === '' || has_currency || (currency && !currency.startsWith('req')) ? times : undefined;
}

function parts_of(text: string, units: Units): Parts | undefined {
  const found = QUANTITY.exec(text);
  if (!found) return undefined;
  const [, currency, digits, unit] = found;
  // Outside of money, rates and years, the comma of 1,500 may be a decimal one.
  const takes_groups = currency !== '' || new RegExp(`^\\s*(${CURRENCY}|/|per |an? |req|years)`).test(unit);
  if (/^-?[0-9]+,[0-9]{3}$/.test(digits) && !takes_groups) return undefined;
  return { currency, digits, value: Number(digits.replaceAll(',', '')), unit, size: size_of(unit, currency !== '', units) };
}

/** A number at an offset of its text; the ends of a range (5min..20min, 1s-30s, between 1s and 30s) are two. */
export interface Written {
  from: number;
  text: string;
}

export function numbers_in(text: string): Written[] {
  const found: Written[] = [];
  let from = 0;
  // In 1-30s, the unit belongs to both ends, so neither can change alone.
  const pieces = text.split(BETWEEN_ENDS);
  const ends = pieces.filter((piece) => QUANTITY.test(piece));
  const is_bare = (end: string) => new RegExp(`^[-0-9.,]+ ?(${Object.keys(MULTIPLIERS).join('|')})?$`).test(end);
  if (/:|[0-9]-[0-9]+-/.test(text) || (ends.length === 2 && is_bare(ends[0]) && !is_bare(ends[1]))) return found;
  for (const part of pieces) {
    if (QUANTITY.test(part)) found.push({ from, text: part });
    from += part.length;
  }
  return found;
}

/** Seconds as a scenario says them: 28min, 5h51m, 90s. */
export function written_duration(seconds: number): string {
  const whole = Math.round(seconds);
  const parts: [number, string][] = [
    [Math.floor(whole / 86400), 'd'],
    [Math.floor((whole % 86400) / 3600), 'h'],
    [Math.floor((whole % 3600) / 60), 'm'],
    [whole % 60, 's'],
  ];
  const written = parts.filter(([count]) => count > 0);
  if (written.length === 0) return '0s';
  if (written.length === 1 && written[0]![1] === 'm') return `${written[0]![0]}min`;
  return written.map(([count, unit]) => `${count}${unit}`).join('');
}

/**
 * The number some steps further, in the unit that it has. A step is about a hundredth to a tenth of the number, so a
 * hand gets from 1 to 1,000 on one screen. Never leaves the range.
 */
export function nudged(text: string, steps: number, range: Range, units: Units): string {
  if (steps === 0) return text;
  if (range.unit === 'duration' && /[a-z]\s*[0-9]/.test(text)) return nudged_duration(text, steps, range, units);
  const parts = parts_of(text, units);
  if (!parts) return text;
  const is_whole = range.is_whole || !parts.digits.includes('.');
  const value = walk(parts.value, steps, is_whole);
  return parts.currency + shown(within(value, range, parts.size ?? 1, is_whole)) + parts.unit;
}

/** The number, or each end of a range, so many times as large, with two digits that count; itself for a factor of one. */
export function scaled(text: string, factor: number, range: Range, units: Units): string {
  return numbers_in(text).reduceRight(
    (all, one) => all.slice(0, one.from) + scaled_number(one.text, factor, range, units) + all.slice(one.from + one.text.length),
    text,
  );
}

function scaled_number(text: string, factor: number, range: Range, units: Units): string {
  const total = number_of(text, units);
  if (factor === 1 || total === undefined) return text;
  if (range.unit === 'duration') {
    const seconds = total * factor;
    const step = ROUND_SECONDS.filter((size) => size <= seconds / 12).pop();
    if (step !== undefined) return written_duration(within(Math.round(seconds / step) * step, range, 1, true));
  }
  const parts = parts_of(text, units);
  if (!parts) return text;
  const value = Number((parts.value * factor).toPrecision(2));
  const is_whole = range.is_whole;
  return parts.currency + shown(within(is_whole ? Math.round(value) : value, range, parts.size ?? 1, is_whole)) + parts.unit;
}

/** The number in its base unit; undefined for what is no single number. */
export function number_of(text: string, units: Units): number | undefined {
  const parts = parts_of(text, units);
  if (!parts) return undefined;
  return parts.size === undefined ? seconds_of(text, units) : parts.value * parts.size;
}

function seconds_of(text: string, units: Units): number | undefined {
  let total = 0;
  const rest = text.replace(/([0-9]+(?:\.[0-9]*)?)\s*([a-zµ]+)\s*/g, (all, count: string, unit: string) => {
    if (units[unit] === undefined) return all;
    total += Number(count) * units[unit]!;
    return '';
  });
  return rest === '' && text !== '' ? total : undefined;
}

function nudged_duration(text: string, steps: number, range: Range, units: Units): string {
  const seconds = seconds_of(text, units);
  if (seconds === undefined) return text;
  const step = seconds >= 3600 ? 60 : 1;
  const moved = walk(Math.round(seconds / step), steps, true) * step;
  return written_duration(within(moved, range, 1, true));
}

/** Step by step, because steps grow with the number. */
function walk(value: number, steps: number, is_whole: boolean): number {
  const direction = Math.sign(steps);
  let at = value;
  for (let i = 0; i < Math.abs(steps); ++i) {
    const size = step_at(at, direction, is_whole);
    at = Math.round((at + direction * size) / size) * size;
  }
  return at;
}

function step_at(value: number, direction: number, is_whole: boolean): number {
  const magnitude = Math.abs(value);
  if (magnitude === 0) return is_whole ? 1 : 0.1;
  const is_shrinking = Math.sign(value) !== direction;
  const decade = Math.floor(Math.log10(magnitude) + (is_shrinking ? -1e-9 : 1e-9));
  const step = 10 ** (decade - 1);
  return is_whole ? Math.max(1, step) : step;
}

function within(value: number, range: Range, size: number, is_whole: boolean): number {
  const least = is_whole ? 1 : 0.01;
  const min = range.min / size;
  const max = range.max / size;
  if (range.is_above_min && value <= min) return Math.min(min + least, max);
  return Math.min(Math.max(value, min), max);
}

function shown(value: number): string {
  return String(Number(value.toPrecision(6)));
}
