import { expect, type Page, test } from '@playwright/test';
import { chooseInShareMenu } from './acts.ts';
import { openTerminal } from './dock.ts';
import { findings } from './findings.ts';
import { deployWeb, typeLine, webService } from './free-play.ts';
import { button, commandLine, node, terminalOutput } from './locators.ts';
import { pattern, say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

const failure = (page: Page) => page.locator('[data-failure]');

/** Answers 404 for those files, until the returned function is called. */
async function lose(page: Page, files: string | RegExp): Promise<() => Promise<void>> {
  await page.context().route(files, (route) => route.fulfill({ status: 404 }));
  return () => page.context().unroute(files);
}

/** Waits for the suggestion that follows the story too, because its script is the last to arrive. */
async function deployAndRest(page: Page): Promise<void> {
  await deployWeb(page);
  await expect(button(page, say('free-play.suggestions'))).toBeVisible();
}

/** Makes a browser function throw that the diagram and the terminal use, while `globalThis.isBroken` is true. */
function breakResizeObserver(): void {
  const { observe } = ResizeObserver.prototype;
  ResizeObserver.prototype.observe = function (...args) {
    // A diagram that is there already may still get new boxes, and the page new panes.
    if (Reflect.get(globalThis, 'isBroken') && !args[0].matches('.react-flow__node, [data-group], [data-panel]'))
      throw new Error('broken by the test');
    observe.apply(this, args);
  };
}

test('a script that does not arrive costs its own part, and is loaded by a retry', { tag: '@long' }, async ({
  page,
}) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto('index.html?seed=1');
  await deployAndRest(page);
  let restore = await lose(page, '**/assets/*');
  await page.keyboard.press('n');
  await expect(failure(page)).toContainText(say('failures.notLoaded'));
  await expect(webService(page)).toBeVisible();
  expect(await findings(page, '[data-failure]')).toEqual([]);
  await Promise.all([page.waitForResponse('**/assets/*'), button(page, say('failures.retry')).click()]);
  await expect(failure(page)).toHaveCount(1);
  await restore();
  await button(page, say('failures.retry')).click();
  await expect(page.getByRole('dialog', { name: say('app/new-cluster.newCluster') })).toBeVisible();
  await page.keyboard.press('Escape');

  // A style sheet, in a panel; and then the engine's own part for the terminal.
  restore = await lose(page, /assets\/.*\.css/);
  const restoreEngine = await lose(page, /terminal\.worker/);
  await openTerminal(page);
  await expect(failure(page)).toHaveCount(1);
  await restore();
  await button(page, say('failures.retry')).click();
  await typeLine(page, 'kubectl get deployments -o name');
  await expect(commandLine(page)).toHaveCSS('position', 'absolute');
  await expect(failure(page)).toHaveCount(1);
  await restoreEngine();
  await button(page, say('failures.retry')).click();
  await expect(terminalOutput(page)).toContainText('deployment.apps/web');
  await expect(failure(page)).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('a part that throws says so in its own place, and works after a retry', async ({ page }) => {
  await page.addInitScript(breakResizeObserver);
  await page.goto('index.html?seed=1');
  await deployWeb(page);
  await page.evaluate('isBroken = true');
  await openTerminal(page);
  await expect(failure(page)).toContainText(say('failures.threw'));
  await expect(webService(page)).toBeVisible();
  await page.evaluate('isBroken = false');
  await button(page, say('failures.retry')).click();
  await typeLine(page, 'kubectl get deployments -o name');
  await expect(terminalOutput(page)).toContainText('deployment.apps/web');
});

test('closing the notice of a part that threw keeps that of a missing script', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await deployAndRest(page);
  await lose(page, /download-yaml/);
  await chooseInShareMenu(page, say('commands.download-yaml'));
  await expect(failure(page)).toContainText(say('failures.notLoaded'));
  await page.evaluate('HTMLDialogElement.prototype.showModal = undefined');
  await page.keyboard.press('n');
  const threw = failure(page).filter({ hasText: say('failures.threw') });
  await threw.getByRole('button', { name: say('failures.close') }).press('Enter');
  await expect(failure(page)).toContainText(say('failures.notLoaded'));
});

test("an embed's player and engine are asked for again, and a diagram that throws is tried again", {
  tag: '@long',
}, async ({ page }) => {
  await page.addInitScript(breakResizeObserver);
  await page.goto('embed.html');
  for (const [files, said] of [
    [/embed-player/, 'player'],
    [/Flow\.embed/, 'a part of the player'],
    [/engine\.worker/, 'engine'],
    [/playing\.worker/, 'a part of'],
  ] as const) {
    const restore = await lose(page, files);
    await button(page, say('embed.play')).click();
    await expect(page.getByRole('alert')).toContainText(said);
    await restore();
  }
  await page.evaluate('isBroken = true');
  await button(page, say('embed.play')).click();
  await expect(failure(page).first()).toContainText(say('failures.threw'));
  await expect(page.getByRole('link', { name: say('embed.open') })).toBeVisible();
  await page.evaluate('isBroken = false');
  await button(page, say('failures.retry')).first().click();
  await expect(node(page, 'kind-worker3')).toBeVisible();
});

/** The loader says this before any catalogue has arrived. */
const NO_PAGE = 'Orrery could not be loaded';

for (const { address, files, says, shows } of [
  { address: 'index.html', files: /assets\/shell-/, says: NO_PAGE, shows: say('free-play.deploy') },
  { address: 'index.html', files: /engine\.worker/, says: say('app.missing'), shows: say('free-play.deploy') },
  {
    address: 'learn/no-pods.html#1',
    files: /assets\/Playing-/,
    says: say('failures.notLoaded'),
    shows: say('lesson.goal.moves', { count: 0 }),
  },
  {
    address: 'class.html#room=none',
    files: /assets\/StudentPage-/,
    says: say('failures.notLoaded'),
    shows: say('teach/student.badLink'),
  },
])
  test(`${address} without ${files.source} says so, and starts after a retry`, { tag: '@long' }, async ({ page }) => {
    const restore = await lose(page, files);
    await page.goto(address);
    await expect(page.getByRole('alert')).toContainText(says);
    await restore();
    await button(page, say('failures.retry')).click();
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(page.getByText(shows).first()).toBeVisible();
  });

test('a page whose first script is missing is not blank', { tag: '@long' }, async ({ page }) => {
  await lose(page, '**/*.js');
  for (const address of ['index.html', 'embed.html']) {
    await page.goto(address);
    await expect(page.locator('#not-started')).toBeVisible();
  }
});

test('a highly available cluster is replaced by one with a single machine', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?profile=ha&seed=1&paused');
  await expect(node(page, 'kind-control-plane2')).toBeVisible();
  await page.keyboard.press('n');
  await page
    .getByRole('dialog')
    .getByRole('combobox')
    .filter({ hasText: say('app/new-cluster.profiles.kind') })
    .selectOption('kind');
  await button(page, pattern`^${say('app/new-cluster.create')}$`).click();
  await expect(node(page, 'kind-control-plane2')).toBeHidden();
  await expect(node(page, 'kind-control-plane')).toBeVisible();
  await expect(failure(page)).toHaveCount(0);
});
