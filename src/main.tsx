import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { followLessonOfAddress } from './ui/features/acts/lesson-acts.ts';
import { loadRunOfAddress } from './ui/features/acts/runs.ts';
import { keepForReload, momentBeforeReload } from './ui/features/moment/reload.ts';
import { resumeClass } from './ui/features/teach/room.ts';
import { offerOf } from './ui/kit/offer.ts';
import { keepForOffline } from './ui/kit/offline.ts';
import { startOptions } from './ui/kit/start.ts';
import { App } from './ui/pages/full/App.tsx';
import { connectEngine } from './ui/session/connect.ts';
import { keepPreferences, preferences } from './ui/session/preferences.ts';
import { view } from './ui/session/view.ts';
import './ui/kit/styles/fonts.css';
import './ui/kit/styles/tokens.css';
import './ui/kit/styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');

const start = startOptions(location.search);
keepPreferences(() => localStorage);
// Where the guide is no column, a first visitor would not find it.
if (!preferences.getState().visited) view.setState({ sheet: 'guide' });
// The development server can show a made-up cluster: index.html#fixture.
if (import.meta.env.DEV && location.hash.startsWith('#fixture')) {
  const { playFixture } = await import('./ui/testing/play-fixture.ts');
  playFixture(location.hash);
} else {
  connectEngine(start);
  if (offerOf('bridge')) void import('./ui/features/bridge/link.ts').then(({ startBridge }) => startBridge());
  resumeClass();
  const before = momentBeforeReload();
  if (before === undefined) void loadRunOfAddress();
  void keepForReload(before);
  keepForOffline();
  followLessonOfAddress(before === undefined);
  // Also when another run's link is put into the address of this page.
  addEventListener('hashchange', () => void loadRunOfAddress());
}

createRoot(root).render(
  <StrictMode>
    <App addressProblems={start.problems} />
  </StrictMode>,
);
