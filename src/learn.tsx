import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { PageData } from './ui/learn/catalogue.ts';
import { Learn } from './ui/learn/Learn.tsx';
import { keepProgress } from './ui/learn/progress.ts';
import { keepForOffline } from './ui/shared/offline.ts';
import { preferences, readPreferences, showTheme } from './ui/store/preferences.ts';
import './ui/styles/fonts.css';
import './ui/styles/tokens.css';
import './ui/styles/base.css';
import './ui/learn/learn.css';
import './ui/learn/parts.css';

const root = document.getElementById('root');
const written = document.getElementById('page-data')?.textContent;
if (root === null || !written) throw new Error('The page has no elements #root and #page-data.');
const data: PageData = JSON.parse(written);

// Lessons are written for the gist, whatever was chosen for free play.
preferences.setState({ ...readPreferences(() => localStorage), telling: 'gist' });
showTheme(document.documentElement, preferences.getState().theme);
keepForOffline();
keepProgress();
// The Back button may bring this page back as it was before a lesson.
addEventListener('pageshow', keepProgress);

createRoot(root).render(
  <StrictMode>
    <Learn data={data} />
  </StrictMode>,
);
