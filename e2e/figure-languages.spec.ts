import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { type SomeHost, someHost } from './some-host.ts';
import { say } from './words.ts';

const WEB = 'prepare: kubectl create deployment web --image=nginx:1.27\nrun: kubectl scale deploy/web --replicas=2';
const LANGUAGES = ['zh', 'en', 'de'] as const;
const SLOW = { timeout: 90_000 };

let orrery: SomeHost;
let docs: SomeHost | undefined;

test.beforeAll(async () => {
  orrery = await someHost('/orrery/');
});
test.afterEach(() => docs?.close());
test.afterAll(() => orrery.close());

/** A German page without a build. Its English figure names no language. */
async function openFigures(page: Page, codes: readonly string[], headers = {}): Promise<Locator> {
  const blocks = codes.map((code) => `<pre class="orrery">${WEB}${code === 'en' ? '' : `\nlang: ${code}`}</pre>`);
  const head = `<!doctype html><html lang="de"><title>Docs</title><script src="${orrery.url}kube-orrery.js"></script>`;
  docs = await someHost('/', { headers, pages: { '/': head + blocks.join('') } });
  await page.goto(docs.url);
  return page.getByRole('figure');
}

async function expectLanguages(figures: Locator): Promise<void> {
  for (const [i, code] of LANGUAGES.entries()) {
    await figures.nth(i).scrollIntoViewIfNeeded();
    await expect(figures.nth(i).locator('figcaption')).toHaveText(say('figures.calm', {}, code), SLOW);
    await expect(figures.nth(i).getByRole('button', { name: say('figure-player.play', {}, code) })).toBeVisible();
  }
  expect(await figures.page().evaluate(() => 'translation' in globalThis)).toBe(false);
}

test('each figure of a page has its own language, also in its exports and in Orrery', { tag: '@long' }, async ({
  page,
}) => {
  const figures = await openFigures(page, LANGUAGES);
  await expectLanguages(figures);
  const chinese = figures.first();
  const name = (key: string): { name: string; exact: true } => ({
    name: say(`figure-player.${key}`, {}, 'zh'),
    exact: true,
  });
  await expect(chinese).toHaveAttribute('lang', 'zh-Hans');
  await chinese.getByRole('button', name('play')).click();
  await expect(chinese.getByRole('button', name('replay'))).toBeVisible(SLOW);
  await expect(chinese.locator('figcaption')).toHaveText(/[\u4e00-\u9fff]/);
  await chinese.getByRole('button', name('more')).click();
  await expect(page.getByRole('menuitem', name('open'))).toHaveAttribute('href', /index\.html\?lang=zh#run=/);
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', name('svg')).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/Noto Sans CJK SC.*[\u4e00-\u9fff]/s);
});

test('figures keep their languages where a policy forbids workers', async ({ page }) => {
  const policy = `default-src 'none'; script-src ${orrery.url}; worker-src 'none'`;
  await expectLanguages(await openFigures(page, LANGUAGES, { 'content-security-policy': policy }));
});

test('a figure says that it has no such language', { tag: '@long' }, async ({ page }) => {
  const figure = await openFigures(page, ['fr']);
  const mistake = say('figures.language', { given: 'fr', known: 'en, de, es, zh' });
  await expect(figure).toContainText(`Line 3: ${mistake}`, SLOW);
});
