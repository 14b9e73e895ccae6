// A controller, an agent and a shop for tests of the live page. CHOKEPOINT names the program; the others are beside it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const bin = dirname(process.env.CHOKEPOINT ?? here('../../build/release/bin/chokepoint'));

export const has_programs = ['chokepoint', 'chokepoint-controller', 'chokepoint-agent'].every((name) => existsSync(`${bin}/${name}`));

/** Starts a script of tests/e2e for one test. It answers each line with one line. */
export function stage(context, script) {
  const staging = spawn('/usr/bin/python3', [here(`../e2e/${script}`), bin], { stdio: ['pipe', 'pipe', 'inherit'] });
  const exit = new Promise((ends) => staging.on('exit', ends));
  const lines = createInterface({ input: staging.stdout })[Symbol.asyncIterator]();
  const next = async () => (await lines.next()).value ?? assert.fail(`${script} has failed`);
  const end = () => (staging.stdin.end(), exit);
  context.after(end);
  return { next, ask: (line) => (staging.stdin.write(`${line}\n`), next()), end };
}
