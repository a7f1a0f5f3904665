import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { menuItem, upperBar } from './bars.ts';
import { button, object } from './locators.ts';
import { isShortened } from './shortened.ts';
import { someHost } from './some-host.ts';
import { say } from './words.ts';

const SLOW = { timeout: 60_000 };
const FIGURE = `manifest: ./shop.yaml
interactive: true
button: { label: Add, run: kubectl run extra --image=nginx }`;

test.use({ serviceWorkers: 'allow' });

test('a figure with a lean copy plays, exports and opens in Orrery, which offers only what is there', {
  tag: '@shortened',
}, async ({ page, context }) => {
  test.slow();
  const folder = test.info().outputPath('site');
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/shop.yaml`, readFileSync('src/figures/gallery/shop.yaml'));
  writeFileSync(
    `${folder}/index.html`,
    `<!doctype html><link rel="icon" href="data:,"><pre class="orrery">${FIGURE}</pre>`,
  );
  execFileSync(process.execPath, ['bin/kube-orrery.mjs', 'figures', folder, '--lean']);
  const host = await someHost('/docs/', { folder });
  try {
    await page.goto(host.url);
    await button(page, 'Add').click(SLOW);
    await expect(button(page, say('figures.controls.deletePod', { name: 'extra' }))).toBeVisible(SLOW);
    await button(page, say('figure-player.more')).press('Enter');
    const saving = page.waitForEvent('download', SLOW);
    await menuItem(page, say('figure-player.svg')).click();
    expect(readFileSync(await (await saving).path(), 'utf8')).toContain('<svg');
    await button(page, say('figure-player.more')).press('Enter');
    const opening = context.waitForEvent('page');
    await page.locator('a[role=menuitem][href]').click();
    const orrery = await opening;
    await expect(object(orrery, 'Pod', 'extra').first()).toBeVisible(SLOW);
    await button(upperBar(orrery), say('site.product')).click();
    await expect(menuItem(orrery, say('site.pages.learn'))).toBeVisible();
    await expect(orrery.getByRole('menu')).not.toContainText(say('site.pages.manual'));
    await expect(upperBar(orrery).getByRole('option')).toHaveText(['EN']);
    expect(host.missing).toEqual([]);
    if (isShortened()) return;
    await menuItem(orrery, say('site.keepOffline')).click();
    await expect(orrery.getByText(say('offline.ready'))).toBeVisible(SLOW);
    await orrery.goto(`${host.url}orrery/learn/first-pod.html#1`);
    await expect(orrery.getByLabel(say('terminal.input'))).toBeVisible(SLOW);
    expect(host.missing).toEqual([]);
  } finally {
    host.close();
  }
});
