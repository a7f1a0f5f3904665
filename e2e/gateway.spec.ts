import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { applyAndAdvance, typeAndAdvance } from './acts.ts';
import { togglePanel } from './bars.ts';
import { openTerminal } from './dock.ts';
import { button, object } from './locators.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

const CANARY = readFileSync(new URL('../src/examples/gateway.yaml', import.meta.url), 'utf8');

test('one command installs Gateway API, and the Apps view shows a canary at work', async ({ page }) => {
  await page.goto('index.html?seed=1&paused&view=apps');
  await openTerminal(page);
  await typeAndAdvance(page, 'kubectl apply -f examples/install/gateway-api.yaml', 60);
  await expect(
    object(page, 'Deployment', 'gateway-controller', say('scene.summary.of', { actual: 1, desired: 1 })),
  ).toBeVisible();
  await togglePanel(page, 'editor');
  await applyAndAdvance(page, CANARY, 60);
  const diagram = page.getByRole('application', { name: say('app.diagram') });
  await expect(diagram.getByText(say('apps-view.gateway.proxy', { ready: 1, all: 1 }))).toBeVisible();
  await button(diagram, say('scene.users.send')).press('Enter');
  await expect(button(diagram, like('scene.users.call'))).toBeVisible();
  await advance(page, 30);
  await expect(diagram.locator('[data-id^="sent/"]').last()).toHaveText(/^[1-9]/);
  const share = say('apps-view.route.share', { percent: 90, service: 'shop-v1' });
  await object(diagram, 'HTTPRoute', 'shop', share).press('Enter');
  await expect(page.getByRole('table', { name: say('kinds/gateway.rules') })).toContainText('version: v2');
});

test('minikube replaces the cluster that is shown, and kind replaces that', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  await openTerminal(page);
  const diagram = page.getByRole('application', { name: say('app.diagram') });
  await typeAndAdvance(page, 'minikube start -n 2', 180);
  await expect(diagram.getByText('minikube-m02').first()).toBeVisible();
  await expect(diagram.getByText('kind-worker')).toHaveCount(0);
  await typeAndAdvance(page, 'minikube delete; kind create cluster --name shop', 180);
  await expect(diagram.getByText('shop-control-plane').first()).toBeVisible();
});
