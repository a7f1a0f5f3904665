import type { ReactNode } from 'react';
import { Terminal } from './Terminal.tsx';
import { TerminalCoach } from './TerminalCoach.tsx';

/** The terminal of free play, where no lesson explains the errors. */
export const CoachedTerminal = ({ takesFocus }: { readonly takesFocus: boolean }): ReactNode => (
  <Terminal takesFocus={takesFocus} below={<TerminalCoach />} />
);
