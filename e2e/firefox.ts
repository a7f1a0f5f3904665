import { type ElementHandle, type Frame, launch } from 'puppeteer-core';
import { KEYS, type OtherBrowser, PATIENT } from './other-browser.ts';

export interface Firefox extends OtherBrowser {
  /** The errors that the console has shown since the last page was opened, including those of its frames. */
  readonly errors: readonly string[];
}

/** Playwright drives only a Firefox of its own; this is the one that people have, over WebDriver BiDi. */
export async function launchFirefox(executablePath: string): Promise<Firefox> {
  const browser = await launch({
    browser: 'firefox',
    executablePath,
    defaultViewport: { width: 1280, height: 800 },
    // Each test has an origin of its own, for which all files would be fetched for offline use.
    extraPrefsFirefox: { 'dom.serviceWorkers.enabled': false, 'toolkit.telemetry.enabled': false },
    ...PATIENT,
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENT.timeout);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  let frame: Frame = page.mainFrame();
  const find = async (element: string) => (await frame.evaluateHandle(element)) as ElementHandle;
  return {
    errors,
    async open(url) {
      errors.length = 0;
      frame = page.mainFrame();
      await page.goto(url);
    },
    reload: async () => void (await page.reload()),
    async enterFrame(element) {
      frame = (await (await find(element)).contentFrame()) as Frame;
    },
    evaluate: (expression) => frame.evaluate(expression),
    click: async (element) => (await find(element)).click(),
    async type(element, keys) {
      await (await find(element)).focus();
      for (const key of keys) {
        if (key === KEYS.control) await page.keyboard.down('Control');
        else if (key === KEYS.enter) await page.keyboard.press('Enter');
        else await page.keyboard.type(key);
      }
      if (keys.includes(KEYS.control)) await page.keyboard.up('Control');
    },
    close: () => browser.close(),
  };
}
