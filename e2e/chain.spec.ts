import { expect, test } from '@playwright/test';
import { deployAndPause } from './acts.ts';
import { lowerBar, storyPlace } from './bars.ts';
import { mainSteps, toolTab } from './dock.ts';
import { button, openCluster } from './locators.ts';
import { say } from './words.ts';

test('a story ends on its steps, which light their places and lead back to their moments', async ({ page }) => {
  const steps = mainSteps(page);
  const how = button(lowerBar(page), say('story-controls.howItHappened'));
  await openCluster(page);
  await expect(how).toBeHidden();
  await deployAndPause(page);

  await how.click();
  await expect(toolTab(page, 'steps')).toBeFocused();
  await expect(steps.first()).toContainText(say('cluster/names.titles.user'));
  const count = await steps.count();
  await steps.nth(1).hover();
  await expect(page.locator('[data-trail] rect').first()).toBeVisible();
  await steps.nth(1).click();
  await expect(storyPlace(page, 2, /\d+/)).toBeVisible();
  await expect(steps.nth(1)).toHaveAttribute('aria-current', 'step');
  await expect(steps).toHaveCount(count);
  await steps.nth(4).press('Enter');
  await expect(storyPlace(page, 5, /\d+/)).toBeVisible();

  await button(page, say('dock-steps.sides.messages')).click();
  const messages = page.getByRole('listbox', { name: say('every-message.help') }).getByRole('option');
  await expect(messages.first()).toContainText(say('cluster/names.titles.user'));
  await page.getByRole('searchbox', { name: say('every-message.find') }).fill('binding');
  await expect(messages.first()).toContainText(/POST pods.*binding/);
  await messages.first().hover();
  await expect(page.locator('[data-trail] rect').first()).toBeVisible();

  await button(page, say('dock.close')).click();
  await expect(steps).toHaveCount(0);
  await expect(page.locator('[data-trail]')).toHaveCount(0);
});
