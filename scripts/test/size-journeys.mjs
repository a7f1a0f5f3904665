// What a reader does in each journey of scripts/test/sizes.mjs. A journey calls `reached` with a name wherever all that has
// been fetched so far is to be counted. It does so only where the page waits for the reader, or the story is over,
// because what a running story has fetched depends on the speed of the machine.
import { readFileSync } from 'node:fs';
import { webApp } from '../run/web-app.mjs';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const words = (name) => JSON.parse(read(`src/languages/en/${name}.json`));
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** An author's page, whose body gets a class for each event of its `<kube-orrery>`. */
const authorsPage = (element) => `<!doctype html><meta charset="utf-8"><title>Docs</title>
<script>for (const type of ['ready', 'beat', 'end']) addEventListener('orrery-' + type, () => document.body.classList.add(type))</script>
<script defer src="kube-orrery.js"></script><main style="width:760px">${element}</main>`;

const untilEvent = (page, type) => page.locator(`body.${type}`).waitFor();

const command = (page, name, ...values) =>
  page.locator('kube-orrery').evaluate((element, [method, given]) => element[method](...given), [name, values]);

async function type(page, command) {
  const line = page.getByLabel(words('terminal').input);
  await line.fill(command);
  await line.press('Enter');
}

async function firstVisit({ page, reached }) {
  const visit = words('visit');
  await page.goto('index.html');
  await button(page, words('ideas/kit')['pullPlug(node)'].replace('{node}', 'kind-worker2')).click();
  await button(page, visit.guesses.minute).click();
  // Only the engine can tell how the story goes on.
  await button(page, visit.how).click();
  await page.locator('[data-outlined]').first().waitFor();
  await reached('first visit');
}

async function lesson({ page, reached }) {
  await page.goto('learn/first-pod.html#1');
  await type(page, 'kubectl run shop --image=orrery/shop:1.0');
  await page
    .getByText(/^ +say: ([^.!]+)/m.exec(read('src/lessons/course/basics/first-pod.yaml'))[1])
    .first()
    .waitFor();
  await reached('lesson');
}

async function freePlay({ page, reached }) {
  await playFreely(page);
  await reached('free play');
}

async function playFreely(page) {
  const freePlay = words('free-play');
  await page.goto('index.html?seed=1');
  await button(page, freePlay.deploy).click();
  await button(page, words('story-controls').howItHappened).waitFor();
  await page.getByRole('button', { name: /^Service web, .*3 of 3/ }).waitFor();
  await type(page, 'kubectl get deployments -o name');
  await page.getByRole('log').filter({ hasText: 'deployment.apps/web' }).waitFor({ state: 'attached' });
}

async function embed({ page, open, reached }) {
  await open(authorsPage('<kube-orrery scenario="node-death"></kube-orrery>'));
  await untilEvent(page, 'ready');
  await reached('embed before Play');
  await command(page, 'play');
  await untilEvent(page, 'beat');
  await command(page, 'seek', 1, 'end');
  await untilEvent(page, 'end');
  await reached('embed played');
}

async function figure({ page, open, reached }) {
  const gallery = read('dist/figures/index.html');
  await open(authorsPage(/id="rolling-updates".*?(<kube-orrery.*?<\/kube-orrery>)/s.exec(gallery)[1]));
  await untilEvent(page, 'ready');
  await reached('figure before Play');
  await playToEnd(page);
  await reached('figure played');
}

export const LIVE_FIGURE = `manifest: |
${webApp('{ name: web, image: nginx }').replace(/^/gm, '  ')}
traffic: web
interactive: true
button: { label: Scale, run: kubectl scale deployment web --replicas=5 }`;

/** No build has recorded it, so the reader's browser runs the engine. */
async function liveFigure({ page, open, reached }) {
  await open(authorsPage(`<pre class="orrery">${LIVE_FIGURE}</pre>`));
  await untilEvent(page, 'ready');
  await button(page, 'Scale').click();
  await page
    .getByRole('figure')
    .getByText(/\d of 5/)
    .first()
    .waitFor();
  const plug = button(page, words('scene').node['pullPlug(name)'].replace('{name}', 'kind-worker2'));
  await plug.click();
  await plug.waitFor({ state: 'hidden' });
  await reached('live figure');
}

async function lab({ page, open, reached }) {
  await open('<!doctype html><title>Lab</title><script defer src="lab.js"></script><pre>kubectl get nodes</pre>');
  await page.getByRole('button', { name: 'Run' }).waitFor();
  await reached('lab before the first click');
}

/** The other journeys block service workers. */
async function firstMinute({ page, reached }) {
  await playFreely(page);
  // A mocked clock would also hide from the page how near its server is, and it would fetch less.
  await page.waitForFunction(() => performance.now() > 60_000, null, { polling: 1_000 });
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  await reached('first minute of free play');
  await page.keyboard.press('Escape');
  await button(page, words('site').product).click();
  await page.getByRole('menuitem', { name: words('site').keepOffline }).click();
  await page.getByText(words('offline').ready).waitFor();
  await reached('offline copy');
}

async function playToEnd(page) {
  await command(page, 'play');
  await command(page, 'seek', 'end');
  await untilEvent(page, 'end');
}

export const JOURNEYS = [
  // It takes longest, and the others are made meanwhile.
  { walk: firstMinute, hasServiceWorker: true },
  { walk: firstVisit },
  { walk: lesson },
  { walk: freePlay },
  { walk: embed },
  { walk: figure, needsManual: true },
  { walk: liveFigure },
  { walk: lab },
];
