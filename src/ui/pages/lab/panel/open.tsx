/** Opens the panel of a lab in its frame. */

import { createRoot } from 'react-dom/client';
import { createWorkerSource } from '../../../../client/client.ts';
import { hasPlaceholder } from '../../../../labs/placeholders.ts';
import { blanksToAsk } from '../../../../labs/reader-values.ts';
import { readSavedLab } from '../../../../labs/saved-lab.ts';
import { addressOfHost } from '../../../../model/network/browser-addresses.ts';
import { storeOf } from '../../../../model/objects/object-store.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { openTerminal } from '../../../features/terminal/type-ahead.ts';
import type { Backup } from '../../../kit/backup/backup.ts';
import { missingScripts, updateWith } from '../../../kit/failures/missing-scripts.ts';
import { Page } from '../../../kit/failures/Page.tsx';
import { whenErased } from '../../../kit/storage/erased.ts';
import { type Kept, WorkStorage } from '../../../kit/storage/work-storage.ts';
import { stagingAt } from '../../../lessons/guide/in-frame.ts';
import { openInBrowser } from '../../../session/browser.ts';
import { SessionContext } from '../../../session/context.ts';
import { createSession } from '../../../session/create-session.ts';
import { showTool } from '../../../session/dock.ts';
import { preferences, showTheme } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { followSight } from '../../../session/sight.ts';
import { when } from '../../../session/when.ts';
import { loadPicture } from '../../../stage/Diagram.tsx';
import type { LabPanel, LabSite } from '../api.ts';
import { beginLab, resumeLab, SettingsError, settingsAt } from './begin.ts';
import { editExcerpt, enqueue, leaveFile, turnPage } from './jobs.ts';
import { type Keeping, keepLab, savedOf } from './keep.ts';
import { neededBy } from './needed-files.ts';
import { Panel } from './Panel.tsx';
import { LAB_FORMAT } from './storage.ts';
import { type LabState, labStore, notify } from './store.ts';
import { TEXT } from './text.ts';
import { valuesIn } from './values.ts';

export async function openLab(site: LabSite): Promise<void> {
  preferences.setState({ showMinimap: false });
  followTheme(site);
  let keeping: Keeping | undefined;
  const source = createWorkerSource();
  const session = createSession({
    ...source,
    input(...given) {
      const done = source.input(...given);
      void keeping?.saveAct();
      return done;
    },
  });
  const lab = labStore(session);
  session.view.setState({ address: 'map', ledBy: 'frame', staging: stagingAt(undefined), keepsLayers: true });
  lab.setState({ page: site.page() });
  showTool(session, 'terminal', false);
  terminalsStore(session).subscribe(({ shown }, before) => {
    if (shown?.editor !== undefined && before.shown?.editor === undefined) showTool(session, 'terminal', false);
  });
  const storage = new WorkStorage(LAB_FORMAT, site.key);
  const stop = (stopped: LabState['stopped']): void => {
    keeping?.stop();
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
    keeping?.stop();
    await storage.take();
    await storage.forget();
    site.reopen();
  };
  const taking = storage.take();
  const opening = taking.then((kept) => openCluster(session, site, kept));
  const stopShowing = showProgress(session, site);
  const backup: Backup = {
    work: 'lab',
    fileName: 'orrery-lab.json',
    replaces: true,
    async text() {
      if (lab.getState().stopped !== undefined) return (await taking)?.text ?? '';
      return JSON.stringify(savedOf(session, await session.source.query({ ask: 'run', isQuick: true })));
    },
    read(text) {
      const read = readSavedLab(text);
      if ('problem' in read) return read.problem === 'newer' ? 'newer' : 'other';
      return () => {
        keeping?.stop();
        site.reopen(text);
      };
    },
  };
  updateWith({
    isOutdated: async () => (await site.isOutdated?.()) === true,
    async reload() {
      await keeping?.saveAct();
      // Work that could not be saved exists only here.
      const copy = lab.getState().unsaved === undefined ? undefined : await backup.text();
      site.reopen(copy);
    },
  });
  const isTaken = when(lab, ({ stopped }) => stopped !== undefined).then(({ stopped }) => stopped);
  const [problem] = await Promise.all([
    Promise.race([opening, isTaken, engineFails(session), scriptFails()]),
    loadPicture('map'),
  ]);
  // The newer build may well open what this one cannot.
  if (problem !== undefined && problem.why !== 'taken' && (await site.isOutdated?.())) return site.reopen(site.copy);
  stopShowing();
  createRoot(document.getElementById('root') as HTMLElement).render(
    <Page>
      <SessionContext value={session}>
        <Panel site={site} backup={backup} startAgain={startAgain} />
      </SessionContext>
    </Page>,
  );
  if (problem !== undefined) return stop(problem);
  // The stored lab gives way only to a copy that has been replayed.
  if (site.copy !== undefined) await storage.forget();
  keeping = keepLab(session, storage, site.build, giveWay);
  const reopen = (): void => {
    keeping?.stop();
    site.reopen();
  };
  whenErased(reopen);
  source.subscribe(({ type }) => type === 'died' && lab.getState().unsaved === undefined && reopen());
  lab.subscribe(({ states, placeholders, page }, before) => {
    // The last two decide which buttons ask for a value.
    if (states !== before.states || placeholders !== before.placeholders || page !== before.page) site.show(states);
  });
  site.show(lab.getState().states);
  site.ready(panelOf(session, site));
}

const followTheme = (site: LabSite): void => showTheme(document.documentElement, site.isDark() ? 'dark' : 'light');

/** A replay that is over sooner needs no explanation. */
const QUICK_MS = 1_000;

function showProgress({ past }: Session, site: LabSite): () => void {
  let since: number | undefined;
  return past.subscribe(({ loading }) => {
    if (!loading) return;
    since ??= performance.now();
    if (performance.now() - since > QUICK_MS) site.showProgress(loading);
  });
}

const engineFails = async ({ playback }: Session): Promise<never> => {
  const { missing, stopped } = await when(playback, (state) => (state.missing ?? state.stopped) !== undefined);
  throw new Error(missing ?? stopped);
};

/** Until the panel is drawn, only the site's page can say so. */
async function scriptFails(): Promise<never> {
  await when(missingScripts, ({ retries }) => retries.length > 0);
  throw new Error('A script could not be loaded.');
}

/** Says why there is no cluster, if there is none. What was saved then stays as it is. */
async function openCluster(session: Session, site: LabSite, kept: Kept | undefined): Promise<LabState['stopped']> {
  const lab = labStore(session);
  if (kept === undefined) lab.setState({ unsaved: 'blocked' });
  const reading = settingsAt(site.settings).then((settings) => lab.setState({ settings }));
  const text = site.copy ?? kept?.text;
  const read = text === undefined ? undefined : readSavedLab(text);
  try {
    if (read === undefined) {
      await reading;
      await beginLab(session, lab.getState().settings, site.settings);
      return undefined;
    }
    // A reader who has a cluster can do without the settings.
    const settled = reading.catch(({ message }) => notify(session, message));
    if ('problem' in read) return { why: read.problem === 'newer' ? 'newer' : 'unreadable', text: TEXT[read.problem] };
    const resume = site.copy === undefined && kept?.resume?.build === site.build ? kept.resume : undefined;
    await resumeLab(session, read.lab, resume?.point);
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
    run(job, above = []) {
      leaveFile(session);
      showTool(session, 'terminal', false);
      enqueue(session, { ...job, needs: neededBy(job.steps, above) });
    },
    asksFor: (command) => hasPlaceholder(command.text) && blanksToAsk(command, valuesIn(lab.getState())).length > 0,
    edit(id, excerpt) {
      lab.getState().question?.answer();
      leaveFile(session);
      void editExcerpt(session, id, excerpt).then(() => site.show(lab.getState().states));
    },
    saveAs: (id, text) => lab.setState({ naming: { id, text } }),
    browse: (address) => openInBrowser(session, address),
    serves: (host) => addressOfHost(storeOf(session.mirror), host) !== undefined,
    turnPage: () => turnPage(session, site.page()),
    followTheme: () => followTheme(site),
    see: followSight(session),
    focus: () => openTerminal(session),
  };
}
