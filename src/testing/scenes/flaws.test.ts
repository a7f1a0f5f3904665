import { expect, it } from 'vitest';
import { row, text } from '../../scene/kit/drawing/row.ts';
import { point } from '../../scene/kit/geometry.ts';
import type { Box, Wire } from '../../scene/kit/scene.ts';
import { flawsOf } from './flaws.ts';

const box = (id: string, x: number, more: Partial<Box> = {}): Box => ({
  id,
  layer: 'card',
  x,
  y: 0,
  width: 80,
  height: 20,
  marks: row(4, 76, 10, [text(id)]),
  ...more,
});
const wire = (...points: [number, number][]): Wire => ({
  id: 'w',
  from: 'one',
  to: 'two',
  colour: '',
  width: 1,
  points: points.map(([x, y]) => point(x, y)),
});
const flaws = (boxes: Box[], wires: Wire[] = []) => flawsOf({ width: 300, height: 100, boxes, wires }).join(' ');
const one = box('one', 0);
const two = box('two', 200);

it('a sound scene has no flaws', () => expect(flaws([one, two], [wire([80, 10], [200, 10])])).toBe(''));

it.each<[string, Box[], Wire[]]>([
  ['overlaps', [one, box('two', 5)], []],
  ['covers', [one, box('', 5, { layer: 'item', marks: [{ type: 'path', d: '' }] })], []],
  ['sticks out', [box('one', 0, { width: 10 })], []],
  ['outside the scene', [box('one', 290)], []],
  ['Two boxes', [one, box('one', 100)], []],
  ['missing', [box('one', 0, { label: 'Pod undefined' })], []],
  ['no spoken name', [box('one', 0, { action: { do: 'terminal' } })], []],
  ['too small', [box('one', 0, { marks: row(0, 80, 10, [text('x', { size: 10 })]) })], []],
  ['runs through', [one, two], [wire([0, 10], [200, 10])]],
  ['does not end', [one, two], [wire([80, 10], [150, 10])]],
  ['slanted', [one, two], [wire([80, 2], [200, 10])]],
])('it is seen that something %s', (flaw, boxes, wires) => expect(flaws(boxes, wires)).toContain(flaw));
