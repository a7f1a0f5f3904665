/** Keeps what is said up to date, and measures how long a step has been on the screen. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Said } from '../../../scene/health/what-is-said.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { progressIn, saidIn, type Voices } from '../../session/narration/moment.ts';
import { useHealth, useMirror, usePlayback } from '../../session/selectors.ts';
import { hasNextBeat } from '../../session/story.ts';
import { situationStore } from './situation.ts';

export function useSaid(voices: Pick<Voices, 'hasDiagnosis' | 'event' | 'isLeftOut'>, isScripted = false): Said {
  const session = useSession();
  // These render again when something changes that `saidIn` reads.
  useStore(session.direction, ({ says }) => says);
  useStore(session.story);
  useMirror('frame', () => progressIn(session));
  useDiagnosis(voices.hasDiagnosis);
  useHealth();
  const { lead, rest = '' } = useStore(situationStore(session));
  const picture = lead === undefined ? undefined : { lead, rest };
  return saidIn(session, { ...voices, picture, isRead: useHasBeenRead(isScripted), isStalled: useIsStalled() });
}

/** Whether the story's last step has stood long enough to be read. While the reader has paused the clock, it keeps standing. */
function useHasBeenRead(isScripted: boolean): boolean {
  const { story } = useSession();
  const last = useStore(story, (state) => (state.told?.isShown && !hasNextBeat(state) ? state.told : undefined));
  const standsMs = useStore(story, (state) => state.standsMs);
  // A script keeps the clock paused, and asks for each step by itself.
  const isPlaying = usePlayback(({ playing }) => playing) || isScripted;
  const step = last && `${last.story} ${last.beat}`;
  const [read, setRead] = useState<string>();
  useEffect(() => {
    if (step === undefined || !isPlaying) return setRead((before) => (before === step ? before : undefined));
    const timer = setTimeout(() => setRead(step), standsMs);
    return () => clearTimeout(timer);
  }, [step, isPlaying, standsMs]);
  return step !== undefined && read === step;
}

/** Real time after which a step's motion should be over. */
const STALLED_MS = 4_500;

function useIsStalled(): boolean {
  const { story } = useSession();
  const step = useStore(story, ({ told }) => (told?.isShown === false ? `${told.story} ${told.beat}` : undefined));
  const [stalled, setStalled] = useState<string>();
  useEffect(() => {
    if (step === undefined) return setStalled(undefined);
    const timer = setTimeout(() => setStalled(step), STALLED_MS);
    return () => clearTimeout(timer);
  }, [step]);
  return step !== undefined && stalled === step;
}
