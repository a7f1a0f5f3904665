/** What the reader finds after a reload or a restart of the browser. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { chooseInMainMenu } from './acts.ts';
import { kept, typeLine } from './free-play.ts';
import { hold } from './hold.ts';
import { builtIn, shown, stopAt } from './lesson-text.ts';
import { apiServer, button, commandLine, terminalOutput } from './locators.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

// With an empty storage the terminal is open.
test.use({ reducedMotion: 'reduce', storageState: { cookies: [], origins: [] } });

const HALF_TYPED = 'kubectl create secret generic db --from-literal=password=hunter';

const offer = (page: Page): Locator => page.getByRole('region', { name: say('clusters.title') });

async function deployWeb(page: Page): Promise<void> {
  await typeLine(page, 'kubectl create deployment web --image=nginx');
  await expect(terminalOutput(page)).toContainText('deployment.apps/web created');
}

async function expectWeb(page: Page): Promise<void> {
  await typeLine(page, 'kubectl get deployments -o name | sed s/deployment.apps/found/');
  await expect(terminalOutput(page)).toContainText('found/web');
}

/** Runs in the page. */
async function hasStoredSnapshot(): Promise<boolean> {
  const resultOf = <Result>(request: IDBRequest<Result>): Promise<Result> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const database = await resultOf(indexedDB.open('orrery-clusters', 1));
  const keys = await resultOf(database.transaction('clusters').objectStore('clusters').getAllKeys());
  database.close();
  return keys.flat().includes('resume');
}

test(
  'a restarted browser offers the work in the middle of the empty map',
  { tag: '@long' },
  async ({ playwright, launchOptions, baseURL }, info) => {
    const start = (viewport: { width: number; height: number }) =>
      playwright.chromium.launchPersistentContext(info.outputPath('profile'), { ...launchOptions, baseURL, viewport });
    const first = await start({ width: 1280, height: 800 });
    const page = await first.newPage();
    await page.goto('index.html?seed=3');
    await deployWeb(page);
    await commandLine(page).fill(HALF_TYPED);
    await kept(page, HALF_TYPED);
    // A look around another cluster does not hide it.
    await page.goto('index.html?seed=4');
    await typeLine(page, 'kubectl get nodes');
    await kept(page, 'get nodes');
    await first.close();

    const second = await start({ width: 390, height: 844 });
    const next = await second.newPage();
    await next.goto('index.html');
    await expect(offer(next).getByRole('heading')).toHaveText(say('clusters.goOn'));
    await expect(offer(next)).toBeInViewport({ ratio: 1 });
    await next.setViewportSize({ width: 1280, height: 800 });
    await button(offer(next), say('clusters.open')).click();
    await expect(offer(next)).toBeHidden();
    await expect(commandLine(next)).toHaveValue(HALF_TYPED);
    await expectWeb(next);
    await second.close();
  },
);

test('a half-typed command and the text in vi survive a reload, and stay out of a saved file', async ({ page }) => {
  await page.goto('index.html?seed=3');
  await commandLine(page).fill(HALF_TYPED);
  await kept(page, HALF_TYPED);
  await commandLine(page).pressSequentially('2');
  await page.reload();
  await expect(commandLine(page)).toHaveValue(`${HALF_TYPED}2`);
  await button(page, pattern`^${say('app.share')}$`).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: say('commands.save-run') }).click(),
  ]);
  expect(readFileSync(await file.path(), 'utf8')).not.toContain('hunter');

  await typeLine(page, 'vi notes.txt');
  const vi = page.getByRole('region', { name: like('terminal.editing') });
  await vi.getByRole('textbox').fill('not saved yet');
  await kept(page, 'not saved yet');
  await page.reload();
  await vi.getByText('not saved yet').waitFor();
  await button(vi, say('terminal.save')).click();
  await expect(commandLine(page)).toHaveValue('');
  await typeLine(page, 'cat notes.txt');
  await expect(terminalOutput(page)).toContainText('not saved yet');
});

for (const [how, command] of [
  ['after a click', 'echo early-$((6*7))'],
  ['without a click', 'alias a=b; echo early-$((6*7))'],
] as const) {
  test(`keys that are typed ${how} before the terminal has loaded reach it`, async ({ page }) => {
    const { release } = await hold(page, /CoachedTerminal.*\.js/);
    await page.goto('index.html?seed=3', { waitUntil: 'commit' });
    await expect(apiServer(page)).toBeVisible();
    if (how === 'after a click') await page.locator('[data-tool="terminal"] [data-dark]').click();
    await page.keyboard.type(`${command}\nkubectl g`);
    await expect(commandLine(page)).toBeHidden();
    release();
    await expect(terminalOutput(page)).toContainText('early-42');
    await page.keyboard.type('et');
    await expect(commandLine(page)).toHaveValue('kubectl get');
  });
}

test('a long run of free play reopens from its snapshot, and can still be undone', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('index.html?seed=3&shop&view=map');
  await expect(commandLine(page)).toBeVisible();
  // The story of an action near the beginning would be replayed from there.
  await advance(page, 150);
  await deployWeb(page);
  // A run gets a snapshot once its replay would be slow, which depends on the machine.
  await expect(async () => {
    await advance(page, 300);
    expect(await page.evaluate(hasStoredSnapshot)).toBe(true);
  }).toPass();
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message: { type: string; run?: object; resumePoint?: string }) {
      // Without the snapshot, the engine would have to replay the run, and would refuse these options.
      const run = { ...message.run, options: { workers: 1e9 } };
      const isSpoilt = message.type === 'load' && sessionStorage.tried === undefined;
      postMessage.call(this, isSpoilt ? { ...message, run } : message);
      if (isSpoilt) sessionStorage.tried = 'yes';
    };
  });
  await page.reload();
  await expect(page.getByText(say('runs.backAfterReload'))).toBeVisible();
  await page.reload();
  await expectWeb(page);
  await typeLine(page, 'undo');
  await expect(terminalOutput(page)).toContainText('Undone: kubectl create deployment web ');
});

test('a presentation goes on after a reload', { tag: '@long' }, async ({ page }) => {
  const leave = page.getByRole('button', { name: pattern`^${say('app/presenter.labels.leave')}` });
  await page.goto('index.html?seed=3');
  await deployWeb(page);
  await page.getByRole('button', { name: pattern`^${say('commands.present')}` }).click();
  await expect(leave).toBeVisible();
  await page.reload();
  await expect(page.getByText(say('runs.backAfterReload'))).toBeVisible();
  await leave.click();
  await expectWeb(page);
  await page.reload();
  await expect(commandLine(page)).toBeVisible();
  await expect(leave).toBeHidden();
});

test('a presented lecture is at the same slide after a reload', { tag: '@long' }, async ({ page }) => {
  const lecture = builtIn('architecture');
  const slide = stopAt(lecture, 2);
  const place = page.getByText(`2 / ${lecture.stops.length}`, { exact: true });
  const wall = page.locator('main[aria-busy="false"]');
  await page.goto('index.html?teach');
  await button(page, say('app/presenter.lessons.ready.present')).first().click();
  await expect(wall).toBeVisible();
  await page.keyboard.press('g');
  await button(page, slide.name).click();
  await expect(place).toBeVisible();
  await kept(page, '"index":1');
  await page.reload();
  await expect(place).toBeVisible();
  await expect(wall).toContainText(shown(slide.intro));
});

test('Cancel during the replay after a reload leaves the run as it was stored', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=3');
  await deployWeb(page);
  await kept(page, '"names":["web"]');
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message: { type: string; run?: object }) {
      const run = { ...message.run, until: { at: 2 ** 40, after: 2 ** 40 } };
      const isEndless = message.type === 'load' && sessionStorage.tried === undefined;
      postMessage.call(this, isEndless ? { type: 'load', run } : message);
      if (isEndless) sessionStorage.tried = 'yes';
    };
  });
  await page.reload();
  await expect(page.getByText(like('app.loadingRun', { percent: 0 }))).toBeVisible();
  await page.waitForFunction(() => sessionStorage.tried);
  await button(page, say('app.cancel')).click();
  await expect(offer(page)).toContainText('web');
  await typeLine(page, 'kubectl get deployments');
  await expect(terminalOutput(page)).toContainText('No resources found');
  await chooseInMainMenu(page, say('commands.clusters'));
  await button(page, say('clusters.openNamed', { name: 'web' })).click();
  await expectWeb(page);
});
