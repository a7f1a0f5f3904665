import { lazy, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { progressStore } from '../own-project/progress.ts';
import { Terminal } from './Terminal.tsx';
import { TerminalCoach } from './TerminalCoach.tsx';
import { useRoomToEdit } from './use-room-to-edit.ts';

const NextCommand = lazy(() => import('../own-project/NextCommand.tsx'));

/** The terminal of free play, where no lesson explains the errors. */
export function CoachedTerminal({ takesFocus }: { readonly takesFocus: boolean }): ReactNode {
  useRoomToEdit();
  const hasProject = useStore(progressStore(useSession()), ({ project }) => project !== undefined);
  const below = (
    <>
      <TerminalCoach />
      <Boundary isFloating>{hasProject && <NextCommand />}</Boundary>
    </>
  );
  return <Terminal takesFocus={takesFocus} below={below} />;
}
