// Debian's Firefox. Puppeteer drives it, because Playwright needs a patched or newer one.
import { existsSync } from 'node:fs';
import { require_from_pages } from './load.mjs';

const PROGRAM = '/usr/bin/firefox-esr';
/** Only a hang uses it up. */
const PATIENCE_MS = 120_000;

export const has_firefox = existsSync(PROGRAM);

/** A tab of a new Firefox, and the errors of its scripts. `profile` and `downloads` are folders. */
export async function open_firefox(context, { profile, downloads }) {
  const firefox = await require_from_pages('puppeteer-core').launch({
    browser: 'firefox',
    executablePath: PROGRAM,
    userDataDir: profile,
    timeout: PATIENCE_MS,
    defaultViewport: { width: 1366, height: 800 },
    extraPrefsFirefox: {
      'network.dns.disabled': true, // so its own services reach no other host
      'security.default_personal_cert': 'Select Automatically',
      ...(downloads && { 'browser.download.folderList': 2, 'browser.download.dir': downloads }),
    },
  });
  context.after(() => firefox.connected && firefox.close());
  const [page] = await firefox.pages();
  page.setDefaultTimeout(PATIENCE_MS);
  const errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  return { page, errors };
}

export const shows = (page, text) => page.waitForFunction((wanted) => document.body.innerText.includes(wanted), {}, text);

/** Clicks the first button with this label or text. */
export const press = (page, name) => page.locator(`::-p-xpath(//button[@aria-label="${name}" or normalize-space()="${name}"])`).click();
