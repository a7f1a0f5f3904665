/** The page of a first visit. src/boot.ts runs it in place of src/main.tsx, to which it hands its run at the end. */
import { type ReactNode, useState } from 'react';
import { createWorkerSource, loadVisitRecording } from '../../../client/client.ts';
import { SITE } from '../../../words/site-pages.ts';
import { renderPage } from '../../kit/failures/render-page.tsx';
import { rememberVisit, TOUR } from '../../kit/first-visit.ts';
import { takeFontsAfter } from '../../kit/fonts.ts';
import { keepWholeOnceInstalled } from '../../kit/offline/installed.ts';
import { SessionContext } from '../../session/context.ts';
import { createSession } from '../../session/create-session.ts';
import { keepPreferences } from '../../session/preferences.ts';
import { Tour } from './tour.ts';
import { Visit } from './Visit.tsx';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');
document.title = SITE.pageTitle;

keepPreferences(() => localStorage);
keepWholeOnceInstalled();
const recording = loadVisitRecording();
void takeFontsAfter(recording);
// The first picture is drawn before the engine takes the connection and a core.
const drawn = recording.then(() => new Promise((resolve) => setTimeout(resolve, 300)));
const session = createSession(
  createWorkerSource({ startsAfter: drawn, after: drawn.then(() => import('../../../words/index.ts')) }),
);

function Page({ tour }: { readonly tour: Tour }): ReactNode {
  const [fullPage, setFullPage] = useState<ReactNode>();
  const leave = async (): Promise<void> => {
    rememberVisit();
    const address = new URL(location.href);
    address.searchParams.delete(TOUR);
    history.replaceState(null, '', address);
    const [{ continueRun }] = await Promise.all([import('../full/continue-run.tsx'), tour.leave()]);
    setFullPage(continueRun(session));
  };
  return <SessionContext value={session}>{fullPage ?? <Visit tour={tour} onLeave={leave} />}</SessionContext>;
}

void recording.then((recorded) => renderPage(root, <Page tour={new Tour(session, recorded, history.state?.tour)} />));
