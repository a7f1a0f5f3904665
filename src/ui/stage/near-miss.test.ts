import { expect, it } from 'vitest';
import { point, type Rect, rect } from '../../scene/kit/geometry.ts';
import type { Box } from '../../scene/kit/scene.ts';
import { buttonMeant } from './near-miss.ts';

const thing = (id: string, area: Rect): Box => ({ id, label: id, layer: 'control', marks: [], ...area });
const button = (id: string, area: Rect): Box => ({ ...thing(id, area), action: { do: 'terminal' } });

const heading = thing('heading', rect(0, 0, 380, 30));
const pod = thing('pod', rect(0, 100, 40, 40));
const BOXES = [
  heading,
  button('less', rect(300, 2, 32, 26)),
  button('more', rect(336, 2, 32, 26)),
  pod,
  button('delete', rect(28, 92, 20, 20)),
];
const meant = (x: number, y: number, hit?: Box): string | undefined => buttonMeant(BOXES, point(x, y), hit, 18)?.id;

it('gives a tap beside a button to the nearest one', () => {
  expect(meant(350, 42)).toBe('more');
  expect(meant(290, 15, heading)).toBe('less');
  expect(meant(350, 60)).toBeUndefined();
});

it('leaves a tap in the middle of an object to that object', () => {
  expect(meant(22, 118, pod)).toBeUndefined();
  expect(meant(39, 114, pod)).toBe('delete');
});
