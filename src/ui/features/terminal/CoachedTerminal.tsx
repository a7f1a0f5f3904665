import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { errorIn, mistakeOf } from '../../../model/lessons/tasks.ts';
import { useSession } from '../../session/context.ts';
import { type Advice, Coach } from '../coach/Coach.tsx';
import { showsCompose } from '../coach/compose.ts';
import { plain } from './paint.ts';
import { Terminal } from './Terminal.tsx';
import { terminalsStore } from './terminals.ts';

/** So much of an answer is searched for a mistake. */
const MOST_READ = 20_000;

/** The terminal of free play, where no lesson explains the errors. */
export function CoachedTerminal(): ReactNode {
  const advice = useStore(terminalsStore(useSession()), ({ shown, typedAt, isOwn }): Advice | undefined => {
    if (!isOwn || shown === undefined || typedAt?.terminal !== shown.id) return undefined;
    const start = Math.max(0, typedAt.end - shown.from);
    const output = plain(shown.text.slice(start, start + MOST_READ));
    if (showsCompose(output)) return 'composeFile';
    return errorIn(output) === undefined ? undefined : mistakeOf(output);
  });
  return <Terminal below={<Coach advice={advice} />} />;
}
