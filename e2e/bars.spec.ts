import { expect, type Locator, type Page, test } from '@playwright/test';
import { manifestEditor } from './acts.ts';
import {
  breakButton,
  chooseInShowMenu,
  chooseUnderMore,
  lowerBar,
  nextStep,
  selectionMenu,
  storyPlace,
  togglePanel,
  upperBar,
} from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { findings } from './findings.ts';
import { kept } from './free-play.ts';
import { button, node, object, plug, service } from './locators.ts';
import { textBelow } from './text-size.ts';
import { openThreeTiers } from './three-tiers.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

test.use({
  viewport: { width: 1440, height: 900 },
  storageState: { cookies: [], origins: [] },
  contextOptions: { reducedMotion: 'reduce' },
});

async function gapBetween(upper: Locator, lower: Locator): Promise<number> {
  const [above, below] = [(await upper.boundingBox())!, (await lower.boundingBox())!];
  return below.y - above.y - above.height;
}

const heightAround = async (page: Page): Promise<number> =>
  page.viewportSize()!.height - (await page.locator('.react-flow').boundingBox())!.height;

/** The plugs and components, and the sentence, that something overlaps. */
const hiddenBy = (cover: Locator): Promise<string[]> =>
  cover.evaluate((element) => {
    const own = element.getBoundingClientRect();
    const inSight =
      '[data-part^="plug/"], [data-part*="@"], [data-part="scheduler"], [data-part="etcd"], [data-sentence]';
    // The sentence's element fills the bar, however short the sentence is.
    const linesOf = (sentence: HTMLElement): DOMRect[] =>
      [sentence, ...sentence.querySelectorAll(':not(.visually-hidden)')]
        .flatMap(({ childNodes }) => [...childNodes].filter((child) => child instanceof Text))
        .flatMap((text) => {
          const range = new Range();
          range.selectNode(text);
          return [...range.getClientRects()];
        });
    const isHidden = ({ left, right, top, bottom }: DOMRect): boolean =>
      left < own.right && own.left < right && top < own.bottom && own.top < bottom;
    return [...document.querySelectorAll<HTMLElement>(inSight)]
      .filter((one) => (one.dataset.part ? [one.getBoundingClientRect()] : linesOf(one)).some(isHidden))
      .map(({ dataset }) => dataset.part ?? 'the sentence');
  });

test('with three tiers and a dead node, the bars keep their height, and no text is small', async ({ page }) => {
  await openThreeTiers(page);
  const height = await heightAround(page);
  await plug(page, 'kind-worker2').click();
  await expect(breakButton(page, 1)).toBeVisible();
  for (const place of [1, 2, 3]) {
    await expect(storyPlace(page, place, /\d+/)).toBeVisible();
    expect(await textBelow(page, 13)).toEqual([]);
    expect(await heightAround(page)).toBe(height);
    await button(lowerBar(page), pattern`^${say('story-controls.next')}$`).click();
  }
  const health = upperBar(page)
    .getByTitle(pattern`^${say('health.title')}`)
    .locator('span');
  expect((await health.boundingBox())!.height).toBeLessThan(30);
});

test('in a paused cluster, no finding flashes up before the first step', { tag: '@long' }, async ({ page }) => {
  await openThreeTiers(page);
  await untilDrawn(page);
  // A slow machine only shows fewer sentences in this time.
  const early = await plug(page, 'kind-worker2').evaluate(async (control: HTMLElement) => {
    const sentence = document.querySelector('[data-sentence]')!;
    const start = performance.now();
    const seen = new Set<string | null>();
    new MutationObserver(() => {
      if (performance.now() - start < 450) seen.add(sentence.textContent);
    }).observe(sentence, { subtree: true, childList: true, characterData: true });
    control.click();
    await new Promise((resolve) => setTimeout(resolve, 450));
    return [...seen];
  });
  await expect(page.locator('[data-sentence]')).toContainText('kind-worker2 loses power');
  expect(early.join()).not.toMatch(/silent node|has no power/);
});

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
] as const) {
  test(`at ${width} × ${height} no menu or note hides a plug, a component or the sentence`, { tag: '@long' }, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openThreeTiers(page);
    const things = [
      object(page, 'Pod', 'api-'),
      object(page, 'Deployment', 'web,'),
      service(page, 'db'),
      node(page, 'kind-worker2'),
    ];
    for (const thing of things) {
      await untilDrawn(page);
      await thing.first().press('Enter');
      await expect(selectionMenu(page)).toBeInViewport({ ratio: 1 });
      await expect.poll(() => hiddenBy(selectionMenu(page))).toEqual([]);
    }
    expect(await findings(page)).toEqual([]);
    const drain = button(selectionMenu(page), say('inspector/offers.drain'));
    await drain.hover();
    const note = page.locator('[data-command]');
    await expect(note).toContainText(`${say('free-play.wouldRun')} kubectl drain kind-worker2`);
    expect(await hiddenBy(note)).toEqual([]);
    const place = await drain.boundingBox();
    await advance(page, 20);
    expect(await drain.boundingBox()).toEqual(place);

    await button(selectionMenu(page), pattern`^${say('free-play.more')}$`).click();
    await expect(page.getByRole('menu')).toBeInViewport({ ratio: 1 });
    expect(await hiddenBy(page.getByRole('menu'))).not.toContain('the sentence');
    await page.keyboard.press('Escape');

    await button(upperBar(page), say('commands.break')).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel(say('faults.what')).selectOption({ label: say('cluster/faults.partition.title') });
    await expect(button(dialog, say('faults.doIt'))).toBeInViewport({ ratio: 1 });
  });
}

test('a selection is broken and restored from its own menu', { tag: '@long' }, async ({ page }) => {
  await openThreeTiers(page);
  const choose = async (thing: Locator, name: string | RegExp, command?: string): Promise<void> => {
    await thing.press('Enter');
    await button(selectionMenu(page), name).press('Enter');
    await expect(selectionMenu(page)).toBeHidden();
    await expect(page.locator('[data-part]:focus')).toHaveCount(1);
    if (command) await expect(upperBar(page)).toContainText(command);
    await advance(page, 5);
    await page.keyboard.press('Escape');
  };
  await choose(service(page, 'db'), say('free-play.changes.mistype'));
  await expect(service(page, 'db', 1)).toBeHidden();
  // A repair looks for a file to correct before it acts.
  await choose(
    service(page, 'db'),
    like('free-play.changes.select', { service: 'db', name: 'db' }),
    'service/db app=db',
  );
  await expect(service(page, 'db', 1)).toBeVisible();

  const scheduler = button(page, pattern`^${say('scene.scheduler.title')},`);
  await choose(scheduler, say('commands.component-stop'));
  await expect(breakButton(page, 1)).toBeVisible();
  await choose(scheduler, say('commands.start'));
  await expect(breakButton(page, 1)).toBeHidden();

  // A second click brings back a menu that has made way, although nothing has changed on the map.
  await object(page, 'Deployment', 'web,').click();
  await button(selectionMenu(page), pattern`^${say('free-play.more')}$`).click();
  await page.keyboard.press('Escape');
  await object(page, 'Deployment', 'web,').click();
  await chooseUnderMore(page, '2Gi');
  await expect(upperBar(page)).toContainText('--requests=memory=2Gi');
});

test('the upper bar fits any window in the longest language', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?shop&paused&lang=es');
  await expect(page.locator('[data-part^="Pod/default/"]').first()).toBeVisible();
  const overflow = (): Promise<number> => upperBar(page).evaluate((bar) => bar.scrollWidth - bar.clientWidth);
  for (const width of [1200, 1000, 760, 390, 360, 320]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(overflow, { message: `${width} px` }).toBe(0);
  }
});

test('on a phone the bars keep their height, and the editor has room', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('index.html?shop&paused');
  await expect(service(page, 'shop', 3)).toBeVisible();
  const height = await heightAround(page);
  await plug(page, 'kind-worker2').click();
  await expect(storyPlace(page, 1, /\d+/)).toBeVisible();
  expect(await heightAround(page)).toBe(height);
  expect(await textBelow(page, 13)).toEqual([]);
  await togglePanel(page, 'editor');
  // The lines are wider than the screen.
  await expect(manifestEditor(page).locator('.cm-line').nth(16)).toBeInViewport();
});

test('on a phone nothing covers a plug or a Service, and a remark is whole', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openThreeTiers(page);
  await expect(service(page, 'db', 1)).toBeVisible();
  await object(page, 'Deployment', 'web,').press('Enter');
  await button(selectionMenu(page), say('free-play.details')).press('Enter');
  const drawer = page.getByRole('region', { name: say('app.inspector') });
  const lastPlug = plug(page, 'kind-worker3');
  await expect(drawer).toBeVisible();
  await expect.poll(() => gapBetween(lastPlug, drawer)).toBeGreaterThanOrEqual(-1);
  await expect(lastPlug).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => hiddenBy(page.locator('[data-has-box]'))).not.toContainEqual(expect.stringMatching(/^plug/));

  await button(drawer, say('app.close')).click();
  const map = await page.locator('.react-flow').boundingBox();
  await plug(page, 'kind-worker2').click();
  await kept(page, 'node-power-off');
  await page.reload();
  const remark = page.getByText(say('runs.backAfterReload'));
  await expect(remark).toBeInViewport({ ratio: 1 });
  expect(await remark.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  expect(await page.locator('.react-flow').boundingBox()).toEqual(map);
});

for (const width of [1100, 390]) {
  test(`at ${width} px a command stands above the map, and moves nothing`, { tag: '@long' }, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await openThreeTiers(page);
    const map = (await page.locator('.react-flow').boundingBox())!;
    await object(page, 'Deployment', 'web,').press('Enter');
    await button(selectionMenu(page), say('free-play.changes.release')).press('Enter');
    const note = page.locator('[data-command="done"]');
    await expect(note).toContainText('kubectl set image');
    const { y, height } = (await note.boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(map.y);
    expect(await page.locator('.react-flow').boundingBox()).toEqual(map);
  });
}

test('two clicks connect two workloads, and − and + stay beside one with its details', { tag: '@long' }, async ({
  page,
}) => {
  await openThreeTiers(page);
  const web = object(page, 'Deployment', 'web,');
  await web.click();
  const targets = selectionMenu(page).getByRole('group', { name: say('free-play.menus.connect') });
  await expect(targets.getByRole('button')).toHaveText(['db']);
  await button(targets, 'db').click();
  await expect(upperBar(page)).toContainText('DB_URL=http://db:80');

  await web.click();
  await button(selectionMenu(page), say('free-play.details')).click();
  await expect(page.getByRole('complementary', { name: say('app.inspector') })).toBeVisible();
  await button(page, say('free-play.changes.more')).click();
  await expect(upperBar(page)).toContainText('--replicas=4');

  await object(page, 'Deployment', 'db,').press('Enter');
  await button(page.getByRole('group', { name: say('free-play.menus.connect') }), 'api').click();
  await expect(upperBar(page)).toContainText('API_URL=http://api:80');
});

test('Next stays under the pointer after a story, so that a late click breaks nothing', { tag: '@long' }, async ({
  page,
}) => {
  await page.clock.install();
  await openThreeTiers(page);
  await object(page, 'Deployment', 'web,').click();
  await button(selectionMenu(page), say('free-play.changes.more')).click();
  const next = button(lowerBar(page), pattern`^${say('story-controls.next')}$`);
  const { x, y, width, height } = (await next.boundingBox())!;
  const click = (): Promise<void> => page.mouse.click(x + width / 2, y + height / 2);
  await expect(async () => {
    await click();
    await expect(nextStep(page)).toBeHidden({ timeout: 200 });
  }).toPass();
  // Without the pointer, a suggestion would have come by then.
  await page.clock.fastForward(3_000);
  await click();
  await expect(next).toBeDisabled();
  await page.mouse.move(x, 0);
  await expect(next).toBeHidden();
  await expect(breakButton(page, 1)).toBeHidden();
});

test('no panel has small type', { tag: '@long' }, async ({ page }) => {
  await openThreeTiers(page);
  for (const panel of [
    ...['terminal', 'editor', 'browser', 'events', 'rules', 'steps'].map((tool) => `dock.tools.${tool}`),
    'app.everyMessage',
  ]) {
    await chooseInShowMenu(page, say(panel));
    await expect(page.getByText(say('dock.loading'))).toHaveCount(0);
    await untilDrawn(page);
    expect(await textBelow(page, 13), panel).toEqual([]);
  }
  await object(page, 'Deployment', 'api,').press('Enter');
  await button(selectionMenu(page), say('free-play.details')).click();
  await expect(page.getByRole('heading', { name: 'api', exact: true })).toBeVisible();
  expect(await textBelow(page, 13)).toEqual([]);
});
