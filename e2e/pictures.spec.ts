import { expect, type Locator, type Page, test } from '@playwright/test';
import { menuItem } from './bars.ts';
import { openTerminal } from './dock.ts';
import { untilDrawn } from './drawn.ts';
import { findings } from './findings.ts';
import { button, object } from './locators.ts';
import { like, pattern, say } from './words.ts';

test.use({ viewport: { width: 1600, height: 1000 } });

// For a moment, the view that is being left is an application too.
const stage = (page: Page) => page.locator('[role=application][data-view]');

async function openExample(page: Page, idea: string) {
  await page.goto(`index.html?view=idea/${idea}`);
  await page.getByRole('button', { name: say('ideas/stage.examples') }).click();
  await page.getByRole('menuitem').first().click();
}

/** A step of the chain on which a story ends. */
const step = (page: Page, place: number): Locator => stage(page).locator(`[data-id="chain/${place}"]`);

const smallestType = (page: Page) =>
  stage(page)
    .locator('text')
    .evaluateAll((all) =>
      Math.min(
        ...all.map((one) => Number(one.getAttribute('font-size')) * ((one as SVGTextElement).getScreenCTM()?.a ?? 0)),
      ),
    );

test('a story brings in one part of the cluster at a time and ends on its chain, in large type', {
  tag: '@long',
}, async ({ page }) => {
  await openExample(page, 'cluster');
  await expect(page.locator('[data-examples="ready"]')).toBeVisible();
  await expect(stage(page).locator('[data-part=scheduler]')).toHaveCount(0);
  await stage(page)
    .getByRole('button', { name: say('ideas/cluster.tryRun') })
    .click();
  await expect(step(page, 3)).toContainText(say('scene.scheduler.title'), { timeout: 90_000 });
  await expect(step(page, 1)).toContainText(say('cluster/names.titles.user'));
  expect(await smallestType(page)).toBeGreaterThanOrEqual(15);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect
    .poll(
      async () =>
        (
          await stage(page)
            .getByRole('button', { name: pattern`^${say('scene.scheduler.title')}` })
            .boundingBox()
        )?.x,
    )
    .toBeLessThan(390);
  await expect.poll(() => smallestType(page)).toBeGreaterThanOrEqual(14);
});

test('a label is dragged by pointer and by keyboard, and the command is one click away', { tag: '@long' }, async ({
  page,
}) => {
  await openExample(page, 'labels');
  await expect(stage(page).getByText(like('ideas/labels.lead', { count: 2, all: 4 }))).toBeAttached({
    timeout: 60_000,
  });
  await expect(page.locator('[data-examples="ready"]')).toBeVisible();
  await expect(page.locator('[data-beads] > div').first()).toBeAttached();
  expect(await findings(page)).toEqual([]);
  const label = page.getByRole('slider', { name: say('ideas/labels.drag', { label: 'track=stable' }) });
  await untilDrawn(page);
  const { x, y } = (await label.boundingBox())!;
  await page.mouse.move(x + 20, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + 520, y + 40, { steps: 4 });
  await page.mouse.up();
  await page.getByRole('button', { name: say('ideas/stage.showCommand') }).click();
  await expect(page.getByText(/^kubectl patch service\/website .*"track":null/)).toBeVisible();
  // Only the engine can give the third pod a pipe.
  await expect(stage(page).locator('[data-id^="pipe/"]')).toHaveCount(3);
  await label.press('ArrowLeft');
  await label.press('Enter');
  await expect(stage(page).locator('[data-id^="pipe/"]')).toHaveCount(2);
});

test('a selected object offers its pictures as questions, and Escape goes back', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?view=apps');
  await page.getByRole('button', { name: say('commands.search') }).click();
  await page.getByRole('option', { name: say('ideas/questions.titles.reach') }).click();
  await stage(page)
    .getByRole('button', { name: say('ideas/kit.showExample') })
    .click();
  await object(stage(page), 'Pod', 'db').click({ timeout: 60_000 });
  await button(page, pattern`^${say('free-play.actions')}$`).click();
  await menuItem(page, say('ideas/questions.questions.access')).click();
  await expect(stage(page).getByText(say('ideas/access.noRole'))).toBeVisible();
  await expect(page).toHaveURL(/view=idea\/access\/Pod\/default\/db/);
  await page.keyboard.press('Escape');
  await expect(stage(page)).toHaveAttribute('data-view', 'apps');
});

test('the address of the Labels view opens its picture, and a missing subject is named', async ({ page }) => {
  await page.goto('index.html?view=labels');
  await expect(stage(page).getByRole('button', { name: say('ideas/labels.lack') })).toBeVisible();
  await page.goto('index.html?view=idea/replicas/Deployment/default/absent');
  await expect(
    stage(page).getByRole('button', { name: like('ideas/kit.missing', { kind: 'Deployment', name: 'absent' }) }),
  ).toBeVisible();
});

test('on a low screen a tool opens below the picture, which stays whole', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('index.html?view=idea/cluster');
  await openTerminal(page);
  const panel = (await page.getByRole('region', { name: say('dock.tools.terminal') }).boundingBox())!;
  const outside = () =>
    stage(page).evaluate((room) => {
      const { right, bottom } = room.getBoundingClientRect();
      const boxes = [...room.querySelectorAll('.react-flow__node')].map((node) => node.getBoundingClientRect());
      return boxes.length === 0 ? -1 : boxes.filter((box) => box.right > right || box.bottom > bottom).length;
    });
  await expect.poll(outside).toBe(0);
  const picture = (await stage(page).boundingBox())!;
  expect(panel.y).toBeGreaterThanOrEqual(picture.y + picture.height);
  await page.locator('[data-part^="node/"]').first().press('Enter');
  const details = (await page.getByRole('complementary', { name: say('app.inspector') }).boundingBox())!;
  const narrower = (await stage(page).boundingBox())!;
  expect(details.x).toBeGreaterThanOrEqual(narrower.x + narrower.width);
  // The keyboard comes to them in the order in which they stand.
  await expect(page.locator('[role=application], [role=tabpanel]').first()).toHaveRole('application');
  await page
    .getByRole('button', { name: say('diagram.views.map'), exact: true })
    .first()
    .click();
  await expect(page.locator('.react-flow__node[data-id="workers"]')).toBeInViewport({ ratio: 1 });
});
