import { expect, type Locator, type Page } from '@playwright/test';
import { skipToResult } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { button, commandLine, service } from './locators.ts';
import { RETURNING } from './returning.ts';
import { clustersOfTab } from './stored-clusters.ts';
import { say } from './words.ts';

/** The Service of the suggested web app, with all of its pods ready. */
export const webService = (page: Page): Locator => service(page, 'web', 3);

/** Deploys that app, and waits until the tab has kept the run. */
export async function deployWeb(page: Page): Promise<void> {
  await button(page, say('free-play.deploy')).click();
  await skipToResult(page);
  await webService(page).press('Enter');
  // Some tests take the scripts away next, so those of the details must have arrived.
  await expect(
    page.getByRole('complementary', { name: say('app.inspector') }).getByRole('heading', { name: 'web', exact: true }),
  ).toBeVisible();
  await kept(page, '"selection"');
  await page.keyboard.press('Escape');
}

/** For a server of a test's own: its plain address then leads to the full page. */
export const asReturning = (page: Page): Promise<unknown> =>
  page.addInitScript((keys) => {
    for (const { name, value } of keys) localStorage[name] ??= value;
  }, RETURNING);

/** Waits until one of the tab's stored clusters has that text. */
export const kept = (page: Page, text: string): Promise<void> =>
  expect.poll(async () => (await page.evaluate(clustersOfTab)).join().includes(text)).toBe(true);

export async function typeLine(page: Page, line: string): Promise<void> {
  await commandLine(page).fill(line);
  await commandLine(page).press('Enter');
}

/** A point on the wire that leaves the foot of a node's column. */
export async function wireOf(page: Page, node: string): Promise<{ x: number; y: number }> {
  await untilDrawn(page);
  const line = page.locator(`.react-flow__edge[data-id="kubelet@${node} apiserver"] > path`).first();
  return line.evaluate((path: SVGPathElement) => {
    const { x, y } = path.getPointAtLength(5).matrixTransform(path.getScreenCTM()!);
    return { x, y };
  });
}
