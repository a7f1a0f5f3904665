import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { asReturning } from './free-play.ts';
import { STRICT, someHost } from './some-host.ts';
import { say } from './words.ts';

test('every link and picture of the manual leads somewhere, and the offline copy has none of it', () => {
  const pages = readdirSync('dist/manual', { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.html'),
  );
  const dead = pages.flatMap((path) => {
    const page = join('dist/manual', path);
    const links = readFileSync(page, 'utf8').matchAll(
      /<\w+ [^<>]*?\b(?:href|src|srcset)="(?!\w+:)([^"?#]*)(?:#([^"]*))?/g,
    );
    return [...links].flatMap(([link, file, anchor]) => {
      const target = file ? join(dirname(page), file) : page;
      const needsAnchor = anchor !== undefined && target.includes('manual');
      const isThere = existsSync(target) && (!needsAnchor || readFileSync(target, 'utf8').includes(` id="${anchor}"`));
      return isThere ? [] : `${path}: ${link}`;
    });
  });
  expect(pages.length).toBeGreaterThan(20);
  expect(dead).toEqual([]);
  expect(readFileSync('dist/offline.js', 'utf8')).not.toMatch(/manual\/|previews\//);
});

test('below a path, the menu copies a run for a report, and leads to the manual with its search', {
  tag: '@long',
}, async ({ page, context }) => {
  const host = await someHost('/some/path/', { headers: STRICT });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await asReturning(page);
  await page.goto(`${host.url}?paused`);
  const choose = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: say('app.product'), exact: true }).click();
    await page.getByRole('menuitem', { name }).click();
  };
  await choose(say('app/report.title'));
  await expect(page.getByRole('dialog').getByRole('status')).toContainText(say('app/report.copied'));
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(`${host.url}#run=`);
  await page.keyboard.press('Escape');

  const [manual] = await Promise.all([context.waitForEvent('page'), choose(say('commands.manual'))]);
  await page.close();
  await manual.waitForLoadState();
  await manual.getByRole('button', { name: 'Dark theme' }).click();
  await manual.keyboard.press('/');
  await manual.keyboard.type('how do I grade assignments');
  await expect(manual.getByRole('dialog').getByRole('link').first()).toContainText('marking homework');
  await manual.getByRole('dialog').locator('input').fill('fsyncMs');
  await manual.getByRole('link', { name: /Options.*Faults.*fsyncMs/ }).click();
  await expect(manual).toHaveURL(`${host.url}manual/reference/faults.html#options`);
  await expect(manual.locator('html')).toHaveAttribute('data-theme', 'dark');

  await manual.setViewportSize({ width: 360, height: 700 });
  expect(await manual.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  await manual.getByRole('button', { name: 'Contents' }).click();
  await manual.locator('summary', { hasText: 'Authors' }).click();
  await manual.locator('#contents a[href$="authors/index.html"]').click();
  await expect(manual.locator('kube-orrery').getByRole('img').first()).toBeVisible();
  expect((await new AxeBuilder({ page: manual }).analyze()).violations).toEqual([]);
  await manual.goto(`${host.url}figures/index.html`);
  await expect(manual.locator('html')).toHaveAttribute('data-theme', 'dark');
  expect(host.missing).toEqual([]);
  host.close();
});
