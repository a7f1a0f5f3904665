// `npm run bench -- page-reopen`: how long a reload takes after a long session of free play, and with an empty cluster.
import { ACTION_EVERY_MS, ACTIONS, actionOf } from './long-session.mjs';
import { median } from './visits.mjs';

const VISITS = 3;
const PATIENCE_MS = 180_000;
/** The page has stored a snapshot of the run's end by then. */
const SAVING_MS = 25_000;

export async function reopening(page, base) {
  page.setDefaultTimeout(PATIENCE_MS);
  const browser = await page.context().browser().newBrowserCDPSession();
  await page.addInitScript(watchPage);
  await page.goto(new URL('index.html?seed=1&paused', base).href);
  const empty = await reloads(page, browser, '$');
  await page.goto(new URL('index.html?seed=1&shop&view=map', base).href);
  await untilOpen(page, '$');
  for (let done = 1; done <= ACTIONS; done++) {
    await page.evaluate(ask, [actionOf(done), { type: 'advance', ms: ACTION_EVERY_MS }]);
  }
  await page.evaluate(ask, [{ type: 'play' }]);
  await page.waitForTimeout(SAVING_MS);
  await page.evaluate(ask, [{ type: 'pause' }]);
  const heap = await heapOfWorker(browser);
  const long = await reloads(page, browser, 'deleted');
  return {
    long: long.ms,
    empty: { value: empty.ms, unit: 'ms' },
    'long-cpu': { value: long.cpuMs, unit: 'CPU ms' },
    'empty-cpu': { value: empty.cpuMs, unit: 'CPU ms' },
    heap: { value: heap / 1e6, unit: 'MB' },
  };
}

/** The medians of the real time, and of the processor time of the whole browser. */
async function reloads(page, browser, output) {
  const cpuMs = async () =>
    (await browser.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, one) => sum + one.cpuTime * 1000, 0);
  await untilOpen(page, output);
  const times = [];
  for (let visit = 0; visit < VISITS; visit++) {
    const before = await cpuMs();
    await page.reload();
    const ms = await untilOpen(page, output);
    times.push({ ms, cpuMs: (await cpuMs()) - before });
  }
  return { ms: median(times.map((one) => one.ms)), cpuMs: median(times.map((one) => one.cpuMs)) };
}

/** A run is open once the map has its nodes and the terminal its output. Resolves to the page's time. */
async function untilOpen(page, output) {
  const isOpen = (text) =>
    document.querySelector('[aria-label^="Node "]') &&
    document.querySelector('.xterm-rows')?.textContent.includes(text) &&
    performance.now();
  return (await page.waitForFunction(isOpen, output, { polling: 50 })).jsonValue();
}

async function heapOfWorker(browser) {
  const { targetInfos } = await browser.send('Target.getTargets');
  const { targetId } = targetInfos.find(({ type, url }) => type === 'worker' && url.includes('engine.worker'));
  const { sessionId } = await browser.send('Target.attachToTarget', { targetId, flatten: false });
  let lastId = 0;
  const call = async (method) => {
    const id = ++lastId;
    const answer = new Promise((resolve) =>
      browser.on('Target.receivedMessageFromTarget', ({ message }) => {
        const said = JSON.parse(message);
        if (said.id === id) resolve(said);
      }),
    );
    await browser.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method }) });
    const { result, error } = await answer;
    if (error) throw new Error(`${method}: ${error.message}`);
    return result;
  };
  await call('HeapProfiler.collectGarbage');
  const { usedSize } = await call('Runtime.getHeapUsage');
  await browser.send('Target.detachFromTarget', { sessionId });
  return usedSize;
}

/** Runs in the page. */
function watchPage() {
  localStorage['orrery.welcomed'] = 'yes';
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message) {
    globalThis.engine ??= this;
    postMessage.call(this, message);
  };
}

/** Runs in the page. A query waits for the messages before it, so its answer says when they are done. */
function ask(messages) {
  const { engine } = globalThis;
  const OWN_QUERY = 0;
  return new Promise((resolve) => {
    const hear = ({ data }) => {
      if (data.type !== 'answer' || data.id !== OWN_QUERY) return;
      engine.removeEventListener('message', hear);
      resolve();
    };
    engine.addEventListener('message', hear);
    for (const message of messages) engine.postMessage(message);
    engine.postMessage({ type: 'query', id: OWN_QUERY, query: { ask: 'message', id: 0 } });
  });
}
