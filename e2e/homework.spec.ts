import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type FrameLocator, type Page, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { COMPLETE_EXAMPLE, lessonOf } from '../src/lessons/homework/test-example.ts';
import { fromPayload, toPayload } from '../src/runs/file/payload.ts';
import { findings } from './findings.ts';
import { answerText, rightAnswer, stopAt, taskText } from './lesson-text.ts';
import { commandLine } from './locators.ts';
import { waitUntil } from './stops.ts';
import { like, pattern, say } from './words.ts';

const LESSON = COMPLETE_EXAMPLE.replace(/seconds: 10\n {6}hints/, 'seconds: 2\n      hints');
const SLOW = { timeout: 60_000 };
const DEPLOYING = stopAt(lessonOf(LESSON), 1);
const SCALING = stopAt(lessonOf(LESSON), 2);
const WRONG = answerText(SCALING, 1);
const RIGHT = rightAnswer(SCALING);
const NEXT = say('homework-page.work.next');
const DONE = say('tasks.done');

const press = (page: Pick<Page, 'getByRole'>, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

async function type(page: Page | FrameLocator, line: string): Promise<void> {
  await page.getByRole('tab', { name: say('dock.tools.terminal') }).click();
  const input = commandLine(page);
  await input.fill(line);
  await input.press('Enter');
}

async function openSetDialog(page: Page, lesson = LESSON): Promise<void> {
  await page.goto(`index.html#lesson=${await toPayload(lesson, 'lesson')}`);
  await press(page, say('lesson.panel.setHomework'));
  // The link comes only after the check, which plays the whole lesson many times.
  await expect(page.getByLabel(say('homework-page.set.link'))).toHaveValue(/#homework=/, { timeout: 180_000 });
  expect(await page.getByText(say('homework-page.set.fair')).count()).toBe(1);
}

async function download(page: Page, button: string): Promise<{ name: string; bytes: Buffer }> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

const DEPLOY = 'kubectl apply -f shop.yaml; kubectl scale deployment shop --replicas=3';
const EXPOSE = 'kubectl expose deployment shop --port=80 --type=NodePort';

const untilTicked = (page: Page, tasks: number): Promise<void> =>
  waitUntil(page, async () => (await page.getByRole('img', { name: DONE }).count()) === tasks);

const ONE_TASK = `
lesson: 1
title: Settings
cluster: { workers: 1 }
stops:
  - name: Store the settings
    tasks:
      - text: Create a ConfigMap named settings.
        until: { objects: ConfigMap/settings }
        solution: [kubectl create configmap settings]`;

test('one task is set, done, handed in and marked', { tag: '@quick' }, async ({ page, context }) => {
  await openSetDialog(page, ONE_TASK);
  const student = await context.newPage();
  await student.goto(await page.getByLabel(say('homework-page.set.link')).inputValue());
  await type(student, 'kubectl create configmap settings');
  await expect(student.getByRole('img', { name: DONE })).toHaveCount(1);
  await expect(student.getByRole('note')).toContainText(say('backup.mayBeDeleted.homework'));
  const copy = await download(student, say('backup.download'));
  await press(student, say('backup.understood'));
  await press(student, say('homework-page.work.allAgain'));
  await press(student.getByRole('dialog'), say('homework-page.work.allAgain'));
  await expect(student.getByRole('img', { name: DONE })).toHaveCount(0);
  await press(student, say('homework-page.work.kept'));
  const [loading] = await Promise.all([student.waitForEvent('filechooser'), press(student, say('backup.load'))]);
  await loading.setFiles({ name: copy.name, mimeType: 'application/json', buffer: copy.bytes });
  await press(student, say('backup.replace'));
  await expect(student.getByRole('img', { name: DONE })).toHaveCount(1);
  await student
    .getByRole('button', { name: say('homework-page.work.handIn') })
    .first()
    .click();
  await student.getByLabel(say('homework-page.work.name')).fill('Ada');
  await student.getByLabel(say('homework-page.work.studentId')).fill('1815');
  const { name, bytes } = await download(student, say('homework-page.work.save'));
  await student.close();

  await page.keyboard.press('Escape');
  await press(page, say('lesson.panel.markHomework'));
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    press(page, say('homework-page.mark.chooseFiles')),
  ]);
  await chooser.setFiles({ name, mimeType: 'application/json', buffer: bytes });
  const summary = say('homework-page.mark.summary', { marked: 1, mean: 1, possible: 1, problems: 0 });
  await expect(page.getByText(summary)).toBeVisible();
  await expect(page.getByRole('rowheader', { name: 'Ada' })).toBeVisible();
});

test(
  'homework is set, done across a reload, handed in and marked',
  { tag: '@long' },
  async ({ page, browser, baseURL }, info) => {
    test.slow();
    await openSetDialog(page);
    await expect(page.getByText(say('homework-page.set.localLink'))).toBeVisible();
    const field = page.getByLabel(say('homework-page.set.link'));
    const usual = await field.inputValue();
    const content = await fromPayload(usual.split('=')[1] ?? '', 'lesson');
    expect(content).toContain('NodePort');
    expect(content).not.toMatch(/expose|"right"|sooner|kubectl describe|"any":\[\]/);
    await page.getByLabel(like('homework-page.set.exam')).check();
    await expect(field).not.toHaveValue(usual);
    await expect(field).toHaveValue(/#homework=/);
    const link = await field.inputValue();
    expect(await fromPayload(link.split('=')[1] ?? '', 'lesson')).not.toMatch(
      /expose|NodePort|"right"|sooner|kubectl describe/,
    );
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Escape');

    const student = await (await browser.newContext({ baseURL })).newPage();
    await student.goto(link.replace('learn/', ''));
    await press(student, NEXT);
    // A question has no glossary, and a skipped stop does not look done.
    await expect(student.getByRole('button', { name: WRONG, exact: true })).toBeVisible(SLOW);
    await expect(student.locator('span[data-term]')).toHaveCount(0);
    await expect(student.locator('a[href]:not([href^="#"])')).toHaveCount(0);
    await expect(student.getByRole('button', { name: say('tasks.whole') })).toHaveCount(0);
    await expect(student.locator(`nav button[title*="${DEPLOYING.name}"] i`)).toHaveCSS('background-size', '0% 100%');
    await press(student, say('homework-page.work.handIn'));
    await press(student, say('homework-page.work.goTo', { stop: 1 }));
    await expect(student.getByRole('heading', { name: DEPLOYING.name })).toBeVisible(SLOW);
    await type(student, `${DEPLOY}; ${EXPOSE}`);
    await untilTicked(student, 1);
    expect(await findings(student)).toEqual([]);
    await press(student, say('homework-page.work.again'));
    await expect(student.getByRole('dialog', { name: say('homework-page.work.stopAgainTitle') })).toBeVisible();
    await student.keyboard.press('Escape');
    await expect(student.getByRole('img', { name: DONE })).toHaveCount(1);
    await press(student, NEXT);
    await press(student, WRONG);
    await expect(student.getByRole('main')).toContainText(say('lesson.youSaid', { text: WRONG }));
    await press(student, say('homework-page.work.allAgain'));
    await press(student.getByRole('dialog'), say('homework-page.work.allAgain'));
    await expect(student.getByRole('heading', { name: DEPLOYING.name })).toBeVisible();
    await type(student, `${DEPLOY}; ${EXPOSE}`);
    await untilTicked(student, 1);
    await press(student, NEXT);
    await expect(student.getByRole('main')).toContainText(say('lesson.youSaid', { text: WRONG }));
    await expect(student.locator('body')).not.toContainText(RIGHT);
    await press(student, NEXT);
    await expect(student.getByRole('progressbar')).toBeVisible(SLOW);
    await type(student, 'kubectl set selector service shop app=shop');
    await waitUntil(student, () => student.getByText(say('homework-page.work.goalMet')).isVisible());
    await press(student, say('homework-page.work.previous'));
    await expect(student.getByRole('main')).toContainText(say('lesson.youSaid', { text: WRONG }), SLOW);
    await expect(student.getByRole('button', { name: say('homework-page.work.changeAnswer') })).toHaveCount(0);
    await student.waitForFunction(() => Object.values(localStorage).join().includes('set selector service shop'));
    await student.reload();
    await expect(student.getByText(say('homework-page.work.goalMet'))).toBeVisible(SLOW);
    await expect(student.getByRole('log')).toContainText('selector updated');
    const second = await student.context().newPage();
    await second.goto(student.url());
    await expect(student.getByText(say('homework-page.work.otherTab'))).toBeVisible();
    await expect(second.getByText(say('homework-page.work.goalMet'))).toBeVisible(SLOW);
    await expect(second.getByText(say('homework-page.work.kept'))).toBeVisible();
    await second.close();
    await press(student, say('homework-page.work.handIn'));
    await student.getByLabel(say('homework-page.work.name')).fill('=Zoë');
    await press(student, say('homework-page.work.save'));
    await expect(student.getByText(say('homework-page.work.needsId'))).toBeVisible();
    await student.getByLabel(say('homework-page.work.studentId')).fill('4711');
    const { name, bytes } = await download(student, say('homework-page.work.save'));
    await student.context().close();

    const folder = info.outputPath('class');
    mkdirSync(folder);
    writeFileSync(join(folder, name), bytes);
    writeFileSync(join(folder, 'cut.json'), bytes.subarray(0, 40));
    await press(page, say('lesson.panel.markHomework'));
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      press(page, say('homework-page.mark.chooseFolder')),
    ]);
    await chooser.setFiles(folder);
    const summary = say('homework-page.mark.summary', { marked: 1, mean: 4, possible: 5, problems: 1 });
    await expect(page.getByText(summary)).toBeVisible(SLOW);
    expect(await findings(page)).toEqual([]);
    const csv = (await download(page, say('homework-page.mark.csv'))).bytes.toString();
    expect(csv).toContain(`"'=Zoë",4,5,80,2,1,0,1,"class/Zoë_4711_Open-a-shop.json","",4711,"${WRONG}"`);
    const sheet = async (): Promise<string> => {
      const sheets = unzipSync((await download(page, say('homework-page.mark.feedback'))).bytes);
      return Buffer.from(sheets['Zoë_4711.html'] ?? []).toString();
    };
    expect(await sheet()).not.toContain(RIGHT);
    await page.getByLabel(say('homework-page.mark.withSolutions')).check();
    expect(await sheet()).toContain(RIGHT);
    const task = say('homework.items.task', { label: '1.1' });
    const header = `${taskText(DEPLOYING, 1)} ${task} ${say('homework-page.mark.worth', { points: 2 })}`;
    await expect(page.getByRole('columnheader', { name: header })).toBeVisible();
    const item = say('homework.items.question', { label: '2' });
    await press(page, say('homework-page.mark.cell', { student: '=Zoë', item, points: 0, isOwn: false }));
    await page.getByLabel(say('homework-page.mark.points', { most: 1 })).fill('0.5');
    await page.getByLabel(say('homework-page.mark.comment')).fill('Nearly.');
    await page.keyboard.press('Escape');
    await press(page, say('lesson.panel.markHomework'));
    expect((await download(page, say('homework-page.mark.csv'))).bytes.toString()).toMatch(
      pattern`,4\.5,5,90,.*"${item}: Nearly\."`,
    );
    await press(page, say('homework-page.mark.openRun', { student: '=Zoë' }));
    await expect(page.getByRole('log')).toContainText('service/shop exposed', SLOW);

    writeFileSync(info.outputPath('lesson.yaml'), LESSON);
    const command = [join(process.cwd(), 'bin/kube-orrery.mjs'), 'grade', 'lesson.yaml', 'class', '--csv', '-'];
    expect(execFileSync(process.execPath, command, { cwd: info.outputDir, encoding: 'utf8' })).toBe(csv);
  },
);

test('a SCORM package works by itself in a platform, reports its score and resumes', { tag: '@long' }, async ({
  page,
  browser,
}) => {
  test.slow();
  await openSetDialog(page);
  const files = unzipSync((await download(page, say('homework-page.set.scorm'))).bytes);
  const { origin } = new URL(page.url());
  const visit = async (cmi: object): Promise<Page> => {
    const lms = await (await browser.newContext()).newPage();
    const platform = `<!doctype html><script>${readFileSync('node_modules/scorm-again/dist/scorm12.min.js', 'utf8')}</script>
      <script>API = new Scorm12API({ logLevel: 5 }); API.loadFromJSON(${JSON.stringify(cmi)});</script>
      <iframe src="package/index.html" width="1250" height="690"></iframe>`;
    const served: Record<string, string | Buffer> = {
      '/lms': platform,
      '/package/index.html': Buffer.from(files['index.html'] ?? []),
    };
    await lms.route(`${origin}/**`, (route) => {
      const body = served[new URL(route.request().url()).pathname];
      return body === undefined ? route.abort() : route.fulfill({ body, contentType: 'text/html; charset=utf-8' });
    });
    await lms.goto(`${origin}/lms`);
    return lms;
  };
  const cmiOf = (lms: Page) =>
    lms.evaluate('JSON.parse(API.renderCMIToJSONString()).cmi') as Promise<{
      core: { score: object };
      suspend_data: string;
    }>;

  const first = await visit({});
  await type(first.frameLocator('iframe'), DEPLOY);
  await expect
    .poll(async () => (await cmiOf(first)).core, SLOW)
    .toMatchObject({ score: { raw: '40' }, lesson_status: 'incomplete' });
  const { suspend_data, core } = await cmiOf(first);
  await first.evaluate('document.querySelector("iframe").src = "about:blank"');
  await expect.poll(() => first.evaluate('API.isTerminated()')).toBe(true);
  await first.context().close();

  const second = await visit({ suspend_data, core: { score: core.score, entry: 'resume' } });
  const frame = second.frameLocator('iframe');
  await frame.getByRole('tab', { name: say('dock.tools.terminal') }).click(SLOW);
  await expect(frame.getByRole('log')).toContainText('deployment.apps/shop scaled', SLOW);
  await type(frame, EXPOSE);
  await expect(frame.getByRole('img', { name: DONE })).toHaveCount(2, SLOW);
  await press(frame, NEXT);
  await press(frame, RIGHT);
  await press(frame, say('homework-page.work.finish'));
  await expect(frame.getByText(say('homework-page.work.score', { earned: 4, possible: 5 }))).toBeVisible();
  await expect
    .poll(async () => (await cmiOf(second)).core)
    .toMatchObject({ score: { raw: '80' }, lesson_status: 'completed' });
  await second.context().close();
});
