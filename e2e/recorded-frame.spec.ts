import { expect, type Page, test } from '@playwright/test';

/** Holds back what the page asks for until `release`; `asked` resolves when it does. */
async function hold(page: Page, what: RegExp): Promise<{ asked: Promise<unknown>; release(): void }> {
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

test('the default cluster is shown before the engine is there, and acts wait for it', async ({ page }) => {
  const { asked, release } = await hold(page, /engine\.worker/);
  await page.goto('index.html');
  await expect(page.getByRole('button', { name: /^API server, running/ })).toBeVisible();
  await asked;
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  release();
  await page.getByRole('button', { name: 'Skip to the result' }).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
});

test('what was recorded of the default cluster is what the worker says of it', async ({ page }) => {
  await page.addInitScript(() => {
    const said = globalThis as unknown as { firstSaid: Promise<string> };
    const { Worker } = globalThis;
    said.firstSaid = new Promise((resolve) => {
      globalThis.Worker = class extends Worker {
        constructor(address: string | URL, options?: WorkerOptions) {
          super(address, options);
          this.addEventListener('message', ({ data }) => {
            if (data.type === 'frame') resolve(JSON.stringify(data.frame));
          });
        }
      };
    });
  });
  await page.goto('index.html');
  const { said, recorded } = await page.evaluate(async () => {
    const { firstSaid, recordedFrame } = globalThis as unknown as {
      firstSaid: Promise<string>;
      recordedFrame: { frame: object };
    };
    return { said: await firstSaid, recorded: JSON.stringify(recordedFrame.frame) };
  });
  expect(recorded).toBe(said);
});
