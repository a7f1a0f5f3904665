/** What a command has printed, where the terminal is out of sight. A press opens the terminal. */
import { useStore } from 'zustand';
import { errorIn } from '../../../../model/text/common-mistakes.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { plain } from '../../../features/terminal/paint.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { draftsStore } from '../../../lessons/tasks/drafts.ts';
import { latestStore, useIsRunning } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import styles from './tools.module.css';

const MOST_SHOWN = 2_000;

const isWarning = (line: string): number => Number(line.startsWith('Warning:'));

/** kubectl warns first, and a long warning would leave no room for what the command has done. */
const withWarningsLast = (output: string): string =>
  output
    .split('\n')
    .toSorted((a, b) => isWarning(a) - isWarning(b))
    .join('\n');

/** Below the picture, what the command that it shows has printed. */
export function Result({ onOpen }: { onOpen(): void }) {
  const output = useStore(terminalsStore(useSession()), ({ shown, typedAt }) => {
    const printed =
      shown && typedAt?.terminal === shown.id ? shown.text.slice(Math.max(0, typedAt.end - shown.from)) : '';
    // The first line is the command itself, and the last one the prompt.
    return plain(printed.slice(0, MOST_SHOWN))
      .replace(/^.*\n?|\$ $/g, '')
      .trim();
  });
  return (
    <button
      type="button"
      className={styles.last}
      data-dark=""
      data-warns={output.includes('Warning:')}
      onClick={onOpen}
    >
      <samp>{withWarningsLast(translatedOutput(output)) || '…'}</samp>
    </button>
  );
}

/** Below the editor, the answer to Apply or to a request. An error stands with the task instead. */
export function LastOutput({ onOpen }: { onOpen(): void }) {
  const { line, output = '' } = useStore(latestStore(useSession()));
  const isOutdated = useStore(draftsStore(useSession()), (drafts) =>
    Object.values(drafts).some((one) => one?.isUnapplied && one.editedAfter === line),
  );
  const isRunning = useIsRunning();
  if (output === '' || isOutdated || isRunning || errorIn(output) !== undefined) return null;
  return (
    <button
      type="button"
      className={styles.last}
      title={line}
      data-warns={output.includes('Warning:')}
      onClick={onOpen}
    >
      <samp>{translatedOutput(output)}</samp>
    </button>
  );
}
