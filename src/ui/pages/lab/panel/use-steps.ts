/** A lab's clock runs in real time and tells no stories, so the steps come with the answer. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../../session/context.ts';
import { answerStore } from '../../../session/narration/answer.ts';
import { recount } from '../../../session/narration/chain.ts';
import { useMirror } from '../../../session/selectors.ts';

/** Offers those steps of the last action that have happened as its chain. */
export function useSteps(): void {
  const session = useSession();
  const beats = useStore(answerStore(session), ({ answer, standing }) => answer && standing?.beats);
  const happened = useMirror('now', ({ now }) => beats?.filter(({ to }) => to <= now).length);
  useEffect(() => recount(session, beats?.slice(0, happened)), [session, beats, happened]);
}
