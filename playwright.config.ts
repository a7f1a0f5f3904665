import { defineConfig, devices } from '@playwright/test';
import { RETURNING } from './e2e/returning.ts';
import { testLaunchOptions } from './scripts/run/browser.mjs';
import { browserFilter, browserTests, resultsOf } from './scripts/test/suites.ts';

// Not the port of `npm start`: with that still running, the tests would talk to the wrong server.
const port = Number(process.env.E2E_PORT ?? 4174);
const origin = `http://127.0.0.1:${port}`;

export default defineConfig({
  testDir: 'e2e',
  testMatch: browserTests(),
  ...browserFilter(),
  // A run empties its folder, and `.ci/run` keeps the pictures of both suites.
  outputDir: `test-results/${process.env.SUITE ?? ''}`,
  workers: 2,
  forbidOnly: true,
  timeout: 150_000,
  // Nothing here is timed: a slow machine only takes longer.
  expect: { timeout: 30_000 },
  reporter: [['list'], ['json', { outputFile: resultsOf('e2e') }]],
  use: {
    baseURL: `${origin}/`,
    actionTimeout: 30_000,
    launchOptions: testLaunchOptions(),
    storageState: { cookies: [], origins: [{ origin, localStorage: RETURNING }] },
    // Each has a new profile, for which every test that presents would fetch the whole offline copy.
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
  },
  projects: [{ name: 'chromium', use: { ...devices['Desktop Chrome'], viewport: { width: 1280, height: 800 } } }],
  webServer: {
    command: `node bin/kube-orrery.mjs --no-api --port ${port}`,
    url: `http://127.0.0.1:${port}/`,
    reuseExistingServer: false,
  },
});
