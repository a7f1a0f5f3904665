import { expect } from '@playwright/test';
import { findFirefox } from '../scripts/run/browser.mjs';
import { type Firefox, launchFirefox } from './firefox.ts';
import {
  applyManifest,
  browseSite,
  EMBEDDINGS,
  firstVisitToReload,
  openChallenge,
  playEmbed,
  playFigure,
  runLab,
  test,
  useSingleFile,
} from './other-browser-journeys.ts';

const executablePath = findFirefox();

/** A policy without `worker-src blob:` forbids a sandboxed frame any worker, and the engine then runs in the frame. */
const FORBIDDEN_WORKER = /Content-Security-Policy: .*\(worker-src\) at blob:null/;

test.describe('in Firefox', () => {
  test.skip(executablePath === undefined, 'no Firefox is installed here');
  test.slow();
  let firefox: Firefox;

  test.beforeAll(async () => {
    firefox = await launchFirefox(executablePath ?? '');
  });
  test.afterEach(() => expect(firefox.errors.filter((error) => !FORBIDDEN_WORKER.test(error))).toEqual([]));
  test.afterAll(() => firefox?.close());

  test('a first visit, a plug, the full page, the terminal and a reload', { tag: '@shortened' }, ({ host }) =>
    firstVisitToReload(firefox, host),
  );
  test('a manifest is written and applied', { tag: '@long' }, ({ host }) => applyManifest(firefox, host));
  test('the Browser shows a site, and follows its link and form', { tag: '@long' }, ({ host }) =>
    browseSite(firefox, host),
  );
  test('a challenge of Learn opens', { tag: '@long' }, ({ host }) => openChallenge(firefox, host));
  test('the single file works from file://, with the terminal and Learn', { tag: '@long' }, () =>
    useSingleFile(firefox),
  );
  test('a figure is recorded with a script of another origin', { tag: '@long' }, ({ host }) =>
    playFigure(firefox, host),
  );
  test('a lab runs from a CDN, and lasts', { tag: '@long' }, ({ host }) => runLab(firefox, host));
  for (const embedding of EMBEDDINGS)
    test(`an embed plays in ${embedding.what}`, { tag: '@long' }, ({ host }) => playEmbed(firefox, host, embedding));
});
