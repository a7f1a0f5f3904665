import type { EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { writeFileAct } from '../../../model/laptop.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { Code, type CodeBuffer } from '../../features/editor/Code.tsx';
import { replaceText } from '../../features/editor/code-mirror.ts';
import styles from '../../features/editor/Editor.module.css';
import { markLines } from '../../features/editor/marked-lines.ts';
import { repairHelp } from '../../features/editor/repair-help.ts';
import { scrollToLineAt } from '../../features/editor/scroll.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import { useObject } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { lessonStore } from '../player/store.ts';
import { ApplyBar } from './ApplyBar.tsx';
import { manifestOf } from './manifest-of.ts';
import { TEXT } from './text.ts';

const fileOf = (key: string): string => `${splitKey(key).name}.${splitKey(key).kind.toLowerCase()}.yaml`;

/** Unlike `apply`, it also removes a field from an object that no file has created. */
export const replaceCommand = (key: string): string => sh`kubectl replace -f ${fileOf(key)}`;

interface Edit {
  /** The object's text when the reader began. */
  readonly base: string;
  readonly text: string;
}

/** What was written and not applied survives a look at another tool or object. By the object's key. */
const editsStore = perSession(() => createImmerStore<Readonly<Record<string, Edit | undefined>>>({}));

async function replace(session: Session, key: string, text: string): Promise<void> {
  playUnlessPaused(session);
  await session.source.input(writeFileAct(fileOf(key), text));
  await runInTerminal(session, replaceCommand(key));
}

function bufferFor(session: Session, key: string): CodeBuffer {
  const edits = editsStore(session);
  const live = (): string => {
    const object = session.mirror.object(key);
    return object ? manifestOf(object) : '';
  };
  const read = (): string => edits.getState()[key]?.text ?? live();
  return {
    kind: 'yaml',
    beginner: { label: TEXT.file.editor(fileOf(key)), placeholder: TEXT.file.empty, keys: TEXT.file.keys },
    more: lessonStore(session).getState().isHomework ? [] : repairHelp(session, () => {}),
    read,
    write: (text) => edits.setState({ [key]: { base: live(), text } }),
    // An object has no file until it is applied.
    save: () => {},
    apply: () => void replace(session, key, read()),
  };
}

/** The editor on an object of the cluster. When that object changes, the editor shows its new text. */
export function ObjectEditor({ objectKey, mark }: { readonly objectKey: string; readonly mark?: string }): ReactNode {
  const session = useSession();
  const object = useObject(objectKey);
  const live = useMemo(() => (object ? manifestOf(object) : ''), [object]);
  const buffer = useMemo(() => bufferFor(session, objectKey), [session, objectKey]);
  const edit = useStore(editsStore(session), (edits) => edits[objectKey]);
  const [view, setView] = useState<EditorView>();
  const opened = (shown: EditorView): undefined => {
    scrollToLineAt(shown, Math.max(0, buffer.read().search(/^(spec|data|rules):/m)));
    setView(shown);
  };
  useEffect(() => {
    if (view === undefined || edit?.base === live) return;
    editsStore(session).setState({ [objectKey]: undefined });
    if (view.state.doc.toString() !== live) replaceText(session, view, live);
  }, [session, objectKey, view, edit, live]);
  useEffect(() => view && markLines(view, mark), [view, mark]);
  const isSame = (edit?.text ?? live).trim() === live.trim();
  return (
    <div className={styles.editor}>
      <Code buffer={buffer} onOpen={opened} />
      <ApplyBar
        command={replaceCommand(objectKey)}
        state={isSame ? 'same' : 'differs'}
        canApply={!isSame}
        onApply={buffer.apply}
        onReset={() => view && replaceText(session, view, live)}
      />
    </div>
  );
}
