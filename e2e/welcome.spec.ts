import { expect, type Page, test } from '@playwright/test';
import { add, applySummary } from './acts.ts';
import { openTerminal } from './dock.ts';
import { typeLine } from './free-play.ts';
import { builtIn, shown } from './lesson-text.ts';
import { button, commandLine } from './locators.ts';
import { pattern, say } from './words.ts';

const COMPOSE = 'services:\n  web:\n    image: nginx\n';
const POD =
  'apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\nspec:\n  containers:\n  - name: shop\n    image: orrery/shop:1.0\n';
const lessonLink = (page: Page) => page.getByRole('link', { name: say('coach.composeLesson') });
const apply = (page: Page) => button(page, pattern`^${say('editor.apply')}$`);

async function write(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

test.beforeEach(({ page }) => page.goto('./?seed=1'));

test('the editor explains a Compose file, its variables, and a pod that cannot change', { tag: '@long' }, async ({
  page,
}) => {
  await add(page, say('free-play.add.yaml'));
  await write(page, POD);
  await apply(page).click();
  const result = page.getByRole('region', { name: say('editor.result') });
  await button(applySummary(page), /./).click();
  await expect(result).toContainText('Pod shop');
  await write(page, `${POD}    env:\n    - GREETING=Hello\n`);
  await apply(page).click();
  await expect(result).toContainText(shown(say('coach.mistakes.env')));
  await write(page, `${POD}    env:\n    - {name: GREETING, value: Hello}\n`);
  await apply(page).click();
  await expect(result).toContainText(shown(say('coach.mistakes.fixedPod')));
  await button(applySummary(page), /./).click();
  expect(await result.innerText()).not.toContain('@@');
  await result.getByText(say('editor.wholeError')).click();
  expect(await result.innerText()).toContain('@@');
  await page.keyboard.press('Escape');
  await write(page, COMPOSE);
  await lessonLink(page).click();
  await expect(page).toHaveTitle(pattern`${builtIn('first-manifest').title}`);
});

test('the terminal coaches, until the next command', async ({ page }) => {
  await openTerminal(page);
  await typeLine(page, 'kubectl describe shop');
  await expect(page.getByText(shown(say('coach.mistakes.resource')))).toBeVisible();
  await typeLine(page, 'kubectl exec shop ls');
  await expect(page.getByText(shown(say('coach.mistakes.dashes')))).toBeVisible();
  await typeLine(page, 'docker compose up');
  await expect(lessonLink(page)).toBeVisible();
  await typeLine(page, 'echo fine');
  await expect(lessonLink(page)).toBeHidden();
  await commandLine(page).evaluate((line, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    line.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, COMPOSE);
  await expect(lessonLink(page)).toBeVisible();
});

test('a Compose file among other files is opened and recognised', { tag: '@long' }, async ({ page }) => {
  await add(page, say('free-play.add.yaml'));
  const file = (name: string, text: string) => ({ name, mimeType: 'text/yaml', buffer: Buffer.from(text) });
  await button(page, say('editor.openAny')).click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, say('editor.open')).click()]);
  await chooser.setFiles([file('ci.yml', 'on: push'), file('compose.yml', COMPOSE)]);
  await expect(lessonLink(page)).toBeVisible();
});
