import type { ReactNode } from 'react';
import { Terminal } from './Terminal.tsx';
import { TerminalCoach } from './TerminalCoach.tsx';
import { useRoomToEdit } from './use-room-to-edit.ts';

interface Props {
  readonly takesFocus: boolean;
  /** What another feature shows below it. */
  readonly footer: ReactNode;
}

/** The terminal of free play, where no lesson explains the errors. */
export function CoachedTerminal({ takesFocus, footer }: Props): ReactNode {
  useRoomToEdit();
  const below = (
    <>
      <TerminalCoach />
      {footer}
    </>
  );
  return <Terminal takesFocus={takesFocus} below={below} />;
}
