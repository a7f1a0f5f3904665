/** Opens the panel of a lab in its frame. */

import { createRoot } from 'react-dom/client';
import { createWorkerSource } from '../../../../client/client.ts';
import { readSavedLab } from '../../../../labs/saved-lab.ts';
import { draftsOf } from '../../../features/terminal/typed.ts';
import { Page } from '../../../kit/failures/Page.tsx';
import { SessionContext } from '../../../session/context.ts';
import { createSession } from '../../../session/create-session.ts';
import { preferences, showTheme } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { followSight } from '../../../session/sight.ts';
import { when } from '../../../session/when.ts';
import { loadPicture } from '../../../stage/Diagram.tsx';
import { guidanceAt } from '../../embed/guidance.ts';
import type { LabPanel, LabSite } from '../api.ts';
import { beginLab, resumeLab, SettingsError, settingsAt } from './begin.ts';
import { browse, ingressOf } from './browse.ts';
import { closeFile, enqueue, turnPage } from './jobs.ts';
import { keepLab } from './keep.ts';
import { Panel } from './Panel.tsx';
import { type Kept, LabStorage } from './storage.ts';
import { type LabState, labStore, notify } from './store.ts';
import { TEXT } from './text.ts';

export async function openLab(site: LabSite): Promise<void> {
  preferences.setState({ showMinimap: false });
  followTheme(site);
  const session = createSession(createWorkerSource());
  const lab = labStore(session);
  session.view.setState({ address: 'map', guided: guidanceAt(undefined), keepsLayers: true });
  lab.setState({ page: site.page() });
  const storage = new LabStorage(site.key);
  let stopSaving = (): void => {};
  const stop = (stopped: LabState['stopped']): void => {
    stopSaving();
    session.close();
    lab.setState({ stopped });
    site.lose();
  };
  const giveWay = (): void => {
    // Work that could not be saved exists only here.
    if (lab.getState().unsaved === undefined) stop({ why: 'taken', text: TEXT.taken });
  };
  storage.onTaken(giveWay);
  const startAgain = async (): Promise<void> => {
    stopSaving();
    await storage.take();
    await storage.save({ lab: undefined, resume: undefined });
    site.reopen();
  };
  const opening = storage.take().then((kept) => openCluster(session, site, kept));
  const isTaken = when(lab, ({ stopped }) => stopped !== undefined).then(({ stopped }) => stopped);
  const [problem] = await Promise.all([Promise.race([opening, isTaken, engineFails(session)]), loadPicture('map')]);
  createRoot(document.getElementById('root') as HTMLElement).render(
    <Page>
      <SessionContext value={session}>
        <Panel site={site} startAgain={startAgain} />
      </SessionContext>
    </Page>,
  );
  if (problem !== undefined) return stop(problem);
  stopSaving = keepLab(session, storage, site.build, giveWay);
  lab.subscribe(({ states }, before) => states !== before.states && site.show(states));
  site.show(lab.getState().states);
  site.ready(panelOf(session, site));
}

const followTheme = (site: LabSite): void => showTheme(document.documentElement, site.isDark() ? 'dark' : 'light');

const engineFails = async ({ playback }: Session): Promise<never> => {
  const { missing, stopped } = await when(playback, (state) => (state.missing ?? state.stopped) !== undefined);
  throw new Error(missing ?? stopped);
};

/** Says why there is no cluster, if there is none. What was saved then stays as it is. */
async function openCluster(session: Session, site: LabSite, kept: Kept | undefined): Promise<LabState['stopped']> {
  const lab = labStore(session);
  if (kept === undefined) lab.setState({ unsaved: 'blocked' });
  const reading = settingsAt(site.settings).then((settings) => lab.setState({ settings }));
  const read = kept?.lab === undefined ? undefined : readSavedLab(kept.lab);
  try {
    if (read === undefined) {
      await reading;
      await beginLab(session, lab.getState().settings, site.settings);
      return undefined;
    }
    // A reader who has a cluster can do without the settings.
    const settled = reading.catch(({ message }) => notify(session, message));
    if ('problem' in read) return { why: 'unreadable', text: TEXT[read.problem] };
    await resumeLab(session, read.lab, kept?.resume?.build === site.build ? kept.resume.point : undefined);
    await settled;
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof SettingsError) return { why: 'settings', text: message };
    return { why: 'unreadable', text: TEXT.notReplayed(message) };
  }
}

function panelOf(session: Session, site: LabSite): LabPanel {
  const lab = labStore(session);
  return {
    run(job) {
      const { file } = lab.getState();
      // A reader who has changed a file means the command to see that.
      if (file !== undefined) closeFile(session, draftsOf(session).get(`~/${file}`)?.text);
      lab.setState({ tab: 'terminal' });
      enqueue(session, job);
    },
    saveAs: (id, text) => lab.setState({ naming: { id, text } }),
    browse(address) {
      lab.setState({ tab: 'browser' });
      void browse(session, address);
    },
    serves: (host) => ingressOf(session, host) !== undefined,
    turnPage: () => turnPage(session, site.page()),
    followTheme: () => followTheme(site),
    see: followSight(session),
    focus: () => lab.setState(({ turn = 0 }) => ({ tab: 'terminal', turn: turn + 1 })),
  };
}
