import { expect, test } from '@playwright/test';
import { goToStep, manifestEditor } from './acts.ts';
import { breakButton, menuItem, nextStep, skipToResult, storyPlace } from './bars.ts';
import { closeEditor } from './dock.ts';
import { findings } from './findings.ts';
import { button, node, openCluster, service } from './locators.ts';
import { pattern, say } from './words.ts';

test('free play, by keyboard alone: a web app, and back to one of its steps', { tag: '@long' }, async ({ page }) => {
  await openCluster(page, 'seed=1');
  await button(page, say('free-play.deploy')).press('Enter');
  await nextStep(page).waitFor();
  await button(page, say('story-controls.forward')).press('Enter');
  await menuItem(page, say('free-play.hurry')).press('Enter');
  await expect(service(page, 'web', 3)).toBeVisible();
  await goToStep(page, say('cluster/steps.pods-placed.title', { pods: 3 }));
  await expect(storyPlace(page, 4, 11)).toBeVisible();
});

test('without a worker the engine runs in the page, and the page says so', { tag: '@long' }, async ({ page }) => {
  await page.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new Error('workers are not allowed here');
      }
    } as unknown as typeof Worker;
  });
  await openCluster(page, 'seed=1');
  await expect(page.getByRole('status').filter({ hasText: 'workers are not allowed here' })).toBeVisible();
  await button(page, say('free-play.deploy')).click();
  await skipToResult(page);
  await expect(service(page, 'web', 3)).toBeVisible();
});

for (const [colorScheme, width, height] of [
  ['light', 1280, 800],
  ['dark', 1600, 1000],
  ['light', 390, 844],
] as const) {
  test(`axe finds nothing in the ${colorScheme} page of ${width} pixels`, { tag: '@long' }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await openCluster(page);
    await page.keyboard.press('y');
    await expect(manifestEditor(page)).toBeVisible();
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(manifestEditor(page)).toBeFocused();
    // Tab leaves the editor, and Escape then closes what it is in.
    await page.keyboard.press('Tab');
    await page.keyboard.press('Escape');
    // In a wide window the editor stays at the side.
    if (width >= 1280) await closeEditor(page);
    await button(page, pattern`^${say('scene.scheduler.title')},`).click();
    await page.getByRole('heading', { name: say('components.scheduler') }).hover();
    await expect(page.getByRole('tooltip')).toBeHidden();
    expect(await findings(page)).toEqual([]);
  });
}

test('axe finds nothing in the dialogs', async ({ page }) => {
  await openCluster(page);
  for (const key of ['n', 'b', '?', '/']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await findings(page), key).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
});

test('fits a screen of 320 pixels without sideways scrolling', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await openCluster(page);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  // Nor when there is more to say, and the menu stays on the screen.
  await page.keyboard.press('Escape');
  await node(page, 'kind-worker').click({ button: 'right' });
  const menu = await page.getByRole('menu').boundingBox();
  expect((menu?.x ?? 0) + (menu?.width ?? 999)).toBeLessThanOrEqual(320);
  expect((menu?.y ?? 0) + (menu?.height ?? 999)).toBeLessThanOrEqual(640);
  await page.getByRole('menuitem', { name: say('commands.power-off') }).click();
  await expect(breakButton(page, 1)).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
});
