/** In a busy cluster, replicas get copies of the first one's configuration and status. Each must still be its own. */

import { describe, expect, it } from 'vitest';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import type { ApiRequest } from '../api/client/messages.ts';
import { timeOf } from '../api/time.ts';
import { recordOf } from '../components/apiserver/record.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import { createCluster, type SimulatedCluster } from '../index.ts';
import type { ContainerConfig } from '../os/cri/messages.ts';
import { podsIn, service } from './workloads.ts';

const NGINX = { name: 'c', image: 'nginx:1.27' };
const SLEEP = {
  name: 'b',
  image: 'busybox:1.36',
  command: ['sleep', '$(SECONDS)'],
  env: [{ name: 'SECONDS', value: '999' }],
};

const SPECS: Record<string, object> = {
  simple: { containers: [NGINX] },
  sized: { containers: [{ ...NGINX, resources: { requests: { memory: '64Mi' } }, ports: [{ containerPort: 80 }] }] },
  pair: { containers: [NGINX, SLEEP] },
  user: { securityContext: { runAsUser: 7, fsGroup: 8 }, containers: [SLEEP] },
  tokenless: { automountServiceAccountToken: false, containers: [NGINX] },
  probed: { containers: [{ ...NGINX, readinessProbe: { tcpSocket: { port: 81 } } }] },
  gated: { readinessGates: [{ conditionType: 'example.com/ready' }], containers: [NGINX] },
  named: { containers: [{ ...NGINX, env: [{ name: 'N', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }] }] },
};

const deployment = (name: string, replicas: number, spec: object): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { replicas, selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } }, spec } },
});
const all = (replicas: number): object[] =>
  Object.entries(SPECS).map(([name, spec]) => deployment(name, replicas, spec));

/** The workers differ in their memory, and a Service appears between the first replicas and the later ones. */
function started(shortcuts: boolean): SimulatedCluster {
  const worker = (name: string, memory: string) => ({ name, role: 'worker', memory }) as const;
  const machines = [{ name: 'plane', role: 'control-plane' } as const, worker('small', '4Gi'), worker('large', '16Gi')];
  const cluster = createCluster({ machines, shortcuts });
  cluster.apply(deployment('filler', 2, SPECS.pair as object));
  cluster.advanceTo(20_000);
  cluster.apply(deployment('filler', 50, SPECS.pair as object));
  cluster.advanceTo(25_000);
  cluster.apply(all(4));
  cluster.advanceTo(31_000);
  cluster.apply(service('later'));
  cluster.apply(all(10));
  cluster.advanceTo(50_000);
  return cluster;
}

const [fast, plain] = [started(true), started(false)];

type Outcome = { configs: ContainerConfig[] };

/** A pod's status, its managed fields and what its runtime was told, with words in place of the pod's own values. */
function outcome(cluster: SimulatedCluster, { metadata, spec, status }: Pod): Outcome {
  const runtime = cluster.kernel.state(`containerd@${spec.nodeName}`) as ContainerdState;
  const containers = [...runtime.containers.values()].filter(({ podUid }) => podUid === metadata.uid);
  const own = {
    UID: metadata.uid,
    OWNER: metadata.ownerReferences?.[0]?.uid,
    NAME: metadata.name,
    TOKEN: spec.volumes?.[0]?.name,
    ADDRESS: runtime.sandboxes.get(containers[0]?.podSandboxId ?? '')?.ip,
    HOST: (cluster.get('Node', '', spec.nodeName ?? '') as Node).status?.addresses?.[0]?.address,
    ...Object.fromEntries(containers.map(({ id, config }) => [`ID-${config.name}`, id])),
  };
  const configs = containers.map(({ config }) => config);
  let text = JSON.stringify({ status, fields: metadata.managedFields, configs });
  for (const [word, value] of Object.entries(own)) if (value) text = text.replaceAll(value, word);
  return JSON.parse(text.replace(/\d{4}-[\d-]+T[\d:]+Z/g, 'TIME').replace(/10\.96\.[\d.]+/g, 'SERVICE'));
}

const replicasOf = (cluster: SimulatedCluster, app: string): Pod[] =>
  podsIn(cluster).filter(({ metadata }) => metadata.labels?.app === app);

const statusWrites = (cluster: SimulatedCluster): ApiRequest[] =>
  [...cluster.kernel.log.from(0)].flatMap(({ body }) =>
    body.type === 'apiRequest' && body.method === 'PUT' && /default\/pods\/.*status$/.test(body.path) ? [body] : [],
  );

describe('the replicas of a busy cluster', () => {
  it.each(Object.keys(SPECS))('have the status and the containers that they have without shortcuts: %s', (app) => {
    // The scheduler puts them on other nodes, and only this score depends on the node.
    const [own, expected] = [fast, plain].map((cluster) =>
      replicasOf(cluster, app)
        .map((pod) => outcome(cluster, pod))
        .sort((a, b) => (a.configs[0]?.envs.length ?? 0) - (b.configs[0]?.envs.length ?? 0))
        .map((one) => JSON.parse(JSON.stringify(one), (name, value) => (name === 'oomScoreAdj' ? 0 : value))),
    );
    expect(own).toHaveLength(10);
    expect(own).toEqual(expected);
  });

  it('have the OOM score of their own node', () => {
    const scoreOf = (pod: Pod): string => `${pod.spec.nodeName} ${outcome(fast, pod).configs[0]?.linux.oomScoreAdj}`;
    expect(new Set(replicasOf(fast, 'sized').map(scoreOf))).toEqual(new Set(['small 985', 'large 997']));
  });

  it('have their own times', () => {
    for (const { metadata, status } of replicasOf(fast, 'simple')) {
      const times = [status?.startTime, status?.containerStatuses?.[0]?.state?.running?.startedAt];
      for (const time of [...times, ...(status?.conditions ?? []).map((one) => one.lastTransitionTime)]) {
        const age = (timeOf(time) as number) - (timeOf(metadata.creationTimestamp) as number);
        expect([0, 1000, 2000, 3000]).toContain(age);
      }
    }
  });

  it('send a copied status only if nothing can keep them from being ready, and its path shows the usual stages', () => {
    const writes = statusWrites(fast);
    const copies = writes.filter(({ isFirstStatus }) => isFirstStatus);
    const apps = new Set(copies.map(({ body }) => (body as Pod).metadata.labels?.app));
    expect([...apps].sort()).toEqual(['filler', 'pair', 'simple', 'sized', 'tokenless', 'user']);
    const usual = writes.find(({ isFirstStatus }) => !isFirstStatus) as ApiRequest;
    expect(recordOf(copies[0] as ApiRequest)?.stages).toEqual(recordOf(usual)?.stages);
  });
});
