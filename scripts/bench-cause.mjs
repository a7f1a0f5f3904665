// `npm run bench -- page-cause page-forecast-task`: how soon free play names a cause in Online Boutique, and whether the
// forecast that follows holds up the page.
import { boutiqueRun } from './bench-clicks.mjs';
import { openRun } from './bench-overload.mjs';

const PATIENCE_MS = 120_000;
const HEALTH = 'header button[title^="What works now"]';
const PANEL = 'section[aria-label="What works now"]';

/**
 * A click pulls the plug of a node, and another opens the health. `cause` is the longer of the two times until the upper
 * bar has the symptom and the panel its cause. `task` is the page's longest task from then until the forecast is there.
 */
export async function timesOfCause(page, base) {
  await openRun(page, new URL('index.html?view=map', base), await boutiqueRun(), 115);
  await page.locator(HEALTH).waitFor();
  const plug = page.getByRole('button', { name: /^Pull the plug of/ }).last();
  const symptom = await timeOfClick(page, plug, HEALTH, 'without power|failing');
  const cause = await timeOfClick(page, page.locator(HEALTH), PANEL, 'has no power');
  const task = await page.evaluate(longestTaskUntil, { selector: PANEL, pattern: 'Kubernetes will|Left alone' });
  if (process.env.EACH) console.error({ symptom, cause, task });
  return { cause: Math.max(symptom, cause), task };
}

async function timeOfClick(page, button, selector, pattern) {
  await button.evaluate(watchClick, { selector, pattern });
  await button.click();
  const measured = await page.waitForFunction(() => globalThis.clickMs, null, { polling: 500, timeout: PATIENCE_MS });
  return measured.jsonValue();
}

/** Runs in the page. The clock starts when the browser gets the click, and stops when the words have been painted. */
function watchClick(button, { selector, pattern }) {
  const measure = async ({ timeStamp }) => {
    do await new Promise(requestAnimationFrame);
    while (!new RegExp(pattern).test(document.querySelector(selector)?.textContent));
    await new Promise((resolve) => setTimeout(resolve));
    globalThis.clickMs = performance.now() - timeStamp;
  };
  globalThis.clickMs = undefined;
  button.addEventListener('click', measure, { once: true });
}

/** Runs in the page. The browser reports only tasks of 50 ms or more, so the result is 0 without one. */
async function longestTaskUntil({ selector, pattern }) {
  let longest = 0;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) longest = Math.max(longest, duration);
  }).observe({ type: 'longtask' });
  while (!new RegExp(pattern).test(document.querySelector(selector).textContent))
    await new Promise((resolve) => setTimeout(resolve, 200));
  return longest;
}
