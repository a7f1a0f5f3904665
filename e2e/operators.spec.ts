import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { toPayload } from '../src/runs/file/payload.ts';
import { FRAME_WORDS } from '../src/ui/pages/embed/poster/words.ts';
import { applySummary } from './acts.ts';
import { togglePanel } from './bars.ts';
import { button, object } from './locators.ts';
import { type SomeHost, STRICT, someHost } from './some-host.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

const OPERATOR = readFileSync('src/model/operator.yaml', 'utf8');
const WEBSITE = readFileSync('src/examples/operator-object.yaml', 'utf8');
const BOTH_READY = say('ideas/replicas-operator.ready', { ready: 2, wanted: 2 });
const SLOW = { timeout: 60_000 };

test.use({ reducedMotion: 'reduce' });

let host: SomeHost | undefined;
test.afterEach(() => host?.close());

const editorOf = (page: Page) => page.getByRole('textbox', { name: say('editor.manifest') });

/** The button that says why the operator is stuck. */
const stuck = (page: Page, cause: string): Locator =>
  button(page, say('cluster/facts.operator-stuck', { name: 'my-operator', cause }));

/** Applies a text, and lets so much time pass that the operator has acted on it. */
async function apply(page: Page, text: string): Promise<void> {
  await editorOf(page).press('Control+a');
  await page.keyboard.insertText(text);
  await page.keyboard.press('Control+Enter');
  await expect(applySummary(page)).toBeVisible();
  await advance(page, 60);
}

async function install(page: Page): Promise<void> {
  await apply(page, `${OPERATOR}---\n${WEBSITE}`);
  await expect(object(page, 'Deployment', 'blog,', say('scene.summary.ready', { actual: 2, desired: 2 }))).toBeVisible(
    SLOW,
  );
}

test('an operator is written in the page, which shows its log and its mistakes at their lines', {
  tag: '@long',
}, async ({ page }) => {
  test.slow();
  const scripts: string[] = [];
  page.context().on('request', (request) => scripts.push(request.url()));
  await page.goto('index.html?seed=1&speed=1&paused&view=apps');
  await togglePanel(page, 'editor');
  await expect(editorOf(page)).toContainText('Deployment');
  expect(scripts.filter((url) => /javascript|js-help|operators\.worker/.test(url))).toEqual([]);
  await install(page);
  await expect(object(page, 'Website', 'blog,')).toBeVisible();

  await apply(
    page,
    OPERATOR.replace(
      "console.log('ready pods:', ready);",
      "console.log('ready pods:', ready);\n      parent.nothing.here;",
    ),
  );
  await expect(page.locator('.cm-line:has-text("parent.nothing") + .remark')).toContainText(
    "blog: TypeError: cannot read property 'here'",
    SLOW,
  );
  await expect(page.locator('.cm-line:has-text("console.log") + .remark')).toHaveText('ready pods: 2');
  await expect(page.locator('.js-keyword').first()).toBeVisible();
  await stuck(page, 'code').click();
  const health = page.getByRole('region', { name: say('health.title') });
  await expect(health).toContainText(say('cluster/facts.operator-logs', { line: 24, text: 'TypeError' }));
  await page.keyboard.press('Escape');

  await page.locator('.cm-line:has-text("parent.nothing")').click();
  await page.keyboard.press('End');
  await page.keyboard.type(' parent.spec.');
  await expect(page.getByRole('listbox').getByRole('option')).toHaveText([/^image/, /^replicas/]);

  const restricted = OPERATOR.replace('[services]', '[secrets]');
  await apply(page, restricted);
  await expect(button(page, say('health.allWell'))).toBeVisible(SLOW);
  await apply(page, restricted.replace('port: 80', 'port: 81'));
  await stuck(page, 'permission').click(SLOW);
  await expect(health).toContainText(
    like('cluster/facts.operator-denied', { account: 'my-operator', verb: 'patch', resource: 'services' }),
  );
});

test('an operator runs in the single file', async ({ page, context }) => {
  test.slow();
  await context.setOffline(true);
  await page.goto(`${pathToFileURL(resolve('dist/orrery.html')).href}?seed=1&speed=1&paused&view=apps`);
  await togglePanel(page, 'editor');
  await install(page);
});

test('an operator runs in a sandboxed embed, from a server with a strict policy', { tag: '@long' }, async ({
  page,
  baseURL,
}) => {
  test.slow();
  const stop = {
    name: 'A Website',
    view: 'idea/replicas/Website/default/blog',
    say: 'The operator has made two pods.',
    prepare: [{ apply: OPERATOR }, { wait: { logs: 'app=my-operator', contains: 'watching' } }],
    do: [{ apply: WEBSITE }],
    until: { pods: 'app=blog', are: 'ready', count: 2 },
  };
  const lesson = await toPayload(JSON.stringify({ lesson: 1, title: 'Mine', stops: [stop] }), 'lesson');
  host = await someHost('/', { headers: STRICT });
  await page.goto(`${baseURL}LICENSES.txt`);
  await page.setContent(
    `<iframe sandbox="allow-scripts" width="900" height="620" src="${host.url}embed.html#lesson=${lesson}"></iframe>`,
  );
  const embed = page.frameLocator('iframe');
  await embed.getByRole('button', { name: FRAME_WORDS.play }).click();
  await expect(embed.getByText(BOTH_READY)).toBeVisible(SLOW);
  expect(host.missing).toEqual([]);
});

test('an operator runs in a figure, which loads the interpreter beside its engine', { tag: '@long' }, async ({
  page,
  baseURL,
}) => {
  test.slow();
  const figure = `manifest: ./model/operator.yaml\nview: idea/replicas\nrun: kubectl apply -f ./examples/operator-object.yaml\n`;
  const pages = {
    '/page.html': `<!doctype html><title>Docs</title><script src="${baseURL}kube-orrery.js"></script><kube-orrery>\n${figure}</kube-orrery>`,
  };
  host = await someHost('/', { pages, folder: 'src' });
  await page.goto(`${host.url}page.html`);
  await page.getByRole('button', { name: say('figure-player.play') }).click(SLOW);
  await expect(page.getByText(BOTH_READY)).toBeVisible(SLOW);
});
