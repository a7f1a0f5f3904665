/** A reader's lab survives a full storage, a quick departure, another browser and a new release. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import {
  beginShortLab,
  inPanel,
  KEY,
  panelOf,
  press,
  promptOf,
  runButton,
  SAMPLE,
  SHORT,
  sh,
  statusOf,
  stored,
  tab,
  terminalOf,
  test,
  typeLine,
  untilSaved,
  WORDS,
} from './lab.ts';
import { someHost } from './some-host.ts';
import { like, say } from './words.ts';

/** The files of each release's site. The first is the page that is opened. */
const SITES = {
  d65f34aa: ['lab-menu.html', 'lab-deploy.html', 'lab.yaml', 'manifests/web.yaml'],
  '2b3f78eb': ['lab-cafe.html', 'lab.yaml'],
};

async function openReleased(
  page: Page,
  baseURL: string,
  release: keyof typeof SITES,
  hasSnapshot = true,
): Promise<() => void> {
  const folder = `src/testing/testdata/released/${release}`;
  const files = SITES[release].map((name) => [
    `/${name}`,
    readFileSync(`${folder}/lab/${name}`, 'utf8').replace('https://example.org/orrery/', baseURL),
  ]);
  const site = await someHost('/none/', { pages: { ...Object.fromEntries(files), '/': '' } });
  const kept = JSON.parse(gunzipSync(readFileSync(`${folder}/lab-storage.json.gz`)).toString());
  await page.goto(new URL('/', site.url).href);
  await page.evaluate(
    ([local, session]) => void [Object.assign(localStorage, local), Object.assign(sessionStorage, session)],
    [kept.localStorage, kept.sessionStorage],
  );
  for (const [[key, name], value] of kept.indexedDB['orrery-labs'].stores.labs)
    if (hasSnapshot || name !== 'resume') await stored(page, key, name, value);
  await page.goto(new URL(`/${SITES[release][0]}`, site.url).href);
  return site.close;
}

for (const hasSnapshot of [true, false])
  test(`the lab that d65f34aa has stored opens whole, ${hasSnapshot ? 'with' : 'without'} its snapshot`, {
    tag: hasSnapshot ? [] : '@long',
  }, async ({ page, baseURL }) => {
    const close = await openReleased(page, baseURL as string, 'd65f34aa', hasSnapshot);
    const panel = panelOf(page);
    await expect(panel.getByRole('textbox', { name: say('editor.manifest') })).toContainText('not saved yet: 😀', {
      timeout: 90_000,
    });
    await expect(panel.getByRole('alert')).toHaveText('');
    await expect(panel.getByRole('note')).toHaveCount(0);
    await expect(page.getByText(WORDS.done, { exact: true })).toHaveCount(4);
    await expect(panel.getByRole('listitem').filter({ hasText: 'ConfigMap named' })).toContainText(say('lab.done'));
    await inPanel(page, 'terminal.discard').click();
    await expect(terminalOf(page)).toContainText('vi draft.txt');
    await promptOf(page).press('ArrowUp');
    await expect(promptOf(page)).toHaveValue('vi draft.txt');
    await typeLine(
      page,
      'pwd; cat ~/notes.txt todo.txt; kubectl get nodes,namespaces -o name; kubectl get pods -l app=web; kubectl get cm menu -o yaml',
    );
    for (const text of [
      '/manifests',
      'Zoë was here',
      'buy crème fraîche',
      'node/kind-worker2',
      'namespace/shop',
      'today: Crème brûlée',
    ])
      await expect(terminalOf(page)).toContainText(text);
    await expect(terminalOf(page)).toContainText(/web-55f6bd99f5-9bcqm +1\/1/);
    await expect(panel.getByRole('button', { name: /^Pod web-/ })).toHaveCount(3);
    await page.getByRole('link', { name: 'localhost:8080' }).click();
    await expect(panel.frameLocator('iframe').locator('body')).toContainText('Welcome to nginx!');
    await page.goto(new URL('lab-deploy.html', page.url()).href);
    await expect(panel.getByRole('listitem').filter({ hasText: 'three pods' })).toContainText(say('lab.done'));
    close();
  });

test('the lab that 2b3f78eb has stored opens with its last command, which IndexedDB never got', {
  tag: '@long',
}, async ({ page, baseURL }) => {
  const close = await openReleased(page, baseURL as string, '2b3f78eb');
  await expect(terminalOf(page)).toContainText('last.txt', { timeout: 90_000 });
  await typeLine(page, 'clear; cat ~/notes.txt ~/last.txt; kubectl get deployment web; kubectl get cm menu -o yaml');
  for (const text of [/Zoë was here\s*last words/, /web +3\/3/, 'Crème brûlée'])
    await expect(terminalOf(page)).toContainText(text);
  close();
});

test('a command that still runs says so after a reload, until it ends', { tag: '@long' }, async ({ page, publish }) => {
  await page.goto(await publish({ '/': `# Pods\n\n${sh('kubectl get pods --watch')}` }));
  const button = runButton(page, 'kubectl get pods');
  await press(button, WORDS.open);
  await untilSaved(page, '"running":{"');
  await page.reload();
  await expect(statusOf(button)).toHaveText(WORDS.open, { timeout: 90_000 });
  await promptOf(page).press('Control+c');
  await expect(statusOf(button)).toHaveText(WORDS.done);
});

test('a lab opens in a full storage, and loses no command that has shown its output', { tag: '@long' }, async ({
  page,
  publish,
}) => {
  await beginShortLab(page, publish);
  await untilSaved(page, 'run one');
  // From now on IndexedDB takes nothing, as it does when the reader leaves before a transaction has ended.
  await page.addInitScript(
    `IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }`,
  );
  await page.reload();
  await expect(panelOf(page).getByText(say('lab.unsaved.full'))).toBeVisible({ timeout: 90_000 });
  await runButton(page, 'kubectl run two').click();
  await expect(terminalOf(page)).toContainText('pod/two created');
  await page.reload();
  await press(runButton(page, 'kubectl get pods'));
  await expect(terminalOf(page)).toContainText(/pod\/one\s*pod\/two\s*\$/);
  expect(await stored(page, KEY)).not.toContain('run two');
});

test.describe('a lab', { tag: '@long' }, () => {
  test('keeps each command when the reader leaves as soon as it has answered', async ({ page, publish }) => {
    await beginShortLab(page, publish);
    for (const name of 'abcde') {
      const left = page.waitForEvent('load');
      await terminalOf(page).evaluate((log, wanted) => {
        const leave = (): unknown => log.textContent?.includes(wanted) && top?.location.reload();
        new MutationObserver(leave).observe(log.ownerDocument, { childList: true, subtree: true, characterData: true });
      }, `configmap/${name} created`);
      await promptOf(page).fill(`kubectl create configmap ${name}`, { force: true });
      await page.keyboard.press('Enter');
      await left;
      await expect(terminalOf(page)).toContainText(`configmap/${name} created`, { timeout: 90_000 });
    }
  });

  test('asks to be kept, warns once, and continues from its copy in another browser', async ({
    page,
    browser,
    publish,
  }) => {
    await page.addInitScript(() => {
      navigator.storage.persist = async () => {
        localStorage.asked = 'yes';
        return false;
      };
    });
    const site = await beginShortLab(page, publish);
    for (const name of 'abcde') await typeLine(page, `touch ${name}`);
    await expect(panelOf(page).getByRole('note')).toContainText(say('backup.mayBeDeleted.lab'));
    expect(await page.evaluate(() => localStorage.asked)).toBe('yes');
    const [copy] = await Promise.all([page.waitForEvent('download'), inPanel(page, 'backup.download').click()]);
    await page.reload();
    await press(runButton(page, 'kubectl run two'));
    await expect(panelOf(page).getByRole('note')).toHaveCount(0);

    const other = await browser.newPage();
    await other.goto(site);
    await press(runButton(other, 'kubectl run two'));
    await inPanel(other, 'backup.title').click();
    const load = async (buffer: Buffer): Promise<void> => {
      const [chooser] = await Promise.all([other.waitForEvent('filechooser'), inPanel(other, 'backup.load').click()]);
      await chooser.setFiles({ name: 'copy.json', mimeType: 'application/json', buffer });
    };
    await load(Buffer.from('{}'));
    await expect(panelOf(other).getByText(like('backup.other.lab'))).toBeVisible();
    await load(readFileSync(await copy.path()));
    await inPanel(other, 'backup.replace').click();
    await untilSaved(other, 'touch e');
    await other.reload();
    await press(runButton(other, 'kubectl get pods'));
    await expect(terminalOf(other)).toContainText(/-o name\s*pod\/one\s*\$/);
    await tab(other, 'dock.tools.editor').click();
    await expect(panelOf(other).getByRole('listitem')).toHaveText([...'abcde']);
    await other.close();
  });

  test('shows how far a long replay is, and names all steps that fail now', async ({ page, publish }) => {
    const lab = JSON.parse(SAMPLE);
    const inputs = [
      'kubectl get pod gone',
      'kubectl get pod lost',
      'kubectl create deployment web --image=nginx --replicas=60',
    ].map((text, i) => ({ at: 1_000 + 5_000 * i, after: 0, input: { act: 'type', terminal: '1', text: `${text}\n` } }));
    const run = { ...lab.run, inputs, until: { at: 36_000_000, after: 0 } };
    await page.goto(await publish({ '/': SHORT }));
    await stored(page, KEY, 'lab', JSON.stringify({ ...lab, run, terminal: '1', queue: [] }));
    await page.getByRole('button', { name: WORDS.cluster }).click();
    await expect(page.getByRole('progressbar', { name: WORDS.replaying })).toBeVisible({ timeout: 60_000 });
    await expect(panelOf(page).getByRole('alert')).toContainText(/get pod gone.*get pod lost/s, { timeout: 120_000 });
  });
});
