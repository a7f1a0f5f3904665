import type { EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { TabRow } from '../../features/dock/TabRow.tsx';
import { ICONS } from '../../features/dock/tools.ts';
import { Code } from '../../features/editor/Code.tsx';
import { replaceText } from '../../features/editor/code-mirror.ts';
import styles from '../../features/editor/Editor.module.css';
import { markLines, pasteBelow } from '../../features/editor/marked-lines.ts';
import { scrollToLineAt } from '../../features/editor/scroll.ts';
import { ToolHeader } from '../../kit/ToolHeader.tsx';
import { TOUCH, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { ApplyBar } from './ApplyBar.tsx';
import { bufferOf, commandFor, compare, follow, noteDraft } from './file-buffers.ts';
import type { FileState } from './file-state.ts';
import { filesStore, type OpenFile, saveFiles } from './files.ts';
import { isSourceCode } from './step-file-kind.ts';
import { TEXT } from './text.ts';

interface StepFilesProps {
  /** The file that is shown, where the dock has the tabs. */
  readonly name?: string;
  /** Lines with this text are highlighted. */
  readonly mark?: string;
}

/** The editor, with the files that the present step edits. They are the laptop's own, so the terminal sees the same text. */
export function StepFiles({ name: given, mark }: StepFilesProps): ReactNode {
  const files = useStore(filesStore(useSession()), (state) => state.files);
  const [chosen, setChosen] = useState<string>();
  const shown = files.find(({ name }) => name === (given ?? chosen)) ?? files[0];
  if (shown === undefined) return null;
  const tabs = files.map(({ name }) => ({ id: name, label: name, icon: ICONS.editor }));
  return (
    <section className={styles.editor} aria-label={TEXT.file.label}>
      {given === undefined && (
        <ToolHeader>
          <TabRow label={TEXT.file.label} tabs={tabs} selected={shown.name} onSelect={setChosen} />
        </ToolHeader>
      )}
      <File key={shown.name} file={shown} mark={mark} />
    </section>
  );
}

function File({ file, mark }: { readonly file: OpenFile; readonly mark: string | undefined }): ReactNode {
  const session = useSession();
  const { name, original } = file;
  const buffer = bufferOf(session, file);
  const isTouch = useMedia(TOUCH);
  const [state, setState] = useState<FileState>();
  const [view, setView] = useState<EditorView>();
  const opened = (shown: EditorView): (() => void) => {
    shown.contentDOM.addEventListener('blur', buffer.save);
    buffer.view = shown;
    setView(shown);
    const stops = [compare(session, buffer, setState), keepCursorInSight(shown), buffer.save];
    return () => {
      buffer.view = undefined;
      for (const stop of stops) stop?.();
    };
  };
  useEffect(() => view && follow(session, buffer, view, file), [session, buffer, view, file]);
  useEffect(() => {
    // A file that the reader comes back to keeps its cursor.
    if (view === undefined || buffer.mark === mark) return;
    buffer.mark = mark;
    markLines(view, mark);
  }, [buffer, view, mark]);
  useEffect(() => {
    // Without a marked line the reader copies the example, which is too much to ask on a touch screen.
    if (view === undefined || !(mark === undefined ? isTouch : original.includes(mark))) return;
    const insert = (lines: string): void => {
      pasteBelow(view, mark, lines);
      // The example makes room once the laptop has it.
      saveFiles(session);
      // A phone's keyboard would hide what was inserted.
      if (!isTouch) view.focus();
    };
    noteDraft(session, name, { insert });
    return () => noteDraft(session, name, { insert: undefined });
  }, [session, name, view, mark, original, isTouch]);
  return (
    <>
      <Code buffer={buffer} onOpen={opened} />
      <ApplyBar
        command={isSourceCode(name) ? undefined : commandFor(name)}
        state={state}
        resetHelp={TEXT.file.resetHelp}
        onApply={buffer.apply}
        onReset={() => view && replaceText(session, view, original)}
      />
    </>
  );
}

/** Feedback on an error changes the editor's size just after the cursor has gone to the faulty line. */
function keepCursorInSight(view: EditorView): () => void {
  const { scrollDOM } = view;
  const isCutOff = (): boolean => {
    const { head } = view.state.selection.main;
    const { top, bottom } = view.lineBlockAt(head);
    const { scrollTop, clientHeight } = scrollDOM;
    const margin = view.defaultLineHeight;
    return top - margin <= scrollTop || bottom + margin > scrollTop + clientHeight;
  };
  const reveal = (isNeeded: boolean): void => void (isNeeded && scrollToLineAt(view, view.state.selection.main.head));
  // An editor that was hidden until now has only guessed the height of its lines.
  const observer = new ResizeObserver(() => view.requestMeasure({ read: isCutOff, write: reveal }));
  observer.observe(scrollDOM);
  return () => observer.disconnect();
}
