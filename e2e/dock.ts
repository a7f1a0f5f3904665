/** The dock and its tools. */
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { say } from './words.ts';

export type Tool = 'terminal' | 'editor' | 'browser' | 'steps' | 'events' | 'rules';

export const pane = (page: Page, tool: Tool): Locator =>
  page.getByRole('region', { name: say(`dock.tools.${tool}`), exact: true });

export const toolTab = (page: Page, tool: Tool): Locator =>
  page.getByRole('tab', { name: say(`dock.tools.${tool}`), exact: true });

/** By its tab, or by the button that opens a closed dock. */
export const openTerminal = (page: Page): Promise<void> =>
  toolTab(page, 'terminal')
    .or(page.getByRole('button', { name: say('dock.tools.terminal'), exact: true }))
    .first()
    .click();

export const closeEditor = (page: Page): Promise<void> =>
  page.getByRole('button', { name: say('dock.closeTool', { tool: say('dock.tools.editor') }) }).click();

/** The lines of the main steps. */
export const mainSteps = (scope: Page | FrameLocator): Locator =>
  scope.getByRole('list', { name: say('dock-steps.sides.main') }).getByRole('button');
