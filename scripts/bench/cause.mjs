// `npm run bench -- page-cause page-forecast-task`: how soon free play names a cause in Online Boutique, and whether the
// forecast that follows holds up the page. `page-blame-shop` and `page-blame-boutique`: how soon it names a guilty field.
import { boutiqueRun } from './clicks.mjs';
import { openRun } from './overload.mjs';
import { addressIn, breaking, SCALING, SHOP } from './shop.mjs';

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
  const plug = page.getByRole('button', { name: 'Pull the plug of kind-worker3', exact: true });
  const symptom = await timeOfClick(page, plug, HEALTH, 'without power|failing');
  const cause = await timeOfClick(page, page.locator(HEALTH), PANEL, 'has no power');
  const task = await page.evaluate(longestTaskUntil, { selector: PANEL, pattern: 'Kubernetes will|Left alone' });
  if (process.env.EACH) console.error({ symptom, cause, task });
  return { cause: Math.max(symptom, cause), task };
}

const typed = (second, line) => ({
  at: second * 1_000,
  after: 0,
  input: { act: 'type', terminal: '1', text: `${line}\n` },
});

/**
 * One command of three changes three variables, and one of those breaks a call. The time runs from the moment in which
 * the upper bar shows the failure until the finding names that variable.
 */
export async function timeOfBlame(page, base, app) {
  const { options, inputs } = await boutiqueRun();
  const [apply, ask] = inputs;
  const changes = [
    typed(120, 'kubectl set env deployment/frontend THEME=dark'),
    typed(160, breaking(app)),
    typed(200, SCALING),
  ];
  const run = { options, inputs: [app === 'shop' ? typed(1, SHOP) : apply, ask, ...changes] };
  await page.addInitScript(noteFirstFinding, HEALTH);
  await openRun(page, new URL('index.html?view=map', base), run, 240);
  await page.locator(HEALTH).click();
  const isNamed = ({ selector, words }) =>
    document.querySelector(selector)?.textContent.includes(words) && performance.now() - globalThis.findingAt;
  const words = `You changed env[${addressIn(app)}]`;
  return (await page.waitForFunction(isNamed, { selector: PANEL, words }, { timeout: PATIENCE_MS })).jsonValue();
}

/** Runs in the page. */
async function noteFirstFinding(selector) {
  while (!/failing/.test(document.querySelector(selector)?.textContent)) await new Promise(requestAnimationFrame);
  globalThis.findingAt = performance.now();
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
