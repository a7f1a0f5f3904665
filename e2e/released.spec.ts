/** The released samples that only a whole page can read. The unit tests with `released` in their names have the others. */

import { expect, type Locator, type Page } from '@playwright/test';
import mqtt from 'mqtt';
import { EXAMPLE } from '../src/lessons/homework/test-example.ts';
import { toPayload } from '../src/runs/file/payload.ts';
import { classMessages, type KeptByTab, keptBy, sample } from '../src/server/test-released.ts';
import { toolTab } from './dock.ts';
import { hold } from './hold.ts';
import { apiServer, button, node, object } from './locators.ts';
import { test } from './own-server.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { like, pattern, say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

const SLOW = { timeout: 60_000 };

let host: SomeHost | undefined;
test.afterEach(() => host?.close());

/** A sample, with the address of the page under test where the released page's was. */
const sampleAt = (site: string, path: string): string => sample(path).replaceAll('https://example.org/orrery/', site);

/** Puts items into the tab's storage for that site, without running Orrery. */
async function restoreStorage(page: Page, site: string, kept: KeptByTab): Promise<void> {
  await page.goto(`${site}favicon.svg`);
  await page.evaluate((items) => {
    Object.assign(localStorage, items.localStorage);
    Object.assign(sessionStorage, items.sessionStorage);
  }, kept);
}

test.describe('storage.json of 17140cd0', () => {
  test.beforeEach(({ page, baseURL }) =>
    restoreStorage(page, baseURL!, JSON.parse(sampleAt(baseURL!, '17140cd0/storage.json'))),
  );

  test('brings back the run, and the text of the manifest editor', async ({ page }) => {
    await page.goto('index.html');
    await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
    await expect(object(page, 'Pod', 'blog-').first()).toBeVisible();
    await toolTab(page, 'editor').click();
    await expect(page.getByRole('textbox', { name: say('editor.manifest') })).toContainText('name: my-operator');
  });

  test('resumes a lesson with its star and its terminal', async ({ page }) => {
    await page.goto('learn/first-pod.html#2');
    await expect(page.getByRole('log')).toContainText('configmap/mine created');
    await expect(page.getByLabel(like('stars.count', { count: 1 }))).toBeVisible();
  });

  test('resumes homework from its link', async ({ page, baseURL }) => {
    await page.goto(sampleAt(baseURL!, '17140cd0/open-a-shop.homework.link.txt').trim());
    await expect(page.getByText(say('homework-page.work.goalMet'))).toBeVisible();
  });

  test("has the teacher's draft and the one before it", async ({ page }) => {
    await page.goto('index.html?teach&paused');
    await button(page, say('app/presenter.lessons.own.draft')).click();
    await expect(page.getByRole('dialog')).toContainText('Entwurf für Zoë');
    await button(page, say('lesson-editor.earlier')).click();
    await expect(page.getByRole('menuitem', { name: 'Earlier draft' })).toBeVisible();
  });
});

test.describe('storage.json of c8ab79a5', () => {
  const open = (page: Page, site: string, link: string): Promise<unknown> =>
    page.goto(sampleAt(site, `c8ab79a5/${link}`).trim());

  test.beforeEach(({ page, baseURL }) =>
    restoreStorage(page, baseURL!, JSON.parse(sampleAt(baseURL!, 'c8ab79a5/storage.json'))),
  );

  test('brings back the run with the node that the autoscaler added', async ({ page }) => {
    await page.goto('index.html');
    await expect(node(page, 'kind-worker3')).toBeVisible();
    await expect(object(page, 'Pod', 'batch-')).toHaveCount(3);
  });

  test('resumes a detour', async ({ page, baseURL }) => {
    await open(page, baseURL!, 'detour.link.txt');
    await page.reload();
    await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
    await expect(button(page, say('app/presenter.returnTo', { stop: 1 }))).toBeVisible();
  });

  test("has the kept detour as the teacher's draft", async ({ page }) => {
    await page.goto('index.html?teach&paused');
    await button(page, say('app/presenter.lessons.own.draft')).click();
    await expect(page.getByRole('dialog')).toContainText('What if…? A shop');
  });

  test('resumes a lesson with its star and its terminal', async ({ page }) => {
    await page.goto('learn/first-pod.html#1');
    await expect(page.getByRole('log')).toContainText('pod/shop created');
    await expect(page.getByLabel(like('stars.count', { count: 1 }))).toBeVisible();
  });

  test('resumes homework at its answer, with the tasks of its first stop done', async ({ page, baseURL }) => {
    await open(page, baseURL!, 'keep-it-up.homework.link.txt');
    await expect(page.getByText(say('lesson.youSaid', { text: 'etcd' }), { exact: true })).toBeVisible();
    await button(page, /Grow the shop/).click();
    await expect(page.getByText(say('homework-page.work.tasksDone'))).toBeVisible();
  });
});

for (const path of [
  '17140cd0/operator-run.embed.html',
  'c8ab79a5/autoscaled-run.embed.html',
  '2b3f78eb/free-play.embed.html',
])
  test(`the embed snippet ${path} plays its run`, async ({ page, baseURL }) => {
    const heard: string[] = [];
    await page.exposeFunction('hear', (event: string) => heard.push(event));
    const listen = `for (const name of ['ready', 'beat', 'error']) addEventListener('orrery-' + name, () => hear(name))`;
    const snippet = sampleAt(baseURL!, path);
    host = await someHost('/', { pages: { '/': `<!doctype html><script>${listen}</script>${snippet}` } });
    await page.goto(host.url);
    await button(page.frameLocator('iframe'), say('embed.play')).click();
    await expect.poll(() => heard).toContain('beat');
    expect([heard[0], heard.includes('error')]).toEqual(['ready', false]);
  });

test('a built live figure obeys its controls beside its released film', async ({ page }) => {
  const pages = {
    '/docs.html': sample('c8ab79a5/live.built.html'),
    '/orrery/figures/recordings/fe40c64ca57f-wide.js': sample('c8ab79a5/film-fe40c64ca57f-wide.js'),
  };
  host = await someHost('/orrery/', { pages });
  await page.goto(new URL('/docs.html', host.url).href);
  const caption = page.locator('figcaption');
  await expect(caption).toContainText('Two pods share the requests.');
  const scheduler = page.getByRole('switch', { name: 'Scheduler' });
  await scheduler.click();
  await expect(scheduler).not.toBeChecked();
  await button(page, /^Delete a pod$/).click();
  await expect(caption).toContainText('A pod waits for the scheduler.');
});

test('a built figure plays to its end beside its released film', async ({ page }) => {
  const pages = {
    '/docs.html': sample('17140cd0/figure.built.html'),
    '/orrery/figures/recordings/7e850893539d-wide.js': sample('17140cd0/film-7e850893539d-wide.js'),
  };
  host = await someHost('/orrery/', { pages });
  await page.goto(new URL('/docs.html', host.url).href);
  await page.getByRole('slider').fill('100');
  await expect(button(page, say('figure-player.replay'))).toBeVisible();
  await expect(page.locator('figcaption')).toContainText('Every replica now runs 1.28.');
});

test.describe('what d65f34aa has saved', () => {
  test('homework resumes at its answer, with its first two tasks done', async ({ page, baseURL }) => {
    await restoreStorage(page, baseURL!, {
      sessionStorage: {},
      ...JSON.parse(sample('d65f34aa/homework-storage.json')),
    });
    await page.goto(sampleAt(baseURL!, 'd65f34aa/tidy-shop.homework.link.txt').trim());
    await expect(page.getByText(say('lesson.youSaid', { text: 'etcd' }), { exact: true })).toBeVisible();
    await button(page, /Grow the shop/).click();
    const done = page.getByRole('listitem').filter({ has: page.getByRole('img') });
    await expect(done).toContainText(['three ready replicas', 'Apply menu.yaml.']);
    await expect(done).toHaveCount(2);
  });

  test('a link shows its picture while the run is replayed, and then ends as it did', async ({ page, baseURL }) => {
    const { release } = await hold(page, /engine\.worker/);
    await page.goto(sampleAt(baseURL!, 'd65f34aa/long-run.link.txt').trim());
    const picture = page.locator('[data-link-picture]').getByRole('img');
    await expect(picture).toContainText('till');
    release();
    await expect(page.getByText(like('app.loadedExactly'))).toBeAttached(SLOW);
    await expect(picture).toHaveCount(0);
    await expect(object(page, 'Pod', 'shop-6d4c666b96-hc68w').first()).toBeVisible();
  });

  test('a built deck steps through its figure, and its architecture stops the scheduler', async ({ page }) => {
    const films = ['b9f753cef11f', 'd15a0ae2fa4a'].map((id) => [
      `/orrery/figures/recordings/${id}-wide.js`,
      sample(`d65f34aa/film-${id}-wide.js`),
    ]);
    // The test shows the fragments as reveal.js does. The recipes use the real one.
    const reveal = { '/dist/reveal.js': 'window.Reveal = { initialize() {} };' };
    const pages = { '/deck.html': sample('d65f34aa/deck.built.html'), ...reveal, ...Object.fromEntries(films) };
    host = await someHost('/orrery/', { pages });
    await page.goto(new URL('/deck.html', host.url).href);
    const first = page.locator('kube-orrery').first();
    const show = (count: number): Promise<void> =>
      first.locator('.fragment').evaluateAll((all, shown) => {
        for (const fragment of all.slice(0, shown)) fragment.classList.add('visible');
      }, count);
    await expect(first.locator('figcaption')).toContainText('Two replicas share the café’s requests.', SLOW);
    await show(1);
    await expect(first.locator('figcaption')).toContainText(
      'A node has lost its power, and requests still go there.',
      SLOW,
    );
    await show(Number.MAX_SAFE_INTEGER);
    await expect(first.locator('figcaption')).toContainText('The node is marked NotReady.', SLOW);

    const second = page.locator('kube-orrery').last();
    await second.scrollIntoViewIfNeeded();
    // A recorded film keeps the words of its release.
    await expectToStopScheduler(second, /^The new pod stays Pending, because nobody picks a node for it\./);
    await expect(second.getByText(say('map.verdicts.noScheduler')).first()).toBeVisible(SLOW);
  });

  test('the architecture is a figure with the author’s link', async ({ page }) => {
    const figure = `<kube-orrery>${sample('d65f34aa/architecture.figure.yaml')}</kube-orrery>`;
    const html = `<!doctype html><title>Docs</title><script src="orrery/kube-orrery.js"></script>${figure}`;
    host = await someHost('/orrery/', { pages: { '/docs.html': html } });
    await page.goto(new URL('/docs.html', host.url).href);
    await expectToStopScheduler(page.locator('kube-orrery'), say('architecture.without.scheduler'));
    await expect(page.getByRole('button', { name: /^kube-scheduler, stopped/ })).toBeVisible(SLOW);
  });

  async function expectToStopScheduler(figure: Locator, outcome: string | RegExp): Promise<void> {
    await figure.getByRole('button', { name: /^(kube-)?scheduler/i }).click(SLOW);
    const link = figure.getByRole('link', { name: say('figure-player.parts.readOn') });
    await expect(link).toHaveAttribute('href', '#the-scheduler');
    await figure.getByRole('button', { name: say('figure-player.parts.stop') }).click();
    await expect(figure.locator('figcaption')).toHaveText(outcome, SLOW);
  }
});

test.describe('what 2b3f78eb has saved', () => {
  test('a link opens its run whole', async ({ page, baseURL }) => {
    await page.goto(sampleAt(baseURL!, '2b3f78eb/free-play.link.txt').trim());
    await expect(page.getByText(like('app.loaded')).or(page.getByText(like('app.loadedExactly')))).toBeAttached(SLOW);
    await expect(page.getByText(like('app.loadedDiffers'))).toHaveCount(0);
    await expect(object(page, 'Pod', 'app-db-0').first()).toBeVisible();
  });

  test('a run with a removed option opens with a note', async ({ page, baseURL }) => {
    const run = JSON.parse(sample('2b3f78eb/free-play.json'));
    const payload = await toPayload(JSON.stringify({ ...run, options: { ...run.options, lenient: true } }), 'run');
    await page.goto(`${baseURL}#run=${payload}`);
    await expect(page.getByText(say('old-runs.removed.lenient'))).toBeVisible(SLOW);
  });

  test('a built figure in German plays to its end beside its released film', async ({ page }) => {
    const pages = {
      '/docs.html': sample('2b3f78eb/site.built.html'),
      '/orrery/figures/recordings/4ebb15dbdf71-wide.js': sample('2b3f78eb/film-4ebb15dbdf71-wide.js'),
    };
    host = await someHost('/orrery/', { pages });
    await page.goto(new URL('/docs.html', host.url).href);
    await expect(page.locator('figcaption')).toContainText('Zoës Kasse läuft einmal.');
    await page.getByRole('slider').fill('100');
    await expect(page.locator('figcaption')).toContainText('Jetzt läuft sie zweimal.', SLOW);
  });

  test('the architecture has its buttons, and as a figure the author’s words and link', async ({ page }) => {
    const snippet = sample('2b3f78eb/architecture.embed.html').replace('https://example.org/', '');
    const figure = `<kube-orrery>${sample('2b3f78eb/architecture.figure.yaml')}</kube-orrery>`;
    const html = `<!doctype html><meta charset="utf-8"><title>Docs</title>${snippet}${figure}`;
    host = await someHost('/orrery/', { pages: { '/docs.html': html } });
    await page.goto(new URL('/docs.html', host.url).href);
    const plain = page.locator('kube-orrery').first();
    for (const name of [/^(kube-)?scheduler/i, /^etcd/])
      await expect(plain.getByRole('button', { name })).toBeVisible(SLOW);

    const own = page.locator('kube-orrery').last();
    await own.scrollIntoViewIfNeeded();
    for (const name of ['node-a', 'node-b']) await expect(own.getByText(name).first()).toBeVisible(SLOW);
    await expect(own.getByRole('button', { name: /^kube-proxy/ })).toHaveCount(0);
    await own.getByRole('button', { name: /scheduler|调度器/i }).click(SLOW);
    await expect(own.locator('a[href="#the-scheduler"]')).toBeVisible();
  });
});

test.describe('the small keys', () => {
  const visitor = keptBy('visitor');

  test('a newcomer gets the shop, in the chosen language', async ({ page, baseURL }) => {
    await restoreStorage(page, baseURL!, visitor);
    await page.goto('index.html');
    await expect(page.locator('[data-part="Service/default/shop"]')).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  });

  test('a server that the reader has agreed to is contacted without a question', async ({ page, baseURL }) => {
    host = await someHost('/', { pages: { '/mine.yaml': EXAMPLE }, headers: { 'access-control-allow-origin': '*' } });
    const agreed = JSON.stringify(visitor).replace('lessons.example.org', new URL(host.url).host);
    await restoreStorage(page, baseURL!, JSON.parse(agreed));
    const fetched = page.waitForResponse(`${host.url}mine.yaml`);
    await page.goto(`index.html?lesson=${host.url}mine.yaml`);
    expect((await fetched).ok()).toBe(true);
  });

  test('the playground has its draft', async ({ page }) => {
    // The editor without the gallery around it, which only a build with the manual has.
    const parts = ['files', 'drawn', 'verdict', 'copy'].map((id) => `<div id="${id}"></div>`).join('');
    const editor = `<!doctype html><textarea id="text"></textarea>${parts}<script src="playground.js"></script>`;
    host = await someHost('/', { pages: { '/figures/editor.html': editor } });
    await restoreStorage(page, host.url, visitor);
    await page.goto(`${host.url}figures/editor.html`);
    await expect(page.getByRole('textbox').first()).toHaveValue(/Grüße aus dem Entwurf/);
    await expect(page.getByLabel('./web.yaml')).toHaveValue(sample('17140cd0/web.yaml'));
  });

  const messages = classMessages();
  const seats = messages[0]?.topic ?? '';
  const room = seats.split('/')[2];

  test("a teacher's tab goes on with its class and its notes, and the bridge stays refused", async ({ page, own }) => {
    const teacher = keptBy('teacher');
    await restoreStorage(page, own.url, teacher);
    await restoreStorage(page, own.url, keptBy('engineer'));
    await page.goto(`${own.url}?paused`);
    await expect(apiServer(page)).toBeVisible();
    const shortAddress = async (): Promise<string | null> =>
      (await fetch(`${own.url}classroom`, { redirect: 'manual' })).headers.get('location');
    await expect.poll(shortAddress).toContain(`#room=${room}`);
    await button(page, /^Orrery$/).click();
    await page.getByRole('menuitem', { name: say('commands.bridge') }).click();
    await expect(page.getByRole('checkbox', { name: say('bridge.allow') })).not.toBeChecked();
    await page.keyboard.press('Escape');
    await button(page, pattern`^${say('commands.present')}`).click();
    await expect(page.getByRole('navigation', { name: say('app/presenter.tools') })).toBeAttached();
    const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    await expect(notes).toHaveURL(pattern`#notes=${teacher.sessionStorage['orrery.stage'] ?? ''}$`);
  });

  test("a student keeps seat and answer, and sees what a released teacher's messages show", async ({ page, own }) => {
    const student = keptBy('student');
    const teacher = await mqtt.connectAsync(`${own.url.replace('http', 'ws')}classroom`, { reconnectPeriod: 0 });
    await teacher.subscribeAsync(seats);
    const seated = new Promise<string>((heard) => teacher.once('message', (_topic, seat) => heard(`${seat}`)));
    await restoreStorage(page, own.url, student);
    await page.goto(`${own.url}class.html#room=${room}`);
    expect(JSON.parse(await seated).id).toBe(student.sessionStorage['orrery.seat']);
    for (const { topic, payload } of messages.slice(0, -2)) if (topic !== seats) teacher.publish(topic, payload);
    await expect(object(page, 'Pod', 'hello').first()).toBeVisible();
    await expect(button(page, pattern`${say('teach/poll.right')}.*It names a node`)).toHaveAttribute(
      'aria-pressed',
      'true',
    );
    teacher.end(true);
  });
});
