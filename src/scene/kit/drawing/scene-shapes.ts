import type { Point } from '../geometry.ts';
import { type Box, cellAt, type Layer, type Scene } from '../scene.ts';
import { markShapes, type Shape, wireShapes } from './shapes.ts';

/** Shapes whose coordinates begin at a point of the scene. */
export interface PlacedShapes extends Point {
  readonly shapes: readonly Shape[];
}

/** All that a scene shows, from the back to the front. */
export function sceneShapes({ boxes, wires }: Scene): PlacedShapes[] {
  const layer = (name: Layer): PlacedShapes[] => boxes.filter((box) => box.layer === name).flatMap(boxShapes);
  return [
    ...layer('frame'),
    ...layer('card'),
    ...wires.map((wire) => ({ x: 0, y: 0, shapes: wireShapes(wire) })),
    ...layer('item'),
    ...layer('control'),
  ].filter(({ shapes }) => shapes.length > 0);
}

function boxShapes({ x, y, marks, tiles }: Box): PlacedShapes[] {
  const cells = tiles?.looks.map((look, i) => {
    const cell = cellAt(tiles, i);
    return { x: x + cell.x, y: y + cell.y, shapes: look.flatMap(markShapes) };
  });
  return [{ x, y, shapes: marks.flatMap(markShapes) }, ...(cells ?? [])];
}
