// Takes a screenshot of the build in dist/, in both themes:
//   node scripts/manual/screenshot.mjs [--page 'index.html?...'] [--out test-results/main] [--size 1600x1000]
//     [--press <button>]... [--see <button>] [--wait ms] [--pause]
// It presses the buttons one after the other, waits until another one is there (both are regular expressions for what
// a button is called; the parts of the diagram are buttons too), waits so many milliseconds, and lets time stand still.
// Without any of them it shows the deployment of the suggested web app, when its first requests are answered.
// Writes <out>-light.png and <out>-dark.png.
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { serve } from '../../bin/serve.mjs';
import { launchOptions } from '../run/browser.mjs';

const { values } = parseArgs({
  options: {
    page: { type: 'string', default: 'index.html?seed=1' },
    out: { type: 'string', default: 'test-results/main' },
    size: { type: 'string', default: '1600x1000' },
    press: { type: 'string', multiple: true, default: ['^Deploy a web app$', '^Scheduler'] },
    see: { type: 'string', default: '^Users:.*requests are answered' },
    wait: { type: 'string', default: '4000' },
    pause: { type: 'boolean', default: true },
  },
  allowNegative: true,
});
const [width = 1600, height = 1000] = values.size.split('x').map(Number);
/** Real time that the story of a deployment may take on a slow machine. */
const PATIENCE_MS = 180_000;
/** Until what has just changed is drawn at its place. */
const SETTLE_MS = 800;

const server = await serve('dist');
const base = `http://127.0.0.1:${server.address().port}/`;
const browser = await chromium.launch(launchOptions());
try {
  mkdirSync(dirname(values.out), { recursive: true });
  for (const colorScheme of ['light', 'dark']) {
    const page = await browser.newPage({ viewport: { width, height }, colorScheme });
    const button = (name) => page.getByRole('button', { name: new RegExp(name) }).first();
    await page.goto(new URL(values.page, base).href);
    for (const name of values.press) await button(name).click({ timeout: PATIENCE_MS });
    if (values.see !== '') await button(values.see).waitFor({ timeout: PATIENCE_MS });
    await page.waitForTimeout(Number(values.wait));
    if (values.pause) await button('^Pause$').click();
    await page.mouse.move(0, 0);
    await page.waitForTimeout(SETTLE_MS);
    const path = `${values.out}-${colorScheme}.png`;
    await page.screenshot({ path });
    console.log(path);
    await page.close();
  }
} finally {
  await browser.close();
  server.close();
}
