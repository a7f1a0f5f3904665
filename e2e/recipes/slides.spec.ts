import { expect, type Locator, type Page } from '@playwright/test';
import { say } from '../words.ts';
import { build } from './build.ts';
import { DECKS, type Deck, MARP } from './decks.ts';
import { printed } from './manual.ts';
import { SITE, test } from './test.ts';

const SLOW = { timeout: 90_000 };
const START = 'Three replicas share the requests.';
const LOST = 'A node has lost its power, and requests still go there.';
const END = 'The node is marked NotReady, and its pod gets no more requests.';

test.use({ viewport: { width: 1280, height: 720 } });

/** The figure on the slide that is shown. */
const figureIn = (page: Pick<Page, 'locator'>): Locator =>
  page
    .locator('section.present kube-orrery, #slideshow .slidev-page:not([class*=leave-active]) kube-orrery')
    .filter({ visible: true });

const captionIn = (page: Pick<Page, 'locator'>): Locator => figureIn(page).locator('figcaption');

/** Waits until the figure has its film, and so knows them. */
async function stepsOf(page: Page): Promise<number> {
  const markers = figureIn(page).locator('[data-orrery-step]');
  await expect(figureIn(page).locator('figure[data-slide][aria-busy=false]')).toBeVisible(SLOW);
  await expect.poll(() => markers.count(), SLOW).toBeLessThan(30);
  return markers.count();
}

/** In pixels on the screen. */
const smallestType = (figure: Locator): Promise<number> =>
  figure
    .locator('text')
    .evaluateAll((texts: SVGTextElement[]) =>
      Math.min(...texts.map((text) => Number(text.getAttribute('font-size')) * (text.getScreenCTM()?.a ?? 0))),
    );

async function look(page: Page, name: string): Promise<void> {
  await expect(figureIn(page)).toBeInViewport({ ratio: 0.99 });
  await page.screenshot({ path: test.info().outputPath(`${name}.png`), animations: 'disabled' });
}

for (const [name, deck] of Object.entries<Deck>(DECKS)) {
  test(`in ${name}, the presenter's keys go through a figure and on, and back`, async ({ page, publish }) => {
    await publish(deck);
    await page.goto(SITE);
    await expect(page.getByRole('heading', { name: 'First' })).toBeVisible();
    await page.keyboard.press('ArrowRight');
    await expect(captionIn(page)).toHaveText(START, SLOW);
    const steps = await stepsOf(page);
    await look(page, 'start');
    expect(await smallestType(figureIn(page))).toBeGreaterThanOrEqual(21);

    await page.keyboard.press('ArrowRight');
    await expect(captionIn(page)).toHaveText(LOST);
    for (let step = 1; step < steps; step++) await page.keyboard.press(step % 2 ? 'PageDown' : 'Space');
    await expect(captionIn(page)).toHaveText(END);
    await look(page, 'end');

    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('heading', { name: 'Third' })).toBeInViewport();
    await page.keyboard.press('ArrowLeft');
    await expect(captionIn(page)).toHaveText(END);
    for (let step = 0; step < steps; step++) await page.keyboard.press(step % 2 ? 'PageUp' : 'ArrowLeft');
    await expect(captionIn(page)).toHaveText(START);
    await page.keyboard.press('ArrowLeft');
    await expect(page.getByRole('heading', { name: 'First' })).toBeInViewport();
  });

  test(`in ${name}, a step has an address, and the keys outlast a figure's controls`, async ({ page, publish }) => {
    await publish(deck);
    await page.goto(SITE + deck.addressOf(1));
    await expect(captionIn(page)).toHaveText(LOST, SLOW);
    const leave = async (): Promise<void> => {
      const steps = await stepsOf(page);
      for (let step = 0; step <= steps; step++) await page.keyboard.press('Space');
    };
    await page.keyboard.press('ArrowLeft');
    await leave();

    await expect(page.getByRole('heading', { name: 'Third' })).toBeInViewport();
    const steps = await stepsOf(page);
    for (let step = 0; step < steps; step++) await page.keyboard.press('Space');
    await expect(figureIn(page).getByText(say('figure-player.done'), { exact: true })).toBeVisible();
    await look(page, 'button');
    await page.keyboard.press('Space');

    const toggle = figureIn(page).getByRole('switch');
    await toggle.click(SLOW);
    await expect(toggle).not.toBeFocused();
    await expect(captionIn(page)).toContainText('requests were lost', SLOW);
    await look(page, 'switch');
    await leave();
    await expect(captionIn(page)).toHaveText(say('architecture.choose'), SLOW);
    await look(page, 'architecture');
    // Across the whole width of a slide, its small print has 15.6 px in Slidev and 16.9 px in reveal.js.
    expect(await smallestType(figureIn(page))).toBeGreaterThanOrEqual(15);
  });
}

test("the speaker view of reveal.js shows a figure's present step and its next", async ({ page, context, publish }) => {
  await publish(DECKS['reveal.js with recordings']);
  await page.goto(`${SITE}#/1`);
  await stepsOf(page);
  const opening = context.waitForEvent('page');
  await page.keyboard.press('s');
  const speaker = await opening;
  const present = speaker.frameLocator('#current-slide iframe');
  await expect(captionIn(present)).toHaveText(START, SLOW);
  await expect(captionIn(speaker.frameLocator('#upcoming-slide iframe'))).toHaveText(LOST, SLOW);
  await speaker.keyboard.press('ArrowRight');
  await expect(captionIn(present)).toHaveText(LOST);
  await expect(captionIn(page)).toHaveText(LOST);
  await speaker.screenshot({ path: test.info().outputPath('speaker.png') });
});

test('in the scroll view of reveal.js, a figure fits its slide and has no empty steps', async ({ page, publish }) => {
  await publish(DECKS['reveal.js with the script alone']);
  await page.goto(SITE);
  // reveal.js throws if it loads in a narrow window before its Markdown has arrived, also without any figure.
  await expect(page.getByRole('heading', { name: 'First' })).toBeVisible();
  await page.setViewportSize({ width: 427, height: 240 });
  await expect(page.locator('.reveal-scroll')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'First' })).toBeInViewport();
  const scrollPage = page.locator('.scroll-page').nth(1);
  await expect(scrollPage.locator('.scroll-snap-point')).toHaveCount(3, SLOW);
  await page.keyboard.press('ArrowDown');
  await expect(captionIn(page)).toHaveText(START);
  await expect(scrollPage.locator('h2')).toBeInViewport({ ratio: 0.99 });
  await look(page, 'scrolled');
});

test('a printout of reveal.js has a page for each step', async ({ page, publish }) => {
  await publish(DECKS['reveal.js with recordings']);
  // A printed page has a margin around the slide.
  await page.setViewportSize({ width: 1400, height: 800 });
  await page.goto(`${SITE}?print-pdf`);
  const pages = page.locator('.pdf-page').filter({ hasText: 'A node loses its power' });
  await expect(pages.locator('figcaption')).toHaveText([START, LOST, END], SLOW);
  for (const printedPage of await pages.all()) {
    await printedPage.evaluate((element) => element.scrollIntoView());
    await expect(printedPage.locator('kube-orrery')).toBeInViewport({ ratio: 0.99 });
    expect((await printedPage.boundingBox())?.height).toBeLessThan(800);
  }
  await pages.last().screenshot({ path: test.info().outputPath('printed.png') });
});

test("the presenter of Slidev sees a figure's present step and its next, in a dark deck", async ({ page, publish }) => {
  await publish(DECKS.Slidev);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${SITE}#/presenter/2`);
  const present = page.locator('.grid-section.main figcaption').filter({ visible: true });
  await expect(present).toHaveText(START, SLOW);
  await expect(page.locator('.grid-section.next figcaption')).toHaveText(LOST, SLOW);
  await page.keyboard.press('ArrowRight');
  await expect(present).toHaveText(LOST);
  await expect(page.locator('.grid-section.next figure')).toHaveAttribute('data-theme', 'dark');
  await page.screenshot({ path: test.info().outputPath('presenter.png') });
});

test('in Slidev, a wrong caption fails the build', () => {
  const { files } = DECKS.Slidev;
  const text = `# First\n\n---\n\n${printed('slide.md')}`.replace('  node not ready:', '  pod restarted:');
  const failed = build({ ...DECKS.Slidev, name: 'wrong', files: { ...files, 'slides.md': text } });
  const line = text.split('\n').findIndex((one) => one.includes('pod restarted:')) + 1;
  expect(failed.printed).toContain(`slides.md:${line}: This caption is never shown`);
  expect(failed.status).not.toBe(0);
});

test('Marp shows the first and the last frame of a figure', async ({ page, publish }) => {
  const host = await publish(MARP);
  await page.goto(SITE, { waitUntil: 'networkidle' });
  for (const [file, caption] of Object.entries({ 'before.svg': START, 'after.svg': END })) {
    await expect(page.locator(`.bespoke-marp-active figure[style*="${file}"]`)).toBeVisible();
    expect(await (await page.request.get(SITE + file)).text()).toContain(caption);
    await page.screenshot({ path: test.info().outputPath(`${file}.png`) });
    await page.keyboard.press('ArrowRight');
  }
  expect(host.missing.filter((path) => path.endsWith('.svg'))).toEqual([]);
});
