import { expect, type Page, test } from '@playwright/test';
import { pack } from '../src/engine/programs/helm/archive.ts';
import { web } from '../src/engine/programs/helm/charts/own-charts.ts';
import { utf8 } from '../src/model/utf8.ts';
import { toPayload } from '../src/worker/payload.ts';
import { button, typeLine } from './free-play.ts';

test.use({ reducedMotion: 'reduce' });

const node = (page: Page, name: string) => button(page, new RegExp(`^Node ${name},`));

async function choose(page: Page, name: string, item: string): Promise<void> {
  await node(page, name).click({ button: 'right' });
  await page.getByRole('menuitem', { name: item }).click();
}

async function run(page: Page, line: string, answer: string): Promise<void> {
  await typeLine(page, line);
  await expect(page.getByRole('log')).toContainText(answer, { timeout: 60_000 });
}

test("a worker's menu adds and removes machines, and a node shows a version that differs", async ({ page }, info) => {
  await page.goto('index.html?seed=1&workers=2');
  await choose(page, 'kind-worker', 'Add a worker');
  await expect(node(page, 'kind-worker3')).toBeVisible();
  await choose(page, 'kind-worker2', 'Remove this machine');
  await expect(node(page, 'kind-worker2')).toBeHidden();
  await choose(page, 'kind-worker', 'Add a bare machine');
  await button(page, /^Terminal/).click();
  const upgrade = 'apt-mark unhold kubelet; apt-get install -y kubelet=1.35.7-1.1; systemctl restart kubelet';
  await run(page, `ssh kind-worker '${upgrade}'`, 'Setting up kubelet');
  await expect(page.getByRole('main').locator('.react-flow').getByText('v1.35.7')).toBeVisible();
  await page.screenshot({ path: info.outputPath('machines.png') });
});

test('a cluster of minikube begins as a new one, and leaves nothing behind', async ({ page }, info) => {
  await page.goto('index.html?seed=1');
  await button(page, /^Terminal/).click();
  await run(page, 'minikube start', 'Done!');
  await page.screenshot({ path: info.outputPath('started.png') });
  await expect(page.getByText(/is back/)).toBeHidden();
  await run(page, 'minikube delete', 'Removed all traces');
  await expect(node(page, 'minikube')).toBeHidden();
  await page.screenshot({ path: info.outputPath('deleted.png') });
  await expect(page.getByText('Your provider runs it')).toBeHidden();
});

test('in a run from a link, a chart repository is fetched only after asking', async ({ page }, info) => {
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
  await expect(page.getByText(/^Loaded/)).toBeVisible();
  await button(page, /^Terminal/).click();
  await typeLine(page, 'helm repo add far https://charts.invalid');
  await expect(page.getByText('The command waits for https://charts.invalid/index.yaml')).toBeVisible();
  await page.screenshot({ path: info.outputPath('asking.png') });
  expect(asked).toEqual([]);
  await button(page, 'Fetch it').click();
  await expect(page.getByRole('log')).toContainText('has been added');
  await run(page, 'helm install far far/web', 'STATUS: deployed');
  expect(asked.at(-1)).toBe('https://charts.invalid/web.tgz');
});
