import { expect, type Page, test } from '@playwright/test';
import { deployAndPause } from './acts.ts';
import { kept } from './free-play.ts';
import { node, openCluster, plug, service } from './locators.ts';
import { advance } from './time.ts';
import { say } from './words.ts';

/** The addresses to which the iptables rules of kind-worker send the connections for the Service web. */
async function targetsInRules(page: Page): Promise<string[]> {
  const rules = await page.getByRole('region', { name: say('rules.views.text') }).innerText();
  const targets = rules.matchAll(/-A KUBE-SEP-.*default\/web.* -j DNAT --to-destination ([\d.]+):80/g);
  return [...targets].map(([, address]) => address ?? '').sort();
}

test('an app is deployed and loses a node: its endpoint and its rule go, a new pod comes, and a reload keeps the run', {
  tag: '@quick',
}, async ({ page }) => {
  await openCluster(page);
  await deployAndPause(page);
  await page.keyboard.press('r');
  await page.getByRole('combobox', { name: say('rules.node'), exact: true }).selectOption('kind-worker');
  await page
    .getByRole('combobox', { name: say('rules.view'), exact: true })
    .selectOption({ label: say('rules.views.text') });
  await expect.poll(() => targetsInRules(page)).toHaveLength(3);
  const before = await targetsInRules(page);

  await plug(page, 'kind-worker2').click();
  const state = `${say('scene.node.noPower')}, ${say('scene.node.apiSays', { status: 'Ready' })}`;
  await expect(node(page, 'kind-worker2', state)).toBeVisible();
  // The control plane has not noticed yet, so the dead pod still gets its share.
  await advance(page, 20);
  await expect(service(page, 'web', 3)).toBeVisible();
  expect(await targetsInRules(page)).toEqual(before);

  await advance(page, 60);
  await expect(service(page, 'web', 2, 3)).toBeVisible();
  await expect.poll(() => targetsInRules(page)).toHaveLength(2);
  const survivors = await targetsInRules(page);
  expect(before).toEqual(expect.arrayContaining(survivors));

  // The pod tolerates an unreachable node for five minutes.
  await advance(page, 330);
  await expect.poll(() => targetsInRules(page)).toHaveLength(3);
  const after = await targetsInRules(page);
  expect(after.filter((address) => before.includes(address))).toEqual(survivors);

  await kept(page, 'node-power-off');
  await page.reload();
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
  await expect(service(page, 'web')).toBeVisible();
});
