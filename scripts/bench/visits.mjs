// The figures of scripts/bench/page.mjs that are about arriving on a page: how long a visitor waits, and what it costs.
import { readFileSync } from 'node:fs';
import { slowLine } from './slow-line.mjs';

/** How much slower than this one the processor of a visitor is. */
export const SLOWER = 4;

export const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** A port that leads to the server at 1.6 Mbit/s. */
export const lineTo = (server) => slowLine(server.address().port, { bitsPerSecond: 1_600_000, roundTripMs: 150 });

/**
 * Runs in the page, which watches itself because each question from outside would be work for it. It pulls a plug as soon
 * as it can, and logs when the dead node and the narrator's answer have been painted.
 */
export function pullPlug() {
  let isPulled = false;
  const look = () => {
    const plug = document.querySelector('main button[title]');
    if (!isPulled && plug) {
      isPulled = true;
      setTimeout(() => plug.click());
    }
    const isTold = document.body?.textContent.includes('is dead, and requests still go to it');
    if (isTold && document.querySelector('main button[title^="Plug "]'))
      setTimeout(() => console.log(`told ${performance.now()}`));
    else requestAnimationFrame(look);
  };
  look();
}

/** A page in a fresh profile. Only its own thread is slowed down: a browser slows no worker. */
async function newVisitor(page) {
  const context = await page.context().browser().newContext({ viewport: page.viewportSize() });
  const visitor = await context.newPage();
  await (await context.newCDPSession(visitor)).send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  return visitor;
}

/**
 * How long a first visitor with a slow line and a slow processor waits for the first step: from opening the page, over
 * pulling a plug as soon as that can be done, until its result is on the screen. The median of five visits.
 */
export async function firstStep(page, server) {
  const line = await lineTo(server);
  const times = [];
  for (let visit = 0; visit < 5; visit++) {
    const visitor = await newVisitor(page);
    await visitor.addInitScript(pullPlug);
    const told = visitor.waitForEvent('console', { predicate: (line) => /^told /.test(line.text()), timeout: 120_000 });
    await visitor.goto(`http://127.0.0.1:${line.address().port}/index.html`, { waitUntil: 'commit' });
    times.push(Number((await told).text().slice('told '.length)));
    await visitor.context().close();
  }
  line.close();
  if (process.env.EACH) console.error(times);
  return median(times);
}

/** A chapter, a path, a hands-on lesson and a troubleshooting exercise. */
const LESSONS = ['scheduler', 'apply', 'first-pod', 'no-pods'];

/** The longest wait from pressing Start until the first stop is on the screen, after a few seconds on the lesson's cover. */
export async function lessonOpening(page, base) {
  const times = [];
  for (const lesson of process.env.LESSONS?.split(' ') ?? LESSONS) {
    const visitor = await newVisitor(page);
    await visitor.addInitScript(() => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (message) {
        if (message.type === 'query' && (message.query.name ?? message.query.call) === 'enter')
          this.addEventListener('message', ({ data }) => {
            globalThis.hasEntered ||= data.type === 'answer' && data.id === message.id;
          });
        postMessage.call(this, message);
      };
    });
    await visitor.goto(new URL(`learn/${lesson}.html`, base).href);
    await visitor.waitForTimeout(1_000);
    await visitor.mouse.move(20, 200);
    await visitor.waitForTimeout(Number(process.env.COVER_MS ?? 6_000));
    const open = async () => {
      const began = performance.now();
      document.querySelector('a[href="#1"]').click();
      // A diagram arrives in portions, so it is complete when it has not grown for a while.
      let drawn = { count: 0, at: Number.POSITIVE_INFINITY };
      while (performance.now() < drawn.at + 700) {
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        const count = document.querySelectorAll('.react-flow__node, .react-flow__edge').length;
        if (globalThis.hasEntered && count > drawn.count) drawn = { count, at: performance.now() };
      }
      return drawn.at - began;
    };
    times.push(await visitor.evaluate(open));
    await visitor.context().close();
  }
  if (process.env.EACH) console.error(times);
  return Math.max(...times);
}

/**
 * MB of the renderer (PSS, on Linux) of a page with twenty of the gallery's recorded or live figures, which are repeated
 * if it has fewer. Three recorded or six live ones are played in turn, and the highest reading counts. Close
 * any other Chromium first, because PSS divides shared code among its processes.
 */
export async function memoryOfGallery(page, base, areLive = false) {
  const address = new URL('figures/index.html', base).href;
  const whole = await (await fetch(address)).text();
  const all = whole.match(/<kube-orrery.*<\/kube-orrery>/g).filter((one) => one.includes('isPlayable') === areLive);
  if (all.length === 0) throw new Error('The gallery has no such figure. Build it whole, with `npm run build`.');
  const figures = Array.from({ length: 20 }, (_, i) => all[i % all.length]);
  const head = '<!doctype html><script defer src="../kube-orrery.js"></script>';
  const body = `${head}<body style="width:720px">${figures.join('')}`;
  await page.route(address, (route) => route.fulfill({ body, contentType: 'text/html; charset=utf-8' }));
  await page.goto(address);
  const readings = [];
  for (let turn = 0; turn < (areLive ? 6 : 3); turn++) {
    const figure = page.locator('kube-orrery').nth(3 * turn);
    await figure.scrollIntoViewIfNeeded();
    await (areLive ? figure.locator('.panel button') : figure.locator('button.main')).first().click();
    await figure.getByRole('button', { name: 'Pause' }).waitFor({ timeout: 120_000 });
    await page.waitForTimeout(9_000);
    readings.push(await memoryOfRenderer(page));
  }
  if (process.env.EACH) console.error(readings);
  return Math.max(...readings);
}

async function memoryOfRenderer(page) {
  const session = await page.context().browser().newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const kB = ({ id }) => Number(/^Pss:\s*(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, 'utf8'))[1]);
  return Math.max(...processInfo.filter(({ type }) => type === 'renderer').map(kB)) / 1024;
}
