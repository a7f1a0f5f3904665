import { once } from 'node:events';
import { renameSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Page, test } from '@playwright/test';
import { filesOf } from '../bin/serve.mjs';
import { menuItem, skipToResult, upperBar } from './bars.ts';
import { deploy, deployedSite } from './deploy.ts';
import { asReturning, kept, webService } from './free-play.ts';
import { apiServer, button } from './locators.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { say } from './words.ts';

test.use({ serviceWorkers: 'allow' });

/** A whole copy has a thousand files. */
const INSTALLS = { timeout: 120_000 };
test.slow();

const untilInstalled = (page: Page): Promise<void> =>
  expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state), INSTALLS).toBe('activated');

const keptFiles = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const copies = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return copies.flat().map(({ url }) => new URL(url).pathname);
  });

/** Waits until the copy has every script and style sheet that the host has sent. */
async function untilKept(page: Page, { sent }: SomeHost): Promise<void> {
  await untilInstalled(page);
  const lacking = async (): Promise<string[]> => {
    const files = await keptFiles(page);
    return sent.filter(
      (path) => /\.(js|css)$/.test(path) && !/offline\.js|\/stills\//.test(path) && !files.includes(path),
    );
  };
  await expect.poll(lacking, INSTALLS).toEqual([]);
}

async function askForWholeCopy(page: Page): Promise<void> {
  await button(upperBar(page), say('site.product')).click();
  await menuItem(page, say('site.keepOffline')).click();
}

const UNUSED = '/learn/etcd.html';

test('with its server gone the page opens again, and a reload brings cluster and selection back', {
  tag: '@long',
}, async ({ page }) => {
  const host = await someHost('/sub/');
  await asReturning(page);
  await page.goto(host.url);
  await button(page, say('free-play.deploy')).click();
  await skipToResult(page);
  await webService(page).press('Enter');
  await kept(page, '"selection"');
  await untilKept(page, host);
  expect(await keptFiles(page)).not.toContain(`/sub${UNUSED}`);
  host.close();
  await page.reload();
  await expect(webService(page)).toBeVisible();
  await expect(
    page.getByRole('complementary', { name: say('app.inspector') }).getByRole('heading', { name: 'web' }),
  ).toBeVisible();
});

test('without its server, a lesson that was opened opens in its language, and another says that it cannot', async ({
  page,
}) => {
  const host = await someHost('/', { dropsHtml: true });
  await page.goto(`${host.url}learn/first-pod.html?lang=de#1`);
  const terminal = page.getByLabel(say('terminal.input', {}, 'de'));
  await terminal.waitFor();
  await untilKept(page, host);
  host.close();
  await page.goto(new URL(UNUSED, host.url).href);
  await expect(page.getByRole('heading', { name: say('offline.notKept.title', {}, 'de') })).toBeVisible();
  for (const name of ['first-pod', 'first-pod.html?again']) {
    await page.goto(`${host.url}learn/${name}#1`);
    await terminal.fill('kubectl get nodes');
    await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  }
});

test('the whole copy says that it has failed, and then that it is ready, and has no other language', {
  tag: '@long',
}, async ({ page }) => {
  const { folder, host } = await deployedSite();
  await asReturning(page);
  await page.goto(`${host.url}?paused`);
  renameSync(folder + UNUSED, `${folder}/away`);
  await askForWholeCopy(page);
  await expect(page.getByText(say('offline.failed'))).toBeVisible(INSTALLS);
  renameSync(`${folder}/away`, folder + UNUSED);
  await button(page, say('offline.retry')).click();
  await expect(page.getByText(say('offline.ready'))).toBeVisible(INSTALLS);
  expect(host.sent.filter((path) => path.includes('/languages/'))).toEqual([]);
  host.close();
  await page.keyboard.press('y');
  await expect(page.getByRole('textbox', { name: say('editor.manifest') })).toBeVisible();
  await page.goto(new URL(UNUSED, host.url).href);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('etcd');
});

test('presenting fetches the whole copy in the reader’s language', async ({ page }) => {
  await asReturning(page);
  await page.goto('index.html?paused&lang=de');
  await button(upperBar(page), say('commands.present', {}, 'de')).click();
  const whole = expect.arrayContaining([UNUSED, '/languages/de/etcd.js']);
  await expect.poll(() => keptFiles(page), INSTALLS).toEqual(whole);
  const files = await keptFiles(page);
  await expect(page.locator('[popover][role=status]')).toBeHidden();
  expect(files.filter((path) => /languages\/(es|zh)/.test(path))).toEqual([]);
});

test('installing the page during the first visit fetches the whole copy', { tag: '@long' }, async ({ page }) => {
  const { host } = await deployedSite();
  await page.goto(host.url);
  await expect(page.getByRole('heading', { name: say('visit.steps.start.title') })).toBeVisible();
  expect(await keptFiles(page)).toEqual([]);
  await page.evaluate(() => dispatchEvent(new Event('appinstalled')));
  await expect(page.getByText(say('offline.ready'))).toBeVisible(INSTALLS);
  expect(await keptFiles(page)).toContain(UNUSED);
  host.close();
});

test('a reader who has the whole copy of an earlier release gets a whole one again', { tag: '@long' }, async ({
  page,
}) => {
  await asReturning(page);
  await page.goto('LICENSES.txt');
  // Such a copy has the site's files, and nothing else.
  await page.evaluate(async () => (await caches.open(`orrery ${location.origin}/ released`)).add('index.html'));
  await page.goto('index.html?paused');
  await untilInstalled(page);
  expect(await keptFiles(page)).toEqual(expect.arrayContaining([UNUSED, '/languages/es/etcd.js']));
  expect(await page.evaluate(() => caches.keys())).toHaveLength(1);
});

test('after a new deployment the new page works offline, while the worker of the old one is still active', {
  tag: '@long',
}, async ({ page }) => {
  const { folder, host } = await deployedSite();
  await asReturning(page);
  await page.goto(host.url);
  await askForWholeCopy(page);
  await expect(page.getByText(say('offline.ready'))).toBeVisible(INSTALLS);
  deploy(folder, 'b');
  await page.reload();
  const isWaiting = async () => (await navigator.serviceWorker.ready).waiting !== null;
  await expect.poll(() => page.evaluate(isWaiting), INSTALLS).toBe(true);
  host.close();
  await expect(apiServer(page)).toBeVisible();
  await page.keyboard.press('n');
  await expect(page.getByRole('dialog', { name: say('app/new-cluster.newCluster') })).toBeVisible();
  await page.reload();
  await expect(apiServer(page)).toBeVisible();
  await expect(page.locator('script[data-main]')).toHaveAttribute('data-main', /-b\.js/);
});

test('the page opens while its server stalls, and its files do not wait for that server again', {
  tag: '@long',
}, async ({ page }) => {
  const files: RequestListener = filesOf('dist');
  const silent: RequestListener = () => {};
  const stallsAfterHeaders: RequestListener = (_, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).write('<!doctype html>');
  let answer = files;
  const server = createServer((request, response) => answer(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await asReturning(page);
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/index.html?paused`);
    await askForWholeCopy(page);
    await expect(page.getByText(say('offline.ready'))).toBeVisible(INSTALLS);
    for (const stall of [silent, stallsAfterHeaders]) {
      const asked: string[] = [];
      answer = (request, response) => {
        // The browser itself looks for a new service worker.
        if (request.url !== '/offline.js') asked.push(request.url ?? '');
        stall(request, response);
      };
      await page.reload();
      await expect(apiServer(page)).toBeVisible();
      expect([...new Set(asked)]).toEqual(['/index.html?paused']);
    }
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
