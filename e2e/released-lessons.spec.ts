import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { lessonAt } from '../scripts/texts/lesson-files.ts';
import { releasedTextsOf } from '../scripts/texts/released-lessons.ts';
import { toPayload } from '../src/runs/file/payload.ts';
import { findings } from './findings.ts';
import { button } from './locators.ts';
import { say } from './words.ts';

const FOLDER = 'src/testing/testdata/released/lessons/';
const released = releasedTextsOf('first-pod').find(({ release }) => release === 'dbdfc09f')?.lesson;
const present = lessonAt('src/lessons/course/basics/first-pod.yaml');

test('homework from a lesson that has been rewritten since is marked against its released text', async ({ page }) => {
  await page.goto('index.html?lesson=first-pod');
  await page.getByRole('button', { name: say('lesson.panel.markHomework') }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: say('homework-page.mark.chooseFiles') }).click();
  await (await chooser).setFiles(`${FOLDER}dbdfc09f-first-pod.hand-in.json`);
  const summary = say('homework-page.mark.summary', { marked: 1, problems: 0, mean: 2, possible: 13 });
  await expect(page.getByText(summary)).toBeVisible({ timeout: 90_000 });
  await expect(page.getByText(say('homework.releasedText'))).toBeVisible();
});

test('a task that an earlier hand-in loses is flagged and awarded, and its editor leaves the rows in view', async ({
  page,
}) => {
  const sample = (name: string): string => readFileSync(`${FOLDER}../2b3f78eb/open-cafe.${name}`, 'utf8');
  const fileOf = (student: string, text: string) => ({
    name: `${student}.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ ...JSON.parse(text), student })),
  });
  await page.goto(`index.html#lesson=${await toPayload(sample('lesson.yaml'), 'lesson')}`);
  await button(page, say('lesson.panel.markHomework')).click();
  const chooser = page.waitForEvent('filechooser');
  await button(page, say('homework-page.mark.chooseFiles')).click();
  await (await chooser).setFiles([fileOf('Ada', sample('hand-in.json')), fileOf('Bo', sample('copy.json'))]);
  const item = say('homework.items.task', { label: '2.1' });
  const cell = (points: number, isOwn: boolean) =>
    button(page, say('homework-page.mark.cell', { student: 'Ada', item, points, isOwn }));
  await cell(0, false).click({ timeout: 90_000 });
  await expect(page.getByText(say('homework.earlierRules', { count: 2 }))).toBeVisible();
  await expect(page.getByText(say('homework.lost.ticked', { item, reason: say('attempt.relapse') }))).toBeVisible();
  await expect(page.getByRole('rowheader', { name: 'Bo' })).toBeInViewport({ ratio: 1 });
  await expect(button(page, say('homework-page.mark.done'))).toBeInViewport({ ratio: 1 });
  expect(await findings(page, 'dialog')).toEqual([]);
  await button(page, say('homework-page.mark.award', { points: 2 })).click();
  await expect(cell(2, true)).toBeVisible();
  await expect(page.getByLabel(say('homework-page.mark.points', { most: 2 }))).toHaveValue('2');
});

test('work in a lesson that has been rewritten since goes on in its released text', async ({ page, baseURL }) => {
  const text = readFileSync(`${FOLDER}dbdfc09f-mid-lesson.storage.json`, 'utf8');
  await page.goto('favicon.svg');
  await page.evaluate(
    (saved: Record<'localStorage' | 'sessionStorage', Record<string, string>>) => {
      Object.assign(localStorage, saved.localStorage);
      Object.assign(sessionStorage, saved.sessionStorage);
    },
    JSON.parse(text.replaceAll('https://example.org/orrery/', baseURL ?? '')),
  );
  const notice = page.getByText(say('learn.earlierVersion'));
  const heading = page.getByRole('heading', { level: 1 });
  const expectWork = async (): Promise<void> => {
    await expect(page.getByRole('log')).toContainText('configmap/mine created', { timeout: 90_000 });
    await expect(heading).toHaveText(released?.stops[1]?.name ?? '');
    await expect(notice).toBeVisible();
  };
  await page.goto('learn/first-pod.html#2');
  await expectWork();
  await page.reload();
  await expectWork();

  await page.getByRole('button', { name: say('learn.startNewVersion') }).click();
  await expect(heading).toHaveText(present.stops[0]?.name ?? '');
  await expect(notice).toBeHidden();
  await expect(page).toHaveURL(/#1$/);
});
