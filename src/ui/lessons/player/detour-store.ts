import type { DetourStart, LeftByStops } from '../../../model/protocol/detour.ts';
import type { Speed } from '../../../model/protocol/playback.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { View } from '../../session/view.ts';
import type { LessonState } from './store.ts';
import type { TellingPlace } from './telling.ts';

/** What a lesson that is held needs to go on. Its stop, answers and visits stay in the store. */
export interface HeldPlace {
  readonly at: number;
  readonly telling: TellingPlace | undefined;
  readonly view: Pick<View, 'address' | 'choices' | 'outer' | 'map' | 'selection'>;
  readonly speed: Speed;
  readonly playing: boolean;
}

/** All that the way back needs, as plain JSON. */
export interface Detour extends Pick<LessonState, 'auto' | 'beat'> {
  readonly start: DetourStart;
  readonly held: HeldPlace;
  readonly wasPaused: boolean;
  /** Saved runs have it under this name. */
  readonly leftBySlides?: LeftByStops;
}

export const detourStore = perSession(() => createImmerStore<{ readonly detour?: Detour }>({}));
