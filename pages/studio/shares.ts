// Shares must add up to 100%, also after one of them is deleted.
import { overwrite } from './yaml/changes.ts';
import { keys_at, parse, type Path, text_of, value_at } from './yaml/tree.ts';

const rounded = (number: number) => Number(number.toPrecision(4));

/** Spreads what is missing over the shares at the path. Users get a lower rate, so that each journey keeps its requests. */
export function with_whole_shares(text: string, path: Path): string {
  const written = (at: Path) => text_of(value_at(parse(text), at)) ?? '';
  const names = keys_at(parse(text), path);
  const shares = names.map((name) => Number(/^([\d.]+) ?%$/.exec(written([...path, name]))?.[1]));
  const sum = shares.reduce((a, b) => a + b, 0);
  if (!(sum > 0 && sum < 100)) return text;
  const whole = shares.map((share) => Math.round((share / sum) * 10_000));
  whole[0] += 10_000 - whole.reduce((a, b) => a + b);
  const spread = names.reduce((rest, name, i) => overwrite(rest, [...path, name], `${whole[i] / 100}%`), text);
  const rate_path = [...path.slice(0, -1), 'rate'];
  const rate = /^([\d.]+)(\D+)$/.exec(written(rate_path));
  return rate ? overwrite(spread, rate_path, `${rounded((Number(rate[1]) * sum) / 100)}${rate[2]}`) : spread;
}
