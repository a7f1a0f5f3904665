import { useState } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../model/protocol/story.ts';
import { useSession } from '../../session/context.ts';

/**
 * Holds words back until the picture has shown the step that they await. Meanwhile it returns the previous words of the
 * same `slide`, if there were any.
 */
export function useOnceShown<Words>(words: Words, awaited: Beat | undefined, slide = ''): Words | undefined {
  const shownAt = useStore(useSession().story, ({ told, story }) => told?.isShown && story?.beats[told.beat]?.to);
  const [held, setHeld] = useState<{ slide: string; words: Words }>();
  if (awaited !== undefined && awaited.to !== shownAt) return held?.slide === slide ? held.words : undefined;
  if (JSON.stringify({ slide, words }) !== JSON.stringify(held)) setHeld({ slide, words });
  return words;
}
