// @module-tag slow

import { expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import metricsServer from '../../../model/install-files/metrics-server.yaml?raw';
import type { Act } from '../../../model/protocol/act.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { sampleInCi } from '../../testing/effort.ts';
import { wordsOf } from '../../testing/stories.ts';
import { disagreements } from '../../testing/story-agreement.ts';
import { Lookahead } from './lookahead.ts';

const SHOP = createCluster({ seed: 1, profile: 'cloud', etcdMembers: 3 });
SHOP.run('kubectl create deployment shop --image=orrery/shop:1.1 --replicas=2');
SHOP.run('kubectl set resources deployment shop --requests=cpu=2m');
SHOP.run('kubectl expose deployment shop --type=NodePort --port=80 --target-port=8080');
SHOP.advance(60_000);
perform(SHOP, { act: 'ask', users: { to: 'Service/default/shop', perSecond: 3 } });
SHOP.advance(5_500);

const typed = (command: string): Act => ({ act: 'type', terminal: '1', text: `kubectl ${command}\n` });

function stepsOf(cluster: SimulatedCluster): readonly Beat[] {
  const look = new Lookahead(cluster.fork(), 'gist');
  look.goOn(() => look.now > cluster.now + 50_000);
  return look.beats;
}

function told(...acts: readonly Act[]): { words: string[]; cluster: SimulatedCluster } {
  const cluster = SHOP.fork();
  for (const act of acts) perform(cluster, act);
  const beats = stepsOf(cluster);
  expect(disagreements(cluster, beats)).toEqual([]);
  return { words: beats.map(wordsOf), cluster };
}

it('promises no writes when etcd elects a leader and no API server runs', () => {
  const cluster = SHOP.fork();
  perform(cluster, { act: 'etcd', command: { do: 'lead', member: 'kind-control-plane' } });
  cluster.advance(3_000);
  cluster.startFault({ kind: 'node-power-off', target: 'kind-control-plane' });
  const words = stepsOf(cluster).map(wordsOf);
  expect(words.join(' ')).toMatch(/No API server is running.* as their leader/);
  expect(words.join(' ')).not.toMatch(/write/i);
});

it("does not count the cluster's own pods among the user's", () => {
  const movable = (SHOP.list('Pod') as Pod[]).filter((pod) => controllerOf(pod)?.kind === 'ReplicaSet');
  const pods = ['kube-system', 'default'].map((namespace) => {
    const name = movable.find(({ metadata }) => metadata.namespace === namespace)?.metadata.name ?? '';
    return { apiVersion: 'v1', kind: 'Pod', namespace, name };
  });
  const { words } = told({ act: 'drain', node: 'kind-worker', pods });
  expect(words.at(-1)).toMatch(/EndpointSlice controller adds the new one to Service shop/);
  expect(words[1]).toMatch(/^You evict a pod of shop\./);
});

it('says that a deleted Service does not exist, and serves nobody', () => {
  const { words, cluster } = told(typed('delete service shop'));
  expect(words.at(-1)).toMatch(/The Service that these users call does not exist/);
  expect(cluster.users()[0]?.served?.percent).toBe(0);
});

it('says whose requests were answered while another app was deployed', () => {
  const { words } = told(typed('create deployment blog --image=wordpress'));
  expect(words.at(-1)).toMatch(/^All \d+ requests to shop were answered/);
});

const AUTOSCALE = typed('autoscale deployment shop --min=2 --max=4 --cpu=50%');

it('comes to the autoscaler quickly when metrics-server is installed with it', () => {
  const { words } = told({ act: 'apply', text: metricsServer }, AUTOSCALE);
  expect(words[3]).toMatch(/^The autoscaler scales shop.* CPU is at/);
  expect(words.join(' ')).not.toMatch(/cannot scale/);
});

it('still says why such an add-on does not start', () => {
  const { words } = told({ act: 'apply', text: metricsServer.replace(/image: .*/, 'image: nginx:1.72') }, AUTOSCALE);
  expect(words.at(-1)).toMatch(/nginx:1\.72 cannot be pulled/);
});

it.each(sampleInCi([0, 100, 700], 1))(
  'a plug that is pulled %i ms into another story is told before that goes on',
  (ms) => {
    const cluster = SHOP.fork();
    cluster.run('kubectl create deployment blog --image=nginx --replicas=3');
    cluster.advance(ms);
    const [pod] = (cluster.list('Pod', 'default') as Pod[]).filter(({ metadata }) => metadata.labels?.app === 'shop');
    cluster.startFault({ kind: 'node-power-off', target: pod?.spec.nodeName });
    const look = new Lookahead(cluster.fork(), 'gist');
    look.goOn(() => look.now > cluster.now + 70_000);
    const steps = look.beats.map(({ fact }) => fact.say);
    expect(steps.slice(0, 3)).toEqual(['broken', 'requests-fail', 'nodes-silent']);
  },
);
