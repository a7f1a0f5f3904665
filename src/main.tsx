import { createWorkerSource } from './client/client.ts';
import { FIRST_VIEW, isMap } from './model/view-addresses.ts';
import { loadPictureActions } from './ui/features/diagram/perform.ts';
import { workToResume } from './ui/features/runs/kept.ts';
import { keepForReload } from './ui/features/runs/reload.ts';
import { loadRunOfAddress } from './ui/features/runs/runs.ts';
import { askedOfFullPage } from './ui/kit/expected-start.ts';
import { renderPage } from './ui/kit/failures/render-page.tsx';
import { takeFontsAfter } from './ui/kit/fonts.ts';
import { offerOf } from './ui/kit/offer.ts';
import { keepForOffline } from './ui/kit/offline/keep-used.ts';
import { startOptions } from './ui/kit/start.ts';
import { followLessonOfAddress } from './ui/lessons/guide/support.ts';
import { resumeClass } from './ui/lessons/teach/room.ts';
import { App } from './ui/pages/full/App.tsx';
import { SessionContext } from './ui/session/context.ts';
import { createSession } from './ui/session/create-session.ts';
import { hasLesson } from './ui/session/guide.ts';
import { keepPreferences } from './ui/session/preferences.ts';
import { stepOutOnBack } from './ui/session/step-out.ts';
import { setChoice } from './ui/session/view.ts';
import { loadPicture } from './ui/stage/Diagram.tsx';
import { SITE } from './words/site-pages.ts';
import './ui/kit/styles/fonts.css';
import './scene/kit/tokens.css';
import './ui/kit/styles/base.css';
import './ui/pages/full/welcome.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');
document.title = SITE.pageTitle;

// The development server has no src/boot.ts to choose the page.
if (import.meta.env.DEV && (await import('./ui/kit/first-visit.ts')).isFirstVisit()) {
  await import('./ui/pages/visit/start.tsx');
  await new Promise(() => {});
}

const start = startOptions(askedOfFullPage());
keepPreferences(() => localStorage);
// The development server can show a made-up cluster: index.html#fixture.
const isFixture = import.meta.env.DEV && location.hash.startsWith('#fixture');
const pictureLoaded = loadPicture();
void takeFontsAfter(pictureLoaded);
// Only what the engine reports needs the rest of the words, and they arrive long before it.
const after = pictureLoaded.then(() => import('./words/index.ts'));
if (isFixture) await after;
const session = createSession(
  isFixture
    ? (await import('./ui/testing/play-fixture.ts')).playFixture(location.hash)
    : createWorkerSource({ ...start, startsAfter: pictureLoaded, after }),
);
session.view.setState({ address: start.view, map: isMap(start.view) ? start.view : FIRST_VIEW });
setChoice(session, 'layers', start.layers);
if (!isFixture) {
  const before = workToResume();
  const hasShop = start.hasShop && before === undefined;
  // The untouched shop is not stored, so a reload must find it in the address, which soon names the view.
  if (hasShop && location.search === '') history.replaceState(history.state, '', '?shop');
  session.source.create(start.options, { playing: start.playing, speed: start.speed, pods: start.pods, hasShop });
  if (offerOf('bridge')) void import('./ui/features/bridge/link.ts').then(({ startBridge }) => startBridge(session));
  resumeClass(session);
  if (before === undefined) void loadRunOfAddress(session);
  if (before === undefined && new URLSearchParams(location.search).has('operator'))
    void loadPictureActions().then(({ openTemplate }) => openTemplate(session));
  void keepForReload(session, before === undefined ? 'address' : 'kept');
  stepOutOnBack(session, () => !hasLesson(session));
  keepForOffline();
  followLessonOfAddress(session, before === undefined);
  // Also when another run's link is put into the address of this page.
  addEventListener('hashchange', () => void loadRunOfAddress(session));
}

renderPage(
  root,
  <SessionContext value={session}>
    <App addressProblems={start.problems} />
  </SessionContext>,
);
