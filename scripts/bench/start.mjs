// The figures that compare this build with another one, whose dist/ folder the variable AGAINST names:
// `AGAINST=../older/dist npm run bench -- page-start page-cpu-traffic`. The two builds take turns.
import { serve } from '../../bin/serve.mjs';
import { median } from './visits.mjs';

const VISITS = Number(process.env.VISITS ?? 5);
const PATIENCE_MS = 60_000;
const SETTLING_MS = 20_000;
const WATCHED_MS = 10_000;

/** `box` is a part of the page's picture. An embed has a still picture from the start, and a lesson's still counts. */
const PAGES = {
  'free-play': { address: 'index.html?shop', box: '[data-part^="Pod/default/shop"]', setUpMs: 43_000 },
  lesson: { address: 'learn/first-pod.html#1', box: '[data-still] g, .react-flow [data-part]' },
  embed: { address: 'embed.html?autoplay=1' },
};

/** How long each page takes to show its picture, and until its cluster has been set up and takes commands. */
export const timesOfStart = (browser, base) =>
  sideBySide(base, 'ms', async (home) => {
    const times = {};
    for (const [name, page] of Object.entries(PAGES)) {
      const visitor = await newVisitor(browser);
      await visitor.addInitScript(watchStart, page);
      const told = visitor.waitForEvent('console', {
        predicate: (line) => line.text()[0] === '{',
        timeout: PATIENCE_MS,
      });
      await visitor.goto(home + page.address, { waitUntil: 'commit' });
      for (const [what, ms] of Object.entries(JSON.parse((await told).text()))) times[`${name}-${what}`] = ms;
      await visitor.close();
    }
    return times;
  });

/** The whole browser's share of a core while the shop has customers. */
export const usageWithTraffic = (browser, base) =>
  sideBySide(base, '% of a core', async (home) => {
    const visitor = await newVisitor(browser);
    await visitor.goto(home + PAGES['free-play'].address);
    await visitor.waitForTimeout(SETTLING_MS);
    const playing = await usageOf(visitor, WATCHED_MS);
    await visitor.close();
    return { playing };
  });

/** How much of a processor core the whole browser uses in the time that follows, in percent. */
export async function usageOf(page, ms) {
  const session = await page.context().browser().newBrowserCDPSession();
  const used = async () => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  const before = await used();
  await page.waitForTimeout(ms);
  return (((await used()) - before) * 100_000) / ms;
}

/** Its cache is empty. */
const newVisitor = (browser) => browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });

/** The medians of both builds, and their ratio. */
async function sideBySide(base, unit, measure) {
  if (!process.env.AGAINST) throw new Error('Set AGAINST to the dist/ folder of the build to compare with.');
  const other = await serve(process.env.AGAINST);
  const builds = [base, `http://127.0.0.1:${other.address().port}/`].map((home) => ({ home, visits: [] }));
  for (let visit = 0; visit < VISITS; visit++) for (const { home, visits } of builds) visits.push(await measure(home));
  other.close();
  const figures = {};
  for (const name of Object.keys(builds[0].visits[0])) {
    const [now, before] = builds.map(({ visits }) => median(visits.map((visit) => visit[name])));
    figures[name] = now / before;
    figures[`${name}-now`] = { value: now, unit };
    figures[`${name}-before`] = { value: before, unit };
  }
  return figures;
}

/** Runs in the page, and logs the times. A lesson's cluster works once the engine has entered the first stop. */
function watchStart({ box, setUpMs }) {
  const times = {};
  const note = (what) => {
    if (what in times) return;
    times[what] = performance.now();
    if ('cluster' in times && (box === undefined || 'picture' in times)) console.log(JSON.stringify(times));
  };
  const look = () => {
    if (document.querySelector(box)?.checkVisibility({ visibilityProperty: true })) setTimeout(() => note('picture'));
    else requestAnimationFrame(look);
  };
  if (box !== undefined) look();
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message) {
    const isEntry = message.query?.name === 'enter' || message.query?.call === 'enter';
    if (isEntry || (setUpMs !== undefined && message.type === 'create'))
      this.addEventListener('message', ({ data }) => {
        if (isEntry ? data.type === 'answer' && data.id === message.id : data.frame?.now >= setUpMs) note('cluster');
      });
    postMessage.call(this, message);
  };
}
