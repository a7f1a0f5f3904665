import { expect, type Page, test } from '@playwright/test';

const bar = (page: Page) => page.getByRole('banner');

async function open(page: Page, address = 'index.html?seed=1'): Promise<void> {
  await page.goto(address);
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
}

test('at first, most of the window is the diagram', async ({ page }) => {
  await page.setViewportSize({ width: 1600, height: 1000 });
  await open(page);
  const box = await page.locator('[data-stage]').boundingBox();
  expect(((box?.width ?? 0) * (box?.height ?? 0)) / (1600 * 1000)).toBeGreaterThan(0.7);
  // What has nothing to say is not there.
  await expect(page.getByRole('complementary', { name: 'Details' })).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'YAML' })).toHaveAttribute('aria-expanded', 'false');
});

for (const [width, height] of [
  [1920, 1080],
  [2560, 1440],
] as const) {
  test(`at ${width} × ${height} only panels scroll, never the page`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page);
    await page.keyboard.press('y');
    await page.getByRole('button', { name: /^Node kind-worker2,/ }).click();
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
}

test('a word of the trade is explained by pointer, keyboard and tap', async ({ page }) => {
  await page.goto('index.html?lesson=api-server');
  const word = page.getByRole('complementary').getByRole('button', { name: 'API server', exact: true });
  const explanation = page.getByRole('tooltip');
  await word.hover();
  await expect(explanation).toContainText('The front end of the control plane.');
  await page.mouse.move(5, 400);
  await expect(explanation).toBeHidden();
  await word.focus();
  await page.keyboard.press('Enter');
  await expect(word).toHaveAccessibleDescription(/^API server/);
  await page.keyboard.press('Escape');
  await expect(explanation).toBeHidden();
  await word.click();
  await expect(explanation).toBeVisible();
});

test('one controller tells about itself, and leads to all of them', async ({ page }) => {
  await open(page);
  await page.getByRole('button', { name: /^Controller manager,/ }).click();
  await page.getByRole('button', { name: 'ReplicaSet', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'ReplicaSet controller' })).toBeVisible();
  await page.getByRole('button', { name: 'All controllers' }).click();
  await expect(page.getByRole('heading', { name: 'Controller manager' })).toBeVisible();
});

test('what a button does can be read as a command', async ({ page }) => {
  await open(page);
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await page.getByRole('button', { name: 'Skip to the result' }).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
  await page.keyboard.press('o');
  await page.getByRole('button', { name: 'Deployment (3)' }).click();
  await page.getByRole('button', { name: 'web', exact: true }).click();
  const details = page.getByRole('complementary', { name: 'Details' });
  await details.getByRole('spinbutton', { name: 'Replicas' }).fill('2');
  await expect(details.getByText('kubectl scale deployment/web --replicas=2')).toBeVisible();
  await details.getByRole('button', { name: 'Scale', exact: true }).click();
  await details.getByRole('textbox', { name: 'Image of nginx' }).fill('nginx:1.28');
  await details.getByRole('button', { name: 'Set image', exact: true }).click();
  await expect(details.getByText('kubectl rollout undo deployment/web')).toBeVisible();
  await expect(details.getByText('back to nginx:1.27')).toBeVisible();
});
