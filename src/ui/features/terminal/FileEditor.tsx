import { useEffect, useRef } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Kbd } from '../../kit/Kbd.tsx';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { newEditorState, openEditor } from '../editor/code-mirror.ts';
import { markLines } from '../editor/marked-lines.ts';
import { scrollToLineAt } from '../editor/scroll.ts';
import styles from './Terminal.module.css';
import { act } from './terminals.ts';
import { TEXT } from './text.ts';

interface FileEditorProps {
  readonly terminal: string;
  readonly path: string;
  readonly text: string;
  /** A regular expression for the line that matters. */
  readonly marked?: string;
}

interface Unsaved {
  /** What was written and not yet saved, by terminal: it survives a look at another panel. */
  readonly drafts: Map<string, { readonly of: string; readonly text: string }>;
}

const unsavedOf = perSession(
  (): Unsaved => ({ drafts: new Map<string, { readonly of: string; readonly text: string }>() }),
);

/** What `kubectl edit` opens, unless it has an error to report at the top. */
const FRESH_OBJECT = /^# Please edit.*\n#.*\n#.*\n#\n(?!#)/;

function leave(session: Session, terminal: string, text?: string): void {
  unsavedOf(session).drafts.delete(terminal);
  void act(session, { act: 'leaveEditor', terminal, ...(text !== undefined && { text }) });
}

/** The page's editor in the place of the terminal, for `vi`, `nano` and `kubectl edit`. */
export function FileEditor({ terminal, path, text, marked }: FileEditorProps) {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const save = useRef(() => {});
  useEffect(() => {
    if (host.current === null) return;
    const draft = unsavedOf(session).drafts.get(terminal);
    const of = `${path}\n${text}`;
    const written = (): string => view.state.doc.toString();
    // As vi does, it ends the last line.
    save.current = () => leave(session, terminal, written().replace(/([^\n])$/, '$1\n'));
    const hooks = {
      apply: save.current,
      changed: () => void unsavedOf(session).drafts.set(terminal, { of, text: written() }),
    };
    const view = openEditor(newEditorState(session, draft?.of === of ? draft.text : text, hooks), host.current);
    const line = marked && text.split('\n').find((one) => new RegExp(marked).test(one));
    if (line) markLines(view, line);
    else if (FRESH_OBJECT.test(text)) scrollToLineAt(view, Math.max(0, text.search(/^(spec|data|rules):/m)));
    view.focus();
    return () => view.destroy();
  }, [session, terminal, path, text, marked]);
  return (
    <section className={styles.editor} aria-label={TEXT.editing(path)}>
      <div className={styles.toolbar}>
        <Button small look="primary" onClick={() => save.current()}>
          {TEXT.save}
        </Button>
        <Kbd value={TEXT.saveKeys} />
        <Button small look="plain" onClick={() => leave(session, terminal)}>
          {TEXT.discard}
        </Button>
        <code>{path}</code>
      </div>
      <div ref={host} className={styles.code} />
    </section>
  );
}
