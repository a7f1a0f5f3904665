import { expect, test } from '@playwright/test';

test('the chosen language tells the story, and is remembered by Learn', async ({ page }) => {
  await page.goto('index.html');
  await page.getByRole('button', { name: 'Orrery' }).click();
  await page.getByRole('menuitemradio', { name: /Deutsch.*machine-translated/ }).click();
  await page.getByRole('button', { name: 'Web-App starten' }).click();
  await expect(page.locator('[data-stage]')).toContainText('Du wendest web mit 3 Replicas an.');
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');

  await page.goto('learn/index.html#inside');
  await expect(page.getByText('maschinell übersetzt')).toBeVisible();
  await page.getByRole('link', { name: /Teil 1 starten/ }).click();
  await expect(page.getByRole('status').last()).toContainText('Schritt 1 von 5: Du und der API-Server');
});

test('an embed speaks its language before Play', async ({ page }) => {
  await page.goto('embed.html?scenario=deploy&lang=es');
  await expect(page.getByText(/Aplicas web con 3 réplicas/)).toBeVisible();
});

test("a lesson's phrases are loaded with that lesson", async ({ page }) => {
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(...(/languages\/(.*)\.js/.exec(request.url())?.slice(1) ?? [])));
  await page.goto('index.html?lang=de&lesson=kubectl');
  await expect(page.getByText('Du und der API-Server').first()).toBeVisible();
  expect(scripts).toEqual(['de', 'de/kubectl']);
});
