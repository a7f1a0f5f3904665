import { expect, test } from '@playwright/test';
import { findings } from './findings.ts';
import { button, deployWeb } from './free-play.ts';

test('a drill shows rows as they finish, can be cancelled, and opens the run of a row', async ({ page }) => {
  const drill = page.getByRole('dialog', { name: 'Drill' });
  const open = () => page.getByRole('button', { name: 'Drill', exact: true }).click();
  // The worker never gets the last of the eight failures, so the drill cannot end before it is cancelled.
  await page.addInitScript(`
    const post = Worker.prototype.postMessage;
    let failures = 0;
    Worker.prototype.postMessage = function (message, ...rest) {
      const isFailure = message.query?.call === 'drill' && message.query.with.call === 'play';
      if (!isFailure || ++failures < 8) post.call(this, message, ...rest);
    };`);
  await page.goto('index.html');
  await deployWeb(page);

  await open();
  const failures = drill.getByRole('row', { name: /^\d node failures/ });
  await expect(failures).toContainText('until Kubernetes notices', { timeout: 90_000 });
  await drill.getByRole('button', { name: 'Cancel' }).click();
  await expect(drill.getByRole('heading', { name: /^Cancelled after \d of 8 failures/ })).toBeVisible();
  await expect(drill.getByText('because the cluster has no zones')).toBeVisible();
  await expect(drill.getByRole('definition').getByText('Some requests are lost').first()).toBeVisible();
  await expect(drill.getByRole('term').getByRole('img', { name: 'Not finished' }).last()).toBeVisible();
  expect(await findings(page, 'dialog')).toEqual([]);

  await failures.getByRole('button', { name: 'Show them' }).click();
  await drill.getByRole('button', { name: 'Watch: kind-worker loses power' }).click();
  await expect(page.getByText('No power').first()).toBeVisible();
  await open();
  await expect(failures).toBeVisible();
  await button(page, 'Return to your cluster').click();
  await expect(drill).toBeHidden();
});

test('a drill runs on three small nodes in one click', async ({ page }) => {
  const drill = page.getByRole('dialog', { name: 'Drill' });
  await page.goto('index.html');
  await deployWeb(page);
  await page.getByRole('button', { name: 'Drill', exact: true }).click();
  await drill.getByRole('button', { name: 'Drill on 3 nodes of 2 CPUs and 4 GiB' }).click({ timeout: 60_000 });
  await expect(drill.getByText('Played on 3 nodes of 2 CPUs and 4 GiB.')).toBeVisible({ timeout: 60_000 });
  await expect(drill.getByRole('row', { name: /^web \d replica/ })).toBeVisible();
});
