/** What tests do in free play to a cluster that stands still, so that they see the same moments on every machine. */
import { expect, type Locator, type Page } from '@playwright/test';
import { clockButton, nextStep, skipToResult } from './bars.ts';
import { typeLine, webService } from './free-play.ts';
import { button, node, terminalOutput } from './locators.ts';
import { advance } from './time.ts';
import { pattern, say } from './words.ts';

export const manifestEditor = (page: Page): Locator => page.getByRole('textbox', { name: say('editor.manifest') });

/** The editor's line that says how many objects were accepted. */
export const applySummary = (page: Page): Locator =>
  page.getByRole('region', { name: say('editor.result') }).getByRole('status');

const pauseButton = (page: Page): Locator => button(page, pattern`^${say('app.pause')}`);

export const pause = (page: Page): Promise<void> => pauseButton(page).click();

export const play = (page: Page): Promise<void> => button(page, pattern`^${say('app.play')}`).click();

/** Deploys the suggested web app, and leaves the cluster paused at the end of that story. */
export async function deployAndPause(page: Page): Promise<void> {
  await button(page, say('free-play.deploy')).click();
  await expect(nextStep(page)).toBeVisible();
  if (await pauseButton(page).isVisible()) await pause(page);
  await skipToResult(page);
  await expect(webService(page)).toBeVisible();
  await expect(nextStep(page)).toBeHidden();
  await podsArrive(page);
}

/** A pod sets out so slowly that it seems to stand still, and a click would miss it. */
const podsArrive = (page: Page): Promise<void> =>
  page.locator('.react-flow__node').evaluateAll(async (boxes) => {
    await Promise.allSettled(boxes.flatMap((box) => box.getAnimations()).map(({ finished }) => finished));
  });

/** Applies a text with the open editor of a paused page, and lets so many seconds pass. */
export async function applyAndAdvance(page: Page, text: string, seconds: number): Promise<void> {
  await manifestEditor(page).fill(text);
  await manifestEditor(page).press('Control+Enter');
  await expect(applySummary(page)).toBeVisible();
  await advance(page, seconds);
}

/** Types a line in the open terminal. Then it pauses, and lets so many seconds pass. */
export async function typeAndAdvance(page: Page, line: string, seconds: number): Promise<void> {
  await typeLine(page, line);
  await expect(terminalOutput(page)).toContainText(line);
  await advance(page, seconds);
}

export async function chooseForNode(page: Page, name: string, item: string): Promise<void> {
  await node(page, name).click({ button: 'right' });
  await page.getByRole('menuitem', { name: item }).click();
}

export const cutPower = (page: Page, name: string): Promise<void> =>
  chooseForNode(page, name, say('commands.power-off'));

export async function chooseInMainMenu(page: Page, item: string): Promise<void> {
  await button(page, pattern`^${say('app.product')}`).click();
  await page.getByRole('menuitem', { name: item }).click();
}

export async function chooseInShareMenu(page: Page, item: string): Promise<void> {
  await page
    .getByRole('banner')
    .getByRole('button', { name: say('app.share'), exact: true })
    .click();
  await page.getByRole('menuitem', { name: item }).click();
}

export async function add(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: say('free-play.add.title'), exact: true }).click();
  await page.getByRole('menuitem').getByText(item, { exact: true }).click();
}

/** Adds a ready-made part under the name that its form suggests. */
export async function addPart(page: Page, thing: string): Promise<void> {
  await add(page, say(`free-play.add.things.${thing}`));
  await page
    .getByRole('dialog')
    .getByRole('button', { name: say('create.create'), exact: true })
    .click();
}

const listedSteps = (page: Page): Locator =>
  page.getByRole('group', { name: say('free-play.told') }).getByRole('menuitemradio');

export async function goToStep(page: Page, title: string): Promise<void> {
  await expect.poll(() => stepsSoFar(page)).toContainEqual(expect.stringContaining(title));
  await clockButton(page).press('Enter');
  await listedSteps(page).filter({ hasText: title }).press('Enter');
}

export async function stepsSoFar(page: Page): Promise<string[]> {
  await clockButton(page).press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  const texts = await listedSteps(page).allTextContents();
  await page.keyboard.press('Escape');
  return texts;
}
