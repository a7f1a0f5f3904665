import { Button } from '../../kit/Button.tsx';
import { code } from '../lesson/Prose.tsx';
import { commandsIn, hasPlaceholder } from './example-commands.ts';
import styles from './TaskList.module.css';
import { TEXT } from './text.ts';

interface ExampleProps {
  readonly text?: string;
  readonly label?: string;
  /** Runs a command in a terminal that the reader can see. */
  onRun?(command: string): void;
}

/** YAML to copy from, or commands to type; nothing without a text. */
export function Example({ text, label, onRun }: ExampleProps) {
  if (text === undefined) return null;
  const commands = label === undefined ? commandsIn(text) : undefined;
  if (commands !== undefined)
    return commands.map((command, i) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: a command may come twice.
      <div key={i} className={`${styles.example} ${styles.command}`}>
        <pre>{code(command)}</pre>
        {onRun && !hasPlaceholder(command) && (
          <Button small icon="play" aria-label={`${TEXT.run}: ${command}`} onClick={() => onRun(command)}>
            {TEXT.run}
          </Button>
        )}
      </div>
    ));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls.
    <section className={styles.example} aria-label={label ?? TEXT.example} tabIndex={0}>
      <small>{label ?? TEXT.example}</small>
      <pre>{text.trimEnd()}</pre>
    </section>
  );
}
