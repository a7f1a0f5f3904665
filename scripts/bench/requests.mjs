// The figures of scripts/bench/page.mjs that are about requests: how much more a story costs while users send them.
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { median } from './visits.mjs';

/** One pair of pages for each. Every seed tells the rollout a little differently. */
const SEEDS = (process.env.SEEDS ?? '1,2,3,4,5').split(',').map(Number);
/** Virtual times at which the app is deployed and its users arrive. */
const DEPLOYED_AT = 10_000;
const ASKED_AT = 57_500;
/** After a step, pods travel to their places for so long at most. */
const SETTLING_MS = 1_200;
const APP = readFileSync('src/examples/web.yaml', 'utf8');

/**
 * How much more processor time the story of a rollout takes while users send ten requests a second, in percent. `part` is
 * `page` for the page's thread, or `all` for all processes. `open` starts a browser and returns its only page.
 */
export async function costOfRequests(open, base, part) {
  const extras = [];
  for (const seed of SEEDS) {
    const asked = await reader(await open(), base, seed, { perSecond: 10 });
    const unasked = await reader(await open(), base, seed, { at: asked.now });
    await tellTogether(asked, unasked);
    if (asked.sentences.join() !== unasked.sentences.join())
      throw new Error(`With seed ${seed}, requests have changed the steps of the rollout.`);
    if (process.env.EACH) console.error({ seed, with: asked.used, without: unasked.used });
    extras.push((asked.used[part] / unasked.used[part] - 1) * 100);
  }
  return median(extras);
}

/** Both pages tell each step at the same time, because the speed of a shared machine changes from second to second. */
async function tellTogether(asked, unasked) {
  await Promise.all([asked.changeImage(), unasked.changeImage()]);
  // Only the steps that both tell are compared. With users, one more sentence sums up what they have noticed.
  while (await unasked.hasNext()) await Promise.all([asked.next(), unasked.next()]);
  await Promise.all([asked.close(), unasked.close()]);
}

/**
 * A page whose time stands still: at the virtual time `at`, or when its users' first requests have been answered. The steps
 * of a rollout depend on the moment at which it begins, so both pages of a pair need the same one.
 */
async function reader(page, base, seed, { perSecond, at = ASKED_AT }) {
  await page.goto(new URL(`index.html#run=${linkTo(seed, perSecond, at)}`, base).href);
  await page.getByRole('button', { name: /^API server, running/ }).waitFor();
  const nextKey = page.getByRole('button', { name: 'Next', exact: true, disabled: false });
  await page.waitForTimeout(SETTLING_MS);
  while (perSecond !== undefined && (await nextKey.isVisible())) await page.evaluate(tellNext, SETTLING_MS);
  const now = Number(await page.getByRole('slider').last().getAttribute('aria-valuenow'));
  const { used, count } = await meter(page);
  const sentences = [];
  return {
    now,
    used,
    sentences,
    async changeImage() {
      await page.keyboard.press('y');
      await page.getByRole('textbox', { name: 'Manifest' }).fill(APP.replace('nginx:1.27', 'nginx:1.28'));
      await page.waitForTimeout(SETTLING_MS);
      await count(() => page.keyboard.press('Control+Enter').then(() => page.waitForTimeout(2 * SETTLING_MS)));
      await page.getByRole('button', { name: 'Close: Editor' }).click();
      await page.mouse.move(0, 0);
    },
    hasNext: () => nextKey.isVisible(),
    next: async () => sentences.push(await count(() => page.evaluate(tellNext, SETTLING_MS))),
    close: () => page.context().browser().close(),
  };
}

function linkTo(seed, perSecond, at) {
  const inputs = [{ at: DEPLOYED_AT, after: 0, input: { act: 'apply', text: APP } }];
  if (perSecond) inputs.push({ at, after: 0, input: { act: 'ask', users: { to: 'Service/default/web', perSecond } } });
  const run = { format: 'orrery-run', version: 2, options: { seed }, inputs, until: { at, after: 0 } };
  return deflateRawSync(JSON.stringify(run)).toString('base64url');
}

/** Adds up the processor seconds that the page's thread and the whole browser use during each call of `count`. */
async function meter(page) {
  const ofPage = await page.context().newCDPSession(page);
  const ofBrowser = await page.context().browser().newBrowserCDPSession();
  await ofPage.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async () => ({
    page: (await ofPage.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value,
    all: (await ofBrowser.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0),
  });
  const used = { page: 0, all: 0 };
  const count = async (act) => {
    const before = await read();
    const result = await act();
    const after = await read();
    for (const part in used) used[part] += after[part] - before[part];
    return result;
  };
  return { used, count };
}

/** Runs in the page, because each question from outside would be work for it. Resolves to the sentence of the next step. */
function tellNext(settlingMs) {
  const band = document.querySelector('section:has([data-sentence])');
  const key = [...band.querySelectorAll('button')].find(({ textContent }) => textContent === 'Next');
  const read = () => band.querySelector('[data-sentence] [aria-live]').textContent;
  const place = () => /\d+/.exec(key.parentElement.previousElementSibling.textContent)[0];
  const before = place();
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (place() === before) return;
      observer.disconnect();
      setTimeout(resolve, settlingMs, read());
    });
    observer.observe(band, { subtree: true, childList: true, characterData: true });
    key.click();
  });
}
