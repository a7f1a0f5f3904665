import { beforeEach, expect, it } from 'vitest';
import { createCluster, restore, type SimulatedCluster, type Snapshot } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import web from '../../../examples/web.yaml?raw';
import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import { offersFor } from './offers.ts';

let booted: Snapshot | undefined;
let cluster: SimulatedCluster;
let mirror: Mirror;

beforeEach(() => {
  booted ??= createCluster({ seed: 1 }).snapshot();
  cluster = restore(booted);
  mirror = new Mirror();
  cluster.observe((frame) => mirror.apply(frame, 1));
  cluster.publish();
});

const lines = (key: string): readonly string[] => offersFor(key, mirror).map(({ acts }) => commandLineOfAll(acts));

/** Does what an offer says, and lets time pass. */
function take(key: string, id: string): void {
  const offer = offersFor(key, mirror).find((one) => one.id === id);
  expect(offer, id).toBeDefined();
  for (const act of offer?.acts ?? []) expect(perform(cluster, act)).toBeTypeOf('function');
  cluster.advance(30_000);
}

const WEB = 'Deployment/default/web';
const imageOf = (): string | undefined => mirror.object<Deployment>(WEB)?.spec?.template?.spec?.containers[0]?.image;

it('restarts an app, and goes back to its version before', () => {
  cluster.apply(web);
  cluster.advance(20_000);
  expect(lines(WEB)).toEqual(['kubectl rollout restart deployment/web', 'kubectl delete deployment/web']);
  const before = mirror.keysOfKind('Pod');
  take(WEB, 'restart');
  expect(mirror.keysOfKind('Pod')).not.toEqual(before);
  cluster.apply(web.replace('nginx:1.27', 'nginx:1.28'));
  cluster.advance(30_000);
  expect(lines(WEB)).toContain('kubectl rollout undo deployment/web');
  take(WEB, 'undo');
  expect(imageOf()).toBe('nginx:1.27');
});

it('empties a node, and opens it again', () => {
  cluster.apply(web);
  cluster.advance(20_000);
  const node = 'Node//kind-worker';
  expect(lines(node)).toContain('kubectl drain kind-worker --ignore-daemonsets --delete-emptydir-data');
  take(node, 'drain');
  const left = mirror.podsOnNode('kind-worker').filter((key) => key.startsWith('Pod/default/'));
  expect(left).toEqual([]);
  expect(lines(node)[0]).toBe('kubectl uncordon kind-worker');
});

it('asks for what there is where no node has enough', () => {
  cluster.apply(web.replace('image: nginx:1.27', 'image: nginx:1.27\n          resources: { requests: { cpu: 6 } }'));
  cluster.advance(10_000);
  const pod = mirror.keysOfKind('Pod').find((key) => key.startsWith('Pod/default/')) ?? '';
  expect(lines(pod)[0]).toBe('kubectl set resources deployment/web --requests=cpu=3');
  take(pod, 'less');
  const placed = mirror.keysOfKind('Pod').filter((key) => mirror.object<Pod>(key)?.spec?.nodeName !== undefined);
  expect(placed.filter((key) => key.startsWith('Pod/default/'))).toHaveLength(3);
});
