import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { preferences } from './ui/session/preferences.ts';
import './ui/kit/styles/fonts.css';
import './ui/kit/styles/tokens.css';
import './ui/kit/styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');

/** A page that follows another one: a student's (`#room=`), or the teacher's own with the notes (`#notes=`). */
async function pageOf(link: URLSearchParams) {
  const stage = link.get('notes');
  if (stage !== null) {
    const { listenToStage, NotesPage } = await import('./ui/features/teach/NotesPage.tsx');
    listenToStage(stage);
    return <NotesPage />;
  }
  const { attend, StudentPage } = await import('./ui/features/teach/StudentPage.tsx');
  attend(link);
  return <StudentPage />;
}

// The teacher is the guide here.
preferences.setState({ leftOpen: false });
addEventListener('hashchange', () => location.reload());
void pageOf(new URLSearchParams(location.hash.slice(1))).then((page) =>
  createRoot(root).render(<StrictMode>{page}</StrictMode>),
);
