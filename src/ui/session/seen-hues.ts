/** In free play, also when that is presented, workloads and their versions keep the hues in which the reader has seen them. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Memory } from '../../scene/kit/focus.ts';
import type { SeenHues } from '../../scene/kit/hues.ts';
import { useSession } from './context.ts';
import { guideStore } from './guide.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

const NONE: SeenHues = {};

const hueStore = perSession(() =>
  createStore<{ readonly run?: number; readonly hues: SeenHues }>(() => ({ hues: NONE })),
);

/** Undefined outside free play. */
export function seenHues(session: Session): Memory['hues'] {
  const { isFreePlay, presenting } = session.view.getState();
  if (!isFreePlay && (!presenting || guideStore(session).getState().hasLesson)) return undefined;
  const { run, hues } = hueStore(session).getState();
  return run === session.mirror.run ? hues : NONE;
}

export function useSeenHues(): Memory['hues'] {
  const session = useSession();
  return useStore(hueStore(session), () => seenHues(session));
}

/** Adds those of a scene of that run. */
export function keepHues(session: Session, run: number, hues: SeenHues): void {
  const kept = seenHues(session);
  if (kept === undefined || run !== session.mirror.run) return;
  if (Object.entries(hues).some(([id, hue]) => kept[id] !== hue))
    hueStore(session).setState({ run, hues: { ...kept, ...hues } });
}
