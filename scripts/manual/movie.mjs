/** Makes the moving picture of the README from the build in dist/: the map, while the shop loses a node and recovers. */
import { writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { runnerImport } from 'vite';
import { serve } from '../../bin/serve.mjs';
import { launchOptions } from '../run/browser.mjs';

const PATH = 'docs/images/story.gif';
const MOST_BYTES = 2_000_000;
const WINDOW = { width: 1360, height: 860 };
const FRAME_MS = 160;
const READING_MS = 2_200;
/** The film ends on a headline and its two notes. */
const ANSWER_MS = 6_000;
const STORY_MS = 180_000;

/** The page tells the story by itself. */
async function play(page) {
  await page.waitForTimeout(READING_MS);
  await page.getByRole('button', { name: 'Pull the plug of kind-worker2', exact: true }).click();
  await page.mouse.move(0, 0);
  await page.locator('[data-answer]').waitFor({ timeout: STORY_MS });
  await page.waitForTimeout(READING_MS);
}

async function framesOf(page) {
  const frames = [];
  const session = await page.context().newCDPSession(page);
  session.on('Page.screencastFrame', ({ data, sessionId }) => {
    const at = Date.now();
    if (at - (frames.at(-1)?.at ?? 0) >= FRAME_MS) frames.push({ png: data, at });
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
  });
  await session.send('Page.startScreencast', { format: 'png' });
  await play(page);
  await session.send('Page.stopScreencast');
  return frames;
}

/** The browser reads the PNG. */
async function pixelsOf(page, png) {
  const encoded = await page.evaluate(async (source) => {
    const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${source}`)).blob());
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    context.drawImage(image, 0, 0);
    const { buffer } = context.getImageData(0, 0, image.width, image.height).data;
    return new Uint8Array(buffer).toBase64();
  }, png);
  return { data: Uint8ClampedArray.from(Buffer.from(encoded, 'base64')) };
}

const inline = { environments: { inline: { resolve: { noExternal: ['gifenc'], mainFields: ['module'] } } } };
const { createEncoder } = (await runnerImport('./src/client/export/gif.ts', { configFile: false, ...inline })).module;
const server = await serve('dist');
const browser = await chromium.launch(launchOptions());
try {
  const page = await browser.newPage({ serviceWorkers: 'block', viewport: WINDOW });
  await page.goto(`http://127.0.0.1:${server.address().port}/index.html?shop`);
  await page.getByRole('button', { name: 'All is well' }).waitFor();
  // The page fades in, and the first frame is all that a reader sees who has turned animations off.
  await page.waitForTimeout(READING_MS);
  const frames = await framesOf(page);
  await page.goto('about:blank');
  let pixels;
  const encoder = await createEncoder({ canvas: WINDOW, getImageData: () => pixels });
  for (const [i, { png, at }] of frames.entries()) {
    pixels = await pixelsOf(page, png);
    await encoder.add((frames[i + 1]?.at ?? at + ANSWER_MS) - at);
  }
  const gif = Buffer.from(await (await encoder.finish()).arrayBuffer());
  if (gif.length > MOST_BYTES) throw new Error(`The picture has ${gif.length} bytes, more than ${MOST_BYTES}.`);
  writeFileSync(PATH, gif);
  console.log(`${PATH}: ${frames.length} frames, ${gif.length} bytes`);
} finally {
  await browser.close();
  server.close();
}
