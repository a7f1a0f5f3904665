import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { untilDrawn } from './drawn.ts';

/** A Deployment, its ReplicaSet and its Service, as `kubectl get -o json` prints them. */
function dumped(name: string, env: readonly object[]): object[] {
  const metadata = { name, namespace: 'default', uid: name, resourceVersion: '7' };
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx:1.27', env }] } };
  const spec = { selector: { matchLabels: labels }, template };
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name, uid: name, controller: true }];
  const service = { type: name === 'web' ? 'NodePort' : 'ClusterIP', clusterIP: '172.20.4.9', ports: [{ port: 80 }] };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec, status: { replicas: 1 } },
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { ...metadata, name: `${name}-1`, ownerReferences }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { ...service, selector: labels } },
  ];
}

const list = (items: readonly object[]): string => JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, null, 4);

/** The cluster's time in whole seconds, as its clock shows it. */
async function secondsOn(page: Page): Promise<number> {
  const [time = ''] = /[\d:]+/.exec(await page.getByText(/^T\+\d/).innerText()) ?? [];
  return time.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
}

test('a folder with a dump is cleaned, previewed and applied, and its dead database fails the front page', async ({
  page,
}, info) => {
  test.slow();
  const folder = info.outputPath('shop');
  mkdirSync(folder, { recursive: true });
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'gke-pool-1', uid: 'node' } };
  writeFileSync(`${folder}/web.json`, list([...dumped('web', [{ name: 'DB_HOST', value: 'db' }]), node]));
  writeFileSync(`${folder}/db.json`, list(dumped('db', [])));
  writeFileSync(`${folder}/package.json`, '{}');
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const part = (id: string) => page.locator(`[data-part="${id}"]`);
  const db = part('Deployment/default/db');

  await page.goto('index.html?speed=10');

  await page.getByRole('button', { name: 'YAML' }).click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Open a folder…').click()]);
  await chooser.setFiles(folder);
  await expect(page.getByText('2 workloads and 2 other objects in the namespace default')).toBeVisible();
  await button('Open in the editor').click();
  await button('Leave those out').click();
  await expect(page.getByText('4 objects remain')).toBeVisible();
  await expect(page.getByText('2 objects that controllers make')).toBeVisible();
  await button('Start a cluster with these nodes').click();
  await expect(part('node/gke-pool-1')).toBeVisible();

  await button('Preview').click();
  await expect(db).toHaveAccessibleName(/would be created/);
  await expect(page).toHaveURL(/\?speed=10&view=apps$/);
  await button('Apply').click();
  await expect(db).toHaveAccessibleName(/1 of 1/);
  await expect(part('preview')).toHaveCount(0);
  await expect(part('Deployment/default/web')).toHaveAccessibleName(/1 of 1/);
  await untilDrawn(page);

  await page.locator('.cm-line', { hasText: 'kind: Deployment' }).first().hover();
  await expect(db).toHaveAttribute('data-pointed', 'true');
  await part('Deployment/default/web').hover();
  await expect(page.locator('.cm-line.linked', { hasText: 'name: web' }).first()).toBeVisible();

  await part('users/button').click();
  await part('calls/default').click();
  await expect(part('Deployment/default/web')).toHaveAccessibleName(/assumed to make this call/);
  await db.click();
  await page.keyboard.press('Delete');
  await expect(part('Deployment/default/web')).toHaveAccessibleName(/They are failing/);
  await expect(part('users')).toHaveAccessibleName(/\b0 ?%/);
  // The request that ended last is followed. For a second the old rules still send calls to the deleted pod's address,
  // and those time out five seconds later, among the calls that are rejected at once.
  const failingSince = await secondsOn(page);
  await expect.poll(() => secondsOn(page)).toBeGreaterThan(failingSince + 10);
  await part('users').click();
  await button('Follow one that failed').click();
  const followed = page.getByRole('region', { name: 'One request' });
  await expect(followed).toContainText('1 of 5');
  for (let step = 1; step < 5; step++) await followed.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByRole('region', { name: 'The calls that the pod made' })).toContainText('db has no ready');
  await button('Back to the cluster').click();
  await part('users').click();
  await page.getByRole('checkbox', { name: 'web → db' }).click();
  await expect(part('users')).toHaveAccessibleName(/100 ?%/);

  await page.reload();
  await expect(page.locator('[data-view="apps"] [data-part="Deployment/default/web"]')).toBeVisible();
  await page.goto('embed.html?view=apps&autoplay=1');
  await expect(page.locator('[data-view="apps"]')).toBeVisible();
});

test('a repository is imported with the overlay that is chosen, and says why it needs an assumption', async ({
  page,
}, info) => {
  const folder = info.outputPath('repository');
  const pod = { containers: [{ name: 'web', image: 'nginx:1.27', envFrom: [{ secretRef: { name: 'keys' } }] }] };
  const files = {
    'base/kustomization.yaml': 'resources: [web.json]',
    'base/web.json': JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: pod }),
    'dev/kustomization.yaml': 'resources: [../base]\nnamespace: dev',
    'prod/kustomization.yaml': 'resources: [../base]\nnamespace: prod',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(`${folder}/${path.split('/')[0]}`, { recursive: true });
    writeFileSync(`${folder}/${path}`, text);
  }
  await page.goto('index.html?seed=1');
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: /^Import a repository/ }).click();
  await (await choosing).setFiles(folder);
  const dialog = page.getByRole('dialog', { name: 'Import repository' });
  await expect(dialog).toContainText('kubectl apply -k prod');
  await dialog.getByLabel('Deploy', { exact: true }).selectOption('dev');
  await expect(dialog).toContainText('kubectl apply -k dev');
  await dialog.getByRole('checkbox', { name: /^Secrets/ }).uncheck();
  await dialog.getByRole('button', { name: 'Import' }).click();
  await expect(dialog).toContainText('CreateContainerConfigError: secret "keys" not found');
  await dialog.getByRole('button', { name: 'Show the app' }).click();
  await expect(page).toHaveURL(/view=apps/);
});

test('a second repository takes the place of the first', async ({ page }, info) => {
  await page.goto('index.html?speed=10');
  const dialog = page.getByRole('dialog');
  for (const name of ['first', 'second']) {
    const folder = info.outputPath(name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/all.json`, list(dumped(name, [])));
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: /^Import a repository/ }).click();
    await (await chooser).setFiles(folder);
    if (name === 'second') await expect(dialog.getByRole('checkbox', { name: /imported before/ })).toBeChecked();
    await dialog.getByRole('button', { name: 'Import', exact: true }).click();
    await expect(page.locator(`[data-part="Deployment/default/${name}"]`)).toBeVisible();
    await expect(dialog).toBeHidden();
  }
  await expect(page.locator('[data-part="Deployment/default/first"]')).toHaveCount(0);
});
