import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { LatestCommand, TaskReport } from '../../../lessons/format/calls.ts';
import { terminalsStore } from '../../features/terminal/terminals.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { repeat } from '../../kit/repeat.ts';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import { isPast } from '../../session/playback.ts';
import type { Session } from '../../session/session.ts';
import { prepareConclusion } from '../player/off-script.ts';
import { report } from '../player/runner.ts';
import { lessonStore, stopOf } from '../player/store.ts';
import { areAllDone, keepMarks, marksOf, openTaskOf, taskQuestionOf } from '../player/task-stops.ts';
import { useLesson } from '../player/use-lesson.ts';
import { forgetFiles, takeFiles } from './files.ts';
import { untilShown } from './until-shown.ts';

/** The reader's last command in the present stop, what has been damaged in it, and which task only needs time. */
export const latestStore = perSession(() =>
  createImmerStore<
    Partial<LatestCommand> &
      Pick<TaskReport, 'damage' | 'underWay' | 'needsNoMore' | 'shortfall'> & {
        readonly typedAt?: object;
      }
  >({}),
);

/** Whether the reader has entered a command that the latest report does not know yet. */
export function useIsRunning(): boolean {
  const session = useSession();
  const known = useStore(latestStore(session), ({ typedAt }) => typedAt);
  return useStore(terminalsStore(session), ({ typedAt }) => typedAt !== known);
}

const MARK_EVERY_MS = 400;
/** Marking may take this share of the engine's time. */
const SHARE_OF_TIME = 0.2;

/** While the present stop has tasks: lets the cluster run in real time, marks the tasks and reads the edited files. */
export function useMarking(isHeld = false, looksAhead = false): void {
  const session = useSession();
  const visit = useLesson(({ lesson, visits, index, isBusy }) =>
    !(isBusy || isHeld) && lesson?.stops[index]?.tasks && visits[index] ? `${index} ${visits[index].at}` : undefined,
  );
  useEffect(() => {
    if (visit === undefined) return;
    const { speed } = session.playback.getState();
    session.source.speed(stopOf(lessonStore(session).getState())?.speed ?? 1);
    // A stop that the reader has come back to stands still, or the later stops would be replayed.
    if (!isPast(session.playback.getState())) session.source.play();
    const pauseAfter = (tookMs: number): number => Math.max(MARK_EVERY_MS, Math.min(tookMs, 400) / SHARE_OF_TIME);
    const stop = repeat(() => mark(session, undefined, looksAhead), pauseAfter);
    return () => {
      stop();
      forgetFiles(session);
      latestStore(session).setState({}, true);
      session.source.speed(speed);
    };
  }, [session, visit, looksAhead]);
}

/** Marks the tasks now, or after letting so much time pass in the cluster. */
export async function mark(session: Session, passMs?: number, looksAhead = false): Promise<void> {
  const asked = lessonStore(session).getState();
  try {
    const { current: terminal, typedAt } = terminalsStore(session).getState();
    const { marks, files, latest, damage, underWay, needsNoMore, shortfall } = await call(session, 'lessons', 'mark', {
      ...taskQuestionOf(asked),
      passMs,
      terminal,
      looksAhead: looksAhead && !isPast(session.playback.getState()),
    });
    const { visits, index, isBusy, lesson } = lessonStore(session).getState();
    if (isBusy || lesson !== asked.lesson || index !== asked.index || visits[index]?.at !== asked.visits[index]?.at)
      return;
    takeFiles(session, files);
    const open = openTaskOf(asked);
    latestStore(session).setState({
      line: latest?.line,
      output: latest?.output,
      typedAt,
      damage,
      shortfall: asked.isHomework ? undefined : shortfall,
      needsNoMore: marks[open]?.isDone ? open : needsNoMore,
      // What was said about the task stays until its tick is shown.
      ...(!marks[open]?.isDone && { underWay }),
    });
    if (looksAhead && marks[open]?.isDone) {
      // The hints are out of date while the tick waits for the picture.
      keepMarks(
        session,
        marksOf(asked).map(({ isDone, early }) => ({ isDone, early })),
      );
      if (areAllDone(marks)) void prepareConclusion(session);
      const sayToWatch = (): void => latestStore(session).setState({ underWay: open });
      if (!(await untilShown(session, areAllDone(marks), sayToWatch))) return;
    }
    keepMarks(session, marks);
  } catch (error) {
    if (lessonStore(session).getState().lesson === asked.lesson) await report(session, error);
  }
}
