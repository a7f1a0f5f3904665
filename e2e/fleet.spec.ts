import { expect, test } from '@playwright/test';
import { findings } from './findings.ts';

test('a cluster beyond the limit is refused, and a large one can be cancelled', async ({ page }) => {
  await page.goto('index.html?paused&seed=1');
  await page.getByRole('button', { name: 'Orrery' }).click();
  await page.getByRole('menuitem', { name: 'Large cluster with zones…' }).click();
  await page.getByLabel('Worker nodes').fill('1001');
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByText('At most 1000.')).toBeVisible();
  await page.getByLabel('Worker nodes').fill('1000');
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByRole('progressbar', { name: 'Starting 1,000 nodes…' })).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('progressbar')).toBeHidden();
  await page.getByRole('button', { name: 'Pull the plug of kind-worker3' }).click();
  await expect(page.getByRole('button', { name: /^Node kind-worker3, No power/ })).toBeVisible();
});

test('the keyboard reaches a node of a fleet, looks inside it, and cuts the power of a zone', async ({ page }) => {
  await page.goto('index.html?paused&seed=1&workers=54&zones=3&pods=54');
  const zone = page.getByRole('listbox', { name: /^Nodes of zone-b/ });
  await zone.press('ArrowRight', { timeout: 60_000 });
  await expect(zone.getByRole('option')).toHaveAccessibleName(/^Node kind-worker5, Ready, zone zone-b/);
  await expect(page.getByRole('button', { name: 'Look inside kind-worker5' })).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(zone.getByRole('option', { selected: true })).toBeAttached();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-view="node/kind-worker5"]')).toContainText(/looks after|kubelet/);
  await page.getByRole('navigation').getByRole('button').first().click();
  await page.getByRole('button', { name: 'Cut the power of zone-b' }).press('Enter');
  await expect(page.getByRole('button', { name: /^zone-b, 18 nodes, No power/ })).toBeVisible();
  await page.getByRole('button', { name: 'Restore the power of zone-b' }).press('Enter');
  await expect(page.getByRole('button', { name: /^zone-b, 18 nodes, All Ready/ })).toBeVisible();
});
