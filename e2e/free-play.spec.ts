import { readFile } from 'node:fs/promises';
import { expect, type Locator, type Page, test } from '@playwright/test';

import { addPart, chooseInShareMenu } from './acts.ts';
import { chooseUnderMore, clockButton, lowerBar, nextStep, selectionMenu, upperBar } from './bars.ts';

import { untilDrawn } from './drawn.ts';
import { findings } from './findings.ts';
import { kept } from './free-play.ts';
import { button, node, object, plug, service } from './locators.ts';
import { clustersOfTab } from './stored-clusters.ts';
import { textBelow } from './text-size.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

test.use({ storageState: { cookies: [], origins: [] }, contextOptions: { reducedMotion: 'reduce' } });

const part = (page: Page, id: string): Locator => page.locator(`[data-part="${id}"]`);
const details = (page: Page): Locator => page.getByRole('complementary', { name: say('app.inspector') });
const served = (page: Page, percent: number): Locator => button(page, say('scene.users.share', { percent }));
const ready = (page: Page, name: string, count: number): Locator =>
  object(page, 'Deployment', `${name},`, say('scene.summary.ready', { actual: count, desired: count }));

/** Waits until the act has reached the engine, and lets its consequences pass. */
async function finish(page: Page, seconds = 30): Promise<void> {
  await expect(nextStep(page)).toBeVisible();
  await advance(page, seconds);
  await expect(nextStep(page)).toBeHidden();
  await untilDrawn(page);
}

async function openShop(page: Page, options = ''): Promise<void> {
  await page.goto(`index.html?shop&paused${options}`);
  await expect(served(page, 100)).toBeVisible();
}

test('three connected tiers with users take twelve clicks and drags, and Ctrl-Z undoes a drag whole', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('index.html?view=map&layers=traffic&paused');
  const tiers = { web: 'Deployment/default/web', api: 'Deployment/default/api', db: 'StatefulSet/default/db' };
  for (const thing of Object.keys(tiers)) {
    await addPart(page, thing);
    await finish(page);
  }
  for (const [from, to] of [
    ['users', tiers.web],
    [tiers.api, tiers.db],
  ] as const) {
    await part(page, from).dragTo(part(page, to));
    await finish(page, 60);
  }
  await part(page, tiers.web).dragTo(part(page, tiers.api));
  await expect(upperBar(page)).toContainText(
    'kubectl expose deployment/api --port=80 && kubectl set env deployment/web',
  );
  await finish(page, 60);
  await expect(served(page, 100)).toBeVisible();
  await expect(service(page, 'api', 2)).toBeVisible();
  await expect(part(page, tiers.api)).toHaveAccessibleName(like('map.row.calls', { services: 'db' }));
  expect(await textBelow(page, 13)).toEqual([]);

  await page.keyboard.press('Control+z');
  await expect(service(page, 'api')).toBeHidden();
  await expect(part(page, tiers.web)).not.toHaveAccessibleName(like('map.row.calls'));
  await expect(service(page, 'web', 3)).toBeVisible();
});

test('a broken version is named at rest and repaired, and the map keeps its room', { tag: '@long' }, async ({
  page,
}) => {
  await openShop(page);
  await ready(page, 'shop', 3).click();
  await expect(details(page)).toBeHidden();
  expect(await findings(page)).toEqual([]);
  await button(selectionMenu(page), say('free-play.changes.broken')).click();
  await expect(upperBar(page)).toContainText('kubectl set image deployment/shop shop=orrery/shop:no-such-tag');
  await advance(page, 700);
  await expect(page.getByText(/orrery\/shop:no-such-tag/).last()).toBeVisible();
  await object(page, 'Deployment', 'shop,').click();
  await expect(selectionMenu(page)).toBeVisible();
  await expect(button(selectionMenu(page), say('inspector/offers.undo'))).toBeHidden();
  await page.keyboard.press('Escape');
  await button(lowerBar(page), say('health.rollBack')).click();
  await finish(page);
  await ready(page, 'shop', 3).click();
  await expect(button(selectionMenu(page), say('free-play.changes.broken'))).toBeVisible();
  await chooseUnderMore(page, say('free-play.why'));
  await expect(details(page).getByRole('heading', { name: say('inspector.why') })).toBeInViewport();

  const download = page.waitForEvent('download');
  await chooseInShareMenu(page, say('commands.download-yaml'));
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(
    /kind: Deployment[\s\S]*image: orrery\/shop:1\.0/,
  );
});

test('Back leads one step out, and neither a close-up nor an act moves the clock', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/index.html');
  await openShop(page);
  await page.keyboard.press('Control+k');
  await page.getByLabel(say('search.label')).fill(say('ideas/questions.titles.autoscaling'));
  await page.keyboard.press('Enter');
  await expect(button(page, like('ideas/stage.watchAt'))).toBeVisible();
  await expect(clockButton(page)).not.toContainText('×');
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(page).toHaveURL(/view=idea\/autoscaling/);
  await page.goBack();
  await expect(page).toHaveURL(/view=map/);
  await plug(page, 'kind-worker2').click();
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
  await expect(page.getByRole('button', { name: say('app.play'), exact: true })).toBeVisible();
  // The page may be left before the call returns.
  await page.evaluate(() => history.back()).catch(({ message }) => expect(message).toContain('context was destroyed'));
  await expect(page).toHaveURL(/learn/);
});

test('at a fixed speed the bar says what Kubernetes waits for, and skips there', { tag: '@long' }, async ({ page }) => {
  const skip = async (wait: 'silent' | 'eviction'): Promise<void> => {
    const label = like(`free-play.waits.${wait}`, { node: 'worker2' });
    // While there is something to repair, the suggestion is only in the menu.
    await expect(lowerBar(page).getByText(label)).toBeAttached();
    await button(lowerBar(page), say('free-play.suggestions')).click();
    await page.getByRole('menuitem', { name: label }).click();
  };
  await openShop(page, '&speed=1');
  await plug(page, 'kind-worker2').click();
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
  await advance(page, 15);
  await skip('silent');
  await expect(service(page, 'shop', 2, 3)).toBeVisible();
  await advance(page, 10);
  await skip('eviction');
  await advance(page, 15);
  await expect(ready(page, 'shop', 3)).toBeVisible();
});

test('on a phone three taps connect, and a refusal stands where it was tried', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openShop(page, '&layers=traffic');
  await addPart(page, 'api');
  await finish(page);
  for (const isAgain of [false, true]) {
    await page.keyboard.press('Escape');
    await ready(page, 'shop', 3).click();
    await button(page, say('map.connect.workload', { name: 'shop' }))
      .first()
      .click();
    await ready(page, 'api', 2).press('Enter');
    if (!isAgain) await finish(page, 60);
  }
  await expect(service(page, 'api', 2)).toBeVisible();
  await expect(page.getByRole('alert')).toContainText(
    say('free-play.connect.callsAlready', { from: 'shop', to: 'api' }),
  );
  expect(await textBelow(page, 13)).toEqual([]);

  await ready(page, 'api', 2).press('Enter');
  await expect(selectionMenu(page)).toBeInViewport({ ratio: 0.99 });
  await button(selectionMenu(page), say('free-play.changes.broken')).click();
  await expect(page.locator('[data-command]')).toContainText('kubectl set image deployment/api');
});

test('after Learn the home page has the shop, also after a reload', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/index.html');
  await page.waitForFunction(() => localStorage.getItem('orrery.progress'));
  await page.goto('./');
  await expect(service(page, 'shop')).toBeVisible();
  await page.reload();
  await button(lowerBar(page), like('free-play.suggest.powerOff')).click();
  await kept(page, 'node-power-off');
  const [stored = ''] = await page.evaluate(clustersOfTab);
  const acts = JSON.parse(stored).moment.inputs.map(({ input }: { input: { act: string } }) => input.act);
  expect(acts).toEqual(['apply', 'ask', 'inject']);
});
