// `npm run bench -- page-open-run`: how many times as long a link to a busy run takes to open as one to an empty run.
import { median } from './visits.mjs';

const VISITS = Number(process.env.VISITS ?? 5);
const PATIENCE_MS = 120_000;

export async function openingOfRun(page, base) {
  await import('../run/load-source.mjs');
  const { emptyRun, trafficRun } = await import('../../src/runs/saving/history-bench.ts');
  const { runToPayload } = await import('../../src/runs/file/run-file.ts');
  const { loadAllParts } = await import('../../src/engine/parts.ts');
  loadAllParts();
  const linkOf = async (run) => new URL(`index.html#run=${await runToPayload(run)}`, base).href;
  const emptyLink = await linkOf(emptyRun());
  const trafficLink = await linkOf(trafficRun());
  const renewedLink = await copiedLink(page, trafficLink);
  const pictures = [];
  const empty = [];
  const traffic = [];
  for (let visit = 0; visit < VISITS; visit++) {
    empty.push(await timeToOpen(page, emptyLink));
    pictures.push(await timeToOpen(page, renewedLink));
    traffic.push(await timeToOpen(page, trafficLink));
  }
  if (process.env.EACH) console.error({ empty, traffic });
  return {
    ratio: median(traffic) / median(empty),
    picture: median(pictures) / median(empty),
    empty: { value: median(empty), unit: 'ms' },
    traffic: { value: median(traffic), unit: 'ms' },
  };
}

/** The link that the page itself makes of that run, which has a picture. */
async function copiedLink(page, link) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(link);
  await page
    .getByRole('status')
    .getByText(/^Loaded/)
    .waitFor({ state: 'attached', timeout: PATIENCE_MS });
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('menuitem', { name: /^Copy a link/ }).click();
  await page.getByText(/on the clipboard/).waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto('about:blank');
  return copied;
}

/** In a fresh profile, from the start of the navigation until the run, or its link's picture, is on the screen. */
async function timeToOpen(page, link) {
  const visitor = await page.context().browser().newPage({ viewport: page.viewportSize(), serviceWorkers: 'block' });
  await visitor.addInitScript(watchOpening);
  await visitor.goto(link, { waitUntil: 'commit' });
  const opened = await visitor.waitForFunction(() => globalThis.opened, null, { polling: 500, timeout: PATIENCE_MS });
  const { at, report } = await opened.jsonValue();
  await visitor.close();
  if (report.error !== undefined || report.differsAt !== undefined)
    throw new Error(`The run did not open as it was saved: ${JSON.stringify(report)}`);
  return at;
}

/** Runs in the page. It notes when the diagram is first painted after the engine has loaded the run. */
function watchOpening() {
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const look = () => {
    if (document.querySelector('[data-link-picture] svg') === null) return requestAnimationFrame(look);
    setTimeout(() => {
      globalThis.opened = { at: performance.now(), report: {} };
    });
  };
  look();
  const hear = async ({ data }) => {
    if (data.type !== 'loaded') return;
    do await painted();
    while (data.error === undefined && document.querySelector('[data-part]') === null);
    globalThis.opened ??= { at: performance.now(), report: data };
  };
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message) {
    if (message.type === 'load') this.addEventListener('message', hear);
    postMessage.call(this, message);
  };
}
