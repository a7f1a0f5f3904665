import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { toPayload } from '../src/runs/file/payload.ts';
import { chooseInMainMenu } from './acts.ts';
import { openTerminal } from './dock.ts';
import { deployWeb, kept, typeLine, webService } from './free-play.ts';
import { apiServer, button, commandLine, terminalOutput } from './locators.ts';
import { advance } from './time.ts';
import { pattern, say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

const CHALLENGE = readFileSync('src/lessons/course/challenges/wrong-door.yaml', 'utf8')
  .replace('seconds: 10', 'seconds: 2')
  .replace(
    /^vary:\n( .*\n)+/m,
    'vary: { all: [{ app: shop, nodePort: 30080, image: nginx, port: 80, wrong: 8080, pages: /srv }] }\n',
  );
const TITLE = /^title: (.*)/m.exec(CHALLENGE)?.[1];
const SOLUTION = `kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`;

const GOAL = /^ {6}text: (.*)/m.exec(CHALLENGE)?.[1];

const moves = (page: Page, count: number): Locator =>
  page.getByText(say('lesson.goal.moves', { count }), { exact: true });

async function solve(page: Page): Promise<void> {
  await typeLine(page, SOLUTION);
  await expect(terminalOutput(page)).toContainText('service/shop patched');
  await advance(page, 10);
  await kept(page, '"phase":"reached"');
}

test('the cluster of free play survives a trip to Learn and to a lesson', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=7');
  await deployWeb(page);
  await chooseInMainMenu(page, say('site.pages.learn'));
  await page.getByRole('link', { name: say('site.pages.play') }).click();
  await expect(webService(page)).toBeVisible();
  await page.goto('index.html?lesson=etcd');
  await kept(page, '"id":"etcd"');
  await page.goto('index.html?workers=1');
  await expect(apiServer(page)).toBeVisible();
  await expect(webService(page)).toBeHidden();
  await page.goto('./');
  await expect(webService(page)).toBeVisible();
});

test('a half-solved challenge survives a reload and a trip, until it is started again', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/wrong-door.html?seed=1#1');
  await typeLine(page, 'kubectl scale deployment wiki --replicas=2');
  await expect(terminalOutput(page)).toContainText('deployment.apps/wiki scaled');
  await kept(page, '"moves":1');
  await page.reload();
  await expect(terminalOutput(page)).toContainText('deployment.apps/wiki scaled');
  await page.getByRole('link', { name: say('learn.learn') }).click();
  await page.goto('learn/wrong-door.html?seed=1#1');
  await typeLine(page, 'kubectl label deployment wiki seen=yes');
  await expect(moves(page, 2)).toBeVisible();
  await button(page, say('learn.again')).click();
  await kept(page, '"moves":0');
  await expect(terminalOutput(page)).not.toContainText('scaled');
});

test("a teacher's challenge stays solved, and counts as progress", { tag: '@long' }, async ({ page }) => {
  await page.goto(`learn/index.html#lesson=${await toPayload(CHALLENGE, 'lesson')}`);
  await solve(page);
  await page.reload();
  await expect(page.getByRole('heading', { name: say('lesson.goal.met', { moves: 1 }) })).toBeVisible();
  const { lessons } = JSON.parse(await page.evaluate(() => localStorage['orrery.progress']));
  expect(Object.values(lessons)).toMatchObject([{ isDone: true, moves: 1 }]);
});

test('a solved challenge is saved with its moves', { tag: '@long' }, async ({ page, browser, baseURL }) => {
  await page.goto(`index.html#lesson=${await toPayload(CHALLENGE, 'lesson')}`);
  await expect(moves(page, 0)).toBeVisible();
  await openTerminal(page);
  await solve(page);
  await button(page, pattern`^${say('app.share')}$`).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: say('commands.save-run') }).click(),
  ]);
  const saved = readFileSync(await file.path(), 'utf8');
  // Earlier versions did not write the number.
  for (const text of [saved, saved.replace('"moves"', '"unknown"')]) {
    const fresh = await browser.newPage({ baseURL });
    await fresh.goto(`index.html#run=${await toPayload(text, 'run')}`);
    await expect(fresh.getByRole('progressbar', { name: GOAL })).toHaveAttribute('aria-valuenow', '2');
    await expect(moves(fresh, 1)).toBeVisible();
    await fresh.close();
  }
});

test('Learn opens a lesson file in UTF-16, and has it after a reload', async ({ page }) => {
  const open = async (buffer: Buffer): Promise<void> => {
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      button(page, say('learn.own.open')).click(),
    ]);
    await chooser.setFiles({ name: 'mine.yaml', mimeType: 'text/yaml', buffer });
  };
  await page.goto('learn/index.html', { waitUntil: 'networkidle' });
  await open(Buffer.from('title: caf\xe9', 'latin1'));
  await expect(page.getByRole('status')).toContainText('mine.yaml');
  await open(Buffer.from(`\ufeff${CHALLENGE}`, 'utf16le'));
  await expect(page.getByRole('heading', { name: TITLE })).toBeVisible();
  await page.reload();
  await expect(commandLine(page)).toBeVisible();
});
