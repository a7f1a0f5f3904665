import { expect, type Page, test } from '@playwright/test';
import { textBelow } from './text-size.ts';

const clock = (page: Page) => page.getByText(/^T\+\d/);

/** A press within the first moment of a question is taken for a stray one. */
const readQuestion = (page: Page) => page.waitForTimeout(600);

const told = (page: Page) => page.getByText(/^(Step \d+ of |\d+ \/ )\d+$/);

test('presenting, as with a clicker: full screen, beat by beat and back, blank, and leave', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await expect(told(page)).toHaveText(/^Step \d of 9$/);
  await page.keyboard.press('Space');
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: /^Leave/ })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await expect(clock(page)).toContainText('paused');

  // On a busy computer the story has gone on before the pause.
  await expect(told(page)).toHaveText(/^\d \/ 9$/);
  const first = Number.parseInt(await told(page).innerText(), 10);
  await page.keyboard.press('PageDown');
  await expect(told(page)).toHaveText(`${first + 1} / 9`);
  await page.keyboard.press('ArrowRight');
  await expect(told(page)).toHaveText(`${first + 2} / 9`);
  await page.keyboard.press('PageUp');
  await expect(told(page)).toHaveText(`${first + 1} / 9`);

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
  // A busy engine can stand still for a moment before it hears of the scrolling.
  await expect.poll(async () => (await moves()) || (await moves())).toBe(false);
  expect(await moves()).toBe(false);
  await page.getByTitle('diagram').scrollIntoViewIfNeeded();
  await expect.poll(moves).toBe(true);
});

test.describe('from the back row', () => {
  test.use({ viewport: { width: 1280, height: 720 } });
  const SLOW = { timeout: 30_000 };
  const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
  const isReadable = (page: Page) => expect.poll(() => textBelow(page, 20)).toEqual([]);
  const wall = (page: Page) => page.locator('main[data-phase]');

  async function press(page: Page): Promise<void> {
    await page.keyboard.press('PageDown');
    await expect(wall(page)).toHaveAttribute('aria-busy', 'false', SLOW);
  }

  test('a run of one’s own has no small text in any view, and a typed command gets its output', async ({ page }) => {
    await page.goto('index.html?seed=1');
    await button(page, 'Deploy a web app').click();
    await button(page, 'Skip to the result').click();
    await expect(page.locator('[data-part^="Pod/default/web"]').first()).toBeVisible();
    await expect.poll(async () => (await textBelow(page, 20)).join()).toMatch(/1\d\.\d px: web-/);
    await page.keyboard.press('p');
    for (const view of ['machines', 'apps', 'idea/cluster']) {
      await expect(page.locator(`[data-view="${view}"] [data-part^="Pod/default/web"]`).first()).toBeVisible();
      await isReadable(page);
      await page.keyboard.press('v');
    }
    await page.keyboard.press('t');
    await expect(page.locator('[data-prompt]')).toBeFocused();
    await page.keyboard.type('kubectl get pods -o wide\n');
    await expect(page.locator('samp', { hasText: /Running.*kind-worker2/ })).toBeVisible(SLOW);
    await isReadable(page);
  });

  test('a clicker does the task of a chapter, and stays for its result', async ({ page }) => {
    await page.goto('index.html?seed=1&lesson=controller-manager');
    const task = page.getByText('Click the pod to delete it').first();
    await expect(task).toBeVisible();
    await button(page, /^Present/).click();
    for (const shown of [task, page.getByText('famous for bringing things back'), page.getByText('All customers are')])
      await expect(shown).toBeVisible();
    await expect(button(page, 'Examples')).toBeHidden();
    await isReadable(page);
    await press(page);
    await expect(page.getByText('No object says that this pod should exist').first()).toBeVisible();
    await expect(page.getByText('pod "shop" deleted')).toBeVisible();
    await isReadable(page);
    await press(page);
    await expect(page.getByText('A Deployment is such an object').first()).toBeVisible();
  });

  test('every slide of the lecture can be read, and no question has a picture beside it', async ({ page }) => {
    test.setTimeout(400_000);
    await page.goto('index.html?teach');
    await button(page, 'Present it').click();
    await expect(page.getByRole('heading', { name: 'The architecture of Kubernetes' })).toBeVisible(SLOW);
    const seen = { questions: 0, marked: 0 };
    while (!(await page.getByRole('heading', { name: 'All eight parts' }).isVisible())) {
      await press(page);
      await isReadable(page);
      await expect(page.getByRole('alert')).toHaveCount(0);
      seen.marked += await page.locator('mark').count();
      if (!(await page.getByText('Hands up!').isVisible())) continue;
      seen.questions++;
      await expect(page.getByRole('application')).toBeHidden();
      await readQuestion(page);
    }
    expect(seen.questions).toBeGreaterThan(10);
    expect(seen.marked).toBeGreaterThan(4);
  });
});

test('a copy of the lecture is rearranged in the editor, kept across a reload, and presented', async ({ page }) => {
  test.slow();
  const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
  await page.goto('index.html?teach');
  await expect(button('Present it')).toBeVisible();
  await button('Edit a copy').click();
  await button(/A shop on three machines/).click();
  await expect(page.getByRole('img', { name: 'A shop on three machines' })).toBeVisible({ timeout: 30_000 });
  await button('Move this stop up').click();
  await button(/^2\s*The architecture/).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
  await button('Add a stop').click();
  await page.getByRole('menuitem', { name: 'A slide with bullet points' }).click();
  await page.getByRole('textbox', { name: 'Minutes' }).fill('5');
  await expect(page.getByText('37 stops, 93 minutes')).toBeVisible();
  await page.reload();
  await button('Go on with my draft').click();
  await button(/My heading/).click();
  await button('Present from this stop').click();
  await expect(page.getByRole('heading', { name: 'My heading' })).toBeVisible({ timeout: 30_000 });
  await expect(page.getByText('3 / 37')).toBeVisible();
  // Presses that come while a stop is prepared must not give away the answer to its question.
  await page.keyboard.press('g');
  await button(/A pod that is too large/).evaluate(async (stop: HTMLElement) => {
    stop.click();
    await new Promise((resolve) => setTimeout(resolve));
    for (let i = 0; i < 3; i++) document.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  });
  await expect(page.getByText('Hands up!')).toBeVisible({ timeout: 30_000 });
  await expect(page.locator('main[data-phase="before"][aria-busy="false"]')).toBeVisible();
  // A press shows one step, and End shows the result.
  await page.keyboard.press('g');
  await button(/A node dies/).click();
  for (const shown of ['a whole machine loses power', 'Hands up!', 'The cluster is not told']) {
    await expect(page.locator('main[aria-busy="false"]')).toContainText(shown, { timeout: 30_000 });
    if (shown === 'Hands up!') await readQuestion(page);
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('main[aria-busy="false"]')).toContainText('still route to', { timeout: 30_000 });
  await expect(page.getByRole('img', { name: 'Press for next step' })).toBeVisible();
  await page.keyboard.press('End');
  await expect(page.getByText('NotReady', { exact: true })).toBeVisible({ timeout: 30_000 });
  await page.keyboard.press('Escape');
  await expect(page.getByRole('textbox', { name: 'Heading' })).toHaveValue('A node dies', { timeout: 30_000 });
});
