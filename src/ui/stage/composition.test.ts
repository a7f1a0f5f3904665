import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MessageView } from '../../model/cluster.ts';
import { createTestSession } from '../testing/session.ts';
import { compose } from './composition.ts';
import { bottom, right } from './geometry.ts';
import { arrange } from './layout/arrange.ts';
import { crosses } from './messages/ways.ts';
import type { MeasureText } from './sentence.ts';
import type { Told } from './telling.ts';
import { structureWith } from './test-structure.ts';

const session = createTestSession();
const API = 'apiserver@kind-control-plane';
const DESK = { width: 1336, height: 908 };
const LAPTOP = { width: 1016, height: 628 };

const measure: MeasureText = (text, size) => text.length * size * 0.5;

const message = (id: number, from: string, to: string): MessageView => ({
  ...{ id, from, to, sentAt: id, dueAt: id + 1, cause: 0, periodic: false, traffic: 'watch', label: '' },
});

function told(hops: readonly (readonly [string, string])[], lead: string, rest: string): Told {
  const messages = hops.map(([from, to], i) => message(i, from, to));
  const actors = hops.map(([from, to]) => (from === API ? to : from));
  const beat = { fact: { say: 'nothing-changed' }, from: 0, to: 9, actors, parts: [], objects: [], messages } as const;
  const place = { place: 1, count: 1, isShown: true, hasNext: false, hasPrevious: false };
  return { beat, next: [], lead, rest, ...place };
}

const KUBELETS = 'On three nodes the kubelet finds a new pod';
const FETCHES = 'and has nginx:1.27 fetched.';
const workers = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `kind-worker${i === 0 ? '' : i + 1}`);

describe('a beat on the diagram', () => {
  it('stands beside the leftmost of those who do the same, between the lines to them', () => {
    const layout = arrange(structureWith({}), DESK, { sentence: 'above' });
    const hops = workers(3).map((name) => [API, `kubelet@${name}`] as const);
    const { words, travelled } = compose(
      session.mirror,
      layout,
      told(hops.toReversed(), KUBELETS, FETCHES),
      true,
      measure,
    );
    expect(words?.x).toBe(layout.machines[1]!.rect.x + layout.measures.text);
    expect(travelled.map(({ path }) => path.points.length)).toEqual([2, 2, 2]);
  });

  it('leads over one line to many nodes, and down to each', () => {
    const layout = arrange(structureWith({ workers: 20 }), LAPTOP, { sentence: 'above' });
    const hops = workers(20).map((name) => [API, `kubelet@${name}`] as const);
    const { words, travelled } = compose(session.mirror, layout, told(hops, KUBELETS, FETCHES), true, measure);
    expect(new Set(travelled.map(({ path }) => path.points[0]!.x)).size).toBe(1);
    expect(travelled.filter(({ path }) => crosses(path, words!))).toEqual([]);
  });

  it('has its sentence inside of the gutter, with no line of it through the words', () => {
    const anyBeat = fc.record({
      count: fc.integer({ min: 1, max: 10 }),
      from: fc.nat(9),
      isUp: fc.boolean(),
      view: fc.constantFrom(DESK, LAPTOP),
    });
    fc.assert(
      fc.property(anyBeat, ({ count, from, isUp, view }) => {
        const layout = arrange(structureWith({ workers: 10 }), view, { sentence: 'above' });
        const hops = workers(10)
          .slice(from, from + count)
          .map((name) => (isUp ? ([`kubelet@${name}`, API] as const) : ([API, `kubelet@${name}`] as const)));
        const { words, travelled } = compose(session.mirror, layout, told(hops, KUBELETS, FETCHES), true, measure);
        expect(travelled.filter(({ path }) => crosses(path, words!))).toEqual([]);
        expect(bottom(words!)).toBeLessThanOrEqual(bottom(layout.gutter));
        expect(right(words!)).toBeLessThanOrEqual(layout.width);
      }),
    );
  });
});
