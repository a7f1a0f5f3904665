import { expect, test } from '@playwright/test';
import { deployAndPause, play, typeAndAdvance } from './acts.ts';
import { lowerBar } from './bars.ts';
import { openTerminal } from './dock.ts';
import { like } from './words.ts';

/** A clause begins with a capital letter only on the page. */
const clause = (name: string, values = {}): RegExp => new RegExp(like(`cluster/answers.${name}`, values).source, 'i');

test('an action ends on its answer, which stands through a command that only reads', async ({ page }) => {
  await page.goto('index.html?seed=1&view=map');
  await deployAndPause(page);
  await openTerminal(page);
  await typeAndAdvance(page, 'kubectl delete replicaset -l app=web', 20);
  await play(page);
  const answer = lowerBar(page).locator('[data-answer]');
  const recreated = clause('object-recreated', { isMirror: false, kind: 'ReplicaSet' });
  await expect(answer).toContainText(recreated, { timeout: 30_000 });
  await expect(answer).toBeInViewport({ ratio: 0.99 });
  await typeAndAdvance(page, 'kubectl get pods', 1);
  await expect(answer).toContainText(recreated);
});
