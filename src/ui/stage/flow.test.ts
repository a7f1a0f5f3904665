import { expect, test } from 'vitest';
import type { Box, Wire } from '../../scene/kit/scene.ts';
import { FlowElements, type Succession } from './flow.ts';

const box = (id: string, more: Partial<Box> = {}): Box => ({
  id,
  layer: 'item',
  x: 0,
  y: 0,
  width: 20,
  height: 20,
  marks: [{ type: 'path', d: 'M0 0' }],
  ...more,
});
const boxes = (count: number, more: Partial<Box> = {}, prefix = 'b'): Box[] =>
  Array.from({ length: count }, (_, i) => box(`${prefix}${i}`, more));
const wire: Wire = { id: 'w', from: 'b0', to: 'b1', points: [], carries: 'control', colour: 'red', width: 1 };

/** Follows a scene to its end, and returns the number of portions. */
function show(elements: FlowElements, scene: Box[], succession: Succession = 'next', now = 0): number {
  elements.follow({ boxes: scene, wires: [wire] }, succession, now);
  let portions = 0;
  for (; portions === 0 || elements.isBehind; portions++) elements.advance();
  return portions;
}
const idsOf = ({ nodes }: FlowElements): string[] => nodes.map(({ id }) => id);

test('a large scene arrives in at most ten portions, in its own order, and its wires come last', () => {
  const elements = new FlowElements();
  const scene = boxes(500);
  elements.follow({ boxes: scene, wires: [wire] }, 'first', 0);
  elements.advance();
  expect(elements.nodes.length).toBeLessThan(60);
  expect(elements.edges).toEqual([]);
  expect(show(elements, scene)).toBeLessThanOrEqual(10);
  expect(idsOf(elements)).toEqual(scene.map(({ id }) => id));
  expect(elements.edges).toHaveLength(1);
});

test.each([{ y: 50 }, { width: 90 }])('a new layout takes one frame: %j', (change) => {
  const elements = new FlowElements();
  expect(show(elements, [box('row', { layer: 'frame' }), ...boxes(100)])).toBeGreaterThan(1);
  expect(show(elements, [box('row', { layer: 'frame', ...change }), ...boxes(120, { x: 5 })])).toBe(1);
});

test('what did not change keeps its identity, and a field that is gone is a change', () => {
  const elements = new FlowElements();
  show(elements, [box('a'), box('b', { label: 'b' })]);
  const { nodes, edges } = elements;
  show(elements, [box('a', { label: undefined }), box('b', { label: 'b' })]);
  expect(elements.nodes).toBe(nodes);
  expect(show(elements, [box('a'), box('b')])).toBe(1);
  expect(elements.nodes.map((node, i) => node === nodes[i])).toEqual([true, false]);
  expect(elements.edges).toBe(edges);
});

test('the last box gets its turn even if every box changes after each portion', () => {
  const elements = new FlowElements();
  for (let x = 0; x < 20; x++) {
    elements.follow({ boxes: boxes(300, { x }), wires: [] }, 'next', 0);
    elements.advance();
  }
  expect(idsOf(elements)).toContain('b299');
});

test('boxes that wait to be removed keep their places, but none outlives its view', () => {
  const elements = new FlowElements();
  const all = boxes(300);
  show(elements, all);
  elements.follow({ boxes: all.filter((_, i) => i % 2 === 1), wires: [] }, 'next', 0);
  elements.advance();
  const left = idsOf(elements);
  expect(left).toContain('b298');
  expect(left).toEqual(all.map(({ id }) => id).filter((id) => left.includes(id)));
  elements.follow({ boxes: boxes(300, {}, 'other'), wires: [] }, 'view', 0);
  elements.advance();
  expect(idsOf(elements).filter((id) => id.startsWith('b'))).toEqual([]);
});

test.each([
  [60, undefined],
  [300, 'none'],
])('%i pods move in the same way as their row', (count, transition) => {
  const elements = new FlowElements();
  for (const y of [0, 50]) show(elements, [box('row', { layer: 'frame', y }), ...boxes(count, { y })]);
  expect(new Set(elements.nodes.map(({ style }) => style?.transition))).toEqual(new Set([transition]));
});

test('pods travel unless time has jumped or many are under way', () => {
  const arrival = { place: 'scheduler', via: [{ x: 100, y: 0 }] };
  const elements = new FlowElements();
  const travellers = (count: number, succession: Succession, now: number): number => {
    const known = elements.nodes.length;
    show(elements, boxes(count, { arrival }), succession, now);
    return elements.nodes.slice(known).filter(({ data }) => data.way).length;
  };
  expect(travellers(2, 'jump', 0)).toBe(0);
  expect(travellers(12, 'next', 0)).toBe(10);
  expect(travellers(14, 'next', 100)).toBe(0);
  expect(travellers(16, 'next', 2_000)).toBe(2);
});

test('a caption appears when its pod has arrived, also if its words change meanwhile', () => {
  const elements = new FlowElements();
  const pod = box('pod', { arrival: { place: 'node', via: [{ x: 100, y: 0 }] } });
  for (const width of [10, 20]) show(elements, [pod, box('name', { waitsFor: 'pod', width }), box('other')]);
  const [traveller, caption, other] = elements.nodes.map(({ data }) => data);
  expect(traveller?.arrivesAt).toBeGreaterThan(0);
  expect([caption?.appearsAt, other?.appearsAt]).toEqual([traveller?.arrivesAt, undefined]);
});

test('on the map, a new layout glides as a whole, and its lines and new boxes wait for that', () => {
  const elements = new FlowElements();
  const table = { caption: '', head: [], rows: [] };
  const layOut = (width: number, now: number, ...more: Box[]): void => {
    const all = [
      box('tray', { layer: 'frame', width }),
      box('plate', { x: width, isFixed: true }),
      box('line', { layer: 'card', x: width }),
      ...more,
    ];
    elements.follow({ boxes: all, wires: [{ ...wire, points: [{ x: width, y: 0 }] }], table }, 'next', now);
    elements.advance();
  };
  const gliding = (): string[] => elements.nodes.filter(({ style }) => style === undefined).map(({ id }) => id);
  const late = (now: number): string[] =>
    [...elements.nodes, ...elements.edges].filter(({ data }) => data?.awaitsGlide === now).map(({ id }) => id);
  layOut(100, 0);
  layOut(200, 1_000, box('new'));
  expect(gliding()).toEqual(['tray', 'plate']);
  expect(elements.nodes[0]?.data.from).toEqual({ width: 100, height: 20 });
  expect(late(1_000)).toEqual(['line', 'new', 'w']);

  // Neither a small change glides, nor one that follows another, as during a drag.
  for (const [width, now] of [
    [204, 2_000],
    [300, 2_100],
  ] as const) {
    layOut(width, now);
    expect([...gliding(), ...late(now)]).toEqual([]);
  }
});
