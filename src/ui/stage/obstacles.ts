import { bottom } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { KEEP_CLEAR, type Obstacle } from '../kit/place-beside.ts';
import { handleOf } from './keyboard.ts';

const TEXT_WEIGHT = 60;
const THING_WEIGHT = 150;

/** Plugs and components, which nothing may hide. */
export const staysInSight = ({ action, selects }: Box): boolean =>
  action?.do === 'power' || selects?.type === 'component';

/** The scene as it stands on a stage that ends at `end`, where pinned boxes keep to the foot. */
export function withPinnedAbove(scene: Scene, end: number): Scene {
  const hidden = Math.max(0, ...scene.boxes.filter(({ isPinned }) => isPinned).map((box) => bottom(box) - end));
  return { ...scene, boxes: scene.boxes.map((box) => (box.isPinned ? { ...box, y: box.y - hidden } : box)) };
}

/** What a menu over the scene should leave in sight, in the scene's coordinates. */
export const obstaclesIn = ({ boxes }: Scene): Obstacle[] => boxes.flatMap((box) => [...wholeOf(box), ...textsOf(box)]);

function wholeOf(box: Box): Obstacle[] {
  if (staysInSight(box)) return [{ ...handleOf(box), weight: KEEP_CLEAR }];
  return box.label === undefined ? [] : [{ ...handleOf(box), weight: THING_WEIGHT }];
}

const textsOf = (box: Box): Obstacle[] =>
  box.marks
    .filter((mark) => mark.type === 'text')
    .map(({ x, y, width, size }) => ({
      x: box.x + x,
      y: box.y + y - size / 2,
      width,
      height: size,
      weight: TEXT_WEIGHT,
    }));
