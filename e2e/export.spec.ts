import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { BufferSource, Input, MP4, WEBM } from 'mediabunny';
import { lessonAt } from '../scripts/texts/lesson-files.ts';
import { chooseInShareMenu } from './acts.ts';
import { skipToResult, storyPlace } from './bars.ts';
import { findings } from './findings.ts';
import { button, node, service } from './locators.ts';
import { like, pattern, say } from './words.ts';

async function deploy(page: Page): Promise<void> {
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: say('free-play.deploy') }).click();
  await skipToResult(page);
  await expect(service(page, 'web', 3)).toBeVisible();
  await page.getByRole('button', { name: pattern`^${say('app.pause')}` }).click();
}

async function openExport(page: Page): Promise<Locator> {
  await chooseInShareMenu(page, say('commands.export'));
  await expect(page.getByRole('img', { name: say('export.preview') })).toBeVisible();
  return page.getByRole('dialog', { name: say('export.title') });
}

async function saved(page: Page, name: string): Promise<Buffer> {
  const download = page.waitForEvent('download', { timeout: 140_000 });
  await button(page, name).click();
  const path = test.info().outputPath((await download).suggestedFilename());
  await (await download).saveAs(path);
  return readFileSync(path);
}

test('the view that is shown is saved as SVG and PNG, and a recording can be cancelled', { tag: '@long' }, async ({
  page,
}) => {
  await deploy(page);
  const dialog = await openExport(page);
  expect(await findings(page)).toEqual([]);
  const svg = String(await saved(page, say('export.svg')));
  expect(svg).toMatch(/<text [^>]*>kind-worker2<\/text>/);
  // The caption is what the page says, also after the story has ended.
  const headline = await page.locator('[data-sentence] > p:not([aria-live]) > :first-child').innerText();
  expect(/<desc[^>]*>(.*?)<\/desc>/s.exec(svg)?.[1]).toContain(headline.trim());
  expect(svg).toContain('@font-face');
  expect(svg).not.toMatch(/foreignObject|var\(/);

  await dialog.getByLabel(say('export.theme')).selectOption(say('export.themes.dark'));
  const png = await saved(page, say('export.png'));
  expect(png.readUInt32BE(16)).toBe(2 * Number(/width="(\d+)"/.exec(svg)?.[1]));
  const corner = await page.evaluate(
    async (bytes) => {
      const context = new OffscreenCanvas(1, 1).getContext('2d');
      context?.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0);
      return [...(context?.getImageData(0, 0, 1, 1).data ?? [])];
    },
    [...png],
  );
  expect(corner).toEqual([0x0e, 0x12, 0x18, 255]);

  await dialog.getByRole('button', { name: say('export.video') }).click();
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  await expect(dialog.getByRole('button', { name: say('export.cancel') })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status')).toHaveText(say('export.cancelled'));
  await expect.poll(() => page.workers()).toHaveLength(1);
});

test('a story is recorded as a video and a GIF, and the cluster stays where it was', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('index.html?seed=1&paused');
  await node(page, 'kind-worker2').click({ button: 'right' });
  await page
    .getByRole('menuitem', { name: say('inspector/offers.cordon') })
    .first()
    .click();
  await expect(storyPlace(page, 1, /\d+/)).toBeVisible();
  await expect(node(page, 'kind-worker2', pattern`.*${say('scene.node.cordoned')}`)).toBeVisible();
  const playhead = page.getByRole('slider', { name: say('timeline.scrubber') });
  const dialog = await openExport(page);
  await dialog.getByLabel(say('export.size')).selectOption(say('export.sizes.column'));

  const gif = await saved(page, say('export.gif'));
  const before = await playhead.getAttribute('aria-valuetext');
  expect([String(gif.subarray(0, 6)), gif.readUInt16LE(6), gif.readUInt16LE(8)]).toEqual(['GIF89a', 800, 660]);
  const video = new Input({ source: new BufferSource(await saved(page, say('export.video'))), formats: [MP4, WEBM] });
  const track = await video.getPrimaryVideoTrack();
  expect(await video.computeDuration()).toBeGreaterThan(4);
  expect((await track?.computePacketStats())?.packetCount).toBeGreaterThan(30);
  await expect(playhead).toHaveAttribute('aria-valuetext', before ?? '');
});

test("a film shows the page's view, as a picture does", { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?shop&view=map&paused');
  await node(page, 'kind-worker2').click({ button: 'right' });
  await page
    .getByRole('menuitem', { name: say('inspector/offers.cordon') })
    .first()
    .click();
  await expect(storyPlace(page, 1, /\d+/)).toBeVisible();
  const dialog = await openExport(page);
  await dialog.getByLabel(say('export.withCaption')).uncheck();
  const svg = String(await saved(page, say('export.svg')));
  expect(svg).toMatch(/<text [^>]*>API server<\/text>/);
  const files = [await saved(page, say('export.png')), await saved(page, say('export.gif'))];
  const [picture = [], firstFrame = []] = await Promise.all(files.map((file) => thumbnailOf(page, file)));
  const different = picture.filter((value, i) => Math.abs(value - (firstFrame[i] ?? 0)) > 24);
  expect(different.length / picture.length).toBeLessThan(0.03);
});

/** The channels of an image's pixels, at a small size. */
const thumbnailOf = (page: Page, file: Buffer): Promise<number[]> =>
  page.evaluate(async (base64) => {
    const bytes = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0));
    const size = { resizeWidth: 96, resizeHeight: 48, resizeQuality: 'high' } as const;
    const context = new OffscreenCanvas(size.resizeWidth, size.resizeHeight).getContext('2d');
    context?.drawImage(await createImageBitmap(new Blob([bytes]), size), 0, 0);
    return [...(context?.getImageData(0, 0, size.resizeWidth, size.resizeHeight).data ?? [])];
  }, file.toString('base64'));

test('a handout has a picture for each stop, and can keep its answers for the end', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('learn/scheduler.html');
  await page.getByRole('link', { name: say('learn.handout') }).click();
  await expect(page.getByRole('button', { name: say('handout.print') })).toBeEnabled();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page.getByRole('main')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  const stops = await page.getByRole('heading', { level: 2 }).count();
  await expect(page.getByRole('img', { name: like('handout.picture') })).toHaveCount(stops);
  expect(await findings(page)).toEqual([]);
  const stop = lessonAt('src/lessons/course/chapters/scheduler.yaml').stops.findLast(
    ({ question }) => question !== undefined,
  );
  const outcome = stop?.say?.replaceAll('`', '') as string;
  const answer = page.getByText(outcome);
  await expect(answer).toBeVisible();
  const pdf = await page.pdf({ format: 'A4', path: test.info().outputPath('handout.pdf') });
  expect(String(pdf).match(/\/Type \/Page\b/g)?.length).toBeGreaterThan(1);
  await page.getByLabel(say('handout.answers')).selectOption(say('handout.places.none'));
  await expect(answer).toHaveCount(0);
  await page.getByLabel(say('handout.answers')).selectOption(say('handout.places.last'));
  await expect(
    page.locator('section', { has: page.getByRole('heading', { name: say('handout.answers') }) }),
  ).toContainText(outcome);
});
