import { type ReactNode, use } from 'react';
import { renderPage } from './ui/kit/failures/render-page.tsx';
import { STUDENT } from './ui/lessons/teach/text.ts';
import { SessionContext } from './ui/session/context.ts';
import { createSession } from './ui/session/create-session.ts';
import { preferences } from './ui/session/preferences.ts';
import type { Session } from './ui/session/session.ts';
import './words/index.ts';
import { createWorkerSource } from './client/client.ts';
import './ui/kit/styles/fonts.css';
import './scene/kit/tokens.css';
import './ui/kit/styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');
document.title = STUDENT.pageTitle;

/** A page that follows another one: a student's (`#room=`), or the teacher's own with the notes (`#notes=`). */
async function pageOf(session: Session, link: URLSearchParams) {
  const stage = link.get('notes');
  if (stage !== null) {
    const { listenToStage, NotesPage } = await import('./ui/pages/class/NotesPage.tsx');
    listenToStage(session, stage);
    return <NotesPage />;
  }
  const { attend, StudentPage } = await import('./ui/pages/class/StudentPage.tsx');
  void attend(session, link);
  return <StudentPage />;
}

// The teacher is the guide here.
preferences.setState({ leftOpen: false });
const session = createSession(createWorkerSource());
addEventListener('hashchange', () => location.reload());
const page = pageOf(session, new URLSearchParams(location.hash.slice(1)));
const Loaded = (): ReactNode => use(page);
renderPage(
  root,
  <SessionContext value={session}>
    <Loaded />
  </SessionContext>,
);
