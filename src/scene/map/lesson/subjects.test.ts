import { describe, expect, it } from 'vitest';
import { type ClusterOptions, createCluster } from '../../../engine/index.ts';
import { ROOMS } from '../../../headless/lesson-pictures.ts';
import { sceneOf } from '../../../headless/scene.ts';
import { besideTask } from '../../../lessons/format/stop-picture.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { textOf } from '../../../testing/scenes/flaws.ts';
import '../../../words/index.ts';
import type { Focus } from '../../kit/focus.ts';
import { overlaps, right } from '../../kit/geometry.ts';

function running(lines: readonly string[], options: ClusterOptions = {}): Watched {
  const watched = watch(createCluster({ seed: 1, workers: 2, ...options }));
  for (const line of lines) watched.cluster.run(line);
  watched.cluster.advance(15_000);
  return watched;
}

async function look(watched: Watched, view: string, focus: Focus, size = ROOMS['a phone']) {
  const { boxes } = await sceneOf(watched, { view, size, focus: { staging: besideTask(), ...focus } });
  const box = (id: string) => boxes.find((one) => one.id === id);
  const text = (id?: string) => textOf(id ? [box(id) ?? []].flat() : boxes).replaceAll('\u00a0', ' ');
  return { boxes, box, text };
}

describe('beside a task', () => {
  const shop = running([
    'kubectl create deployment shop --image=nginx:1.27 --replicas=2',
    'kubectl expose deployment shop --port=80',
    'kubectl run client --image=busybox:1.36 -- sleep 3600',
    'kubectl create configmap shop-greetings',
  ]);
  shop.cluster.ask({ from: 'Pod/default/client', to: 'Service/default/shop', perSecond: 2 });
  shop.cluster.advance(5000);

  it('a phone has room for the rules beside users who call from a pod', async () => {
    const only = ['apiserver', 'workers', 'kube-proxy', 'users'];
    const { box, text } = await look(shop, 'map', { only, choices: { layers: 'traffic,components,rules' } });
    expect(text('rule-card')).toContain('50 % → 10.244.');
    expect(text('users')).toContain('100 % served');
    expect(overlaps(box('rule-card')!, box('users')!)).toBe(false);
  });

  it('an object has its whole name where the nodes can spare the width', async () => {
    const { text } = await look(shop, 'idea/cluster', { only: ['workers', 'objects'] }, ROOMS['a desk']);
    expect(text()).toContain('shop-greetings');
  });

  it('versions that are all the same are drawn only if a lesson asks for them', async () => {
    const only = ['kubectl', 'workers'];
    expect((await look(shop, 'machines', { only })).text()).not.toContain('v1.');
    const { text } = await look(shop, 'machines', { only: [...only, 'node-versions'] });
    for (const id of ['apiserver', 'notes/node/kind-worker']) expect(text(id)).toContain('v1.35.6');
  });

  it('on a phone, kubectl stands beside the plate of the control plane', async () => {
    const only = ['kubectl', 'scheduler', 'workers'];
    const { box } = await look(running([]), 'idea/cluster', { only }, { width: 388, height: 640 });
    expect(box('node/kind-control-plane')!.x).toBeGreaterThanOrEqual(right(box('kubectl')!));
  });

  it('on a phone, pods without a node share one record, which keeps clear of their Service', async () => {
    const watched = running([
      'kubectl cordon kind-worker kind-worker2',
      'kubectl create deployment shop --image=nginx:1.27 --replicas=3',
      'kubectl expose deployment shop --port=80',
    ]);
    const { boxes, box } = await look(watched, 'idea/cluster', { only: ['workers', 'services'] });
    const records = boxes.filter(({ aliases }) => aliases?.includes('waiting'));
    expect(textOf(records)).toMatch(/^3\sPending$/);
    expect(overlaps(records[0]!, box('Service/default/shop')!)).toBe(false);
  });

  it('a machine that has not joined is not blamed for lacking kube-proxy', async () => {
    const { text } = await look(running([], { bare: true }), 'machines', { only: ['kubectl', 'workers', 'kubelet'] });
    expect(text()).toContain('not registered');
    expect(text()).not.toContain('kube-proxy');
  });

  it('a lesson can leave out the objects that affect no row', async () => {
    expect((await look(shop, 'map', {})).text()).toContain('shop-greetings');
    expect((await look(shop, 'map', { choices: { shelf: 'hidden' } })).text()).not.toContain('shop-greetings');
  });

  it('the files that a lesson names appear once they exist', async () => {
    const watched = running(['ssh kind-worker touch /opt/backup.db']);
    const { box } = await look(watched, 'map', { choices: { files: 'kind-worker:/opt/backup.db,/opt/restored' } });
    expect(box('files')?.label).toBe('kind-worker: /opt/backup.db');
  });

  it('a pod says as which user it runs, and a call to its address is an arrow', async () => {
    const watched = running([
      'kubectl create deployment web --image=nginx:1.27',
      'kubectl run client --image=busybox:1.36 -- sleep 3600',
    ]);
    const { text } = await look(watched, 'idea/pod/Deployment/default/web', { choices: { detail: 'user' } });
    expect(text()).toContain('runs as root');
    const key = watched.state.keysOfKind('Pod').find((one) => one.startsWith('Pod/default/web-'))!;
    const to = `http://${watched.state.object<Pod>(key)?.status?.podIP}`;
    watched.cluster.ask({ from: 'Pod/default/client', to, perSecond: 2 });
    watched.cluster.advance(3000);
    expect((await look(watched, 'map', { only: ['workers', 'calls'] })).box('call/Pod/default/client')).toBeDefined();
  });

  it('the scheduler’s verdict is left out for a pod that was placed before the stop began', async () => {
    const since = async (before: number) =>
      (await look(shop, 'idea/capacity', { staging: besideTask([], { secrets: { before } }) })).text();
    expect(await since(0)).toContain('Placed here');
    expect(await since(shop.state.now)).not.toContain('Placed here');
  });
});
