// `npm run bench -- page-click page-click-story`: how soon free play answers a click while Online Boutique has users.
import { runnerImport } from 'vite';
import { skipToResult, tellStepByStep } from '../run/story-controls.mjs';
import { openRun } from './overload.mjs';
import { USERS } from './shop.mjs';
import { median } from './visits.mjs';

const CLICKS = 5;
const PATIENCE_MS = 120_000;
/** Between two clicks the cluster serves its users for so long. */
const REST_MS = 2_000;

/** The median ms from a click that adds a pod until its command is painted, and until the first step of its story is. */
export async function timesOfClicks(page, base) {
  await tellStepByStep(page);
  await openRun(page, new URL('index.html?view=map', base), await boutiqueRun(), 115);
  await page.getByRole('button', { name: /^Play/ }).first().click();
  await page.locator('[data-part="Deployment/default/frontend"]').click();
  const more = page.getByRole('group', { name: /^Actions for/ }).getByRole('button', { name: 'One more pod' });
  const times = [];
  for (let click = 0; click < CLICKS; click++) {
    await page.waitForTimeout(REST_MS);
    await more.evaluate(watchClick, `--replicas=${click + 2}`);
    await more.click();
    const measured = await page.waitForFunction(() => globalThis.times, null, { polling: 500, timeout: PATIENCE_MS });
    times.push(await measured.jsonValue());
    await skipToResult(page);
  }
  if (process.env.EACH) console.error(times);
  return {
    acknowledged: median(times.map(({ acknowledged }) => acknowledged)),
    story: median(times.map(({ story }) => story)),
  };
}

export async function boutiqueText() {
  const { module } = await runnerImport('./scripts/bench/apps.ts');
  const documents = module.boutique('default').map((manifest) => JSON.stringify(manifest));
  return documents.join('\n---\n');
}

export async function boutiqueRun() {
  return {
    options: { seed: 1, workers: 3 },
    inputs: [
      { at: 1_000, after: 0, input: { act: 'apply', text: await boutiqueText() } },
      { at: 110_000, after: 0, input: { act: 'ask', users: USERS } },
    ],
  };
}

/** Runs in the page. The clock starts when the browser gets the click, so the time in its queue counts too. */
function watchClick(button, command) {
  const bar = document.querySelector('header');
  const steps = () => document.querySelector('button[aria-label="Previous"]')?.parentElement;
  const paintedAt = async (isShown) => {
    do await new Promise(requestAnimationFrame);
    while (!isShown());
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now();
  };
  // The number of steps is added only when the whole story is known.
  const isFirstStep = () =>
    /^(Step 1|1 of \d+)$/.test(steps()?.previousElementSibling.textContent) &&
    document.querySelector('[data-sentence] [aria-live]').textContent !== '';
  if (isFirstStep()) throw new Error('Another story has just begun.');
  const measure = async ({ timeStamp }) => {
    const [acknowledgedAt, storyAt] = await Promise.all([
      paintedAt(() => bar.querySelector('[data-command="done"]')?.textContent.includes(command)),
      paintedAt(isFirstStep),
    ]);
    globalThis.times = { acknowledged: acknowledgedAt - timeStamp, story: storyAt - timeStamp };
  };
  globalThis.times = undefined;
  button.addEventListener('click', measure, { once: true });
}
