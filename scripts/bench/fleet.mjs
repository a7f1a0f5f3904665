// The page with 1,000 nodes and 20,000 pods: `npm run bench -- page-frames-fleet`. `FLEET=200x4000` tries another size.
import { readFileSync } from 'node:fs';

const [NODES, PODS] = (process.env.FLEET ?? '1000x20000').split('x');
const PATIENCE_MS = 1_200_000;
const WATCHED_MS = 10_000;
const FRAME_MS = 1000 / 60;

/**
 * Makes the cluster, and then measures the time between frames while the pointer is on another tile at every frame:
 * first during a rollout of the largest app, and then while a zone is without power as well. At the end it goes back
 * to the middle of the run. Times are wall times.
 */
export async function framesOfFleet(page, base) {
  page.setDefaultTimeout(PATIENCE_MS);
  const zone = page.getByRole('listbox', { name: /^Nodes of zone-a/ });
  const making = await seconds(async () => {
    await page.goto(new URL(`index.html?seed=1&workers=${NODES}&zones=3&pods=${PODS}&speed=10`, base).href);
    await zone.waitFor();
  });
  const made = await usageOfRenderers(page);
  await page.locator('[data-part^="Deployment/"][data-part$="/web"]').first().press('Enter');
  await page.getByRole('button', { name: /^New version/ }).click();
  await page.locator('[data-command="done"]').waitFor();
  const rollout = await watch(zone);
  await page.getByRole('button', { name: 'Cut the power of zone-b' }).click();
  await page
    .getByText(/ tainted/)
    .first()
    .waitFor();
  const outage = await watch(zone);
  await page.getByRole('button', { name: /^Pause/ }).click();
  const timeline = page.getByRole('slider').first();
  const seek = await seconds(async () => {
    await timeline.click();
    await page.getByRole('button', { name: 'Cut the power of zone-b' }).waitFor();
  });
  return {
    rollout: rollout.p95,
    'rollout-drawn': { value: rollout.drawn, unit: '% of 60 frames a second' },
    outage: outage.p95,
    'outage-drawn': { value: outage.drawn, unit: '% of 60 frames a second' },
    making: { value: making, unit: 's' },
    'making-cpu': { value: made.cpu, unit: 'CPU s' },
    'memory-made': { value: made.megabytes, unit: 'MB' },
    seek: { value: seek, unit: 's' },
    'memory-end': { value: (await usageOfRenderers(page)).megabytes, unit: 'MB' },
  };
}

async function seconds(act) {
  const from = performance.now();
  await act();
  return (performance.now() - from) / 1000;
}

/** The worker is a thread of the page's renderer. The memory is the resident set, as Linux reports it. */
async function usageOfRenderers(page) {
  const session = await page.context().browser().newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const { id, cpuTime } = processInfo
    .filter(({ type }) => type === 'renderer')
    .sort((a, b) => b.cpuTime - a.cpuTime)[0];
  return {
    cpu: cpuTime,
    megabytes: Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]) / 1024,
  };
}

/** The 95th percentile of the time between two frames, in ms, and the percentage of the screen's frames that were drawn. */
async function watch(zone) {
  const gaps = (await zone.evaluate(sweep, WATCHED_MS)).sort((a, b) => a - b);
  const drawn = (100 * gaps.length * FRAME_MS) / gaps.reduce((sum, gap) => sum + gap);
  return { p95: gaps[Math.floor(gaps.length * 0.95)], drawn };
}

/** Runs in the page. */
function sweep(grid, ms) {
  const { left, top, width, height } = grid.getBoundingClientRect();
  const end = performance.now() + ms;
  const times = [];
  return new Promise((resolve) => {
    const frame = (now) => {
      const count = times.push(now);
      const at = { clientX: left + ((count * 37) % width), clientY: top + ((count * 23) % (height / 2)) };
      grid.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, ...at }));
      if (now < end) requestAnimationFrame(frame);
      else resolve(times.slice(1).map((time, i) => time - times[i]));
    };
    requestAnimationFrame(frame);
  });
}
