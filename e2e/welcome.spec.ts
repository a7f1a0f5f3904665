import { expect, type Page, test } from '@playwright/test';
import { button, kept, typeLine } from './free-play.ts';

const COMPOSE = 'services:\n  web:\n    image: nginx\n';
const POD =
  'apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\nspec:\n  containers:\n  - name: shop\n    image: orrery/shop:1.0\n';
const lessonLink = (page: Page) => page.getByRole('link', { name: 'Learn to write a manifest' });

async function write(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

test.beforeEach(({ page }) => page.goto('./?seed=1'));

test('the suggestions act on one and the same shop, also beside the terminal', async ({ page }) => {
  const suggestions = page.getByRole('region', { name: 'Things to try' });
  const deadPlug = page.locator('[data-part^="plug/"][aria-label^="Plug"]');
  await suggestions.getByRole('button', { name: /^Pull a plug/ }).click();
  await expect(deadPlug).toHaveCount(1, { timeout: 60_000 });
  await button(page, /^Terminal/).click();
  await suggestions.getByRole('button', { name: /^Delete a pod/ }).click();
  await expect(page.locator('.react-flow')).toContainText('Keeps comparing the two');
  await expect(button(page, /^1 fault/)).toBeVisible();
  await suggestions.getByRole('button', { name: /^Release an update Your nodes get their power back/ }).click();
  await expect(page.locator('.react-flow')).toContainText(/(Pods of|now run) 1\.1/, { timeout: 60_000 });
  await suggestions.getByRole('button', { name: /^Send a crowd/ }).click();
  await expect(page.locator('.react-flow')).toContainText('30 requests a second', { timeout: 60_000 });
  await button(page, 'Show the numbers').click();
  await expect(page.locator('.react-flow')).toContainText('target: 50%');
});

test('the editor explains a Compose file, its variables, and a pod that cannot change', async ({ page }) => {
  await button(page, /^Bring your own manifests/).click();
  await write(page, POD);
  await button(page, /^Apply(?! with)/).click();
  await button(page, 'Skip to the result').last().click();
  const result = page.getByRole('region', { name: 'Result' });
  await expect(result).toContainText('Pod shop');
  await write(page, `${POD}    env:\n    - GREETING=Hello\n`);
  await button(page, /^Apply(?! with)/).click();
  await expect(result).toContainText('Kubernetes needs two lines', { timeout: 30_000 });
  await write(page, `${POD}    env:\n    - {name: GREETING, value: Hello}\n`);
  await button(page, /^Apply(?! with)/).click();
  await expect(result).toContainText('Your YAML is fine', { timeout: 30_000 });
  expect(await result.innerText()).not.toContain('@@');
  await result.getByText('The whole error').click();
  expect(await result.innerText()).toContain('@@');
  await write(page, COMPOSE);
  await lessonLink(page).click();
  await expect(page).toHaveTitle(/Reading and writing YAML/);
});

test('the terminal coaches, until the next command', async ({ page }) => {
  await page
    .getByRole('tab', { name: 'Terminal' })
    .or(button(page, /^Terminal/))
    .first()
    .click();
  await typeLine(page, 'kubectl describe shop');
  await expect(page.getByText('kubectl needs the kind of the object')).toBeVisible();
  await typeLine(page, 'kubectl exec shop ls');
  await expect(page.getByText('before the command, as in')).toBeVisible();
  await typeLine(page, 'docker compose up');
  await expect(lessonLink(page)).toBeVisible();
  await typeLine(page, 'echo fine');
  await expect(lessonLink(page)).toBeHidden();
  await page.getByLabel('Command line').evaluate((line, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    line.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, COMPOSE);
  await expect(lessonLink(page)).toBeVisible();
});

test('a Compose file among other files is opened and recognised', async ({ page }) => {
  await button(page, /^Bring your own manifests/).click();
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
  await expect(button(page, 'Pods and customers')).toHaveAttribute('aria-pressed', 'true', { timeout: 60_000 });
  await expect(button(page, 'Show all controls')).toBeVisible();
});

test('after Learn the home page has the shop, and a suggestion waits until that is restored', async ({ page }) => {
  await page.goto('learn/index.html');
  await page.waitForFunction(() => localStorage.getItem('orrery.progress'));
  await page.goto('./');
  await kept(page, '"act":"ask"');
  const opening = (): Promise<unknown> =>
    page.evaluate(() => JSON.parse(sessionStorage['orrery.moment'].split('\n')[1]).inputs.slice(0, 2));
  const before = await opening();
  await page.reload();
  await button(page, /^Pull a plug/).click();
  await kept(page, 'node-power-off');
  expect(await opening()).toEqual(before);
});
