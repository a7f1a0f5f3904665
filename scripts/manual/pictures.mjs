// Takes the manual's pictures of the interface from the build in dist/, in both themes, into docs/images/.
// It follows the steps of the pages that show them. They are committed, so that a build needs no browser.
import { readFileSync, writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { serve } from '../../bin/serve.mjs';
import { launchOptions } from '../run/browser.mjs';
import { skipToResult, tellStepByStep } from '../run/story-controls.mjs';

const WINDOW = { width: 1280, height: 800 };
/** Pixels of a picture for each pixel of the page. */
const SCALE = 2;
/** A wider picture would be too small to read on a phone. */
const MOST_WIDTH = 400;
const MARGIN = 6;
const PATIENCE_MS = 120_000;
/** Until what has just changed is drawn at its place. */
const SETTLE_MS = 600;

const server = await serve('dist');
const options = launchOptions();
const browser = await chromium.launch({ ...options, args: [...options.args, '--disable-lcd-text'] });
try {
  for (const follow of [followTeachers, followEngineers]) {
    const page = await browser.newPage({
      baseURL: `http://127.0.0.1:${server.address().port}/`,
      viewport: WINDOW,
      deviceScaleFactor: SCALE,
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    page.setDefaultTimeout(PATIENCE_MS);
    await tellStepByStep(page);
    await follow(page, (name) => page.getByRole('button', { name }).first());
    await page.close();
  }
} finally {
  await browser.close();
  server.close();
}

async function followTeachers(page, button) {
  await page.goto('index.html?teach');
  const cardWith = (name) => button(name).locator('xpath=ancestor::section[1]');
  await take('lecture', cardWith('Present it'));
  // In a wide window, the lab's card has a row of its own.
  const window = page.viewportSize();
  await page.setViewportSize({ ...window, width: MOST_WIDTH });
  await take('lab', cardWith('Hand it out…'), { margin: 0 });
  await page.setViewportSize(window);
}

async function followEngineers(page, button) {
  const [, manifests] = /```yaml file=app.yaml\n(.*?)```/s.exec(readFileSync('docs/engineers/index.md', 'utf8'));
  await page.goto('index.html?view=apps&seed=1');
  await button(/^Add$/).waitFor();
  await page.keyboard.press('y');
  await page.getByRole('textbox', { name: 'Manifest' }).fill(manifests);
  await button(/^Apply$/).click();
  await skipToResult(page);
  await button('Close: Editor').click();
  await page.getByText('Map', { exact: true }).first().click();
  const users = button(/^Users:/);
  await take('users', users.locator('xpath=ancestor-or-self::*[@data-id][1]'), {
    control: button('Send requests'),
    margin: 14,
  });
  await button('Send requests').click();

  const plug = button(/^Pull the plug of kind-worker2$/);
  await button(/^Users:.*requests are answered/).waitFor();
  await take('plug', page.locator('.react-flow__node[data-id="node/kind-worker2"]'), { control: plug });
  await plug.click();
  await skipToResult(page);
  await button(/^Pause/).click();
  await users.click({ position: { x: 20, y: 20 } });
  await button(/^Details$/).click();
  await take('lost-requests', page.getByText('Since they started').locator('xpath=ancestor::section[1]'), {
    margin: 12,
  });
}

/** Saves `part` of the page as NAME-light.webp and NAME-dark.webp, with a ring around `control`. */
async function take(name, part, { control, margin = MARGIN } = {}) {
  const page = part.page();
  const ring = (outline) => control?.evaluate((element, value) => (element.style.outline = value), outline);
  await part.scrollIntoViewIfNeeded();
  await page.mouse.move(0, 0);
  await ring('3px solid var(--focus)');
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    await page.waitForTimeout(SETTLE_MS);
    const { x, y, width, height } = await part.boundingBox();
    const clip = { x: x - margin, y: y - margin, width: width + 2 * margin, height: height + 2 * margin };
    if (clip.width > MOST_WIDTH) throw new Error(`"${name}" is ${clip.width} px wide, more than ${MOST_WIDTH}.`);
    const path = `docs/images/${name}-${colorScheme}.webp`;
    const webp = await asWebP(page, await page.screenshot({ clip }));
    writeFileSync(path, webp);
    console.log(`${path}: width="${Math.round(clip.width)}", ${webp.length} bytes`);
  }
  await ring('');
}

/** The browser does the encoding. */
async function asWebP(page, png) {
  const bytes = await page.evaluate(
    async (source) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(source)]));
      const canvas = new OffscreenCanvas(image.width, image.height);
      canvas.getContext('2d').drawImage(image, 0, 0);
      const blob = await canvas.convertToBlob({ type: 'image/webp', quality: 0.6 });
      return [...new Uint8Array(await blob.arrayBuffer())];
    },
    [...png],
  );
  return Buffer.from(bytes);
}
