/** The page of a first visit. src/boot.ts runs it in place of src/main.tsx, to which it hands its run at the end. */
import { type ReactNode, useState } from 'react';
import type { RecordedVisit } from './model/first-visit.ts';
import { renderPage } from './ui/kit/failures/render-page.tsx';
import { rememberVisit, TOUR } from './ui/kit/first-visit.ts';
import { takeFontsAfter } from './ui/kit/fonts.ts';
import { Tour } from './ui/pages/visit/tour.ts';
import { Visit } from './ui/pages/visit/Visit.tsx';
import { SessionContext } from './ui/session/context.ts';
import { createSession } from './ui/session/create-session.ts';
import { keepPreferences } from './ui/session/preferences.ts';
import { createWorkerSource } from './worker/client.ts';
import { loadRecording, RECORDED_VISIT_SCRIPT } from './worker/recorded/recording.ts';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');

keepPreferences(() => localStorage);
const recording = loadRecording<RecordedVisit>(RECORDED_VISIT_SCRIPT);
void takeFontsAfter(recording);
// The first picture is drawn before the engine takes the connection and a core.
const drawn = recording.then(() => new Promise((resolve) => setTimeout(resolve, 300)));
const session = createSession(
  createWorkerSource({ startsAfter: drawn, after: drawn.then(() => import('./words/index.ts')) }),
);

function Page({ tour }: { readonly tour: Tour }): ReactNode {
  const [fullPage, setFullPage] = useState<ReactNode>();
  const leave = async (): Promise<void> => {
    rememberVisit();
    const address = new URL(location.href);
    address.searchParams.delete(TOUR);
    history.replaceState(null, '', address);
    const [{ continueRun }] = await Promise.all([import('./ui/pages/full/continue-run.tsx'), tour.leave()]);
    setFullPage(continueRun(session));
  };
  return <SessionContext value={session}>{fullPage ?? <Visit tour={tour} onLeave={leave} />}</SessionContext>;
}

void recording.then((recorded) => renderPage(root, <Page tour={new Tour(session, recorded)} />));
