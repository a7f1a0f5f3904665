import { readFile } from 'node:fs/promises';
import { expect, type Page, test } from '@playwright/test';
import { toPayload } from '../src/runs/file/payload.ts';
import { chooseInMainMenu, chooseInShareMenu, cutPower, deployAndPause, goToStep, stepsSoFar } from './acts.ts';
import { clockButton, storyPlace } from './bars.ts';
import { findings } from './findings.ts';
import { button, node, service } from './locators.ts';
import { like, pattern, say } from './words.ts';

const playhead = (page: Page) => page.getByRole('slider', { name: say('timeline.scrubber') });
const notice = (page: Page) => page.getByRole('region', { name: say('timeline.pastLabel') });

/** A web app that runs, and time that stands still. */
async function open(page: Page): Promise<void> {
  await page.goto('index.html?seed=1');
  await deployAndPause(page);
}

/** Drags the playhead to a share of the strip. */
async function dragTo(page: Page, share: number): Promise<void> {
  const box = await playhead(page).boundingBox();
  if (box === null) throw new Error('The playhead is not on the page.');
  const y = box.y + 10;
  await page.mouse.move(box.x + box.width - 12, y);
  await page.mouse.down();
  for (const part of [0.25, 0.5, 0.75, 1])
    await page.mouse.move(box.x + box.width - 12 - part * box.width * (1 - share), y);
  await page.mouse.up();
}

async function loseWorker(page: Page): Promise<void> {
  await cutPower(page, 'kind-worker2');
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
}

test('the playhead goes back, the page shows the past, and returns', { tag: '@long' }, async ({ page }) => {
  await open(page);
  await dragTo(page, 0.01);
  await expect(notice(page)).toContainText(like('timeline.past'));
  await expect(service(page, 'web')).toHaveCount(0);
  await notice(page)
    .getByRole('button', { name: say('timeline.toNewest') })
    .click();
  await expect(notice(page)).toHaveCount(0);
  await expect(service(page, 'web', 3)).toBeVisible();

  await playhead(page).focus();
  await page.keyboard.press('Home');
  await expect(playhead(page)).toHaveAttribute(
    'aria-valuetext',
    pattern`^${like('timeline.inThePast', { at: 'T+00:00:00.000' })}$`,
  );
  await page.keyboard.press('PageUp');
  await page.keyboard.press('End');
  await expect(playhead(page)).toHaveAttribute('aria-valuetext', pattern`^${like('timeline.atNewest')}$`);
  await expect(notice(page)).toHaveCount(0);
  // One second back.
  await page.keyboard.press('ArrowDown');
  await expect(notice(page)).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test('an act in the past begins a branch; both futures stay, side by side too', { tag: '@long' }, async ({ page }) => {
  await open(page);
  await dragTo(page, 0.01);
  await expect(service(page, 'web')).toHaveCount(0);
  await loseWorker(page);
  const begun = page.getByRole('status').filter({ hasText: like('timeline.begun') });
  await expect(begun).toBeVisible();
  await button(begun, say('timeline.back')).click();
  await expect(service(page, 'web', 3)).toBeVisible();

  await clockButton(page).click();
  await page
    .getByRole('group', { name: say('timeline.branches') })
    .getByRole('menuitemradio', { name: /power off kind-worker2/ })
    .click();
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();

  await clockButton(page).click();
  await expect(page.getByRole('menuitemradio', { name: /power off kind-worker2/ })).toBeChecked();
  await page.getByRole('menuitem', { name: say('commands.history') }).click();
  const dialog = page.getByRole('dialog', { name: say('app/history.history') });
  await dialog.getByRole('textbox', { name: /power off/ }).fill('without worker 2');
  await page.keyboard.press('Enter');
  await expect(
    dialog.getByRole('textbox', { name: say('app/history.branchName', { name: 'without worker 2' }) }),
  ).toBeVisible();
  expect(await findings(page, 'dialog')).toEqual([]);
  await dialog.getByRole('button', { name: say('app/history.compareNow'), exact: true }).click();
  const both = page.getByRole('region', { name: say('compare.label') });
  await expect(both.getByRole('heading', { name: say('compare.shown', { name: 'without worker 2' }) })).toBeVisible();
  await expect(both).toContainText('powered: false │ true');
  const other = both.getByRole('region', { name: like('compare.diagramOf') });
  await expect(page.locator('iframe')).toHaveCount(0);
  await expect(node(other, 'kind-worker2', 'Ready')).toBeVisible();
  expect(await findings(page)).toEqual([]);
  // On a phone one stands behind the other.
  const size = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(node(other, 'kind-worker2', 'Ready')).toBeHidden();
  await both.getByRole('tab', { name: say('compare.there') }).click();
  await expect(node(other, 'kind-worker2', 'Ready')).toBeVisible();
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeHidden();
  expect(await findings(page)).toEqual([]);
  if (size !== null) await page.setViewportSize(size);
  await button(both, say('compare.stop')).click();
  await expect(both).toHaveCount(0);

  await page.keyboard.press('i');
  await button(dialog, say('app/history.deleteBranch', { name: 'main' })).click();
  await expect(dialog.getByRole('textbox')).toHaveCount(1);
});

test('a link and a file replay the run; a damaged one leaves the present run alone', { tag: '@long' }, async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page);
  await loseWorker(page);
  const download = page.waitForEvent('download');
  await chooseInShareMenu(page, say('commands.save-run'));
  const file = await (await download).path();
  await chooseInShareMenu(page, say('commands.copy-link'));
  await expect(page.getByText(say('share.linkCopied'))).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('#run=');

  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByText(like('app.loadedExactly'))).toBeAttached();
  await expect(node(other, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();

  // What was shown when a link was copied is what it opens.
  await goToStep(page, say('cluster/steps.pods-placed.title', { pods: 3 }));
  await expect(storyPlace(page, 4, 11)).toBeVisible();
  await chooseInShareMenu(page, say('commands.copy-link'));
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).not.toBe(link);
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(storyPlace(other, 4, 11)).toBeVisible();
  await expect(node(other, 'kind-worker2', 'Ready')).toBeVisible();

  await other.goto(`index.html?seed=3${link.slice(link.indexOf('#'), -30)}`);
  await expect(other.getByRole('alert')).toContainText('cut off');
  await expect(node(other, 'kind-worker2', 'Ready')).toBeVisible();

  const chooser = other.waitForEvent('filechooser');
  await chooseInMainMenu(other, say('commands.open-run'));
  await (await chooser).setFiles(file);
  await expect(other.getByText(like('app.loadedExactly'))).toBeAttached();
  await expect(node(other, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();

  const old = { ...JSON.parse(await readFile(file, 'utf8')), version: 1 };
  const again = other.waitForEvent('filechooser');
  await chooseInMainMenu(other, say('commands.open-run'));
  await (await again).setFiles({
    name: 'old.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(old)),
  });
  await expect(other.getByRole('alert')).toContainText('of version 1; this page reads version 2');
  await expect(node(other, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
});

const linkTo = async (name: string): Promise<string> => {
  const text = await readFile(`src/testing/testdata/released/${name}.json`, 'utf8');
  return `index.html#run=${await toPayload(JSON.stringify(JSON.parse(text)), 'run')}`;
};

test('an old run that ends the same opens without a notice, and has its steps', { tag: '@long' }, async ({ page }) => {
  await page.goto(await linkTo('deploy-and-node-death'));
  await expect(page.getByRole('status').filter({ hasText: pattern`^${like('app.loaded')}$` })).toBeAttached();
  await expect.poll(() => stepsSoFar(page)).not.toEqual([]);
  await expect(page.getByText(say('free-play.deploy'))).toHaveCount(0);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('an old run that ends differently says how, above the diagram', async ({ page }) => {
  await page.goto(await linkTo('dcb86e3/example-image'));
  const said = page.getByRole('alert').filter({ hasText: 'pull registry.example.com/shop:1.0' });
  await expect(said).toContainText('kubectl wait --for=condition=ready pod/own');
  const above = await said.boundingBox();
  const diagram = await page.locator('.react-flow').boundingBox();
  expect((above?.y ?? 0) + (above?.height ?? Number.NaN)).toBeLessThanOrEqual(diagram?.y ?? 0);
});
