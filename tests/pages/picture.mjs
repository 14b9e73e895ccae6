// Pictures a page from its top to an element, and prints the text in the picture: node picture.mjs PAGE SELECTOR PICTURE
import { fileURLToPath, pathToFileURL } from 'node:url';
import { launch, open } from './browser.mjs';

const WIDTH = 1200;
const MARGIN = 10;

/** The visible text from the top of the page to the end of the first such element. */
export async function text_down_to(page, selector) {
  const text = await page.locator(selector).first().evaluate((last) => {
    const selection = window.getSelection();
    selection.setBaseAndExtent(document.body, 0, last, last.childNodes.length);
    const selected = selection.toString();
    selection.removeAllRanges();
    return selected;
  });
  return `${text.trim().replace(/\s*\n\s*/g, '\n')}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [file, selector, path] = process.argv.slice(2);
  const browser = await launch();
  try {
    const { page } = await open(browser, pathToFileURL(file).href, { width: WIDTH });
    const { y, height } = await page.locator(selector).first().boundingBox();
    const clip = { x: 0, y: 0, width: WIDTH, height: Math.ceil(y + height) + MARGIN };
    await page.screenshot({ path, clip, fullPage: true, animations: 'disabled' });
    process.stdout.write(await text_down_to(page, selector));
  } finally {
    await browser.close();
  }
}
