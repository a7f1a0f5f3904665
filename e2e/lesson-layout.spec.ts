/** In a lesson nothing slides under the pointer, hides something else, or is too small to read. */
import { expect, type Locator, type Page, test } from '@playwright/test';
import { untilDrawn } from './drawn.ts';
import { typeLine } from './free-play.ts';
import { builtIn, firstSentence, stopAt } from './lesson-text.ts';
import { button, terminalOutput } from './locators.ts';
import { openTask, picture } from './stops.ts';
import { textBelow } from './text-size.ts';
import { like, pattern, say } from './words.ts';

const part = (page: Page, id: string): Locator => page.locator(`[data-part^="${id}"]`).first();

async function overlap(one: Locator, other: Locator): Promise<boolean> {
  const a = (await one.boundingBox())!;
  const b = (await other.boundingBox())!;
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

test('a challenge keeps its divider when a wide table is printed, and has no small type', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/no-answer.html?seed=1#1');
  await expect(part(page, 'Pod/')).toBeVisible();
  const before = await picture(page).boundingBox();
  await typeLine(page, 'kubectl get pods,services -o wide');
  await expect(terminalOutput(page)).toContainText('SELECTOR');
  await expect(page.locator('[data-dense]')).toBeVisible();
  expect(await picture(page).boundingBox()).toEqual(before);
  expect(await textBelow(page, 13)).toEqual([]);
});

test('a lesson has the dock: it is resized, split, maximised and closed by keyboard, and keeps what was typed', async ({
  page,
}) => {
  await page.goto('learn/configmaps.html#1');
  const dock = page.locator('[data-dock]');
  const editor = page.getByRole('textbox', { name: say('tasks.file.editor', { name: 'config.yaml' }) });
  await editor.press('ControlOrMeta+End');
  await page.keyboard.insertText('# mine');
  // This remark takes some of the dock's height.
  const remark = say('coach.unapplied', { file: 'config.yaml' }).replaceAll('`', '');
  await expect(page.getByText(remark, { exact: true })).toBeVisible();

  const { height } = (await dock.boundingBox())!;
  await page.getByRole('separator', { name: say('dock.height') }).press('ArrowUp');
  await expect.poll(async () => (await dock.boundingBox())?.height).toBeGreaterThan(height);

  await button(page, say('dock.split')).press('Enter');
  await page.getByRole('menuitem', { name: say('dock.tools.terminal') }).press('Enter');
  await expect(editor).toContainText('# mine');
  await typeLine(page, 'cat config.yaml');
  await expect(terminalOutput(page)).toContainText('# mine');
  expect(await overlap(dock, picture(page))).toBe(false);

  await button(page, say('dock.maximise')).press('Enter');
  await expect.poll(async () => (await dock.boundingBox())?.width).toBe(page.viewportSize()?.width);
  await button(page, say('dock.restore')).press('Enter');
  await button(page, say('dock.close')).press('Enter');
  await expect(dock).toBeHidden();
  await button(page, say('tasks.file.open', { name: 'config.yaml' })).press('Enter');
  await expect(editor).toContainText('# mine');
});

test('an exam’s overview has its terminal and its way on in sight', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/ckad-practice.html?seed=1#1');
  await expect(page.locator('[data-tool="terminal"]')).toBeInViewport({ ratio: 0.99, timeout: 90_000 });
  await expect(button(page, say('exam.first'))).toBeInViewport({ ratio: 1 });
});

test('Continue opens only with the conclusion of its stop', { tag: '@long' }, async ({ page }) => {
  const conclusion = stopAt(builtIn('deployments'), 1).say;
  await page.goto('learn/deployments.html#1');
  const apply = button(page, pattern`^${say('tasks.file.apply')}`);
  await expect(apply).toBeVisible();
  const textAtOpening = page.evaluate(
    (label) =>
      new Promise<string>((resolve) => {
        const column = document.querySelector('main')!;
        const look = (): void => {
          const isOpen = [...column.querySelectorAll('button:enabled')].some((one) => one.textContent === label);
          if (isOpen) resolve(column.textContent);
        };
        new MutationObserver(look).observe(column, { subtree: true, childList: true, attributes: true });
      }),
    say('lesson.goOn'),
  );
  await apply.click();
  expect(await textAtOpening).toContain(firstSentence(conclusion));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('quick taps on + add up in one terminal, and the button stays under the finger', { tag: '@long' }, async ({
    page,
  }) => {
    await page.goto('learn/deployments.html#2');
    const plus = part(page, 'scale-up/');
    await expect(plus).toBeVisible();
    await untilDrawn(page);
    const place = (await plus.boundingBox())!;
    for (let tap = 0; tap < 6; tap++) await page.touchscreen.tap(place.x + 15, place.y + 12);
    await expect(openTask(page, 2)).toBeVisible();
    const output = page.locator('[role=log]');
    await expect(output).toContainText('--replicas=7');
    expect((await output.textContent())?.match(/(?<=--replicas=)\d/g)).toEqual(['2', '3', '4', '5', '6', '7']);
    await untilDrawn(page);
    expect((await plus.boundingBox())!.y).toBeCloseTo(place.y, 0);
    expect(await textBelow(page, 13)).toEqual([]);
  });

  test('the note on slow motion stands below the picture', { tag: '@long' }, async ({ page }) => {
    await page.goto('learn/deployments.html#3');
    await part(page, 'Pod/').tap();
    // The note comes and goes, so it is measured at the moment at which it is found.
    const stage = await page.waitForFunction(
      (region) => {
        const [note, flow] = ['small', '.react-flow'].map((part) =>
          region?.querySelector(part)?.getBoundingClientRect(),
        );
        return note && flow && { roomBelow: note.top - flow.bottom };
      },
      await picture(page).elementHandle(),
    );
    expect((await stage.jsonValue())?.roomBelow).toBeGreaterThanOrEqual(0);
  });

  test('further terminals leave Enter free', { tag: '@long' }, async ({ page }) => {
    await page.goto('learn/no-answer.html?seed=1#1');
    await page.getByRole('tab', { name: say('tasks.terminal') }).tap();
    const another = button(page, say('terminal.another'));
    for (const id of ['2', '3']) {
      await another.tap();
      await expect(button(page, pattern`^${say('terminal.terminal', { id })}$`)).toBeVisible();
    }
    const terminals = page.getByRole('navigation', { name: say('terminal.terminals') });
    expect(await overlap(terminals, button(page, pattern`^${say('terminal.words.enter')}$`))).toBe(false);
  });

  test('the editor shows a whole Deployment while the reader writes, below the task', async ({ page }) => {
    await page.goto('learn/deployments.html#1');
    await page.getByRole('tab', { name: 'shop.yaml' }).tap();
    const lines = page.getByRole('textbox', { name: like('tasks.file.editor') }).locator('.cm-line');
    await lines.filter({ hasText: 'replicas' }).tap();
    for (const line of [0, 16]) await expect(lines.nth(line)).toBeInViewport();
    await expect(page.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 });
  });
});
