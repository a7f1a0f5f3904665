/** The map of free play, with only what the reader has met so far. */
import { isSystemKey } from '../../../model/objects/keys.ts';
import type { Chain, Focus } from '../../../scene/kit/focus.ts';
import type { View } from '../../../scene/kit/scene.ts';
import { illustration } from '../../../scene/kit/staging.ts';
import { mapScene } from '../../../scene/map/index.ts';
import { addHints } from '../../../scene/map/lesson/hints.ts';
import { typeSizesFor } from '../../../scene/map/scale.ts';
import { workersOf } from './outage.ts';
import { chosenNode, isFast, isOnMap, partsAt, planOf } from './steps.ts';
import type { TourState } from './tour.ts';

/** The few parts of the opening may have larger type than the whole map. */
const LARGEST_TYPE = 23;

export type Shown = Pick<TourState, 'step'> & Partial<Pick<TourState, 'story' | 'detour'>>;

export function mapView({ step, story = [], detour }: Shown, chain?: Chain): View {
  const { actor } = planOf(step);
  const parts = partsAt(step);
  const node = chosenNode(story);
  const actors = actor === undefined || detour ? [] : [actor === 'kubelet' ? `kubelet@${node}` : actor];
  const choices = {
    names: isOnMap(step) ? 'short' : 'plain',
    nodes: 'named',
    street: 'endless',
    ...(isFast(step) && { hurried: 'yes' }),
  };
  return (state, { answers, answerNow }, room) => {
    const focus: Focus = {
      answers,
      answerNow,
      chain,
      choices,
      isLive: true,
      staging: illustration(
        workersOf(state).map((one) => `plug/${one}`),
        { parts: { hints: step === 'start' } },
      ),
      step: isOnMap(step) ? { actors, parts: [], objects: [], messages: [] } : undefined,
    };
    const wanted = { parts, shows: (key: string): boolean => !isSystemKey(key) };
    const type = { ...typeSizesFor(focus, room), most: LARGEST_TYPE };
    return mapScene(state, focus, room, wanted, type, step === 'start' ? addHints : undefined);
  };
}
