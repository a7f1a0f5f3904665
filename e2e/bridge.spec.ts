import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { expect } from '@playwright/test';
import { ask } from '../src/server/bridge/test-client.ts';
import { button } from './locators.ts';
import { test } from './own-server.ts';
import { say } from './words.ts';

test('a program on this computer drives the picture, as long as the page allows it', async ({ page, own }) => {
  const api = { ...own, url: /https:\S+/.exec(readFileSync(own.kubeconfig, 'utf8'))?.[0] ?? '' };
  const pods = '/api/v1/namespaces/default/pods';
  const headers = { 'user-agent': 'deployer/1.0' };
  const status = async () => (await ask(api, pods, { headers })).resume().statusCode;
  await page.goto(`${own.url}?seed=1&paused`);
  await expect.poll(status).toBe(200);

  const events = text(await ask(api, `${pods}?watch=true`, { headers }));
  const pod = { metadata: { name: 'visitor' }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  await ask(api, pods, { method: 'POST', headers }, JSON.stringify(pod));
  await expect(page.locator('[data-part="Pod/default/visitor"]')).toBeVisible();

  await button(page, say('bridge.connected', { count: 1, first: 'deployer', second: '' })).click();
  await expect(page.getByRole('dialog')).toContainText(own.kubeconfig);
  await page.getByRole('checkbox', { name: say('bridge.allow') }).uncheck();
  expect(await events).toContain('"type":"ADDED"');
  expect(await status()).toBe(503);
});
