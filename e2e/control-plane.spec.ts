import { expect, test } from '@playwright/test';

test('inside the control plane, the picture says why a request was forbidden', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: /^API server, running/ }).dblclick({ position: { x: 20, y: 12 } });
  const stage = page.locator('.react-flow');
  await expect(stage.getByText('Mutating admission')).toBeVisible();

  await page.getByRole('button', { name: /^kubectl, on your computer/ }).click();
  await page.getByLabel('Command line').fill('kubectl delete pod web --as=mallory');
  await page.getByLabel('Command line').press('Enter');
  await expect(stage.getByText('403 Forbidden')).toBeVisible();
  await expect(stage.getByText('verbs: [delete]')).toBeVisible();

  await page.goto('index.html?seed=1&view=control-plane/controllers');
  await page.getByRole('button', { name: 'Show the ReplicaSet controller' }).click();
  await expect(stage.getByText('ReplicaSet controller')).toBeVisible();
  await expect(stage.getByText('pods that it owns')).toBeVisible();
  const breadcrumb = page.getByRole('navigation', { name: 'Where you are' });
  await breadcrumb.getByRole('button', { name: 'Control plane' }).click();
  await expect(stage.getByText('Mutating admission')).toBeVisible();
  await breadcrumb.getByRole('button', { name: /^Go out/ }).click();
  await expect(stage.getByText('Mutating admission')).toBeHidden();
  await expect(page.getByRole('button', { name: /^Node kind-worker, Ready/ })).toBeAttached();
});
