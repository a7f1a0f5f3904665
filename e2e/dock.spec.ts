import { expect, type Locator, type Page, test } from '@playwright/test';
import { manifestEditor } from './acts.ts';
import { selectionMenu, upperBar } from './bars.ts';
import { closeEditor, openTerminal, pane, type Tool, toolTab } from './dock.ts';
import { untilDrawn } from './drawn.ts';
import { findings } from './findings.ts';
import { typeLine } from './free-play.ts';
import { button, commandLine, node, service, terminalOutput } from './locators.ts';
import { pattern, say } from './words.ts';

test.use({ storageState: { cookies: [], origins: [] }, contextOptions: { reducedMotion: 'reduce' } });

const stage = (page: Page): Locator => page.locator('[data-stage]');
const boxOf = async (one: Locator) => (await one.boundingBox())!;

async function openShop(page: Page): Promise<void> {
  await page.goto('index.html?shop&view=map&paused');
  await expect(service(page, 'shop', 3)).toBeVisible();
}

/** The boxes of the map that are outside its stage, or under one of the panes. */
async function hiddenOfMap(page: Page): Promise<unknown[]> {
  await untilDrawn(page);
  return stage(page).evaluate((element) => {
    const room = element.getBoundingClientRect();
    const panes = [...document.querySelectorAll('[data-dock], aside')].map((one) => one.getBoundingClientRect());
    const meet = (a: DOMRect, b: DOMRect): boolean =>
      Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 1;
    return [...element.querySelectorAll('.react-flow__node')].flatMap((one) => {
      const box = one.getBoundingClientRect();
      const isOutside = box.right > room.right + 1 || box.bottom > room.bottom + 1 || box.left < room.left - 1;
      return isOutside || panes.some((other) => meet(box, other)) ? one.getAttribute('data-id') : [];
    });
  });
}

async function split(page: Page, tool: Tool): Promise<void> {
  await button(page, say('dock.split')).press('Enter');
  await page.getByRole('menuitem', { name: say(`dock.tools.${tool}`) }).press('Enter');
  await expect(pane(page, tool)).toBeVisible();
}

for (const [width, height] of [
  [1280, 720],
  [1440, 900],
  [1920, 1080],
] as const) {
  const tag = width === 1280 ? [] : '@long';

  test(`at ${width} × ${height} the tools have their room, and cover none of the map`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openShop(page);
    const rows = page.locator('.xterm-rows > div');
    await expect(rows.nth(6)).toBeInViewport({ ratio: 1 });
    await expect(commandLine(page)).not.toBeFocused();
    await typeLine(page, `echo ${'x'.repeat(120)}`);
    await expect(rows.filter({ hasText: /^x{120}\s*$/ })).toBeInViewport();
    await expect(page.locator('[data-wide]')).toHaveAttribute('data-wide', 'false');
    await expect.poll(() => hiddenOfMap(page)).toEqual([]);

    await toolTab(page, 'editor').click();
    await manifestEditor(page).fill(Array.from({ length: 30 }, (_, line) => `# ${line}`).join('\n'));
    await manifestEditor(page).press('Control+Home');
    await expect(manifestEditor(page).locator('.cm-line').nth(17)).toBeInViewport({ ratio: 0.5 });
    await expect.poll(() => hiddenOfMap(page)).toEqual([]);

    const editor = await boxOf(pane(page, 'editor'));
    await upperBar(page)
      .getByTitle(pattern`^${say('health.title')}`)
      .click();
    const details = page.getByRole('complementary', { name: say('app.inspector') });
    await expect(details.getByRole('region', { name: say('health.title') })).toBeVisible();
    expect(await boxOf(pane(page, 'editor'))).toEqual(editor);
    const room = await boxOf(stage(page));
    expect(room.x).toBeGreaterThanOrEqual(editor.x + editor.width);
    expect((await boxOf(details)).x).toBeGreaterThanOrEqual(room.x + room.width);

    await closeEditor(page);
    await expect(pane(page, 'terminal')).toBeVisible();
    await expect.poll(() => hiddenOfMap(page)).toEqual([]);
  });
}

test('the keyboard resizes, splits, maximises and closes the dock, and a reload keeps that', async ({ page }) => {
  await openShop(page);
  const heightOfDock = async (): Promise<number> => Math.round((await boxOf(pane(page, 'terminal'))).height);
  const usual = await heightOfDock();
  await page.getByRole('separator', { name: say('dock.height') }).press('ArrowUp');
  await expect.poll(heightOfDock).toBeGreaterThan(usual);
  const larger = await heightOfDock();
  await split(page, 'editor');
  await split(page, 'browser');
  const lefts = await Promise.all((['editor', 'terminal', 'browser'] as const).map((tool) => boxOf(pane(page, tool))));
  expect(lefts).toEqual(lefts.toSorted((a, b) => a.x - b.x));
  expect(await findings(page)).toEqual([]);

  await page.reload();
  await expect(pane(page, 'browser')).toBeVisible();
  expect(await heightOfDock()).toBe(larger);

  await button(page, say('dock.maximise')).press('Enter');
  await expect.poll(heightOfDock).toBeGreaterThan(2 * larger);
  await page.keyboard.press('Escape');
  await expect.poll(heightOfDock).toBe(larger);

  await button(page, say('dock.close')).press('Enter');
  await expect(button(page, pattern`^${say('dock.tools.terminal')}$`)).toBeFocused();
  await page.reload();
  await expect(service(page, 'shop', 3)).toBeVisible();
  await expect(pane(page, 'terminal')).toHaveCount(0);
  await page.keyboard.press('d');
  await expect(pane(page, 'browser')).toBeVisible();
});

test('the page keeps its keys beside the terminal, whose tab gives it the keyboard', { tag: '@long' }, async ({
  page,
}) => {
  await openShop(page);
  await expect(commandLine(page)).toBeAttached();
  await page.keyboard.press('e');
  await expect(pane(page, 'events')).toBeVisible();
  await openTerminal(page);
  await expect(commandLine(page)).toBeFocused();
  await node(page, 'kind-worker3').press('Enter');
  await expect(selectionMenu(page)).toBeVisible();
  await openTerminal(page);
  await expect(commandLine(page)).toBeFocused();

  await button(page, say('terminal.another')).click();
  const [one, two] = await Promise.all([1, 2].map((id) => boxOf(button(page, say('terminal.terminal', { id })))));
  expect(two!.x).toBeGreaterThan(one!.x + one!.width);
});

test('vi has the whole dock until it is left', { tag: '@long' }, async ({ page }) => {
  await openShop(page);
  await typeLine(page, 'vi notes.txt');
  await expect(button(page, say('dock.restore'))).toBeVisible();
  await button(page, say('terminal.discard')).click();
  await expect(button(page, say('dock.maximise'))).toBeVisible();
  await expect(terminalOutput(page)).toContainText('vi notes.txt');
});
