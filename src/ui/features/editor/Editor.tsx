import type { EditorView } from '@codemirror/view';
import { type KeyboardEvent, lazy, type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import nginx from '../../../examples/nginx-deployment.yaml?raw';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useFindingLines } from '../../session/diagnosis/finding-lines.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { draftsStore } from '../../session/drafts.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { goToLine, showRemarks } from './code-mirror.ts';
import styles from './Editor.module.css';
import { EditorBar } from './EditorBar.tsx';
import { applyTab, editorStore } from './editor-store.ts';
import { FileTabs } from './FileTabs.tsx';
import { newFile, openAsTab, openPath, saveTab, tabAt } from './laptop-files.ts';
import { FileProblem, ShownFile } from './OpenFiles.tsx';
import { readSoon } from './outline.ts';
import { releasedDrafts } from './released-drafts.ts';
import { isEdited, isPassing, pathFor } from './tabs.ts';
import { TEXT } from './text.ts';

const OpenDialog = lazy(() => import('./OpenDialog.tsx'));

/** Its comment is too long for the side of the page. */
const FIRST_TEXT = nginx.replace(/^#.*\n/, '');

interface Seen {
  /** The last text that `view.editorText` has given. */
  seq: number;
  /** The findings whose files have been opened, so that a closed one stays closed. */
  readonly findings: Set<string>;
}

const seenOf = perSession((): Seen => ({ seq: 0, findings: new Set() }));

/** Edits the laptop's files, and applies those that are manifests. It is loaded when it is first shown. */
export function Editor(): ReactNode {
  const session = useSession();
  const path = useStore(draftsStore(session), (state) => state.active);
  const [isOpening, setOpening] = useState(false);
  const view = useRef<EditorView>(undefined);
  useEffect(() => takeTexts(session), [session]);
  useFileOfFinding();
  const opened = (shown: EditorView): (() => void) => {
    view.current = shown;
    return followText(session, path ?? '', shown);
  };
  const goTo = (line: number): void => {
    if (view.current) goToLine(view.current, line);
    view.current?.focus();
  };
  // Also from a tab or a button, where the browser would save the page.
  const saveByKey = (event: KeyboardEvent): void => {
    if (path === undefined || event.key !== 's' || event.altKey || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    void saveTab(session, path);
  };
  return (
    <div className={styles.editor} onKeyDownCapture={saveByKey}>
      <FileTabs onOpen={() => setOpening(true)} />
      <FileProblem />
      {path === undefined ? (
        <div className={styles.empty}>
          <p>{TEXT.noFile}</p>
          <Button onClick={() => void newFile(session)}>{TEXT.newFile}</Button>
          <Button onClick={() => setOpening(true)}>{TEXT.openAny}</Button>
        </div>
      ) : (
        <>
          <ShownFile path={path} apply={applyTab} onOpen={opened} />
          <EditorBar path={path} goTo={goTo} />
        </>
      )}
      <Boundary isFloating>{isOpening && <OpenDialog onClose={() => setOpening(false)} />}</Boundary>
    </div>
  );
}

/** Opens each text that the page gives the editor as a tab. An editor that has no tabs begins with an example. */
function takeTexts(session: Session): () => void {
  const take = (): boolean => {
    const { editorText } = session.view.getState();
    if (editorText === null || editorText.seq === seenOf(session).seq) return false;
    const { seq, text, title } = editorText;
    seenOf(session).seq = seq;
    void openAsTab(session, { path: pathFor(text, title), text });
    return true;
  };
  if (!take() && draftsStore(session).getState().tabs.length === 0) {
    // Its name has to suit whatever is pasted over the example.
    const [first = { path: 'manifest.yaml', text: FIRST_TEXT, isUntouched: true }] = releasedDrafts();
    draftsStore(session).setState({ tabs: [first], active: first.path });
  }
  return session.view.subscribe(take);
}

/** Shows the file of the worst finding, unless the reader is at work on another one. */
function useFileOfFinding(): void {
  const session = useSession();
  useDiagnosis();
  const [{ finding, path } = {}] = useFindingLines().lines;
  useEffect(() => {
    const { findings } = seenOf(session);
    if (finding === undefined || path === undefined || findings.has(`${finding} ${path}`)) return;
    findings.add(`${finding} ${path}`);
    const shown = tabAt(session, draftsStore(session).getState().active);
    if (shown === undefined || isPassing(shown) || !isEdited(shown)) void openPath(session, path);
  }, [session, finding, path]);
}

/** Has the shown text read for the preview and the links to the map, and shows what its apply has said at its lines. */
function followText(session: Session, path: string, view: EditorView): () => void {
  const read = (): void => readSoon(session, () => tabAt(session, path)?.text ?? '');
  const { applied, remarks } = editorStore(session).getState();
  if (applied?.path === path && applied.text === tabAt(session, path)?.text) showRemarks(session, view, remarks);
  read();
  const stops = [
    draftsStore(session).subscribe(read),
    editorStore(session).subscribe((state, before) => {
      const isOwn = state.isLesson || state.applied?.path === path;
      if (isOwn && state.remarks !== before.remarks) showRemarks(session, view, state.remarks);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
