import { expect, type Page, test } from '@playwright/test';
import { findings } from './findings.ts';

const skip = (page: Page) => page.getByRole('button', { name: 'Skip to the result' });

async function open(page: Page, query = 'seed=1'): Promise<void> {
  await page.goto(`index.html?${query}`);
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
}

test('free play, by keyboard alone: a web app, and back to one of its steps', async ({ page }) => {
  await open(page);
  await page.getByRole('button', { name: 'Deploy a web app' }).press('Enter');
  await skip(page).press('Enter');
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
  const steps = page.getByRole('list', { name: 'Steps so far' });
  await steps.getByRole('button', { name: /The pods are scheduled/ }).press('Enter');
  await expect(page.getByText('Step 3 of 9')).toBeVisible();
});

test('without a worker the engine runs in the page, and the page says so', async ({ page }) => {
  await page.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new Error('workers are not allowed here');
      }
    } as unknown as typeof Worker;
  });
  await open(page);
  await expect(page.getByRole('status').filter({ hasText: 'workers are not allowed here' })).toBeVisible();
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await skip(page).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
});

for (const [colorScheme, width, height] of [
  ['light', 1280, 800],
  ['dark', 1600, 1000],
  ['light', 390, 844],
] as const) {
  test(`axe finds nothing in the ${colorScheme} page of ${width} pixels`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await open(page, 'seed=1&paused');
    await page.keyboard.press('y');
    await expect(page.getByRole('textbox', { name: 'Manifest' })).toBeVisible();
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('textbox', { name: 'Manifest' })).toBeFocused();
    // Tab leaves the editor, and Escape then closes what it is in.
    await page.keyboard.press('Tab');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^Scheduler,/ }).click();
    await page.getByRole('heading', { name: 'Scheduler' }).hover();
    await expect(page.getByRole('tooltip')).toBeHidden();
    expect(await findings(page)).toEqual([]);
  });
}

test('axe finds nothing in the dialogs', async ({ page }) => {
  await open(page, 'seed=1&paused');
  for (const key of ['n', 'b', '?']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await findings(page), key).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
});

test('fits a screen of 320 pixels without sideways scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await open(page, 'seed=1&paused');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  // Nor when there is more to say, and the menu stays on the screen.
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^Node kind-worker,/ }).click({ button: 'right' });
  const menu = await page.getByRole('menu').boundingBox();
  expect((menu?.x ?? 0) + (menu?.width ?? 999)).toBeLessThanOrEqual(320);
  expect((menu?.y ?? 0) + (menu?.height ?? 999)).toBeLessThanOrEqual(640);
  await page.getByRole('menuitem', { name: 'Cut the power' }).click();
  await expect(page.getByRole('button', { name: /^1 fault/ })).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
});
