/**
 * On a phone the picture and the tools take turns below the task. The sweep keeps a picture of each moment, and
 * `LESSONS=basics npx playwright test phone` sweeps all lessons with tasks whose path matches.
 */
import { basename } from 'node:path';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { lessonAt, lessonPaths } from '../scripts/texts/lesson-files.ts';
import { button, prompt } from './keys.ts';
import { builtIn, hintText, stopAt } from './lesson-text.ts';
import { ONWARD, openTask, picture, untilTaskIsDone } from './stops.ts';
import { like, pattern, say } from './words.ts';

const SCREEN = { width: 390, height: 844 };
const ABOVE_KEYBOARD = { width: 390, height: 500 };

test.use({ viewport: SCREEN, hasTouch: true, isMobile: true, reducedMotion: 'reduce' });

const PICTURE = say('learn.panels.picture');
const TERMINAL = say('dock.tools.terminal');
const RUN = pattern`^${say('tasks.run')}: `;

const tab = (page: Page, name: string): Locator => page.getByRole('tab', { name, exact: true });
const task = (page: Page): Locator => page.getByRole('main').getByRole('heading', { level: 2 });
const printed = (page: Page, text: string | RegExp): Locator => page.locator('.xterm-rows > div', { hasText: text });
const line = (page: Page, text: string): Locator => page.locator('.cm-line', { hasText: text });
const apply = (page: Page): Locator => button(page, say('tasks.file.apply'));

/** A finger reaches all of it: it is on the screen, and nothing cuts it off or lies over it. */
async function expectUncovered(target: Locator, leastHeight = 0): Promise<void> {
  const look = (element: Element, least: number): string[] => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const root = element.getRootNode() as Document | ShadowRoot;
    const covered = [top + 3, top + height / 2, top + height - 3].filter(
      (y) => y > (visualViewport?.height ?? 0) || !element.contains(root.elementFromPoint(left + width / 2, y)),
    );
    return [...covered.map((y) => `covered at ${y}`), ...(height < least ? [`only ${height} px high`] : [])];
  };
  await expect.poll(() => target.evaluate(look, leastHeight), { message: `${target}` }).toEqual([]);
}

async function expectPicture(page: Page): Promise<void> {
  await expect(tab(page, PICTURE)).toHaveAttribute('aria-selected', 'true');
  await expectUncovered(picture(page), 300);
}

async function compose(page: Page, command: string): Promise<void> {
  const words = page.getByRole('group', { name: say('terminal.words.label') });
  for (const name of [...command.split(' '), say('terminal.words.enter')])
    await words.getByRole('button', { name, exact: true }).tap();
}

test('the first lesson needs no typing, and shows the effect of each command', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/first-pod.html#1');
  await expect(page.getByRole('banner')).toContainText(like('learn.place.basics', { place: 1 }));
  await button(page, RUN).tap();
  await expectUncovered(button(page, 'pod/shop created'), 44);
  await expectPicture(page);
  await expect(page.locator('[data-id="Pod/default/shop"]')).toBeInViewport({ ratio: 1 });
  await button(page, ONWARD).tap();

  await expect(openTask(page, 1)).toBeVisible();
  await expectPicture(page);
  await button(page, RUN).tap();
  await expect(openTask(page, 2)).toBeVisible();
  await expect(printed(page, 'Running')).toBeVisible();
  for (const cell of [/10\.244\.\d+\.\d+/, 'kind-worker']) await expect(printed(page, cell)).toBeVisible();
  await expect(page.locator('[data-wide]')).toHaveAttribute('data-wide', 'false');
  await compose(page, 'kubectl logs shop');
  await expect(openTask(page, 3)).toBeVisible();
  await expect(printed(page, 'kubectl logs shop')).toBeVisible();
  await expectUncovered(task(page));
  await expect(prompt(page)).not.toBeFocused();
});

test('a tap on a pod offers its description without leaving the picture, and selects it only in that stop', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('learn/first-pod.html#1');
  await button(page, RUN).tap();
  await expect(button(page, ONWARD)).toBeEnabled();
  await page.locator('[data-id="Pod/default/shop"] > button').tap();
  await expectPicture(page);
  await button(page, `${say('tasks.run')}: kubectl describe pod shop`).tap();
  await expect(page.getByRole('log')).toContainText('Events:');
  await expect(page.locator('.xterm-rows > div').first()).toContainText('kubectl describe pod shop');
  await button(page, ONWARD).tap();
  await expect(openTask(page, 1)).toBeVisible();
  await expect(page.locator('[data-id="Pod/default/shop"] > button')).toHaveAttribute('aria-pressed', 'false');
});

test('feedback closes the keyboard, and the words are back after a typed command', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/first-pod.html#2');
  await tab(page, TERMINAL).tap();
  await prompt(page).tap();
  await page.setViewportSize(ABOVE_KEYBOARD);
  await page.keyboard.type('kubectl get pods\n');
  await expect(page.getByRole('main').locator('[data-tone]')).toBeVisible();
  await expect(prompt(page)).not.toBeFocused();
  await page.setViewportSize(SCREEN);
  await expectUncovered(button(page, 'kubectl'), 44);
});

test('a long warning does not hide what a command has done', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/rolling-updates.html#4');
  await tab(page, TERMINAL).tap();
  await prompt(page).tap();
  await page.keyboard.type('kubectl rollout undo deployment shop\n');
  await expect(button(page, /^deployment.apps\/shop rolled back\s+Warning:/)).toBeVisible();
  await expectPicture(page);
});

test('a task that waits for the effect of Apply says so, and does not lead back to the file', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/network-policy.html#1');
  await button(page, RUN).tap();
  const open = button(page, say('tasks.file.open', { name: 'policy.yaml' }));
  await open.tap();
  await apply(page).tap();
  await page.getByText(say('coach.underWay'), { exact: true }).waitFor();
  await expect(open).toBeHidden();
});

test('a file is corrected by tapping, and the picture shows what Apply did', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/services.html#3');
  await button(page, say('tasks.file.open', { name: 'service.yaml' })).tap();
  await apply(page).tap();
  await expectPicture(page);
  await button(page, say('tasks.sendRequest')).tap();
  await expectUncovered(button(page, /^curl: /));
  await expect(openTask(page, 2)).toBeVisible();
  await expectPicture(page);
  await tab(page, 'service.yaml').tap();
  await button(page, '8080').tap();
  await expect(line(page, 'targetPort')).toHaveText(/^ {6}targetPort: 8080$/);
  await apply(page).tap();
  await expectPicture(page);
  // The nodes' rules follow a moment later.
  await expect(page.getByRole('main')).toContainText(hintText(stopAt(builtIn('services'), 3), 2, 1));
  await expect(picture(page)).toContainText(like('ideas/request.earlier'));
  await button(page, say('tasks.sendRequest')).tap();
  await expectUncovered(button(page, ONWARD), 44);
});

test('an example is inserted and adapted, and a file that is refused stays in sight', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/network-policy.html#2');
  await tab(page, 'policy.yaml').tap();
  await button(page, say('tasks.insert')).tap();
  await page.setViewportSize(ABOVE_KEYBOARD);
  await expect(page.locator('.replaced')).toHaveText('NAME');
  await expectUncovered(page.locator('.cm-scroller'), 200);
  await page.setViewportSize(SCREEN);
  await button(page, 'shop').tap();
  await expect(line(page, 'app: shop')).toBeVisible();
  for (const key of ['outdent', 'outdent'] as const) await button(page, say(`editor.touch.${key}`)).tap();
  await apply(page).tap();
  await expectUncovered(page.locator('.remark button'), 44);
  await expectUncovered(apply(page), 44);
  for (const key of ['indent', 'indent'] as const) await button(page, say(`editor.touch.${key}`)).tap();
  await apply(page).tap();
  await expectPicture(page);
});

test('a tap just beside a button of the picture presses it', async ({ page }) => {
  await page.goto('learn/deployments.html#2');
  const more = page.locator('[data-part^="scale-up/"]');
  await more.tap({ trial: true });
  const { x, y, width, height } = (await more.boundingBox())!;
  await page.touchscreen.tap(x + width / 2, y + height + 14);
  await expect(page.getByRole('log', { includeHidden: true })).toContainText('--replicas=2');
  await expectPicture(page);
});

test('a label joins the selector with a tap', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/services.html#4');
  await picture(page).getByRole('slider').tap();
  await expect(button(page, ONWARD)).toBeEnabled();
});

test('a whole Deployment is written by tapping', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/deployments.html#6');
  await tab(page, 'baker.yaml').tap();
  const offers = page.getByRole('group', { name: say('editor.touch.offers') });
  const taps = [
    'replicas, 2, selector, matchLabels, app: baker, ← template, metadata, labels, app: baker',
    '← spec, containers, name, baker, image, nginx:1.27',
  ].flatMap((part) => part.split(', '));
  for (const name of taps) await offers.getByRole('button', { name, exact: true }).tap();
  await apply(page).tap();
  await expect(button(page, ONWARD)).toBeEnabled();
});

test('a second file opens at the line that its task marks', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/configmaps.html#1');
  await tab(page, 'config.yaml').tap();
  await apply(page).tap();
  await button(page, say('tasks.file.open', { name: 'shop.yaml' })).tap();
  await expectUncovered(line(page, 'configMapRef'));
});

test('a challenge keeps the statement of its problem in sight', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/nothing-rolls-out.html?seed=1#1');
  const statement = page.locator('main h1 + p');
  await tab(page, TERMINAL).tap();
  await compose(page, 'kubectl get pods');
  await expect(printed(page, 'Running').first()).toBeVisible();
  await expectUncovered(statement);
  await tab(page, PICTURE).tap();
  await expectPicture(page);
  await expectUncovered(statement);
});

const KEYBOARDS = {
  'shrinks the window, as on Android': (page: Page) => page.setViewportSize(ABOVE_KEYBOARD),
  'lies over the window, as on iOS': (page: Page) =>
    page.evaluate((height) => {
      Object.defineProperty(visualViewport, 'height', { value: height });
      visualViewport?.dispatchEvent(new Event('resize'));
    }, ABOVE_KEYBOARD.height),
};

for (const [name, openKeyboard] of Object.entries(KEYBOARDS))
  test(`the task and the tool stay above a keyboard that ${name}`, { tag: '@long' }, async ({ page }) => {
    await page.goto('learn/deployments.html#1');
    await tab(page, 'shop.yaml').tap();
    await line(page, 'replicas').tap();
    await openKeyboard(page);
    for (const part of [task(page), line(page, 'replicas'), apply(page), tab(page, PICTURE)])
      await expectUncovered(part);
    await tab(page, TERMINAL).tap();
    await prompt(page).tap();
    await expectUncovered(button(page, say('terminal.words.enter')), 44);
    await page.keyboard.type('kubectl apply -f shop.yaml\n');
    await expect(tab(page, PICTURE)).toHaveAttribute('aria-selected', 'true');
    await expect(prompt(page).and(page.locator(':focus'))).toHaveCount(0);
  });

const SWEPT = new RegExp(process.env.LESSONS ?? '/(first-pod|first-manifest|services|network-policy|scheduler)\\.yaml');
const MORE_HELP = pattern`^(${say('tasks.hint')}|${say('tasks.anotherHint')}|${say('tasks.solution')})$`;

for (const path of lessonPaths().filter((one) => SWEPT.test(one) && lessonAt(one).stops.some(({ tasks }) => tasks))) {
  const id = basename(path, '.yaml');
  test(`nothing covers the task or the picture in ${id}`, { tag: '@long' }, async ({ page }, info) => {
    test.slow();
    const keep = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
    for (const [i, { name, tasks, question }] of builtIn(id).stops.entries()) {
      if (tasks === undefined) continue;
      await page.goto(`learn/${id}.html?seed=1#${i + 1}`);
      await expect(page.getByRole('heading', { name, level: 1 })).toBeVisible();
      if (question) {
        await expectUncovered(button(page, say('lesson.dontKnow')));
        await expectUncovered(picture(page), 300);
        await button(page, say('lesson.dontKnow')).tap();
      }
      for (const k of tasks.keys()) {
        if (k > 0 && (await button(page, ONWARD).and(page.locator(':enabled')).count()) > 0) break;
        await expectUncovered(task(page));
        for (const tool of (await page.getByRole('tab').all()).slice(1)) {
          await tool.tap();
          await expectUncovered(page.getByRole('tabpanel'), 350);
          await expectUncovered(task(page));
          await page.setViewportSize(ABOVE_KEYBOARD);
          await expectUncovered(page.getByRole('tabpanel'), 230);
          await expectUncovered(task(page));
          await page.setViewportSize(SCREEN);
        }
        await tab(page, PICTURE).tap();
        await expectPicture(page);
        await keep(`${i + 1}-${k + 1}`);
        const forMe = button(page, say('lesson.yourTurn.forMe'));
        while (!(await forMe.isVisible())) await button(page, MORE_HELP).tap();
        await forMe.tap();
        await untilTaskIsDone(page, k);
      }
      await expectUncovered(button(page, ONWARD), 44);
      await keep(`${i + 1}-done`);
    }
  });
}
