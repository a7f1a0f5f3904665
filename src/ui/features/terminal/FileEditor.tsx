import type { EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { unsentStore } from '../../session/typed.ts';
import { Code, CodeBar } from '../editor/Code.tsx';
import { kindOfFile } from '../editor/file-kinds.ts';
import { markLines } from '../editor/marked-lines.ts';
import { scrollToLineAt } from '../editor/scroll.ts';
import styles from './Terminal.module.css';
import { TEXT } from './text.ts';

interface FileEditorProps {
  /** Names its draft. */
  readonly id: string;
  readonly path: string;
  readonly text: string;
  /** A regular expression for the line that matters. */
  readonly marked?: string;
  /** With the text if it is to be saved. */
  onLeave(text?: string): void;
}

/** What `kubectl edit` opens, unless it has an error to report at the top. */
const FRESH_OBJECT = /^# Please edit.*\n#.*\n#.*\n#\n(?!#)/;

/** The page's editor for one file, such as the one that `vi`, `nano` or `kubectl edit` has opened. */
export default function FileEditor({ id, path, text, marked, onLeave }: FileEditorProps): ReactNode {
  const session = useSession();
  const latest = useRef(onLeave);
  useEffect(() => {
    latest.current = onLeave;
  });
  const buffer = useMemo(() => {
    const unsent = unsentStore(session);
    const of = `${path}\n${text}`;
    const read = (): string => {
      const draft = unsent.getState().editors[id];
      return draft?.of === of ? draft.text : text;
    };
    let written = read();
    let hasLeft = false;
    const leave = (saved?: string): void => {
      hasLeft = true;
      unsent.setState(({ editors }) => void delete editors[id]);
      latest.current(saved);
    };
    // As vi does, it ends the last line.
    const save = (): void => leave(written.replace(/([^\n])$/, '$1\n'));
    return {
      kind: kindOfFile(path, text),
      emptyText: TEXT.emptyFile,
      read: () => written,
      write(typed: string): void {
        written = typed;
        unsent.setState(({ editors }) => ({ editors: { ...editors, [id]: { of, text: typed } } }));
      },
      // A stored draft may come back after the editor has opened.
      subscribe: (listener: () => void) =>
        unsent.subscribe(() => {
          if (hasLeft || read() === written) return;
          written = read();
          listener();
        }),
      save,
      apply: save,
      leave,
    };
  }, [session, id, path, text]);
  const opened = (view: EditorView): undefined => {
    const line = marked && text.split('\n').find((one) => new RegExp(marked).test(one));
    if (line) markLines(view, line);
    else if (FRESH_OBJECT.test(text)) scrollToLineAt(view, Math.max(0, text.search(/^(spec|data|rules):/m)));
    view.focus();
  };
  return (
    <section className={styles.editor} aria-label={TEXT.editing(path)}>
      <Code key={marked} buffer={buffer} onOpen={opened} />
      <CodeBar>
        <Button look="primary" title={TEXT.saveKeys} onClick={buffer.save}>
          {TEXT.save}
        </Button>
        <Button onClick={() => buffer.leave()}>{TEXT.discard}</Button>
        <code className={styles.path} title={path}>
          {path}
        </code>
      </CodeBar>
    </section>
  );
}
