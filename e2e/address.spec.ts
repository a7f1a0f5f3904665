import { expect, test } from '@playwright/test';
import { apiServer, button, node } from './locators.ts';
import { like, say } from './words.ts';

test('an address that asks for the impossible is answered in words, until they are closed', async ({ page }) => {
  await page.goto('index.html?workers=1001&seed=abc&paused');
  const allowed = say('address.whole', { least: 0, most: 1000 });
  const notice = page.getByRole('status').filter({ hasText: like('address.notUsed') });
  await expect(notice).toContainText(like('address.notUsed', { given: 'workers=1001', name: 'workers', allowed }));
  await expect(notice).toContainText(like('address.notUsed', { given: 'seed=abc' }));
  await expect(node(page, 'kind-worker3', 'Ready')).toBeVisible();
  await button(notice, say('app.close')).click();
  await expect(notice).toBeHidden();
});

test('so it is in an embed, and the other half of a comparison leads to the page', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('embed.html?scenario=nope');
  const notUsed = like('address.notUsed', { given: 'scenario=nope', inForce: 'deploy' });
  await expect(page.getByRole('status').filter({ hasText: notUsed })).toBeVisible();
  await page.goto('compare.html?seed=1');
  await page.getByRole('link', { name: say('compare.open') }).click();
  await expect(apiServer(page)).toBeVisible();
});
