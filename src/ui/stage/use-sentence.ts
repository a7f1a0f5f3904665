import { useMemo } from 'react';
import { useStore } from 'zustand';
import { type Sentence, sentenceOf } from '../../scene/kit/sentence.ts';
import { useSession } from '../session/context.ts';

export function useSentence(): Sentence | undefined {
  const session = useSession();
  const beat = useStore(session.story, (state) => state.beat);
  const says = useStore(session.direction, (state) => state.says);
  return useMemo(() => {
    if (says === undefined) return beat && sentenceOf(beat);
    return { lines: [says.lead, says.rest ?? ''].filter(Boolean).map((text) => ({ text })), numbered: [] };
  }, [beat, says]);
}
