import { expect, test } from '@playwright/test';
import { clockButton, lowerBar } from './bars.ts';
import { webService } from './free-play.ts';
import { button, commandLine, openCluster, plug, service } from './locators.ts';
import { pattern, say } from './words.ts';

test.use({ storageState: { cookies: [], origins: [] } });

test('quick steps play through to their answer, unless the reader has chosen the main steps', async ({ page }) => {
  const choice = (name: string) => page.getByRole('menuitemradio', { name: pattern`^${say(`app.tells.${name}`)}` });
  await openCluster(page, 'seed=1');
  await page.locator('[data-sentence]').evaluate((bar) => {
    const said = new Set<string>();
    new MutationObserver(() => {
      said.add(bar.querySelector('p:not([aria-live])')?.textContent ?? '');
      bar.setAttribute('data-said', [...said].join('\n'));
    }).observe(bar, { subtree: true, childList: true });
  });
  await button(page, say('free-play.deploy')).click();
  await expect(webService(page)).toBeVisible();
  await expect(page.locator('[data-answer]')).toBeVisible();
  await expect(button(lowerBar(page), say('story-controls.howItHappened'))).toBeVisible();
  await expect(page.locator('[data-sentence]')).toHaveAttribute('data-said', /^(?!.*scheduler).+$/s);

  await clockButton(page).click();
  await expect(choice('results')).toBeChecked();
  await choice('gist').click();
  await page.reload();
  await clockButton(page).click();
  await expect(choice('gist')).toBeChecked();
  await expect(choice('results')).not.toBeChecked();
});

test('Results first skips a long wait, but not while somebody types', async ({ page }) => {
  const countdown = lowerBar(page).getByRole('timer');
  await page.goto('index.html?shop&view=map&seed=1');
  await expect(service(page, 'shop', 3)).toBeVisible();
  await plug(page, 'kind-worker2').click();
  await commandLine(page).fill('kubectl get');
  await expect(countdown).toContainText(/^4:5\d/, { timeout: 60_000 });
  await expect(lowerBar(page)).toContainText('tolerationSeconds: 300');
  await expect(button(lowerBar(page), say('story-controls.skip'))).toBeVisible();
  // By then, an empty prompt would have let it be skipped.
  await expect(countdown).toContainText(/^4:4[0-7]/, { timeout: 60_000 });
  await expect(countdown).toContainText(say('story-controls.toWait'));

  await commandLine(page).fill('');
  await expect(clockButton(page)).toContainText(/^6:/, { timeout: 60_000 });
  await expect(countdown).toBeHidden();
});
