import { expect, type Page, test } from '@playwright/test';
import { deploy } from './deploy.ts';
import { findings } from './findings.ts';
import { asReturning, button, deployWeb, typeLine, webService } from './free-play.ts';
import { someHost } from './some-host.ts';

test.use({ reducedMotion: 'reduce' });

const failure = (page: Page) => page.locator('[data-failure]');

/** Answers 404 for those files, until the returned function is called. */
async function lose(page: Page, files: string | RegExp): Promise<() => Promise<void>> {
  await page.context().route(files, (route) => route.fulfill({ status: 404 }));
  return () => page.context().unroute(files);
}

/** Makes a browser function throw that the diagram and the terminal use, while `globalThis.isBroken` is true. */
function breakResizeObserver(): void {
  const { observe } = ResizeObserver.prototype;
  ResizeObserver.prototype.observe = function (...args) {
    // A diagram that is there already may still get new boxes.
    if (Reflect.get(globalThis, 'isBroken') && !args[0].matches('.react-flow__node'))
      throw new Error('broken by the test');
    observe.apply(this, args);
  };
}

test('a script that does not arrive costs its own part, and is loaded by a retry', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto('index.html');
  await deployWeb(page);
  let restore = await lose(page, '**/assets/*');
  await page.keyboard.press('n');
  await expect(failure(page)).toContainText('could not be loaded');
  await expect(webService(page)).toBeVisible();
  expect(await findings(page, '[data-failure]')).toEqual([]);
  await Promise.all([page.waitForResponse('**/assets/*'), button(page, 'Try again').click()]);
  await expect(failure(page)).toHaveCount(1);
  await restore();
  await button(page, 'Try again').click();
  await expect(page.getByRole('dialog', { name: 'New cluster' })).toBeVisible();
  await page.keyboard.press('Escape');

  // A style sheet, in a panel; and then the engine's own part for the terminal.
  restore = await lose(page, /assets\/s\..*\.css/);
  const restoreEngine = await lose(page, /terminal\.worker/);
  await button(page, /^Terminal/).click();
  await expect(failure(page)).toHaveCount(1);
  await restore();
  await button(page, 'Try again').click();
  await typeLine(page, 'kubectl get deployments -o name');
  await expect(page.getByLabel('Command line')).toHaveCSS('position', 'absolute');
  await expect(failure(page)).toHaveCount(1);
  await restoreEngine();
  await button(page, 'Try again').click();
  await expect(page.getByRole('log')).toContainText('deployment.apps/web');
  await expect(failure(page)).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('after a new deployment the page offers a reload, which brings the run back', async ({ page }) => {
  const folder = test.info().outputPath('site');
  deploy(folder, 'a');
  const host = await someHost('/', { folder });
  await asReturning(page);
  await page.goto(host.url);
  await deployWeb(page);
  deploy(folder, 'b');
  await page.keyboard.press('n');
  await Promise.all([page.waitForEvent('load'), button(page, 'Reload').click()]);
  await expect(webService(page)).toBeVisible();
  await page.keyboard.press('n');
  await expect(page.getByRole('dialog', { name: 'New cluster' })).toBeVisible();
  host.close();
});

test('a part that throws says so in its own place, and works after a retry', async ({ page }) => {
  await page.addInitScript(breakResizeObserver);
  await page.goto('index.html');
  await deployWeb(page);
  await page.evaluate('isBroken = true');
  await button(page, /^Terminal/).click();
  await expect(failure(page)).toContainText('This part of the page ran into an error');
  await expect(webService(page)).toBeVisible();
  await page.evaluate('isBroken = false');
  await button(page, 'Try again').click();
  await typeLine(page, 'kubectl get deployments -o name');
  await expect(page.getByRole('log')).toContainText('deployment.apps/web');
});

test("an embed's player and engine are asked for again, and a diagram that throws is tried again", async ({ page }) => {
  await page.addInitScript(breakResizeObserver);
  await page.goto('embed.html');
  for (const [files, said] of [
    [/embed-player/, 'player'],
    [/engine\.worker/, 'engine'],
    [/terminal\.worker/, 'a part of'],
  ] as const) {
    const restore = await lose(page, files);
    await button(page, 'Play').click();
    await expect(page.getByRole('alert')).toContainText(said);
    await restore();
  }
  await page.evaluate('isBroken = true');
  await button(page, 'Play').click();
  await expect(failure(page).first()).toContainText('This part');
  await expect(page.getByRole('link', { name: 'Open in Orrery' })).toBeVisible();
  await page.evaluate('isBroken = false');
  await button(page, 'Try again').first().click();
  await expect(button(page, /^API server/).first()).toBeVisible();
});

for (const { address, files, shows } of [
  { address: 'index.html', files: /assets\/shell-/, shows: 'Deploy a web app' },
  { address: 'index.html', files: /engine\.worker/, shows: 'Deploy a web app' },
  { address: 'learn/no-pods.html#1', files: /assets\/Playing-/, shows: '0 moves' },
  { address: 'class.html#room=none', files: /assets\/StudentPage-/, shows: 'link' },
])
  test(`${address} without ${files.source} says so, and starts after a retry`, async ({ page }) => {
    const restore = await lose(page, files);
    await page.goto(address);
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await restore();
    await button(page, 'Try again').click();
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(page.getByRole('main').or(page.getByRole('complementary')).filter({ hasText: shows })).toBeVisible();
  });

test('a page whose first script is missing is not blank', async ({ page }) => {
  await lose(page, '**/*.js');
  for (const address of ['index.html', 'embed.html']) {
    await page.goto(address);
    await expect(page.getByText('Orrery has not started yet')).toBeVisible();
  }
});

test('a highly available cluster is replaced by one with a single machine', async ({ page }) => {
  await page.goto('index.html?profile=ha');
  await expect(button(page, /^Node kind-control-plane2/)).toBeVisible();
  await page.keyboard.press('n');
  await page.getByRole('dialog').getByRole('combobox').filter({ hasText: 'One machine' }).selectOption('kind');
  await button(page, /^Create$/).click();
  await expect(button(page, /^Node kind-control-plane2/)).toBeHidden();
  await expect(button(page, /^Node kind-control-plane,/)).toBeVisible();
  await expect(failure(page)).toHaveCount(0);
});
