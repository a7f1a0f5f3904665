import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { followLessonOfAddress } from './ui/acts/lesson-acts.ts';
import { loadRunOfAddress } from './ui/acts/runs.ts';
import { App } from './ui/app/App.tsx';
import { keepForReload, momentBeforeReload } from './ui/moment/reload.ts';
import { offerOf } from './ui/shared/offer.ts';
import { keepForOffline } from './ui/shared/offline.ts';
import { startOptions } from './ui/shared/start.ts';
import { connectEngine } from './ui/store/connect.ts';
import { keepPreferences, preferences } from './ui/store/preferences.ts';
import { view } from './ui/store/view.ts';
import { resumeClass } from './ui/teach/room.ts';
import './ui/styles/fonts.css';
import './ui/styles/tokens.css';
import './ui/styles/base.css';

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
  if (offerOf('bridge')) void import('./ui/bridge/link.ts').then(({ startBridge }) => startBridge());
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
