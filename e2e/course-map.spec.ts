import { expect, test } from '@playwright/test';
import { findings } from './findings.ts';
import { button, press, run } from './keys.ts';
import { ONWARD, untilTaskIsDone, waitUntil } from './stops.ts';
import { say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

test('the first pod fills its outline, and the next stop shows it from close up', async ({ page }) => {
  const outline = page.locator('[data-id="target/Pod/default/shop"]');
  const stage = page.locator('[data-view]');
  await page.goto('learn/first-pod.html#1');
  await expect(outline).toBeVisible();
  await run(page, 'kubectl run shop --image=orrery/shop:1.0');
  await expect(page.locator('[data-id="Pod/default/shop"]')).toBeVisible();
  await expect(outline).toHaveCount(0);
  await untilTaskIsDone(page, 0);
  await press(page, ONWARD);
  await expect(stage).toHaveAttribute('data-view', /^idea\/pod/);
});

test('a fix that does not last is not praised, and can be rewound', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/friday-release.html?seed=1#1');
  await run(page, "kubectl set image $(kubectl get pods -o name | head -1) '*=nginx:1.27'");
  const rewind = button(page, say('attempt.rewind'));
  await waitUntil(page, () => rewind.isVisible());
  await expect(page.locator('[data-id^="target/"]')).toHaveCount(0);
  await expect(button(page, say('lesson.cause.show'))).toHaveCount(0);
  expect(await findings(page)).toEqual([]);
  await rewind.click();
  await expect(rewind).toHaveCount(0);
});

test('a picture that the reader has emptied offers to start the stop again', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/kubelet.html?seed=1#2');
  await page.locator('[data-digit="2"]').click();
  await page.locator('[data-id^="crash/"]').first().waitFor();
  await run(page, 'kubectl delete pods -l app=shop');
  const again = page.locator('[data-view]').getByRole('button', { name: say('tasks.again') });
  await waitUntil(page, () => again.isVisible());
  await again.click();
  await expect(page.locator('[data-id^="crash/"]').first()).toBeVisible();
});
