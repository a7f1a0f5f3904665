import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { BufferSource, Input, MP4, WEBM } from 'mediabunny';
import { findings } from './findings.ts';

async function deploy(page: Page): Promise<void> {
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await page.getByRole('button', { name: 'Skip to the result' }).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
  await page.getByRole('button', { name: /^Pause/ }).click();
}

async function openExport(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Orrery' }).click();
  await page.getByRole('menuitem', { name: 'Export…' }).click();
  await expect(page.getByRole('img', { name: 'Preview of the picture' })).toBeVisible();
  return page.getByRole('dialog', { name: 'Export' });
}

async function saved(page: Page, button: string): Promise<Buffer> {
  const download = page.waitForEvent('download', { timeout: 140_000 });
  await page.getByRole('button', { name: button }).click();
  const path = test.info().outputPath((await download).suggestedFilename());
  await (await download).saveAs(path);
  return readFileSync(path);
}

test('the view that is shown is saved as SVG and PNG, and a recording can be cancelled', async ({ page }) => {
  await deploy(page);
  const dialog = await openExport(page);
  expect(await findings(page)).toEqual([]);
  const svg = String(await saved(page, 'Save SVG'));
  expect(svg).toMatch(/<text [^>]*>kind-worker2<\/text>/);
  expect(svg).toContain('@font-face');
  expect(svg).not.toMatch(/foreignObject|var\(/);

  await dialog.getByLabel('Theme').selectOption('Dark');
  const png = await saved(page, 'Save PNG');
  expect(png.readUInt32BE(16)).toBe(2 * Number(/width="(\d+)"/.exec(svg)?.[1]));
  const corner = await page.evaluate(
    async (bytes) => {
      const context = new OffscreenCanvas(1, 1).getContext('2d');
      context?.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0);
      return [...(context?.getImageData(0, 0, 1, 1).data ?? [])];
    },
    [...png],
  );
  expect(corner).toEqual([0x0d, 0x12, 0x18, 255]);

  await dialog.getByRole('button', { name: 'Save video' }).click();
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status')).toHaveText('Cancelled. Nothing was saved.');
  await expect.poll(() => page.workers()).toHaveLength(1);
});

test('a story is recorded as a video and a GIF, and the cluster stays where it was', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: /^Pause/ }).click();
  await page.getByRole('button', { name: /^Node kind-worker2,/ }).click({ button: 'right' });
  await page
    .getByRole('menuitem', { name: /cordon/i })
    .first()
    .click();
  await expect(page.getByText(/^Step 1 of \d+$/)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Node kind-worker2,.*(cordon|SchedulingDisabled)/i })).toBeVisible();
  const playhead = page.getByRole('slider', { name: 'Playhead: the whole run' });
  const dialog = await openExport(page);
  await dialog.getByLabel('Size').selectOption('Column of text');

  const gif = await saved(page, 'Save GIF');
  const before = await playhead.getAttribute('aria-valuetext');
  expect([String(gif.subarray(0, 6)), gif.readUInt16LE(6), gif.readUInt16LE(8)]).toEqual(['GIF89a', 800, 660]);
  const video = new Input({ source: new BufferSource(await saved(page, 'Save video')), formats: [MP4, WEBM] });
  const track = await video.getPrimaryVideoTrack();
  expect(await video.computeDuration()).toBeGreaterThan(4);
  expect((await track?.computePacketStats())?.packetCount).toBeGreaterThan(30);
  await expect(playhead).toHaveAttribute('aria-valuetext', before ?? '');
});

test('a handout has a picture for each step, and can keep its answers for the end', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('learn/scheduler.html');
  await page.getByRole('link', { name: 'Print a handout' }).click();
  await expect(page.getByRole('button', { name: 'Print or save as PDF' })).toBeEnabled();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page.getByRole('main')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  const steps = await page.getByRole('heading', { level: 2 }).count();
  await expect(page.getByRole('img', { name: /^The cluster at the step/ })).toHaveCount(steps);
  expect(await findings(page)).toEqual([]);
  const answer = page.getByText('A cordon is one more filter');
  await expect(answer).toBeVisible();
  const pdf = await page.pdf({ format: 'A4', path: test.info().outputPath('handout.pdf') });
  expect(String(pdf).match(/\/Type \/Page\b/g)?.length).toBeGreaterThan(1);
  await page.getByLabel('Answers').selectOption('Left out');
  await expect(answer).toHaveCount(0);
  await page.getByLabel('Answers').selectOption('At the end');
  await expect(page.locator('section', { has: page.getByRole('heading', { name: 'Answers' }) })).toContainText(
    'one more filter',
  );
});
