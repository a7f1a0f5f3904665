import { useState } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../../model/steps/steps.ts';
import { subtitled } from '../../../words/output.ts';
import { Button } from '../../kit/Button.tsx';
import { code } from '../../kit/Prose.tsx';
import { useSession } from '../../session/context.ts';
import { draftsStore } from './drafts.ts';
import { commandsIn, hasPlaceholder, needsAdapting } from './example-commands.ts';
import { filesStore } from './files.ts';
import styles from './TaskList.module.css';
import { TEXT } from './text.ts';

interface ExampleProps {
  readonly text?: string;
  readonly label?: string;
  /** Runs a command in a terminal that the reader can see. */
  onRun?(command: string): void;
  /** Puts a command at its prompt that the reader has to change first. */
  onEdit?(command: string): void;
  /** The file that is in sight, into which YAML can be inserted. */
  readonly file?: string;
  readonly solution?: readonly Step[];
}

/** YAML to copy from, or commands to type; nothing without a text. */
export function Example({ text, label, onRun, onEdit, file, solution = [] }: ExampleProps) {
  const { insert, isInserted } = useInsertion(file, text);
  if (text === undefined || isInserted) return null;
  const commands = label === undefined ? commandsIn(text) : undefined;
  if (commands !== undefined)
    return commands.map((command, i) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: a command may come twice.
      <div key={i} className={`${styles.example} ${styles.command}`}>
        <pre>{code(command)}</pre>
        {hasPlaceholder(command) || needsAdapting(command, solution)
          ? onEdit &&
            !command.includes('\n') && (
              <Button small aria-label={`${TEXT.adapt}: ${command}`} onClick={() => onEdit(command)}>
                {TEXT.adapt}
              </Button>
            )
          : onRun && (
              <Button small icon="play" aria-label={`${TEXT.run}: ${command}`} onClick={() => onRun(command)}>
                {TEXT.run}
              </Button>
            )}
      </div>
    ));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls.
    <section className={styles.example} aria-label={label ?? TEXT.example} tabIndex={0}>
      <small>
        {label ?? TEXT.example}
        {insert && (
          <Button small onClick={insert}>
            {TEXT.insert}
          </Button>
        )}
      </small>
      <pre>{subtitled(text.trimEnd())}</pre>
    </section>
  );
}

/** Only for a field that the file does not have yet. Adapting it is left to the reader. */
function useInsertion(file: string | undefined, text = ''): { insert?: () => void; isInserted: boolean } {
  const session = useSession();
  const paste = useStore(draftsStore(session), (drafts) => drafts[file ?? '']?.insert);
  const [wasPressed, setPressed] = useState(false);
  const [field] = /^\w+:/.exec(text) ?? [];
  const isNew = useStore(filesStore(session), ({ files }) =>
    files.some((one) => one.name === file && field !== undefined && !one.text.includes(field)),
  );
  if (!isNew || paste === undefined) return { isInserted: wasPressed };
  const insert = (): void => {
    paste(text);
    setPressed(true);
  };
  return { insert, isInserted: false };
}
