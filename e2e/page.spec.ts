import { expect, type Page, test } from '@playwright/test';
import { skipToResult } from './bars.ts';
import { button, node, openCluster, service } from './locators.ts';
import { pattern, say } from './words.ts';

const bar = (page: Page) => page.getByRole('banner');

test('at first, most of the window is the diagram', async ({ page }) => {
  await page.setViewportSize({ width: 1600, height: 1000 });
  await openCluster(page);
  const box = await page.locator('[data-stage]').boundingBox();
  expect(((box?.width ?? 0) * (box?.height ?? 0)) / (1600 * 1000)).toBeGreaterThan(0.7);
  // What has nothing to say is not there.
  await expect(page.getByRole('complementary', { name: say('app.inspector') })).toHaveCount(0);
  await expect(page.getByRole('tablist', { name: say('dock.label') })).toHaveCount(0);
});

test('in a large window only panels scroll, never the page', { tag: '@long' }, async ({ page }) => {
  const [width, height] = [1920, 1080];
  await page.setViewportSize({ width, height });
  await openCluster(page);
  await page.keyboard.press('y');
  await node(page, 'kind-worker2').click();
  await expect(page.getByRole('heading', { name: 'kind-worker2' })).toBeVisible();
  for (const [x, y] of [
    [100, 500],
    [width / 2, 500],
    [width - 100, 500],
    [width / 2, height - 100],
  ] as const) {
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, 4000);
  }
  // Further than its end it would take the page along.
  await page.keyboard.press('Escape');
  const scrolled = await page.evaluate(() => {
    const { scrollHeight, scrollWidth, scrollTop } = document.documentElement;
    return {
      more: scrollHeight - innerHeight,
      wide: scrollWidth - innerWidth,
      by: scrollTop + document.body.scrollTop,
    };
  });
  expect(scrolled).toEqual({ more: 0, wide: 0, by: 0 });
  await expect(bar(page)).toBeInViewport({ ratio: 1 });
});

test('a word of the trade is explained by pointer, keyboard and tap', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?lesson=api-server');
  const word = page.getByRole('complementary').getByRole('button', { name: say('components.apiserver'), exact: true });
  const explanation = page.getByRole('tooltip');
  await word.hover();
  await expect(explanation).toContainText(say('cluster/glossary.API server.text'));
  await page.mouse.move(5, 400);
  await expect(explanation).toBeHidden();
  await word.focus();
  await page.keyboard.press('Enter');
  await expect(word).toHaveAccessibleDescription(pattern`^${say('components.apiserver')}`);
  await page.keyboard.press('Escape');
  await expect(explanation).toBeHidden();
  await word.click();
  await expect(explanation).toBeVisible();
});

test('one controller tells about itself, and leads to all of them', { tag: '@long' }, async ({ page }) => {
  await openCluster(page);
  await button(page, pattern`^${say('scene.controllers.title')},`).click();
  await page.getByRole('button', { name: 'ReplicaSet', exact: true }).click();
  await expect(
    page.getByRole('heading', { name: say('inspector.controllerNamed', { name: 'ReplicaSet' }) }),
  ).toBeVisible();
  await button(page, say('inspector.allControllers')).click();
  await expect(page.getByRole('heading', { name: say('components.controller-manager') })).toBeVisible();
});

test('what a button does can be read as a command', { tag: '@long' }, async ({ page }) => {
  await openCluster(page, 'seed=1');
  await button(page, say('free-play.deploy')).click();
  await skipToResult(page);
  await expect(service(page, 'web', 3)).toBeVisible();
  await page.keyboard.press('o');
  await button(page, 'Deployment (3)').click();
  await page.getByRole('button', { name: 'web', exact: true }).click();
  const details = page.getByRole('complementary', { name: say('app.inspector') });
  await details.getByRole('spinbutton', { name: say('inspector/offers.copies') }).fill('2');
  await expect(details.getByText('kubectl scale deployment/web --replicas=2')).toBeVisible();
  await details.getByRole('button', { name: say('inspector/offers.scale'), exact: true }).click();
  await details
    .getByRole('textbox', { name: say('inspector/offers.imageOf', { container: 'nginx' }) })
    .fill('nginx:1.28');
  await details.getByRole('button', { name: say('inspector/offers.image'), exact: true }).click();
  await expect(details.getByText('kubectl rollout undo deployment/web')).toBeVisible();
  await expect(details.getByText(say('inspector/offers.goesBackTo', { image: 'nginx:1.27' }))).toBeVisible();
});
