import { expect, type Page, test } from '@playwright/test';
import { findings } from './findings.ts';
import { kept, typeLine } from './free-play.ts';
import { hold } from './hold.ts';
import { builtIn } from './lesson-text.ts';
import { button, commandLine } from './locators.ts';
import { waitUntil } from './stops.ts';
import { clustersOfTab } from './stored-clusters.ts';
import { pattern, say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

const keptSeed = async (page: Page): Promise<string | undefined> =>
  /"seed":(\d+)/.exec((await page.evaluate(clustersOfTab)).join())?.[1];

/** Runs in the page, which draws an attempt's seed at random. The numbers differ after a reload, but not between runs. */
function fixRandomNumbers(): void {
  window.name += '.';
  let state = 123_456_789 * window.name.length;
  Math.random = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

test('an attempt keeps its seed across a reload, shows its cause when it is solved, and the next has another', async ({
  page,
}) => {
  await page.addInitScript(fixRandomNumbers);
  await page.goto('learn/nothing-rolls-out.html#1');
  await kept(page, '"moves":0');
  const seed = await keptSeed(page);
  // A terminal that arrives late leaves the keyboard where the reader has put it.
  const terminal = await hold(page, /assets\/Terminal-.*\.js/);
  await page.reload({ waitUntil: 'commit' });
  await button(page, say('lesson.goal.levels.solution')).focus();
  terminal.release();
  await expect(page.locator('.xterm-rows')).toContainText('$');
  await page.keyboard.press('Enter');
  await typeLine(page, (await page.getByText(/^kubectl rollout resume/).textContent()) ?? '');
  await waitUntil(page, () => button(page, say('lesson.cause.show')).isVisible());
  await button(page, say('lesson.cause.show')).press('Enter');
  await expect(page.locator('samp[data-marked=true]').last()).toContainText('DeploymentPaused');
  await expect(page.locator('[data-outlined="deployment"]')).toBeAttached();
  expect(await keptSeed(page)).toBe(seed);
  expect(await findings(page)).toEqual([]);
  await button(page, say('learn.again')).press('Enter');
  await expect.poll(() => keptSeed(page)).not.toBe(seed);
  // The picture of the cause has given way to the map.
  await expect(page.locator('[data-id="node/kind-worker"]')).toBeAttached();
  await expect(commandLine(page)).toBeVisible();
});

test('an exam keeps its clock and its flags across a reload, and is marked when the time is up', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('learn/ckad-practice.html?seed=1#1');
  // The terminal takes the focus for a moment when it opens.
  await expect(page.getByRole('log')).toContainText('alias k=kubectl', { timeout: 90_000 });
  await page.getByRole('navigation').getByRole('button', { name: /^4\./ }).press('Enter');
  await page.getByLabel(say('exam.flag')).press('Space');
  await typeLine(page, 'k set selector service catalog -n dune app=catalog');
  await expect(page.getByRole('log')).toContainText('selector updated');
  await kept(page, 'set selector service catalog -n dune app=catalog');
  expect(await findings(page)).toEqual([]);
  await page.clock.setSystemTime(Date.now() + 61 * 60_000);
  await page.reload();
  await expect(page.getByRole('timer')).toContainText(/0:5\d:/, { timeout: 90_000 });
  await expect(page.getByLabel(say('exam.flag'))).toBeChecked();
  await page.clock.setSystemTime(Date.now() + 121 * 60_000);
  await expect(page.getByRole('heading', { name: say('exam.failed', { percent: 2 }) })).toBeVisible();
  await expect(page.getByRole('link', { name: builtIn('no-answer').title })).toBeVisible();
  await page
    .getByRole('navigation')
    .getByRole('button', { name: pattern`^4\..* ${say('exam.earned', { earned: 2.3, possible: 7 })}` })
    .press('Enter');
  await expect(page.getByText(/kubectl patch service catalog/)).toBeVisible();
  await page.goto('learn/index.html');
  await expect(page.getByText(say('practice.best', { percent: 2 }))).toBeVisible();
});
