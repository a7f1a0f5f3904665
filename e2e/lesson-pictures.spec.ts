import { expect, type Locator, type Page, test } from '@playwright/test';
import { openTab } from './keys.ts';
import { builtIn, hintText, stopAt, taskText } from './lesson-text.ts';
import { openTask, picture } from './stops.ts';
import { say } from './words.ts';

const part = (page: Page, id: string): Locator => picture(page).locator(`[data-part="${id}"]`).last();
const onward = (page: Page): Locator => page.getByRole('button', { name: say('lesson.goOn'), exact: true });
const smallestType = (page: Page): Promise<number> =>
  picture(page)
    .locator('.react-flow__node text')
    .evaluateAll((texts) => Math.min(...texts.map((one) => Number.parseFloat(getComputedStyle(one).fontSize))));

/** Drags a handle to the left, and lets go when it says that it is at that value. */
async function dragLeftTo(page: Page, handle: Locator, value: RegExp): Promise<void> {
  await handle.hover();
  const { x = 0, y = 0, width = 0, height = 0 } = (await handle.boundingBox()) ?? {};
  await page.mouse.down();
  for (let at = x + width / 2; at > 0 && !value.test((await handle.getAttribute('aria-valuetext')) ?? ''); at -= 8)
    await page.mouse.move(at, y + height / 2);
  await page.mouse.up();
}

test('a task is done by dragging in the picture, after a try that falls short', async ({ page }) => {
  await page.goto('learn/resources.html#2');
  const handle = picture(page).getByRole('slider');
  await expect(picture(page).locator('[data-ringed]')).toHaveCount(1);
  await dragLeftTo(page, handle, /^1(?![.\d])/);
  await expect(page.getByRole('main')).toContainText(hintText(stopAt(builtIn('resources'), 2), 1, 1));
  await expect(onward(page)).toBeDisabled();
  await dragLeftTo(page, handle, /^(0\.|\d+m)/);
  await expect(openTask(page, 2)).toBeVisible();
  await openTab(page, say('tasks.terminal'));
  await expect(page.getByRole('log')).toContainText('kubectl set resources');
});

test.describe('on a phone', { tag: '@long' }, () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a task is done by tapping a picture that can be read', async ({ page }) => {
    const stop = stopAt(builtIn('deployments'), 2);
    await page.goto('learn/deployments.html#2');
    await expect(page.getByRole('heading', { name: taskText(stop, 1) })).toBeInViewport();
    const more = part(page, 'scale-up/Deployment/default/shop');
    await expect(more).toBeInViewport({ ratio: 1 });
    await expect.poll(() => smallestType(page)).toBeGreaterThanOrEqual(14);
    for (const replicas of [2, 3, 4, 5]) {
      await more.tap();
      await expect(page.locator('[role=log]')).toContainText(`--replicas=${replicas}`);
      await expect(picture(page)).toContainText(String(replicas));
    }
    await expect(page.getByRole('heading', { name: taskText(stop, 2) })).toBeInViewport();
    // The stop does not allow deleting a pod, so a tap only offers to describe it.
    await picture(page).locator('[data-part^="Pod/"]').first().tap();
    await page.getByRole('button', { name: `${say('tasks.run')}: kubectl describe pod` }).tap();
    await expect(page.getByRole('log')).toContainText('kubectl describe pod');
    await expect(page.getByRole('log')).not.toContainText('kubectl delete');
  });
});
