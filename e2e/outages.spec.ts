import { expect, test } from '@playwright/test';
import { findings } from './findings.ts';
import { builtIn, shown, stopAt } from './lesson-text.ts';
import { button, commandLine } from './locators.ts';
import { isShortened } from './shortened.ts';
import { like, pattern, say } from './words.ts';

const LESSON = builtIn('evicted-by-priority');
const { button: trigger, outage } = stopAt(LESSON, 1);

/** The name of a run's chart. The first run has no fix. */
const chartOf = (place: number, percent: number | RegExp): RegExp =>
  pattern`^${like('ideas/chart.spokenRun', { name: say('ideas/chart.run', { place }), percent })}`;

test('the reader causes an outage, and compares it with a fix that fails and one that works', {
  tag: '@shortened',
}, async ({ page }) => {
  test.setTimeout(180_000);
  const links = page.getByRole('list', { name: say('outage.chain') }).getByRole('listitem');
  const pull = async (): Promise<void> => {
    await button(page, shown(trigger)).click();
    await button(page, say('outage.faster')).click();
  };
  const slowly = { timeout: 45_000 };
  await page.goto('learn/index.html#outages');
  await page.getByRole('link', { name: LESSON.title }).last().click();
  await expect(page.getByRole('link', { name: shown(outage?.source.title) })).toHaveAttribute(
    'href',
    /grafana\.com/,
    slowly,
  );
  await expect(links).toHaveCount(0);

  await pull();
  await expect(page.getByRole('heading', { name: say('outage.choose') })).toBeFocused(slowly);
  await expect(links).toHaveCount(5);
  const first = page.getByRole('img', { name: chartOf(0, /[1-9]\d/) });
  await expect(first).toBeVisible();
  expect(await findings(page)).toEqual([]);

  if (isShortened()) return;
  await button(page, shown(outage?.fixes.find(({ works }) => !works)?.label)).click();
  await pull();
  await expect(page.getByText(say('outage.verdict', { works: false }))).toBeVisible(slowly);

  await page.getByRole('button', { name: say('outage.another') }).click();
  await page.getByRole('button', { name: say('outage.own') }).click();
  const quota = 'kubectl create quota few --hard=pods=3';
  await page.getByRole('tab', { name: say('dock.tools.terminal') }).click();
  await commandLine(page).pressSequentially(`${quota}\n`);
  await expect(page.getByRole('log')).toContainText('resourcequota/few created');
  await pull();
  await expect(page.getByText(say('outage.verdict', { works: true }))).toBeVisible(slowly);
  await expect(links.filter({ hasText: say('outage.never') })).toHaveCount(5);
  await expect(page.getByRole('img', { name: chartOf(1, 0) })).toBeVisible();
  await expect(first).toBeVisible();

  await page.getByRole('link', { name: say('learn.learn'), exact: true }).click();
  await expect(page.getByText(pattern`^${like('learn.ways.outages.count', { done: 1, all: /\d+/ })}`)).toBeVisible();
});
