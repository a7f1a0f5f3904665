// The frames of the page with 1,000 nodes and 20,000 pods: `npm run bench -- page-frames-fleet`.
// `FLEET=200x4000` tries another size.

const [NODES, PODS] = (process.env.FLEET ?? '1000x20000').split('x');
const MAKING_MS = 1_200_000;
const WATCHED_MS = 10_000;

/**
 * The 95th percentile of the time between two frames, and of the processor time that the page's thread needs for one,
 * in ms. The pointer moves over the tiles all the while: first during a rollout of the largest app, and then while a
 * zone is without power as well.
 */
export async function framesOfFleet(page, base, traceTasks) {
  await page.goto(new URL(`index.html?seed=1&workers=${NODES}&zones=3&pods=${PODS}&speed=10`, base).href);
  const zone = page.getByRole('listbox', { name: /^Nodes of zone-a/ });
  await zone.waitFor({ timeout: MAKING_MS });
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await page.getByRole('textbox').fill('kubectl set image deployment/web nginx=nginx:1.28', { timeout: MAKING_MS });
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await page.getByText(/of 1\.28 \(new\)/).waitFor({ timeout: MAKING_MS });
  const rollout = await watch(page, zone, traceTasks);
  await page.getByRole('button', { name: 'Cut the power of zone-b' }).click();
  await page
    .getByText(/ tainted/)
    .first()
    .waitFor({ timeout: MAKING_MS });
  const outage = await watch(page, zone, traceTasks);
  return { rollout: rollout.gap, 'rollout-cpu': rollout.cpu, outage: outage.gap, 'outage-cpu': outage.cpu };
}

async function watch(page, zone, traceTasks) {
  const { tasks, events } = await traceTasks(page, () => zone.evaluate(sweep, WATCHED_MS));
  const frames = events
    .filter(({ name, args }) => name === 'TimeStamp' && args.data.message === 'frame')
    .map(({ ts }) => ts)
    .sort((a, b) => a - b);
  const ofFrames = frames.slice(1).map((end, i) => {
    const own = tasks.filter(({ ts }) => ts >= frames[i] && ts < end);
    return { gap: (end - frames[i]) / 1000, cpu: own.reduce((sum, { tdur }) => sum + tdur, 0) / 1000 };
  });
  const p95 = (what) => ofFrames.map((frame) => frame[what]).sort((a, b) => a - b)[Math.floor(ofFrames.length * 0.95)];
  return { gap: p95('gap'), cpu: p95('cpu') };
}

/** Runs in the page. It marks each frame, and points at another tile five times a second. */
function sweep(grid, ms) {
  const { left, top, width, height } = grid.getBoundingClientRect();
  const end = performance.now() + ms;
  let [frames, tile] = [0, 0];
  return new Promise((resolve) => {
    const frame = (now) => {
      console.timeStamp('frame');
      if (++frames % 12 === 0) {
        const at = { clientX: left + ((++tile * 37) % width), clientY: top + ((tile * 23) % (height / 2)) };
        grid.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, ...at }));
      }
      if (now < end) requestAnimationFrame(frame);
      else resolve();
    };
    requestAnimationFrame(frame);
  });
}
