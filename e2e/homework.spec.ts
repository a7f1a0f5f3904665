import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { COMPLETE_EXAMPLE } from '../src/lessons/test-example.ts';
import { fromPayload, toPayload } from '../src/worker/payload.ts';
import { findings } from './findings.ts';

const LESSON = COMPLETE_EXAMPLE.replace(/seconds: 10\n {6}hints/, 'seconds: 2\n      hints');
const SLOW = { timeout: 60_000 };

const press = (page: Pick<Page, 'getByRole'>, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

async function type(page: Pick<Page, 'getByRole'>, line: string): Promise<void> {
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const input = page.getByRole('textbox', { name: /^Terminal/ });
  await input.fill(line);
  await input.press('Enter');
}

async function openSetDialog(page: Page): Promise<void> {
  await page.goto(`index.html#lesson=${await toPayload(LESSON, 'lesson')}`);
  await press(page, 'Set as homework…');
  await expect(page.getByLabel('Link for students')).toHaveValue(/#homework=/, SLOW);
  // The link comes only after the check.
  expect(await page.getByText('Orrery has played it').count()).toBe(1);
}

async function download(page: Page, button: string): Promise<{ name: string; bytes: Buffer }> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

const DEPLOY = 'kubectl apply -f shop.yaml; kubectl scale deployment shop --replicas=3';
const EXPOSE = 'kubectl expose deployment shop --port=80 --type=NodePort';

test('homework is set, done across a reload, handed in and marked', async ({ page, browser, baseURL }, info) => {
  test.slow();
  await openSetDialog(page);
  await expect(page.getByText('This link works only on this computer')).toBeVisible();
  const field = page.getByLabel('Link for students');
  const usual = await field.inputValue();
  const content = await fromPayload(usual.split('=')[1] ?? '', 'lesson');
  expect(content).toContain('NodePort');
  expect(content).not.toMatch(/expose|"right"|sooner|kubectl describe|"any":\[\]/);
  await page.getByLabel('For an exam').check();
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
  await press(student, 'Next step');
  // A question has no glossary, and a skipped step does not look done.
  await expect(student.getByRole('button', { name: 'All eight', exact: true })).toBeVisible(SLOW);
  await expect(student.locator('span[data-term]')).toHaveCount(0);
  await expect(student.locator('a[href]:not([href^="#"], .react-flow__attribution a)')).toHaveCount(0);
  await expect(student.getByRole('button', { name: 'Show the whole cluster' })).toHaveCount(0);
  await expect(student.locator('nav button[title*="Deploy the shop"] i')).toHaveCSS('background-size', '0% 100%');
  await press(student, 'Hand in');
  await press(student, 'Go to step 1');
  await expect(student.getByRole('heading', { name: 'Deploy the shop' })).toBeVisible(SLOW);
  await type(student, `${DEPLOY}; ${EXPOSE}`);
  await expect(student.getByRole('img', { name: 'done' })).toHaveCount(1, SLOW);
  expect(await findings(student)).toEqual([]);
  await press(student, 'Start this step again');
  await expect(student.getByRole('dialog', { name: 'Start this step again?' })).toBeVisible();
  await student.keyboard.press('Escape');
  await expect(student.getByRole('img', { name: 'done' })).toHaveCount(1);
  await press(student, 'Next step');
  await press(student, 'All eight');
  await expect(student.getByRole('main')).toContainText('You said: All eight.');
  await press(student, 'Start from the beginning');
  await press(student.getByRole('dialog'), 'Start from the beginning');
  await expect(student.getByRole('heading', { name: 'Deploy the shop' })).toBeVisible();
  await type(student, `${DEPLOY}; ${EXPOSE}`);
  await expect(student.getByRole('img', { name: 'done' })).toHaveCount(1, SLOW);
  await press(student, 'Next step');
  await expect(student.getByRole('main')).toContainText('You said: All eight.');
  await expect(student.locator('body')).not.toContainText('Six of them');
  await press(student, 'Next step');
  await expect(student.getByRole('progressbar')).toBeVisible(SLOW);
  await type(student, 'kubectl set selector service shop app=shop');
  await expect(student.getByText('The goal is met.')).toBeVisible(SLOW);
  await press(student, 'Previous step');
  await expect(student.getByRole('main')).toContainText('You said: All eight.', SLOW);
  await expect(student.getByRole('button', { name: 'Change my answer' })).toHaveCount(0);
  await student.waitForFunction(() => Object.values(localStorage).join().includes('set selector service shop'));
  await student.reload();
  await expect(student.getByText('The goal is met.')).toBeVisible(SLOW);
  await expect(student.getByRole('log')).toContainText('selector updated');
  const second = await student.context().newPage();
  await second.goto(student.url());
  await expect(student.getByText(/opened in another tab/)).toBeVisible();
  await expect(second.getByText('The goal is met.')).toBeVisible(SLOW);
  await expect(second.getByText('Saved in this browser')).toBeVisible();
  await second.close();
  await press(student, 'Hand in');
  await student.getByLabel('Your name').fill('=Zoë');
  await press(student, 'Save the file');
  await expect(student.getByText('Your teacher asks for your student ID.')).toBeVisible();
  await student.getByLabel('Student ID').fill('4711');
  const { name, bytes } = await download(student, 'Save the file');
  await student.context().close();

  const folder = info.outputPath('class');
  mkdirSync(folder);
  writeFileSync(join(folder, name), bytes);
  writeFileSync(join(folder, 'cut.json'), bytes.subarray(0, 40));
  await press(page, 'Mark homework…');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Choose a folder…')]);
  await chooser.setFiles(folder);
  await expect(page.getByText('1 file marked, with a mean of 4 of 5 points. 1 file could not be marked.')).toBeVisible(
    SLOW,
  );
  expect(await findings(page)).toEqual([]);
  const csv = (await download(page, 'Save as CSV')).bytes.toString();
  expect(csv).toContain(`"'=Zoë",4,5,80,2,1,0,1,"class/Zoë_4711_Open-a-shop.json","",4711,"All eight"`);
  const sheets = unzipSync((await download(page, 'Save a feedback sheet for each student')).bytes);
  expect(Buffer.from(sheets['Zoë_4711.html'] ?? []).toString()).toContain('Six of them');
  await expect(page.getByRole('columnheader', { name: 'Run three replicas of shop. Task 1.1 2 points' })).toBeVisible();
  await press(page, '=Zoë, Question 2: 0');
  await page.getByLabel('Points (0 to 1)').fill('0.5');
  await page.getByLabel('Comment for the student').fill('Nearly.');
  await page.keyboard.press('Escape');
  await press(page, 'Mark homework…');
  expect((await download(page, 'Save as CSV')).bytes.toString()).toMatch(/,4\.5,5,90,.*"Question 2: Nearly\."/);
  await press(page, 'Open the run of =Zoë');
  await expect(page.getByRole('log')).toContainText('service/shop exposed', SLOW);

  writeFileSync(info.outputPath('lesson.yaml'), LESSON);
  const command = [join(process.cwd(), 'bin/kube-orrery.mjs'), 'grade', 'lesson.yaml', 'class', '--csv', '-'];
  expect(execFileSync(process.execPath, command, { cwd: info.outputDir, encoding: 'utf8' })).toBe(csv);
});

test('a SCORM package works by itself in a platform, reports its score and resumes', async ({ page, browser }) => {
  test.slow();
  await openSetDialog(page);
  const files = unzipSync((await download(page, 'Save a SCORM package')).bytes);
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
  await frame.getByRole('tab', { name: 'Terminal' }).click(SLOW);
  await expect(frame.getByRole('log')).toContainText('deployment.apps/shop scaled', SLOW);
  await type(frame, EXPOSE);
  await expect(frame.getByRole('img', { name: 'done' })).toHaveCount(2, SLOW);
  await press(frame, 'Next step');
  await press(frame, 'Six of them');
  await press(frame, 'Finish');
  await expect(frame.getByText('You have 4 of 5 points.')).toBeVisible();
  await expect
    .poll(async () => (await cmiOf(second)).core)
    .toMatchObject({ score: { raw: '80' }, lesson_status: 'completed' });
  await second.context().close();
});
