/** The picture of the opening: the street, the nodes with their plugs, and the pods. */
import type { View } from '../../../scene/kit/scene.ts';
import { pictureView } from '../../../scene/kit/sheet/frame.ts';
import { picture } from '../../../scene/map/plain/picture.ts';
import { isFast, partsAt, type Step } from './steps.ts';

export function openingView(step: Step): View {
  const choices = {
    names: 'plain',
    nodes: 'named',
    street: 'endless',
    ...(step !== 'start' && { 'tried/plug': 'yes' }),
    ...(isFast(step) && { hurried: 'yes' }),
  };
  const guided = { touch: ['*'], hasNote: true, isSilent: false };
  return (state, { answers }, size) =>
    pictureView(picture, '')(state, { only: partsAt('start'), guided, choices, answers, isLive: true }, size);
}
