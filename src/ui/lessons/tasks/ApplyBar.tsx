import type { ReactNode } from 'react';
import { CodeBar } from '../../features/editor/Code.tsx';
import { Button } from '../../kit/Button.tsx';
import { code } from '../../kit/Prose.tsx';
import styles from './ApplyBar.module.css';
import type { FileState } from './file-state.ts';
import { TEXT } from './text.ts';

interface ApplyBarProps {
  /** What Apply runs. Source code has no such command. */
  readonly command: string | undefined;
  readonly state: FileState | undefined;
  readonly canApply?: boolean;
  readonly resetHelp?: string;
  onApply(): void;
  onReset(): void;
}

/** The editor's bar in a lesson. It names the real command, and says how the text compares with the cluster. */
export function ApplyBar({ command, state, canApply = true, resetHelp, onApply, onReset }: ApplyBarProps): ReactNode {
  return (
    <CodeBar>
      {command !== undefined && (
        <Button look="primary" icon="play" disabled={!canApply} onClick={onApply}>
          {TEXT.file.apply}
        </Button>
      )}
      <p className={styles.about}>
        {command === undefined ? TEXT.file.savesItself : code(command)}{' '}
        <span data-state={state}>{state && TEXT.file.states[state]}</span>
      </p>
      <Button look="plain" title={resetHelp} onClick={onReset}>
        {TEXT.file.reset}
      </Button>
    </CodeBar>
  );
}
