import { expect, type Page, test } from '@playwright/test';
import { togglePanel } from './bars.ts';
import { button } from './locators.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

async function askForAddress(page: Page): Promise<void> {
  await button(page, say('scene.cloud.ask')).click();
  await expect(page.locator('[data-part="users"]')).toHaveAccessibleName(/web/);
  await advance(page, 180);
}

test('a Service gets a public address, users come in by it, and the rules count them', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('index.html?profile=cloud&proxy=nftables&seed=1&paused');
  await askForAddress(page);
  await expect(
    button(page, pattern`^${say('scene.balancer.title')}, .*${say('scene.cloud.healthy', { healthy: 3, all: 3 })}`),
  ).toBeVisible();
  const users = page.locator('.react-flow__node[data-id="users"]');
  await expect(users).toContainText(say('map.users.served', { percent: 100 }));

  await togglePanel(page, 'rules');
  const rules = page.getByRole('region', { name: say('rules.views.service') });
  await expect(rules).toContainText('198.51.100.10:80');
  await expect(rules).toContainText(like('rules.soFar', { count: /[1-9][\d,]*/ }));
  await page.getByRole('combobox', { name: say('rules.view'), exact: true }).selectOption('difference');
  await expect(page.getByText(like('rules.same'))).toBeVisible();
});

test('a pending address leads to the answer of the cloud', async ({ page }) => {
  const select = (part: string) => page.locator(`[data-part="${part}"]`).press('Enter');
  await page.goto('index.html?profile=cloud&seed=1&paused');
  await select('cloud@cloud');
  await button(page, say('cluster/faults.cloud-quota.title')).click();
  await askForAddress(page);
  await expect(page.getByText(say('cloud.lastRefusal'))).toBeVisible();
  await select('Service/default/web');
  await expect(page.getByRole('heading', { name: say('cloud.whyPending') })).toBeVisible();
  await expect(page.getByRole('complementary', { name: say('app.inspector') })).toContainText(
    like('cluster/facts.cloud-refused', { error: /QuotaExceeded.*/ }),
  );
});
