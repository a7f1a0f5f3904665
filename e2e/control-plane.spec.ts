import { expect, test } from '@playwright/test';
import { typeAndAdvance } from './acts.ts';
import { apiServer, button, node } from './locators.ts';
import { pattern, say } from './words.ts';

test('inside the control plane, the picture says why a request was forbidden', async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  await apiServer(page).dblclick({ position: { x: 20, y: 12 } });
  const stage = page.locator('.react-flow');
  await expect(stage.getByText(say('control-plane.stages.mutating.name'))).toBeVisible();

  await button(page, pattern`^${say('scene.you.kubectl')}`).click();
  await typeAndAdvance(page, 'kubectl delete pod web --as=mallory', 1);
  await expect(stage.getByText('403 Forbidden')).toBeVisible();
  await expect(stage.getByText('verbs: [delete]')).toBeVisible();

  const controller = say('scene.controllers.named', { name: 'ReplicaSet' });
  await page.goto('index.html?seed=1&paused&view=control-plane/controllers');
  // Above the open panel the list is out of sight, and the keyboard scrolls to it.
  await button(page, say('control-plane.loop.show', { name: controller })).press('Enter');
  await expect(stage.getByText(controller)).toBeVisible();
  await expect(stage.getByText(say('control-plane.loop.of.pods'))).toBeVisible();
  const breadcrumb = page.getByRole('navigation', { name: say('diagram.breadcrumb') });
  await button(breadcrumb, say('diagram.views.control-plane')).click();
  await expect(stage.getByText(say('control-plane.stages.mutating.name'))).toBeVisible();
  await button(breadcrumb, say('diagram.goOut')).click();
  await expect(stage.getByText(say('control-plane.stages.mutating.name'))).toBeHidden();
  await expect(node(page, 'kind-worker', 'Ready')).toBeAttached();
});
