import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { Beat } from '../../../../model/protocol/story.ts';
import { type Moment, momentsAfter, startOf } from '../../../../scene/kit/steps/moments.ts';
import { useSession } from '../../../session/context.ts';
import { diagnosisStore } from '../../../session/diagnosis/store.ts';
import { chainStore, isWithheld } from '../../../session/narration/chain.ts';
import { useMirror, useView } from '../../../session/selectors.ts';

export interface ToldSteps {
  readonly moments: readonly Moment[];
  /** Those that have happened. */
  readonly beats: readonly Beat[];
  /** The place of the step that the sentence is about. */
  readonly current: number | undefined;
  /** The cluster has come to the last of them, or is in the wait that follows it. */
  readonly isAtEnd: boolean;
}

const NONE: readonly Beat[] = [];
/** A step's messages set out a little before its deed. */
const NEAR_MS = 500;

/** The steps of the present story that have happened. They stay when the reader goes back to one of them. */
export function useSteps(): ToldSteps {
  const session = useSession();
  const { story, told, beat, earlier = NONE } = useStore(session.story);
  const { recounted, chosen } = useStore(chainStore(session));
  const hasStop = useStore(session.direction).stop !== undefined;
  useStore(diagnosisStore(session), ({ isSecret }) => isSecret);
  useView(({ staging }) => staging);
  // While the clock hurries to the result, steps happen without being told.
  const happened = useMirror('now', ({ now }) => story?.beats.filter(({ to }) => to < now).length ?? 0);
  // A step is told from the beginning of the wait before it, but is listed only when that is over.
  const next = story?.beats[told?.beat ?? -1];
  const isWaiting = useMirror('now', ({ now }) => next?.laterMs !== undefined && now < startOf(next) - NEAR_MS);
  const now = { story: story?.id, count: Math.max(happened, (told?.beat ?? -1) + (isWaiting ? 0 : 1)) };
  const [furthest, setFurthest] = useState(now);
  if (now.story !== furthest.story || now.count > furthest.count) setFurthest(now);
  const beats = recounted ?? (story === undefined || isWithheld(session) ? NONE : story.beats);
  const before = beats === story?.beats && !hasStop ? earlier : NONE;
  const count = recounted?.length ?? furthest.count;
  const shown = useMemo(() => {
    const past = beats.slice(0, count);
    // A lesson may be about to ask how long the next wait is.
    return { moments: momentsAfter(before, hasStop ? past : beats, count), beats: [...before, ...past] };
  }, [before, beats, count, hasStop]);
  return { ...shown, current: recounted ? chosen : beat && told?.beat, isAtEnd: !recounted && now.count >= count };
}
