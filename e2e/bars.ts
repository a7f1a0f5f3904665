/** The two bars of the full page, and the menu beside a selection. */
import type { Locator, Page } from '@playwright/test';
import { button } from './locators.ts';
import { like, pattern, say } from './words.ts';

export const upperBar = (page: Page): Locator => page.getByRole('banner');

export const lowerBar = (page: Page, language?: string): Locator =>
  page.getByRole('region', { name: say('app.lowerBar', {}, language) });

/** It opens the menu of steps, branches and speeds. */
export const clockButton = (page: Page, language?: string): Locator =>
  button(lowerBar(page, language), like('app.clock', {}, language));

/** Which step of a story is told, such as "2 of 9". */
export const storyPlace = (page: Page, place: number | RegExp, count: number | RegExp): Locator =>
  lowerBar(page).getByText(pattern`^${like('story-controls.placeOf', { place, count })}$`);

/** The button Break, while so many faults are active and planned. */
export const breakButton = (page: Page, count: number, planned = 0): Locator =>
  button(upperBar(page), pattern`^${say('commands.break')} ${say('app.activeFaults', { count, planned })}$`);

export const selectionMenu = (page: Page): Locator => page.getByRole('group', { name: like('free-play.actionsOf') });

export const openShowMenu = (page: Page): Promise<void> =>
  button(upperBar(page), pattern`^${say('diagram.showLayers')}$`).click();

/** An item of the open menu, whether it is a switch or not. */
export const menuItem = (page: Page, name: string): Locator =>
  page.getByRole('menuitem', { name, exact: true }).or(page.getByRole('menuitemcheckbox', { name, exact: true }));

export async function chooseInShowMenu(page: Page, name: string): Promise<void> {
  await openShowMenu(page);
  await menuItem(page, name).click();
}

/** Opens a panel, or closes it if it is open. */
export const togglePanel = (page: Page, panel: 'editor' | 'rules' | 'messages'): Promise<void> =>
  chooseInShowMenu(page, say(panel === 'messages' ? 'app.everyMessage' : `dock.tools.${panel}`));

export async function chooseUnderMore(page: Page, name: string): Promise<void> {
  await button(selectionMenu(page), pattern`^${say('free-play.more')}$`).click();
  await menuItem(page, name).click();
}

/** The button Next, while a story has a step to come. Before a long wait it is called Skip. */
export const nextStep = (page: Page, language?: string): Locator =>
  lowerBar(page, language).getByRole('button', {
    name: pattern`^(${say('story-controls.next', {}, language)}|${say('story-controls.skip', {}, language)})$`,
    disabled: false,
  });

export async function goForward(page: Page, item: string, language?: string): Promise<void> {
  await button(lowerBar(page, language), say('story-controls.forward', {}, language)).click();
  await menuItem(page, item).click();
}

/** Waits for a story, and goes to its end. */
export async function skipToResult(page: Page, language?: string): Promise<void> {
  await nextStep(page, language).waitFor();
  await goForward(page, say('free-play.hurry', {}, language), language);
}
