// @module-tag slow

/** The real Node.js is the judge: the apps in testdata/ must answer, print and end in the same way under both. */
import { describe, expect, it } from 'vitest';
import { type App, appsIn } from './test-apps.ts';
import { runBoth } from './test-real-node.ts';

async function compare(app: App): Promise<void> {
  const { model, real } = await runBoth(app);
  expect(model).toEqual(real);
}

// Other versions word some messages differently, and Windows has other paths and no signals.
describe.runIf(process.version.startsWith('v20.') && process.platform === 'linux')('as in the real Node.js', () => {
  it.each(appsIn('servers.txt'))('$name', compare);
  it.each(['scripts.txt', 'failures.txt', 'packages.txt'].flatMap(appsIn))('$name', { tags: 'long' }, compare);
});
