// Pictures a part of a page, and prints its captions: node picture.mjs PAGE "SELECTOR[ to SELECTOR]" FOLDER [FRAMES]
// PAGE is the address of a report, or a scenario file to open in the studio.
// With FRAMES, the slider moves through the run in so many steps. The pictures are 000.png, 001.png and so on.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch, open } from './browser.mjs';
import { serve } from './studio_program.mjs';

const WIDTH = 1200;
const STUDIO_WIDTH = 1500;
const REVIEW_MS = 300_000;

/** The phases of the first map: a picture is stale once they change. */
export async function captions_of(page) {
  return `${(await page.locator('.phases').first().locator('li').allTextContents()).join('\n')}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [source, selector, folder, frames = 1] = process.argv.slice(2);
  const browser = await launch();
  const studio = source.endsWith('.yaml') ? await serve(source) : undefined;
  try {
    const { page } = await open(browser, studio?.review ?? source, { width: studio ? STUDIO_WIDTH : WIDTH });
    if (studio) await page.locator('.review:not(.is-unsettled) .finding.is-open').waitFor({ timeout: REVIEW_MS });
    const slider = page.getByRole('slider', { name: 'Time' }).first();
    const [first, last] = await Promise.all([selector.split(' to ')[0], selector.split(' to ').pop()].map((one) => page.locator(one).first().boundingBox()));
    const clip = { x: last.x - 8, y: first.y - 8, width: last.width + 16, height: Math.ceil(last.y + last.height - first.y) + 16 };
    for (let frame = 0; frame < frames; ++frame) {
      if (frames > 1) {
        await slider.fill(String(Math.ceil((frame / frames) * (await slider.getAttribute('max')))));
        await slider.blur();
      }
      await page.screenshot({ path: join(folder, `${String(frame).padStart(3, '0')}.png`), clip, fullPage: true, animations: 'disabled' });
    }
    process.stdout.write(await captions_of(page));
  } finally {
    studio?.stop();
    await browser.close();
  }
}
