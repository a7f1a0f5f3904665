import { expect, type Page, test } from '@playwright/test';
import { selectionMenu } from './bars.ts';
import { findings } from './findings.ts';
import { button, object, service } from './locators.ts';
import { pattern, say } from './words.ts';

test.use({
  viewport: { width: 1280, height: 720 },
  storageState: { cookies: [], origins: [] },
  contextOptions: { reducedMotion: 'reduce' },
});

const PAGES = ['tour', 'play', 'learn', 'architecture', 'teach', 'figures', 'manual'];

/** The buttons beside the selection, and the items behind More. */
async function offers(page: Page): Promise<string[][]> {
  const more = button(selectionMenu(page), pattern`^${say('free-play.more')}$`);
  await expect(more).toBeVisible();
  const first = await selectionMenu(page).getByRole('button').allTextContents();
  await more.click();
  await expect(page.getByRole('menuitem').first()).toBeVisible();
  const all = await page.getByRole('menuitem').allTextContents();
  await page.keyboard.press('Escape');
  return [first, all];
}

test('a pod offers the same actions on the map, in Apps, in a picture and while presenting', { tag: '@long' }, async ({
  page,
}) => {
  const ofPod = async (view: string, isPresented = false): Promise<string[][]> => {
    await page.goto(`index.html?shop&paused&view=${view}`);
    const pod = object(page, 'Pod', 'shop-').first();
    await expect(pod).toBeVisible();
    if (isPresented) await button(page, pattern`^${say('commands.present')}$`).click();
    await pod.press('Enter');
    return offers(page);
  };
  const onMap = await ofPod('map');
  expect(onMap[0]).toEqual(
    expect.arrayContaining([say('commands.container-crash'), expect.stringMatching(/readiness/)]),
  );
  expect(onMap[1]).toContain(say('ideas/questions.questions.access'));
  expect(await ofPod('apps')).toEqual(onMap);
  expect(await ofPod('idea/labels')).toEqual(onMap);
  expect(await ofPod('apps', true)).toEqual(onMap);
});

test('the explanation of a part covers no control of the bars', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?shop&paused&layers=traffic,components');
  await expect(service(page, 'shop')).toBeVisible();
  const parts = await page.locator('[data-part][data-term]').all();
  const tops = await Promise.all(parts.map(async (part) => ({ part, y: (await part.boundingBox())?.y ?? 0 })));
  for (const { part } of tops.sort((one, other) => one.y - other.y).slice(0, 3)) {
    await part.hover({ position: { x: 8, y: 8 } });
    const covered = await page.getByRole('tooltip').evaluate((tooltip) => {
      const own = tooltip.getBoundingClientRect();
      return [...document.querySelectorAll('header button')].filter((control) => {
        const { left, right, top, bottom } = control.getBoundingClientRect();
        return left < own.right && own.left < right && top < own.bottom && own.top < bottom;
      }).length;
    });
    expect(covered).toBe(0);
    await page.keyboard.press('Escape');
  }
});

for (const [width, language] of [
  [1280, 'en'],
  [390, 'de'],
] as const)
  test(`at ${width} px all pages have one menu, which marks the present page`, {
    tag: width === 390 ? [] : '@long',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    for (const [id, address, isEnglish] of [
      ['tour', 'index.html?tour&'],
      ['play', 'index.html?shop&paused&'],
      ['learn', 'learn/index.html?'],
      ['architecture', 'learn/architecture.html?'],
      ['figures', 'figures/index.html?', true],
      ['manual', 'manual/learners/administration.html?', true],
    ] as const) {
      const word = (key: string): string => say(`site.${key}`, {}, isEnglish ? 'en' : language);
      await page.goto(`${address}lang=${language}`);
      // Learn's script replaces the English menu that the build has written.
      if (id !== 'play') await expect(page.getByRole('navigation', { name: word('menu') })).toBeVisible();
      if (id === 'play' || width < 1000) await page.getByRole('button', { name: word('product'), exact: true }).click();
      const list = id === 'play' ? page.getByRole('group', { name: word('menu') }) : page.locator('#site-pages');
      await expect(list.getByRole(id === 'play' ? 'menuitem' : 'link')).toHaveText(
        PAGES.map((one) => word(`pages.${one}`)),
      );
      await expect(list.locator('[aria-current="page"]')).toHaveText(word(`pages.${id}`));
      expect(await page.evaluate(() => document.documentElement.scrollWidth), address).toBeLessThanOrEqual(width);
      if (id === 'learn') expect(await findings(page)).toEqual([]);
    }
  });
