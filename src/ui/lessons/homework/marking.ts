/** Marks the files that a teacher has dropped, in engines of their own. */

import type { Grade } from '../../../lessons/format/calls.ts';
import type { Item } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import {
  type Corrections,
  type HandedFile,
  type Row,
  rowsOf,
  undecidedIn,
  withCorrections,
  withFailure,
  withGrade,
} from '../../../lessons/homework/gradebook.ts';
import { MAX_HAND_IN_BYTES } from '../../../lessons/homework/hand-in.ts';
import type { LostTask } from '../../../lessons/homework/lost-tasks.ts';
import { versionOfHandIns } from '../../../lessons/homework/released-homework.ts';
import { SetbackError } from '../../../model/steps/setback.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { isLessonText } from '../../kit/lesson-signs.ts';
import { readTextFile } from '../../kit/read-file.ts';
import { type BackgroundEngine, openBackgroundEngine } from '../../session/background-engine.ts';
import { showTool } from '../../session/dock.ts';
import { perSession } from '../../session/per-session.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { openLesson } from '../player/runner.ts';
import { lessonOrLastText, releasedTextsOf } from '../player/source.ts';
import { lessonStore } from '../player/store.ts';
import { TEXT as LESSON } from '../player/text.ts';
import { correctionsOf, keepCorrections } from './corrections.ts';
import { showWork } from './show-work.ts';
import { TEXT } from './text.ts';

/** The lesson that the rows are about, with its text or its name. */
interface MarkedLesson {
  readonly lesson: Lesson;
  readonly text?: string;
  readonly id?: string;
  /** The homework was set from this release's text of one of Orrery's own lessons. */
  readonly release?: string;
}

interface Marking {
  readonly files: readonly HandedFile[];
  readonly of?: MarkedLesson;
  readonly rows: readonly (Row & { readonly hasFailed?: boolean })[];
  /** Those that are at work; none when marking is over or cancelled. */
  readonly engines: readonly BackgroundEngine[];
  readonly problem?: string;
  /** The file whose run was opened last, and the number of that run. */
  readonly shown?: { readonly file: string; readonly run: number };
}

export const markingStore = perSession(() => createImmerStore<Marking>({ files: [], rows: [], engines: [] }));

const MOST_ENGINES = 4;
/** What operating systems leave in folders. */
const LITTER = /(^|\/)(\.|__MACOSX\/|Thumbs\.db$|desktop\.ini$)/;

export const isWaiting = (row: Marking['rows'][number]): boolean =>
  row.work !== undefined && row.points === undefined && !row.hasFailed;

export const isLesson = (file: HandedFile): boolean =>
  'text' in file && /\.ya?ml$/i.test(file.path) && isLessonText(file.text);

/** Marks against a lesson that came with the hand-ins, once the teacher has said that it is theirs. */
export async function adoptLesson(session: Session, file: HandedFile): Promise<void> {
  if (!('text' in file && (await openLesson(session, file.text)))) return;
  const store = markingStore(session);
  store.setState({ files: store.getState().files.filter(({ path }) => path !== file.path) });
  markAll(session);
}

/** Adds files to the table, and marks them. A lesson among them is opened, unless one is open already. */
export async function addFiles(session: Session, found: readonly { path: string; file: File }[]): Promise<void> {
  session.view.setState({ dialog: 'marking' });
  const read = await Promise.all(found.filter(({ path }) => !LITTER.test(path)).map(readOne));
  const lessonFile = read.find(isLesson);
  // What a student has handed in must never replace the teacher's lesson.
  const takesLesson =
    lessonFile &&
    (read.length === 1 ||
      (lessonStore(session).getState().lesson === undefined && lessonFile.path.split('/').length <= 2));
  if (takesLesson && 'text' in lessonFile) await openLesson(session, lessonFile.text);
  const added = read.filter((file) => !(takesLesson && file === lessonFile));
  const store = markingStore(session);
  const kept = store.getState().files.filter(({ path }) => !added.some((file) => file.path === path));
  store.setState({ files: [...kept, ...added] });
  markAll(session);
}

async function readOne({ path, file }: { path: string; file: File }): Promise<HandedFile> {
  return {
    path,
    ...(await readTextFile(file, MAX_HAND_IN_BYTES).catch((error: Error) => ({ problem: error.message }))),
  };
}

/** Whether the rows are about the lesson that is open. Opening a student's run reads the same text again. */
export function isUpToDate(session: Session): boolean {
  const { lesson, text, id } = lessonStore(session).getState();
  const { of } = markingStore(session).getState();
  return lesson === undefined || (of !== undefined && of.text === text && of.id === id);
}

/** Marks what is not marked yet; with another lesson than before, everything. */
export function markAll(session: Session): void {
  cancel(session);
  const store = markingStore(session);
  const { lesson, text, id } = lessonStore(session).getState();
  const { of: before, files } = store.getState();
  const of = isUpToDate(session) || lesson === undefined ? before : { lesson, text, id };
  if (of === undefined) return;
  if (of.id === undefined || of.text !== undefined) markFiles(session, of, files);
  else void markInOwnLesson(session, of.id, of.lesson);
}

/** Marks against the version of one of Orrery's own lessons from which the homework was set. */
async function markInOwnLesson(session: Session, id: string, open: Lesson): Promise<void> {
  const store = markingStore(session);
  // Every `cancel` replaces this list, and so ends the wait.
  const { files, engines } = store.getState();
  const isWanted = (): boolean => store.getState().engines === engines;
  try {
    const present = (await lessonOrLastText(id))?.lesson ?? open;
    const { lesson, release, files: sorted } = await versionOfHandIns(present, files, () => releasedTextsOf(id));
    if (isWanted()) markFiles(session, { lesson, id, release }, sorted);
  } catch (error) {
    if (isWanted()) store.setState({ problem: LESSON.notOpened((error as Error).message) });
  }
}

function markFiles(session: Session, of: MarkedLesson, files: readonly HandedFile[]): void {
  const store = markingStore(session);
  const before = store.getState();
  const isSame = JSON.stringify(before.of) === JSON.stringify(of);
  const rows = rowsOf(of.lesson, files).map((row) => {
    const known = isSame
      ? before.rows.find((old) => old.points && JSON.stringify(old.work) === JSON.stringify(row.work))
      : undefined;
    return known?.grade ? marked(row, of.lesson, known.grade) : row;
  });
  const queue = [...rows.keys()].filter((i) => isWaiting(rows[i] as Row));
  const count = Math.min(queue.length, MOST_ENGINES, Math.max(1, navigator.hardwareConcurrency - 1));
  const engines = Array.from({ length: count }, openBackgroundEngine);
  store.setState({ of, rows, engines, problem: undefined });
  const work = async (engine: BackgroundEngine): Promise<void> => {
    for (let i = queue.shift(); i !== undefined; i = queue.shift()) {
      const row = await markOne(engine, of.lesson, rows[i] as Row);
      if (store.getState().engines !== engines) return;
      store.setState({ rows: store.getState().rows.with(i, row) });
    }
  };
  void Promise.all(engines.map(work))
    .catch((error: Error) => store.setState({ problem: error.message }))
    .then(() => store.getState().engines === engines && cancel(session));
}

async function markOne(engine: BackgroundEngine, lesson: Lesson, row: Row): Promise<Marking['rows'][number]> {
  try {
    return row.work === undefined
      ? row
      : marked(row, lesson, await engine.call('teaching', 'grade', { lesson, work: row.work }));
  } catch (error) {
    if (!(error instanceof SetbackError)) throw error;
    return { ...withFailure(row, error.setback.what), hasFailed: true };
  }
}

const marked = (row: Row, lesson: Lesson, grade: Grade): Row =>
  withCorrections(withGrade(row, lesson, grade), lesson, row.work ? correctionsOf(row.work) : {});

/** Changes the mark or the comment of one item, also in any other copy of the same hand-in. */
export function correct(session: Session, { work }: Row, { label }: Item, change: Corrections[string]): void {
  if (work === undefined) return;
  keepCorrections(work, { [label]: change });
  showCorrections(session, work.student);
}

/** Gives the full points of tasks that an earlier hand-in has lost. A mark that the teacher has stored stays. */
export function award(session: Session, row: Row, lost: readonly LostTask[]): void {
  if (row.work === undefined) return;
  const stored = correctionsOf(row.work);
  for (const { item } of lost)
    if (stored[item.label]?.points === undefined) keepCorrections(row.work, { [item.label]: { points: item.points } });
  showCorrections(session, row.work.student);
}

/** The lost tasks that the student saw ticked off, and about which the teacher has yet to decide. */
export const tickedIn = (row: Row): LostTask[] => undecidedIn(row).filter(({ wasTicked }) => wasTicked);

export function awardAll(session: Session, rows: readonly Row[]): void {
  for (const row of rows) award(session, row, tickedIn(row));
}

/** Brings the table up to date with the corrections that the browser keeps, of one student or of all. */
export function showCorrections(session: Session, student?: string): void {
  const store = markingStore(session);
  const { of, rows } = store.getState();
  if (of === undefined) return;
  store.setState({
    rows: rows.map((row) =>
      row.work && (student === undefined || row.work.student === student)
        ? withCorrections(row, of.lesson, correctionsOf(row.work))
        : row,
    ),
  });
}

export function cancel(session: Session): void {
  for (const engine of markingStore(session).getState().engines) engine.close();
  markingStore(session).setState({ engines: [] });
}

export function clear(session: Session): void {
  cancel(session);
  markingStore(session).setState({ files: [], rows: [], problem: undefined });
}

/** Shows a student's run in place of the page's cluster. Marking goes on meanwhile. */
export async function openRow(session: Session, { work, file }: Row): Promise<void> {
  const { of } = markingStore(session).getState();
  if (of === undefined || work === undefined) return;
  const { dialog } = session.view.getState();
  // A teacher who has closed the table during the replay may be presenting by now.
  let isWanted = true;
  const askIfWanted = (): boolean => {
    isWanted = session.view.getState().dialog === dialog;
    return isWanted;
  };
  try {
    const { lesson, text: source, id, release } = of;
    await showWork(session, lesson, work, { source, id, release, auto: 'nothing' }, askIfWanted);
    if (!isWanted) return;
  } catch (error) {
    markingStore(session).setState({ problem: TEXT.mark.notOpened((error as Error).message) });
    return;
  }
  session.view.setState({ dialog: null });
  preferences.setState({ leftOpen: true });
  showTool(session, 'terminal');
  markingStore(session).setState({ shown: { file, run: session.mirror.run } });
}
