import { expect, test } from '@playwright/test';
import { STRICT, someHost } from './some-host.ts';

/** It needs a picture, the terminal, and a controller that is missed only in the middle of the run. */
const FIGURE = 'view: idea/jobs\nprepare: kubectl create job once --image=busybox:1.37 -- sleep 600';

test('a figure loads its parts from another origin where a policy forbids workers', async ({ page }) => {
  const orrery = await someHost('/orrery/', { headers: STRICT });
  const docs = await someHost('/', {
    headers: { 'content-security-policy': `script-src ${orrery.url}; worker-src 'none'` },
    pages: {
      '/': `<!doctype html><title>Docs</title><script src="${orrery.url}kube-orrery.js"></script><pre class="orrery">${FIGURE}</pre>`,
    },
  });
  try {
    await page.goto(docs.url);
    await expect(page.getByRole('img').getByText('once', { exact: true })).toBeVisible({ timeout: 60_000 });
    await expect(page.locator('script[src*="/controllers.worker-"]')).toHaveCount(1);
    await expect(page.locator('script[src*="/helm.worker-"]')).toHaveCount(0);
    expect(orrery.missing).toEqual([]);
  } finally {
    orrery.close();
    docs.close();
  }
});

test('a figure’s worker waits for a missing part instead of starting again', { tag: '@long' }, async ({ page }) => {
  const orrery = await someHost('/orrery/', { headers: STRICT });
  const docs = await someHost('/', {
    pages: {
      '/': `<!doctype html><title>Docs</title><script src="${orrery.url}kube-orrery.js"></script><pre class="orrery">${FIGURE}</pre>`,
    },
  });
  // A job that starts again loads its part through `load`, which fails here for the controllers.
  await page.context().route('**/figures/engine.js', async (route) => {
    const response = await route.fetch();
    const refusal = `;{ const { load } = orreryFigureScripts;
      orreryFigureScripts.load = (file) => file.startsWith('./controllers.') ? Promise.reject(file) : load(file); }`;
    await route.fulfill({ response, body: `${await response.text()}\n${refusal}` });
  });
  try {
    await page.goto(docs.url);
    await expect(page.getByRole('img').getByText('once', { exact: true })).toBeVisible({ timeout: 60_000 });
  } finally {
    orrery.close();
    docs.close();
  }
});
