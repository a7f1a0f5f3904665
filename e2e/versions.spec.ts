import { expect, type Page, test } from '@playwright/test';
import { typeAndAdvance } from './acts.ts';
import { openTerminal } from './dock.ts';
import { button, node, terminalOutput } from './locators.ts';
import { say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

/** While all nodes have the same version, only the selected one shows it. The cluster may still be starting. */
async function expectVersion(page: Page, version: string): Promise<void> {
  await expect(async () => {
    await node(page, 'kind-worker').click({ timeout: 2_000 });
    await expect(page.locator('[data-id="notes/node/kind-worker"]')).toContainText(version, { timeout: 2_000 });
  }).toPass({ timeout: 60_000 });
  await page.keyboard.press('Escape');
}

test('a new cluster runs 1.36, and another version is loaded once it is chosen', { tag: '@long' }, async ({
  page,
  context,
}) => {
  const fetched: string[] = [];
  context.on('request', (request) => fetched.push(request.url()));
  await page.goto('index.html?workers=1&paused');
  await expectVersion(page, 'v1.36.3');
  expect(fetched.join()).not.toContain('version-1-37');

  await page.keyboard.press('n');
  await page.getByLabel(say('app/new-cluster.version')).selectOption('1.37');
  await expect(page.getByRole('dialog')).toContainText(say('app/new-cluster.versionUnverified'));
  await button(page, say('app/new-cluster.create')).click();
  await expectVersion(page, 'v1.37.0');
  await openTerminal(page);
  await typeAndAdvance(page, 'kubectl get clustertrustbundles', 2);
  await expect(terminalOutput(page)).toContainText('No resources found');
  expect(fetched.join()).toContain('version-1-37');

  await page.reload();
  await expectVersion(page, 'v1.37.0');
});

test("the version in an address replaces a lesson's own", async ({ page }) => {
  await page.goto('index.html?lesson=idle&version=1.35');
  await expectVersion(page, 'v1.35.6');
});

test('Learn and its handouts take a version, and name the valid ones', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/index.html?lesson=idle&version=1.37');
  await expectVersion(page, 'v1.37.0');
  for (const ending of ['version=1.40', 'version=1.41#handout']) {
    await page.goto(`learn/index.html?lesson=idle&${ending}`);
    await expect(page.getByRole('alert')).toContainText('1.35, 1.36, 1.37');
  }
});
