import type { Page } from '@playwright/test';

/** Holds back what the page asks for until `release`; `asked` resolves when it does. */
export async function hold(page: Page, what: RegExp): Promise<{ asked: Promise<unknown>; release(): void }> {
  let release = (): void => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(what, async (route) => {
    await held;
    await route.continue();
  });
  return { asked: page.waitForRequest(what), release };
}
