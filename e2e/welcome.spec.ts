import { expect, type Page, test } from '@playwright/test';
import { kept, typeLine } from './free-play.ts';
import { builtIn, shown } from './lesson-text.ts';
import { button, commandLine } from './locators.ts';
import { like, pattern, say } from './words.ts';

const COMPOSE = 'services:\n  web:\n    image: nginx\n';
const POD =
  'apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\nspec:\n  containers:\n  - name: shop\n    image: orrery/shop:1.0\n';
const lessonLink = (page: Page) => page.getByRole('link', { name: say('coach.composeLesson') });
const apply = (page: Page) => button(page, pattern`^(?!${say('editor.withOptions')})${say('editor.apply')}`);
const TERMINAL = pattern`^${say('app.tabs.terminal')}`;
const OWN_APP = pattern`^${say('ways.ownApp')}`;
const PULL_A_PLUG = pattern`^${say('ideas/suggestions.acts.cluster')}`;

async function write(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

test.beforeEach(({ page }) => page.goto('./?seed=1'));

test('the suggestions act on one and the same shop, also beside the terminal', { tag: '@long' }, async ({ page }) => {
  const suggestions = page.getByRole('region', { name: say('ideas/suggestions.title') });
  const deadPlug = page.locator('[data-part^="plug/"]').and(page.getByLabel(like('ideas/kit.plugIn')));
  await suggestions.getByRole('button', { name: PULL_A_PLUG }).click();
  await expect(deadPlug).toHaveCount(1, { timeout: 60_000 });
  await button(page, TERMINAL).click();
  await suggestions.getByRole('button', { name: pattern`^${say('ideas/suggestions.acts.replicas')}` }).click();
  await expect(page.locator('.react-flow')).toContainText(say('ideas/replicas.compares'));
  await expect(button(page, pattern`^${say('app.activeFaults', { count: 1, planned: 0 })}`)).toBeVisible();
  await button(suggestions, `${say('ideas/suggestions.acts.rollout')} ${say('ideas/suggestions.plugsIn')}`).click();
  const rolling = say('ideas/rollout.say.rolling', { version: '1.1' });
  const rolledOut = say('ideas/rollout.say.done', { version: '1.1' });
  await expect(page.locator('.react-flow')).toContainText(pattern`${rolling}|${rolledOut}`, { timeout: 60_000 });
  await suggestions.getByRole('button', { name: pattern`^${say('ideas/suggestions.acts.autoscaling')}` }).click();
  await expect(page.locator('.react-flow')).toContainText(say('ideas/chart.rate', { count: 30 }), { timeout: 60_000 });
  await button(page, say('ideas/autoscaling.simple.numbers')).click();
  await expect(page.locator('.react-flow')).toContainText(say('ideas/autoscaling.target', { amount: '50%' }));
});

test('the editor explains a Compose file, its variables, and a pod that cannot change', { tag: '@long' }, async ({
  page,
}) => {
  await button(page, OWN_APP).click();
  await write(page, POD);
  await apply(page).click();
  await button(page, say('editor.skip')).last().click();
  const result = page.getByRole('region', { name: say('editor.result') });
  await expect(result).toContainText('Pod shop');
  await write(page, `${POD}    env:\n    - GREETING=Hello\n`);
  await apply(page).click();
  await expect(result).toContainText(shown(say('coach.mistakes.env')));
  await write(page, `${POD}    env:\n    - {name: GREETING, value: Hello}\n`);
  await apply(page).click();
  await expect(result).toContainText(shown(say('coach.mistakes.fixedPod')));
  expect(await result.innerText()).not.toContain('@@');
  await result.getByText(say('editor.wholeError')).click();
  expect(await result.innerText()).toContain('@@');
  await write(page, COMPOSE);
  await lessonLink(page).click();
  await expect(page).toHaveTitle(pattern`${builtIn('first-manifest').title}`);
});

test('the terminal coaches, until the next command', { tag: '@long' }, async ({ page }) => {
  await page
    .getByRole('tab', { name: say('app.tabs.terminal') })
    .or(button(page, TERMINAL))
    .first()
    .click();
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
  await button(page, OWN_APP).click();
  const file = (name: string, text: string) => ({ name, mimeType: 'text/yaml', buffer: Buffer.from(text) });
  await page
    .locator('input[type=file][multiple]')
    .setInputFiles([file('ci.yml', 'on: push'), file('compose.yml', COMPOSE)]);
  await expect(lessonLink(page)).toBeVisible();
});

test('a newcomer comes back to the shop and its few controls', async ({ page }) => {
  await page.goto('index.html?shop');
  await page.waitForFunction(() => sessionStorage.getItem('orrery.moment')?.includes('orrery/shop'));
  await page.reload();
  await expect(button(page, say('ideas/suggestions.levels.shop'))).toHaveAttribute('aria-pressed', 'true', {
    timeout: 60_000,
  });
  await expect(button(page, say('ideas/suggestions.allControls'))).toBeVisible();
});

test('after Learn the home page has the shop, and a suggestion waits until that is restored', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/index.html');
  await page.waitForFunction(() => localStorage.getItem('orrery.progress'));
  await page.goto('./');
  await kept(page, '"act":"ask"');
  const opening = (): Promise<unknown> =>
    page.evaluate(() => JSON.parse(sessionStorage['orrery.moment'].split('\n')[1]).inputs.slice(0, 2));
  const before = await opening();
  await page.reload();
  await button(page, PULL_A_PLUG).click();
  await kept(page, 'node-power-off');
  expect(await opening()).toEqual(before);
});
