import type { EditorState, StateEffect } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useEffectEvent, useRef } from 'react';
import { useSession } from '../../session/context.ts';
import styles from './Code.module.css';
import { type Hooks, newEditorState, openEditor } from './code-mirror.ts';
import type { FileKind } from './file-kinds.ts';

/** A file as the editor holds it. Its text is kept elsewhere, so that it outlasts the editor. */
export interface CodeBuffer extends Pick<Hooks, 'beginner' | 'more'> {
  readonly kind: FileKind;
  readonly label?: string;
  readonly emptyText?: string;
  read(): string;
  write(text: string): void;
  /** Calls the listener when something else may have changed the text, until the returned function is called. */
  subscribe?(listener: () => void): () => void;
  /** What Ctrl-S and Ctrl-Enter do. */
  save(): void;
  apply(): void;
}

/** The undo history, the cursor and the scroll position survive a look at another file. */
const kept = new WeakMap<CodeBuffer, { readonly state: EditorState; readonly scroll: StateEffect<unknown> }>();

interface CodeProps {
  readonly buffer: CodeBuffer;
  /** The function that it returns is called before the editor goes. */
  onOpen?(view: EditorView): (() => void) | undefined;
}

/** The text of one file, in CodeMirror. */
export function Code({ buffer, onOpen }: CodeProps): ReactNode {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const opened = useEffectEvent((view: EditorView) => onOpen?.(view));
  useEffect(() => {
    if (host.current === null) return;
    const { state, scroll } = kept.get(buffer) ?? {};
    const changed = (now: EditorState): void => write(buffer, now);
    const view = openEditor(state ?? newEditorState(session, buffer.read(), { ...buffer, changed }), host.current);
    if (scroll) view.dispatch({ effects: scroll });
    follow(buffer, view);
    const stops = [buffer.subscribe?.(() => follow(buffer, view)), opened(view)];
    return () => {
      for (const stop of stops) stop?.();
      kept.set(buffer, { state: view.state, scroll: view.scrollSnapshot() });
      view.destroy();
    };
  }, [session, buffer]);
  return <div ref={host} className={styles.code} />;
}

/** The bar below the text. */
export const CodeBar = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <div className={styles.bar}>{children}</div>
);

/** CodeMirror knows only one kind of line break. */
const asShown = (text: string): string => text.replace(/\r\n?/g, '\n');

function write(buffer: CodeBuffer, { doc }: EditorState): void {
  const before = buffer.read();
  if (doc.toString() !== asShown(before))
    buffer.write(doc.sliceString(0, doc.length, before.includes('\r\n') ? '\r\n' : '\n'));
}

/** Replaces only the part that differs, so that the cursor and the marks stay where they are. */
function follow(buffer: CodeBuffer, view: EditorView): void {
  const old = view.state.doc.toString();
  const text = asShown(buffer.read());
  if (old === text) return;
  const most = Math.min(old.length, text.length);
  let from = 0;
  while (from < most && old[from] === text[from]) from++;
  let same = 0;
  while (same < most - from && old.at(-1 - same) === text.at(-1 - same)) same++;
  view.dispatch({ changes: { from, to: old.length - same, insert: text.slice(from, text.length - same) } });
}
