/**
 * Finishes lessons with the keyboard alone, by typing their own solutions, and keeps a picture of each stop.
 * It plays one lesson of each form. `LESSONS=. npx playwright test keyboard` plays all whose path matches.
 */

import { basename } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { lessonAt, lessonPaths } from '../scripts/texts/lesson-files.ts';
import type { Stop } from '../src/lessons/format/lesson.ts';
import { variablesOf } from '../src/lessons/format/variation.ts';
import { type Files, filled, type Step } from '../src/model/steps/steps.ts';
import { button, press, run, tabTo } from './keys.ts';
import { haveItDone, ONWARD, predict, untilTaskIsDone, WAIT, waitUntil } from './stops.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

const WANTED = new RegExp(process.env.LESSONS ?? 'basics/probes|challenges/wrong-port|chapters/scheduler');
const SEED = 1;
const PREPARING = pattern`^(${say('lesson.preparing')}|${say('learn.starting')}|${say('exam.preparing')})`;

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });
test.describe.configure({ mode: 'parallel' });

const hereDocument = (command: string, text: string): string => `${command} <<'END'\n${text.trimEnd()}\nEND`;

async function typeSteps(page: Page, steps: readonly Step[], files: Files): Promise<void> {
  for (const step of steps) {
    if (typeof step === 'string') await run(page, step);
    else if ('apply' in step) await run(page, hereDocument('kubectl apply -f -', files[step.apply] ?? step.apply));
    else if ('write' in step)
      for (const [name, text] of Object.entries(step.write)) await run(page, hereDocument(`cat > ${name}`, text));
    else if ('wait' in step) await press(page, WAIT);
    else throw new Error(`A reader cannot type ${JSON.stringify(step)}.`);
  }
}

const isTypable = (step: Step): boolean =>
  typeof step === 'string' || 'apply' in step || 'write' in step || 'wait' in step;

/** Answers, starts what the stop does, and skips to its end. */
async function watch(page: Page, stop: Stop): Promise<void> {
  const { question, typed, buttonAt, do: [command] = [] } = stop;
  const focused = page.locator(':focus');
  await predict(page, stop);
  if (typed) {
    await expect(page.getByRole('textbox', { name: say('lesson.yourTurn.command') })).toBeFocused();
    await page.keyboard.insertText(command as string);
  }
  if (question === undefined || typed || buttonAt !== undefined) {
    await expect(focused).toHaveRole(typed ? 'textbox' : 'button');
    if (!ONWARD.test(await focused.innerText())) await page.keyboard.press('Enter');
  }
  const skip = button(page, say('lesson.skip'));
  const end = button(page, ONWARD);
  await expect(skip.or(end)).toBeVisible({ timeout: 90_000 });
  if (await button(page, say('lesson.nextBeat')).isVisible()) await page.keyboard.press('Shift+Tab');
  // If the stop ended just before a key arrived, that key would leave it.
  await skip.and(focused).evaluateAll(([found], label) => {
    if (found instanceof HTMLElement && found.innerText.startsWith(label)) found.click();
  }, say('lesson.skip'));
  await expect(end).toBeVisible({ timeout: 90_000 });
  if (question?.answers.some(({ right }) => right))
    await expect(page.getByRole('main')).toContainText(say('lesson.right'));
}

/** Causes the outage, and then prevents it with the first fix that works. */
async function prevent(page: Page, { button: trigger = '', outage }: Stop): Promise<void> {
  const play = async (ending: string): Promise<void> => {
    await press(page, trigger);
    await press(page, say('outage.faster'));
    await expect(page.getByText(ending)).toBeVisible({ timeout: 150_000 });
  };
  await play(say('outage.choose'));
  await press(page, outage?.fixes.find(({ works }) => works)?.label.replaceAll('`', '') ?? '');
  await play(say('outage.verdict', { works: true }));
}

for (const path of lessonPaths().filter((one) => WANTED.test(one) && /course\/(?!scenarios|lectures)\w+\//.test(one))) {
  const name = basename(path, '.yaml');
  test(
    `${name} is finished by keyboard alone`,
    { tag: name === 'wrong-port' ? [] : '@long' },
    async ({ page }, info) => {
      test.slow();
      const lesson = lessonAt(path);
      const { stops, files = {} } = filled(lesson, variablesOf(lesson, SEED));
      await page.goto(`learn/${name}.html?seed=${SEED}#1`);
      for (const [i, stop] of stops.entries()) {
        const { tasks, goal, exam } = stop;
        const keepPicture = async (): Promise<void> => {
          // Outlines are loaded on first use.
          if (stop.question?.evidence?.look) await expect(page.locator('[data-outlined]').first()).toBeAttached();
          await page.screenshot({ path: info.outputPath(`${name}-${i + 1}.png`) });
        };
        await expect(page.getByRole('heading', { level: 1 })).toHaveText(stop.name, { timeout: 90_000 });
        await expect(page.getByText(PREPARING)).toHaveCount(0, {
          timeout: 120_000,
        });
        if (exam !== undefined) {
          await typeSteps(page, exam.tasks[0]?.solution ?? [], files);
          await advance(page, 3);
          await press(page, say('exam.end'));
          await press(page, say('exam.endNow'));
          await expect(page.getByRole('heading', { name: like('exam.failed', { percent: /[1-9]\d*/ }) })).toBeVisible({
            timeout: 90_000,
          });
          return keepPicture();
        }
        if (stop.outage !== undefined) return prevent(page, stop).then(keepPicture);
        if (goal !== undefined) {
          await typeSteps(page, goal.solution, files);
          await waitUntil(page, () =>
            page
              .getByRole('heading', { name: pattern`${like('lesson.goal.met')}|${like('lesson.goal.copied')}` })
              .isVisible(),
          );
          await press(page, say('lesson.cause.show'));
          await expect(page.locator('samp[data-marked=true]').last()).toBeVisible();
          return keepPicture();
        }
        if (tasks !== undefined) await predict(page, stop);
        for (const [k, { solution }] of tasks?.entries() ?? []) {
          // Only the running lesson knows the names that a stop's `let` stands for.
          const hasName = stops
            .flatMap((one) => Object.keys(one.let ?? {}))
            .some((one) => JSON.stringify(solution).includes(`$${one}`));
          if (solution.every(isTypable) && !hasName) await typeSteps(page, solution, files);
          else await haveItDone(page);
          await untilTaskIsDone(page, k);
        }
        if (tasks === undefined) await watch(page, stop);
        await keepPicture();
        await tabTo(page, button(page, ONWARD));
        await page.keyboard.press('Enter');
      }
      await expect(page.getByRole('heading', { name: say('learn.end.title', { title: lesson.title }) })).toBeVisible();
    },
  );
}
