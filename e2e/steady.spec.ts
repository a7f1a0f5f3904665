import { expect, type Locator, type Page, test } from '@playwright/test';
import { breakButton, lowerBar, selectionMenu } from './bars.ts';
import { openTerminal } from './dock.ts';
import { untilDrawn } from './drawn.ts';
import { apiServer, button, node, object, plug, service } from './locators.ts';
import { openThreeTiers } from './three-tiers.ts';
import { advance } from './time.ts';
import { say } from './words.ts';

test.use({ storageState: { cookies: [], origins: [] }, contextOptions: { reducedMotion: 'reduce' } });

const boxesWith = (ids: string): string => `.react-flow__node:is(${ids})`;
/** The nodes, their plates and their agents. */
const NODES = boxesWith('[data-id^="tray/"], [data-id^="node/"], [data-id*="@"]');
const PODS = boxesWith('[data-id^="Pod/"]');

/** Where those boxes are on the screen and how large. */
async function boxesOn(page: Page, selector: string): Promise<string[]> {
  await untilDrawn(page);
  return page.locator(selector).evaluateAll((all) =>
    all
      .map((one) => {
        const { x, y, width, height } = one.getBoundingClientRect();
        const place = [x, y, width, height].map((length) => length.toFixed(1));
        return [one.getAttribute('data-id'), ...place].join(' ');
      })
      .sort(),
  );
}

/** Those of the boxes that lie under the cover, wholly or in part. */
const under = (cover: Locator, selector: string): Promise<(string | null)[]> =>
  cover.evaluate((element, selector) => {
    const own = element.getBoundingClientRect();
    return [...document.querySelectorAll(selector)]
      .filter((one) => {
        const { left, right, top, bottom } = one.getBoundingClientRect();
        return Math.min(own.right - left, right - own.left, own.bottom - top, bottom - own.top) > 1;
      })
      .map((one) => one.getAttribute('data-id') ?? one.getAttribute('data-part'));
  }, selector);

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
] as const) {
  const tag = width === 1280 ? [] : '@long';

  test(`at ${width} × ${height} no node moves through a failure and a rewind`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('index.html?shop&paused');
    await expect(service(page, 'shop', 3)).toBeVisible();
    await expect(apiServer(page)).toBeVisible();
    const before = await boxesOn(page, NODES);
    expect(before).toHaveLength(16);

    await plug(page, 'kind-worker2').click();
    await expect(breakButton(page, 1)).toBeVisible();
    expect(await boxesOn(page, NODES)).toEqual(before);
    await advance(page, 65);
    await expect(service(page, 'shop', 2, 3)).toBeVisible();
    expect(await boxesOn(page, NODES)).toEqual(before);

    await page.getByRole('slider').first().press('PageDown');
    await expect(service(page, 'shop', 3)).toBeVisible();
    expect(await boxesOn(page, NODES)).toEqual(before);
  });
}

test('on a phone an undo moves nothing, a menu leaves its pod in sight, and a ReplicaSet can be selected', {
  tag: '@long',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openThreeTiers(page, '&paused');
  await expect(page.locator(PODS)).toHaveCount(6);
  const before = await boxesOn(page, NODES);
  const menu = page.locator('[data-has-box]');
  for (const pod of await page.locator('[data-part^="Pod/"]').all()) {
    await pod.press('Enter');
    await expect(pod).toHaveAttribute('aria-pressed', 'true');
    await expect(selectionMenu(page)).toBeVisible();
    await expect.poll(() => under(menu, '[data-part^="Pod/"][aria-pressed="true"]')).toEqual([]);
  }
  await page.keyboard.press('Escape');
  await expect(selectionMenu(page)).toBeHidden();
  await object(page, 'Deployment', 'api').click();
  await object(page, 'ReplicaSet', 'api-').click();
  await expect(selectionMenu(page)).toHaveAccessibleName(/ReplicaSet api-/);

  await plug(page, 'kind-worker2').press('Enter');
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
  await button(lowerBar(page), say('commands.undo')).click();
  await expect(button(page, say('timeline.redo'))).toBeInViewport({ ratio: 1 });
  expect(await boxesOn(page, NODES)).toEqual(before);
});

test('a terminal that arrives late leaves the focus where the reader has put it', async ({ page }) => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/CoachedTerminal/, (route) => released.then(() => route.continue()));
  await page.goto('index.html?shop&paused');
  await expect(service(page, 'shop', 3)).toBeVisible();
  await openTerminal(page);
  const edge = page.getByRole('separator', { name: say('dock.height') });
  await edge.focus();
  await expect(page.locator('[data-prompt]')).toHaveCount(0);
  release();
  await expect(page.locator('[data-prompt]')).toBeAttached();
  await expect(edge).toBeFocused();
});
