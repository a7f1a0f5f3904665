import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Page, test } from '@playwright/test';
import { chooseInMainMenu, chooseInShareMenu } from './acts.ts';
import { openTerminal } from './dock.ts';
import { asReturning, kept, typeLine } from './free-play.ts';
import { apiServer, button, readyPod } from './locators.ts';
import { advance } from './time.ts';
import { pattern, say } from './words.ts';

test.use({ offline: true, permissions: ['clipboard-read', 'clipboard-write'] });

let complaints: string[];

test.beforeEach(({ context }) => {
  complaints = [];
  context.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  context.on('weberror', (error) => complaints.push(error.error().message));
});

/** A copy of the file with nothing beside it, as on a USB stick. */
function alone(): string {
  const folder = test.info().outputPath('my stick');
  mkdirSync(folder, { recursive: true });
  copyFileSync('dist/orrery.html', `${folder}/Orrery ü.html`);
  return pathToFileURL(`${folder}/Orrery ü.html`).href;
}

async function choose(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: say('app.product') }).click();
  await page.getByRole('menuitem', { name }).click();
}

test('the full page works from a file: the terminal, a reload, a link and another language', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto(`${alone()}?seed=1&speed=1&paused`);
  await openTerminal(page);
  await typeLine(page, 'kubectl run typed --image=nginx');
  await kept(page, 'kubectl run typed');
  await advance(page, 30);
  const pod = readyPod(page, 'typed');
  await expect(pod).toBeVisible();
  expect(page.workers()).toHaveLength(1);

  await chooseInShareMenu(page, say('commands.copy-link'));
  await expect(page.getByText(say('share.linkCopied'))).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain(`${alone()}#run=`);
  await page.goto(link);
  await expect(pod).toBeVisible();

  await page.getByRole('combobox', { name: say('site.language') }).selectOption('de');
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await expect(
    button(page, pattern`^${say('scene.named', { kind: 'Pod', name: 'typed', namespace: 'default' }, 'de')}`).first(),
  ).toBeVisible();
  expect(complaints).toEqual([]);
});

test('Learn works from a file, with its links and the Back button', { tag: '@long' }, async ({ page }) => {
  await asReturning(page);
  await page.goto(alone());
  await chooseInMainMenu(page, say('site.pages.learn'));
  await page.locator('summary', { hasText: say('learn.ways.chapters.title') }).click();
  await page.locator('a[href*="page=learn/kubelet.html"]').first().click();
  await expect(apiServer(page, '')).toBeVisible();
  await expect(page).toHaveURL(/\.html\?page=learn\/kubelet\.html#1$/);
  await page.locator('a[href$="page=learn/index.html"]').first().click();
  await page.getByRole('link', { name: say('learn.product') }).click();
  await expect(page.getByRole('button', { name: say('commands.break') })).toBeVisible();
  await page.goBack();
  await page.goBack();
  await expect(page).toHaveTitle(/kubelet/i);
  expect(complaints).toEqual([]);
});

test('every page of the site but embeds, the gallery and the manual starts inside the file', { tag: '@long' }, async ({
  page,
}) => {
  const pages = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter((name) =>
    /^(?!embed|figures|manual|orrery)(\w+\/index|[\w-]+)\.html$/.test(name),
  );
  expect(pages).toContain('learn/index.html');
  for (const name of pages) {
    await page.goto(`${alone()}?page=${name}`);
    await expect(page.locator('h1, h2, a, button').first()).toBeVisible();
    await expect(page.locator('#not-started')).toHaveCount(0);
    await expect(page.getByText('This file has no page')).toHaveCount(0);
  }
  await page.goto(`${alone()}?page=none.html`);
  await expect(page.getByText('This file has no page “none.html”.')).toBeVisible();
  expect(complaints).toEqual([]);
});

const LESSON = `lesson: 1
title: My own lesson
# </script> $&
stops:
  - name: A pod
    intro: We start one pod.
    do: [kubectl run mine --image=nginx:1.27]
    until: { pods: mine, are: ready }
    say: It runs.
`;

test('a teacher saves a file that opens with their lesson, and prints its handout', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto(`${alone()}?seed=1`);
  await expect(apiServer(page)).toBeVisible();
  const chooser = page.waitForEvent('filechooser');
  await choose(page, say('commands.lessons.open'));
  await (await chooser).setFiles({ name: 'mine.yaml', mimeType: 'text/yaml', buffer: Buffer.from(LESSON) });
  await expect(page.getByText('We start one pod.').first()).toBeVisible();
  await chooseInShareMenu(page, say('commands.export'));
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: say('export.html') }).click();
  const path = test.info().outputPath((await download).suggestedFilename());
  await (await download).saveAs(path);

  const popup = page.context().waitForEvent('page');
  await page.getByRole('button', { name: say('export.handout') }).click();
  await expect((await popup).getByRole('img', { name: /A pod/ })).toContainText('mine');

  await page.goto(pathToFileURL(path).href);
  await expect(page.getByText('My own lesson').first()).toBeVisible();
  await expect(page.getByText('We start one pod.').first()).toBeVisible();
  await page.locator('a[href$="page=learn/index.html"]').first().click();
  await page.getByRole('link', { name: say('learn.product') }).click();
  await expect(page.getByRole('button', { name: say('commands.break') })).toBeVisible();
  expect(complaints).toEqual([]);
});

test('a page of the site that is opened as a file leads to the same page in the single file', async ({ page }) => {
  await page.goto(`${pathToFileURL('dist/learn/etcd.html')}#1`);
  await page.getByRole('alert').getByRole('link', { name: 'orrery.html' }).click();
  await expect(apiServer(page, '')).toBeVisible();
  await page.goto(`${pathToFileURL('dist/index.html')}?view=apps`);
  await page.getByRole('alert').getByRole('link', { name: 'orrery.html' }).click();
  await expect(page.locator('[data-view=apps]')).toBeVisible();
});
