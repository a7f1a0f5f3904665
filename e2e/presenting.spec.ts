import { basename } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { lessonAt, lessonPaths } from '../scripts/texts/lesson-files.ts';
import { lowerBar, skipToResult, storyPlace } from './bars.ts';
import { pane, toolTab } from './dock.ts';
import { builtIn, shown, stopAt, taskText } from './lesson-text.ts';
import { apiServer, plug } from './locators.ts';
import { textBelow } from './text-size.ts';
import { like, pattern, say } from './words.ts';

const LECTURE = builtIn('architecture');
const SHORT_LECTURE = builtIn('architecture-short');
const HANDS_UP = say('teach/poll.hands');
const PRESENT = pattern`^${say('commands.present')}`;

const clock = (page: Page) => lowerBar(page).locator('time');

/** A press in the first moment of a question is taken for a stray one, so this one is stamped a second later. */
const pressAfterReading = (page: Page) =>
  page.evaluate(() => {
    const press = new KeyboardEvent('keydown', { key: 'PageDown' });
    document.dispatchEvent(Object.defineProperty(press, 'timeStamp', { value: press.timeStamp + 1_000 }));
  });

const told = (page: Page) => page.getByText(/^\d+ \/ \d+$/);

test('presenting, as with a clicker: full screen, beat by beat and back, blank, and leave', { tag: '@quick' }, async ({
  page,
}) => {
  await page.goto('index.html?seed=1');
  await expect(apiServer(page)).toBeVisible();
  await page.getByRole('button', { name: say('free-play.deploy') }).click();
  await expect(storyPlace(page, /\d/, 11)).toBeVisible();
  await page.keyboard.press('Space');
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: pattern`^${say('app/presenter.labels.leave')}` })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await expect(page.getByRole('button', { name: say('app/presenter.paused') })).toBeVisible();

  // On a busy computer the story has gone on before the pause.
  await expect(told(page)).toHaveText(/^\d \/ 11$/);
  const first = Number.parseInt(await told(page).innerText(), 10);
  await page.keyboard.press('PageDown');
  await expect(told(page)).toHaveText(`${first + 1} / 11`);
  await page.keyboard.press('ArrowRight');
  await expect(told(page)).toHaveText(`${first + 2} / 11`);
  await page.keyboard.press('PageUp');
  await expect(told(page)).toHaveText(`${first + 1} / 11`);

  await page.keyboard.press('b');
  await expect(page.getByRole('status', { name: say('app/presenter.blank') })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('status', { name: say('app/presenter.blank') })).toBeHidden();

  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: PRESENT })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement === null)).toBe(true);
});

test('at the end of a story the keys say so, and time stands still', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await expect(apiServer(page)).toBeVisible();
  const before = await clock(page).textContent();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('status').filter({ hasText: say('story-controls.allTold') })).toBeVisible();
  await expect(clock(page)).toHaveText(before ?? '');
});

test('time in an embed runs only while it is on the screen', { tag: '@long' }, async ({ page, baseURL }) => {
  const frame = `<iframe title="diagram" sandbox="allow-scripts" width="900" height="600" src="${baseURL}embed.html?seed=1&autoplay=1&speed=1"></iframe>`;
  await page.route('**/host-page.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>Docs</title>${frame}<p style="height: 5000px">Much text.</p><a href="#">End</a>`,
    }),
  );
  await page.goto('host-page.html');
  const time = page.frameLocator('iframe').getByText(/^T\+\d/);
  const moves = async (): Promise<boolean> => {
    const before = await time.textContent();
    // The clock is shown with milliseconds and drawn each frame: in twenty of them it moves, or it stands.
    await page.evaluate(async () => {
      for (let i = 0; i < 20; i += 1) await new Promise(requestAnimationFrame);
    });
    return (await time.textContent()) !== before;
  };
  await expect.poll(moves).toBe(true);
  await page.getByRole('link', { name: 'End' }).scrollIntoViewIfNeeded();
  // A busy engine can stand still for a moment before it hears of the scrolling.
  await expect.poll(async () => (await moves()) || (await moves())).toBe(false);
  expect(await moves()).toBe(false);
  await page.getByTitle('diagram').scrollIntoViewIfNeeded();
  await expect.poll(moves).toBe(true);
});

test.describe('from the back row', () => {
  test.use({ viewport: { width: 1280, height: 720 } });
  const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
  const isReadable = (page: Page) => expect.poll(() => textBelow(page, 20)).toEqual([]);
  const wall = (page: Page) => page.locator('main[data-phase]');

  async function press(page: Page): Promise<void> {
    await pressAfterReading(page);
    await expect(wall(page)).toHaveAttribute('aria-busy', 'false');
  }

  test('a run of one’s own has no small text in any view, and a typed command gets its output', {
    tag: '@long',
  }, async ({ page }) => {
    await page.goto('index.html?seed=1');
    await button(page, say('free-play.deploy')).click();
    await skipToResult(page);
    await expect(page.locator('[data-part^="Pod/default/web"]').first()).toBeVisible();
    await expect.poll(async () => (await textBelow(page, 20)).join()).toMatch(/1\d\.\d px: kind-worker/);
    await page.keyboard.press('p');
    for (const view of ['machines', 'apps']) {
      await expect(page.locator(`[data-view="${view}"] [data-part^="Pod/default/web"]`).first()).toBeVisible();
      await isReadable(page);
      await page.keyboard.press('v');
    }
    await page.keyboard.press('t');
    await expect(page.locator('[data-prompt]')).toBeFocused();
    await page.keyboard.type('kubectl get pods -o wide\n');
    await expect(page.getByRole('log')).toContainText(/Running.*kind-worker2/);
    await isReadable(page);
  });

  test('a demo takes a command at once, keeps its control plane, and names the app in its hue', {
    tag: '@long',
  }, async ({ page }) => {
    await page.goto('index.html?shop');
    await expect(page.locator('[data-part^="Pod/default/shop"]').first()).toBeVisible();
    await page.keyboard.press('p');
    await expect(page.locator('header[data-live]')).toBeVisible();
    await page.keyboard.press('t');
    // The keys do not wait for the terminal.
    await page.keyboard.type('kubectl scale deployment shop --replicas=4\n');
    await expect(page.getByRole('log')).toContainText('deployment.apps/shop scaled');
    await expect(page.locator('header[data-live] [style*="--app-"]').first()).toContainText('shop');
    await expect(page.locator('[data-part="scheduler"]')).toBeInViewport({ ratio: 0.999 });
  });

  test('long output makes the picture smaller, and covers none of it', { tag: '@long' }, async ({ page }) => {
    await page.goto('index.html?shop');
    await expect(page.locator('[data-part^="Pod/default/shop"]').first()).toBeVisible();
    await page.keyboard.press('p');
    await expect(page.locator('header[data-live]')).toBeVisible();
    await page.keyboard.press('t');
    await page.keyboard.type('kubectl describe deployment shop\n');
    await expect(page.getByRole('log')).toContainText('Events:');
    const terminal = page.getByRole('region', { name: say('dock.tools.terminal'), exact: true });
    const heightOfTerminal = async (): Promise<number> => (await terminal.boundingBox())?.height ?? 0;
    await expect.poll(heightOfTerminal).toBeGreaterThan(250);
    const output = (await terminal.boundingBox())!;
    const picture = (await page.locator('[data-view]').boundingBox())!;
    expect(picture.y + picture.height).toBeLessThanOrEqual(output.y + 1);
    expect(picture.height).toBeGreaterThan(250);
    await button(page, say('dock.maximise')).click();
    await expect.poll(heightOfTerminal).toBeGreaterThan(500);
    await button(page, say('dock.restore')).click();
    await expect.poll(heightOfTerminal).toBe(output.height);
  });

  test('a demo has the whole dock, and waits for its presenter before an eviction', async ({ page }) => {
    await page.goto('index.html?shop');
    await expect(page.locator('[data-part^="Pod/default/shop"]').first()).toBeVisible();
    await page.keyboard.press('p');
    await expect(page.locator('header[data-live]')).toBeVisible();
    await page.keyboard.press('t');
    await expect(page.locator('[data-prompt]')).toBeFocused();
    await expect(toolTab(page, 'editor')).toBeVisible();
    await plug(page, 'kind-worker2').click();
    await expect(told(page)).toBeVisible();
    await expect(page.getByRole('timer')).toContainText(/^4:\d\d/, { timeout: 60_000 });
    await button(page, say('story-controls.forward')).click();
    await page.getByRole('menuitem', { name: say('story-controls.byMinutes', { minutes: 1 }) }).click();
    await expect(page.getByRole('timer')).toContainText(/^3:\d\d/);
    await expect(wall(page).locator('header')).toContainText('tolerationSeconds: 300');
    await isReadable(page);

    const top = async (): Promise<number> => (await pane(page, 'terminal').boundingBox())?.y ?? 0;
    const before = await top();
    await toolTab(page, 'terminal').focus();
    await page.keyboard.press('Shift+Tab');
    await expect(page.getByRole('separator', { name: say('dock.height') })).toBeFocused();
    await page.keyboard.press('ArrowUp');
    await expect.poll(top).toBeLessThan(before - 20);
    await button(page, say('dock.split')).press('Enter');
    await page.getByRole('menuitem', { name: say('dock.tools.events') }).press('Enter');
    await expect(pane(page, 'events')).toBeVisible();
    const picture = (await page.locator('[data-view]').boundingBox())!;
    expect(picture.y + picture.height).toBeLessThanOrEqual(await top());
    await button(page, say('dock.closeTool', { tool: say('dock.tools.events') })).press('Enter');
    await expect(pane(page, 'events')).toBeHidden();
    await button(page, say('dock.maximise')).press('Enter');
    await expect.poll(top).toBeLessThan(150);
    await page.keyboard.press('Escape');
    await expect.poll(top).toBeGreaterThan(400);
    await page.keyboard.press('Escape');
    await expect(pane(page, 'terminal')).toBeHidden();

    await expect(page.getByRole('timer')).toContainText(say('story-controls.toWait'));
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('timer')).toBeHidden();
    await expect(wall(page).locator('nav time')).toHaveText(/^06:/);
  });

  // `LESSONS=. npx playwright test presenting -g experiment` tries all lessons that have one.
  const swept = new RegExp(process.env.LESSONS ?? '/odd-numbers\\.yaml');
  for (const path of lessonPaths().filter((one) => swept.test(one))) {
    const id = basename(path, '.yaml');
    const stops = lessonAt(path).stops.filter(({ control }) => control !== undefined);
    if (stops.length === 0) continue;
    test(`no experiment of ${id} is clipped on its slide`, { tag: '@long' }, async ({ page }) => {
      test.slow();
      await page.goto(`index.html?seed=1&lesson=${id}`);
      await button(page, PRESENT).click();
      await expect(wall(page)).toHaveAttribute('aria-busy', 'false');
      for (const { name } of stops) {
        await page.keyboard.press('g');
        await button(page, name).click();
        const experiment = page.locator('[data-experiment]');
        await expect(experiment.locator('[aria-busy="false"]')).toBeVisible({ timeout: 60_000 });
        await expect.poll(() => experiment.evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
        const { y, height } = (await experiment.boundingBox())!;
        expect((await told(page).boundingBox())?.y).toBeGreaterThanOrEqual(y + height - 1);
      }
    });
  }

  test('a student’s question takes three clicks or one command, and Escape returns to the stop', {
    tag: '@long',
  }, async ({ page }) => {
    test.slow();
    const part = (id: string) => page.locator(`[data-part="${id}"]`);
    const whatIf = button(page, say('app/presenter.labels.whatIf'));
    const headline = wall(page).locator('header');
    async function goTo(place: number): Promise<void> {
      await page.keyboard.press('g');
      await button(page, stopAt(LECTURE, place).name).click();
      await expect(headline).toContainText(shown(stopAt(LECTURE, place).intro));
      await expect(wall(page)).toHaveAttribute('aria-busy', 'false');
    }
    async function returnTo(place: number): Promise<void> {
      await expect(button(page, say('app/presenter.returnTo', { stop: place }))).toBeVisible();
      await isReadable(page);
      if (await page.locator('[data-prompt]').isVisible()) await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      await expect(page.locator('[data-view]')).toHaveAttribute('data-view', stopAt(LECTURE, place).view ?? '');
      await expect(told(page)).toHaveText(`${place} / ${LECTURE.stops.length}`);
    }
    await page.goto('index.html?teach');
    await button(page, say('app/presenter.lessons.ready.present')).click();
    await expect(page.getByRole('heading', { name: stopAt(LECTURE, 1).name })).toBeVisible();

    await goTo(3);
    await page.keyboard.press('t');
    await page.locator('[data-prompt]').fill('kubectl create deployment blog --image=nginx');
    await page.keyboard.press('Enter');
    await expect(part('Deployment/default/blog')).toBeInViewport();
    await returnTo(3);

    await goTo(7);
    await whatIf.click();
    await part('etcd').click();
    await button(page, say('free-play.stop', { name: 'etcd', count: 2, all: 3 })).click();
    await expect(part('etcd')).toHaveAccessibleName(/1 of 3/);
    await expect(part('Deployment/default/blog')).toBeHidden();
    await returnTo(7);

    async function search(query: string): Promise<void> {
      await page.keyboard.press('Control+k');
      await page.getByLabel(say('search.label')).fill(query);
      await page.keyboard.press('Enter');
    }
    await search('cordon worker2');
    await expect(headline).toContainText('worker2');
    await returnTo(7);
    await search(say('ideas/questions.titles.autoscaling'));
    await expect(page.locator('[data-view]')).toHaveAttribute('data-view', /^idea\/autoscaling/);
    await expect(headline).not.toContainText(shown(stopAt(LECTURE, 7).intro));
    await page.keyboard.press('Escape');
    await returnTo(7);

    await goTo(16);
    await press(page);
    await page.keyboard.press('Space');
    await whatIf.click();
    await button(page, say('diagram.showLayers')).click();
    await page.getByRole('menuitemradio', { name: say('diagram.layers.components') }).click();
    await part('plug/kind-worker2').click();
    await expect(button(page, say('app/presenter.paused'))).toBeHidden();
    await page.keyboard.press('Space');
    await expect(button(page, say('app/presenter.paused'))).toBeVisible();
    await button(page, say('diagram.showLayers')).click();
    await page.getByRole('menuitemradio', { name: say('diagram.layers.rules') }).click();
    await expect(page.locator('[data-part^="rules"]').first()).toBeInViewport();
    await page.keyboard.press('End');
    await expect(part('node/kind-worker2')).toHaveAccessibleName(/NotReady/);
    await returnTo(16);
    await expect(wall(page)).toHaveAttribute('data-phase', 'playing');
    const tools = page.getByRole('navigation', { name: say('app/presenter.tools') });
    await expect(tools).toContainText(say('app/presenter.paused'));
  });

  test('a detour keeps its picture above the terminal, waits after a step back, and ends last', {
    tag: '@long',
  }, async ({ page }) => {
    test.slow();
    const { name, view = '' } = stopAt(LECTURE, 15);
    const pods = page.locator('[data-part^="Pod/default/shop"]');
    const owner = page.locator('[data-part="group/Deployment/default/shop"]');
    const prompt = page.locator('[data-prompt]');
    const back = button(page, say('app/presenter.returnTo', { stop: 15 }));
    await page.goto('index.html?teach');
    await button(page, say('app/presenter.lessons.ready.present')).click();
    await expect(page.getByRole('heading', { name: stopAt(LECTURE, 1).name })).toBeVisible();
    await page.keyboard.press('g');
    await button(page, name).click();
    await expect(pods.first()).toBeVisible({ timeout: 60_000 });
    await expect(wall(page)).toHaveAttribute('aria-busy', 'false');
    await page.keyboard.press('w');
    await expect(back).toBeVisible();
    const picture = page.locator('[data-view]');
    const room = await picture.boundingBox();

    await page.keyboard.press('t');
    await prompt.fill('kubectl scale deployment shop --replicas=4');
    await page.keyboard.press('Enter');
    await expect(told(page)).toHaveText(/^[2-9] \//);
    await page.keyboard.press('ArrowLeft');
    await expect(button(page, say('app/presenter.paused'))).toBeVisible();
    await page.keyboard.press('End');
    await expect(page.locator('[data-answer]')).toBeVisible();
    await expect(page.locator('header [data-overflows]')).toHaveCount(0);
    await expect(picture).toHaveAttribute('data-view', view);
    await expect(owner).toBeInViewport({ ratio: 1 });
    expect(await picture.boundingBox()).toMatchObject({ width: room?.width, height: room?.height });
    const headline = page.locator('[data-answer] > p').first();
    await isReadable(page);

    await prompt.fill('kubectl get pods');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('log')).toContainText('RESTARTS');
    await expect
      .poll(async () => {
        const words = await headline.boundingBox();
        const output = await page.getByRole('region', { name: say('dock.tools.terminal'), exact: true }).boundingBox();
        return words !== null && output !== null && words.y + words.height <= output.y + 1;
      })
      .toBe(true);
    await expect(picture).toHaveAttribute('data-view', view);

    await button(page, say('commands.undo')).click();
    await expect(pods).toHaveCount(3);
    await button(page, say('story-controls.forward')).click();
    await page.getByRole('menuitem', { name: say('story-controls.byMinutes', { minutes: 1 }) }).click();
    await expect(wall(page).locator('time')).toHaveText(/^01:/);

    await pods.first().click();
    const actions = page.getByRole('group', { name: like('free-play.actionsOf') });
    await expect(actions).toBeVisible();
    for (const topmost of [actions, prompt, back]) {
      await expect(back).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(topmost).toBeHidden();
    }
    await expect(told(page)).toHaveText(`15 / ${LECTURE.stops.length}`);
  });

  test('a clicker does the task of a chapter, and stays for its result', { tag: '@long' }, async ({ page }) => {
    await page.goto('index.html?seed=1&lesson=controller-manager');
    const chapter = builtIn('controller-manager');
    const stop = stopAt(chapter, 1);
    const task = page.getByText(taskText(stop, 1)).first();
    await expect(task).toBeVisible();
    await button(page, PRESENT).click();
    const served = say('map.users.served', { percent: 100 });
    for (const text of [task, page.getByText(shown(stop.intro)), page.getByText(served).first()])
      await expect(text).toBeVisible();
    await expect(button(page, say('ideas/stage.examples'))).toBeHidden();
    await isReadable(page);
    await press(page);
    await expect(page.getByText(shown(stop.say)).first()).toBeVisible();
    await expect(page.getByText('pod "shop" deleted')).toBeVisible();
    await isReadable(page);
    await press(page);
    await expect(page.getByText(shown(stopAt(chapter, 2).intro)).first()).toBeVisible();
  });

  test('the short lecture has all components in sight, and a detour switches them off in the same picture', {
    tag: '@long',
  }, async ({ page }) => {
    test.slow();
    const part = (id: string) => page.locator(`[data-part="${id}"]`);
    async function showsAll(): Promise<void> {
      await expect(page.locator('[data-view]')).toHaveAttribute('data-view', 'architecture');
      for (const id of ['controller-manager', 'etcd', 'scheduler', 'containerd@kind-worker2'])
        await expect(part(id)).toBeInViewport({ ratio: 0.99 });
      await expect
        .poll(async () => (await textBelow(page, 20)).join())
        .not.toMatch(/px: (kube-|kubelet|containerd|etcd)/);
    }
    await page.goto('index.html?teach');
    await page
      .getByRole('region', { name: SHORT_LECTURE.title })
      .getByRole('button', { name: say('app/presenter.lessons.ready.present') })
      .click();
    await expect(page.getByText(say('map.users.served', { percent: 100 })).first()).toBeVisible({ timeout: 60_000 });
    await expect(wall(page)).toHaveAttribute('aria-busy', 'false');
    await showsAll();
    await expect(part('switch/scheduler')).toHaveCount(0);
    const plate = page.locator('[data-id="control-plane/plate"]');
    await expect
      .poll(async () => {
        const [above, below] = [await plate.boundingBox(), await told(page).boundingBox()];
        return above && below && below.y - above.y - above.height;
      })
      .toBeGreaterThanOrEqual(0);

    await page.keyboard.press('w');
    const back = button(page, say('app/presenter.returnTo', { stop: 1 }));
    await expect(back).toBeVisible();
    await part('switch/scheduler').click();
    await expect(button(page, say('map.plane.switchOn', { name: 'kube-scheduler' }))).toBeVisible();
    await part('plug/kind-worker2').click();
    await expect(part('switch/kubelet@kind-worker2')).toHaveCount(0);
    await page.keyboard.press('t');
    await page.locator('[data-prompt]').fill('kubectl create configmap prices');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('log')).toContainText('configmap/prices created');
    await showsAll();

    await back.click();
    await expect(told(page)).toHaveText(`1 / ${SHORT_LECTURE.stops.length}`);
    await expect(part('switch/scheduler')).toHaveCount(0);
  });

  test('every stop of the lecture can be read, and no question has a picture beside it', { tag: '@long' }, async ({
    page,
  }) => {
    test.setTimeout(400_000);
    await page.goto('index.html?teach');
    await button(page, say('app/presenter.lessons.ready.present')).click();
    await expect(page.getByRole('heading', { name: stopAt(LECTURE, 1).name })).toBeVisible();
    const seen = { questions: 0, marked: 0 };
    while (!(await page.getByRole('heading', { name: stopAt(LECTURE, LECTURE.stops.length).name }).isVisible())) {
      await press(page);
      await isReadable(page);
      await expect(page.getByRole('alert')).toHaveCount(0);
      seen.marked += await page.locator('mark').count();
      if (!(await page.getByText(HANDS_UP).isVisible())) continue;
      seen.questions++;
      await expect(page.getByRole('application')).toBeHidden();
    }
    expect(seen.questions).toBeGreaterThan(10);
    expect(seen.marked).toBeGreaterThan(4);
  });
});

test('a copy of the lecture is rearranged in the editor, kept across a reload, and presented', {
  tag: '@long',
}, async ({ page }) => {
  test.slow();
  const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
  await page.goto('index.html?teach');
  await expect(button(say('app/presenter.lessons.ready.present'))).toBeVisible();
  await button(say('app/presenter.lessons.ready.edit')).click();
  const opening = stopAt(LECTURE, 1);
  const shop = stopAt(LECTURE, 2);
  const tooLarge = stopAt(LECTURE, 21);
  const nodeDies = stopAt(LECTURE, 26);
  await button(shop.name).click();
  await expect(page.getByRole('img', { name: shop.name })).toBeVisible();
  await button(say('lesson-editor.up')).click();
  await button(pattern`^2\s*${opening.name}`).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: say('lesson-editor.remove'), exact: true })
    .click();
  await button(say('lesson-editor.add')).click();
  await page.getByRole('menuitem', { name: say('lesson-editor.kinds.bullets') }).click();
  await page.getByRole('textbox', { name: say('lesson-editor.fields.labels.minutes') }).fill('5');
  const stops = LECTURE.stops.length;
  const minutes = LECTURE.stops.slice(1).reduce((sum, stop) => sum + (stop.minutes ?? 0), 5);
  await expect(page.getByText(say('lesson-editor.total', { stops, minutes }))).toBeVisible();
  await page.reload();
  await button(say('app/presenter.lessons.own.draft')).click();
  await button(say('lesson-editor.sample.heading')).click();
  await button(say('lesson-editor.presentFromHere')).click();
  await expect(page.getByRole('heading', { name: say('lesson-editor.sample.heading') })).toBeVisible();
  await expect(page.getByText(`3 / ${stops}`)).toBeVisible();
  // Presses that come while a stop is prepared must not give away the answer to its question.
  await page.keyboard.press('g');
  await button(tooLarge.name).evaluate(async (stop: HTMLElement) => {
    stop.click();
    await new Promise((resolve) => setTimeout(resolve));
    for (let i = 0; i < 3; i++) document.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  });
  await expect(page.getByText(HANDS_UP)).toBeVisible();
  await expect(page.locator('main[data-phase="before"][aria-busy="false"]')).toBeVisible();
  // A press shows one step, and End shows the result.
  await page.keyboard.press('g');
  await button(nodeDies.name).click();
  const wall = page.locator('main[aria-busy="false"]');
  const powerLoss = like('cluster/steps.broken.text', { kind: 'node_power_off', target: 'kind-worker', pods: 1 });
  for (const text of [shown(nodeDies.intro), HANDS_UP, powerLoss]) {
    await expect(wall).toContainText(text);
    await pressAfterReading(page);
  }
  await expect(wall).toContainText(say('cluster/steps.requestFailures.no-power', { node: 'kind-worker' }));
  await expect(page.getByRole('img', { name: say('app/presenter.waits') })).toBeVisible();
  await page.keyboard.press('End');
  await expect(page.locator('[data-view] text').getByText(/^worker (is )?NotReady$/)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('textbox', { name: say('lesson-editor.fields.labels.name') })).toHaveValue(nodeDies.name);
});
