import { expect, type Locator, type Page, test } from '@playwright/test';
import { cutPower, play, typeAndAdvance } from './acts.ts';
import { skipToResult } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { apiServer, button, node, openCluster, readyPod, service } from './locators.ts';
import { advance } from './time.ts';
import { like, pattern, say } from './words.ts';

const WORKERS = ['kind-worker', 'kind-worker2', 'kind-worker3'];

const partOn = (page: Page, what: string, host: string, state?: string | RegExp): Locator =>
  button(page, pattern`^${say('scene.on', { what, host })}${state === undefined ? /\b/ : pattern`, ${state}`}`);

test.beforeEach(async ({ page }) => {
  await openCluster(page);
  await untilDrawn(page);
});

test('the default cluster has every part of the architecture', async ({ page }) => {
  await page.setViewportSize({ width: 1600, height: 1000 });
  for (const name of [
    /^etcd,/,
    pattern`^${say('scene.scheduler.title')},`,
    pattern`^${say('scene.controllers.title')},`,
    pattern`^${say('scene.cloudController.title')}, ${say('scene.cloudController.absent')}`,
  ]) {
    await expect(button(page, name)).toBeVisible();
  }
  await expect(node(page, 'kind-control-plane', 'Ready')).toBeVisible();
  for (const host of WORKERS) {
    await expect(node(page, host, 'Ready')).toBeVisible();
    for (const agent of ['kubelet', 'containerd', 'kube-proxy']) {
      await expect(partOn(page, agent, host)).toBeVisible();
    }
  }
  await button(page, like('map.unfold')).click();
  await expect(partOn(page, 'kubelet', 'kind-control-plane')).toBeVisible();
  const dns = say('scene.named', { kind: 'Service', name: 'kube-dns', namespace: 'kube-system' });
  await expect(button(page, `${dns}, 10.96.0.10`)).toBeVisible();
});

test('the CNI plugin of each node is drawn when a lesson names it', { tag: '@long' }, async ({ page }) => {
  const body = '{ lesson: 1, title: CNI, stops: [{ name: Plugins, show: [workers, cni], intro: Each node has one. }] }';
  await page.route('**/learn/plugins.yaml', (route) => route.fulfill({ body }));
  await page.goto('learn/index.html?lesson=plugins.yaml#1');
  for (const host of WORKERS.slice(0, 2)) await expect(partOn(page, 'CNI', host)).toBeVisible();
});

test('arrow keys follow the architecture, Enter selects', { tag: '@long' }, async ({ page }) => {
  await button(page, pattern`^${say('scene.controllers.title')},`).focus();
  await page.keyboard.press('ArrowRight');
  await expect(button(page, pattern`^${say('scene.scheduler.title')},`)).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(apiServer(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(apiServer(page)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Escape');
  await expect(apiServer(page)).toHaveAttribute('aria-pressed', 'false');
});

test('Tab still comes to the diagram when the part that it came to is gone', { tag: '@long' }, async ({ page }) => {
  await play(page);
  await button(page, say('free-play.deploy')).click();
  await skipToResult(page);
  const web = service(page, 'web');
  await web.focus();
  await expect(web).toHaveAttribute('tabindex', '0');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Delete');
  await expect(web).toBeHidden();
  await expect(apiServer(page)).toHaveAttribute('tabindex', '0');
});

test('a control plane of three goes on without one of its machines', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1&profile=ha&paused');
  const server = say('scene.apiServer.title');
  const member = say('scene.etcd.member');
  const role = pattern`${say('scene.replica.leader')}|${say('scene.replica.follower')}`;
  const hosts = ['kind-control-plane', 'kind-control-plane2', 'kind-control-plane3'];
  for (const host of hosts) {
    await expect(partOn(page, server, host, say('scene.running'))).toBeVisible();
    await expect(partOn(page, member, host, role)).toBeVisible();
  }
  await expect(button(page, say('scene.balancer.label', { up: 3, all: 3 }))).toBeVisible();
  await cutPower(page, 'kind-control-plane2');
  await expect(partOn(page, server, 'kind-control-plane2', say('scene.down'))).toBeVisible();
  await expect(partOn(page, member, 'kind-control-plane2', say('scene.down'))).toBeVisible();
  // Until its checks have failed, the load balancer still sends some there.
  await advance(page, 60);
  await expect(button(page, say('scene.balancer.label', { up: 2, all: 3 }))).toBeVisible();
  // Two of three members are a majority: the app comes up all the same.
  await page.keyboard.press('`');
  await typeAndAdvance(page, 'kubectl create deployment web --image=nginx --replicas=3', 60);
  await expect(readyPod(page, 'web')).toHaveCount(3);
});
