// The time between a page's frames, and `npm run bench -- page-frames-pictures`.
import { existsSync, readdirSync } from 'node:fs';

const IDEAS = 'src/scene/close-ups/ideas';
const USED_MS = 5_000;

/** The 95th percentile of the time between two frames during the next `ms`. */
export async function frameTime(page, ms) {
  const gaps = await page.evaluate(
    (ms) =>
      new Promise((resolve) => {
        const times = [];
        const count = (now) => {
          times.push(now);
          if (now < times[0] + ms) requestAnimationFrame(count);
          else resolve(times.slice(1).map((time, i) => time - times[i]));
        };
        requestAnimationFrame(count);
      }),
    ms,
  );
  return gaps.sort((a, b) => a - b)[Math.floor(gaps.length * 0.95)];
}

/** Each picture's first example while the reader drags its first handle to and fro, or presses its last control. */
export async function framesOfPictures(page, base) {
  const times = {};
  for (const idea of readdirSync(IDEAS).filter((name) => existsSync(`${IDEAS}/${name}/picture.ts`))) {
    const own = await page.context().browser().newPage({ viewport: page.viewportSize(), serviceWorkers: 'block' });
    await own.goto(new URL(`index.html?view=idea/${idea}`, base).href);
    await own.getByRole('button', { name: 'Examples' }).click();
    await own.getByRole('menuitem').first().click();
    await own.waitForTimeout(500);
    await own.locator('[data-examples=ready]').waitFor();
    await own.waitForTimeout(1_000);
    const touch = await toucher(own);
    [times[idea]] = await Promise.all([frameTime(own, USED_MS), touch()]);
    await own.close();
  }
  return times;
}

/** Looks for the control before the frames are timed, because looking takes the page's own time. */
async function toucher(page) {
  const handles = page.locator('[data-view]').getByRole('slider');
  const isDragged = (await handles.count()) > 0;
  const control = isDragged ? handles.first() : page.locator('[data-view] button[data-part]').last();
  const { x, y, width, height } = await control.boundingBox();
  const left = x + width / 2;
  const top = y + height / 2;
  return async () => {
    await page.mouse.move(left, top);
    await page.mouse.down();
    for (let step = 0; isDragged && step < 60; step++) {
      await page.mouse.move(left + 200 * Math.sin(step / 8), top);
      await page.waitForTimeout(30);
    }
    await page.mouse.up();
  };
}
