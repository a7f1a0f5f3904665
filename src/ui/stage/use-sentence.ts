import { useMemo } from 'react';
import { useStore } from 'zustand';
import { type Sentence, sentenceOf, writtenSentence } from '../../scene/kit/sentence.ts';
import { useSession } from '../session/context.ts';

export function useSentence(): Sentence | undefined {
  const session = useSession();
  const beat = useStore(session.story, (state) => state.beat);
  const says = useStore(session.direction, (state) => state.says);
  return useMemo(() => (says ? writtenSentence(says) : beat && sentenceOf(beat)), [beat, says]);
}
