import { expect, test } from '@playwright/test';
import { toPayload } from '../src/worker/payload.ts';
import { findings } from './findings.ts';

test('a cluster beyond the limit is refused, and a large one can be cancelled', async ({ page }) => {
  await page.goto('index.html?paused&seed=1');
  await page.getByRole('button', { name: 'Orrery' }).click();
  await page.getByRole('menuitem', { name: 'Large cluster with zones…' }).click();
  await page.getByLabel('Worker nodes').fill('1001');
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByText('At most 1000.')).toBeVisible();
  await page.getByLabel('Worker nodes').fill('1000');
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByRole('progressbar', { name: 'Starting 1,000 nodes…' })).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('progressbar')).toBeHidden();
  await page.getByRole('button', { name: 'Pull the plug of kind-worker3' }).click();
  await expect(page.getByRole('button', { name: /^Node kind-worker3, No power/ })).toBeVisible();
});

const runOf = (workers: number): string =>
  JSON.stringify({
    format: 'orrery-run',
    version: 2,
    name: 'big',
    options: { workers },
    inputs: [],
    until: { at: 0, after: 0 },
  });
const TOO_MANY = /at most 1000 workers, and this cluster has 1001/;

test('an address and a run file are refused beyond the limit, and can be cancelled within it', async ({ page }) => {
  const cancel = page.getByRole('button', { name: 'Cancel' });
  const worker = page.getByRole('button', { name: 'Pull the plug of kind-worker3' });
  const open = async (workers: number): Promise<void> => {
    await page.getByRole('button', { name: 'Orrery' }).click();
    const choosing = page.waitForEvent('filechooser');
    await page.getByRole('menuitem', { name: 'Open a run…' }).click();
    await (await choosing).setFiles({
      name: 'big.json',
      mimeType: 'application/json',
      buffer: Buffer.from(runOf(workers)),
    });
  };
  await page.goto('index.html?workers=1001');
  await expect(page.getByText(/workers=1001.* to 1,?000/)).toBeVisible();
  await page.goto('index.html?workers=1000&pods=20000');
  await expect(page.getByRole('heading', { name: 'A large cluster' })).toBeVisible();
  await cancel.click();
  await expect(worker).toBeVisible();
  await open(1001);
  await expect(page.getByRole('alert').filter({ hasText: TOO_MANY })).toBeVisible();
  await open(1000);
  await expect(page.getByRole('progressbar')).toBeVisible();
  await cancel.click();
  await expect(cancel).toBeHidden();
  await worker.click();
  await expect(page.getByRole('button', { name: /^Node kind-worker3, No power/ })).toBeVisible();
  await expect(page.getByText(/big/)).toBeHidden();
});

test('an embed refuses a run beyond the limit, and shows the progress of a large one until it is cancelled', async ({
  page,
}) => {
  const play = page.getByRole('button', { name: 'Play' });
  await page.goto(`embed.html#run=${await toPayload(runOf(1001), 'run')}`);
  await play.click();
  await expect(page.getByRole('alert')).toContainText(TOO_MANY);
  await page.goto(`embed.html?seed=1#run=${await toPayload(runOf(1000), 'run')}`);
  await play.click();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(play).toBeVisible();
  await expect(page.getByRole('progressbar')).toBeHidden();
});

test('the lens follows the pointer; the keyboard reaches a node of a fleet, looks inside it, and cuts the power of a zone', async ({
  page,
}) => {
  await page.goto('index.html?paused&seed=1&workers=54&zones=3&pods=54');
  const zone = page.getByRole('listbox', { name: /^Nodes of zone-b/ });
  await zone.hover({ position: { x: 4, y: 4 }, timeout: 60_000 });
  await expect(page.locator('[data-stage] text').getByText('kind-worker2', { exact: true }).last()).toBeVisible();
  await page.getByRole('button', { name: 'Cut the power of zone-b' }).hover();
  await expect(page.getByRole('button', { name: 'Look inside kind-worker2' })).toBeVisible();
  await zone.press('ArrowRight');
  await expect(zone.getByRole('option')).toHaveAccessibleName(/^Node kind-worker5, Ready, zone zone-b/);
  await expect(page.getByRole('button', { name: 'Look inside kind-worker5' })).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(zone.getByRole('option', { selected: true })).toBeAttached();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-view="node/kind-worker5"]')).toContainText(/looks after|kubelet/);
  await expect(page.locator('[data-part="node/kind-worker5"]')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-view="machines"] :focus')).toHaveCount(1);
  await expect(zone.getByRole('option')).toHaveAccessibleName(/^Node kind-worker5,/);
  await page.getByRole('button', { name: 'Cut the power of zone-b' }).press('Enter');
  await expect(page.getByRole('button', { name: /^zone-b, 18 nodes, No power/ })).toBeVisible();
  const restore = page.getByRole('button', { name: 'Restore the power of zone-b' });
  await expect(restore).toHaveAttribute('tabindex', '0');
  await restore.press('Enter');
  await expect(page.getByRole('button', { name: /^zone-b, 18 nodes, All Ready/ })).toBeVisible();
});

test('a slow double click opens the tile that was clicked first, although the details have moved it', async ({
  page,
}) => {
  await page.goto('index.html?paused&seed=1&workers=54&zones=3&pods=54');
  await page.getByRole('listbox', { name: /^Nodes of zone-c/ }).click({ position: { x: 4, y: 4 }, timeout: 60_000 });
  await expect(page.getByRole('heading', { name: 'kind-worker3' })).toBeVisible();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(page.locator('[data-view="node/kind-worker3"]')).toBeVisible();
  await page.getByRole('navigation').getByRole('button').first().click();
  await expect(page.getByRole('listbox', { name: /^Nodes of zone-c/ })).toBeVisible();
});
