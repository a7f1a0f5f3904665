import { Button } from '../../kit/Button.tsx';
import { runInTerminal } from './run.ts';
import { TEXT } from './text.ts';

/** Stands beside a command line, and runs it in the terminal. */
export function RunButton({ line }: { readonly line: string }) {
  return (
    <Button
      small
      look="plain"
      icon="play"
      label={TEXT.runLine(line)}
      title={TEXT.run}
      onClick={() => void runInTerminal(line)}
    />
  );
}
