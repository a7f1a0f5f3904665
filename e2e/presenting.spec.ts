import { expect, type Page, test } from '@playwright/test';

const clock = (page: Page) => page.getByText(/^T\+\d/);

const told = (page: Page) => page.getByText(/^Step \d+ of \d+$/);

test('presenting, as with a clicker: full screen, beat by beat and back, blank, and leave', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await expect(told(page)).toHaveText('Step 1 of 9');
  await page.keyboard.press('Space');
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: /^Leave/ })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await expect(clock(page)).toContainText('paused');

  await page.keyboard.press('PageDown');
  await expect(told(page)).toHaveText('Step 2 of 9');
  await page.keyboard.press('ArrowRight');
  await expect(told(page)).toHaveText('Step 3 of 9');
  await page.keyboard.press('PageUp');
  await expect(told(page)).toHaveText('Step 2 of 9');

  await page.keyboard.press('b');
  await expect(page.getByRole('status', { name: /blank/i })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('status', { name: /blank/i })).toBeHidden();

  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Present' })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement === null)).toBe(true);
});

test('at the end of a story the keys say so, and time stands still', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
  const before = await clock(page).textContent();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('status').filter({ hasText: 'That was the last step.' })).toBeVisible();
  await expect(clock(page)).toHaveText(before ?? '');
});

test('time in an embed runs only while it is on the screen', async ({ page, baseURL }) => {
  const frame = `<iframe title="diagram" sandbox="allow-scripts" width="900" height="600" src="${baseURL}embed.html?seed=1&autoplay=1&speed=1"></iframe>`;
  await page.route('**/host-page.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>Docs</title>${frame}<p style="height: 5000px">Much text.</p><a href="#">End</a>`,
    }),
  );
  await page.goto('host-page.html');
  const time = page.frameLocator('iframe').getByText(/^T\+\d/);
  const moves = async (): Promise<boolean> => {
    const before = await time.textContent();
    // The clock is shown with milliseconds and drawn each frame: in twenty of them it moves, or it stands.
    await page.evaluate(async () => {
      for (let i = 0; i < 20; i += 1) await new Promise(requestAnimationFrame);
    });
    return (await time.textContent()) !== before;
  };
  await expect.poll(moves).toBe(true);
  await page.getByRole('link', { name: 'End' }).scrollIntoViewIfNeeded();
  await expect.poll(moves).toBe(false);
  expect(await moves()).toBe(false);
  await page.getByTitle('diagram').scrollIntoViewIfNeeded();
  await expect.poll(moves).toBe(true);
});

test('a clicker does the task of a chapter, and stays for its result', async ({ page }, info) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('index.html?seed=1&lesson=controller-manager');
  const task = page.getByText('Click the pod to delete it').first();
  await expect(task).toBeVisible();
  await page.getByRole('button', { name: /^Present/ }).click();
  await expect(page.getByRole('button', { name: /^Leave/ })).toBeVisible();
  await expect(task).toBeVisible();
  await page.screenshot({ path: info.outputPath('task.png') });
  await page.keyboard.press('PageDown');
  await expect(page.getByText('No object says that this pod should exist').first()).toBeVisible();
  await page.screenshot({ path: info.outputPath('result.png') });
  await page.keyboard.press('PageDown');
  await expect(page.getByText('A Deployment is such an object').first()).toBeVisible();
});
