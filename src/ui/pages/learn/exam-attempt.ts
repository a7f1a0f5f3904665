/** An attempt at an exam is part of the lesson's place, so it is kept with the cluster across a reload. */
import { useEffect } from 'react';
import { type Exam, type ExamAttempt, examScoreOf, percentOf } from '../../../lessons/format/exam.ts';
import { report } from '../../lessons/player/runner.ts';
import { lessonStore, stopDataNow } from '../../lessons/player/store.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { note, progress, progressIdOf } from './progress/progress.ts';

export const deadlineOf = ({ minutes }: Exam, { startedAt }: ExamAttempt): number => startedAt + minutes * 60_000;

export function changeAttempt(session: Session, change: Partial<ExamAttempt>): void {
  const { attempt } = lessonStore(session).getState();
  if (attempt !== undefined) lessonStore(session).setState({ attempt: { ...attempt, ...change } });
}

export function endAttempt(session: Session, exam: Exam): void {
  const { attempt } = lessonStore(session).getState();
  if (attempt !== undefined && attempt.endedAt === undefined)
    changeAttempt(session, { endedAt: Math.min(Date.now(), deadlineOf(exam, attempt)), shown: undefined });
}

/** Starts the clock once the cluster is set up, lets the cluster run, and marks it when the attempt has ended. */
export function useAttempt(exam: Exam): ExamAttempt | undefined {
  const session = useSession();
  const since = useLesson(({ visits, index, isBusy }) => (isBusy ? undefined : visits[index]?.at));
  const attempt = useLesson((state) => state.attempt);
  const isNew = attempt === undefined;
  const isUnmarked = attempt?.endedAt !== undefined && attempt.marks === undefined;
  useEffect(() => {
    if (since === undefined) return;
    if (isNew) {
      void session.source.input({ act: 'type', terminal: '1', text: 'alias k=kubectl\n' });
      lessonStore(session).setState({ attempt: { startedAt: Date.now(), flagged: [] } });
    }
    session.source.speed(1);
    session.source.play();
  }, [session, since, isNew]);
  useEffect(() => {
    if (since !== undefined && isUnmarked) mark(session, exam, since).catch((error) => report(session, error));
  }, [session, exam, since, isUnmarked]);
  return attempt;
}

async function mark(session: Session, exam: Exam, since: number): Promise<void> {
  const asked = lessonStore(session).getState();
  const { marks, failures } = await call(session, 'lessons', 'markExam', { stopData: stopDataNow(session), since });
  if (lessonStore(session).getState().attempt?.startedAt !== asked.attempt?.startedAt) return;
  changeAttempt(session, { marks, failures });
  const id = progressIdOf(asked);
  const score = Math.max(percentOf(examScoreOf(exam, marks)), progress.getState().lessons[id]?.score ?? 0);
  note(id, { score, isDone: score >= exam.pass });
}
