import type { EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { writeFileAct } from '../../../model/laptop.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { newEditorState, openEditor, replaceText } from '../../features/editor/code-mirror.ts';
import { markLines } from '../../features/editor/marked-lines.ts';
import { repairHelp } from '../../features/editor/repair-help.ts';
import { scrollToLineAt } from '../../features/editor/scroll.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import { useObject } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { lessonStore } from '../player/store.ts';
import styles from './ManifestEditor.module.css';
import { manifestOf } from './manifest-of.ts';
import { TEXT } from './text.ts';

const fileOf = (key: string): string => `${splitKey(key).name}.${splitKey(key).kind.toLowerCase()}.yaml`;

/** Unlike `apply`, it also removes a field from an object that no file has created. */
export const replaceCommand = (key: string): string => sh`kubectl replace -f ${fileOf(key)}`;

/** What was written and not applied survives a look at another tab or object. The key is the text that it began as. */
const editsOf = perSession(() => new Map<string, string>());

async function replace(session: Session, key: string, view: EditorView): Promise<void> {
  playUnlessPaused(session);
  await session.source.input(writeFileAct(fileOf(key), view.state.doc.toString()));
  await runInTerminal(session, replaceCommand(key));
}

/** The lessons' editor on an object of the cluster. When that object changes, the editor shows its new text. */
export function ObjectEditor({ objectKey, mark }: { readonly objectKey: string; readonly mark?: string }): ReactNode {
  const session = useSession();
  const object = useObject(objectKey);
  const live = useMemo(() => (object ? manifestOf(object) : ''), [object]);
  const host = useRef<HTMLDivElement>(null);
  const base = useRef(live);
  const [view, setView] = useState<EditorView>();
  const [written, setWritten] = useState(editsOf(session).get(live) ?? live);
  useEffect(() => {
    if (host.current === null) return;
    const changed = (): void => {
      editsOf(session).set(base.current, opened.state.doc.toString());
      setWritten(opened.state.doc.toString());
    };
    const beginner = { label: TEXT.file.editor(fileOf(objectKey)), placeholder: TEXT.file.empty, keys: TEXT.file.keys };
    const more = lessonStore(session).getState().isHomework ? [] : repairHelp(session, () => {});
    const hooks = { apply: () => void replace(session, objectKey, opened), changed, beginner, more };
    const text = editsOf(session).get(base.current) ?? base.current;
    const opened: EditorView = openEditor(newEditorState(session, text, hooks), host.current);
    scrollToLineAt(opened, Math.max(0, text.search(/^(spec|data|rules):/m)));
    setView(opened);
    return () => opened.destroy();
  }, [session, objectKey]);
  useEffect(() => {
    if (view === undefined || live === base.current) return;
    editsOf(session).delete(base.current);
    base.current = live;
    if (view.state.doc.toString() !== live) replaceText(session, view, live);
  }, [session, view, live]);
  useEffect(() => view && markLines(view, mark), [view, mark]);
  const state = written.trim() === live.trim() ? 'same' : 'differs';
  return (
    <div className={styles.files}>
      <div ref={host} className={styles.code} />
      <footer>
        <Button
          look="primary"
          disabled={state === 'same'}
          onClick={() => view && void replace(session, objectKey, view)}
        >
          {TEXT.file.apply}
        </Button>
        <p>
          <code>{replaceCommand(objectKey)}</code> <span data-state={state}>{TEXT.file.states[state]}</span>
        </p>
        <Button look="plain" onClick={() => view && replaceText(session, view, live)}>
          {TEXT.file.reset}
        </Button>
      </footer>
    </div>
  );
}
