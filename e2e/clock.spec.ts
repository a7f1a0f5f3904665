import { expect, test } from '@playwright/test';
import { clockButton, goForward, lowerBar } from './bars.ts';
import { openTerminal } from './dock.ts';
import { typeLine, webService } from './free-play.ts';
import { button, node, openCluster, plug, service, terminalOutput } from './locators.ts';
import { isShortened } from './shortened.ts';
import { say } from './words.ts';

test('a reader who never skips gets every result, goes forward and undoes', { tag: '@shortened' }, async ({ page }) => {
  await openCluster(page, 'seed=1');
  await button(page, say('free-play.deploy')).click();
  await openTerminal(page);
  await typeLine(page, 'kubectl scale deployment web --replicas=4; kubectl rollout status deployment web');
  await expect(terminalOutput(page)).toContainText('successfully rolled out');
  await typeLine(page, 'kubectl get deployment web');
  await expect(terminalOutput(page)).toContainText('4/4');
  await expect(service(page, 'web', 4)).toBeVisible();

  await typeLine(page, 'undo');
  await expect(terminalOutput(page)).toContainText('Undone: kubectl scale deployment web --replicas=4');
  await expect(webService(page)).toBeVisible();

  if (isShortened()) return;
  await plug(page, 'kind-worker2').click();
  await goForward(page, say('story-controls.byMinutes', { minutes: 5 }));
  await expect(clockButton(page)).toContainText(/[56]:\d\d/);
  await button(lowerBar(page), say('commands.undo')).click();
  await expect(clockButton(page)).toContainText(/0:\d\d/);
  await expect(node(page, 'kind-worker2', 'Ready')).toBeVisible();
});
