/** The runs of an outage: the first without a fix, and the latest with one. Each is a branch of the cluster's history. */

import type { OutageRun } from '../../../../lessons/format/outage.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { repeat } from '../../../kit/repeat.ts';
import { report, restartStop } from '../../../lessons/player/runner.ts';
import { lessonStore, stopDataNow, stopOf } from '../../../lessons/player/store.ts';
import { forgetFiles, saveFiles } from '../../../lessons/tasks/files.ts';
import { mark } from '../../../lessons/tasks/use-marking.ts';
import { call } from '../../../session/calls.ts';
import { perSession } from '../../../session/per-session.ts';
import type { Session } from '../../../session/session.ts';

export interface KeptRun extends OutageRun {
  readonly branch: number;
}

/** The place of one of the outage's fixes, or the reader's own. */
export type Remedy = number | 'own';

export interface Runs {
  readonly first?: KeptRun;
  readonly fix?: Remedy;
  readonly second?: KeptRun;
  /** Whether each fix that was tried has prevented the outage. */
  readonly tried: Readonly<Partial<Record<Remedy, boolean>>>;
  readonly isBusy: boolean;
}

const NO_RUNS: Runs = { tried: {}, isBusy: false };
export const runsStore = perSession(() => createImmerStore<Runs>(NO_RUNS));

/** Undefined until its trigger is pulled. */
export const presentRun = ({ first, fix, second }: Runs): KeptRun | undefined => (fix === undefined ? first : second);

/** The reader has tools only while they prepare a fix of their own. */
export const isOwnFixOpen = (runs: Runs): boolean =>
  runs.fix === 'own' && presentRun(runs) === undefined && !runs.isBusy;

const LOOK_EVERY_MS = 150;

async function whileBusy(session: Session, work: () => Promise<void>): Promise<void> {
  const store = runsStore(session);
  if (store.getState().isBusy) return;
  store.setState({ isBusy: true });
  try {
    await work();
  } catch (error) {
    await report(session, error);
  } finally {
    store.setState({ isBusy: false });
  }
}

function keep(session: Session, run: OutageRun): void {
  const { fix, tried } = runsStore(session).getState();
  const kept = { ...run, branch: session.mirror.branch };
  runsStore(session).setState(fix === undefined ? { first: kept } : { second: kept });
  if (run.result === undefined) return;
  session.source.pause();
  if (fix === undefined) return;
  runsStore(session).setState({ tried: { ...tried, [fix]: run.result === 'prevented' } });
  if (run.result === 'prevented') lessonStore(session).setState({ phase: 'reached' });
}

/** The cluster goes back to the beginning when the card opens. */
const openings = perSession((): { latest?: Promise<void> } => ({}));

export async function pullTrigger(session: Session): Promise<void> {
  await openings(session).latest;
  if (presentRun(runsStore(session).getState()) !== undefined) return;
  await whileBusy(session, async () => {
    saveFiles(session);
    keep(session, await call(session, 'lessons', 'outage', { stopData: stopDataNow(session) }));
    session.source.speed(stopOf(lessonStore(session).getState())?.speed ?? 2);
    session.source.play();
  });
}

/** Goes back to the healthy cluster, applies the fix if there is one, and lets time run. */
export const rewind = (session: Session, fix?: Remedy): Promise<void> =>
  whileBusy(session, async () => {
    runsStore(session).setState({ fix, second: undefined });
    const { visits, index } = lessonStore(session).getState();
    if (session.playback.getState().newest > (visits[index]?.at ?? 0)) await restartStop(session);
    forgetFiles(session);
    if (typeof fix === 'number') await call(session, 'lessons', 'fix', { stopData: stopDataNow(session), index: fix });
    session.source.speed(1);
    session.source.play();
  });

async function look(session: Session): Promise<void> {
  const asked = runsStore(session).getState();
  const run = presentRun(asked);
  if (asked.isBusy || run?.result !== undefined) return;
  if (run === undefined) return asked.fix === 'own' ? mark(session) : undefined;
  const seen = await call(session, 'lessons', 'outage', { stopData: stopDataNow(session), run });
  if (runsStore(session).getState() === asked) keep(session, seen);
}

/** Starts with the healthy cluster, and follows each run until the returned function is called. */
export function followRuns(session: Session): () => void {
  const opening = rewind(session);
  openings(session).latest = opening;
  const stop = repeat(async () => {
    await opening;
    await look(session).catch((error) => report(session, error));
  }, LOOK_EVERY_MS);
  return () => {
    stop();
    runsStore(session).setState(NO_RUNS, true);
  };
}
