import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { deployAndPause } from './acts.ts';
import { chooseInShowMenu, togglePanel } from './bars.ts';
import { findings } from './findings.ts';
import { button, readyPod } from './locators.ts';
import { like, pattern, say } from './words.ts';

const why = (page: Page) =>
  page.locator('section').filter({ has: page.getByRole('heading', { name: say('inspector.why'), exact: true }) });

async function deployAndSelectPod(page: Page): Promise<void> {
  await page.goto('index.html?seed=1');
  await deployAndPause(page);
  await readyPod(page, 'web-').first().press('Enter');
}

test('a pod tells why it is there, back to the act, and what it led to', async ({ page }) => {
  await deployAndSelectPod(page);
  const lines = why(page).getByRole('listitem');
  await expect(lines.first()).toContainText(like('cluster/facts.pod-ready', { pod: /web-\S+/ }));
  await expect(lines.last()).toContainText(
    say('cluster/facts.command-given', { command: 'kubectl apply -f web.yaml' }),
  );
  await lines.filter({ hasText: like('cluster/facts.pod-placed') }).hover();
  await expect(page.locator('svg[data-trail]')).toHaveCount(1);
  await button(page, say('inspector.effects')).click();
  await expect(page.getByText(like('cluster/facts.pod-queued')).last()).toBeVisible();
  await why(page).getByRole('button', { name: 'Deployment web', exact: true }).first().click();
  await expect(page.getByRole('heading', { name: 'web', exact: true })).toBeVisible();
});

test('a trace opens, is read by keyboard, and is exported as OpenTelemetry JSON', { tag: '@long' }, async ({
  page,
}) => {
  await deployAndSelectPod(page);
  await why(page)
    .getByRole('button', { name: say('inspector.whyTrace') })
    .click();
  const spans = page.getByRole('listbox', { name: say('every-message.help') });
  await expect(spans.getByRole('option').first()).toContainText(
    say('cluster/facts.command-given', { command: 'kubectl apply' }),
  );
  await spans.focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(spans.getByRole('option', { selected: true })).toHaveCount(1);
  await expect(
    page.getByRole('heading', { name: pattern`GET deployments/web|${like('cluster/facts.command-given')}` }).first(),
  ).toBeVisible();
  await page.getByRole('checkbox', { name: say('every-message.everything') }).check();
  const exportAs = async (format: string): Promise<void> => {
    await button(page, say('every-message.exports')).click();
    await page.getByRole('menuitem', { name: format }).click();
  };
  const [download] = await Promise.all([page.waitForEvent('download'), exportAs(say('every-message.exportAs'))]);
  expect(download.suggestedFilename()).toMatch(/^trace-pod-web-.*\.json$/);
  const file = JSON.parse(readFileSync(await download.path(), 'utf8')) as { resourceSpans: unknown[] };
  expect(file.resourceSpans.length).toBeGreaterThan(6);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await exportAs(say('every-message.mermaid'));
  await expect(page.getByText(say('every-message.mermaidCopied'))).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^sequenceDiagram\n.*binding/s);
  expect(await findings(page)).toEqual([]);
});

test('before anything has happened, Every message says what to do', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await togglePanel(page, 'messages');
  await expect(page.getByText(say('every-message.none'))).toBeVisible();
});

test('an act is found on the timeline by keyboard, and tells what it caused', { tag: '@long' }, async ({ page }) => {
  await deployAndSelectPod(page);
  await chooseInShowMenu(page, say('app.lanes'));
  const strip = page.getByRole('listbox', { name: say('timeline.help') });
  await strip.focus();
  await page.keyboard.press('Home');
  for (let lane = 0; lane < 7; lane++) await page.keyboard.press('ArrowDown');
  await expect(strip.getByRole('option')).toHaveText(/^kubectl apply -f web\.yaml, T\+/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'kubectl apply' })).toBeVisible();
  await expect(button(page, say('inspector.effects'))).toHaveAttribute('aria-expanded', 'true');
});
