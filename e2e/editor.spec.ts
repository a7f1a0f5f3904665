/** The editor's tabs are the laptop's files. */
import { expect, type Locator, type Page, test } from '@playwright/test';
import { applyAndAdvance, applySummary, manifestEditor, play } from './acts.ts';
import { lowerBar, togglePanel } from './bars.ts';
import { openTerminal, pane } from './dock.ts';
import { typeLine } from './free-play.ts';
import { button, openCluster, service, terminalOutput } from './locators.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: nginx }] }
`;

const APP = `apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector:
    app: wep # mine
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers: [{ name: main, image: nginx }]
`;

const tab = (page: Page, path: string, { isDraft = false, hasFinding = false } = {}): Locator =>
  page.getByRole('tab', { name: say('editor.tab', { path, isDraft, hasFinding }), exact: true });

const undo = (page: Page): Promise<void> => button(lowerBar(page), pattern`^${say('commands.undo')}`).click();

async function newFile(page: Page, path: string, text: string): Promise<void> {
  await button(page, say('editor.newFile')).first().click();
  await page.getByLabel(say('editor.fileName')).fill(path);
  await page.keyboard.press('Enter');
  await expect(pane(page, 'editor').locator('.cm-content')).toBeFocused();
  await page.keyboard.insertText(text);
}

test.beforeEach(async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1000 });
  await openCluster(page);
  await togglePanel(page, 'editor');
  await openTerminal(page);
});

test('the shell and the editor see the same text, and neither a command nor an undo loses typing', async ({ page }) => {
  const text = page.getByRole('textbox', { name: say('editor.textOf', { path: 'notes.txt' }) });
  await newFile(page, 'notes.txt', 'one\n');
  await expect(button(pane(page, 'editor'), say('editor.apply'))).toHaveCount(0);
  await typeLine(page, 'cat notes.txt');
  await expect(terminalOutput(page)).toContainText('No such file');
  await text.press('ControlOrMeta+s');
  await expect(tab(page, 'notes.txt')).toBeVisible();
  await typeLine(page, 'sed -i s/one/two/ notes.txt');
  await expect(text).toHaveText('two');

  await undo(page);
  await expect(text).toHaveText('one');
  await undo(page);
  await expect(tab(page, 'notes.txt', { isDraft: true })).toBeVisible();
  await expect(text).toHaveText('one');

  await typeLine(page, 'echo three > notes.txt');
  await button(page, say('editor.takeTheirs')).click();
  await expect(text).toHaveText('three');
  await button(page, say('editor.openAny')).click();
  await expect(page.getByRole('searchbox', { name: say('editor.search') })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await button(page, say('editor.openAny')).click();
  await button(page.getByRole('region', { name: say('editor.drafts') }), 'notes.txt one').click();
  await expect(tab(page, 'notes-2.txt', { isDraft: true })).toHaveAttribute('aria-selected', 'true');

  await tab(page, 'notes.txt').dblclick();
  await page.getByLabel(say('editor.fileName')).fill('docs/new.txt');
  await page.keyboard.press('Enter');
  await expect(tab(page, 'docs/new.txt')).toBeVisible();
  await typeLine(page, 'grep -r three docs *.txt');
  await expect(terminalOutput(page)).toContainText('docs/new.txt:three');
  await expect(terminalOutput(page)).not.toContainText('notes.txt:three');
});

test('a finding marks its line in the file that kubectl has applied, and the repair corrects it', async ({ page }) => {
  await newFile(page, 'app.yaml', APP);
  await page.keyboard.press('ControlOrMeta+s');
  await tab(page, 'app.yaml').press('Delete');
  await typeLine(page, 'kubectl apply -f app.yaml');
  await expect(terminalOutput(page)).toContainText('pod/web created');
  await advance(page, 60);
  await expect(tab(page, 'app.yaml', { hasFinding: true })).toBeVisible();
  const line = (note: string): Locator => manifestEditor(page).locator(`[data-note="${note}"]`);
  await expect(line(say('editor.notes.matchesNoPod'))).toHaveText('app: wep # mine');
  await expect(line(say('editor.hasLabel', { count: 1 }))).toHaveText('app: web');

  await play(page);
  await button(lowerBar(page), say('health.correct', { line: 6 })).click();
  await expect(applySummary(page)).toHaveText(say('editor.summary', { done: 2, failed: 0 }));
  await expect(manifestEditor(page)).toContainText('app: web # mine');
  await expect(service(page, 'web', 1)).toBeVisible();
  await expect(manifestEditor(page).locator('[data-note]')).toHaveCount(0);
  await typeLine(page, 'grep mine app.yaml');
  await expect(terminalOutput(page)).toContainText('app: web # mine');
});

test('pointing a Service at its pods corrects the file too, and Delete stays where it is', async ({ page }) => {
  await applyAndAdvance(page, `${APP.split('---')[0]}---\n${DEPLOYMENT}`, 60);
  await expect(manifestEditor(page).locator('[data-note]')).toHaveCount(2);
  await service(page, 'web').press('Enter');
  const finding = page
    .getByRole('heading', { name: say('inspector.whatIsWrong') })
    .locator('xpath=ancestor::section[1]');
  await expect(button(finding, say('health.correct', { line: 6 }))).toBeVisible();
  const offers = page.getByRole('listitem').filter({ hasText: /kubectl (set selector|delete) service/ });
  const point = button(offers.first(), like('free-play.changes.select', { service: 'web', name: 'web' }));
  await point.click();
  await expect(manifestEditor(page)).toContainText('app: web # mine');
  await play(page);
  await expect(service(page, 'web', 1)).toBeVisible();
  await expect(point).toBeDisabled();
});

test('an example opens beside an applied text, which an undo makes a draft again', { tag: '@long' }, async ({
  page,
}) => {
  await applyAndAdvance(page, APP.replace('wep', 'web'), 5);
  await button(page, say('editor.openAny')).click();
  await page.getByRole('searchbox', { name: say('editor.search') }).fill('cronjob');
  await page.keyboard.press('Enter');
  await expect(manifestEditor(page)).toContainText('kind: CronJob');
  await tab(page, 'manifest.yaml').click();
  await undo(page);
  await expect(tab(page, 'manifest.yaml', { isDraft: true })).toBeVisible();
  await expect(manifestEditor(page)).toContainText('# mine');
  await expect(applySummary(page)).toBeHidden();
});
