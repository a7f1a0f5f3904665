/** `kube-orrery grade`. */

import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { loadAllParts } from '../../engine/parts.ts';
import { EXAMPLES } from '../../examples/index.ts';
import { loadLesson, loadReleasedTexts } from '../../lessons/built-in.ts';
import { isOfEarlierRules, itemsOf } from '../../lessons/format/homework.ts';
import { type Lesson, MAX_LESSON_BYTES } from '../../lessons/format/lesson.ts';
import { gradeOf } from '../../lessons/grade/grade.ts';
import { feedbackFilesOf } from '../../lessons/homework/feedback.ts';
import {
  csvOf,
  isUnread,
  notesOf,
  possibleOf,
  type Row,
  rowsOf,
  totalOf,
  withFailure,
  withGrade,
} from '../../lessons/homework/gradebook.ts';
import { MAX_HAND_IN_BYTES } from '../../lessons/homework/hand-in.ts';
import { TEXT } from '../../lessons/homework/homework-text.ts';
import { versionOfHandIns } from '../../lessons/homework/released-homework.ts';
import { readLesson } from '../../lessons/read/read.ts';
import type { Allowance } from '../../model/work.ts';
import { contentAt, reportOf, textAt } from './files.ts';
import { nameOfOriginal } from './own-lessons.ts';
import { type LimitArguments, Progress } from './progress.ts';

export interface GradeArguments extends LimitArguments {
  readonly files: readonly string[];
  readonly csv?: string;
  readonly feedback?: string;
  readonly solutions?: boolean;
}

export async function run({
  files: [lessonPath = '', ...paths],
  csv,
  feedback,
  solutions = false,
  ...limits
}: GradeArguments): Promise<number> {
  const given = await lessonAt(lessonPath);
  if (given === undefined) return 1;
  if (csv !== undefined && csv !== '-' && !csv.toLowerCase().endsWith('.csv'))
    return fail(`--csv needs a name that ends in .csv, or "-" for standard output, not ${csv}.`, 2);
  const own = [lessonPath, csv ?? lessonPath].map((path) => resolve(path));
  const isSheet = (path: string): boolean =>
    feedback !== undefined && path.endsWith('.html') && resolve(dirname(path)) === resolve(feedback);
  const found = [...new Set(paths.flatMap(filesAt))]
    .filter((path) => !own.includes(resolve(path)) && !isSheet(path))
    .map((path) => {
      const text = textAt(path, MAX_HAND_IN_BYTES);
      return typeof text === 'string' ? { path, text } : { path, problem: text.what };
    });
  if (found.length === 0) return fail(`There are no files in ${paths.join(', ')}.`);
  const { id } = given;
  const { lesson, release, files } =
    id === undefined
      ? { lesson: given.lesson, release: undefined, files: found }
      : await versionOfHandIns(given.lesson, found, () => loadReleasedTexts(id));
  if (itemsOf(lesson).length === 0) return fail(reportOf(lessonPath, { what: TEXT.nothingToMark }));
  if (release !== undefined) console.error(TEXT.releasedText);
  loadAllParts();
  const unmarked = rowsOf(lesson, files);
  const progress = new Progress(limits);
  const table = csv === '-' ? csvTableOf(lesson) : tableOf(lesson, unmarked);
  process.stdout.write(table.head);
  const rows = unmarked.map((waiting, i) => {
    const row = marked(waiting, lesson, progress.allowanceFor(`Marking ${waiting.file}, ${i + 1} of ${files.length}`));
    progress.clear();
    process.stdout.write(table.lineOf(row));
    return row;
  });
  const earlier = rows.filter(({ work }) => work && isOfEarlierRules(work)).length;
  if (earlier > 0) console.error(TEXT.earlierRules(earlier));
  if (rows.some(({ lost = [] }) => lost.length > 0))
    console.error(
      'The notes name the tasks that these rules may have cost. To award them, choose “Mark homework…” under “For teachers…” in the page.',
    );
  if (rows.some(({ grade }) => grade?.end?.why === 'too-much'))
    console.error('To mark the files that have passed the work limit in full, raise it with --max-work.');
  if (itemsOf(lesson).some((item) => rows.some((row) => isUnread(row, item))))
    console.error(
      'The totals leave out written answers. To mark those, choose “Mark homework…” under “For teachers…” in the page.',
    );
  try {
    if (csv !== undefined && csv !== '-') writeFileSync(csv, csvOf(lesson, rows));
  } catch (error) {
    return fail(`${csv} cannot be written: ${(error as Error).message}`);
  }
  return feedback === undefined ? 0 : writeSheets(feedback, feedbackFilesOf(lesson, rows, solutions));
}

function writeSheets(folder: string, sheets: ReadonlyMap<string, string>): number {
  try {
    mkdirSync(folder, { recursive: true });
    for (const [name, html] of sheets) writeFileSync(join(folder, name), html);
    return 0;
  } catch (error) {
    return fail(`The feedback cannot be written to ${folder}: ${(error as Error).message}`);
  }
}

function fail(sentence: string, code = 1): number {
  console.error(sentence);
  return code;
}

/** The lesson in a file, or one of Orrery's own by its name. That, or an unchanged copy of it, comes with its `id`. */
async function lessonAt(path: string): Promise<{ readonly lesson: Lesson; readonly id?: string } | undefined> {
  // The folder with the hand-ins may well be named after the lesson.
  const isFile = existsSync(path) && !statSync(path).isDirectory();
  const named = isFile ? undefined : ((await loadLesson(path)) ?? (await loadReleasedTexts(path)).at(-1)?.lesson);
  if (named !== undefined) return { lesson: named, id: path };
  const text = contentAt(path, MAX_LESSON_BYTES);
  const read = typeof text === 'string' ? readLesson(text, EXAMPLES) : { mistakes: [text] };
  if ('lesson' in read) {
    for (const note of read.notes) console.error(reportOf(path, { ...note, level: 'note' }));
    return { lesson: read.lesson, id: await nameOfOriginal(read.lesson) };
  }
  for (const finding of read.mistakes) fail(reportOf(path, finding));
  return undefined;
}

/** A folder stands for all files in it, except hidden ones. A learning platform's download has a folder for each student. */
function filesAt(path: string): string[] {
  try {
    if (!statSync(path).isDirectory()) return [path];
    return readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !/^\.|^__MACOSX$|^Thumbs\.db$|^desktop\.ini$/.test(name))
      .flatMap((entry) => (entry.isDirectory() ? filesAt(join(path, entry.name)) : join(path, entry.name)));
  } catch {
    // Reading it says what is wrong, in its own row.
    return [path];
  }
}

function marked(row: Row, lesson: Lesson, allowance: Allowance): Row {
  try {
    return row.work === undefined ? row : withGrade(row, lesson, gradeOf({ lesson, work: row.work }, allowance));
  } catch (error) {
    return withFailure(row, error);
  }
}

/** A table that is printed row by row. */
interface Table {
  readonly head: string;
  lineOf(row: Row): string;
}

function csvTableOf(lesson: Lesson): Table {
  const head = csvOf(lesson, []);
  return { head, lineOf: (row) => csvOf(lesson, [row]).slice(head.length) };
}

/** Its columns are as wide as full marks need. */
function tableOf(lesson: Lesson, rows: readonly Row[]): Table {
  const items = itemsOf(lesson);
  const { student, points, file, notes } = TEXT.columns;
  const head = [student, points, ...items.map(({ label }) => label), file, notes];
  const cellsOf = (row: Row): string[] => [
    row.student || '-',
    row.points ? `${totalOf(row.points)}/${possibleOf(items)}` : '-',
    ...items.map((item, i) => (isUnread(row, item) ? '?' : String(row.points?.[i] ?? '-'))),
    row.file,
    notesOf(row, items),
  ];
  const widest = [head, ...rows.map((row) => cellsOf({ ...row, points: items.map((item) => item.points) }))];
  const widths = head.map((_, i) => Math.max(...widest.map((cells) => cells[i]?.length ?? 0)));
  const line = (cells: readonly string[]): string =>
    `${cells
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd()}\n`;
  return { head: line(head), lineOf: (row) => line(cellsOf(row)) };
}
