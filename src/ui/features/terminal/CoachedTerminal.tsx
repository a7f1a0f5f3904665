import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../session/context.ts';
import { Terminal } from './Terminal.tsx';
import { TerminalCoach } from './TerminalCoach.tsx';
import { terminalsStore } from './terminals.ts';
import { useRoomToEdit } from './use-room-to-edit.ts';

/** The terminal of free play, where no lesson explains the errors. */
export function CoachedTerminal({ takesFocus }: { readonly takesFocus: boolean }): ReactNode {
  useRoomToEdit();
  const Footer = useStore(terminalsStore(useSession()), ({ footer }) => footer);
  const below = (
    <>
      <TerminalCoach />
      {Footer && <Footer />}
    </>
  );
  return <Terminal takesFocus={takesFocus} below={below} />;
}
