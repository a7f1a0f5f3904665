import { expect, type Page, test } from '@playwright/test';
import { deployAndPause } from './acts.ts';
import { chooseInShowMenu, menuItem, openShowMenu } from './bars.ts';
import { kept } from './free-play.ts';
import { apiServer, button, node, openCluster, service } from './locators.ts';
import { like, pattern, say } from './words.ts';

async function expectLayer(page: Page, name: string, checked: boolean): Promise<void> {
  await openShowMenu(page);
  await expect(menuItem(page, say(`diagram.layers.${name}`))).toBeChecked({ checked });
  await page.keyboard.press('Escape');
}

test('the map has a table, prints a node’s rules, and keeps its layers through a close-up and a reload', {
  tag: '@long',
}, async ({ page }) => {
  await openCluster(page);
  await deployAndPause(page);
  const row = page.getByRole('table', { name: say('map.table.caption') }).getByRole('row', { name: /^Deployment web/ });
  await expect(row.getByRole('cell', { name: pattern`^web-.*: ${say('scene.pod.ready')}` })).toHaveCount(3);

  await chooseInShowMenu(page, say('diagram.layers.components'));
  await expect(apiServer(page)).toBeHidden();
  await expect(page).toHaveURL(/layers=traffic,rules/);
  await node(page, 'kind-worker').dblclick();
  await kept(page, '"view":"node/kind-worker"');
  await button(page, say('diagram.goOut')).click();
  await expectLayer(page, 'components', false);
  await kept(page, '"view":"machines"');
  await page.reload();
  await expect(service(page, 'web', 3)).toBeVisible();
  await expect(apiServer(page)).toBeHidden();

  await button(page, like('map.rules.label', { node: 'kind-worker2' })).press('Enter');
  await expect(page.getByRole('combobox', { name: say('rules.node'), exact: true })).toHaveValue('kind-worker2');
  await expect(page.getByRole('region', { name: say('rules.views.text') })).toContainText(/default\/web.* -j DNAT/);
});

test('the map has the control plane before any story, and a long one scrolls under its nodes', async ({ page }) => {
  await page.goto('index.html?view=map');
  await expectLayer(page, 'components', true);
  await expect(apiServer(page)).toBeVisible();

  await page.setViewportSize({ width: 1280, height: 340 });
  await page.goto('index.html?view=map&layers=traffic&paused&seed=2');
  await button(page, like('map.unfold')).click();
  const last = page.locator('[data-part="Service/default/kubernetes"]');
  await expect(last).toBeAttached();
  await expect(last).not.toBeInViewport();
  await page.mouse.wheel(0, 2_000);
  await expect(last).toBeInViewport();
  await expect(node(page, 'kind-worker')).toBeInViewport({ ratio: 1 });
});
