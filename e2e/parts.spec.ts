import { expect, type Page, test } from '@playwright/test';
import { applySummary } from './acts.ts';
import { togglePanel } from './bars.ts';
import { readyPod } from './locators.ts';
import { advance } from './time.ts';
import { say } from './words.ts';

/** Opens the page, applies a text, and lets half a minute pass. The result lists the scripts of the engine that were asked for. */
async function apply(page: Page, objects: readonly object[]): Promise<string[]> {
  const scripts: string[] = [];
  page.context().on('request', (request) => scripts.push(...(/([\w-]+)\.worker-/.exec(request.url())?.slice(1) ?? [])));
  await page.goto('index.html?seed=1&speed=1&paused');
  await togglePanel(page, 'editor');
  const editor = page.getByRole('textbox', { name: say('editor.manifest') });
  await editor.fill(objects.map((object) => JSON.stringify(object)).join('\n---\n'));
  await editor.press('Control+Enter');
  await expect(applySummary(page)).toBeVisible();
  await advance(page, 30);
  return scripts;
}

test("a container's script has the shell's tools without the terminal", { tag: '@long' }, async ({ page }) => {
  // A program that the model does not know is assumed to succeed, and this pod would then end.
  const command = ['sh', '-c', 'echo yes | grep -q no || sleep 3600'];
  const spec = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command }] };
  const scripts = await apply(page, [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'script' }, spec }]);
  await expect(readyPod(page, 'script, Running')).toBeVisible();
  expect(scripts).toContain('shell-tools');
  expect(scripts).not.toContain('terminal');
});

test('the CEL rules of a custom resource work without the terminal', { tag: '@long' }, async ({ page }) => {
  const openAPIV3Schema = {
    type: 'object',
    properties: { size: { type: 'integer' } },
    'x-kubernetes-validations': [{ rule: 'self.colour == 1' }],
  };
  const scripts = await apply(page, [
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'boxes.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Namespaced',
        names: { kind: 'Box', plural: 'boxes' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
      },
    },
  ]);
  await expect(
    page
      .getByText(/undefined field 'colour'/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();
  expect(scripts).not.toContain('terminal');
});

test('a Pod Security Standard is enforced without the terminal', async ({ page }) => {
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  const spec = { containers: [{ name: 'main', image: 'nginx' }] };
  const scripts = await apply(page, [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels } },
    { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'root' }, spec },
  ]);
  await expect(
    page
      .getByText(/violates PodSecurity/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();
  expect(scripts).toContain('rare-requests');
  expect(scripts).not.toContain('terminal');
});

test("a lesson's engine is loaded when its reader first does something, and not before", { tag: '@long' }, async ({
  page,
}) => {
  const scripts: string[] = [];
  page.context().on('request', (request) => scripts.push(request.url()));
  await page.goto('learn/scheduler.html', { waitUntil: 'networkidle' });
  expect(scripts.filter((url) => /worker|react-flow/.test(url))).toEqual([]);
  await Promise.all([
    page.context().waitForEvent('request', (one) => /terminal\.worker/.test(one.url())),
    page.mouse.move(9, 99),
  ]);
  await page.getByRole('link', { name: say('learn.start') }).click();
  await expect(page.locator('.react-flow__node').first()).toBeVisible();
});
