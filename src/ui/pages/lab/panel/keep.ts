/** Saves the lab while the reader works. */
import type { SavedLab } from '../../../../labs/saved-lab.ts';
import type { Run } from '../../../../model/runs/run.ts';
import { followMoment } from '../../../features/runs/moment.ts';
import { beforeLeaving, Saver } from '../../../features/runs/saver.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import type { WorkStorage } from '../../../kit/storage/work-storage.ts';
import { askBeforeClosing } from '../../../kit/unsaved.ts';
import type { Session } from '../../../session/session.ts';
import { draftsToStore } from './file-drafts.ts';
import { terminalsOfBlocks } from './jobs.ts';
import { labStore } from './store.ts';

/** A lab with fewer inputs is quickly done again. */
const WORTH_KEEPING = 6;

export function savedOf(session: Session, run: Run): SavedLab {
  const { page, states, queue, placeholders, savedFiles } = labStore(session).getState();
  return {
    format: 'orrery-lab',
    version: 1,
    run,
    page,
    terminal: terminalsStore(session).getState().current,
    done: Object.keys(states).filter((id) => states[id] === 'done' || states[id] === 'open'),
    running: Object.fromEntries([...terminalsOfBlocks(session)].filter(([id]) => states[id] === 'open')),
    queue,
    drafts: draftsToStore(session),
    placeholders,
    savedFiles,
  };
}

export interface Keeping {
  /** Call it as soon as an act is sent. The worker answers in order, so the act is saved before it shows any output. */
  saveAct(): Promise<void>;
  stop(): void;
}

export function keepLab(session: Session, storage: WorkStorage<SavedLab>, build: string, onTaken: () => void): Keeping {
  let newest: Run | undefined;
  let isStopped = false;
  const saver = new Saver({
    storage,
    build,
    takePoint: () => session.source.query({ ask: 'resumePoint' }),
    report(saving) {
      if (saving === 'taken') return onTaken();
      labStore(session).setState({ unsaved: saving === 'saved' ? undefined : saving });
      askBeforeClosing('lab', saving !== 'saved' && !isStopped);
    },
  });

  function saveAtOnce(): void {
    if (newest !== undefined && !isStopped) storage.saveAtOnce(savedOf(session, newest));
  }

  async function saveAct(): Promise<void> {
    const run = await session.source.query({ ask: 'run', isQuick: true });
    newest = run;
    saveAtOnce();
    if (run.inputs.length >= WORTH_KEEPING) labStore(session).setState({ isWorthKeeping: true });
  }

  const listening = new AbortController();
  beforeLeaving(saveAtOnce, listening.signal);
  const stop = followMoment(session, ({ sight: _, ...run }) => {
    newest = run;
    const lab = savedOf(session, run);
    void saver.save(lab, String(run.inputs.length), JSON.stringify({ ...lab, run: undefined }));
  });
  return {
    saveAct,
    stop() {
      isStopped = true;
      saver.stop();
      askBeforeClosing('lab', false);
      listening.abort();
      stop();
    },
  };
}
