/** Collects what could be said about the session's moment, and has one of it chosen. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { type Progress, progressOf, type Said, type Step, whatIsSaid } from '../../../health/what-is-said.ts';
import type { Caption } from '../../../model/cluster.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useHealth, useMirror, usePlayback } from '../../session/selectors.ts';
import { hasNextBeat } from '../../session/story.ts';
import { situationStore } from './situation.ts';

interface Voices {
  /** Whether the page says how the cluster is now. */
  readonly hasDiagnosis: boolean;
  readonly event?: Caption;
  /** Steps that the page has no use for. */
  isLeftOut?(beat: Beat): boolean;
}

export function useSaid({ hasDiagnosis, event, isLeftOut }: Voices): Said {
  const session = useSession();
  const says = useStore(session.direction, (state) => state.says);
  const isTelling = useStore(session.story, ({ told }) => told !== undefined);
  const { lead, rest = '' } = useStore(situationStore(session));
  const { isKnown, isSecret, ...diagnosis } = useDiagnosis(hasDiagnosis);
  const health = useHealth();
  const step = useStep();
  const isAwaited = useIsFirstStepAwaited();
  if (isAwaited && says === undefined) return { voice: 'none' };
  const examined = isKnown ? { ...diagnosis, health: isSecret ? [] : health } : undefined;
  return whatIsSaid({
    written: says && { lead: says.lead, rest: says.rest ?? '' },
    step: step && isLeftOut?.(step.beat) ? { ...step, progress: 'read' } : step,
    picture: lead === undefined ? undefined : { lead, rest },
    event: isTelling ? undefined : event,
    examine: hasDiagnosis ? () => examined : undefined,
  });
}

/** A story has begun, and the engine is still looking for its first step. */
function useIsFirstStepAwaited(): boolean {
  return useStore(
    useSession().story,
    (state) => state.told?.beat === -1 && !state.told.isOutdated && hasNextBeat(state),
  );
}

function useStep(): Step | undefined {
  const { story: store, mirror } = useSession();
  const { story, told } = useStore(store);
  const beat = told && story?.beats[told.beat];
  // On the way to a story's result, the engine stays at the step that it told last.
  const overtakenAt = (told && story?.beats[told.beat + 1]?.to) ?? Number.POSITIVE_INFINITY;
  const isOvertaken = usePlayback(({ frameNow }) => frameNow > overtakenAt);
  const isAhead = useMirror('frame', () => beat !== undefined && progressOf(beat, mirror) === 'ahead');
  const isRead = useHasBeenRead();
  const isStalled = useIsStalled();
  if (told === undefined || beat === undefined) return undefined;

  function progress(): Progress {
    if (told?.isOutdated || isOvertaken) return 'outdated';
    if (!told?.isShown) return isAhead ? 'ahead' : 'moving';
    return isRead ? 'read' : 'shown';
  }

  return { beat, progress: progress(), isStalled };
}

/** Whether the story's last step has stood long enough to be read. While the clock is paused, it keeps standing. */
function useHasBeenRead(): boolean {
  const { story } = useSession();
  const last = useStore(story, (state) => (state.told?.isShown && !hasNextBeat(state) ? state.told : undefined));
  const standsMs = useStore(story, (state) => state.standsMs);
  const isPlaying = usePlayback(({ playing }) => playing);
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
