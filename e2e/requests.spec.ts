import { expect, test } from '@playwright/test';

test('users are let in, answered, and lose what goes to a dead node; one request can be followed', async ({ page }) => {
  await page.goto('index.html');
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await page.getByRole('button', { name: 'Skip to where all is quiet' }).click();
  const users = page.locator('.react-flow__node[data-id="users"]');
  await expect(users).toContainText('100 %', { timeout: 20_000 });

  await users.getByRole('button', { name: 'Follow one' }).click();
  const inspector = page.getByRole('complementary').filter({ hasText: 'One request' });
  await expect(inspector).toContainText('One request: Answered');
  await expect(inspector).toContainText('that is Service web');

  await page.getByRole('button', { name: 'Cut its power' }).click();
  await expect(users.locator('[data-bad]')).toBeVisible({ timeout: 30_000 });
  await users.getByRole('button', { name: 'users' }).click();
  await page.getByRole('button', { name: 'Send them away' }).click();
  await expect(users).toContainText('0 requests a second');
});
