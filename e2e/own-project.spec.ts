import { expect, type Locator, type Page, test } from '@playwright/test';
import { add } from './acts.ts';
import { openTerminal, pane } from './dock.ts';
import { kept, typeLine } from './free-play.ts';
import { button } from './locators.ts';
import { like, pattern, say } from './words.ts';

const offered = (page: Page, line: string): Locator => button(page, pattern`^${say('terminal.runLine', { line })}`);

/** Runs the offered commands, each of which appears once the one before it has succeeded. */
async function runOffered(page: Page, ...starts: readonly string[]): Promise<void> {
  for (const line of starts) await offered(page, line).click();
}

test('your own app is built, deployed, changed, rolled out and undone', async ({ page }) => {
  test.slow();
  await page.goto('index.html?seed=1');
  await add(page, say('free-play.add.project'));
  await runOffered(page, 'docker build', 'kind load', 'kubectl apply', 'kubectl rollout status');
  await expect(pane(page, 'browser')).toContainText(/Hello from hello-\w+-\w+/);
  await expect(pane(page, 'browser')).toContainText(like('browser.answeredBy'));

  await pane(page, 'editor').getByText('Hello from').click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText("res.end('Changed');");
  await runOffered(page, 'docker build');
  await expect(page.getByRole('alert')).toContainText(say('terminal.builtWithout', { files: 'hello/server.js' }));
  await button(page, say('terminal.saveAndBuild')).click();
  await runOffered(page, 'kind load', 'kubectl set image', 'kubectl rollout status');
  await expect(pane(page, 'browser')).toContainText('Changed');

  await kept(page, 'set image');
  await page.reload();
  await expect(offered(page, 'docker build -t hello:3')).toBeVisible();
  await button(pane(page, 'browser'), /NodePort hello/).click();
  await expect(pane(page, 'browser')).toContainText('Changed');

  await button(page, pattern`^${say('commands.undo')}`)
    .first()
    .click();
  await expect(offered(page, 'kubectl set image')).toBeVisible();
  await button(page, say('browser.reload')).click();
  await expect(pane(page, 'browser')).toContainText('Hello from');
});

test('the map shows the registry, whose details name a stale copy', { tag: '@long' }, async ({ page }) => {
  const registry = page.locator('[data-part="registry"]');
  await page.goto('index.html?view=map&seed=1');
  await openTerminal(page);
  await typeLine(
    page,
    'docker login -u me -p any; docker pull nginx:1.27; docker tag nginx:1.27 me/web:1; docker push me/web:1; ' +
      'docker pull redis:7; docker tag redis:7 me/web:1',
  );
  await expect(registry).toHaveAccessibleName(/me\/web:1/);
  await registry.click();
  await expect(page.getByRole('region', { name: 'me/web:1' })).toContainText(say('inspector/images.stale'));
});

test('a phone is offered the commands too, and pushes the image in a cloud', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('index.html?seed=1&profile=cloud');
  await add(page, say('free-play.add.project'));
  await runOffered(page, 'docker build', 'docker push', 'kubectl apply', 'kubectl rollout status');
  await expect(pane(page, 'browser')).toContainText(/Hello from hello-\w+-\w+/);
});
