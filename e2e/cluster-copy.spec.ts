import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { CRASHING, deployment, listOf, node, statefulSet } from '../src/own-app/import/cluster/test-dumps.ts';
import { chooseInMainMenu } from './acts.ts';
import { kept } from './free-play.ts';
import { say } from './words.ts';

test(
  'a dump opens as its cluster, which outlives a reload and is shared only after a warning',
  { tag: '@long' },
  async ({ page }, info) => {
    const file = info.outputPath('dump.json');
    const apps = [...deployment({ name: 'mail', on: [0], status: CRASHING }), ...statefulSet({ name: 'db', on: [1] })];
    writeFileSync(file, JSON.stringify(listOf([node(0), node(1), ...apps])));
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.goto('index.html?seed=1');
    await page.getByRole('button', { name: say('app.tabs.yaml') }).click();
    const choosing = page.waitForEvent('filechooser');
    await button(say('editor.open')).click();
    await (await choosing).setFiles(file);
    await expect(page.getByRole('dialog')).toContainText(say('dump.summary', { nodes: 2, zones: 2, pods: 2 }));
    await expect(page.getByRole('dialog')).toContainText('shop/mail-7d4b9c-p0 (0/1 CrashLoopBackOff)');
    await button(say('dump.open')).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    await kept(page, 'node-1');
    await page.reload();
    await expect(page.locator('[data-part$="/node-1"]').first()).toBeVisible();

    const warning = page.waitForEvent('dialog').then(async (dialog) => {
      await dialog.dismiss();
      return dialog.message();
    });
    await chooseInMainMenu(page, say('commands.copy-link'));
    expect(await warning).toBe(say('runs.shareCopy'));
    await expect(page.getByText(say('runs.keptPrivate')).first()).toBeVisible();
  },
);
