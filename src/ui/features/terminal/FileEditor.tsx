import { useEffect, useEffectEvent, useRef } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Kbd } from '../../kit/Kbd.tsx';
import { useSession } from '../../session/context.ts';
import { newEditorState, openEditor } from '../editor/code-mirror.ts';
import { markLines } from '../editor/marked-lines.ts';
import { scrollToLineAt } from '../editor/scroll.ts';
import styles from './Terminal.module.css';
import { TEXT } from './text.ts';
import { draftsOf } from './typed.ts';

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
export default function FileEditor({ id, path, text, marked, onLeave }: FileEditorProps) {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const save = useRef(() => {});
  const leave = (written?: string): void => {
    draftsOf(session).delete(id);
    onLeave(written);
  };
  const leaveWith = useEffectEvent(leave);
  useEffect(() => {
    if (host.current === null) return;
    const draft = draftsOf(session).get(id);
    const of = `${path}\n${text}`;
    const written = (): string => view.state.doc.toString();
    // As vi does, it ends the last line.
    save.current = () => leaveWith(written().replace(/([^\n])$/, '$1\n'));
    const hooks = {
      apply: save.current,
      emptyText: TEXT.emptyFile,
      changed: () => void draftsOf(session).set(id, { of, text: written() }),
    };
    const view = openEditor(newEditorState(session, draft?.of === of ? draft.text : text, hooks), host.current);
    const line = marked && text.split('\n').find((one) => new RegExp(marked).test(one));
    if (line) markLines(view, line);
    else if (FRESH_OBJECT.test(text)) scrollToLineAt(view, Math.max(0, text.search(/^(spec|data|rules):/m)));
    view.focus();
    return () => view.destroy();
  }, [session, id, path, text, marked]);
  return (
    <section className={styles.editor} aria-label={TEXT.editing(path)}>
      <div className={styles.toolbar}>
        <Button small look="primary" onClick={() => save.current()}>
          {TEXT.save}
        </Button>
        <Kbd value={TEXT.saveKeys} />
        <Button small look="plain" onClick={() => leave()}>
          {TEXT.discard}
        </Button>
        <code>{path}</code>
      </div>
      <div ref={host} className={styles.code} />
    </section>
  );
}
