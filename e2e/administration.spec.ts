import { expect, type Page, test } from '@playwright/test';
import { pack } from '../src/engine/programs/helm/archive.ts';
import { web } from '../src/engine/programs/helm/charts/own-charts.ts';
import { utf8 } from '../src/model/text/utf8.ts';
import { toPayload } from '../src/runs/file/payload.ts';
import { chooseForNode, typeAndAdvance } from './acts.ts';
import { nextStep } from './bars.ts';
import { openTerminal } from './dock.ts';
import { typeLine } from './free-play.ts';
import { button, node, terminalOutput } from './locators.ts';
import { advance } from './time.ts';
import { like, say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

async function run(page: Page, line: string, answer: string): Promise<void> {
  await typeAndAdvance(page, line, 120);
  await expect(terminalOutput(page)).toContainText(answer);
}

test(
  "a worker's menu adds and removes machines, and a node shows a version that differs",
  { tag: '@long' },
  async ({ page }, info) => {
    await page.goto('index.html?seed=1&version=1.36&workers=2&paused');
    await chooseForNode(page, 'kind-worker', say('commands.add-machine'));
    await expect(nextStep(page)).toBeVisible();
    await advance(page, 60);
    await expect(node(page, 'kind-worker3')).toBeVisible();
    await chooseForNode(page, 'kind-worker2', say('commands.remove-machine'));
    await expect(node(page, 'kind-worker2')).toBeHidden();
    await chooseForNode(page, 'kind-worker', say('commands.add-bare-machine'));
    await openTerminal(page);
    const downgrade =
      'apt-mark unhold kubelet; apt-get install -y --allow-downgrades kubelet=1.36.2-1.1; systemctl restart kubelet';
    await run(page, `ssh kind-worker '${downgrade}'`, 'Setting up kubelet');
    await expect(page.getByRole('main').locator('.react-flow').getByText('v1.36.2')).toBeVisible();
    await page.screenshot({ path: info.outputPath('machines.png') });
  },
);

test('a cluster of minikube begins as a new one, and leaves nothing behind', async ({ page }, info) => {
  await page.goto('index.html?seed=1');
  await openTerminal(page);
  await run(page, 'minikube start', 'Done!');
  await page.screenshot({ path: info.outputPath('started.png') });
  await expect(page.getByText(like('cluster/steps.nodes-back.title', { count: 1 }))).toBeHidden();
  await run(page, 'minikube delete', 'Removed all traces');
  await expect(node(page, 'minikube')).toBeHidden();
  await page.screenshot({ path: info.outputPath('deleted.png') });
  await expect(page.getByText(say('map.plane.hosted'))).toBeHidden();
});

test(
  'in a run from a link, a chart repository is fetched only after asking',
  { tag: '@long' },
  async ({ page }, info) => {
    const asked: string[] = [];
    const index = 'apiVersion: v1\nentries:\n  web:\n  - urls: [web.tgz]\n    version: 1.0.0\n';
    await page.context().route(/^https:/, (route) => {
      const url = route.request().url();
      asked.push(url);
      const body = url.endsWith('.tgz') ? Buffer.from(utf8(pack('web', web('1.0.0', '1.27')))) : index;
      return route.fulfill({ body, headers: { 'access-control-allow-origin': '*' } });
    });
    const inputs = [{ at: 100, after: 0, input: { act: 'type', terminal: '1', text: 'ls\n' } }];
    const saved = { format: 'orrery-run', version: 2, options: { seed: 1 }, inputs, until: { at: 2000, after: 0 } };
    await page.goto(`index.html#run=${await toPayload(JSON.stringify(saved), 'run')}`);
    await expect(page.getByText(like('app.loaded'))).toBeVisible();
    await openTerminal(page);
    await typeLine(page, 'helm repo add far https://charts.invalid');
    await expect(
      page.getByText(say('terminal.wantsDownload', { url: 'https://charts.invalid/index.yaml' })),
    ).toBeVisible();
    await page.screenshot({ path: info.outputPath('asking.png') });
    expect(asked).toEqual([]);
    await button(page, say('terminal.download')).click();
    await expect(terminalOutput(page)).toContainText('has been added');
    await typeLine(page, 'helm install far far/web');
    await expect(terminalOutput(page)).toContainText('STATUS: deployed');
    expect(asked.at(-1)).toBe('https://charts.invalid/web.tgz');
  },
);
