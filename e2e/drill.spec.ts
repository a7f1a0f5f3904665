import { expect, test } from '@playwright/test';
import { chooseInMainMenu } from './acts.ts';
import { findings } from './findings.ts';
import { deployWeb } from './free-play.ts';
import { button } from './locators.ts';
import { like, say } from './words.ts';

test('a drill shows rows as they finish, can be cancelled, and opens the run of a row', { tag: '@long' }, async ({
  page,
}) => {
  const drill = page.getByRole('dialog', { name: say('drill-page.title') });
  const open = () => chooseInMainMenu(page, say('commands.drill'));
  // The worker never gets the last of the eight failures, so the drill cannot end before it is cancelled.
  await page.addInitScript(`
    const post = Worker.prototype.postMessage;
    let failures = 0;
    Worker.prototype.postMessage = function (message, ...rest) {
      const isFailure = message.query?.service === 'drill' && message.query.name === 'play';
      if (!isFailure || ++failures < 8) post.call(this, message, ...rest);
    };`);
  await page.goto('index.html');
  await deployWeb(page);

  await open();
  const failure = say('drill.failure.node', { name: 'kind-worker' });
  const failures = drill.getByRole('row', { name: failure });
  const showRows = () => drill.getByText(say('drill.rows'), { exact: true }).click({ timeout: 60_000 });
  await showRows();
  await expect(failures).toContainText(say('drill.why.unnoticed', { names: 'web' }), {
    timeout: 90_000,
  });
  await drill.getByRole('button', { name: say('drill-page.cancel') }).click();
  await expect(
    drill.getByRole('heading', { name: like('drill-page.cancelled', { done: /\d/, all: 8 }) }),
  ).toBeVisible();
  await button(drill, say('drill-page.chooseNodes')).click();
  await expect(drill.getByText(say('drill.assumptions.zones', { count: 0 }))).toBeVisible();

  await expect(
    drill
      .getByRole('term')
      .getByRole('img', { name: say('drill-page.tones.pending') })
      .last(),
  ).toBeVisible();
  expect(await findings(page, 'dialog')).toEqual([]);

  await button(drill, say('drill-page.watchOf', { failure })).click();
  await expect(page.getByText(say('scene.node.noPower')).first()).toBeVisible();
  await open();
  await showRows();
  await expect(failures).toBeVisible();
  await button(page, say('drill-page.restore')).click();
  await expect(drill).toBeHidden();
});

test('a drill runs on three small nodes in one click, and a finding is marked on the map', async ({ page }) => {
  const drill = page.getByRole('dialog', { name: say('drill-page.title') });
  await page.goto('index.html');
  await deployWeb(page);
  await chooseInMainMenu(page, say('commands.drill'));
  const size = say('drill.fit.size', { cpus: 2, gibs: 4 });
  await button(drill, say('drill-page.resize', { nodes: 3, size })).click({ timeout: 60_000 });
  await expect(drill.getByText(say('drill-page.nodes', { nodes: 3, size, isInCloud: 'false' }))).toBeVisible({
    timeout: 60_000,
  });
  await expect(drill.getByRole('heading', { name: say('drill.sources.read') })).toBeVisible();

  await button(drill, say('drill-page.showOnMap')).first().click({ timeout: 90_000 });
  const outline = page.locator('[data-view="map"] [data-outlined="Deployment/default/web"]');
  await expect(outline).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(outline).toBeHidden();
});
