import { expect, test } from 'vitest';
import { rect } from '../../../../scene/kit/geometry.ts';
import type { Box, Mark } from '../../../../scene/kit/scene.ts';
import { placeBeside } from './button-place.ts';

test('a button hangs below its part, unless it would hide a name there', () => {
  const part = rect(100, 100, 160, 60);
  const marks: readonly Mark[] = [{ type: 'text', text: 'worker', x: 20, y: 100, width: 90, size: 16, colour: '#000' }];
  const node = { ...rect(90, 90, 300, 120), id: 'node/worker', marks } as Box;
  expect(placeBeside(part, 'Start it', { width: 800, boxes: [] })).toEqual({ x: 180, y: 176 });
  expect(placeBeside(part, 'Start it', { width: 800, boxes: [node] })).toEqual({ x: 180, y: 84 });
});
