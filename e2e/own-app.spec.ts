import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { dump } from 'js-yaml';
import { add, chooseInMainMenu } from './acts.ts';
import { togglePanel } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { kept } from './free-play.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

function appOf(name: string, env: readonly object[]): object[] {
  const metadata = { name, namespace: 'default' };
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx:1.27', env }] } };
  const service = { type: name === 'web' ? 'NodePort' : 'ClusterIP', ports: [{ port: 80 }] };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { ...service, selector: labels } },
  ];
}

const yaml = (objects: readonly object[]): string => objects.map((one) => dump(one, { noRefs: true })).join('---\n');
const list = (items: readonly object[]): string => JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, null, 4);

const ONE_READY = like('scene.summary.ready', { actual: 1, desired: 1 });

test(
  'a folder is opened in the editor, previewed and applied, and its dead database fails the front page',
  { tag: '@long' },
  async ({ page }, info) => {
    test.slow();
    const folder = info.outputPath('shop');
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/web.yaml`, yaml(appOf('web', [{ name: 'DB_HOST', value: 'db' }])));
    writeFileSync(`${folder}/db.yaml`, yaml(appOf('db', [])));
    writeFileSync(`${folder}/package.json`, '{}');
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
    const part = (id: string) => page.locator(`[data-part="${id}"]`);
    const db = part('Deployment/default/db');

    await page.goto('index.html?speed=10&paused');

    await togglePanel(page, 'editor');
    await button(say('editor.openAny')).click();
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(say('editor.openFolder')).click()]);
    await chooser.setFiles(folder);
    await expect(
      page.getByText(say('import.summary', { workloads: 2, jobs: 0, objects: 2, count: 1, namespaces: 'default' })),
    ).toBeVisible();
    await button(say('import.edit')).click();

    await button(say('editor.preview')).click();
    await expect(db).toHaveAccessibleName(like('apps-view.preview.wouldBeCreated'));
    await expect(page).toHaveURL(/\?speed=10&paused&view=apps$/);
    await button(say('editor.apply')).click();
    await kept(page, 'DB_HOST');
    await advance(page, 30);
    await expect(db).toHaveAccessibleName(ONE_READY);
    await expect(part('preview')).toHaveCount(0);
    await expect(part('Deployment/default/web')).toHaveAccessibleName(ONE_READY);
    await untilDrawn(page);

    await page.locator('.cm-line', { hasText: 'kind: Deployment' }).first().hover();
    await expect(db).toHaveAttribute('data-pointed', 'true');
    await part('Deployment/default/web').hover();
    await expect(page.locator('.cm-line.linked', { hasText: 'name: web' }).first()).toBeVisible();

    await part('users/button').click();
    await kept(page, '"act":"ask"');
    await advance(page, 10);
    await expect(part('Deployment/default/web')).toHaveAccessibleName(like('apps-view.call.assumed'));
    await db.click();
    await page.keyboard.press('Delete');
    await kept(page, '"act":"delete"');
    // The request that ended last is followed. For a second the old rules still send calls to the deleted pod's address,
    // and those time out five seconds later, among the calls that are rejected at once.
    await advance(page, 20);
    await expect(part('Deployment/default/web')).toHaveAccessibleName(like('apps-view.call.fails'));
    await expect(part('users')).toHaveAccessibleName(pattern`\b${say('scene.users.share', { percent: 0 })}`);
    await part('users').click();
    await button(say('requests.followBad')).click();
    const followed = page.getByRole('region', { name: say('requests.one') });
    await expect(followed).toContainText(say('story-controls.placeOf', { place: 1, count: 5 }));
    for (let step = 1; step < 5; step++)
      await followed.getByRole('button', { name: say('story-controls.next') }).click();
    await expect(page.getByRole('region', { name: say('requests/calls.made') })).toContainText(
      like('requests.failures.rejected', { service: /\S*db/ }),
    );
    await button(say('requests.leave')).click();
    await part('users').click();
    await page.getByRole('checkbox', { name: say('requests/calls.between', { from: 'web', to: 'db' }) }).click();
    await expect(page.getByText(say('requests/calls.off'), { exact: true })).toBeVisible();
    await advance(page, 20);
    await expect(part('users')).toHaveAccessibleName(like('scene.users.share', { percent: 100 }));

    await page.reload();
    await expect(page.locator('[data-view="apps"] [data-part="Deployment/default/web"]')).toBeVisible();
    await page.goto('embed.html?view=apps&autoplay=1');
    await expect(page.locator('[data-view="apps"]')).toBeVisible();
  },
);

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
  await add(page, say('free-play.add.repository'));
  await (await choosing).setFiles(folder);
  const dialog = page.getByRole('dialog', { name: say('import.title', { name: 'repository' }) });
  await expect(dialog).toContainText('kubectl apply -k prod');
  await dialog.getByRole('checkbox', { name: /^dev/ }).check();
  await expect(dialog).toContainText(/apply -k prod.*apply -k dev/s);
  await dialog.getByRole('checkbox', { name: /^prod/ }).uncheck();
  await expect(dialog).not.toContainText('kubectl apply -k prod');
  await expect(dialog).toContainText('kubectl apply -k dev');
  await dialog.getByRole('checkbox', { name: pattern`^${say('import.needs.Secret')}` }).uncheck();
  await dialog.getByRole('button', { name: say('import.import') }).click();
  await expect(dialog).toContainText('CreateContainerConfigError: secret "keys" not found');
  await dialog.getByRole('button', { name: say('import.showApp') }).click();
  await expect(page).toHaveURL(/view=apps/);
});

test(
  'a drill asks about what the import has assumed, until that is confirmed',
  { tag: '@long' },
  async ({ page }, info) => {
    const folder = info.outputPath('repository');
    const envFrom = ['keys', 'answered'].map((name) => ({ secretRef: { name } }));
    const pod = { containers: [{ name: 'web', image: 'nginx:1.27', envFrom }] };
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/kube-orrery.answers`, 'confirm: [Secret/answered, Secret/gone]\nrole: [wbe=stateless]\n');
    writeFileSync(
      `${folder}/web.json`,
      JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: pod }),
    );
    await page.goto('index.html?seed=1&speed=10');
    const choosing = page.waitForEvent('filechooser');
    await add(page, say('free-play.add.repository'));
    await (await choosing).setFiles(folder);
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: say('import.import'), exact: true }).click();
    await expect(dialog.getByRole('listitem').filter({ hasText: 'kube-orrery.answers:2' })).toContainText('wbe');
    await dialog.getByRole('button', { name: say('import.showApp') }).click();
    await expect(page.locator('[data-view="apps"]')).toBeVisible();
    await page.keyboard.press('Escape');
    await chooseInMainMenu(page, say('commands.drill'));
    const question = dialog
      .getByRole('listitem')
      .filter({ has: page.getByRole('button', { name: say('drill-page.confirm') }) });
    await expect(question).toContainText('Secret/keys', { timeout: 60_000 });
    await expect(question).not.toContainText('Secret/answered');
    await expect(dialog.getByText('No question asks about Secret/gone')).toBeVisible();
    await question.getByRole('button').click();
    await expect(question).toBeHidden();
  },
);

test('a second repository takes the place of the first', { tag: '@long' }, async ({ page }, info) => {
  await page.goto('index.html?speed=10');
  const dialog = page.getByRole('dialog');
  for (const name of ['first', 'second']) {
    const folder = info.outputPath(name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/all.json`, list(appOf(name, [])));
    const chooser = page.waitForEvent('filechooser');
    await add(page, say('free-play.add.repository'));
    await (await chooser).setFiles(folder);
    if (name === 'second')
      await expect(dialog.getByRole('checkbox', { name: say('import.replacesImport') })).toBeChecked();
    await dialog.getByRole('button', { name: say('import.import'), exact: true }).click();
    await expect(page.locator(`[data-part="Deployment/default/${name}"]`)).toBeVisible();
    await expect(dialog).toBeHidden();
  }
  await expect(page.locator('[data-part="Deployment/default/first"]')).toHaveCount(0);
});
