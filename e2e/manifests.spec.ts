import { expect, type Page, test } from '@playwright/test';
import { applyAndAdvance, manifestEditor } from './acts.ts';
import { togglePanel } from './bars.ts';
import { kept } from './free-play.ts';
import { button, object, openCluster } from './locators.ts';
import { like, pattern, say } from './words.ts';

const POD = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: c\n    image: nginx\n';

const result = (page: Page) => page.getByRole('region', { name: say('editor.result') });
const etcd = (page: Page) => button(page, pattern`^etcd, ${like('scene.etcd.revisionIs', { revision: /\d/ })}`);
/** What is kept for the next visit is JSON. */
const keptText = (page: Page, text: string): Promise<void> => kept(page, JSON.stringify(text));

async function open(page: Page): Promise<void> {
  await page.goto('index.html?seed=1&paused');
  await togglePanel(page, 'editor');
  await expect(manifestEditor(page)).toBeVisible();
}

test('a text that cannot be read is refused at its line while the clock stands still', { tag: '@long' }, async ({
  page,
}) => {
  const text = POD.replace('  name: web', '  name: web\n   labels: x');
  await open(page);
  const before = await etcd(page).getAttribute('aria-label');
  await manifestEditor(page).fill(text);
  await manifestEditor(page).press('Control+Enter');
  await expect(result(page).getByRole('alert')).toContainText('line 5, column 10: bad indentation');
  await expect(manifestEditor(page)).toContainText('bad indentation');
  await button(result(page), say('editor.unreadable', { line: 5 })).click();
  await expect(manifestEditor(page)).toBeFocused();
  await keptText(page, text);
  expect(await etcd(page).getAttribute('aria-label')).toBe(before);
});

test("markup for a name is refused in the API server's words, and the text stays", { tag: '@long' }, async ({
  page,
}) => {
  const name = '<img src=x onerror=alert(1)>';
  const text = POD.replace('name: web', `name: ${name}`);
  const dialogs: string[] = [];
  page.on('dialog', (dialog) => {
    dialogs.push(dialog.message());
    void dialog.dismiss();
  });
  await open(page);
  await applyAndAdvance(page, text, 5);
  await expect(manifestEditor(page)).toContainText(`Pod "${name}" is invalid: metadata.name`);
  await button(result(page), say('editor.summary', { done: 0, failed: 1 })).click();
  await expect(result(page).getByText(`Pod "${name}" is invalid: metadata.name`)).toBeVisible();
  await expect(result(page).getByRole('button', { name: say('editor.goTo', { line: 4 }), exact: true })).toBeVisible();
  await keptText(page, text);
  await expect(object(page, 'Pod', /web|<img/)).toHaveCount(0);
  expect(dialogs).toEqual([]);
});

test('one bad object does not stop the good one before it', async ({ page }) => {
  await open(page);
  await applyAndAdvance(page, `${POD}---\n${POD.replace('name: web', 'name: Web')}`, 5);
  await expect(result(page).getByText(say('editor.summary', { done: 1, failed: 1 }))).toBeVisible();
  await expect(object(page, 'Pod', 'web,', say('scene.pod.on', { node: 'kind-worker', isLost: false }))).toBeVisible();
});

test('a file dropped anywhere lands in the editor', { tag: '@long' }, async ({ page }) => {
  await openCluster(page);
  const dataTransfer = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'web.yaml'));
    return data;
  }, POD);
  await page.getByRole('main').dispatchEvent('dragover', { dataTransfer });
  await expect(page.getByText(say('editor.dropHere'))).toBeVisible();
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
  await expect(manifestEditor(page)).toContainText('name: web');
});
