import { expect, test } from '@playwright/test';
import { add } from './acts.ts';
import { menuItem } from './bars.ts';
import { findings } from './findings.ts';
import { button, object } from './locators.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a Deployment and its Service are created without typing a manifest', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  const dialog = page.getByRole('dialog', { name: say('create.title') });
  const apply = async (): Promise<void> => {
    await button(dialog, say('create.apply')).click();
    await expect(button(page, say('free-play.hurry'))).toBeVisible();
    await advance(page, 30);
  };
  await add(page, say('free-play.add.image'));
  await dialog.getByLabel(say('create.name')).fill('My Shop');
  await expect(dialog).toContainText(like('create.badName'));
  await expect(button(dialog, say('create.apply'))).toBeDisabled();
  await dialog.getByLabel(say('create.name')).fill('shop');
  await expect(dialog.getByRole('textbox', { name: say('create.manifest') })).toHaveValue(
    /kind: Deployment[\s\S]*replicas: 3/,
  );
  await expect(dialog).toContainText('kubectl apply -f shop.yaml');
  expect(await findings(page, 'dialog')).toEqual([]);
  await apply();
  await expect(
    object(page, 'Deployment', 'shop,', say('scene.summary.ready', { actual: 3, desired: 3 })),
  ).toBeVisible();

  await object(page, 'Deployment', 'shop,').click({ button: 'right' });
  await menuItem(page, say('free-play.changes.expose')).click();
  await advance(page, 30);
  const rules = like('map.rules.label', { node: 'kind-worker3', service: 'shop', lines: /([^,]*10\.244[\d.]+,?){3}$/ });
  await expect(button(page, rules)).toBeVisible();
  await button(page, say('scene.users.send')).click();
  const users = button(page, like('scene.users.call', { whom: 'Service shop' }));
  await expect(users).toBeVisible();
  await advance(page, 10);
  await expect(users.and(button(page, say('scene.users.share', { percent: 100 })))).toBeVisible();
});
