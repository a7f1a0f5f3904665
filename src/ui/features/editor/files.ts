import { isRunText } from '../../../model/runs/run.ts';
import { decodeFile } from '../../../model/text/decode-text.ts';
import { beginsAsList, isFromCluster } from '../../../own-app/shared/dump-files.ts';
import { ARCHIVE_NAME, MOST_FILE_BYTES } from '../../../own-app/shared/repository-files.ts';
import { whyTooLarge } from '../../../words/files.ts';
import { chooseFile } from '../../kit/files.ts';
import { isLessonText } from '../../kit/lesson-signs.ts';
import { readTextFile } from '../../kit/read-file.ts';
import { showTool } from '../../session/dock.ts';
import { lessonSupport } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import { openEditorWith } from '../../session/view.ts';
import { isComposeText } from '../coach/compose.ts';
import { type FoundFile, openImport, repositoryOf, withProgress } from '../import/open.ts';
import { copyWhole } from '../import/project-files.ts';
import { loadRunText } from '../runs/runs.ts';
import { chosenFiles, droppedFiles } from './folders.ts';
import { laptopStore } from './laptop-files.ts';
import { TEXT } from './text.ts';

/** A saved run holds several applies. */
const MOST_RUN_BYTES = 8 * MOST_FILE_BYTES;

/** Shows a text in the editor, in a tab of its own. */
export function openText(session: Session, text: string, title?: string): void {
  laptopStore(session).setState({ problem: undefined });
  openEditorWith(session, text, title);
}

/** Opens the files of a file input, which may be those of a folder. */
export async function openFiles(session: Session, files: readonly File[]): Promise<void> {
  if (files.length > 0) await open(session, async () => chosenFiles(files));
}

export const chooseLesson = (session: Session): void =>
  chooseFile('.yaml,.yml', (file) => void openFiles(session, [file]));

export async function openDropped(session: Session, dropped: readonly (File | FileSystemEntry)[]): Promise<void> {
  if (dropped.length > 0) await open(session, () => droppedFiles(dropped));
}

/** One file goes to the editor. A folder, several files, a packed chart or the dump of a cluster are imported. */
async function open(session: Session, find: () => Promise<readonly FoundFile[]>): Promise<void> {
  try {
    const brought = await withProgress(session, async (report) => {
      const found = await find();
      const isOne = found.length === 1 && !(await isForImport(found[0] as FoundFile));
      const isMarking = session.view.getState().dialog === 'marking';
      return { found, isMarking, repository: isOne || isMarking ? undefined : await repositoryOf(found, report) };
    });
    if (brought === undefined) return;
    const { found, isMarking, repository } = brought;
    if (isMarking) return await mark(session, found);
    if (repository === undefined) return await openOne(session, found[0] as FoundFile);
    const files = Object.entries(repository.files);
    if (files.some(([, text]) => isHandIn(text))) return await mark(session, found);
    // The editor says what to do with a Compose file.
    const hasObjects = files.some(([path, text]) => /apiVersion/.test(text) || ARCHIVE_NAME.test(path));
    const [path, compose = ''] = (!hasObjects && files.find(([, text]) => isComposeText(text))) || [];
    const read = decodeFile(compose);
    if (path !== undefined && 'text' in read) openText(session, read.text, path);
    else openImport(session, repository, found);
  } catch (error) {
    // The file was moved since it was chosen, or may not be read.
    if (!(error instanceof DOMException)) throw error;
    refuse(session, TEXT.cannotRead(error.message));
  }
}

async function isForImport({ path, file: open }: FoundFile): Promise<boolean> {
  if (path.includes('/') || ARCHIVE_NAME.test(path)) return true;
  const file = await open();
  const start = (await file.slice(0, MOST_FILE_BYTES).text()).replaceAll('\0', '');
  return beginsAsList(start) && isFromCluster(start) && !isRunText(start);
}

/** Without its byte order mark and its zeros, ASCII reads the same in every encoding. */
const isHandIn = (text: string): boolean =>
  /^\{"format":"orrery-hand-in"/.test(text.slice(0, 200).replace(/[^!-~]/g, ''));

/** Among homework every file gets a row, whatever a student has made of it. */
async function mark(session: Session, found: readonly FoundFile[]): Promise<void> {
  const files = await Promise.all(found.map(async ({ path, file }) => ({ path, file: await file() })));
  await lessonSupport()?.markHomework(session, files);
}

function refuse(session: Session, problem: string): void {
  laptopStore(session).setState({ problem });
  showTool(session, 'editor');
}

/** A single file may also be homework, a saved run or a lesson. */
async function openOne(session: Session, found: FoundFile): Promise<void> {
  const file = await found.file();
  const { name, size } = file;
  if (isHandIn(await file.slice(0, 200).text())) return mark(session, [found]);
  if (size > MOST_RUN_BYTES) return refuse(session, TEXT.tooBig(name));
  // The editor cannot show a picture, but an app can serve it.
  if (/^image\/(?!svg)/.test(file.type))
    return (await copyWhole(session, [found])) ? undefined : refuse(session, whyTooLarge(name, MOST_FILE_BYTES));
  const read = await readTextFile(file);
  if ('problem' in read) return refuse(session, read.problem);
  if (isRunText(read.text)) return loadRunText(session, read.text, name);
  if (size > MOST_FILE_BYTES) return refuse(session, TEXT.tooBig(name));
  if (isLessonText(read.text)) return lessonSupport()?.play(session, read.text);
  openText(session, `${read.text.trimEnd()}\n`, name);
}
