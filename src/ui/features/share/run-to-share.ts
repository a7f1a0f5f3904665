/** Whatever hands a run to somebody else gets it from here. */
import type { Run } from '../../../model/runs/run.ts';
import { hasOwnText, needsChoice, type Shareable } from '../../../model/runs/sharing.ts';
import { openBackgroundEngine } from '../../session/background-engine.ts';
import { runThatStopped } from '../../session/cluster.ts';
import { guideOf } from '../../session/guide.ts';
import { sayWhile } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { askAboutSecrets, mayShare, SHARE } from '../../session/sharing.ts';

/** The run up to the shown moment, before the user has chosen. Rejects if they keep the copy of a real cluster private. */
export async function prepare(session: Session, sight?: object): Promise<Shareable> {
  const hasStopped = session.playback.getState().stopped !== undefined;
  const run = hasStopped ? runThatStopped(session) : await session.source.query({ ask: 'runUpToHere', sight });
  if (!run) throw new Error('there is no run');
  if (!mayShare(run)) throw new Error(SHARE.keptPrivate);
  if (!hasStopped && !hasOwnText(run)) return { run, withSecrets: run, replaced: [], others: [], inArchives: [] };
  return shareableOf(session, run);
}

export async function shareableOf(session: Session, run: Run): Promise<Shareable> {
  const engine = openBackgroundEngine();
  try {
    const looking = engine.call('sharing', 'shareable', { run, published: guideOf(session)?.written });
    return await sayWhile(session, SHARE.looking, looking);
  } finally {
    engine.close();
  }
}

export const needsQuestion = (about: Shareable): boolean => needsChoice(about) || about.changes !== undefined;

/** Asks only if there is something to decide. Undefined if the user has cancelled. */
export async function chosenRun(session: Session, about: Shareable): Promise<Run | undefined> {
  const choice = needsQuestion(about) ? await askAboutSecrets(session, about) : 'stand-ins';
  return choice && (choice === 'included' ? about.withSecrets : about.run);
}

/** Rejects if the user decides to keep it private. */
export async function runToShare(session: Session): Promise<Run> {
  const run = await chosenRun(session, await prepare(session));
  if (run === undefined) throw new Error(SHARE.cancelled);
  return run;
}
