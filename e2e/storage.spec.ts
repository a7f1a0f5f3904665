/** The browser's storage when two tabs share it, and when it is full or forbidden. */
import { expect, type Locator, type Page, test } from '@playwright/test';
import { kept } from './free-play.ts';
import { button, openCluster } from './locators.ts';
import { say } from './words.ts';

const title = (page: Page): Locator => page.getByLabel(say('lesson-editor.fields.labels.title'));
const manifest = (page: Page): Locator => page.getByRole('textbox', { name: say('editor.manifest') });
/** While a page of Learn starts, it can have a warning in two places for a moment, so tests wait for a count of one. */
const warning = (page: Page, work: string): Locator =>
  page.getByRole('alert').filter({ hasText: say(`failures.unsaved.${work}`) });

const untilStored = (page: Page, text: string): Promise<void> =>
  expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain(text);

async function writeLesson(page: Page, name: string): Promise<void> {
  await page.goto('index.html?teach&paused');
  await button(page, say('app/presenter.lessons.own.write')).click();
  await title(page).fill(name);
  await untilStored(page, name);
}

async function writeManifest(page: Page, name: string): Promise<void> {
  await openCluster(page);
  await page.keyboard.press('y');
  await manifest(page).fill(`{ kind: Pod, metadata: { name: ${name} } }`);
}

function fillStorage(): void {
  let filler = '';
  for (let more = 2 ** 23; more >= 1; more /= 2)
    try {
      localStorage.setItem('filler', filler + 'x'.repeat(more));
      filler += 'x'.repeat(more);
    } catch {
      // Half as much may still fit.
    }
}

test('two tabs keep their lessons, and a full storage warns', { tag: '@long' }, async ({ page, context }) => {
  await writeLesson(page, 'Week 1');
  const second = await context.newPage();
  await writeLesson(second, 'Week 2');
  await second.close();
  await title(page).fill('Week one');
  await untilStored(page, 'Week one');
  await button(page, say('lesson-editor.earlier')).click();
  await expect(page.getByRole('menuitem')).toHaveText(['Week 2']);
  await page.keyboard.press('Escape');

  await page.evaluate(fillStorage);
  await title(page).fill('Week one, with a longer title');
  await expect(warning(page, 'lesson')).toHaveCount(1);
  await expect(button(page, say('lesson-editor.close'))).toBeHidden();
  await page.goto('learn/index.html');
  await expect(warning(page, 'progress')).toHaveCount(1);
  await expect(page.getByText(say('learn.own.kept'))).toBeHidden();
});

test('two tabs keep their own drafts of a manifest', { tag: '@long' }, async ({ page, context }) => {
  await writeManifest(page, 'first-tab');
  await kept(page, 'first-tab');
  const second = await context.newPage();
  await writeManifest(second, 'second-tab');
  await kept(second, 'second-tab');
  await second.reload();
  await expect(manifest(second)).toContainText('second-tab');
  await page.reload();
  await expect(manifest(page)).toContainText('first-tab');
});

test('without any storage, a lesson and the editor work, and say what will be lost', async ({ page }) => {
  await page.addInitScript(() => {
    const get = (): never => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) Object.defineProperty(window, name, { get });
  });
  await page.goto('learn/first-manifest.html#1');
  await expect(warning(page, 'progress')).toHaveCount(1);
  await writeManifest(page, 'unsaved');
  await expect(warning(page, 'run')).toHaveCount(1);
  await button(warning(page, 'run'), say('failures.close')).click();
  await expect(warning(page, 'run')).toBeHidden();
});

test('progress that the browser may delete is mentioned once, and its copy loads again', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/index.html');
  const load = page.getByRole('button', { name: say('backup.load'), exact: true });
  await expect(load).toBeVisible();
  const lessons = { 'first-pod': { at: 1, isDone: true } };
  await page.evaluate(
    (text) => localStorage.setItem('orrery.progress', text),
    JSON.stringify({ format: 'orrery-progress', version: 1, lessons }),
  );
  await page.reload();
  const notice = page.getByRole('note');
  await expect(notice).toContainText(say('backup.mayBeDeleted.progress'));
  const [copy] = await Promise.all([page.waitForEvent('download'), button(notice, say('backup.download')).click()]);
  await page.evaluate(() => localStorage.removeItem('orrery.progress'));
  await page.reload({ waitUntil: 'networkidle' });
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), load.click()]);
  await chooser.setFiles(await copy.path());
  await untilStored(page, 'first-pod');
  await expect(notice).toHaveCount(0);
});
