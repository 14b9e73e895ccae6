// The runs behind a table of one day.
import { spawnSync } from 'node:child_process';
import { program } from './studio_program.mjs';

/** Takes the table of `compare --json`, and returns the run of each design. */
export function compared_runs(table) {
  const repeat = ({ reproduce }) =>
    spawnSync('sh', ['-c', `${reproduce.replace('chokepoint', '"$0"')} --json`, program], { encoding: 'utf8', maxBuffer: 1 << 28 }).stdout;
  return table.days[0].cells.map(repeat).map((json) => JSON.parse(json));
}
