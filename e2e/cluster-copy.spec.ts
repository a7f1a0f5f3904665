import { writeFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import {
  CRASHING,
  deployment,
  largeCluster,
  listOf,
  node,
  statefulSet,
} from '../src/own-app/import/cluster/test-dumps.ts';
import { chooseForNode, chooseInShareMenu, cutPower } from './acts.ts';
import { togglePanel } from './bars.ts';
import { kept } from './free-play.ts';
import { node as nodeOnMap } from './locators.ts';
import { skipAhead } from './time.ts';
import { pattern, say } from './words.ts';

async function chooseDump(page: Page, objects: readonly object[]): Promise<void> {
  const file = test.info().outputPath('dump.json');
  writeFileSync(file, JSON.stringify(listOf(objects)));
  await page.goto('index.html?seed=1');
  await togglePanel(page, 'editor');
  await page.getByRole('button', { name: say('editor.openAny') }).click();
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: say('editor.open'), exact: true }).click();
  await (await choosing).setFiles(file);
}

async function openCopy(page: Page): Promise<void> {
  await page.getByRole('button', { name: say('dump.open'), exact: true }).click();
  // Starting thousands of pods takes long on a busy machine.
  await expect(page.getByRole('dialog')).toBeHidden({ timeout: test.info().timeout });
}

async function declineToShare(page: Page, item: string): Promise<void> {
  const warning = page.waitForEvent('dialog').then(async (dialog) => {
    await dialog.dismiss();
    return dialog.message();
  });
  await chooseInShareMenu(page, item);
  expect(await warning).toBe(say('share.shareCopy'));
}

const drawn = (page: Page, name: string): Locator => page.locator(`[data-part$="/${name}"]`).first();

test('a dump opens as its cluster, which outlives a reload and is shared only after a warning', {
  tag: '@long',
}, async ({ page }) => {
  const apps = [...deployment({ name: 'mail', on: [0], status: CRASHING }), ...statefulSet({ name: 'db', on: [1] })];
  await chooseDump(page, [node(0), node(1), ...apps]);
  await expect(page.getByRole('dialog')).toContainText(say('dump.summary', { nodes: 2, zones: 2, pods: 2 }));
  await expect(page.getByRole('dialog')).toContainText('shop/mail-7d4b9c-p0 (0/1 CrashLoopBackOff)');
  await openCopy(page);
  await kept(page, 'node-1');
  await page.reload();
  await expect(drawn(page, 'node-1')).toBeVisible();

  await declineToShare(page, say('commands.copy-link'));
  await expect(page.getByText(say('share.keptPrivate')).first()).toBeVisible();
  // Only a run in which something has happened can be embedded.
  await cutPower(page, 'node-1');
  await declineToShare(page, say('commands.copy-embed'));
});

test('a copy can be drained and lose a zone on the map', async ({ page }) => {
  await chooseDump(page, [...[0, 1, 2, 4].map((one) => node(one)), ...deployment({ name: 'web', on: [0, 1] })]);
  await openCopy(page);
  await expect(drawn(page, 'web-7d4b9c-p0')).toBeVisible();
  await nodeOnMap(page, 'node-0').click();
  await page.getByRole('button', { name: pattern`^${say('inspector/offers.drain')}\b` }).click();
  await skipAhead(page, 60);
  await expect(drawn(page, 'web-7d4b9c-p0')).toBeHidden();
  await expect(drawn(page, 'web-7d4b9c-p1')).toBeVisible();

  await chooseForNode(page, 'node-1', say('commands.zone-off'));
  await skipAhead(page, 60);
  await nodeOnMap(page, 'node-4').click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: say('commands.power-on') })).toBeVisible();
});

test('a dump of 100 nodes and 3,000 pods opens', { tag: '@long' }, async ({ page }) => {
  test.slow();
  await chooseDump(page, largeCluster(100));
  await openCopy(page);
  await expect(page.getByText('west-a').first()).toBeVisible();
});
