import { expect, test } from '@playwright/test';
import { findings } from './findings.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a Deployment and its Service are created without typing a manifest', async ({ page }) => {
  await page.goto('index.html?speed=10');
  const create = page.getByRole('button', { name: 'Create…' });
  const dialog = page.getByRole('dialog', { name: 'Create' });
  await create.click();
  await dialog.getByLabel('Name').fill('My Shop');
  await expect(dialog).toContainText('lower-case letters');
  await expect(dialog.getByRole('button', { name: 'Apply' })).toBeDisabled();
  await dialog.getByLabel('Name').fill('shop');
  await expect(dialog.getByRole('textbox', { name: 'Manifest' })).toHaveValue(/kind: Deployment[\s\S]*replicas: 3/);
  await expect(dialog).toContainText('kubectl apply -f shop.yaml');
  expect(await findings(page, 'dialog')).toEqual([]);
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('button', { name: 'Deployment shop, 3 of 3 ready' })).toBeVisible();

  await create.click();
  await dialog.getByRole('tab', { name: 'Service' }).click();
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('button', { name: /^kube-proxy on kind-worker3\..* shop, 3 endpoints/ })).toBeVisible();
  await page.getByRole('button', { name: 'Send requests' }).click();
  await expect(page.getByRole('button', { name: /^Users: They call Service shop.*100%/ })).toBeVisible();
});
