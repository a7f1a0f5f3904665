/** Using a lesson's page with the keyboard alone. */
import { expect, type Locator, type Page } from '@playwright/test';
import { say } from './words.ts';

export const prompt = (page: Page): Locator => page.getByRole('textbox', { name: say('terminal.input') });
export const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });

/** Presses Tab, or Shift-Tab, until the keyboard is there. Escape first lets it leave the editor. */
export async function tabTo(page: Page, target: Locator): Promise<void> {
  await expect(target).toBeVisible();
  // Tab passes over a disabled button, and another element may take its place when it is enabled.
  await expect(target).toBeEnabled();
  const element = await target.elementHandle();
  for (let presses = 0; presses < 120; presses++) {
    const keys = await page.evaluate((wanted) => {
      const focused = document.activeElement;
      if (wanted === null || focused === null || wanted.matches(':focus')) return [];
      const host = (wanted.getRootNode() as ShadowRoot).host ?? wanted;
      const isBehind = (focused.compareDocumentPosition(host) & Node.DOCUMENT_POSITION_PRECEDING) !== 0;
      const isInEditor = (focused.shadowRoot?.activeElement ?? focused).matches('.cm-content');
      return [...(isInEditor ? ['Escape'] : []), isBehind ? 'Shift+Tab' : 'Tab'];
    }, element);
    if (keys.length === 0) return;
    for (const key of keys) await page.keyboard.press(key);
  }
  throw new Error(`Tab never gets to ${target}.`);
}

export async function press(page: Page, name: string | RegExp): Promise<void> {
  await tabTo(page, button(page, name));
  await page.keyboard.press('Enter');
}

/** Goes through the tabs of the tools with the arrow key, and chooses one. */
export async function openTab(page: Page, name: string): Promise<void> {
  const row = page.getByRole('tablist').filter({ has: page.getByRole('tab', { name }) });
  const selected = row.getByRole('tab', { selected: true });
  await tabTo(page, selected);
  while ((await row.locator(':focus').textContent()) !== name) await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
}

/** Types lines at the terminal. */
export async function run(page: Page, text: string): Promise<void> {
  await expect(
    page
      .getByRole('tab', { name: say('tasks.terminal') })
      .or(prompt(page))
      .first(),
  ).toBeVisible();
  const tab = page.getByRole('tab', { name: say('tasks.terminal'), selected: false });
  if (await tab.isVisible()) await openTab(page, say('tasks.terminal'));
  await tabTo(page, prompt(page));
  for (const line of text.trimEnd().split('\n')) {
    await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
  }
}
