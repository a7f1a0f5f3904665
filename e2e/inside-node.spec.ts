import { expect, test } from '@playwright/test';
import { typeAndAdvance } from './acts.ts';
import { menuItem } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { button, node, object, service } from './locators.ts';
import { like, pattern, say } from './words.ts';

test('inside a node and a pod, the pictures explain the rules and a crash loop', async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  await button(page, pattern`^${say('scene.you.kubectl')}`).click();
  await typeAndAdvance(
    page,
    [
      'kubectl create deployment web --image=nginx:1.27 --replicas=3',
      'kubectl expose deployment web --port=80',
      `kubectl run broken --image=busybox:1.36 --overrides='{"spec":{"nodeName":"kind-worker"}}' -- sh -c 'echo no database; exit 3'`,
    ].join('; '),
    60,
  );

  const stage = page.locator('.react-flow');
  // New objects move the node.
  await expect(service(stage, 'web', 3)).toBeVisible();
  await expect(
    object(stage, 'Pod', 'broken,', say('scene.pod.on', { node: 'kind-worker', isLost: false })),
  ).toBeVisible();
  await untilDrawn(page);
  await node(stage, 'kind-worker').click({ button: 'right' });
  await menuItem(page, say('free-play.inside')).click();
  const rules = button(stage, like('node.filter.rule', { share: '1/3' }));
  await expect(rules).toHaveCount(3);
  await expect(rules.nth(1)).toHaveAccessibleName(like('node.filter.rule', { chance: '1/2' }));

  await object(stage, 'Pod', 'broken').dblclick();
  await expect(page.locator('[data-view="idea/pod/Pod/default/broken"]')).toBeVisible();
  await expect(stage).not.toContainText(/veth|KUBE-/);
  await button(stage, say('ideas/stage.details')).click();
  await expect(page.getByRole('navigation', { name: say('diagram.breadcrumb') })).toContainText(/kind-worker.*broken/);
  await expect(stage.getByText(`${say('node.container.log')}: no database`)).toBeVisible();
  await expect(stage.getByText(pattern`^${like('node.container.backOffLeft', { time: /\d+ s/ })}$`)).toBeVisible();

  // The pointer has come to rest on a term, whose explanation would take the first Escape.
  await page.mouse.move(0, 0);
  await expect(page.getByRole('tooltip')).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-view="node/kind-worker"]')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-view="machines"]')).toBeVisible();
});
