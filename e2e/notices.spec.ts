import { expect, type Page, test } from '@playwright/test';
import { breakButton, upperBar } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { button, plug, service } from './locators.ts';
import { say } from './words.ts';

const mapOf = (page: Page) => page.locator('.react-flow').boundingBox();

for (const width of [1280, 390]) {
  test(`at ${width} px a long notice covers nothing, folded or not`, { tag: width < 600 ? '@long' : [] }, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 800 });
    await page.goto(`index.html?shop&paused&${'nonsense'.repeat(12)}=1`);
    await expect(service(page, 'shop', 3)).toBeVisible();
    const notice = upperBar(page).getByRole('status').filter({ hasText: 'nonsense' });
    const isAboveMap = async () => {
      const { y, height } = (await notice.boundingBox())!;
      return y >= 0 && y + height <= (await mapOf(page))!.y;
    };
    const cutOff = () => notice.locator('[data-notice-text]').evaluate((one) => one.scrollHeight - one.clientHeight);
    await untilDrawn(page);
    const folded = await mapOf(page);
    expect(await isAboveMap()).toBe(true);
    expect(await cutOff()).toBeGreaterThan(10);

    await button(upperBar(page), say('notice.all')).click();
    await expect.poll(cutOff).toBeLessThan(2);
    expect(await isAboveMap()).toBe(true);

    await button(notice, say('notice.close')).click();
    await expect(button(upperBar(page), say('notice.all'))).toBeHidden();
    await expect.poll(() => mapOf(page)).toEqual(folded);
  });
}

test('a double click pulls a plug once', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?shop&paused');
  await expect(service(page, 'shop', 3)).toBeVisible();
  await plug(page, 'kind-worker2').dblclick();
  await plug(page, 'kind-worker3').click();
  await expect(breakButton(page, 2)).toBeVisible();
});
