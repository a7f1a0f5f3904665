import { expect, test } from '@playwright/test';
import { toPayload } from '../src/runs/file/payload.ts';
import { chooseInMainMenu } from './acts.ts';
import { findings } from './findings.ts';
import { button, node, plug } from './locators.ts';
import { like, pattern, say } from './words.ts';

test('a cluster beyond the limit is refused, and a large one can be cancelled', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?paused&seed=1');
  await chooseInMainMenu(page, say('commands.large-cluster'));
  await page.getByLabel(say('app/new-cluster.workers')).fill('1001');
  await page.getByRole('button', { name: say('app/new-cluster.create'), exact: true }).click();
  await expect(page.getByText(say('app/new-cluster.wrong.atMost', { most: 1000 }))).toBeVisible();
  await page.getByLabel(say('app/new-cluster.workers')).fill('1000');
  await page.getByRole('button', { name: say('app/new-cluster.create'), exact: true }).click();
  await expect(page.getByRole('progressbar', { name: say('app.progress.nodes', { all: 1000 }) })).toBeVisible();
  await button(page, say('app.cancel')).click();
  await expect(page.getByRole('progressbar')).toBeHidden();
  await plug(page, 'kind-worker3').click();
  await expect(node(page, 'kind-worker3', say('scene.node.noPower'))).toBeVisible();
});

const runOf = (workers: number): string =>
  JSON.stringify({
    format: 'orrery-run',
    version: 2,
    name: 'big',
    options: { seed: 1, workers },
    inputs: [],
    until: { at: 0, after: 0 },
  });
const TOO_MANY = /at most 1000 workers, and this cluster has 1001/;

test('an address and a run file are refused beyond the limit, and can be cancelled within it', {
  tag: '@long',
}, async ({ page }) => {
  const cancel = button(page, say('app.cancel'));
  const worker = plug(page, 'kind-worker3');
  const open = async (workers: number): Promise<void> => {
    const choosing = page.waitForEvent('filechooser');
    await chooseInMainMenu(page, say('commands.open-run'));
    await (await choosing).setFiles({
      name: 'big.json',
      mimeType: 'application/json',
      buffer: Buffer.from(runOf(workers)),
    });
  };
  await page.goto('index.html?seed=1&workers=1001');
  const allowed = say('address.whole', { least: 0, most: 1000 });
  await expect(page.getByText(like('address.notUsed', { given: 'workers=1001', allowed }))).toBeVisible();
  await page.goto('index.html?seed=1&workers=1000&pods=20000');
  await cancel.click();
  await expect(worker).toBeVisible();
  await open(1001);
  await expect(page.getByRole('alert').filter({ hasText: TOO_MANY })).toBeVisible();
  await open(1000);
  await expect(page.getByRole('progressbar')).toBeVisible();
  await cancel.click();
  await expect(cancel).toBeHidden();
  await worker.click();
  await expect(node(page, 'kind-worker3', say('scene.node.noPower'))).toBeVisible();
  await expect(page.getByText(/big/)).toBeHidden();
});

test('an embed refuses a run beyond the limit, and shows the progress of a large one until it is cancelled', {
  tag: '@long',
}, async ({ page }) => {
  const play = button(page, say('embed.play'));
  await page.goto(`embed.html#run=${await toPayload(runOf(1001), 'run')}`);
  await play.click();
  await expect(page.getByRole('alert')).toContainText(TOO_MANY);
  await page.goto(`embed.html?seed=1#run=${await toPayload(runOf(1000), 'run')}`);
  await play.click();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await button(page, say('embed.cancel')).click();
  await expect(play).toBeVisible();
  await expect(page.getByRole('progressbar')).toBeHidden();
});

test('the lens follows the pointer; the keyboard reaches a node of a fleet, looks inside it, and cuts the power of a zone', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('index.html?paused&seed=1&workers=54&zones=3&pods=54');
  const zone = page.getByRole('listbox', { name: say('fleet.zone.tiles', { name: 'zone-b' }) });
  await zone.hover({ position: { x: 4, y: 4 }, timeout: 60_000 });
  await expect(page.locator('[data-stage] text').getByText('kind-worker2', { exact: true }).last()).toBeVisible();
  await button(page, say('fleet.plug.cutOf', { zone: 'zone-b' })).hover();
  await expect(button(page, say('fleet.lens.insideOf', { node: 'kind-worker2' }))).toBeVisible();
  await zone.press('ArrowRight');
  const fifth = say('scene.node.label', { name: 'kind-worker5' });
  await expect(zone.getByRole('option')).toHaveAccessibleName(
    pattern`^${fifth}, Ready, ${say('scene.node.zone', { zone: 'zone-b' })}`,
  );
  await expect(button(page, say('fleet.lens.insideOf', { node: 'kind-worker5' }))).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(zone.getByRole('option', { selected: true })).toBeAttached();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-view="node/kind-worker5"]')).toContainText(
    pattern`${say('ideas/pod.node.jobs.kubelet')}|kubelet`,
  );
  await expect(page.locator('[data-part="node/kind-worker5"]')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-view="machines"] :focus')).toHaveCount(1);
  await expect(zone.getByRole('option')).toHaveAccessibleName(pattern`^${fifth},`);
  await button(page, say('fleet.plug.cutOf', { zone: 'zone-b' })).press('Enter');
  const label = say('fleet.zone.label', { name: 'zone-b', count: 18 });
  await expect(button(page, `${label}, ${say('scene.node.noPower')}`)).toBeVisible();
  const restore = button(page, say('fleet.plug.restoreOf', { zone: 'zone-b' }));
  await expect(restore).toHaveAttribute('tabindex', '0');
  await restore.press('Enter');
  await expect(button(page, `${label}, ${say('fleet.zone.allReady')}`)).toBeVisible();
});

test('a slow double click opens the tile that was clicked first, although the details have moved it', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('index.html?paused&seed=1&workers=54&zones=3&pods=54');
  await page
    .getByRole('listbox', { name: say('fleet.zone.tiles', { name: 'zone-c' }) })
    .click({ position: { x: 4, y: 4 }, timeout: 60_000 });
  await expect(page.getByRole('heading', { name: 'kind-worker3' })).toBeVisible();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(page.locator('[data-view="node/kind-worker3"]')).toBeVisible();
  await page.getByRole('navigation').getByRole('button').first().click();
  await expect(page.getByRole('listbox', { name: say('fleet.zone.tiles', { name: 'zone-c' }) })).toBeVisible();
});

test('a click on the tile of a folded node opens its column', async ({ page }) => {
  await page.goto('index.html?paused&seed=1&workers=12');
  const folded = page.getByRole('listbox', { name: say('map.node.folded', { count: 9 }) });
  await expect(plug(page, 'kind-worker4')).toBeHidden();
  await folded.click({ position: { x: 8, y: 8 } });
  await expect(plug(page, 'kind-worker4')).toBeVisible();
  expect(await findings(page)).toEqual([]);
});
