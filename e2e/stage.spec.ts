import { expect, type Locator, type Page, test } from '@playwright/test';
import { deployAndPause, pause, play } from './acts.ts';
import { breakButton, chooseInShowMenu, lowerBar } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { findings } from './findings.ts';
import { wireOf } from './free-play.ts';
import { button, object, plug } from './locators.ts';
import { like, pattern, say } from './words.ts';

test.use({ viewport: { width: 1600, height: 1000 }, contextOptions: { reducedMotion: 'reduce' } });

const stage = (page: Page): Locator => page.locator('[data-stage]');

const users = (page: Page, says: string | RegExp = ''): Locator =>
  button(page, pattern`^${say('scene.users.title')}:.*${says}`);

const webWith = (page: Page, desired: number): Locator =>
  object(page, 'Deployment', 'web,', like('scene.summary.ready', { desired }));

/** The guide's app runs, users are answered, and time stands still. */
async function deploy(page: Page, query = ''): Promise<void> {
  await page.goto(`index.html?seed=1&${query}`);
  await deployAndPause(page);
  await expect(users(page, say('scene.users.share', { percent: 100 }))).toBeVisible();
}

async function drag(page: Page, from: { readonly x: number; readonly y: number }, dx: number): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + dx, from.y, { steps: 3 });
  await page.mouse.up();
}

/** The size on the screen of the smallest text that is seen. */
function leastType(root: Element): number {
  const viewport = root.querySelector('.react-flow__viewport')!;
  const zoom = new DOMMatrix(getComputedStyle(viewport).transform).a;
  const sizes = [...root.querySelectorAll(':not(.visually-hidden)')]
    .filter(
      (one) => one.getBoundingClientRect().width > 0 && [...one.childNodes].some((node) => node.nodeValue?.trim()),
    )
    .map((one) => Number.parseFloat(getComputedStyle(one).fontSize) * (viewport.contains(one) ? zoom : 1));
  return sizes.length === 0 ? 0 : Math.min(...sizes);
}

for (const query of ['workers=3', 'workers=10', 'workers=20', 'profile=ha']) {
  test(`with ${query} the diagram has the room, and type that can be read`, { tag: '@long' }, async ({ page }) => {
    await deploy(page, query);
    const { width, height } = (await stage(page).boundingBox())!;
    expect((width * height) / (1600 * 1000)).toBeGreaterThanOrEqual(0.7);
    expect(await stage(page).evaluate(leastType)).toBeGreaterThanOrEqual(12);
    await page.setViewportSize({ width: 1280, height: 720 });
    // The picture is laid out again for the smaller room.
    await expect(page.locator('.react-flow__node[data-id="workers"]')).toBeInViewport({ ratio: 1 });
    await untilDrawn(page);
    expect(await stage(page).evaluate(leastType)).toBeGreaterThanOrEqual(11);
    await expect(page.locator('[data-part="users"]')).toBeInViewport();
  });
}

test('a pulled plug costs one request in three, and a lost one is followed to the fault', { tag: '@long' }, async ({
  page,
}) => {
  await deploy(page);
  await plug(page, 'kind-worker').click();
  await expect(lowerBar(page)).toContainText(
    like('cluster/steps.broken.title', { kind: 'node_power_off', target: 'kind-worker' }),
  );
  await button(page, pattern`^${say('story-controls.next')}$`)
    .first()
    .click();
  await expect(lowerBar(page)).toContainText(like('cluster/steps.requests-fail.text', { isAll: false, oneIn: 3 }));
  await button(page, say('scene.users.followFailed')).first().click();
  const request = page.getByRole('region', { name: say('requests.one') });
  await button(page, say('requests/steps.destination.title')).click();
  await expect(request).toContainText(
    pattern`${like('cluster/facts.rule-node-port', { service: 'web' })}|${like('cluster/facts.rule-address', { service: 'web' })}`,
  );
  expect(await findings(page)).toEqual([]);
  // How many steps a request has depends on the node at which it enters.
  await button(page, say('requests/steps.unanswered')).click();
  await expect(request).toContainText(say('requests.why'));
  await page.keyboard.press('ArrowLeft');
  await expect(request).not.toContainText(say('requests.why'));
  await page.keyboard.press('ArrowRight');
  const reason = say('cluster/faults.node-power-off.begun', { target: 'kind-worker' });
  await expect(request).toContainText(pattern`${say('requests.why')}.*${reason}`);
  await page.keyboard.press('Escape');
  await page.keyboard.press('PageDown');
  const later = like('diagram.later', { time: /\d s/ });
  const failed = like('diagram.failedSoFar', { failed: /[1-9]\d*/ });
  await expect(lowerBar(page)).toContainText(pattern`${later} ${failed}`);
  await expect(lowerBar(page)).not.toContainText(like('diagram.meanwhile', { failed: 0 }));
  await users(page).click({ position: { x: 20, y: 20 } });
  await button(page, say('requests.end')).click();
  await expect(users(page, say('scene.users.called', { whom: 'Service web' }))).toBeVisible();
});

test('things are grabbed: the scale buttons, a wire, a cut', { tag: '@long' }, async ({ page }) => {
  await deploy(page);
  await play(page);
  await webWith(page, 3).click();
  // Its actions stand beside it only while its details are closed.
  await button(page, pattern`^${say('app.close')}$`).click();
  await webWith(page, 3).click();
  await button(page, say('free-play.changes.more')).click({ clickCount: 2 });
  await expect(webWith(page, 5)).toBeVisible();
  await button(page, say('free-play.changes.fewer')).press('Enter');
  await expect(webWith(page, 4)).toBeVisible();
  await page.keyboard.press('Escape');
  const wire = await wireOf(page, 'kind-worker');
  await page.mouse.move(wire.x, wire.y);
  await button(page, say('diagram.cutWire')).click();
  await expect(breakButton(page, 1)).toBeVisible();
  await page.keyboard.press('x');
  const sides = page.getByRole('region', { name: say('faults.drawing') });
  await expect(async () => {
    const other = await wireOf(page, 'kind-worker3');
    await drag(page, { ...other, x: other.x - 30 }, 60);
    await expect(sides).toContainText('kind-worker3', { timeout: 500 });
  }).toPass();
});

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('requests travel on the map, and stand still with time', { tag: '@long' }, async ({ page }) => {
    await deploy(page);
    await play(page);
    const states = (): Promise<string[]> =>
      page
        .locator('[data-beads]')
        .evaluate((layer) => [...new Set(layer.getAnimations({ subtree: true }).map(({ playState }) => playState))]);
    await expect.poll(states).toEqual(['running']);
    await pause(page);
    await expect.poll(states).toEqual(['paused']);
    await play(page);
    await expect.poll(states).toEqual(['running']);
  });

  test('requests that set off together share an end, and each vanishes when it arrives', async ({ page }) => {
    await page.goto('index.html?shop');
    const opacities = (): Promise<string[] | undefined> =>
      page.locator('[data-beads] > div').evaluateAll((beads) => {
        for (const bead of beads) {
          const [animation] = bead.getAnimations();
          const arrivesAt = Number(bead.dataset.arrivesAt);
          if (!animation || Number(animation.effect?.getTiming().duration) < arrivesAt + 200) continue;
          return [-100, 100].map((ms) => {
            animation.currentTime = arrivesAt + ms;
            return getComputedStyle(bead).opacity;
          });
        }
        return undefined;
      });
    await expect.poll(opacities).toEqual(['1', '0']);
  });

  test('in the Apps view, requests travel on their wires, stand still with time, and follow the zoom', {
    tag: '@long',
  }, async ({ page }) => {
    await deploy(page);
    await page.keyboard.press('v');
    await play(page);
    const canvas = page.locator('[data-requests] canvas');
    /** The places on the screen of its painted pixels. */
    const painted = (): Promise<number[][]> =>
      canvas.evaluate((element: HTMLCanvasElement) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        if (width === 0) return [];
        const context = new OffscreenCanvas(width, height).getContext('2d')!;
        context.drawImage(element, 0, 0, width, height);
        const { data } = context.getImageData(0, 0, width, height);
        const places: number[][] = [];
        for (let i = 0; i < width * height; i++)
          if (data[4 * i + 3] === 255) places.push([x + (i % width), y + Math.floor(i / width)]);
        return places;
      });
    const areOnLanes = async (): Promise<boolean> => {
      const places = await painted();
      const lanes = page.locator('.react-flow__edge > path:first-child');
      const strays = await lanes.evaluateAll((paths: SVGPathElement[], all) => {
        const along = paths.flatMap((path) =>
          Array.from({ length: path.getTotalLength() / 2 }, (_, i) =>
            path.getPointAtLength(2 * i).matrixTransform(path.getScreenCTM()!),
          ),
        );
        return all.filter(([x = 0, y = 0]) => along.every((at) => Math.hypot(at.x - x, at.y - y) > 16)).length;
      }, places);
      return places.length > 200 && strays === 0;
    };
    await expect.poll(areOnLanes).toBe(true);
    const first = String(await painted());
    await expect.poll(async () => String(await painted())).not.toBe(first);
    await pause(page);
    let paused = '';
    const standsStill = async (): Promise<boolean> => {
      const before = paused;
      paused = String(await painted());
      return paused === before;
    };
    await expect.poll(standsStill).toBe(true);
    await chooseInShowMenu(page, say('diagram.zoomIn'));
    await page.keyboard.press('Escape');
    await expect.poll(async () => String(await painted())).not.toBe(paused);
    await expect.poll(areOnLanes).toBe(true);
  });
});
