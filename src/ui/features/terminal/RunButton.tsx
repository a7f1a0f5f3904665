import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { runInTerminal } from './run.ts';
import { TEXT } from './text.ts';

/** Stands beside a command line, and runs it in the terminal. */
export function RunButton({ line }: { readonly line: string }) {
  const session = useSession();
  return (
    <Button
      small
      look="plain"
      icon="play"
      label={TEXT.runLine(line)}
      title={TEXT.run}
      onClick={() => void runInTerminal(session, line)}
    />
  );
}
