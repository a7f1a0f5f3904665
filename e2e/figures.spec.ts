import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { load } from 'js-yaml';
import { launch } from 'puppeteer-core';
import { findFirefox, findWebKitDriver } from '../scripts/run/browser.mjs';
import { blocksInMarkdown } from '../src/server/figures/blocks.ts';
import { FRAME_WORDS } from '../src/ui/pages/embed/poster/words.ts';
import { button, commandLine, object } from './locators.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { launchWebKit } from './webdriver.ts';
import { like, pattern, say } from './words.ts';

const GALLERY = blocksInMarkdown(readFileSync('src/figures/gallery/gallery.md', 'utf8')).map(({ text }) => text);
const UPDATE = GALLERY.find((text) => /field: readinessProbe.*request lost:/s.test(text)) as string;
const PROBE = GALLERY.find((text) => /html\/ready.*until: pod not ready/s.test(text)) as string;
const update = load(UPDATE) as { switch: { label: string }; captions: { 'request lost': string } };
const BREAK_PROBE = (load(PROBE) as { button: { label: string } }).button.label;
const PROBE_FAILED = say('figure-scene.failed', { count: 3, status: '404' });
const SLOW = { timeout: 60_000 };

let orrery: SomeHost;
let docs: SomeHost;

/** A site without CORS headers and without a build, with Orrery on another origin. */
test.beforeAll(async () => {
  orrery = await someHost('/orrery/');
  const page = (body: string): string =>
    `<!doctype html><meta name="viewport" content="width=device-width"><title>Docs</title><script src="${orrery.url}kube-orrery.js"></script>
     <script>heard = []; for (const name of ['stop', 'task', 'goal', 'error', 'end']) addEventListener('orrery-' + name, (event) => heard.push(event.detail))</script>
     <body style="font-family:serif">${body}<p style="height:300px">More</p>`;
  const lesson = `<kube-orrery allow-acts caption="own">
    lesson: 1
    title: Mine
    stops:
      - { name: deploy, do: [kubectl create deployment web --image=nginx:1.27], say: One pod runs., show: [workers] }
      - { name: more, do: [kubectl scale deployment web --replicas=2], say: Two pods run. }
      - name: yours
        tasks:
          - { text: Run a pod named mine., until: { pods: mine }, solution: [kubectl run mine --image=nginx:1.27] }
    </kube-orrery>`;
  docs = await someHost('/', {
    folder: 'src/figures/gallery',
    pages: {
      '/page.html': page(
        `<pre><code class="language-orrery">${UPDATE}</code></pre><kube-orrery>\n${PROBE}</kube-orrery>`,
      ),
      '/playable.html': page(`<kube-orrery>
        manifest: ./shop.yaml
        interactive: true
        button:
          - { label: Add, run: kubectl run extra --image=nginx:1.27 }
          - { label: Wait, run: sleep 60 }
        captions: { start: All is well., node not ready: A node is silent. }
        </kube-orrery>`),
      '/lesson.html': page(lesson),
      '/file.html': page('<kube-orrery figure="probe.txt"></kube-orrery>'),
      '/wide-font.html': page(`<div style="font-family:monospace"><kube-orrery>
        run:
          - kubectl create deployment web --image=nginx:1.27
          - kubectl expose deployment web --port=80
        </kube-orrery></div>`),
      '/probe.txt': PROBE,
      '/encodings.html': page(
        '<kube-orrery figure="wide.txt"></kube-orrery><kube-orrery figure="latin.txt"></kube-orrery>',
      ),
      '/wide.txt': Buffer.from(PROBE, 'utf16le'),
      '/latin.txt': Buffer.from(`# Grüße\n${PROBE}`, 'latin1'),
      '/goal.html': page(`<kube-orrery allow-acts>
        lesson: 1
        title: Fix it
        stops:
          - name: broken
            prepare: [kubectl create deployment web --image=nginx:1.27 --replicas=0]
            goal:
              text: A pod runs.
              until: { pods: app=web, are: ready }
              seconds: 1
              hints: [{ text: Look. }, { text: Think. }, { text: Scale. }]
              solution: [kubectl scale deployment web --replicas=1]
        </kube-orrery>`),
    },
  });
});
test.afterAll(() => {
  orrery.close();
  docs.close();
});

const heard = (page: Page): Promise<{ event: string; name?: string }[]> => page.evaluate('heard');

test('a figure plays with the script alone, and reports its task', { tag: '@quick' }, async ({ page }) => {
  await page.goto(`${docs.url}page.html`);
  await page.getByRole('button', { name: BREAK_PROBE }).click(SLOW);
  await expect(page.getByRole('img', { name: PROBE_FAILED })).toBeVisible(SLOW);
  await expect.poll(async () => (await heard(page)).map(({ event }) => event), SLOW).toEqual(['task', 'end']);
  await expect(page.getByRole('switch', { name: update.switch.label })).toBeChecked();
});

test('a block follows its switch, is saved as SVG, and continues in Orrery', { tag: '@long' }, async ({
  page,
  context,
}) => {
  await page.goto(`${docs.url}page.html`);
  const figure = page.locator('kube-orrery').first();
  await figure.getByRole('switch').press('Space', SLOW);
  // The switch starts the film. This holds it at its beginning, however far it has played by then.
  await figure.getByRole('slider').fill('0');
  await button(figure, say('figure-player.next')).click(SLOW);
  await expect(figure.getByText(update.captions['request lost'])).toBeVisible(SLOW);
  const menu = page.getByRole('button', { name: say('figure-player.more') }).first();
  await menu.press('Enter');
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: say('figure-player.svg'), exact: true }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toMatch(
    pattern`>Service</text>[^]*>web</text>[^]*${update.switch.label} ${say('figure-player.off')}`,
  );
  await menu.press('Enter');
  const opening = context.waitForEvent('page');
  await page.getByRole('menuitem', { name: say('figure-player.open') }).click();
  await expect(object(await opening, 'Pod', 'web-').nth(3)).toBeVisible(SLOW);
});

test('buttons and plugs act on one cluster, which continues in Orrery', { tag: '@long' }, async ({ page, context }) => {
  await page.goto(`${docs.url}playable.html`);
  const caption = page.locator('figcaption');
  const extra = button(page, say('figures.controls.deletePod', { name: 'extra' }));
  await button(page, 'Add').click(SLOW);
  await expect(extra).toBeVisible(SLOW);
  await button(page, 'Add').click();
  await expect(caption).toContainText('already exists', SLOW);
  await button(page, say('scene.node.pullPlug', { name: 'kind-worker2' })).press('Enter');
  await button(page, 'Wait').click();
  await expect(caption).toHaveText('A node is silent.', SLOW);
  await button(page, say('figure-player.more')).click();
  const opening = context.waitForEvent('page');
  await page.locator('a[role=menuitem][href]').click();
  await expect(object(await opening, 'Pod', 'extra')).toBeVisible(SLOW);
  await button(page, say('figure-player.again')).click();
  await expect(caption).toHaveText('All is well.');
  await expect(extra).toBeHidden();
});

test('an outdated picture fades and says why, until its run is computed for the width that it has then', {
  tag: '@long',
}, async ({ page }) => {
  // The worker gets its jobs for films only when the test lets it.
  await page.addInitScript(`
    const post = Worker.prototype.postMessage;
    const released = new Promise((resolve) => { window.release = resolve; });
    Worker.prototype.postMessage = function (...all) {
      if (JSON.stringify(all[0]).includes('"film"')) released.then(() => post.apply(this, all));
      else post.apply(this, all);
    };`);
  await page.goto(`${docs.url}file.html`);
  await page.getByRole('button', { name: BREAK_PROBE }).click(SLOW);
  await expect(page.getByText(say('figure-player.simulating'))).toBeVisible(SLOW);
  await expect(page.locator('.stage')).toHaveCSS('opacity', '0.3');
  await page.setViewportSize({ width: 360, height: 700 });
  await expect(page.locator('figure.narrow')).toBeVisible();
  await page.evaluate('release()');
  await expect(page.locator('.stage')).toHaveCSS('opacity', '1', SLOW);
  await expect(page.getByText(say('figure-player.simulating'))).toBeHidden();
  await expect(page.getByRole('img', { name: PROBE_FAILED })).toHaveAttribute('viewBox', /^0 0 [34]\d\d /, SLOW);
});

test('a figure in a file beside the page is saved as PNG, GIF and video, also after a resize', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto(`${docs.url}file.html`);
  await page.getByRole('button', { name: BREAK_PROBE }).click(SLOW);
  await expect(page.getByRole('img', { name: PROBE_FAILED })).toBeVisible(SLOW);
  await page.setViewportSize({ width: 360, height: 700 });
  await expect(page.locator('figure.narrow').getByRole('img', { name: PROBE_FAILED })).toBeVisible(SLOW);
  const starts = {
    [say('figure-player.png')]: /^.PNG/,
    [say('figure-player.gif')]: /^GIF89a/,
    [say('figure-player.video')]: /ftyp|webm/,
  };
  for (const [item, start] of Object.entries(starts)) {
    await page.getByRole('button', { name: say('figure-player.more') }).click();
    const saving = page.waitForEvent('download', SLOW);
    await page.getByRole('menuitem', { name: item }).click();
    const bytes = readFileSync(await (await saving).path());
    expect(bytes.subarray(0, 64).toString('latin1')).toMatch(start);
    expect(bytes.length).toBeGreaterThan(5_000);
  }
});

test("in a site's wide font, no text of a saved PNG or SVG runs into the next", { tag: '@long' }, async ({ page }) => {
  const save = async (item: string): Promise<string> => {
    await page.getByRole('button', { name: say('figure-player.more') }).click(SLOW);
    const saving = page.waitForEvent('download', SLOW);
    await page.getByRole('menuitem', { name: item, exact: true }).click();
    const path = test.info().outputPath((await saving).suggestedFilename());
    await (await saving).saveAs(path);
    return path;
  };
  await page.goto(`${docs.url}wide-font.html`);
  await expect(page.locator('text', { hasText: 'Service' }).first()).toBeVisible(SLOW);
  const painted = await page.evaluateHandle(() => {
    const texts: PlacedText[] = [];
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y, most) {
      const width = Math.min(this.measureText(text).width, most ?? Infinity);
      const left = x - width * (this.textAlign === 'right' ? 1 : this.textAlign === 'center' ? 0.5 : 0);
      const { a: scale, e, f } = this.getTransform();
      texts.push({ text, left: left + e / scale, right: left + width + e / scale, line: y + f / scale });
      fillText.call(this, text, x, y, most);
    };
    return texts;
  });
  await save(say('figure-player.png'));
  const inPng = await painted.jsonValue();
  await page.setContent(readFileSync(await save(say('figure-player.svg')), 'utf8'));
  const inSvg = await page.locator('text').evaluateAll((texts) =>
    texts.map((one) => {
      const { left, right, bottom } = one.getBoundingClientRect();
      return { text: one.textContent, left, right, line: bottom };
    }),
  );
  for (const texts of [inPng, inSvg]) {
    expect(texts.map(({ text }) => text)).toEqual(expect.arrayContaining(['Service', 'web']));
    expect(runTogether(texts)).toEqual([]);
  }
});

interface PlacedText {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly line: number;
}

const runTogether = (texts: readonly PlacedText[]): string[] =>
  texts.flatMap((one) =>
    texts
      .filter(({ left, line }) => Math.abs(line - one.line) < 3 && left > one.left && left < one.right + 1)
      .map(({ text }) => `${one.text}|${text}`),
  );

test('an element reads a file in UTF-16 without a byte order mark, and names another encoding', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto(`${docs.url}encodings.html`);
  await expect(page.getByRole('button', { name: BREAK_PROBE })).toBeVisible(SLOW);
  await expect(
    page.getByText(like('files.encoding.badByte', { name: 'latin.txt', line: 1, looksLike: 'ü' })),
  ).toBeVisible();
});

test('the gallery shows its figures without the engine or a shift, and the playground follows the text', {
  tag: '@long',
}, async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(`${orrery.url}figures/index.html`);
  await expect(page.locator('kube-orrery').getByRole('img').nth(20)).toBeAttached();
  const shifts = `new Promise((done) => { new PerformanceObserver((list) => done(list.getEntries().length)).observe({ type: 'layout-shift', buffered: true }); setTimeout(done, 500, 0) })`;
  expect(await page.evaluate(shifts)).toBe(0);
  expect(asked.filter((url) => /player|engine/.test(url))).toEqual([]);
  const editor = page.getByRole('textbox', { name: say('gallery.figure') });
  await editor.fill('manifest: ./checkout.yaml\nshow: [nodes, podz]');
  await expect(page.locator('#verdict')).toContainText(
    pattern`${say('gallery.line', { line: 2 })} ${like('figures.part', { given: 'podz' })}`,
    SLOW,
  );
  await editor.fill('manifest: ./checkout.yaml\nshow: [nodes]');
  await expect(page.locator('#drawn').getByRole('img', { name: /kind-worker3/ })).toBeVisible(SLOW);
});

test('a recorded figure plays without the engine, which plays the same if the recording is missing', {
  tag: '@long',
}, async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  const figure = page.locator('#statefulset kube-orrery');
  const lastFrame = async () => {
    await page.goto(`${orrery.url}figures/index.html`);
    await figure.scrollIntoViewIfNeeded();
    await figure.getByRole('slider').fill('100');
    await expect(figure.getByRole('button', { name: say('figure-player.replay') })).toBeVisible(SLOW);
    return figure.locator('text, figcaption').allTextContents();
  };
  const recorded = await lastFrame();
  expect(asked.filter((url) => /engine/.test(url))).toEqual([]);
  await page.route('**/recordings/*', (route) => route.fulfill({ body: '', contentType: 'text/javascript' }));
  expect(await lastFrame()).toEqual(recorded);
  expect(asked.filter((url) => /engine/.test(url))).not.toEqual([]);
});

test('a picture is copied as a figure, which the playground accepts', { tag: '@long' }, async ({ page }) => {
  await page.goto(`${orrery.url}index.html?view=idea/replicas`);
  await page.getByRole('button', { name: say('ideas/stage.examples') }).click(SLOW);
  await page.getByRole('menuitem').first().click();
  await expect(page.locator('.react-flow').getByText(say('ideas/replicas.tryDelete'))).toBeVisible(SLOW);
  await expect(page.locator('[data-examples="ready"]')).toBeVisible(SLOW);
  await page
    .locator('.react-flow')
    .getByRole('button', { name: pattern`^${like('ideas/kit.deletePod')}` })
    .first()
    .click(SLOW);
  await expect(page.getByRole('button', { name: say('ideas/stage.showCommand') })).toBeVisible(SLOW);
  await page.getByRole('button', { name: say('ideas/stage.asFigure') }).click();
  const markdown = page.getByRole('textbox', { name: say('ideas/as-figure.markdown') });
  await expect(markdown).toHaveValue(/^```orrery\nview: idea.replicas.*kubectl delete pod.\$pod1/s, SLOW);
  const text = blocksInMarkdown(await markdown.inputValue())[0]?.text ?? '';
  await page.goto(`${orrery.url}figures/index.html`);
  await page.getByRole('textbox', { name: say('gallery.figure') }).fill(text);
  await expect(
    page
      .locator('#drawn')
      .getByRole('img', { name: like('scene.named', { kind: 'Pod', name: 'shop-', namespace: 'default' }) }),
  ).toBeVisible(SLOW);
  await expect(page.locator('#verdict')).toHaveText(say('gallery.checked'), SLOW);
});

test(
  'a lesson inside the element seeks to the end of a stop, and reports its tasks',
  { tag: '@long' },
  async ({ page }, info) => {
    await page.goto(`${docs.url}lesson.html`);
    const frame = page.frameLocator('iframe');
    await expect(frame.getByText(/worker2$/).filter({ visible: true })).toBeVisible();
    await expect(frame.getByText(FRAME_WORDS.apiserver)).toHaveCount(0);
    await page.evaluate("document.querySelector('kube-orrery').seek('more', 'end')");
    await expect(frame.getByText('Two pods run.').first()).toBeVisible(SLOW);
    await expect.poll(async () => (await heard(page)).map(({ name }) => name)).toEqual(['more']);
    await expect(button(frame, pattern`^${say('scene.apiServer.title')}`)).toHaveCount(0);
    await page.evaluate("document.querySelector('kube-orrery').seek('yours')");
    await commandLine(frame).fill('kubectl run mine --image=nginx:1.27');
    await page.keyboard.press('Enter');
    await expect.poll(() => heard(page), SLOW).toContainEqual(expect.objectContaining({ event: 'task', place: 1 }));
    await page.screenshot({ path: info.outputPath('tasks.png') });
  },
);

test('a goal is played in an embed, and reported', { tag: '@long' }, async ({ page }, info) => {
  await page.goto(`${docs.url}goal.html`);
  await page.frameLocator('iframe').getByRole('button', { name: FRAME_WORDS.play }).click();
  await expect(page.frameLocator('iframe').getByRole('progressbar', { name: 'A pod runs.' })).toBeVisible(SLOW);
  await page.evaluate("document.querySelector('kube-orrery').act('kubectl scale deployment web --replicas=1')");
  await expect.poll(() => heard(page), SLOW).toContainEqual(expect.objectContaining({ event: 'goal', stop: 'broken' }));
  await page.screenshot({ path: info.outputPath('goal.png') });
});

/** In both layouts: presses the second figure's button, and says whether its task is done and its colours are right. */
const JOURNEY = `(() => {
  const [update, probe] = [...document.querySelectorAll('kube-orrery')].map((one) => one.shadowRoot);
  if (update.querySelector('text') === null || probe.querySelector('text') === null) return false;
  window.turn ??= 0;
  const width = [704, 344][turn];
  if (width === undefined) return getComputedStyle(probe.querySelector('.done .icon')).backgroundColor === 'rgb(23, 117, 61)';
  document.body.style.width = width + 'px';
  if (probe.querySelector('figure').className !== ['wide', 'narrow'][turn]) return false;
  probe.host.scrollIntoView();
  if (!probe.querySelector('.pressed'))
    [...probe.querySelectorAll('button')].find((one) => one.textContent === ${JSON.stringify(BREAK_PROBE)}).click();
  if (probe.querySelector('.done')) turn++;
  return false;
})()`;

test('a figure works in Firefox', { tag: '@long' }, async () => {
  const executablePath = findFirefox();
  test.skip(executablePath === undefined, 'no Firefox is installed here');
  const browser = await launch({ browser: 'firefox', executablePath });
  try {
    const page = await browser.newPage();
    await page.goto(`${docs.url}page.html`);
    await expect.poll(() => page.evaluate(JOURNEY), SLOW).toBe(true);
  } finally {
    await browser.close();
  }
});

test('a figure works in WebKit', { tag: '@long' }, async () => {
  const driver = findWebKitDriver();
  test.skip(driver === undefined, 'no WebKitGTK is installed here');
  const browser = await launchWebKit(driver ?? '');
  try {
    await browser.open(`${docs.url}page.html`);
    await expect.poll(() => browser.evaluate(JOURNEY), SLOW).toBe(true);
  } finally {
    await browser.close();
  }
});
