// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Pod } from '../model/api/generated/types.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import type { Query } from '../model/channel/query.ts';
import type { Run } from '../model/runs/run.ts';
import { MOST_EVENTS } from '../model/runs/sizes.ts';
import type { Frame } from '../model/state/frame.ts';
import { Mirror } from '../replay/mirror/mirror.ts';
import { fleetView } from '../scene/map/fleet/index.ts';
import { textOf } from '../testing/scenes/flaws.ts';
import { joinPieces, piecesOf } from './frames/frame-pieces.ts';
import { PageObjects } from './frames/page-objects.ts';
import { Host } from './host.ts';

const LARGE = { seed: 1, controlPlanes: 0, workers: 51, zones: ['a', 'b', 'c'], addons: false };
const create = (options: object, pods?: number): ToWorker => ({
  type: 'create',
  options,
  playing: false,
  speed: 1,
  pods,
});

/** A host whose clock moves whenever it is read, so that each tick soon has had its time, and the page's mirror of it. */
class Page {
  readonly said: FromWorker[] = [];
  readonly mirror = new Mirror();
  private readonly due: (() => void)[] = [];
  private readings = 0;
  private readonly hear = joinPieces((message) => {
    this.said.push(message);
    if (message.type === 'frame') this.mirror.apply(message.frame, message.epoch, message.place);
  });
  private readonly host = new Host(
    (message) => {
      for (const piece of piecesOf(message)) this.hear(piece);
    },
    { now: () => 4 * this.readings++, after: (_, call) => void this.due.push(call) },
  );

  send(message: ToWorker, ticks = Infinity): void {
    this.host.receive(message);
    for (let i = 0; i < ticks && this.due.length > 0; i++) this.due.shift()?.();
  }

  ask(query: Query): unknown {
    this.send({ type: 'query', id: 1, query });
    return this.said.findLast((message) => message.type === 'answer')?.answer;
  }

  pass(ms: number): void {
    this.ask({ ask: 'call', service: 'run', name: 'pass', given: this.mirror.now + ms });
  }

  get frame(): Frame {
    return this.said.findLast((message) => message.type === 'frame')?.frame as Frame;
  }

  get pods(): Pod[] {
    return this.mirror.keysOfKind('Pod').map((key) => this.mirror.object(key) as Pod);
  }
}

describe('a large cluster', () => {
  const page = new Page();

  it('reports progress while it is made, and answers what was asked meanwhile', () => {
    page.send(create(LARGE, 102), 3);
    expect(page.mirror.ready).toBe(false);
    const { inputs } = page.ask({ ask: 'run', isQuick: true }) as Run;
    const steps = page.said.flatMap((message) => (message.type === 'making' ? (message.progress ?? []) : []));
    expect([...new Set(steps.map(({ of, all }) => `${all} ${of}`))]).toEqual(['51 nodes', '102 pods']);
    expect(inputs).toHaveLength(1);
    expect(page.mirror.podCounts.at(-1)).toMatchObject({ ready: 102, starting: 0 });
  });

  it('sends only the machines that changed, and the agents of the nodes that are looked at', () => {
    const kubelets = (): string[] => page.mirror.addresses().filter((address) => address.startsWith('kubelet@'));
    page.pass(20_000);
    expect([page.frame.machines, kubelets()]).toEqual([[], []]);
    page.send({ type: 'inspect', nodes: ['kind-worker7'] });
    expect(kubelets()).toEqual(['kubelet@kind-worker7']);
    page.send({ type: 'inspect', nodes: ['kind-worker8'] });
    expect(kubelets()).toEqual(['kubelet@kind-worker8']);
    page.send({ type: 'input', id: 2, input: { act: 'inject', fault: { kind: 'zone-outage', target: 'b' } } });
    expect(page.frame.machines.map(({ powered }) => powered)).toEqual(Array(17).fill(false));
    expect(page.mirror.machineNames()).toHaveLength(52);
    expect(page.mirror.component('kubelet@kind-worker8')?.running).toBe(false);
  });

  it('sends only the objects that differ after a jump in time', () => {
    const then = page.mirror.now;
    const before = page.pods;
    page.pass(70_000);
    const after = page.pods;
    expect(page.mirror.podCounts.at(-1)).toMatchObject({ ready: 68, unready: 34 });
    page.send({ type: 'seek', at: then });
    expect(page.pods).toEqual(before);
    page.send({ type: 'seek', at: Number.MAX_VALUE });
    expect(page.pods).toEqual(after);
    expect(page.mirror.podCounts.at(-1)).toMatchObject({ ready: 68, unready: 34 });
    expect(page.frame.objects.filter(([key]) => key.startsWith('Pod/')).length).toBeLessThan(102);
  });

  it('stays where it is when a jump in time is cancelled', () => {
    const { now, epoch } = page.mirror;
    page.send({ type: 'seek', at: 5_000 }, 0);
    page.send({ type: 'cancel' });
    expect([page.mirror.now, page.mirror.epoch]).toEqual([now, epoch + 1]);
  });

  it('is saved as a run that replays exactly', () => {
    const other = new Page();
    other.send({ type: 'load', run: page.ask({ ask: 'run' }) as Run });
    expect(other.said.find(({ type }) => type === 'loaded')).toEqual({ type: 'loaded', name: 'main' });
    expect(other.pods).toEqual(page.pods);
  });

  it('can be cancelled, which leaves the cluster from before', () => {
    const { run, now } = page.mirror;
    page.send(create({ ...LARGE, workers: 300 }), 3);
    page.send({ type: 'cancel' });
    expect(page.said.findLast(({ type }) => type === 'making')).toEqual({ type: 'making' });
    page.pass(1_000);
    expect([page.mirror.run, page.mirror.now]).toEqual([run, now + 1_000]);
  });

  it('tells whoever waits for a run that its loading was cancelled', () => {
    const { run } = page.mirror;
    page.send({ type: 'load', run: page.ask({ ask: 'run', isQuick: true }) as Run }, 3);
    page.send({ type: 'cancel' });
    expect(page.said.at(-1)).toEqual({ type: 'loaded', name: 'main', isCancelled: true });
    expect(page.mirror.run).toBe(run);
  });

  it('gives way to the default cluster when it is cancelled as the first', () => {
    const fresh = new Page();
    fresh.send(create(LARGE), 1);
    fresh.send({ type: 'cancel' });
    expect(fresh.mirror.keysOfKind('Node')).toHaveLength(4);
  });

  it('is refused at once beyond the limit', () => {
    const run = { ...(page.ask({ ask: 'run', isQuick: true }) as Run), options: { workers: 1_001 } };
    page.send({ type: 'load', run }, 0);
    expect(page.said.at(-1)).toMatchObject({ type: 'loaded', error: expect.stringContaining('at most 1000 workers') });
  });
});

it('the page keeps only the newest Events of a large cluster', () => {
  const event = (i: number): [string, KubernetesObject] => [
    `Event/default/e${i}`,
    { apiVersion: 'v1', kind: 'Event', metadata: { name: `e${i}`, resourceVersion: `${i}` } },
  ];
  const objects = new PageObjects();
  const all = Array.from({ length: MOST_EVENTS + 5 }, (_, i) => event(i)).reverse();
  expect(objects.reduce({ full: true, objects: all } as unknown as Frame).objects).toEqual(all.slice(0, -5).reverse());
  const later = [event(9_999), ['Event/default/e0', null]];
  expect(objects.reduce({ objects: later } as unknown as Frame).objects).toEqual([
    later[0],
    ['Event/default/e5', null],
  ]);
});

it('the map calls no healthy node silent, and counts the silence of a dead zone from its last heartbeats', () => {
  const page = new Page();
  const news = (): string => {
    const { boxes } = fleetView(page.mirror, {}, { width: 1440, height: 750 });
    return textOf(boxes.filter(({ id }) => id === 'nodes-title' || id.startsWith('records/nodes/')));
  };
  page.send(create(LARGE));
  page.pass(240_000);
  expect(news()).toMatch(/^Nodes \d+ Ready$/);
  page.send({ type: 'input', id: 2, input: { act: 'inject', fault: { kind: 'zone-outage', target: 'b' } } });
  page.pass(15_000);
  expect(news()).toMatch(/^Nodes 17 nodes silent for up to (1[5-9]|2\d) of 50 s$/);
});
