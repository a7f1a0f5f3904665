import { expect, type Locator, type Page, test } from '@playwright/test';
import { applySummary, manifestEditor } from './acts.ts';
import { breakButton, lowerBar, selectionMenu, togglePanel, upperBar } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { apiServer, button, commandLine, node, object, plug, service, terminalOutput } from './locators.ts';
import { openThreeTiers } from './three-tiers.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

test.use({ storageState: { cookies: [], origins: [] }, contextOptions: { reducedMotion: 'reduce' } });

const boxesWith = (ids: string): string => `.react-flow__node:is(${ids})`;
/** The nodes, their plates and their agents. */
const NODES = boxesWith('[data-id^="tray/"], [data-id^="node/"], [data-id*="@"]');
const PODS = boxesWith('[data-id^="Pod/"]');
const COMPONENTS =
  ':is([data-part="apiserver"], [data-part="etcd"], [data-part="scheduler"], [data-part="controller-manager"])';

/** Where those boxes are on the screen and how large, and what they say if that is asked for. */
async function boxesOn(page: Page, selector: string, hasWords = false): Promise<string[]> {
  await untilDrawn(page);
  return page.locator(selector).evaluateAll(
    (all, hasWords) =>
      all
        .map((one) => {
          const { x, y, width, height } = one.getBoundingClientRect();
          const place = [x, y, width, height].map((length) => length.toFixed(1));
          return [one.getAttribute('data-id'), ...place, hasWords ? one.textContent : ''].join(' ');
        })
        .sort(),
    hasWords,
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

const panel = (page: Page, tab: 'terminal' | 'yaml'): Locator =>
  page.getByRole('region', { name: say(`app.tabs.${tab}`), exact: true });

async function openTerminal(page: Page): Promise<void> {
  await button(upperBar(page), say('app.tabs.terminal')).click();
  await expect(commandLine(page)).toBeFocused();
}

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
] as const) {
  const tag = width === 1280 ? [] : '@long';

  test(`at ${width} × ${height} no node moves through a failure, a rewind and an opened terminal`, { tag }, async ({
    page,
  }) => {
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

    await openTerminal(page);
    expect(await boxesOn(page, NODES)).toEqual(before);
    expect(await under(panel(page, 'terminal'), `${NODES}, ${PODS}, ${COMPONENTS}`)).toEqual([]);
    for (const [name, key, side] of [
      [say('app.resizeDock'), 'ArrowUp', 'height'],
      [say('app.resizeDockWidth'), 'ArrowRight', 'width'],
    ] as const) {
      const size = async (): Promise<number> => (await panel(page, 'terminal').boundingBox())![side];
      const usual = await size();
      await page.getByRole('separator', { name }).press(key);
      await expect.poll(size).toBeGreaterThan(usual);
    }
    expect(await boxesOn(page, NODES)).toEqual(before);

    await node(page, 'kind-worker3').press('Enter');
    await button(selectionMenu(page), say('free-play.details')).click();
    await expect(page.getByRole('complementary', { name: say('app.inspector') })).toBeVisible();
    expect(await boxesOn(page, NODES)).toEqual(before);
  });

  test(`at ${width} × ${height} the terminal and the editor move none of three tiers`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openThreeTiers(page, '&paused');
    await expect(page.locator(PODS)).toHaveCount(6);
    const all = `${NODES}, ${PODS}, ${COMPONENTS}`;
    const before = await boxesOn(page, all, true);

    await openTerminal(page);
    await commandLine(page).fill('kubectl get pods');
    await commandLine(page).press('Enter');
    await expect(terminalOutput(page)).toContainText(/web-\S+ +1\/1/);
    const rows = page.locator('.xterm-rows > div');
    await expect(rows.filter({ hasText: /NAME.*AGE/ })).toBeInViewport();
    await expect(rows.filter({ hasText: 'Running' })).toHaveCount(6);
    await expect(page.locator('[data-wide]')).toHaveAttribute('data-wide', 'false');
    expect(await boxesOn(page, all, true)).toEqual(before);
    expect(await under(panel(page, 'terminal'), all)).toEqual([]);

    const placeOfTabs = () => page.getByRole('tablist', { name: say('app.panels') }).boundingBox();
    const tabs = await placeOfTabs();
    await togglePanel(page, 'yaml');
    await expect(manifestEditor(page).locator('.cm-line').nth(15)).toBeInViewport();
    expect(await boxesOn(page, all, true)).toEqual(before);
    expect(await under(panel(page, 'yaml'), `${NODES}, ${PODS}`)).toEqual([]);
    expect(await placeOfTabs()).toEqual(tabs);

    await manifestEditor(page).press('Control+Enter');
    await expect(applySummary(page)).toBeInViewport();
    await expect.poll(() => under(panel(page, 'yaml'), all)).toEqual([]);
    expect(await placeOfTabs()).toEqual(tabs);
    await manifestEditor(page).press('Enter');
    await expect(manifestEditor(page).locator('.cm-line').nth(15)).toBeInViewport();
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
  await object(page, 'ReplicaSet', 'api-').click();
  await expect(selectionMenu(page)).toHaveAccessibleName(/ReplicaSet api-/);

  await plug(page, 'kind-worker2').press('Enter');
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
  await button(lowerBar(page), say('commands.undo')).click();
  await expect(button(page, like('timeline.back'))).toBeInViewport({ ratio: 1 });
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
  await button(upperBar(page), say('app.tabs.terminal')).click();
  const edge = page.getByRole('separator', { name: say('app.resizeDock') });
  await edge.focus();
  await expect(page.locator('[data-prompt]')).toHaveCount(0);
  release();
  await expect(page.locator('[data-prompt]')).toBeAttached();
  await expect(edge).toBeFocused();
});
