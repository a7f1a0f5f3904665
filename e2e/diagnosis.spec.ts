import { deflateRawSync } from 'node:zlib';
import { expect, type Page, test } from '@playwright/test';
import { appManifest } from '../src/testing/scenes/random-apps.ts';
import { deployAndPause, play } from './acts.ts';
import { lowerBar, upperBar } from './bars.ts';
import { findings } from './findings.ts';
import { button, readyPod } from './locators.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

/** Users call web, web calls api, and api calls db, whose Service has a mistyped selector. */
async function openBrokenShop(page: Page): Promise<void> {
  const text = appManifest([{ name: 'web', service: 'NodePort' }, { name: 'api' }, { name: 'db' }]);
  const ref = { kind: 'Service', namespace: 'default', name: 'db' };
  const patch = { spec: { selector: { app: 'bd' } } };
  const inputs = [
    { at: 1_000, after: 0, input: { act: 'apply', text } },
    { at: 20_000, after: 0, input: { act: 'ask', users: { to: 'Service/default/web', followsCalls: true } } },
    { at: 25_000, after: 0, input: { act: 'patch', ref, type: 'merge', patch, line: 'kubectl edit service db' } },
  ];
  const run = { format: 'orrery-run', version: 2, options: { seed: 1 }, inputs, until: { at: 40_000, after: 0 } };
  await page.goto(`index.html?view=map#run=${deflateRawSync(JSON.stringify(run)).toString('base64url')}`);
}

test('the page names a cause two calls away, says that it stays, and repairs it', { tag: '@long' }, async ({
  page,
}) => {
  await openBrokenShop(page);
  const cause = like('cluster/causes.change-of-field', { field: 'spec.selector.app', from: 'db', to: 'bd' });
  const health = button(upperBar(page), say('health.requestsFail', { app: 'web' }));
  await expect(health).toBeVisible();
  await play(page);
  await expect(lowerBar(page)).toContainText(cause);
  await health.click();
  const panel = page.getByRole('region', { name: say('health.title') });
  await expect(panel).toContainText(like('cluster/causes.outlook', { heals: 'never' }));
  await expect(panel).toContainText('kubectl set selector service/db app=db');
  expect(await findings(page, 'aside')).toEqual([]);
  await button(panel, cause).click();
  const details = page.getByRole('complementary', { name: say('app.inspector') });
  await expect(details).toContainText(cause);
  await button(details, say('health.repair')).click();
  await expect(details).not.toContainText(cause);
  await advance(page, 20);
  await expect(button(upperBar(page), say('health.allWell'))).toBeVisible();
});

test('the bar has two lines for a finding, and Repair beside it on every screen', { tag: '@long' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openBrokenShop(page);
  const repair = button(page, pattern`^${say('health.repair')}$`);
  await expect(repair).toHaveCount(1);
  const finding = lowerBar(page).locator('[data-sentence] > p[title]');
  await expect(finding).toContainText('kubectl edit');
  const lines = await finding.evaluate((one) => one.scrollHeight / Number.parseFloat(getComputedStyle(one).lineHeight));
  expect(Math.round(lines)).toBeLessThanOrEqual(2);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(button(lowerBar(page), say('health.repair'))).toBeInViewport({ ratio: 1 });
  await repair.click();
  await advance(page, 20);
  await expect(button(upperBar(page), say('health.allWell'))).toBeVisible();
});

test('"Why?" of a healthy pod begins with why its node won', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await deployAndPause(page);
  await readyPod(page, 'web-').first().click();
  const section = page
    .locator('section')
    .filter({ has: page.getByRole('heading', { name: say('inspector.whyThisNode') }) });
  await expect(section.last()).toContainText(
    new RegExp(`${like('inspector.won.tie').source}|${like('inspector.won.best').source}`),
  );
});
