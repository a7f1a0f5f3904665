import { expect, test } from '@playwright/test';
import { cutPower } from './acts.ts';
import { findings } from './findings.ts';
import { button, node } from './locators.ts';
import { advance } from './time.ts';
import { say } from './words.ts';

test('what works now is quiet, opens by keyboard, and says what has stopped', async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  const summary = button(page, say('health.allWell'));
  await summary.focus();
  await page.keyboard.press('Enter');
  const panel = page.getByRole('region', { name: say('health.title') });
  await expect(panel.getByRole('listitem')).toHaveCount(9);
  await expect(panel).toContainText(say('cluster/facts.writes-work'));
  expect(await findings(page, 'aside')).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(panel).toBeHidden();
  await expect(summary).toBeFocused();
  await cutPower(page, 'kind-control-plane');
  await expect(node(page, 'kind-control-plane', say('scene.node.noPower'))).toBeVisible();
  await advance(page, 30);
  await button(page, say('cluster/health.writes.stopped')).press('Enter');
  await expect(panel).toContainText(say('cluster/facts.writes-down', { because: 'no_server' }));
});
