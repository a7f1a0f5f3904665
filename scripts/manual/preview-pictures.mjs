// Takes the pictures that chat programs show for a link, from the gallery in dist/: one for each idea, into public/previews/.
// They are committed, so that a build needs no browser.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { serve } from '../../bin/serve.mjs';
import { launchOptions } from '../run/browser.mjs';
import { palettePng } from './palette-png.mjs';

/** The size that Open Graph asks for. */
const WIDTH = 1200;
const HEIGHT = 630;
const MARGIN = 28;
const INTER = 'node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2';

const server = await serve('dist');
const options = launchOptions();
const browser = await chromium.launch({ ...options, args: [...options.args, '--disable-lcd-text'] });
try {
  mkdirSync('public/previews', { recursive: true });
  const page = await browser.newPage({ viewport: { width: WIDTH, height: HEIGHT }, bypassCSP: true });
  await page.addInitScript(useInter, [...readFileSync(INTER)]);
  await page.goto(`http://127.0.0.1:${server.address().port}/figures/index.html`);
  const done = new Set();
  for (const figure of await page.locator('main kube-orrery[data-figure]').all()) {
    const idea = /^view: idea\/(\w+)/m.exec(JSON.parse(await figure.getAttribute('data-figure')).text)?.[1];
    if (idea === undefined || done.has(idea)) continue;
    done.add(idea);
    await figure.scrollIntoViewIfNeeded();
    const card = await figure.locator('svg[role=img]').first().evaluateHandle(cardOf, MARGIN);
    const pixels = await page.evaluate(pixelsOf, (await page.screenshot()).toString('base64'));
    writeFileSync(
      `public/previews/${idea}.png`,
      palettePng(Uint8Array.from(Buffer.from(pixels, 'base64')), WIDTH, HEIGHT),
    );
    await card.evaluate((element) => element.remove());
  }
  if (done.size === 0) throw new Error('dist/ has no gallery. Run "npm run build" first.');
  console.log(`${done.size} pictures are in public/previews.`);
} finally {
  await browser.close();
  server.close();
}

/** From a PNG file to its RGBA bytes, both in base64. */
async function pixelsOf(png) {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (sign) => sign.charCodeAt(0))]));
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  const { data } = context.getImageData(0, 0, image.width, image.height);
  return btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(''));
}

/** The gallery would use this computer's font. */
function useInter(bytes) {
  document.fonts.add(new FontFace('Inter', new Uint8Array(bytes), { weight: '100 900' }));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('body{font-family:Inter}');
  document.adoptedStyleSheets.push(sheet);
}

/** Covers the page with a copy of the picture, cut to what it draws. The copy stays beside it, for its styles. */
function cardOf(picture, margin) {
  const card = document.createElement('div');
  card.popover = 'manual';
  card.style.cssText = `width:100%;height:100%;box-sizing:border-box;border:0;padding:${margin}px;background:#fff`;
  const copy = picture.cloneNode(true);
  const { x, y, width, height } = picture.getBBox();
  copy.setAttribute('viewBox', [x - 4, y - 4, width + 8, height + 8].join(' '));
  copy.style.cssText = 'position:static;width:100%;height:100%';
  card.append(copy);
  picture.after(card);
  card.showPopover();
  return card;
}
