import { lazy, type ReactNode } from 'react';
import type { Tools } from '../../../features/dock/tools.ts';
import { USUAL_TOOLS } from '../../../features/dock/usual-tools.tsx';
import { Terminal } from '../../../features/terminal/Terminal.tsx';
import { useRoomToEdit } from '../../../features/terminal/use-room-to-edit.ts';
import { useView } from '../../../session/selectors.ts';

const Files = lazy(() => import('./Files.tsx'));

/** It has no coach, because the workshop says what to do. */
function LabTerminal(): ReactNode {
  useRoomToEdit();
  return <Terminal takesFocus={useView(({ dock }) => dock.takesKeyboard && dock.latest === 'terminal')} />;
}

export const LAB_TOOLS: Tools = { ...USUAL_TOOLS, terminal: LabTerminal, editor: Files };
