import { expect, it } from 'vitest';
import { rect } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { freeCorner } from './free-corner.ts';

const pod: Box = { id: 'pod', layer: 'item', ...rect(0, 100, 200, 48), marks: [] };
const withNamesAt = (...heights: number[]): Scene => {
  const marks = heights.map((y) => ({ type: 'text', text: 'containerd', x: 130, y, width: 70, size: 12 }));
  return { width: 400, boxes: [pod, { ...pod, id: 'names', y: 0, marks }] } as never;
};

it('at the edge of a narrow scene, the button moves along its box instead of onto a count', () => {
  expect(freeCorner(pod, { ...withNamesAt(85, 124, 160), width: 200 }, true)).toEqual({
    x: 128,
    y: 78,
    hasWords: false,
  });
});

it('the button that opens a box moves away from names', () => {
  expect(freeCorner(pod, withNamesAt(), true)).toEqual({ x: 212, y: 83, hasWords: true });
  expect(freeCorner(pod, withNamesAt(85), true)).toEqual({ x: 212, y: 136, hasWords: true });
  expect(freeCorner(pod, withNamesAt(85, 160), false)).toEqual({ x: 198, y: 122, hasWords: false });
});
