/** Work is kept until its owner deletes it. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { toPayload } from '../src/runs/file/payload.ts';
import { chooseInMainMenu } from './acts.ts';
import { kept, typeLine } from './free-play.ts';
import { button, commandLine, terminalOutput } from './locators.ts';
import { clustersOfTab } from './stored-clusters.ts';
import { like, say } from './words.ts';

// With an empty storage the terminal is open.
test.use({ reducedMotion: 'reduce', storageState: { cookies: [], origins: [] } });

const list = (page: Page): Locator => page.getByRole('dialog', { name: say('clusters.title') });
const offer = (page: Page): Locator => page.getByRole('region', { name: say('clusters.title') });
const showList = (page: Page): Promise<void> => chooseInMainMenu(page, say('commands.clusters'));

async function deploy(page: Page, name: string): Promise<void> {
  await typeLine(page, `kubectl create deployment ${name} --image=nginx`);
  await expect(terminalOutput(page)).toContainText(`deployment.apps/${name} created`);
}

async function undo(page: Page, name: string): Promise<void> {
  await typeLine(page, 'undo');
  await expect(terminalOutput(page)).toContainText(`Undone: kubectl create deployment ${name} `);
}

async function expectDeployments(page: Page, names: readonly string[]): Promise<void> {
  const mark = Date.now();
  await typeLine(page, `echo ${mark}: $(kubectl get deployments -o jsonpath='{.items[*].metadata.name}') end`);
  await expect(terminalOutput(page)).toContainText([`${mark}:`, ...[...names].sort(), 'end'].join(' '));
}

test('a closed tab is offered to the next visit, with its branches, and so is its file', async ({ page, context }) => {
  await page.goto('index.html?seed=3');
  await deploy(page, 'web');
  await deploy(page, 'undone');
  await undo(page, 'undone');
  await kept(page, '"names":["web"]');
  await page.close();

  const next = await context.newPage();
  await next.goto('index.html');
  await expect(offer(next).getByText('web', { exact: true })).toBeVisible();
  await expect(terminalOutput(next)).not.toContainText('web');
  await button(offer(next), say('clusters.open')).click();
  await expect(terminalOutput(next)).toContainText('deployment.apps/web created');
  await showList(next);
  await expect(list(next).getByRole('listitem')).toHaveText([like('clusters.branches', { count: 2 })]);
  const [file] = await Promise.all([
    next.waitForEvent('download'),
    button(list(next), say('clusters.download', { name: 'web' })).click(),
  ]);

  // Opening the file replaces nothing, and what comes from a file is a stranger's, also after a reload.
  await next.keyboard.press('Escape');
  const [chooser] = await Promise.all([
    next.waitForEvent('filechooser'),
    chooseInMainMenu(next, say('commands.open-run')),
  ]);
  await chooser.setFiles(await file.path());
  await kept(next, '"isOwn":false');
  await next.reload();
  await expect(next.getByText(say('runs.backAfterReload'))).toBeVisible();
  await chooseInMainMenu(next, say('commands.history'));
  await next
    .getByRole('dialog')
    .getByRole('button', { name: say('app/history.switchTo'), exact: true })
    .click();
  await next.keyboard.press('Escape');
  await expectDeployments(next, ['undone', 'web']);
  await kept(next, '"names":["undone","web"]');
  await showList(next);
  await expect(list(next).getByRole('listitem')).toHaveText([like('clusters.foreign'), /^web/]);
});

test('two tabs that open one cluster go on with one each, until everything is deleted', async ({ page, context }) => {
  await page.goto('index.html?seed=3');
  await deploy(page, 'both');
  await kept(page, '"names":["both"]');
  const second = await context.newPage();
  // Over a map with workloads the offer is only a notice.
  await second.goto('index.html?shop&view=map');
  await expect(offer(second)).toContainText(like('clusters.offer', { name: 'both' }));
  await button(offer(second), say('clusters.open')).click();
  await deploy(second, 'second');
  await deploy(page, 'first');
  await Promise.all([page.reload(), second.reload()]);
  await expectDeployments(page, ['both', 'first']);
  await expectDeployments(second, ['both', 'second']);

  await showList(second);
  await expect(list(second).getByRole('listitem')).toHaveCount(2);
  await button(second, say('clusters.erase')).click();
  const restarts = [page, second].map((tab) => tab.waitForEvent('load'));
  await button(second, say('clusters.eraseNow')).click();
  await Promise.all(restarts);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('orrery.cluster');
  await page.goto('index.html?paused');
  await showList(page);
  await expect(list(page)).toContainText(say('clusters.none'));
});

test('a worker that dies is started again from the kept run', async ({ page }) => {
  await page.goto('index.html?seed=3');
  await deploy(page, 'web');
  await commandLine(page).fill('kubectl get po');
  await page.workers()[0]?.evaluate(() => void setTimeout(close));
  await expect(page.getByText(say('runs.restarted'))).toBeVisible();
  await expect(commandLine(page)).toHaveValue('kubectl get po');
  await expectDeployments(page, ['web']);
});

test('an exam that was left in a closed tab is offered, and goes on', { tag: '@long' }, async ({ page, context }) => {
  await page.goto('learn/cka-practice.html#1');
  await expect(terminalOutput(page)).toContainText('alias k=kubectl', { timeout: 90_000 });
  await typeLine(page, 'kubectl create namespace mine');
  await expect(terminalOutput(page)).toContainText('namespace/mine created');
  await kept(page, 'namespace mine');
  await page.close();
  const next = await context.newPage();
  await next.goto('learn/cka-practice.html');
  await button(offer(next), say('clusters.continue')).click();
  await expect(terminalOutput(next)).toContainText('namespace/mine created');
});

test('a cluster that cannot be stored says so, and the page asks before it is closed', async ({ page }) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('The disk is full.', 'QuotaExceededError');
    };
  });
  await page.goto('index.html?seed=3');
  await deploy(page, 'web');
  await expect(page.getByRole('alert')).toContainText(say('failures.unsaved.run'));
  const [question] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
  expect(question.type()).toBe('beforeunload');
  await question.accept();
});

test('the tab of 1.1.0 moves into the list, and a cancelled replay leaves it there', async ({ page, baseURL }) => {
  const sample = readFileSync('src/testing/testdata/released/2b3f78eb/free-play-storage.json', 'utf8');
  const items = JSON.parse(sample.replaceAll('https://example.org/orrery/', baseURL as string));
  await page.goto('favicon.svg');
  await page.evaluate((all) => void Object.assign(sessionStorage, all.sessionStorage), items);
  await page.goto('index.html');
  await expect(terminalOutput(page)).toContainText('done7');
  await expectDeployments(page, ['app']);
  await kept(page, '"names":["app"');
  expect(await page.evaluate(() => Object.keys(sessionStorage).join())).not.toContain('orrery.moment');

  const { moment } = JSON.parse((await page.evaluate(clustersOfTab)).at(-1) ?? '');
  const endless = { ...moment, until: { at: 2 ** 40, after: 2 ** 40 } };
  await page.goto(`index.html#run=${await toPayload(JSON.stringify(endless), 'run')}`);
  await expect(page.getByText(like('app.loadingRun'))).toBeVisible();
  await button(page, say('app.cancel')).click();
  await showList(page);
  await expect(list(page).getByRole('listitem')).toHaveText([/^app/]);
});
