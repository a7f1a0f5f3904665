import { expect, type Page, test } from '@playwright/test';
import { hold } from './hold.ts';

/** The markup of the diagram's boxes, once it has stopped changing. */
async function pictureOf(page: Page): Promise<string> {
  const read = (): Promise<string> => page.locator('.react-flow__nodes').innerHTML();
  for (let before = await read(); ; ) {
    await page.waitForTimeout(600);
    const now = await read();
    if (now === before) return now;
    before = now;
  }
}

/** Resolves when the engine has answered: the page then loads the code that keeps its run. */
const engineHasTakenOver = (page: Page): Promise<unknown> => page.waitForRequest(/assets\/keep-/);

test('the HTML says what Orrery is before any script has arrived', async ({ page }) => {
  const { release } = await hold(page, /\.js$/);
  await page.goto('index.html', { waitUntil: 'commit' });
  const heading = page.getByRole('heading', { name: 'A working model of Kubernetes' });
  await expect(heading).toBeVisible();
  await expect(page.getByRole('link', { name: 'Learn' })).toBeVisible();
  release();
  await expect(page.getByRole('button', { name: 'Deploy a web app' })).toBeEnabled();
  await expect(heading).toHaveCount(0);
});

test('the page is shown while the diagram is on its way, and offers its first step only with the diagram', async ({
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const { release } = await hold(page, /react-flow/);
  await page.goto('index.html', { waitUntil: 'commit' });
  const deploy = page.getByRole('button', { name: 'Deploy a web app' });
  await expect(deploy).toBeDisabled();
  expect(requested.filter((url) => /woff2|engine\.worker/.test(url))).toEqual([]);
  release();
  await expect(deploy).toBeEnabled();
  const hub = page.locator('[data-id=apiserver] text').first();
  await expect(hub).toHaveCSS('font-family', /^"?Inter/);
  await expect(page.locator('[data-awaits-fonts]')).toHaveCount(0);
});

test('without the recording the page waits for the engine', async ({ page }) => {
  await page.route(/recorded-start/, (route) => route.abort());
  await page.goto('index.html');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
});

test('the cluster is shown before the engine is there, and commands wait for it', async ({ page }) => {
  const { asked, release } = await hold(page, /engine\.worker/);
  await page.goto('index.html');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
  await asked;
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  release();
  await page.getByRole('button', { name: 'Skip to the result' }).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
});

test('the picture does not change when the engine takes over from the recording', async ({ page }) => {
  const { release } = await hold(page, /engine\.worker/);
  await page.goto('index.html');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
  await expect(page.locator('[data-awaits-fonts]')).toHaveCount(0);
  const recorded = await pictureOf(page);
  release();
  await engineHasTakenOver(page);
  expect(await pictureOf(page)).toBe(recorded);
});

test('"Skip to the result" stays under the pointer while steps are listed', async ({ page }) => {
  await page.goto('index.html');
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  const skip = page.getByRole('button', { name: 'Skip to the result' });
  const place = await skip.boundingBox();
  await expect(page.getByRole('button', { name: /3 pods are created/ })).toBeVisible();
  expect(await skip.boundingBox()).toEqual(place);
});
