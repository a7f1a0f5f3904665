import { readTextFile } from '../../kit/read-file.ts';
import type { Session } from '../../session/session.ts';
import { openEditorWith, showTab } from '../../session/view.ts';
import { isLessonText } from '../lesson/recognise.ts';
import { isRunText, loadRunText } from '../runs/runs.ts';
import { editorStore } from './editor-store.ts';
import { TEXT } from './text.ts';

/** As the engine allows for one apply. */
const MOST_BYTES = 8 * 1024 * 1024;

/** A saved run holds several of those. */
const MOST_RUN_BYTES = 8 * MOST_BYTES;

/** Text into the editor, which is shown. */
export function openText(session: Session, text: string, title?: string): void {
  editorStore(session).setState({ problem: undefined });
  openEditorWith(session, text, title);
  showTab(session, 'yaml');
}

/** Files into the editor, one after the other as documents of one text. */
export async function openFiles(session: Session, files: readonly File[]): Promise<void> {
  if (files.length === 0) return;
  const refuse = (problem: string): void => {
    editorStore(session).setState({ problem });
    showTab(session, 'yaml');
  };
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const names = files.map(({ name }) => name).join(', ');
  if (size > MOST_RUN_BYTES) return refuse(TEXT.tooBig(names));
  const texts: string[] = [];
  for (const file of files) {
    const read = await readTextFile(file);
    if ('problem' in read) return refuse(read.problem);
    if (files.length === 1 && isRunText(read.text)) return loadRunText(session, read.text, names);
    if (size > MOST_BYTES) return refuse(TEXT.tooBig(names));
    if (files.length === 1 && isLessonText(read.text))
      return (await import('./lessons.ts')).playLesson(session, read.text, names);
    texts.push(read.text);
  }
  openText(
    session,
    texts
      .map((text) => text.trimEnd())
      .join('\n---\n')
      .concat('\n'),
    names,
  );
}

/** Lets files be dropped anywhere on the page. `show` says whether some are held over it. */
export function listenToDrops(session: Session, target: Document, show: (isOver: boolean) => void): () => void {
  const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') === true;
  const onDragOver = (event: DragEvent): void => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    show(true);
  };
  const onDragLeave = (event: DragEvent): void => {
    // Leaving for another element of the page is not leaving.
    if (event.relatedTarget === null) show(false);
  };
  const onDrop = (event: DragEvent): void => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    show(false);
    void openFiles(session, [...(event.dataTransfer?.files ?? [])]);
  };
  target.addEventListener('dragover', onDragOver);
  target.addEventListener('dragleave', onDragLeave);
  target.addEventListener('drop', onDrop, { capture: true });
  return () => {
    target.removeEventListener('dragover', onDragOver);
    target.removeEventListener('dragleave', onDragLeave);
    target.removeEventListener('drop', onDrop, { capture: true });
  };
}
