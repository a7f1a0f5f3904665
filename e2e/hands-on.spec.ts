import { expect, type Locator, type Page, test } from '@playwright/test';
import { findings } from './findings.ts';
import { button, press, run, tabTo } from './keys.ts';

const editor = (page: Page): Locator => page.getByRole('textbox', { name: /^Editor for/ });
const done = (page: Page, count: number): Promise<void> =>
  expect(page.getByRole('contentinfo')).toContainText(`${count} of`, { timeout: 30_000 });

/** Types at the end of a line of the editor, and applies the file. */
async function append(page: Page, line: number, text: string): Promise<void> {
  await tabTo(page, editor(page));
  await page.keyboard.press('Control+Home');
  for (let i = 1; i < line; i++) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.type(text);
  await page.keyboard.press('Control+Enter');
}

async function answer(page: Page, digit: string): Promise<void> {
  await expect(page.getByRole('heading', { name: /What happens\?/ })).toBeFocused();
  await page.keyboard.press(digit);
  await expect(page.getByRole('main')).toContainText('You were right', { timeout: 60_000 });
  await press(page, 'Continue');
}

test('a lesson with tasks is finished by keyboard alone', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('learn/first-manifest.html#1');
  await press(page, 'Apply');
  await done(page, 1);
  await append(page, 6, '\ntier: web');
  await done(page, 2);
  await expect(page.getByText('Same as in the cluster')).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await press(page, 'Continue');
  await answer(page, '4');

  await append(page, 11, '\nenv:\n- name: GREETING\nvalue: Hello');
  await done(page, 1);
  await run(page, 'kubectl delete pod shop && kubectl apply -f shop.yaml');
  await done(page, 2);
  await press(page, 'Send a request');
  await expect(page.getByRole('log')).toContainText('Hello (version 1.0');
  await press(page, 'Continue');

  // The terminal and the editor have the same file.
  await expect(editor(page)).toContainText('"8080"');
  await press(page, 'Apply');
  await expect(page.getByRole('region', { name: 'The cluster' })).toContainText('A pod has no ports');
  await run(page, `sed -i 's/"//g; 9,10s/^/    /' stock.yaml`);
  await expect(editor(page)).toContainText('containerPort: 8080');
  await press(page, 'Apply');
  await done(page, 2);
  await press(page, 'Continue');
  await answer(page, '2');

  await tabTo(page, editor(page));
  await page.keyboard.type('apiVersion: v1\nkind: Pod\nmetadata:\nname: cache\n');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('spec:\ncontai');
  await page.getByRole('option', { name: /^containers/, selected: true }).waitFor();
  // CodeMirror ignores a key that comes right after its list has opened.
  await page.waitForTimeout(200);
  await page.keyboard.type('\nname: redis\nimage: redis:7');
  await expect(page.getByText('The image to run.')).toBeVisible();
  await page.keyboard.press('Control+Enter');
  await done(page, 1);
  await run(page, 'kubectl get po cache -oyaml');
  await press(page, 'Finish');
  await expect(page.getByRole('heading', { name: 'Done: Reading and writing YAML' })).toBeVisible();
  await expect(page.getByRole('navigation', { name: 'What happened underneath' })).toContainText('API server');
});

test('work survives a reload and going back, and a step can be started again or skipped', async ({ page }) => {
  await page.goto('learn/deployments.html#1');
  await append(page, 6, ' # mine');
  await done(page, 1);
  await page.waitForFunction(() => Object.values(sessionStorage).some((kept) => kept.includes('"isDone":true')));
  await page.reload();
  await done(page, 1);
  await expect(editor(page)).toContainText('# mine');
  await expect(page.locator('[data-count]')).toHaveAttribute('data-count', '1 of 1 pod matches');

  await button(page, 'Start this step again').click();
  await done(page, 0);
  await expect(editor(page)).not.toContainText('# mine');
  await expect(page.getByText('Not in the cluster yet')).toBeVisible();

  // With this Deployment in the way, the solution works only from the start of the step.
  await run(
    page,
    'kubectl create deployment other --image=nginx --dry-run=client -o yaml | sed "s/name: other/name: shop/" | kubectl apply -f -',
  );
  await expect(page.getByRole('log')).toContainText('shop created');
  await button(page, 'Skip').click();
  await expect(page.getByRole('heading', { name: 'One pod fewer' })).toBeVisible();
  await button(page, 'Back').click({ timeout: 30_000 });
  await done(page, 2);
  await expect(editor(page)).toContainText('replicas: 3');

  await button(page, 'Open in free play').click();
  await expect(page).not.toHaveURL(/learn/);
  await expect(page.getByRole('button', { name: /Deployment shop/ }).first()).toBeVisible();
});

test('tasks also work in the full page', async ({ page }) => {
  await page.goto('index.html?lesson=deployments');
  await button(page, 'Edit shop.yaml').click();
  await button(page, 'Apply').click();
  await expect(page.getByRole('list', { name: 'Tasks' }).getByRole('img', { name: 'done' })).toHaveCount(1, {
    timeout: 30_000,
  });
});

test('code of several lines keeps its indentation', async ({ page }) => {
  await page.goto('learn/configmaps.html#1');
  const lines = page.getByRole('main').locator('code', { hasText: 'configMapRef' }).first();
  await expect.poll(() => lines.innerText()).toBe('envFrom:\n  - configMapRef:\n      name: shop-config');
});
