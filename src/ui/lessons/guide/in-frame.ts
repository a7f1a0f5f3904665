/** What the picture of an embed shows and offers, before Play and after it. */
import { controlsOf, type Stop } from '../../../lessons/format/lesson.ts';
import type { Guidance } from '../../../scene/kit/focus.ts';

const CONTROLS = ['plug/*', 'scale-up/*', 'scale-down/*', 'fault/*', 'repair/*'];

/** These scenarios are about the components, which the map otherwise leaves out in a small frame. */
export const SCENARIO_LAYERS: Readonly<Partial<Record<string, string>>> = {
  idle: 'components',
};

export const isExercise = (stop: Stop | undefined): boolean => (stop?.goal ?? stop?.tasks) !== undefined;

/** In an exercise, its author says which controls work. */
export function guidanceAt(stop: Stop | undefined): Guidance {
  return { touch: isExercise(stop) ? controlsOf(stop) : CONTROLS, hasNote: false, isSilent: false, isInFrame: true };
}
