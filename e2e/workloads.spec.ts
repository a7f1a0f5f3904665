import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { applyAndAdvance } from './acts.ts';
import { togglePanel } from './bars.ts';
import { closeEditor } from './dock.ts';
import { findings } from './findings.ts';
import { button, object } from './locators.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

test.use({ viewport: { width: 1600, height: 1000 }, contextOptions: { reducedMotion: 'reduce' } });

async function apply(page: Page, text: string, seconds: number): Promise<void> {
  await page.goto('index.html?seed=1&paused');
  await togglePanel(page, 'editor');
  await applyAndAdvance(page, text, seconds);
  await closeEditor(page);
}

const examples = (...names: string[]): string =>
  names.map((name) => readFileSync(`src/examples/${name}.yaml`, 'utf8')).join('---\n');

test('a StatefulSet shows its pods with their claims', { tag: '@long' }, async ({ page }) => {
  await apply(page, examples('statefulset'), 120);
  await object(page, 'StatefulSet', 'db,', say('scene.summary.ready', { actual: 3, desired: 3 })).click();
  await expect(page.getByRole('row', { name: /^db-2.*data-db-2/ })).toBeVisible();
});

test('a Job shows how far it is, and a CronJob is suspended', async ({ page }) => {
  await apply(page, examples('job', 'cronjob'), 180);
  await object(page, 'Job', 'render,', say('scene.summary.done', { actual: 5, desired: 5 })).click();
  await expect(page.getByText('0-4', { exact: true })).toBeVisible();
  await object(page, 'CronJob', 'backup,').click();
  await button(page, pattern`^${say('inspector/offers.suspend')}`)
    .first()
    .click();
  await advance(page, 5);
  await expect(page.getByText(say('kinds/workloads.suspended'))).toBeVisible();
});

test('an autoscaler offers what it lacks, and then shows its calculation', { tag: '@long' }, async ({ page }) => {
  await apply(page, examples('autoscaler'), 60);
  await button(page, say('scene.users.send')).first().click();
  await expect(button(page, like('scene.users.call'))).toBeVisible();
  await advance(page, 30);
  await button(page, /^(HPA|HorizontalPodAutoscaler) shop/)
    .first()
    .click();
  await expect(button(page, say('cluster/facts.autoscaler-stuck', { app: 'shop' }))).toBeVisible();
  await button(page, pattern`^${say('inspector/offers.install')}`)
    .first()
    .click();
  // The paused story stands at its first step, which stores the first of its objects.
  await expect(button(page, /^ClusterRoleBinding .*metrics-server/)).toBeVisible();
  await advance(page, 180);
  const pods = say('kinds/workloads.terms.pods');
  const target = say('kinds/workloads.terms.target');
  await expect(page.getByText(pattern`[2-8] ${pods} × \d+% cpu ÷ 50% ${target}`)).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test("a pod's panel says what the model has assumed", { tag: '@long' }, async ({ page }) => {
  const container = '{name: main, image: acme/app, command: [sh, -c, "echo 1 | jq -e .==1 && migrate && sleep 999"]}';
  await apply(page, `{apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {containers: [${container}]}}`, 30);
  await object(page, 'Pod', 'own,', 'Running').first().click();
  // jq comes with the terminal, which the manifest has made the page load.
  await expect(page.getByText(pattern`^${say('inspector.assumed')}`)).toHaveText([
    /the program migrate is not modelled/,
  ]);
});
