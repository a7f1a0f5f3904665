import type { ReactNode } from 'react';
import { Terminal } from './Terminal.tsx';
import { TerminalCoach } from './TerminalCoach.tsx';
import { useRoomToEdit } from './use-room-to-edit.ts';

/** The terminal of free play, where no lesson explains the errors. */
export function CoachedTerminal({ takesFocus }: { readonly takesFocus: boolean }): ReactNode {
  useRoomToEdit();
  return <Terminal takesFocus={takesFocus} below={<TerminalCoach />} />;
}
