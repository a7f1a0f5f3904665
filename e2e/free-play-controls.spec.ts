import { expect, type Locator, type Page, test } from '@playwright/test';
import { manifestEditor } from './acts.ts';
import { lowerBar, nextStep, skipToResult } from './bars.ts';
import { deployWeb, typeLine, webService } from './free-play.ts';
import { builtIn, stopAt, translated } from './lesson-text.ts';
import { apiServer, button, openCluster, terminalOutput } from './locators.ts';
import { stopRealTime } from './time.ts';
import { like, say } from './words.ts';

const playButton = (page: Page, does: 'play' | 'pause'): Locator =>
  page.getByRole('group', { name: say('app.time') }).getByRole('button', { name: say(`app.${does}`), exact: true });

test('a pause outlasts a deployment and a command, and a double click pulls no plug', async ({ page }, info) => {
  await openCluster(page);
  await button(page, say('free-play.deploy')).click();
  await skipToResult(page);
  await expect(webService(page)).toBeVisible();
  const plug = button(lowerBar(page), like('free-play.suggest.powerOff'));
  await plug.dispatchEvent('click', { detail: 2 });
  await page.keyboard.press('`');
  await typeLine(page, 'kubectl scale deployment web --replicas=4');
  await expect(terminalOutput(page)).toContainText('deployment.apps/web scaled');
  await expect(playButton(page, 'play')).toBeVisible();
  await page.screenshot({ path: info.outputPath('paused.png') });
  await expect(button(page, say('health.repair'))).toBeHidden();
  await button(page, say('terminal.play')).click();
  await expect(playButton(page, 'pause')).toBeVisible();
});

test('Space pauses a lesson on the full page', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?lesson=kubectl');
  const { name, button: label = '' } = stopAt(builtIn('kubectl'), 3);
  await button(page, name).click();
  await expect(button(page, label)).toBeEnabled();
  await stopRealTime(page);
  await button(page, label).click();
  for (const does of ['pause', 'play', 'pause'] as const) {
    await expect(playButton(page, does)).toBeVisible();
    await page.keyboard.press('Space');
  }
  await expect(playButton(page, 'play')).toBeVisible();
});

test("search finds a lesson by its title in the page's language", { tag: '@long' }, async ({ page }) => {
  const title = translated(builtIn('node-dies').title, 'de');
  await page.goto('index.html?seed=1&lang=de');
  await expect(button(page, say('free-play.deploy', {}, 'de'))).toBeEnabled();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(title);
  await expect(page.getByRole('group', { name: say('search.groups.lessons', {}, 'de') })).toContainText(title);
});

test('search finds objects, actions and faults', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await expect(button(page, say('free-play.deploy'))).toBeEnabled();
  await page.keyboard.press('Control+k');
  for (const [group, word] of Object.entries({ objects: 'coredns', actions: 'YAML', faults: 'kubelet' })) {
    await page.getByLabel(say('search.label')).fill(word);
    await expect(page.getByRole('group', { name: say(`search.groups.${group}`) })).toContainText(word);
  }
});

test('a phone shows all suggestions and all of a long refusal', { tag: '@long' }, async ({ page }, info) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('index.html?shop&paused');
  // The shop is set up once its users are there and the clock has stopped.
  await expect(button(page, like('free-play.suggest.powerOff')).and(lowerBar(page).getByRole('button'))).toBeVisible();
  await expect(playButton(page, 'play')).toBeVisible();
  const suggestions = button(page, say('free-play.suggestions'));
  await expect(suggestions).toBeVisible();
  const place = await suggestions.boundingBox();
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.keyboard.press('y');
  await manifestEditor(page).fill('{apiVersion: v1, kind: ConfigMap, metadata: {name: Not_Valid}}');
  await manifestEditor(page).press('Control+Enter');
  const refusal = lowerBar(page).locator('p:not([aria-live])').filter({ hasText: 'regex used for validation' });
  await expect(refusal).toBeInViewport();
  await page.screenshot({ path: info.outputPath('wide.png') });
  await manifestEditor(page).blur();
  await page.keyboard.press('d');
  await page.setViewportSize({ width: 390, height: 844 });
  // The bar keeps its height, so the end of a long text is scrolled to.
  const sentence = page.locator('[data-sentence]');
  await expect(refusal).toBeInViewport();
  await sentence.press('End');
  await expect
    .poll(() => sentence.evaluate((one) => one.scrollHeight - one.scrollTop - one.clientHeight))
    .toBeLessThan(1);
  await expect.poll(() => suggestions.boundingBox()).toEqual(place);
  await page.screenshot({ path: info.outputPath('refusal.png') });
  await suggestions.press('Enter');
  await expect(page.getByRole('menuitem', { name: like('free-play.suggest.release') })).toBeInViewport({ ratio: 1 });
  await page.screenshot({ path: info.outputPath('suggestions.png') });
});

test("an example keeps the reader's pause", { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?view=idea/labels');
  await playButton(page, 'pause').click();
  await button(page, say('ideas/stage.examples')).click();
  await page.getByRole('menuitem').first().click();
  await expect(page.locator('[data-part^="Pod/default/"]').first()).toBeVisible();
  await expect(page.locator('[data-examples="ready"]')).toBeVisible();
  await expect(playButton(page, 'play')).toBeVisible();
});

test('a story opens no layers, at a desk or on a phone', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('index.html?view=map&layers=traffic&paused');
  await button(page, say('free-play.deploy')).click();
  await expect(nextStep(page)).toBeVisible();
  await expect(apiServer(page)).toBeHidden();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('[data-part^="node/"]').first()).toBeVisible();
  await expect(apiServer(page)).toBeHidden();
});

test('a reload neither starts nor stops the clock', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await deployWeb(page);
  for (const does of ['pause', 'play'] as const) {
    await expect(playButton(page, does)).toBeVisible();
    await page.reload();
    await expect(page.getByText(say('runs.backAfterReload'))).toBeVisible();
    await playButton(page, does).click();
  }
});
