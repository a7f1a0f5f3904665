import { expect, test } from '@playwright/test';
import { add } from './acts.ts';
import { menuItem, nextStep } from './bars.ts';
import { findings } from './findings.ts';
import { button, object } from './locators.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a small app is built by clicking alone, and Undo takes back a whole form', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('index.html?seed=1&paused');
  const dialog = page.getByRole('dialog');
  const name = dialog.getByLabel(say('create.name'));
  const open = async (thing: string): Promise<void> => {
    await add(page, say(`free-play.add.things.${thing}`));
    await expect(name).toBeFocused();
  };
  const finish = async (): Promise<void> => {
    await expect(nextStep(page)).toBeVisible();
    await advance(page, 30);
  };
  const create = async (): Promise<void> => {
    await page.keyboard.press('Enter');
    await expect(dialog).toBeHidden();
    await finish();
  };
  await open('web');
  await page.keyboard.type('shop');
  await create();

  await open('cronJob');
  await page.keyboard.type('shop');
  await page.keyboard.press('Enter');
  await expect(name).toHaveAccessibleDescription(say('create.taken', { kind: 'Deployment', name: 'shop' }));
  await name.fill('check');
  await dialog.getByLabel(say('create.schedule')).fill('@daily');
  await create();

  await open('ingress');
  await expect(dialog).toContainText(say('create.installs'));
  await create();
  await button(page, say('free-play.traffic.sendTo', { name: 'shop' })).click();
  await expect(page.getByText('http://kind-control-plane/').first()).toBeVisible();
  await finish();
  await expect(button(page, say('scene.users.share', { percent: 100 }))).toBeVisible();

  const cronJob = object(page, 'CronJob', 'check');
  await cronJob.dragTo(object(page, 'Deployment', 'shop,'));
  await expect(page.getByText(say('free-play.connect.fromNextRun'))).toBeVisible();
  await advance(page, 5);
  await cronJob.click({ button: 'right' });
  await menuItem(page, say('free-play.changes.runNow')).click();
  await finish();
  await expect(button(page, /check-manual/).first()).toBeVisible();

  await object(page, 'Deployment', 'shop,').click();
  await open('secret');
  await expect(dialog).toContainText('kubectl set env deployment/shop -c shop --from=secret/shop-secret');
  expect(await findings(page, 'dialog')).toEqual([]);
  await create();
  await expect(button(page, /shop-secret/).first()).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(button(page, /shop-secret/)).toHaveCount(0);
});

test('a Deployment and its Service are created without typing a manifest', async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  const dialog = page.getByRole('dialog');
  const apply = async (): Promise<void> => {
    await button(dialog, say('create.create')).click();
    await expect(nextStep(page)).toBeVisible();
    await advance(page, 30);
  };
  await add(page, say('free-play.add.things.image'));
  await dialog.getByLabel(say('create.name')).fill('My Shop');
  await expect(dialog).toContainText(like('create.badName'));
  await dialog.getByLabel(say('create.name')).fill('shop');
  await expect(dialog).toContainText('kubectl create deployment shop --image=nginx:1.27 --replicas=3 --port=80');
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
