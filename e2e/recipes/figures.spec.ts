import { expect, type Page } from '@playwright/test';
import { say } from '../words.ts';
import { build } from './build.ts';
import { type DocsSite, SITES, WITH_THE_SCRIPT_ALONE } from './sites.ts';
import { SITE, test } from './test.ts';

const SLOW = { timeout: 90_000 };

test.use({ viewport: { width: 720, height: 1000 } });

/** Begins on a page without figures, and comes to them twice. Returns the addresses that were asked for. */
async function readFigures(page: Page, { hasRouter = false, darken }: DocsSite): Promise<string[]> {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(SITE, { waitUntil: 'networkidle' });
  await page.evaluate('isFirstDocument = true');
  const picture = page.getByRole('img', { name: /Deployment web/ }).first();
  await page.getByRole('link', { name: 'See the update' }).click();
  await expect(picture).toBeVisible(SLOW);
  expect(await page.evaluate("'isFirstDocument' in window")).toBe(hasRouter);

  await page.getByRole('button', { name: say('figure-player.play'), exact: true }).click();
  await page.goBack();
  await page.getByRole('link', { name: 'See the update' }).click();
  await page.getByRole('button', { name: 'Delete /ready' }).click(SLOW);
  await expect(page.getByText(say('figure-player.done'), { exact: true })).toBeVisible(SLOW);
  if (darken) {
    // In a narrow window, some themes put their switch into a menu.
    await page.setViewportSize({ width: 1280, height: 1000 });
    await darken(page);
    await expect(page.locator('figure[data-theme=dark]')).toHaveCount(2);
  }
  await page.screenshot({ path: test.info().outputPath('page.png'), fullPage: true });
  return asked;
}

for (const [name, site] of Object.entries<DocsSite>(SITES)) {
  test(`with ${name}, the manual's figures play without the engine`, async ({ page, publish }) => {
    await publish(site);
    const asked = await readFigures(page, site);
    expect(asked.filter((url) => /figures\/engine/.test(url))).toEqual([]);
  });

  test(`with ${name}, a wrong caption fails the build`, () => {
    const file = `${site.pages}/updating.md`;
    const text = site.files[file] ?? '';
    // No other site has this text, so the engine runs inside this generator, whatever the cache holds.
    const files = { ...site.files, [file]: text.replace('  request lost:', `  node not ready: ${name}.`) };
    const { status, printed } = build({ ...site, name: 'wrong', files });
    const line = text.split('\n').findIndex((one) => one.includes('request lost:')) + 1;
    expect(printed).toContain(`updating.md:${line}: This caption is never shown`);
    expect(status).not.toBe(0);
  });
}

for (const [name, site] of Object.entries<DocsSite>(WITH_THE_SCRIPT_ALONE))
  test(`with ${name} and no Node, the manual's figures play from a CDN`, async ({ page, publish }) => {
    await publish(site);
    await readFigures(page, site);
  });
