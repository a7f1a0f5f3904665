import { expect, type Page, test } from '@playwright/test';
import { menuItem } from './bars.ts';
import { findings } from './findings.ts';
import { kept } from './free-play.ts';
import { hold } from './hold.ts';
import { button, node, object, service } from './locators.ts';
import { pattern, say } from './words.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const heading = (page: Page, name: string) => page.getByRole('heading', { name });
const plug = (page: Page, node: string, language?: string) =>
  button(page, pattern`^${say('ideas/kit.pullPlug', { node }, language)}(?!\d)`);
const SOME_FAIL = say('ideas/shopfront.fare', { percent: 67 });
/** What the shop's own page says. */
const GREETING = 'Espresso 2 €';
const QUESTION = say('visit.steps.start.title');

test('by keyboard: a plug, the map one part at a time, and the same run in the full page', {
  tag: '@quick',
}, async ({ page }) => {
  await page.goto('index.html');
  await expect(page.getByText(GREETING)).toBeVisible();
  const shown = await page.evaluate(() => {
    const texts = [...document.querySelectorAll('header > :not(select), h1, svg text, section p')];
    return texts.map(({ textContent }) => textContent).join(' ');
  });
  expect(shown.match(/[\p{L}\d]+/gu)?.length).toBeLessThanOrEqual(60);
  expect(shown).not.toMatch(/\d+\.\d+|shop-/);
  await plug(page, 'kind-worker2').press('Enter');
  await expect(page.getByText(SOME_FAIL)).toBeVisible();
  await button(page, say('visit.guesses.hour')).press('Enter');
  await expect(page.getByText(say('visit.steps.noticing.lead'))).toBeVisible();
  await expect(button(page, say('visit.how'))).toBeFocused({ timeout: 60_000 });
  await page.keyboard.press('Enter');
  const part = (id: string) => page.locator(`.react-flow__node[data-id="${id}"]`);
  const next = () => button(page, say('visit.next')).press('Enter');
  const rules = part('rule-card');
  await expect(part('Service/default/shop')).toBeVisible();
  for (const added of [rules, part('apiserver'), part('controller-manager')]) {
    await expect(added).toHaveCount(0);
    await next();
    await expect(added).toBeVisible();
  }
  await next();
  // The pods stand in the order of their nodes.
  await object(page, 'Pod', 'shop').first().press('Enter');
  await expect(page.getByText(say('visit.turns.missed.works'))).toBeVisible();
  await object(page, 'Pod', 'shop').nth(1).press('Enter');
  await expect(page.getByText(say('visit.steps.endpoint.lead'))).toBeVisible();
  await expect(rules).not.toContainText('50');
  await next();
  await expect(part('kube-proxy@kind-worker')).toBeVisible();
  await expect(rules).toContainText('50');
  await next();
  await expect(heading(page, say('visit.steps.wanted.title'))).toBeVisible();
  await next();
  await button(page, say('visit.turns.wanted.answers.create.caption')).press('Enter');
  await expect(heading(page, say('visit.steps.created.title'))).toBeVisible({ timeout: 60_000 });
  await next();
  await node(page, 'kind-worker2').press('Enter');
  await expect(page.getByText(say('visit.turns.created.off'))).toBeVisible();
  await node(page, 'kind-worker3').press('Enter');
  await expect(part('scheduler')).toBeVisible();
  await next();
  await expect(part('kubelet@kind-worker')).toBeVisible();
  await expect(part('etcd')).toHaveCount(0);
  await next();
  await expect(page.getByRole('link', { name: say('visit.startCourse') })).toBeFocused();
  await expect(page.getByRole('link', { name: say('visit.startCourse') })).toHaveAttribute(
    'href',
    'learn/first-pod.html#1',
  );
  await button(page, /^etcd/).press('Enter');
  await expect(page.getByText(say('visit.jobs.etcd'))).toBeVisible();
  await button(page, say('visit.explore')).press('Enter');
  await expect(page.locator('[data-stage] [data-view]')).toHaveAttribute('data-view', 'machines');
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
  await expect(service(page, 'shop')).toBeVisible();
  // The tab saves its run a moment after each change, and opens it again in the view that it has saved.
  await kept(page, '"view":"machines"');
  await page.goto('index.html');
  await expect(node(page, 'kind-worker2', say('scene.node.noPower'))).toBeVisible();
});

test('a plug can be pulled before the engine is there, and nothing of the full page is loaded', {
  tag: '@long',
}, async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const { release } = await hold(page, /engine\.worker/);
  await page.goto('index.html');
  await plug(page, 'kind-worker3').click();
  await expect(page.getByText(SOME_FAIL)).toBeVisible();
  await button(page, say('visit.guesses.minute')).click();
  expect(requested.filter((url) => /(react-flow|full-page|recorded-start)-.*\.js/.test(url))).toEqual([]);
  release();
  await expect(heading(page, say('visit.steps.noticed.title'))).toBeVisible({ timeout: 60_000 });
  await button(page, say('visit.back')).click();
  await expect(page.getByText(say('visit.steps.cut.lead'))).toBeVisible();
  await button(page, say('visit.back')).click();
  await expect(heading(page, QUESTION)).toBeVisible();
});

test('a second plug leaves the script, and the browser’s Back returns to the step', { tag: '@long' }, async ({
  page,
}) => {
  const step = heading(page, say('visit.steps.service.title'));
  await page.goto('index.html');
  await plug(page, 'kind-worker').click();
  await button(page, say('visit.guesses.minute')).click();
  await button(page, say('visit.how')).click({ timeout: 60_000 });
  await expect(step).toBeVisible();
  await plug(page, 'kind-worker3').click();
  await expect(page.getByText(say('visit.detour.off', { count: 2 }))).toBeVisible();
  await button(page, say('visit.detour.back')).click();
  await expect(plug(page, 'kind-worker3')).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('link', { name: say('site.pages.learn'), exact: true }).click();
  await page.waitForURL(/learn/);
  await page.goBack();
  await expect(step).toBeVisible({ timeout: 60_000 });
});

test('Back from Learn leads to the unfinished tour, also if the tour had not arrived', { tag: '@long' }, async ({
  page,
}) => {
  const goToLearnAndBack = async () => {
    await page.getByRole('link', { name: say('site.pages.learn'), exact: true }).click();
    await page.waitForURL(/learn/);
    await page.evaluate(() => localStorage.setItem('orrery.welcomed', 'yes'));
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.goBack();
    await expect(heading(page, QUESTION)).toBeVisible();
  };
  const { asked } = await hold(page, /recorded-visit/);
  await page.goto('index.html', { waitUntil: 'commit' });
  await asked;
  await goToLearnAndBack();
  await goToLearnAndBack();
});

test('an address with an option goes to the full page, which leads to the tour', { tag: '@long' }, async ({ page }) => {
  await page.route(/recorded-visit/, (route) => route.abort());
  await page.goto('index.html?seed=1&workers=2');
  await button(page, say('free-play.suggestions')).click();
  await menuItem(page, say('commands.lessons.tour')).click();
  await expect(plug(page, 'kind-worker3')).toBeVisible();
  await page.getByRole('link', { name: say('site.pages.play') }).click();
  await expect(service(page, 'shop')).toBeVisible();
  expect(new URL(page.url()).searchParams.has('tour')).toBe(false);
});

for (const [colorScheme, width, height, lang] of [
  ['light', 1280, 720, 'en'],
  ['dark', 390, 844, 'de'],
] as const)
  test(`axe finds nothing, and nothing scrolls, at ${width} pixels in ${lang}`, { tag: '@long' }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.goto(`index.html?lang=${lang}`);
    await plug(page, 'kind-worker', lang).click();
    await expect(button(page, say('visit.guesses.minute', {}, lang))).toBeInViewport({ ratio: 1 });
    expect(await findings(page)).toEqual([]);
    const overflow = await page
      .locator('[data-step]')
      .evaluate((all) => [all.scrollWidth - all.clientWidth, all.scrollHeight - all.clientHeight]);
    expect(overflow).toEqual([0, 0]);
  });

test('on a phone, the last picture stays below its heading, however low the window is', { tag: '@long' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('index.html');
  await plug(page, 'kind-worker').click();
  await page.waitForFunction(() => history.state?.tour?.cut !== undefined);
  await page.evaluate(() => history.replaceState({ tour: { ...history.state.tour, step: 'whole' } }, ''));
  await page.reload();
  const title = heading(page, say('visit.steps.whole.title'));
  const users = page.locator('.react-flow__node[data-id^="users"]').first();
  await expect(users).toBeInViewport({ ratio: 0.99, timeout: 60_000 });
  const { y, height } = (await title.boundingBox())!;
  await expect.poll(async () => (await users.boundingBox())?.y).toBeGreaterThanOrEqual(y + height);
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(users).not.toBeInViewport();
});
