import { findWebKitDriver } from '../scripts/run/browser.mjs';
import type { OtherBrowser } from './other-browser.ts';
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
} from './other-browser-journeys.ts';
import { launchWebKit } from './webdriver.ts';

const driver = findWebKitDriver();

test.describe('in WebKit', () => {
  test.skip(driver === undefined, 'no WebKitGTK is installed here');
  test.slow();
  let webKit: OtherBrowser;

  test.beforeAll(async () => {
    webKit = await launchWebKit(driver ?? '');
  });
  test.afterAll(() => webKit?.close());

  test('a first visit, a plug, the full page, the terminal and a reload', { tag: '@shortened' }, ({ host }) =>
    firstVisitToReload(webKit, host),
  );
  test('a manifest is written and applied', { tag: '@long' }, ({ host }) => applyManifest(webKit, host));
  test('the Browser shows a site, and follows its link and form', { tag: '@long' }, ({ host }) =>
    browseSite(webKit, host),
  );
  test('a challenge of Learn opens', { tag: '@long' }, ({ host }) => openChallenge(webKit, host));
  test('a figure is recorded with a script of another origin', { tag: '@long' }, ({ host }) =>
    playFigure(webKit, host),
  );
  test('a lab runs from a CDN, and lasts', { tag: '@long' }, ({ host }) => runLab(webKit, host));
  for (const embedding of EMBEDDINGS)
    test(`an embed plays in ${embedding.what}`, { tag: '@long' }, ({ host }) => playEmbed(webKit, host, embedding));
});
