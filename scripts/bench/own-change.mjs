// `npm run bench -- page-own-change`: how soon a change to your own app is served by three pods.
import { median } from './visits.mjs';

const CHANGES = 3;
const PATIENCE_MS = 60_000;
/** The reader looks at the page, and thinks of the next change. */
const REST_MS = 2_000;

/**
 * The median ms from saving a change until the Browser shows it, for a reader who runs each offered command as soon as it
 * appears. The first version, which also starts the interpreter, is timed from its build.
 */
export async function timeOfOwnChange(page, base) {
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(new URL('index.html?seed=1', base).href);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByRole('menuitem').getByText('Your own app', { exact: true }).click();
  const editor = page.getByRole('region', { name: 'Editor', exact: true });
  await editor.getByText('res.end').waitFor();
  const first = await timeUntilShown(page, 'Hello from hello-');
  const times = [];
  for (let change = 1; change <= CHANGES; change++) {
    await page.waitForTimeout(REST_MS);
    await editor.getByText('res.end').click();
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.insertText(`res.end('Change ${change}');`);
    await page.keyboard.press('Control+s');
    times.push(await timeUntilShown(page, `Change ${change}`));
  }
  if (process.env.EACH) console.error(first, ...times);
  return { change: median(times.map(({ shown }) => shown)), first: { value: first.shown, unit: 'ms' } };
}

const timeUntilShown = (page, text) =>
  page.getByRole('region', { name: 'Browser', exact: true }).evaluate(runOffered, [text, PATIENCE_MS]);

/** Runs in the page, because Playwright's own waits would count too. It also gives the time of each click. */
async function runOffered(browser, [text, patienceMs]) {
  const began = performance.now();
  const clicked = new Map();
  while (!browser.textContent.includes(text)) {
    const ms = Math.round(performance.now() - began);
    if (ms > patienceMs) throw new Error(`"${text}" was never shown`);
    const button = document.querySelector('[aria-label="Next command for your app"] button[aria-label^="Run"]');
    const isNextRound = clicked.size > 0 && button?.ariaLabel.includes('docker build');
    if (button && !clicked.has(button.ariaLabel) && !isNextRound) {
      clicked.set(button.ariaLabel, ms);
      button.click();
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  return { clicks: [...clicked.values()], shown: Math.round(performance.now() - began) };
}
