/** What is open while its host deploys another build. CI only renames the scripts, and the long suite builds again. */
import { join } from 'node:path';
import { test as base, expect, type FrameLocator, type Page } from '@playwright/test';
import { IS_CI } from '../src/engine/testing/effort.ts';
import { FRAME_WORDS } from '../src/ui/pages/embed/poster/words.ts';
import { buildNext, deploy } from './deploy.ts';
import { asReturning, deployWeb, webService } from './free-play.ts';
import { pageOf, panelOf, press, runButton, SHORT, sh, terminalOf, WORDS } from './lab.ts';
import { apiServer, button, node, plug } from './locators.ts';
import { isShortened } from './shortened.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { say } from './words.ts';

interface Hosts {
  /** It lets browsers cache everything for ten minutes, as GitHub Pages does. */
  readonly orrery: SomeHost;
  deployNext(): void;
  /** Serves pages from another origin, and returns its address. */
  publish(pages: Record<string, string>): Promise<string>;
}

let next: string | undefined;

function nextBuild(): string {
  if (next !== undefined) return next;
  const folder = join(base.info().project.outputDir, `next-build-${base.info().workerIndex}`);
  if (IS_CI) deploy(folder, 'b');
  else buildNext(folder);
  next = folder;
  return folder;
}

// No test here may use `page.route`, which turns the browser's cache off.
const test = base.extend<{ hosts: Hosts }>({
  reducedMotion: 'reduce',
  hosts: [
    async ({ page: _ }, use) => {
      const folder = nextBuild();
      const orrery = await someHost('/orrery/', { headers: { 'cache-control': 'max-age=600' } });
      const all = [orrery];
      const publish = async (pages: Record<string, string>): Promise<string> => {
        const site = await someHost('/none/', { pages });
        all.push(site);
        return new URL('/', site.url).href;
      };
      await use({ orrery, publish, deployNext: () => orrery.deploy(folder) });
      for (const host of all) host.close();
      expect(orrery.missing.join(), 'The test has asked for a script that is gone.').toContain('/assets/');
    },
    { timeout: 600_000 },
  ],
});

async function reloadForUpdate(inside: Page | FrameLocator): Promise<void> {
  const notice = inside.locator('[data-failure]').last();
  await expect(notice).toContainText(say('failures.updated'));
  await notice.getByRole('button', { name: say('failures.reload') }).click();
}

test.describe('after a deploy', () => {
  test('a page says so, and goes on with its cluster after one click', { tag: '@shortened' }, async ({
    page,
    hosts,
  }) => {
    await asReturning(page);
    await page.goto(hosts.orrery.url);
    await deployWeb(page);
    hosts.deployNext();
    await page.keyboard.press('n');
    await Promise.all([page.waitForEvent('load'), reloadForUpdate(page)]);
    await expect(webService(page)).toBeVisible();
    await page.keyboard.press('n');
    await expect(page.getByRole('dialog', { name: say('app/new-cluster.newCluster') })).toBeVisible();
  });

  test('a cached page whose scripts are gone reloads itself', { tag: '@long' }, async ({ page, hosts }) => {
    await asReturning(page);
    await page.goto(`${hosts.orrery.url}LICENSES.txt`);
    await page.evaluate(async () => (await fetch('./')).text());
    hosts.deployNext();
    await page.goto(hosts.orrery.url);
    await expect(apiServer(page)).toBeVisible();
  });

  test('a lab keeps its work, also in the next page and folder', { tag: '@shortened' }, async ({ page, hosts }) => {
    const script = `${hosts.orrery.url}lab.js`;
    const inFolder = (markdown: string): string => pageOf(markdown, script).replace('data:text/css,', 'own.css');
    const site = await hosts.publish({ '/a/': inFolder(SHORT + sh('helm version')), '/b/': inFolder(SHORT) });
    await page.goto(`${site}a/`);
    await press(runButton(page, 'kubectl run one'));
    hosts.deployNext();
    await runButton(page, 'helm version').click();
    await reloadForUpdate(panelOf(page));
    await expect(terminalOf(page)).toContainText('version.BuildInfo', { timeout: 90_000 });
    await press(runButton(page, 'kubectl run two'));
    if (isShortened()) return;
    await page.goto(`${site}b/`);
    await press(runButton(page, 'kubectl get pods'));
    await expect(terminalOf(page)).toContainText(/pod\/one\s*pod\/two/);
  });

  test('a lab whose cached script names files that are gone starts by itself', { tag: '@long' }, async ({
    page,
    hosts,
  }) => {
    await page.goto(await hosts.publish({ '/': pageOf(SHORT, `${hosts.orrery.url}lab.js`) }));
    await page.addScriptTag({ url: `${hosts.orrery.url}lab-dock.js` });
    hosts.deployNext();
    await press(runButton(page, 'kubectl run one'));
    await expect(page.getByText(WORDS.notLoaded)).toHaveCount(0);
  });

  const embedPage = ({ url }: SomeHost): Record<string, string> => ({
    '/': `<!doctype html><title>Docs</title><iframe sandbox="allow-scripts" width="800" height="600" src="${url}embed.html?scenario=scale"></iframe>`,
  });

  test('a sandboxed embed plays at the first press', { tag: '@shortened' }, async ({ page, hosts }) => {
    await page.goto(await hosts.publish(embedPage(hosts.orrery)));
    const embed = page.frameLocator('iframe');
    await button(embed, FRAME_WORDS.play).waitFor();
    hosts.deployNext();
    await button(embed, FRAME_WORDS.play).click();
    await expect(button(embed, say('figure-player.pause'))).toBeVisible();
  });

  test('an embed that is playing keeps what the reader has done', { tag: '@long' }, async ({ page, hosts }) => {
    await page.goto(await hosts.publish(embedPage(hosts.orrery)));
    const embed = page.frameLocator('iframe');
    const deadNode = node(embed, 'kind-worker3', say('scene.node.noPower'));
    await plug(embed, 'kind-worker3').click();
    await expect(deadNode).toBeVisible();
    hosts.deployNext();
    await embed.locator('[data-part^="Pod/default/"]').first().click();
    await reloadForUpdate(embed);
    await expect(embed.locator('[data-failure]')).toHaveCount(0);
    await expect(embed.locator('.react-flow')).toBeVisible();
    await expect(deadNode).toBeVisible();
  });

  test('a figure is drawn by the new engine', { tag: '@shortened' }, async ({ page, hosts }) => {
    const figure = (text: string): string => `<pre class="orrery">${text}</pre>`;
    const first = figure('prepare: kubectl create deployment shop --image=nginx');
    const second = figure('view: idea/jobs\nprepare: kubectl create job once --image=busybox:1.37 -- sleep 600');
    const head = `<!doctype html><title>Docs</title><script src="${hosts.orrery.url}kube-orrery.js"></script>`;
    await page.goto(await hosts.publish({ '/': `${head}${first}<div style="height:4000px"></div>${second}` }));
    await expect(page.getByRole('img').getByText('shop').first()).toBeVisible({ timeout: 60_000 });
    hosts.deployNext();
    await page.keyboard.press('End');
    await expect(page.getByRole('img').getByText('once', { exact: true })).toBeVisible({ timeout: 60_000 });
  });
});
