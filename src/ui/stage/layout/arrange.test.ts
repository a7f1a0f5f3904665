import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bottom, type Rect, right } from '../geometry.ts';
import { partsOf, placesOf } from '../parts.ts';
import { routesOf } from '../routes.ts';
import { structureWith } from '../test-structure.ts';
import { neighbour } from '../walk.ts';
import { arrange } from './arrange.ts';
import type { Layout } from './types.ts';

const DESK = { width: 1336, height: 908 };
const BESIDE_INSPECTOR = { width: 976, height: 908 };
const LAPTOP = { width: 1280, height: 636 };

const anyStructure = fc
  .record({
    workers: fc.nat(220),
    services: fc.nat(4),
    controlPlanes: fc.nat(3),
    members: fc.integer({ min: 1, max: 7 }),
  })
  .map(structureWith);

const anyView = fc.record({ width: fc.integer({ min: 300, max: 2600 }), height: fc.integer({ min: 300, max: 1500 }) });
const anyWanted = fc.record({ sentence: fc.constantFrom('above' as const, undefined), insides: fc.boolean() });

describe('the layout', () => {
  it('puts nothing on top of anything else, and nothing outside, for any cluster and any view', () => {
    fc.assert(
      fc.property(anyStructure, anyView, anyWanted, (structure, view, wanted) => {
        const layout = arrange(structure, view, wanted);
        expect(overlaps(layout)).toEqual([]);
        for (const [id, rect] of cardsOf(layout)) {
          expect(rect.x >= 0 && right(rect) <= layout.width && bottom(rect) <= layout.height, id).toBe(true);
        }
      }),
    );
  });

  it('has a place for every node: a card, or one in a fleet', () => {
    fc.assert(
      fc.property(anyStructure, anyView, (structure, view) => {
        const { machines, fleet } = arrange(structure, view);
        const workers = machines.filter(({ role }) => role === 'worker').length;
        expect(fleet === undefined ? workers : structure.workers.length).toBe(structure.workers.length);
        expect(machines.length).toBeLessThan(300);
      }),
    );
  });

  it('orders the architecture from top to bottom', () => {
    const { cards, apiservers, gutter, machines, services } = arrange(structureWith({}), DESK, { sentence: 'above' });
    const order = [
      cards.kubectl!,
      cards.scheduler!,
      apiservers[0]!.rect,
      gutter,
      machines[0]!.rect,
      services[0]!.rect,
      cards.users!,
    ];
    for (const [i, rect] of order.slice(1).entries()) expect(rect.y).toBeGreaterThanOrEqual(bottom(order[i]!));
  });

  it.each([
    ['3 workers', { workers: 3 }, ['full', 'full', 'full']],
    ['10 workers', { workers: 10 }, ['small', 'small', 'small']],
    ['20 workers', { workers: 20 }, ['small', 'line', 'small']],
    ['3 control planes', { controlPlanes: 3, members: 3 }, ['full', 'full', 'full']],
  ])('says less and keeps its type, and all of it is in view: %s', (_, counts, looks) => {
    const layouts = [DESK, BESIDE_INSPECTOR, LAPTOP].map(
      (view) => [view, arrange(structureWith(counts), view, { sentence: 'above' })] as const,
    );
    expect(layouts.map(([, { machines }]) => machines.at(-1)?.look)).toEqual(looks);
    expect(layouts.map(([, { measures }]) => measures.type)).toEqual(['large', 'large', 'small']);
    for (const [view, layout] of layouts) expect(layout.height).toBe(view.height);
  });

  it('gives the gutter back when nothing is told', () => {
    const [told, silent] = [{ sentence: 'above' } as const, {}].map((wanted) =>
      arrange(structureWith({}), DESK, wanted),
    );
    expect(told!.gutter.height).toBeGreaterThan(180);
    expect(silent!.gutter.height).toBeLessThan(60);
    expect(silent!.machines[1]!.rect.height).toBeGreaterThan(told!.machines[1]!.rect.height);
  });

  it('names controllers where there is room for insides', () => {
    expect(arrange(structureWith({}), DESK, { sentence: 'above' }).controllers).toEqual([]);
    expect(arrange(structureWith({}), DESK, { sentence: 'above', insides: true }).controllers.length).toBeGreaterThan(
      4,
    );
  });
});

describe('routes', () => {
  it('connect whoever talks with the API server, both ways', () => {
    const layout = arrange(structureWith({ workers: 10 }), DESK);
    const routes = routesOf(layout);
    for (const { name } of layout.machines) {
      const down = routes.between('apiserver@kind-control-plane', `kubelet@${name}`);
      const up = routes.between(`kubelet@${name}`, 'apiserver@kind-control-plane');
      expect(down?.points, name).toEqual(up?.points.toReversed());
      expect(routes.between('apiserver@kind-control-plane', `kindnet@${name}`)).toBeDefined();
      expect(routes.between('apiserver@kind-control-plane', `coredns@${name}`)).toBeDefined();
    }
    expect(routes.between('apiserver@kind-control-plane', 'stranger@nowhere')).toBeUndefined();
  });

  it('lead through the load balancer when there are several control planes, and between all members', () => {
    const layout = arrange(structureWith({ controlPlanes: 3, members: 5 }), DESK);
    const routes = routesOf(layout);
    const balancer = layout.loadBalancer!.id;
    for (const { name, role } of layout.machines) {
      if (role !== 'etcd') expect(routes.between(`kubelet@${name}`, balancer), name).toBeDefined();
    }
    for (const { id } of layout.apiservers) {
      expect(routes.between(balancer, id)).toBeDefined();
      expect(routes.between('scheduler@kind-control-plane', id)).toBeDefined();
      for (const member of layout.members) expect(routes.between(member.id, id)).toBeDefined();
    }
    for (const one of layout.members) {
      for (const other of layout.members) expect(routes.between(one.id, other.id) !== undefined).toBe(one !== other);
    }
    expect(routes.between('kubectl@laptop', balancer)).toBeDefined();
  });
});

describe('the keyboard', () => {
  it('follows the architecture', () => {
    const parts = partsOf(arrange(structureWith({}), DESK, { sentence: 'above' }));
    expect(neighbour(parts, 'scheduler', 'ArrowDown')).toBe('apiserver@kind-control-plane');
    expect(neighbour(parts, 'scheduler', 'ArrowRight')).toBe('controller-manager');
    expect(neighbour(parts, 'etcd', 'ArrowLeft')).toBeUndefined();
    expect(neighbour(parts, 'node/kind-worker', 'ArrowRight')).toBe('node/kind-worker2');
    expect(neighbour(parts, 'node/kind-worker', 'ArrowDown')).toMatch(/@kind-worker$/);
    expect(neighbour(parts, 'kubelet@kind-worker', 'ArrowRight')).toBe('containerd@kind-worker');
  });

  it('reaches every part from every other', () => {
    for (const counts of [{}, { workers: 10 }, { controlPlanes: 3, members: 3 }]) {
      const parts = partsOf(arrange(structureWith(counts), DESK));
      const reached = new Set<string>([parts[0]!.id]);
      for (const id of reached) {
        for (const direction of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight'] as const) {
          const next = neighbour(parts, id, direction);
          if (next !== undefined) reached.add(next);
        }
      }
      expect(parts.map(({ id }) => id).filter((id) => !reached.has(id))).toEqual([]);
    }
  });
});

/** Cards that are beside each other; what stands inside of a machine's card is not among them. */
function cardsOf(layout: Layout): (readonly [string, Rect])[] {
  const { quorum: _band, ...cards } = layout.cards;
  const { machines, services, loadBalancer, apiservers, fleet, gutter } = layout;
  const isInside = loadBalancer !== undefined;
  return [
    ...Object.entries(cards).flatMap(([id, rect]) => (rect === undefined ? [] : [[id, rect] as const])),
    ...machines.map(({ name, rect }) => [name, rect] as const),
    ...services.map(({ id, rect }) => [id, rect] as const),
    ...(isInside
      ? [[loadBalancer.id, loadBalancer.rect] as const]
      : apiservers.map(({ id, rect }) => [id, rect] as const)),
    ...(fleet === undefined ? [] : [['fleet', fleet] as const]),
    ['gutter', gutter],
  ];
}

function overlaps(layout: Layout): string[] {
  const all = cardsOf(layout);
  expect(placesOf(layout).size).toBeGreaterThan(0);
  return all.flatMap(([id, a], i) =>
    all
      .slice(i + 1)
      .filter(
        ([, b]) => a.x < right(b) - 0.01 && b.x < right(a) - 0.01 && a.y < bottom(b) - 0.01 && b.y < bottom(a) - 0.01,
      )
      .map(([other]) => `${id} and ${other}`),
  );
}
