// Reads and writes the fields of the forms. A file may write a mapping as its main field alone: `slo: 99.9%`.
import { isMap } from 'yaml';
import type { Draft } from './design_edits.ts';
import { is_null, one_line, overwrite, unset, with_changes } from './yaml/changes.ts';
import { keys_at, type Node, parse, path_in, text_of, value_at } from './yaml/tree.ts';

const MAIN_FIELDS = new Map([['slo', 'target'], ['price', 'per_year'], ['standby', 'in']]);

function main_field(path: string[]): string | undefined {
  if (path.length === 2) return path[0] === 'capabilities' ? 'needs' : undefined;
  return path.length === 3 ? MAIN_FIELDS.get(path[2]) : undefined;
}

/** What this design itself writes, without what it inherits. */
function own_value(text: string, variant: string, path: string[]): Node | undefined {
  const [parent, value] = [path.slice(0, -1), path].map((at) => value_at(parse(text), path_in(variant, at)));
  return main_field(path.slice(0, -1)) === path[path.length - 1] && !isMap(parent) ? parent : value;
}

/** Empty if the field has its default. */
export function written_field({ text, variant }: Draft, path: string[]): string {
  const parent = value_at(parse(text), path_in(variant, path.slice(0, -1)));
  const value = parent && is_null(parent) ? undefined : (own_value(text, variant, path) ?? own_value(text, '', path));
  return is_null(value) ? '' : (text_of(value) ?? one_line(parse(text), value));
}

/** The text with a mapping at each step of the path. */
function spelt_out({ text, variant }: Draft, path: string[]): string {
  return path.reduce((rest, _, depth) => {
    const [main, at] = [main_field(path.slice(0, depth)), path_in(variant, path.slice(0, depth))];
    const value = value_at(parse(rest), at);
    return main && !is_null(value) && !isMap(value) ? overwrite(rest, at, `{${main}: ${one_line(parse(rest), value)}}`) : rest;
  }, text);
}

/** The fields that a design writes in the mapping at the path, or inherits there. */
function fields_in({ text, variant }: Draft, path: string[]): string[] {
  return [variant, ''].flatMap((one) => {
    const value = value_at(parse(text), path_in(one, path));
    return isMap(value) ? keys_at(parse(text), path_in(one, path)) : is_null(value) ? [] : (main_field(path) ?? []);
  });
}

/** The field gets its default again. A mapping goes with its last field. */
function without_field(draft: Draft, path: string[]): string {
  const { variant } = draft;
  const fields = fields_in(draft, path.slice(0, -1));
  if (!written_field(draft, path)) return draft.text;
  if (path.length > 3 && new Set(fields).size === 1) return without_field(draft, path.slice(0, -1));
  const text = spelt_out(draft, path);
  return variant && own_value(text, '', path) ? overwrite(text, path_in(variant, path), 'null') : unset(text, path_in(variant, path));
}

/** `value` is YAML, or empty for the default. A short form stays short if it can. */
export function with_field(draft: Draft, path: string[], value: string): string {
  const { text, variant } = draft;
  if (!value) return without_field(draft, path);
  const parent = path.slice(0, -1);
  const written = own_value(text, variant, path);
  const is_short = !is_null(written) && written === value_at(parse(text), path_in(variant, parent));
  return is_short ? with_changes(text, variant, [{ path: parent, value }]) : with_changes(spelt_out(draft, path), variant, [{ path, value }]);
}
