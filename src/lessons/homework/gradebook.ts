/** The table of marks, for the page and for `kube-orrery grade`. */

import { filled, type Names } from '../../model/steps/steps.ts';
import type { Check, Grade } from '../format/calls.ts';
import {
  type Choice,
  choiceAt,
  type HandIn,
  type Item,
  itemsOf,
  type LessonSignature,
  writtenAt,
} from '../format/homework.ts';
import { DONT_KNOW, type Lesson, type Stop } from '../format/lesson.ts';
import { variablesOf } from '../format/variation.ts';
import { lineOf } from './check-lines.ts';
import { likenessOf, tracesOf } from './copies.ts';
import { plainName, readHandIn } from './hand-in.ts';
import { signatureOf } from './homework.ts';
import { TEXT } from './homework-text.ts';
import { type LostTask, lostTasksOf } from './lost-tasks.ts';

/** What a teacher has changed or added, by the label of the item. */
export type Corrections = Readonly<Record<string, { readonly points?: number; readonly comment?: string } | undefined>>;

/** One file that was handed in. */
export interface Row {
  readonly file: string;
  readonly student: string;
  /** Absent if the file cannot be marked. */
  readonly work?: HandIn;
  /** For each item, once the work is marked. */
  readonly points?: readonly number[];
  readonly grade?: Grade;
  /** They are counted in `points`. */
  readonly corrections?: Corrections;
  readonly notes: readonly string[];
  readonly lost?: readonly LostTask[];
}

/** The text of a file, or why it cannot be marked. */
export type HandedFile = { readonly path: string; readonly student?: string } & (
  | { readonly text: string }
  | { readonly problem: string }
);

/** A row for each file, with the work in it or with why there is none. Nothing is marked yet. */
export function rowsOf(lesson: Lesson, files: readonly HandedFile[]): Row[] {
  const rows = files
    .toSorted((a, b) => a.path.localeCompare(b.path, 'en', { numeric: true }))
    .map((file): Row => {
      const read = 'text' in file ? readHandIn(file.text) : file;
      const row = { file: file.path.replace(/\p{Cc}/gu, ' '), student: read.student ?? '' };
      return 'problem' in read ? { ...row, notes: [read.problem] } : { ...row, ...checked(lesson, read) };
    });
  return withTwins(lesson, rows);
}

/** A teacher may correct a lesson after handing it out, so two of the three parts of its signature are enough. */
function checked(lesson: Lesson, work: HandIn): Pick<Row, 'work' | 'notes'> {
  const own = signatureOf(lesson);
  const same = (['title', 'stops', 'setup'] as const).filter((part) => own[part] === work.of[part]);
  const hasSameSetup = same.includes('setup');
  if (same.length < 2)
    return { notes: [TEXT.file.otherLesson(plainName(work.of.title)), ...(hasSameSetup ? [TEXT.file.renamed] : [])] };
  const notes = hasSameSetup ? changesIn(own, work) : [TEXT.notes.changed];
  const found = <T extends Choice>(stop: T, i: number): T => {
    const answers = lesson.stops[i]?.question?.answers;
    if (stop.answerText === undefined || answers === undefined) return stop;
    const answer = answers.findIndex(({ text }) => text === stop.answerText);
    if (answer < 0) notes.push(TEXT.notes.reworded(i + 1));
    return answer < 0 ? stop : { ...stop, answer };
  };
  const earlier =
    work.earlier && Object.fromEntries(Object.entries(work.earlier).map(([i, one]) => [i, found(one, Number(i))]));
  return { work: { ...work, stops: work.stops.map(found), earlier }, notes: [...new Set(notes)] };
}

/** What else may make the replay differ from what the student saw. */
function changesIn(own: LessonSignature, { of }: HandIn): string[] {
  const notes = of.stops === own.stops ? [] : [TEXT.notes.changedStops];
  return of.given === undefined || of.given === own.given ? notes : [...notes, TEXT.notes.changedFiles];
}

/** Notes the files that seem to be of one student, or to be copies of each other. */
function withTwins(lesson: Lesson, rows: readonly Row[]): Row[] {
  const works = rows.flatMap(({ work }) => work ?? []);
  const traces = tracesOf(lesson, works);
  return rows.map((row) => {
    const id = row.work?.studentId;
    const hasOtherId = ({ work }: Row): boolean => Boolean(id && work?.studentId && work.studentId !== id);
    const isNamesake = (other: Row): boolean =>
      row.student !== '' && other.student === row.student && !hasOtherId(other);
    const sameId = id ? rows.find((other) => other.work?.studentId === id && !isNamesake(other)) : undefined;
    const again = rows.find((other) => other !== row && other.work && row.work && isNamesake(other));
    const [copied] = rows.flatMap((other) => {
      const likeness = other !== row && !isNamesake(other) && likenessOf(traces.get(row.work), traces.get(other.work));
      return likeness ? TEXT.notes[likeness](other.file) : [];
    });
    const notes = [again && TEXT.notes.sameName(again.file), sameId && TEXT.notes.sameId(sameId.file), copied];
    return { ...row, notes: [...row.notes, ...notes.filter((note) => note !== undefined)] };
  });
}

export function withGrade(row: Row, lesson: Lesson, grade: Grade): Row {
  const { done, ignored, unknown, crashed, end } = grade;
  const lost = row.work ? lostTasksOf(lesson, row.work, grade) : [];
  const notes = [
    ...(ignored > 0 ? [TEXT.notes.ignored(ignored)] : []),
    ...unknown.slice(0, 1).map((name) => TEXT.notes.unknownName(plainName(name))),
    ...(unknown.length === 0 && mayHaveOtherFiles(row, lesson, done) ? [TEXT.notes.filesUnknown] : []),
    ...otherTicksIn(row, lesson, grade, lost),
    ...repeatedMistakesIn(row, lesson, grade),
    ...(crashed ? [TEXT.notes.crashed(crashed)] : []),
    ...(end ? [TEXT.notes[end.why](end.stop + 1)] : []),
  ];
  return {
    ...row,
    grade,
    lost,
    points: itemsOf(lesson).map(({ points }, i) => (done[i] ? points : 0)),
    notes: [...row.notes, ...notes],
  };
}

/** Where the student has seen something else than the marks say, apart from the tasks that are `lost`. */
const otherTicksIn = ({ work }: Row, lesson: Lesson, { done }: Grade, lost: readonly LostTask[]): string[] =>
  itemsOf(lesson).flatMap(({ kind, label }, i) =>
    work?.ticks?.[label] === !done[i] && !lost.some(({ item }) => item.label === label)
      ? TEXT.notes[done[i] ? 'notTicked' : 'onlyTicked'](TEXT.items[kind](label))
      : [],
  );

/** The lost tasks for which the teacher has not set points. */
export const undecidedIn = ({ lost = [], corrections }: Row): LostTask[] =>
  lost.filter(({ item }) => corrections?.[item.label]?.points === undefined);

/** Whether a written answer still waits for the teacher's points. */
export const isUnread = ({ work, corrections }: Row, { isWritten, stop, label }: Item): boolean =>
  Boolean(isWritten && writtenAt(work, stop)) && corrections?.[label]?.points === undefined;

export const notesOf = (row: Row, items: readonly Item[]): string =>
  [
    ...undecidedIn(row).map(({ note }) => note),
    ...row.notes,
    ...(items.some((item) => isUnread(row, item)) ? [TEXT.notes.unread] : []),
  ].join(' ');

/** Tasks that a student has worked on, and lost only to a wrong value that an earlier task was lost to as well. */
function repeatedMistakesIn({ work }: Row, lesson: Lesson, { checks }: Grade): string[] {
  const items = itemsOf(lesson);
  const unmet = checks.map((all = []) => all.filter(({ isMet }) => !isMet));
  const isSame = (one: Check, other: Check): boolean =>
    (one.count > 0 || one.field !== undefined) &&
    (['subject', 'expected'] as const).every((part) => lineOf(one)[part] === lineOf(other)[part]);
  return items.flatMap(({ label, stop, mark }, i) => {
    const own = unmet[i] ?? [];
    const isHeldUp = own.length === 0 && checks[i] && lesson.stops[stop]?.tasks?.[mark]?.afterPrevious;
    // A student who has typed nothing may meet a condition that asks for something to be gone.
    if (isHeldUp && work?.stops[stop]?.inputs?.length) return TEXT.notes.sameMistake(label, items[i - 1]?.label ?? '');
    if (own.length === 0 || own.length === checks[i]?.length || !work?.stops[stop]?.inputs?.length) return [];
    const earlier = items.slice(0, i).find((_, k) => own.every((one) => unmet[k]?.some((other) => isSame(one, other))));
    return earlier ? TEXT.notes.sameMistake(label, earlier.label) : [];
  });
}

/** The points that the replay gives for an item. */
export const automaticOf = ({ grade }: Row, { points }: Item, index: number): number =>
  grade?.done[index] ? points : 0;

export const isChanged = (row: Row, item: Item, index: number): boolean =>
  !item.isWritten &&
  row.corrections?.[item.label]?.points !== undefined &&
  row.points?.[index] !== automaticOf(row, item, index);

/** An item may be worth less than it was when the teacher changed its mark. */
export function withCorrections(row: Row, lesson: Lesson, corrections: Corrections): Row {
  if (row.grade === undefined) return row;
  const points = itemsOf(lesson).map((item, i) =>
    Math.min(item.points, corrections[item.label]?.points ?? automaticOf(row, item, i)),
  );
  return { ...row, corrections, points };
}

/** Stands in for the names that differ between students: `$app` reads as ‹app›. */
export function placeholdersOf(lesson: Lesson): Names {
  const names = [variablesOf(lesson), ...lesson.stops.map((stop) => stop.let ?? {})].flatMap(Object.keys);
  return Object.fromEntries(names.map((name) => [name, `‹${name}›`]));
}

/** A name from a stop that the student has not come to remains a placeholder. */
const namesAsSeen = (lesson: Lesson, { grade }: Row, index: number): Names => ({
  ...placeholdersOf(lesson),
  ...(grade?.visits[index] ?? grade?.visits.at(-1))?.names,
});

/** A stop with the names that one student had. */
export const stopAsSeen = (lesson: Lesson, row: Row, index: number): Stop =>
  filled(lesson.stops[index] as Stop, namesAsSeen(lesson, row, index));

const MOST_TYPED = 40;

/** The last commands that a student has typed at a stop. */
export const typedAt = (work: HandIn | undefined, stop: number): string[] =>
  (work?.stops[stop]?.inputs ?? [])
    .flatMap((one) => ('type' in one ? String(one.type).trim() || [] : []))
    .slice(-MOST_TYPED);

/** The first hand-ins have no hash of the lesson's files, so any task that they lose may be lost to a change of those. */
function mayHaveOtherFiles({ work }: Row, lesson: Lesson, done: Grade['done']): boolean {
  if (work === undefined || work.of.given !== undefined || lesson.files === undefined) return false;
  return itemsOf(lesson).some(
    ({ kind, stop }, i) => kind !== 'question' && !done[i] && work.stops[stop]?.inputs?.length,
  );
}

export const withFailure = (row: Row, error: unknown): Row => ({
  ...row,
  notes: [...row.notes, TEXT.notes.failed(error instanceof Error ? error.message : String(error))],
});

/** Rounded, so that half points add up without a tail of digits. */
export const totalOf = (points: readonly number[]): number =>
  Math.round(100 * points.reduce((sum, one) => sum + one, 0)) / 100;

export const possibleOf = (items: readonly Item[]): number => totalOf(items.map(({ points }) => points));

/** The text of the answer that a student has chosen or written at a stop. */
export function answerOf(lesson: Lesson, row: Row, stop: number): string | undefined {
  const { work } = row;
  if (lesson.stops[stop]?.writtenAnswer) return writtenAt(work, stop);
  const { answer, answerText } = work ? choiceAt(work, stop) : {};
  if (answer === undefined) return undefined;
  if (answer === DONT_KNOW) return TEXT.dontKnow;
  const text = typeof answerText === 'string' ? answerText : lesson.stops[stop]?.question?.answers[answer]?.text;
  return text && String(filled(text, namesAsSeen(lesson, row, stop)));
}

/** The marks that the teacher has changed, and the comments, each after the name of its item. */
function correctionCellsOf(row: Row, items: readonly Item[]): string[] {
  const cellOf = (textOf: (item: Item, index: number) => string | false | undefined): string =>
    items
      .flatMap((item, i) => {
        const text = textOf(item, i);
        return text ? `${TEXT.items[item.kind](item.label)}: ${text}` : [];
      })
      .join(' | ');
  return [
    cellOf(
      (item, i) => isChanged(row, item, i) && TEXT.columns.change(row.points?.[i] ?? 0, automaticOf(row, item, i)),
    ),
    cellOf(({ label }) => row.corrections?.[label]?.comment?.trim().replace(/\s+/g, ' ')),
  ];
}

/**
 * A file that could not be marked has empty cells, not zeros. New columns go to the end, because scripts read this.
 * The two for corrections are there only if the teacher has made any.
 */
export function csvOf(lesson: Lesson, rows: readonly Row[]): string {
  const items = itemsOf(lesson);
  const possible = possibleOf(items);
  const questions = items.filter(({ kind }) => kind === 'question');
  const { student, points, outOf, percent, file, notes } = TEXT.columns;
  const hasCorrections = rows.some((row) => correctionCellsOf(row, items).some(Boolean));
  const head = [
    student,
    points,
    outOf,
    percent,
    ...items.map((item) => TEXT.items[item.kind](item.label)),
    file,
    notes,
    TEXT.columns.studentId,
    ...questions.map(({ label }) => TEXT.columns.answer(label)),
    ...(hasCorrections ? [TEXT.columns.changed, TEXT.columns.comments] : []),
  ];
  const lines = rows.map((row) => {
    const total = row.points && totalOf(row.points);
    const sums =
      total === undefined ? ['', '', ''] : [total, possible, possible && Math.round((100 * total) / possible)];
    return [
      textCell(row.student),
      ...sums,
      ...items.map((item, i) => (isUnread(row, item) ? '' : (row.points?.[i] ?? ''))),
      textCell(row.file),
      textCell(notesOf(row, items)),
      idCell(row.work?.studentId ?? ''),
      ...questions.map(({ stop }) => textCell(answerOf(lesson, row, stop)?.replace(/[\s\p{Cc}]+/gu, ' ') ?? '')),
      ...(hasCorrections ? correctionCellsOf(row, items).map(textCell) : []),
    ];
  });
  // Without the byte order mark, Excel reads the names in a legacy encoding.
  return `\ufeff${[head.map(textCell), ...lines].map((cells) => `${cells.join(',')}\r\n`).join('')}`;
}

/** What a spreadsheet would take for a formula, a number, a date or a truth value. */
const NOT_TEXT = /^\P{L}|^(true|false)$|^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\p{L}*[ ./-]*\d/iu;

/** A plain number stays one, so that it matches the list of a course. A spreadsheet would drop leading zeros. */
const idCell = (id: string): string => (/^[1-9]\d{0,14}$/.test(id) ? id : textCell(id));

function textCell(text: string): string {
  // Where the list separator is a semicolon, a spreadsheet begins a new cell there.
  const safe = `${NOT_TEXT.test(text) ? "'" : ''}${text}`.replace(/;(?=[\s"]*[=+@-])/g, ";'");
  return `"${safe.replaceAll('"', '""')}"`;
}
