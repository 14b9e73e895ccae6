// Starts `chokepoint studio` for tests. CHOKEPOINT is the path of the program.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** Undefined when it is not built. */
export const program = [process.env.CHOKEPOINT, `${root}build/release/bin/chokepoint`, `${root}build/dev/bin/chokepoint`]
  .find((path) => path && existsSync(path));

export const may_2026 = readFileSync(`${root}scenarios/library/incidents/coinbase-use1-az4-2026.yaml`, 'utf8');

/** The address of the page, that of its review, and how to end the program. */
export function serve(file, cwd) {
  return new Promise((resolve, reject) => {
    const child = spawn(program, ['studio', file], { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = (code) => reject(new Error(`the studio ended with ${code}`));
    child.on('exit', ended);
    child.stdout.on('data', (text) => resolve({
      address: /http:\S+/.exec(text)[0],
      review: `${/http:\S+/.exec(text)[0]}#view=review`,
      stop: () => new Promise((stopped) => {
        child.off('exit', ended).once('exit', stopped);
        if (!child.kill()) stopped();
      }),
    }));
  });
}

/** The file after Ctrl-S. The button is no sign of that: it says "Saved" while a change waits for its check. */
export async function saved_text(page, file) {
  const is_save = (reply) => reply.url().endsWith('/api/file') && reply.request().method() === 'POST' && reply.status() !== 403;
  await Promise.all([page.waitForResponse(is_save, { timeout: 120_000 }), page.keyboard.press('Control+s')]);
  return readFileSync(file, 'utf8');
}
