/** Getting through a lesson's stop by keyboard. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Stop } from '../src/lessons/format/lesson.ts';
import { button, press } from './keys.ts';
import { like, pattern, say } from './words.ts';

/** The name of the button that lets time pass. */
export const WAIT = say('tasks.wait', { seconds: 30 });

/** The names of the button that ends a stop. */
export const ONWARD = pattern`^(${say('lesson.goOn')}|${say('lesson.finish')})$`;

const MORE_HELP = pattern`^(${say('tasks.hint')}|${say('tasks.anotherHint')}|${say('tasks.solution')})$`;

export const picture = (page: Page): Locator => page.getByRole('region', { name: say('learn.cluster'), exact: true });

/** The ticks of a stop with several tasks, while that one is open. */
export const openTask = (page: Page, place: number | RegExp): Locator =>
  page.getByRole('img', { name: like('tasks.place', { place }) });

/** Lets time pass in the cluster until the page says so. */
export async function waitUntil(page: Page, isThere: () => Promise<boolean>): Promise<void> {
  const lookOrWait = async (): Promise<boolean> => {
    if (await isThere()) return true;
    // The page moves the focus when a task is done, so a key could land on another button.
    await button(page, WAIT).dispatchEvent('click');
    return false;
  };
  await expect.poll(lookOrWait, { intervals: [700], timeout: 90_000 }).toBe(true);
}

export async function untilTaskIsDone(page: Page, k: number): Promise<void> {
  const later = openTask(page, new RegExp(`[${k + 2}-9]`));
  const onward = button(page, ONWARD).and(page.locator(':enabled'));
  await waitUntil(page, async () => (await later.or(onward).count()) > 0);
}

/** Plays the open task's own solution. */
export async function haveItDone(page: Page): Promise<void> {
  while (!(await button(page, say('lesson.yourTurn.forMe')).isVisible())) await press(page, MORE_HELP);
  await press(page, say('lesson.yourTurn.forMe'));
}

export async function predict(page: Page, { question }: Stop): Promise<void> {
  if (question === undefined) return;
  await expect(page.getByRole('button', { name: say('lesson.dontKnow') })).toBeVisible();
  await page.keyboard.press(`${question.answers.findIndex(({ right }) => right) + 1}`);
}
