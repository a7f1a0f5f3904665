/**
 * Finishes the stops that have `touch` through their pictures' own controls, by keyboard. The moves are found without a
 * browser, by src/headless/picture-moves.ts. `LESSONS=. npx playwright test picture-controls` plays all such stops.
 */

import { execFileSync } from 'node:child_process';
import { basename } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { lessonAt, lessonPaths } from '../scripts/texts/lesson-files.ts';
import type { Move, StopMoves } from '../src/headless/picture-moves.ts';
import { variablesOf } from '../src/lessons/format/variation.ts';
import { filled } from '../src/model/steps/steps.ts';
import { untilDrawn } from './drawn.ts';
import { button, tabTo } from './keys.ts';
import { haveItDone, ONWARD, picture, predict, untilTaskIsDone, WAIT } from './stops.ts';
import { skipAhead } from './time.ts';

const WANTED = new RegExp(process.env.LESSONS ?? 'basics/(resources|secrets|deployments)|chapters/etcd');
const SEED = 1;

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

async function make(page: Page, { id, nth, value, stop }: Move): Promise<void> {
  const control = picture(page)
    .locator(`[data-part${id === 'Pod/' ? '^' : ''}="${id}"]:is([tabindex="0"], input)`)
    .nth(nth);
  await tabTo(page, control);
  if (stop !== undefined)
    await expect(async () => {
      const now = Number(await control.getAttribute('aria-valuenow'));
      if (now !== stop) await page.keyboard.press(now < stop ? 'ArrowRight' : 'ArrowLeft');
      await expect(control).toHaveAttribute('aria-valuenow', `${stop}`, { timeout: 400 });
    }).toPass({ intervals: [0] });
  else if (value !== undefined) {
    await page.keyboard.press('Control+a');
    await page.keyboard.insertText(value);
    await expect(control).toHaveValue(value);
  }
  await page.keyboard.press('Enter');
  // The search let three seconds pass between two moves.
  await untilDrawn(page);
  await skipAhead(page, 3);
  await untilDrawn(page);
}

// A lecture has no page in Learn.
const PATHS = lessonPaths().filter((one) => WANTED.test(one) && !one.includes('/lectures/'));

function movesIn(path: string): StopMoves[] {
  const script = ['scripts/run/run-ts.mjs', 'scripts/test/picture-moves.ts', path];
  return JSON.parse(execFileSync(process.execPath, script, { encoding: 'utf8' }));
}

for (const path of PATHS) {
  const name = basename(path, '.yaml');
  const lesson = lessonAt(path);
  const { stops } = filled(lesson, variablesOf(lesson, SEED));
  if (!stops.some(({ touch, tasks }) => touch && tasks)) continue;
  test(`the pictures of ${name} do its tasks`, { tag: name === 'secrets' ? [] : '@long' }, async ({ page }) => {
    test.setTimeout(10 * 60_000);
    for (const { stop: index, tasks } of movesIn(path).filter(({ tasks }) => tasks.some(Array.isArray)))
      await test.step(`stop ${index + 1}`, async () => {
        const stop = stops[index];
        await page.goto(`learn/${name}.html?seed=${SEED}#${index + 1}`);
        await expect(page.getByRole('region', { name: stop?.name, exact: true })).toBeVisible({ timeout: 120_000 });
        if (stop) await predict(page, stop);
        for (const [k, moves] of tasks.entries()) {
          expect(moves).not.toBe('unsolved');
          await expect(button(page, WAIT)).toBeVisible();
          if (typeof moves === 'string') await haveItDone(page);
          else for (const move of moves) await make(page, move);
          await untilTaskIsDone(page, k);
        }
        await expect(button(page, ONWARD)).toBeEnabled();
      });
  });
}
