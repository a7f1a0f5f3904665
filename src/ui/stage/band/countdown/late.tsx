/** The parts of a countdown. Its words are loaded with the first long wait. */
import { lazy, type ReactNode } from 'react';
import { Button } from '../../../kit/Button.tsx';
import { STORY_TEXT } from '../../../kit/story-text.ts';
import { useSession } from '../../../session/context.ts';
import { skipWait, useIsWaiting } from '../../../session/countdown.ts';

export const Countdown = lazy(async () => ({ default: (await import('./Countdown.tsx')).Countdown }));
export const Awaited = lazy(async () => ({ default: (await import('./Countdown.tsx')).Awaited }));

/** For a page that has no button Next, which would turn into this one. */
export function SkipButton(): ReactNode {
  const session = useSession();
  return useIsWaiting() && <Button onClick={() => skipWait(session)}>{STORY_TEXT.skip}</Button>;
}
