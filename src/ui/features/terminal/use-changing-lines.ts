import { useEffect, useEffectEvent } from 'react';
import { useSession } from '../../session/context.ts';
import { terminalsStore } from './terminals.ts';

/** The reader sees the command arrive before the picture takes over. */
const GLANCE_MS = 500;

/** Calls `onChange` once for each of the reader's lines that changes the cluster without an error. */
export function useChangingLines(onChange: () => void): void {
  const terminals = terminalsStore(useSession());
  const tell = useEffectEvent(onChange);
  useEffect(() => {
    let known = terminals.getState().typedAt;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = terminals.subscribe(({ shown, typedAt }) => {
      if (typedAt === undefined || typedAt === known || typedAt.terminal !== shown?.id) return;
      if (shown.changeAt === undefined || shown.changeAt < typedAt.end) return;
      known = typedAt;
      clearTimeout(timer);
      timer = setTimeout(() => {
        const now = terminals.getState();
        // A line may be typed before the terminal was ever read, and the change was then that of an earlier line.
        if (now.shown?.changeAt === undefined) return;
        if (now.typedAt === typedAt && !now.shown.summary?.errors.length && !now.shown.editor) tell();
      }, GLANCE_MS);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [terminals]);
}
