import { expect, test } from '@playwright/test';
import { button, object } from './locators.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { say } from './words.ts';

const SLOW = { timeout: 60_000 };
const MARKUP = '<b id=x>bold</b>';
const ECHO = `show: [output]\nbutton: { label: Print, run: "echo '${MARKUP.replaceAll('<', '&lt;')}'" }`;
const LOUD = `body { text-transform: uppercase; word-spacing: -4px; text-shadow: 1px 1px red; text-indent: 2em; --thumb: 90px }
  button, svg, figcaption, .stage { display: none !important }
  figure { width: fit-content }`;

let cdn: SomeHost;
let docs: SomeHost;

test.beforeAll(async () => {
  cdn = await someHost('/npm/kube-orrery/dist/', { isCdn: true });
  const page = (body: string): string =>
    `<!doctype html><title>Docs</title><script defer src="${cdn.url}kube-orrery.js"></script>${body}`;
  docs = await someHost('/', {
    pages: {
      '/echo.html': page(`<style>${LOUD}</style><figure><kube-orrery>${ECHO}</kube-orrery></figure>`),
      '/parts.html': page('<kube-orrery>view: architecture\nlinks: { etcd: "#store" }</kube-orrery>'),
    },
  });
});
test.afterAll(() => {
  cdn.close();
  docs.close();
});

test("a figure keeps its own styles, and shows the cluster's answer as text", async ({ page }) => {
  await page.goto(`${docs.url}echo.html`);
  await button(page, 'Print').click(SLOW);
  const printed = page.locator('text').getByText(MARKUP, { exact: true });
  await expect(printed).toBeVisible(SLOW);
  await expect(page.locator('#x')).toHaveCount(0);
  const own = { 'text-transform': 'none', 'word-spacing': '0px', 'text-shadow': 'none', 'text-indent': '0px' };
  for (const [name, value] of Object.entries(own)) await expect(printed).toHaveCSS(name, value);
  await expect(page.locator('figure.wide')).toBeVisible();
  expect(await page.evaluate('document.styleSheets.length + document.adoptedStyleSheets.length')).toBe(1);
});

test('a figure leads to no page that its CDN serves as plain text', { tag: '@long' }, async ({ page, context }) => {
  // It unpacks the single file twice.
  test.slow();
  await page.goto(`${docs.url}parts.html`);
  await page.getByRole('button', { name: /^etcd/ }).click(SLOW);
  await expect(page.getByRole('link')).toHaveAttribute('href', '#store');
  await page.getByRole('button', { name: /^kube-scheduler/ }).click();
  await expect(page.locator('figcaption')).toContainText('kube-scheduler');
  await button(page, say('figure-player.more')).click();
  const open = page.locator('a[role=menuitem][href]');
  await expect(open).toBeVisible(SLOW);
  await expect(page.getByRole('link')).toHaveCount(0);
  const opening = context.waitForEvent('page');
  await open.click();
  const whole = await opening;
  await expect(object(whole, 'Pod', 'web-').first()).toBeVisible(SLOW);
  await whole.evaluate("orreryFile.location.assign('learn/architecture.html#scheduler')");
  await expect(whole.getByRole('alert').filter({ hasText: 'Reload' })).toBeVisible();
  await whole.reload();
  await expect(whole.getByRole('link', { name: say('architecture.chapter') })).toBeVisible(SLOW);
});
