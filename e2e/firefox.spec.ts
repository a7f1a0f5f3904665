import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { type Browser, type ElementHandle, type Frame, launch, type Page } from 'puppeteer-core';
import { findFirefox } from '../scripts/browser.mjs';
import { type SomeHost, STRICT, someHost } from './some-host.ts';

// Playwright drives only a Firefox of its own; this is the one that people have, over WebDriver BiDi.
const executablePath = findFirefox();

if (executablePath === undefined) test.skip('no Firefox is installed here: its journeys are left out', () => {});
else test.describe('in Firefox', journeys);

function journeys(): void {
  let browser: Browser;
  let host: SomeHost;
  let page: Page;

  test.beforeAll(async () => {
    browser = await launch({ browser: 'firefox', executablePath, defaultViewport: { width: 1280, height: 800 } });
    host = await someHost('/sub/path/', { headers: STRICT });
  });
  test.beforeEach(async () => {
    page = await browser.newPage();
  });
  test.afterEach(() => page.close());
  test.afterAll(async () => {
    await browser.close();
    host.close();
  });

  test('first visit: a plug is pulled, and the whole cluster has the same run', async () => {
    await page.goto(`${host.url}index.html?tour`);
    await (await button(page, /^Pull the plug of kind-worker2/)).click();
    await (await button(page, /^About a minute/)).click();
    await button(page, /^Wait and see/);
    await (await button(page, /^Show the whole cluster/)).click();
    await button(page, /^Node kind-worker2, No power/);
  });

  test('the single file works from file://, with the terminal and Learn', async () => {
    await page.goto(`${pathToFileURL('dist/orrery.html')}?seed=1&speed=5`);
    await button(page, /^API server, running/);
    await (await button(page, /^Terminal$/)).click();
    await page.locator('>>> [aria-label$="Command line"]').click();
    await page.keyboard.type('kubectl run typed --image=nginx');
    await page.keyboard.press('Enter');
    await button(page, /^Pod typed, .*1 of 1 ready/);
    await page.goto(`${pathToFileURL('dist/orrery.html')}?page=learn/kubelet.html#1`);
    await button(page, /^API server/);
  });

  test('a manifest is written and applied', async () => {
    await page.goto(`${host.url}index.html?seed=1&speed=5`);
    await button(page, /^API server, running/);
    await page.keyboard.press('y');
    const editor = page.locator('>>> [aria-label="Manifest"]');
    await editor.click();
    await page.keyboard.down('Control');
    await page.keyboard.press('a');
    await page.keyboard.up('Control');
    await page.keyboard.type(
      '{apiVersion: v1, kind: Pod, metadata: {name: typed}, spec: {containers: [{name: c, image: nginx}]}}',
    );
    await page.keyboard.down('Control');
    await page.keyboard.press('Enter');
    await page.keyboard.up('Control');
    await button(page, /^Pod typed, .*1 of 1 ready/);
  });

  test('an embed works in a frame that may only run scripts', async () => {
    const plain = await someHost();
    const frame = `<iframe sandbox="allow-scripts" width="900" height="600" src="${plain.url}embed.html?autoplay=1&speed=5"></iframe>`;
    const docs = await someHost('/', { pages: { '/docs.html': `<!doctype html><title>Docs</title>${frame}` } });
    await page.goto(`${docs.url}docs.html`);
    const diagram = (await (await page.waitForSelector('iframe'))?.contentFrame()) as Frame;
    await button(diagram, /^API server, running/);
    await diagram.waitForFunction(() => /T\+[\d:]*[1-9]/.test(document.body.innerText));
    expect(plain.missing).toEqual([]);
    plain.close();
    docs.close();
  });
}

/** A button or a part of the diagram by its name, as soon as it is shown. */
async function button(where: Page | Frame, name: RegExp): Promise<ElementHandle> {
  const found = await where.waitForFunction(
    (pattern) =>
      [...document.querySelectorAll('button, [role="button"]')].find(
        (element) =>
          element.checkVisibility() &&
          !element.matches(':disabled') &&
          new RegExp(pattern).test(element.getAttribute('aria-label') ?? element.textContent ?? ''),
      ),
    { timeout: 60_000 },
    name.source,
  );
  return found as ElementHandle;
}
