import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { applyAndAdvance, chooseInShareMenu, play } from './acts.ts';
import { chooseInShowMenu, togglePanel } from './bars.ts';
import { button, object } from './locators.ts';
import { say } from './words.ts';

test.use({ viewport: { width: 1600, height: 1000 } });

const BLOG = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: blog}
spec:
  selector: {matchLabels: {app: blog}}
  template:
    metadata: {labels: {app: blog}}
    spec:
      containers:
      - {name: blog, image: nginx, env: [{name: DB_HOST, value: db}], envFrom: [{secretRef: {name: password}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 3306}]}}
`;

test('the Apps view shows why an app does not start, and keeps the selection when the view changes', async ({
  page,
}) => {
  await page.goto('index.html?seed=1&paused');
  await togglePanel(page, 'editor');
  await applyAndAdvance(page, BLOG, 30);
  await chooseInShowMenu(page, say('diagram.views.apps'));

  const diagram = page.getByRole('application', { name: say('app.diagram') });
  const pod = object(diagram, 'Pod', 'blog-', 'CreateContainerConfigError');
  await expect(pod).toBeVisible();
  await expect(diagram.locator('.react-flow__edge title')).toContainText(
    say('apps-view.call.inferredFrom', { service: 'db', source: 'DB_HOST=db' }),
  );
  await object(diagram, 'Secret', 'password', say('apps-view.need.missing')).press('Enter');
  await expect(page.getByRole('heading', { name: say('inspector.related.usedBy') })).toBeVisible();

  await page.keyboard.press('/');
  await page.getByLabel(say('search.label')).fill('pod blog');
  await page.getByLabel(say('search.label')).press('Enter');
  await expect(pod).toHaveAttribute('aria-pressed', 'true');

  await page.keyboard.press('v');
  await expect(diagram).toHaveAttribute('data-view', 'machines');
  await expect(pod).toHaveAttribute('aria-pressed', 'true');
});

test('a call that the reader adds is an annotation, and Export draws it in the diagram of the apps', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('index.html?seed=1&speed=30&paused&view=apps');
  await togglePanel(page, 'editor');
  const withCache = `${BLOG}---
{apiVersion: v1, kind: Pod, metadata: {name: cache, labels: {app: cache}}, spec: {containers: [{name: a, image: redis}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {selector: {app: cache}, ports: [{port: 6379}]}}`;
  await applyAndAdvance(page, withCache, 30);
  // The dialog's changes are requests to the API server, which answers only while the clock runs.
  await play(page);

  const diagram = page.getByRole('application', { name: say('app.diagram') });
  await button(diagram, say('apps-view.editCalls')).press('Enter');
  await page.getByLabel(say('edit-calls.addTo', { from: 'blog' })).selectOption('cache');
  await expect(page.getByText('kube-orrery/calls: cache')).toBeVisible();
  await page.getByLabel(say('edit-calls.addTo', { from: say('edit-calls.users') })).selectOption('cache');
  await expect(page.getByText('kube-orrery/entrance: "true"')).toBeVisible();
  await button(page, say('edit-calls.hide', { from: say('edit-calls.users'), to: 'cache' })).click();
  await expect(page.getByText('kube-orrery/entrance: "false"')).toBeVisible();
  const arrows = page.locator('polyline[data-part="Deployment/default/blog"]');
  await expect(arrows).toHaveCount(2);
  await button(page, say('edit-calls.hide', { from: 'blog', to: 'cache' })).click();
  await expect(arrows).toHaveCount(1);
  await page
    .getByRole('dialog')
    .getByRole('button', { name: say('edit-calls.undo') })
    .click();
  await expect(arrows).toHaveCount(2);
  await page.locator('rect[data-part="Deployment/default/blog"]').click();
  await expect(page.getByRole('dialog').getByRole('button', { expanded: true })).toHaveText('blog');
  await button(page, say('edit-calls.done')).click();
  await expect(diagram.locator('.react-flow__edge title', { hasText: 'kube-orrery/calls: cache' })).toBeAttached();

  await chooseInShareMenu(page, say('commands.export'));
  await button(page, say('export.openDiagram')).click();
  await expect(arrows).toHaveCount(2);
  const preview = page.getByRole('img', { name: say('export.preview') });
  await expect(preview).toBeVisible();
  await expect(async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, say('export.svg')).click()]);
    expect(readFileSync(await file.path(), 'utf8')).toContain(
      say('app-diagram.leadsTo', { part: 'blog, Deployment, password', others: 'cache, db' }),
    );
  }).toPass();
});
