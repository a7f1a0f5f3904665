import { expect, type Page } from '@playwright/test';
import { fromPayload } from '../src/runs/file/payload.ts';
import { chooseInShareMenu } from './acts.ts';
import { openTerminal } from './dock.ts';
import { findings } from './findings.ts';
import { asReturning, typeLine } from './free-play.ts';
import { button, terminalOutput } from './locators.ts';
import { test } from './own-server.ts';
import { like, pattern, say } from './words.ts';

const question = (page: Page) => page.getByRole('dialog', { name: say('share-later.title') });
const copied = async (page: Page): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
const runIn = (link: string): Promise<string> => fromPayload(link.replace(/.*#run=/, ''), 'run');

async function run(page: Page, line: string, printed: string): Promise<void> {
  await typeLine(page, line);
  await expect(terminalOutput(page)).toContainText(printed);
}

async function makeSecret(page: Page, name: string, value: string): Promise<void> {
  await run(page, `kubectl create secret generic ${name} --from-literal=a=${value}`, `secret/${name} created`);
}

test.beforeEach(async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await asReturning(page);
});

test('a link takes one click, until the run has a Secret', async ({ page, own }) => {
  await page.goto(`${own.url}index.html?seed=1`);
  await openTerminal(page);
  await run(page, 'kubectl create deployment db --image=postgres', 'db created');
  await chooseInShareMenu(page, say('commands.copy-link'));
  await expect(page.getByText(say('share.linkCopied'))).toBeVisible();

  await makeSecret(page, 'login', 'postgres');
  await chooseInShareMenu(page, say('commands.copy-link'));
  await expect(question(page)).toContainText(/Secret login.*--image=postgres/);
  expect(await findings(page)).toEqual([]);
  await button(page, say('share-later.shareStandIns')).click();
  await expect.poll(async () => runIn(await copied(page))).toMatch(/--image=postgres.*a=standin1/);

  await chooseInShareMenu(page, say('commands.copy-link'));
  await page.getByLabel(say('share-later.include')).check();
  await button(page, say('share-later.shareIncluded')).click();
  await expect.poll(async () => runIn(await copied(page))).toContain('a=postgres');

  await chooseInShareMenu(page, say('commands.save-run'));
  await expect(page.getByText(like('share-later.inFile', { names: 'Secret login' }))).toBeVisible();
});

test('an embed lists the command after an undo, and ends with its last part', { tag: '@long' }, async ({
  page,
  own,
}) => {
  await page.goto(`${own.url}index.html?seed=1&paused`);
  await openTerminal(page);
  await run(page, 'kubectl run first --image=nginx', 'first created');
  await run(page, 'kubectl run undone --image=nginx', 'undone created');
  await typeLine(page, 'undo');
  await expect(terminalOutput(page)).not.toContainText('undone created');
  await run(page, 'kubectl run second --image=nginx', 'second created');
  await chooseInShareMenu(page, say('commands.copy-embed'));
  const last = page.getByRole('dialog').getByRole('combobox').nth(2);
  await expect(last.getByRole('option')).toHaveText([/first/, /second/]);
  await last.selectOption({ index: 0 });
  const payload = async (): Promise<string> =>
    runIn(/run="?=?([\w.~-]+)/.exec(await page.getByRole('dialog').locator('textarea').last().inputValue())?.[1] ?? '');
  await expect.poll(payload).not.toContain('second');
  expect(await payload()).toContain('first');
});

test('a class is asked about once, and its students get stand-ins', { tag: '@long' }, async ({
  page,
  context,
  own,
}) => {
  await page.goto(`${own.url}index.html?seed=1`);
  await button(page, pattern`^${say('commands.present')}`).click();
  await expect(button(page, say('app/presenter.moreTools'))).toBeVisible();
  await page.keyboard.press('c');
  await button(page, say('teach/room.start')).click();
  await expect(page.getByText(say('teach/room.following', { count: 0 }))).toBeVisible();
  await button(page, pattern`^${say('teach/room.close')}$`).click();
  await page.keyboard.press('Escape');
  const student = await context.newPage();
  await student.goto(`${own.url}classroom`);

  await openTerminal(page);
  await makeSecret(page, 'one', 'Tr0ub4dor');
  await button(question(page), say('share-later.shareStandIns')).click();
  await makeSecret(page, 'two', 'c0rrect-h0rse');
  await expect(student.locator('body')).toContainText('a=standin2');
  await expect(student.locator('body')).not.toContainText(/Tr0ub4dor|c0rrect/);
  await expect(question(page)).toBeHidden();
});
