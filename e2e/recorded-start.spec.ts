import { expect, type Page, test } from '@playwright/test';
import { chooseInShareMenu, stepsSoFar } from './acts.ts';
import { nextStep, skipToResult } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { webService } from './free-play.ts';
import { hold } from './hold.ts';
import { apiServer, button, node, plug, service } from './locators.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

/** The markup of the diagram's boxes, once it has stopped changing. */
async function pictureOf(page: Page): Promise<string> {
  await untilDrawn(page);
  return page.locator('.react-flow__nodes').innerHTML();
}

/** Resolves when the engine has answered: the page then loads the code that shows the cluster's health. */
const engineHasTakenOver = (page: Page): Promise<unknown> =>
  page.waitForFunction(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('/Status-')));

test('the HTML says what Orrery is before any script has arrived', { tag: '@long' }, async ({ page }) => {
  const { release } = await hold(page, /\.js$/);
  await page.goto('index.html', { waitUntil: 'commit' });
  const heading = page.getByRole('heading', { name: say('app.title') });
  await expect(heading).toBeVisible();
  await expect(page.getByRole('link', { name: say('site.pages.learn') })).toBeVisible();
  release();
  await expect(button(page, say('free-play.deploy'))).toBeEnabled();
  await expect(heading).toHaveCount(0);
});

test('from a far server the page is shown before the diagram, and the diagram is fetched before the engine', {
  tag: '@long',
}, async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const { release } = await hold(page, /react-flow/);
  const network = await page.context().newCDPSession(page);
  await network.send('Network.enable');
  const line = { offline: false, latency: 150, downloadThroughput: -1, uploadThroughput: -1 };
  await network.send('Network.emulateNetworkConditions', line);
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

test('the shop is shown before its engine is there, and a click that comes early is kept', async ({ page }) => {
  const { release } = await hold(page, /engine\.worker/);
  await page.goto('index.html?shop');
  await expect(service(page, 'shop', 3)).toBeVisible();
  await plug(page, 'kind-worker3').click();
  release();
  await expect(node(page, 'kind-worker3', say('scene.node.noPower'))).toBeVisible();
});

test('a script that an early engine misses is reported, and can be fetched again', { tag: '@long' }, async ({
  page,
  context,
}) => {
  const part = /version-1-\d+\.worker/;
  await context.route(part, (route) => route.abort());
  const missed = context.waitForEvent('requestfailed');
  const { release } = await hold(page, /full-page-.*\.js/);
  await page.goto('index.html?shop&paused', { waitUntil: 'commit' });
  await missed;
  release();
  const retry = button(page, say('failures.retry')).first();
  await expect(retry).toBeVisible();
  // The page also tries again whenever it loads another script, so this one must be missing until the click.
  await page.evaluate("addEventListener('click', () => { globalThis.isClicked = true; }, true)");
  await context.route(part, async (route) =>
    (await page.evaluate('globalThis.isClicked')) ? route.continue() : route.abort(),
  );
  await retry.click();
  await engineHasTakenOver(page);
  await expect(service(page, 'shop', 3)).toBeVisible();
});

test('the shop has a past, although its run was recorded', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?shop&paused');
  await engineHasTakenOver(page);
  await page.getByRole('slider', { name: say('timeline.scrubber') }).press('Home');
  await expect(service(page, 'shop', 3)).toHaveCount(0);
  await expect(node(page, 'kind-worker3', 'Ready')).toBeVisible();
});

test('a link to a long run shows its picture while the run is replayed', { tag: '@long' }, async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('index.html?shop&paused');
  await engineHasTakenOver(page);
  await advance(page, 90);
  await chooseInShareMenu(page, say('commands.copy-link'));
  await expect(page.getByText(say('share.linkCopied'))).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link.length).toBeLessThan(10_000);

  const other = await context.newPage();
  const { release } = await hold(other, /engine\.worker/);
  await other.goto(link);
  const picture = other.locator('[data-link-picture]').getByRole('img');
  await expect(picture).toContainText('kind-worker3');
  release();
  await expect(other.getByText(like('app.loadedExactly'))).toBeAttached();
  await expect(picture).toHaveCount(0);
  await expect(service(other, 'shop', 3)).toBeVisible();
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
  await skipToResult(page);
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

test('the button that goes forward stays under the pointer while steps are listed', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('index.html');
  await button(page, say('free-play.deploy')).click();
  await nextStep(page).waitFor();
  const skip = button(page, say('story-controls.forward'));
  const place = await skip.boundingBox();
  await advance(page, 0);
  for (let steps = 0; steps < 3; steps++) await page.keyboard.press('PageDown');
  await expect
    .poll(() => stepsSoFar(page))
    .toContainEqual(expect.stringContaining(say('cluster/steps.pods-made.title', { pods: 3 })));
  expect(await skip.boundingBox()).toEqual(place);
});

test('a lesson shows its picture before its engine is there, and the stage then takes its place', {
  tag: '@long',
}, async ({ page }) => {
  const { release } = await hold(page, /engine\.worker/);
  await page.goto('learn/services.html#1');
  const still = page.locator('[data-still]');
  const name = /shop-\w+-\w{5}/;
  await expect(still).toContainText(name);
  const pod = name.exec(await still.locator('text', { hasText: name }).first().innerHTML())?.[0];
  release();
  await expect(still).toHaveCount(0);
  await expect(page.locator(`[data-part="Pod/default/${pod}"]`)).toBeVisible();
});
