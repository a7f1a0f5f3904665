import { expect, type Page, test } from '@playwright/test';
import { stepsSoFar } from './acts.ts';
import { untilDrawn } from './drawn.ts';
import { webService } from './free-play.ts';
import { hold } from './hold.ts';
import { apiServer, button } from './locators.ts';
import { advance } from './time.ts';
import { say } from './words.ts';

/** The markup of the diagram's boxes, once it has stopped changing. */
async function pictureOf(page: Page): Promise<string> {
  await untilDrawn(page);
  return page.locator('.react-flow__nodes').innerHTML();
}

/** Resolves when the engine has answered: the page then loads the code that keeps its run. */
const engineHasTakenOver = (page: Page): Promise<unknown> => page.waitForRequest(/assets\/keep-/);

test('the HTML says what Orrery is before any script has arrived', { tag: '@long' }, async ({ page }) => {
  const { release } = await hold(page, /\.js$/);
  await page.goto('index.html', { waitUntil: 'commit' });
  const heading = page.getByRole('heading', { name: say('app.title') });
  await expect(heading).toBeVisible();
  await expect(page.getByRole('link', { name: say('app.learn') })).toBeVisible();
  release();
  await expect(button(page, say('free-play.deploy'))).toBeEnabled();
  await expect(heading).toHaveCount(0);
});

test('the page is shown while the diagram is on its way, and offers its first step only with the diagram', {
  tag: '@long',
}, async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const { release } = await hold(page, /react-flow/);
  await page.goto('index.html', { waitUntil: 'commit' });
  const deploy = button(page, say('free-play.deploy'));
  await expect(deploy).toBeDisabled();
  expect(requested.filter((url) => /woff2|engine\.worker/.test(url))).toEqual([]);
  release();
  await expect(deploy).toBeEnabled();
  const hub = page.locator('[data-id=apiserver] text').first();
  await expect(hub).toHaveCSS('font-family', /^"?Inter/);
  await expect(page.locator('[data-awaits-fonts]')).toHaveCount(0);
});

test('without the recording the page waits for the engine', { tag: '@long' }, async ({ page }) => {
  await page.route(/recorded-start/, (route) => route.abort());
  await page.goto('index.html');
  await expect(apiServer(page)).toBeVisible();
});

test('the cluster is shown before the engine is there, and commands wait for it', { tag: '@long' }, async ({
  page,
}) => {
  const { asked, release } = await hold(page, /engine\.worker/);
  await page.goto('index.html');
  await expect(apiServer(page)).toBeVisible();
  await asked;
  await button(page, say('free-play.deploy')).click();
  release();
  await button(page, say('free-play.hurry')).click();
  await expect(webService(page)).toBeVisible();
});

test('the picture does not change when the engine takes over from the recording', async ({ page }) => {
  const { release } = await hold(page, /engine\.worker/);
  await page.goto('index.html');
  await expect(apiServer(page)).toBeVisible();
  await expect(page.locator('[data-awaits-fonts]')).toHaveCount(0);
  const recorded = await pictureOf(page);
  release();
  await engineHasTakenOver(page);
  // This has the engine send a frame of the same moment.
  await advance(page, 0);
  expect(await pictureOf(page)).toBe(recorded);
});

test('"Skip to the result" stays under the pointer while steps are listed', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html');
  await button(page, say('free-play.deploy')).click();
  const skip = button(page, say('free-play.hurry'));
  const place = await skip.boundingBox();
  await advance(page, 0);
  for (let steps = 0; steps < 3; steps++) await page.keyboard.press('PageDown');
  await expect
    .poll(() => stepsSoFar(page))
    .toContainEqual(expect.stringContaining(say('cluster/steps.pods-made.title', { pods: 3 })));
  expect(await skip.boundingBox()).toEqual(place);
});
