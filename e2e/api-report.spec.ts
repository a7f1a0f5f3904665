import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { apiReport, REPORT } from '../scripts/generate/api-report.mjs';

// It needs no browser, but it does need the build.
test("the package's public API is what the committed report says", () => {
  const advice = 'If the change is intended, run `npm run api` and commit the report.';
  expect(apiReport(), advice).toBe(readFileSync(REPORT, 'utf8'));
});
