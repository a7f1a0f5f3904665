// Makes the moving picture of the README from the build in dist/: the first visit's story, as the page plays it.
import { writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { serve } from '../bin/serve.mjs';
import { launchOptions } from './browser.mjs';

const PATH = 'docs/images/story.gif';
const SIZE = { width: 1100, height: 700 };
const MOST_BYTES = 2_000_000;
const FRAME_MS = 80;
const LAST_BEAT_MS = 5_000;
/** The place in the palette for a pixel that is as it was. */
const SAME = 255;

const bytes = gifOf(await record());
if (bytes.length > MOST_BYTES) throw new Error(`The picture has ${bytes.length} bytes, more than ${MOST_BYTES}.`);
writeFileSync(PATH, bytes);
console.log(`${PATH}: ${bytes.length} bytes`);

async function record() {
  const server = await serve('dist');
  const browser = await chromium.launch(launchOptions());
  try {
    const page = await browser.newPage({ viewport: SIZE, serviceWorkers: 'block' });
    await page.goto(`http://127.0.0.1:${server.address().port}/`);
    await page.getByRole('button', { name: 'Deploy a web app' }).click();
    await page.getByRole('button', { name: 'Guide', exact: true }).click();
    await page.mouse.move(SIZE.width / 2, 0);
    await page.getByText(/^Step 1\b/).waitFor();
    const frames = [];
    const session = await page.context().newCDPSession(page);
    session.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
      const at = metadata.timestamp * 1000;
      const last = frames.at(-1);
      if (last !== undefined && at - last.at < FRAME_MS) last.data = data;
      else frames.push({ at, data });
      // The last one may come when the browser has closed.
      session.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
    });
    await session.send('Page.startScreencast', { format: 'png' });
    await page.getByText(/^Step (\d+) of \1$/).waitFor({ timeout: 180_000 });
    await page.waitForTimeout(LAST_BEAT_MS);
    return frames;
  } finally {
    await browser.close();
    server.close();
  }
}

function gifOf(frames) {
  const pixelsOf = ({ data }) => new Uint8Array(PNG.sync.read(Buffer.from(data, 'base64')).data);
  const sample = frames.filter((_, i) => i % Math.ceil(frames.length / 12) === 0);
  const palette = gifenc.quantize(new Uint8Array(Buffer.concat(sample.map(pixelsOf))), SAME);
  const gif = gifenc.GIFEncoder();
  let before;
  for (const [i, frame] of frames.entries()) {
    const colours = gifenc.applyPalette(pixelsOf(frame), palette);
    const changed = colours.map((colour, at) => (colour === before?.[at] ? SAME : colour));
    gif.writeFrame(changed, SIZE.width, SIZE.height, {
      ...(i === 0 && { palette }),
      delay: (frames[i + 1]?.at ?? frame.at + 1_000) - frame.at,
      transparent: true,
      transparentIndex: SAME,
      dispose: 1,
    });
    before = colours;
  }
  gif.finish();
  return gif.bytes();
}
