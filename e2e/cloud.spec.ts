import { expect, test } from '@playwright/test';

test('a Service gets a public address, users come in by it, and the rules count them', async ({ page }) => {
  await page.goto('index.html?profile=cloud&proxy=nftables&speed=10');
  await page.getByRole('button', { name: 'Ask for a public address' }).click();
  await expect(page.getByRole('button', { name: /^Load balancer, .*3 of 3 nodes healthy/ })).toBeVisible();
  const users = page.locator('.react-flow__node[data-id="users"]');
  await expect(users).toContainText('100%');

  await page.getByText('Rules', { exact: true }).click();
  const rules = page.getByRole('region', { name: 'By Service' });
  await expect(rules).toContainText('198.51.100.10:80');
  await expect(rules).toContainText(/[1-9]\d* so far/);
  await page.getByRole('combobox', { name: 'View', exact: true }).selectOption('difference');
  await expect(page.getByText('have the same rules for every Service')).toBeVisible();
});

test('a pending address leads to the answer of the cloud', async ({ page }) => {
  const select = (part: string) => page.locator(`[data-part="${part}"]`).press('Enter');
  await page.goto('index.html?profile=cloud&speed=10');
  await select('cloud@cloud');
  await page.getByRole('button', { name: 'Use up the cloud’s quota' }).click();
  await page.getByRole('button', { name: 'Ask for a public address' }).click();
  await expect(page.getByText('Last refusal')).toBeVisible();
  await select('Service/default/web');
  await expect(page.getByRole('heading', { name: 'Why is it still pending?' })).toBeVisible();
  await expect(page.getByRole('complementary', { name: 'Details' })).toContainText(
    /The cloud answers .* with an error: “QuotaExceeded/,
  );
});
