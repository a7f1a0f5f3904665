/** A student's homework on the page: it is opened, kept after every change, and handed in. */

import { type HandIn, type Homework, isWorkedOn, itemsOf } from '../../../lessons/format/homework.ts';
import { isPrediction } from '../../../lessons/format/stop-kinds.ts';
import { fileNameOf } from '../../../lessons/homework/file-name.ts';
import { totalOf } from '../../../lessons/homework/gradebook.ts';
import { beforeGoingTo, handInOf, withLaterStops } from '../../../lessons/homework/hand-in.ts';
import { readHomework } from '../../../lessons/read/read-homework.ts';
import { fromPayload } from '../../../runs/file/payload.ts';
import { withStop } from '../../../words/writing.ts';
import type { Backup } from '../../kit/backup/backup.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { reportSaving } from '../../kit/unsaved.ts';
import { markForeign } from '../../session/authorship.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { showWork } from '../homework/show-work.ts';
import { TEXT } from '../homework/text.ts';
import { openLesson, restartStop } from '../player/runner.ts';
import { type LessonState, lessonStore, stopOf } from '../player/store.ts';
import { keepMarks, marksOf } from '../player/task-stops.ts';
import { saveFiles } from '../tasks/files.ts';
import { browserKeeper, type Keeper, type Standing, takeOver, workIn } from './keeper.ts';
import { findApi, LmsKeeper } from './scorm.ts';

interface Work {
  readonly homework?: Homework;
  /** A SCORM package marks by itself, and has nothing to hand in. */
  readonly isPackage: boolean;
  readonly student: string;
  readonly studentId?: string;
  readonly earlier?: HandIn['earlier'];
  readonly written?: HandIn['written'];
  readonly isFinished: boolean;
  /** All of the work when the student last changed stops. The cluster on the page has it only up to the present one. */
  readonly whole?: HandIn;
  /** The labels of the items that were done before the student changed stops, or that a learning platform remembers as done. */
  readonly doneBefore?: readonly string[];
  readonly state: 'opening' | 'restoring' | 'open';
  readonly keeping: Keeper['place'] | 'failed' | 'other-tab';
  readonly problem?: string;
}

export const workStore = perSession(() =>
  createImmerStore<Work>({ isPackage: false, student: '', isFinished: false, state: 'opening', keeping: 'browser' }),
);

const KEEP_EVERY_MS = 500;
/** Longer than any wait in a cluster. A tab that is left open for hours would take minutes to mark. */
const AWAY_MS = 360_000;
const OPENING = { saysOnStage: false, isHomework: true } as const;

/** Opens the homework that the address names, and keeps it until the signal says that the page shows something else. */
export async function openHomework(session: Session, signal: AbortSignal): Promise<void> {
  const store = workStore(session);
  store.setState(store.getInitialState(), true);
  const payload = new URLSearchParams(location.hash.slice(1)).get('homework');
  const isPackage = payload === null;
  const text = isPackage ? fetch('homework.json').then((response) => response.text()) : fromPayload(payload, 'lesson');
  const homework = await text.then(readHomework, (error: Error) => ({
    problem: withStop(error.message.charAt(0).toUpperCase() + error.message.slice(1)),
  }));
  if ('problem' in homework) return store.setState(homework);
  const api = isPackage ? findApi(window) : undefined;
  const lms = api && new LmsKeeper(api, homework.of);
  const keeper = lms ?? browserKeeper(homework.of);
  addEventListener('pagehide', () => lms?.close(), { signal });
  takeOver(keeper, () => store.setState({ keeping: 'other-tab' }), signal);
  const saved = await keeper.load();
  document.title = homework.lesson.title;
  store.setState({ homework, isPackage, keeping: keeper.place });
  if (await openWork(session, homework, saved)) void keepUntil(session, keeper, signal);
}

/** Shows saved work, or else the first stop. False if that fails, and then what the browser keeps stays as it is. */
async function openWork(
  session: Session,
  homework: Homework,
  saved: Awaited<ReturnType<Keeper['load']>>,
): Promise<boolean> {
  const store = workStore(session);
  store.setState({
    student: saved?.student ?? '',
    studentId: saved?.studentId,
    earlier: saved?.earlier,
    written: saved?.written,
    doneBefore: saved?.done,
    whole: saved,
    state: saved ? 'restoring' : 'opening',
  });
  try {
    await (saved ? showWork(session, homework.lesson, saved, OPENING) : startAnew(session));
  } catch (error) {
    store.setState({ problem: TEXT.work.notRestored((error as Error).message) });
    return false;
  }
  store.setState({ state: 'open' });
  return true;
}

/** The copy is a hand-in, so a student can also go on with a file that they have handed in. */
export const homeworkBackup = (session: Session, homework: Homework): Backup => ({
  work: 'homework',
  fileName: fileNameOf([homework.of.title, 'copy'], 'json'),
  replaces: true,
  text: async () => JSON.stringify(await workToHandIn(session)),
  read(text) {
    const work = workIn(text);
    if (work?.of.title !== homework.of.title || work.of.setup !== homework.of.setup) return 'other';
    return () => {
      // Only the predictions that the copy lacks, or has otherwise, need to be kept apart.
      const made = Object.entries(predictionsOf(session, homework) ?? {}).filter(
        ([stop, { answer }]) => work.stops[Number(stop)]?.answer !== answer,
      );
      const earlier = made.length > 0 ? { ...work.earlier, ...Object.fromEntries(made) } : work.earlier;
      return openWork(session, homework, { ...work, earlier });
    };
  },
});

/** A prediction stays as it was made, because the student has seen what the cluster did. */
function predictionsOf(session: Session, { lesson }: Homework): HandIn['earlier'] {
  const { earlier } = workStore(session).getState();
  const { answers } = lessonStore(session).getState();
  const made = lesson.stops.flatMap((stop, i) => {
    const answer = answers[i];
    if (answer === undefined || !isPrediction(stop)) return [];
    return [[i, { answer, answerText: stop.question?.answers[answer]?.text }] as const];
  });
  return made.length > 0 ? { ...Object.fromEntries(made), ...earlier } : earlier;
}

export async function startAnew(session: Session): Promise<void> {
  const { homework } = workStore(session).getState();
  if (homework === undefined) return;
  const earlier = predictionsOf(session, homework);
  workStore(session).setState({ doneBefore: undefined, whole: undefined, written: undefined, earlier });
  await openLesson(session, homework.lesson, OPENING);
  markForeign(session);
}

/** Shows a stop that the student has seen, as they left it. The work on all others is kept. */
export async function revisit(session: Session, index: number): Promise<void> {
  const store = workStore(session);
  keepGoal(session);
  const whole = beforeGoingTo(await workToHandIn(session), index);
  const { homework, state } = store.getState();
  if (homework === undefined || state !== 'open') return;
  const { done } = standingOf(lessonStore(session).getState(), store.getState());
  store.setState({ whole, doneBefore: done, state: 'restoring' });
  try {
    await showWork(session, homework.lesson, whole, { ...OPENING, upTo: index });
    store.setState({ state: 'open' });
  } catch (error) {
    store.setState({ problem: TEXT.work.notRestored((error as Error).message) });
  }
}

export function startStopAnew(session: Session): Promise<void> {
  const stop = lessonStore(session).getState().index + 1;
  const { doneBefore } = workStore(session).getState();
  workStore(session).setState({ doneBefore: doneBefore?.filter((label) => Number.parseInt(label, 10) !== stop) });
  return restartStop(session);
}

async function keepUntil(session: Session, keeper: Keeper, signal: AbortSignal): Promise<void> {
  const store = workStore(session);
  let last = '';
  let stoppedAt = 0;
  while (!signal.aborted && store.getState().keeping !== 'other-tab') {
    keepGoal(session);
    keepDoneBefore(session);
    const work = await workNow(session);
    const standing = standingOf(lessonStore(session).getState(), store.getState());
    const now = JSON.stringify([work, standing]);
    if (work !== undefined && now !== last && store.getState().keeping !== 'other-tab') {
      const isKept = await keeper.save(work, standing);
      if (keeper.place === 'browser') reportSaving('homework', isKept);
      last = isKept ? now : '';
      if (store.getState().keeping !== 'other-tab') store.setState({ keeping: isKept ? keeper.place : 'failed' });
    }
    const { ms = 0, inputs = [] } = work?.stops[lessonStore(session).getState().index] ?? {};
    if (ms < stoppedAt) stoppedAt = 0;
    if (ms - Math.max(stoppedAt, inputs.at(-1)?.ms ?? 0) > AWAY_MS) {
      stoppedAt = ms;
      session.source.pause();
    }
    await new Promise((resolve) =>
      setTimeout(resolve, store.getState().keeping === 'failed' ? 10 * KEEP_EVERY_MS : KEEP_EVERY_MS),
    );
  }
}

/** A lesson remembers a goal only as long as it is at its stop. */
export function keepGoal(session: Session): void {
  const state = lessonStore(session).getState();
  const { visits, index, phase } = state;
  const visit = visits[index];
  if (visit && stopOf(state)?.goal && phase === 'reached' && !visit.marks?.[0]?.isDone)
    lessonStore(session).setState({ visits: visits.with(index, { ...visit, marks: [{ isDone: true }] }) });
}

/** Ticks off the tasks of the present stop that were done on another computer, or before the student changed stops. */
function keepDoneBefore(session: Session): void {
  const { doneBefore = [] } = workStore(session).getState();
  const state = lessonStore(session).getState();
  const marks = stopOf(state)?.tasks?.map((_, i) =>
    doneBefore.includes(`${state.index + 1}.${i + 1}`) ? { isDone: true } : (marksOf(state)[i] ?? { isDone: false }),
  );
  if (marks && doneBefore.length > 0 && !state.isBusy) keepMarks(session, marks);
}

/** Undefined while a stop is being prepared, because the run and the lesson do not fit together then. */
export async function workNow(session: Session): Promise<HandIn | undefined> {
  const before = lessonStore(session).getState();
  if (workStore(session).getState().state !== 'open') return undefined;
  const run = await session.source.query({ ask: 'run', isQuick: true });
  const now = lessonStore(session).getState();
  const { homework, student, studentId, earlier, written, whole, state } = workStore(session).getState();
  if (state !== 'open') return undefined;
  if (!run || !homework || before.isBusy || now.isBusy || now.index !== before.index || now.visits.length === 0)
    return undefined;
  return withLaterStops(handInOf(homework, run, now, student, { studentId, earlier, written }), whole);
}

/** The file to hand in, with what is in the editor just now. */
export async function workToHandIn(session: Session): Promise<HandIn> {
  saveFiles(session);
  for (;;) {
    const work = await workNow(session);
    if (work !== undefined) return work;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

/** The points as far as this page can know them, which is all of them only in a SCORM package. */
export function standingOf(
  { lesson, visits, answers, index, phase }: LessonState,
  { isFinished: hasSaidSo, doneBefore = [] }: Pick<Work, 'isFinished' | 'doneBefore'>,
): Standing {
  const items = lesson ? itemsOf(lesson) : [];
  const done = items.filter(
    ({ kind, stop, label, mark }) =>
      doneBefore.includes(label) ||
      (kind === 'question'
        ? lesson?.stops[stop]?.question?.answers[answers[stop] ?? -1]?.right
        : visits[stop]?.marks?.[mark]?.isDone),
  );
  const pointsOf = (some: typeof items): number => totalOf(some.map(({ points }) => points));
  const isAtEnd = index + 1 === lesson?.stops.length && phase === 'reached';
  return {
    earned: pointsOf(done),
    possible: pointsOf(items),
    done: done.map(({ label }) => label),
    isFinished: hasSaidSo || isAtEnd,
  };
}

export const isAtWork = (state: LessonState): boolean => {
  const stop = stopOf(state);
  return stop !== undefined && isWorkedOn(stop) && state.phase !== 'reached';
};
