import { expect, type Page, test } from '@playwright/test';
import { apiServer, node } from './locators.ts';
import { type SomeHost, STRICT, someHost } from './some-host.ts';
import { say } from './words.ts';

const SNIPPET = (address: string) =>
  `<!doctype html><title>Docs</title><iframe src="${address}" title="diagram" width="900" height="600"
     sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"></iframe>`;

const hosts: SomeHost[] = [];

async function host(...wanted: Parameters<typeof someHost>): Promise<SomeHost> {
  const made = await someHost(...wanted);
  hosts.push(made);
  return made;
}

test.afterEach(() => {
  for (const made of hosts.splice(0)) made.close();
});

/** What goes wrong in the page, and what it asks for outside its own path. */
function listen(page: Page, own: string): string[] {
  const heard: string[] = [];
  page.on('request', (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(own)) heard.push(request.url());
  });
  page.on('pageerror', (error) => heard.push(error.message));
  // What the server's policy forbids is said here.
  page.on('console', (message) => {
    if (message.type() === 'error') heard.push(message.text());
  });
  return heard;
}

for (const { what, headers, tag } of [
  { what: 'an ordinary server', headers: {}, tag: ['@long'] },
  { what: 'a strict server', headers: STRICT, tag: [] },
]) {
  test(`the page works below a path of ${what}, its editor too`, { tag }, async ({ page }) => {
    const { url, missing } = await host('/sub/path/', { headers });
    const heard = listen(page, url);
    await page.goto(`${url}index.html?seed=1&paused`);
    await expect(apiServer(page)).toBeVisible();
    await page.keyboard.press('y');
    const editor = page.getByRole('textbox', { name: say('editor.manifest') });
    await expect(editor).toContainText('kind: Deployment');
    // Lines stand below each other only where the editor has its styles.
    const [first, second] = await Promise.all([0, 1].map((line) => editor.locator('.cm-line').nth(line).boundingBox()));
    expect(second?.y).toBeGreaterThan((first?.y ?? 0) + 10);
    expect(await editor.evaluate((element) => getComputedStyle(element).whiteSpace)).toBe('break-spaces');
    expect(heard).toEqual([]);
    expect(missing).toEqual([]);
  });

  test(`an embed of ${what} works in a frame that may only run scripts`, { tag }, async ({ page }) => {
    const { url, missing } = await host('/sub/path/', { headers });
    const docs = await host('/', { pages: { '/docs.html': SNIPPET(`${url}embed.html?seed=1&autoplay=1&speed=5`) } });
    await page.goto(`${docs.url}docs.html`);
    const frame = page.frameLocator('iframe');
    await expect(node(frame, 'kind-worker3')).toBeVisible();
    const clock = frame.getByText(/^T\+\d/);
    const start = await clock.textContent();
    await expect(clock).not.toHaveText(start ?? '');
    const diagram = page.frames()[1];
    await expect.poll(() => diagram?.evaluate(() => document.fonts.check('16px Inter'))).toBe(true);
    expect(missing).toEqual([]);
    // Where the server forbids a worker that starts from a Blob, the engine runs in the page.
    expect(page.workers()).toHaveLength(headers === STRICT ? 0 : 1);
    const [opened] = await Promise.all([
      page.waitForEvent('popup'),
      frame.getByRole('link', { name: say('embed.open') }).click(),
    ]);
    await expect(node(opened, 'kind-worker3')).toBeVisible();
  });
}

test('on a slow connection, Learn keeps what was opened before its script arrived', { tag: '@long' }, async ({
  page,
}) => {
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  await page.route('**/assets/*.js', (route) => arrived.then(() => route.continue()));
  await page.goto('learn/index.html', { waitUntil: 'domcontentloaded' });
  const shelf = page.locator('summary', { hasText: say('learn.ways.chapters.title') });
  await shelf.press('Enter');
  const written = await shelf.elementHandle();
  arrive();
  await expect.poll(() => written?.evaluate((element) => element.isConnected)).toBe(false);
  await expect(page.getByRole('link', { name: say('learn.startWith', { title: 'kubectl' }) })).toBeVisible();
  await expect(shelf).toBeFocused();
});
