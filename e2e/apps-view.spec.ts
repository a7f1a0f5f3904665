import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { button } from './free-play.ts';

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
  await page.goto('index.html?seed=1&speed=30');
  await button(page, 'YAML').first().click();
  const editor = page.getByRole('textbox', { name: 'Manifest' });
  await editor.fill(BLOG);
  await editor.press('Control+Enter');
  await page.getByRole('button', { name: 'Apps', exact: true }).click();

  const diagram = page.getByRole('application', { name: 'Diagram of the cluster' });
  const pod = diagram.getByRole('button', { name: /^Pod blog-.*CreateContainerConfigError/ });
  await expect(pod).toBeVisible();
  await expect(diagram.locator('.react-flow__edge title')).toContainText('inferred from DB_HOST=db');
  await diagram.getByRole('button', { name: 'Secret password, does not exist' }).press('Enter');
  await expect(page.getByRole('heading', { name: 'Used by' })).toBeVisible();

  await page.keyboard.press('/');
  await page.getByLabel('Name or label').fill('pod blog');
  await page.getByLabel('Name or label').press('Enter');
  await expect(pod).toHaveAttribute('aria-pressed', 'true');

  await page.keyboard.press('v');
  await expect(diagram).toHaveAttribute('data-view', 'machines');
  await expect(pod).toHaveAttribute('aria-pressed', 'true');
});

test('a call that the reader adds is an annotation, and Export draws it in the diagram of the apps', async ({
  page,
}) => {
  await page.goto('index.html?seed=1&speed=30&view=apps');
  await button(page, 'YAML').first().click();
  const editor = page.getByRole('textbox', { name: 'Manifest' });
  await editor.fill(`${BLOG}---
{apiVersion: v1, kind: Pod, metadata: {name: cache, labels: {app: cache}}, spec: {containers: [{name: a, image: redis}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {selector: {app: cache}, ports: [{port: 6379}]}}`);
  await editor.press('Control+Enter');

  const diagram = page.getByRole('application', { name: 'Diagram of the cluster' });
  await diagram.getByRole('button', { name: 'Edit calls' }).press('Enter');
  await page.getByLabel('Add a call from blog').selectOption('cache');
  await expect(page.getByText('kube-orrery/calls: cache')).toBeVisible();
  await page.getByLabel('Add a call from Users').selectOption('cache');
  await expect(page.getByText('kube-orrery/entrance: "true"')).toBeVisible();
  await button(page, 'Hide the call from Users to cache').click();
  await expect(page.getByText('kube-orrery/entrance: "false"')).toBeVisible();
  const arrows = page.locator('polyline[data-part="Deployment/default/blog"]');
  await expect(arrows).toHaveCount(2);
  await button(page, 'Hide the call from blog to cache').click();
  await expect(arrows).toHaveCount(1);
  await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
  await expect(arrows).toHaveCount(2);
  await page.locator('rect[data-part="Deployment/default/blog"]').click();
  await expect(page.getByRole('dialog').getByRole('button', { expanded: true })).toHaveText('blog');
  await button(page, 'Done').click();
  await expect(diagram.locator('.react-flow__edge title', { hasText: 'kube-orrery/calls: cache' })).toBeAttached();

  await page.getByRole('button', { name: /^Orrery/ }).click();
  await page.getByRole('menuitem', { name: 'Export…' }).click();
  await button(page, 'Open the diagram').click();
  await expect(arrows).toHaveCount(2);
  const preview = page.getByRole('img', { name: 'Preview of the picture' });
  await expect(preview).toBeVisible();
  await expect(async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save SVG').click()]);
    expect(readFileSync(await file.path(), 'utf8')).toContain('blog, Deployment, password, with arrows to cache, db');
  }).toPass();
});
