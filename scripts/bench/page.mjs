// How smooth and how thrifty the page of the build in dist/ is, in a real Chromium: `npm run bench -- page-frames-1x` and
// so on, or by itself: `node scripts/bench/page.mjs <name>` prints the figure. Frames and the first act are measured in
// real time, and a busy machine would skip frames of the stories with requests, so these need an otherwise quiet one. All
// else is processor time, which a busy machine does not lengthen.
import { readFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { serve } from '../../bin/serve.mjs';
import { launchOptions } from '../run/browser.mjs';
import { timeOfBlame, timesOfCause } from './cause.mjs';
import { timesOfClicks } from './clicks.mjs';
import { framesOfFleet } from './fleet.mjs';
import { framesOfPictures, frameTime } from './frames.mjs';
import { nextPageOfLab } from './lab.mjs';
import { framesOfMap } from './map.mjs';
import { openingOfRun } from './opening.mjs';
import { OVERLOADED_VIEWS, openOverloaded } from './overload.mjs';
import { timeOfOwnChange } from './own-change.mjs';
import { reopening } from './reopen.mjs';
import { costOfRequests } from './requests.mjs';
import { timesOfStart, usageOf, usageWithTraffic } from './start.mjs';
import { firstStep, lessonOpening, lineTo, median, memoryOfGallery, pullPlug, SLOWER } from './visits.mjs';

/** 10 nodes; 100 pods for the frames, 1,000 for the tasks. */
const FIGURES = {
  'page-first-act': (page) => firstStep(page, server),
  'page-start': () => timesOfStart(browser, base),
  'page-cpu-traffic': () => usageWithTraffic(browser, base),
  'page-lesson': (page) => lessonOpening(page, base),
  'page-open-run': (page) => openingOfRun(page, base),
  'page-lab-next': (page) => nextPageOfLab(page, base),
  'page-reopen': async () => reopening(await pageOnline(), base),
  'page-click': async () => (await timesOfClicks(await pageOnline(), base)).acknowledged,
  'page-click-story': async () => (await timesOfClicks(await pageOnline(), base)).story,
  'page-own-change': async () => timeOfOwnChange(await pageOnline(), base),
  'page-cause': async () => (await timesOfCause(await pageOnline(), base)).cause,
  'page-forecast-task': async () => (await timesOfCause(await pageOnline(), base)).task,
  'page-blame-shop': async () => timeOfBlame(await pageOnline(), base, 'shop'),
  'page-blame-boutique': async () => timeOfBlame(await pageOnline(), base, 'boutique'),
  'page-load-task': taskOfLoading,
  'gallery-memory': (page) => memoryOfGallery(page, base),
  'gallery-memory-live': (page) => memoryOfGallery(page, base, true),
  'page-frames-1x': (page) => framesWhile(page, 'speed=1', 100),
  'page-frames-story': (page) => framesWhile(page, '', 100),
  'page-frames-fleet': (page) => framesOfFleet(page, base),
  'page-frames-map': (page) => framesOfMap(page, base),
  'page-frames-pictures': (page) => framesOfPictures(page, base),
  'page-longest-task': taskOfManyPods,
  'page-story-task': taskOfFirstStory,
  'page-overload-task': tasksOfOverload,
  'page-cpu-requests': () => costOfRequests(pageInOwnBrowser, base, 'page'),
  'page-cpu-requests-all': () => costOfRequests(pageInOwnBrowser, base, 'all'),
  'embeds-20': memoryOfEmbeds,
  'page-cpu-rest': (page) => usage(page, '?seed=1'),
  'page-cpu-paused': (page) => usage(page, '?shop&paused&view=machines'),
  'page-cpu-1x': (page) => usage(page, '?seed=1&speed=1'),
};
/** Until a page that was opened has done all that opening it brings. */
const OPENING_MS = 10_000;
/** Real time that is watched: all 100 pods are up by then at 1×. */
const WATCHED_MS = 12_000;
const PATIENCE_MS = 120_000;
const VIEWPORT = { width: 1600, height: 1000 };

const measure = FIGURES[process.argv[2] ?? ''];
if (measure === undefined) {
  console.error(`Which figure? ${Object.keys(FIGURES).join(', ')}`);
  process.exit(2);
}
const server = await serve('dist');
const base = `http://127.0.0.1:${server.address().port}/`;
const options = launchOptions();
// With a debugger attached, as Playwright is, V8 would parse all of React again for the stack of one Error that it makes.
const launch = () =>
  chromium.launch({ ...options, args: [...options.args, '--js-flags=--no-enable-lazy-source-positions'] });
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: VIEWPORT });
  process.stdout.write(JSON.stringify(await measure(page)));
} finally {
  await browser.close();
  server.close();
}

/** A page that does not keep the files for offline use. */
function pageOnline() {
  return browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
}

/** All that its browser does is for this page, which does not keep the files for offline use. */
async function pageInOwnBrowser() {
  return (await launch()).newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
}

/** The page with a manifest in the editor, not applied yet; `apply` applies it. */
async function openWith(page, query, replicas) {
  await page.goto(new URL(`index.html?seed=1&workers=10&${query}`, base).href);
  await page.getByRole('button', { name: /^API server, running/ }).waitFor();
  await page.keyboard.press('y');
  const editor = page.getByRole('textbox', { name: 'Manifest' });
  await editor.fill(
    JSON.stringify({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: {
        replicas,
        selector: { matchLabels: { app: 'web' } },
        template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } },
      },
    }),
  );
  // Until then the browser is busy keeping all files for offline use.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  return { apply: () => editor.press('Control+Enter') };
}

/** The 95th percentile of the time between two frames, in ms. */
async function framesWhile(page, query, replicas) {
  const { apply } = await openWith(page, query, replicas);
  await apply();
  return frameTime(page, WATCHED_MS);
}

/** While 1,000 pods start as fast as they can, for a visitor with a slow processor. */
async function taskOfManyPods(page) {
  const { apply } = await openWith(page, 'speed=1', 1000);
  const longest = await longestTask(page, async () => {
    await apply();
    await page.evaluate(() => document.activeElement?.blur());
    await page.keyboard.press('End');
    await shown(page, /1,000 of 1,000 ready/);
  });
  return longest * SLOWER;
}

/**
 * While a reader with a slow processor is told the story of the web app. The processor is not slowed down for it: what
 * a browser does to that end is processor time too, and of a busy machine's not the right share.
 */
async function taskOfFirstStory(page) {
  await page.goto(new URL('index.html?seed=1', base).href);
  const deploy = page.getByRole('button', { name: 'Deploy a web app' });
  await deploy.waitFor();
  await page.waitForTimeout(OPENING_MS);
  // The first question sets Playwright up in the page, which is a long task of its own.
  await shown(page, /Deploy a web app/);
  const longest = await longestTask(page, async () => {
    await page.evaluate(() =>
      [...document.querySelectorAll('button')].find((button) => /^Deploy /.test(button.textContent)).click(),
    );
    // The lower bar suggests this once the story is over.
    await shown(page, /Pull the plug of worker/);
  });
  return longest * SLOWER;
}

/** In each view, the longest task of the page's thread and of the engine's worker, which hears commands between its tasks. */
async function tasksOfOverload() {
  const figures = {};
  for (const view of OVERLOADED_VIEWS) {
    const page = await pageOnline();
    await openOverloaded(page, base, view);
    const { events, tasks } = await traceTasks(page, () => page.waitForTimeout(WATCHED_MS));
    const workers = events.filter(({ name, args }) => name === 'thread_name' && /Worker thread/.test(args.name));
    const ofWorker = events.filter(
      (event) => isTask(event) && workers.some((one) => threadOf(one) === threadOf(event)),
    );
    const longest = (some) => some.reduce((most, { tdur }) => Math.max(most, tdur), 0) / 1000;
    const busy = tasks.reduce((sum, { tdur }) => sum + tdur, 0) / 10 / WATCHED_MS;
    figures[view] = longest(tasks);
    figures[`${view}-busy`] = { value: busy, unit: "% of the page's thread" };
    figures[`${view}-worker`] = { value: longest(ofWorker), unit: 'CPU ms' };
    await page.close();
  }
  return figures;
}

/** From opening the page on a slow line, through the first step, until the engine has taken over. The median of three visits. */
async function taskOfLoading(page) {
  const line = await lineTo(server);
  const longest = [];
  for (let visit = 0; visit < 3; visit++) {
    const visitor = await browser.newPage({ viewport: page.viewportSize() });
    await visitor.addInitScript(pullPlug);
    longest.push(
      await longestTask(visitor, async () => {
        await visitor.goto(`http://127.0.0.1:${line.address().port}/index.html`, { waitUntil: 'commit' });
        await visitor.waitForTimeout(OPENING_MS);
      }),
    );
    await visitor.close();
  }
  line.close();
  if (process.env.EACH) console.error(longest.map((ms) => ms * SLOWER));
  return median(longest) * SLOWER;
}

/** Waits for a text, or for the spoken name of a box of the diagram. Seldom asked: the page would be busy with the question, and that is what is measured. */
async function shown(page, text) {
  const end = performance.now() + PATIENCE_MS;
  const read = () =>
    [document.body.textContent, ...[...document.querySelectorAll('[data-part]')].map((box) => box.ariaLabel)].join(
      '\n',
    );
  while (!text.test(await page.evaluate(read))) {
    if (performance.now() > end) throw new Error(`${text} was never shown`);
    await page.waitForTimeout(1_000);
  }
}

/** How much of a processor core the whole browser uses for a page to which nothing is done, in percent. */
async function usage(page, query) {
  await page.goto(new URL(`index.html${query}`, base).href);
  await page.getByRole('button', { name: /^API server, running/ }).waitFor();
  // Until then the browser is busy keeping all files for offline use.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  await page.waitForTimeout(OPENING_MS);
  return usageOf(page, WATCHED_MS);
}

/** MB that twenty embeds add to a page when three were played in turn: private memory of the browser's renderers, on Linux. */
async function memoryOfEmbeds(page) {
  const session = await page.context().browser().newBrowserCDPSession();
  const used = async () => {
    await page.waitForTimeout(OPENING_MS);
    await page.requestGC();
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    const kB = ({ id }) => Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]);
    return processInfo.filter(({ type }) => type === 'renderer').reduce((sum, one) => sum + kB(one), 0) / 1024;
  };
  await page.goto(new URL('kube-orrery.js', base).href);
  const before = await used();
  await page.setContent(
    '<iframe sandbox="allow-scripts" width="760" height="560" src="embed.html"></iframe>'.repeat(20),
  );
  for (const frame of page.frames().slice(1, 4)) {
    await frame.getByRole('button', { name: 'Play' }).click();
    await shown(frame, /The ReplicaSet controller/);
  }
  return (await used()) - before;
}

/** Processor ms of the longest task of the main thread while something is done. */
async function longestTask(page, act) {
  const { tasks } = await traceTasks(page, act);
  return Math.max(...tasks.map(({ tdur }) => tdur)) / 1000;
}

/** The browser's trace of that time, and the tasks of the main thread in it. */
async function traceTasks(page, act) {
  const session = await page.context().newCDPSession(page);
  const events = [];
  session.on('Tracing.dataCollected', ({ value }) => events.push(...value));
  const complete = new Promise((resolve) => session.on('Tracing.tracingComplete', resolve));
  const traceConfig = { includedCategories: ['toplevel', 'devtools.timeline', '__metadata'] };
  await session.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig });
  await act();
  await session.send('Tracing.end');
  await complete;
  const tasks = events.filter(isTask);
  const main = mainThread(events);
  return { events, tasks: tasks.filter((event) => threadOf(event) === main) };
}

function isTask({ ph, name, tdur }) {
  return ph === 'X' && tdur !== undefined && name.endsWith('RunTask');
}

function threadOf({ pid, tid }) {
  return `${pid}/${tid}`;
}

/** The main thread of the process that draws the page: the one whose scripts handle most. */
function mainThread(events) {
  const named = events.filter(({ name, args }) => name === 'thread_name' && args.name === 'CrRendererMain');
  const calls = (thread) =>
    events.filter((event) => event.name === 'FunctionCall' && threadOf(event) === thread).length;
  return named.map(threadOf).sort((a, b) => calls(b) - calls(a))[0];
}
