// Makes the moving picture of the README from the build in dist/: the story of the guide's web app, as "Export…" saves it.
import { statSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { serve } from '../bin/serve.mjs';
import { launchOptions } from './browser.mjs';

const PATH = 'docs/images/story.gif';
const MOST_BYTES = 2_000_000;

const server = await serve('dist');
const browser = await chromium.launch(launchOptions());
try {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.goto(`http://127.0.0.1:${server.address().port}/index.html?seed=1`);
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await page.getByText(/^Step 1\b/).waitFor();
  await page.getByRole('button', { name: /^Pause/ }).click();
  await page.getByRole('button', { name: 'Orrery' }).click();
  await page.getByRole('menuitem', { name: 'Export…' }).click();
  await page.getByLabel('Size').selectOption('slide');
  const download = page.waitForEvent('download', { timeout: 300_000 });
  await page.getByRole('button', { name: 'Save GIF' }).click();
  await (await download).saveAs(PATH);
} finally {
  await browser.close();
  server.close();
}
const { size } = statSync(PATH);
if (size > MOST_BYTES) throw new Error(`The picture has ${size} bytes, more than ${MOST_BYTES}.`);
console.log(`${PATH}: ${size} bytes`);
