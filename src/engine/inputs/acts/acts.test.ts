import { expect, it } from 'vitest';
import type { Act, Outcome } from '../../../model/protocol/act.ts';
import { commandLineOf } from '../../../model/protocol/command-line.ts';
import { createCluster } from '../../index.ts';
import { perform } from './acts.ts';

const IN_TEAM = { kind: 'Pod', namespace: 'team', name: 'db' };
const REF = { kind: 'Deployment', namespace: 'default', name: 'web' };

it.each<[line: string | undefined, act: Act]>([
  ['kubectl apply -f web.yaml', { act: 'apply', text: '', title: 'web.yaml' }],
  ['kubectl apply -f - -n team', { act: 'apply', text: '', namespace: 'team' }],
  ['kubectl delete deployment/web', { act: 'delete', ref: REF }],
  ['kubectl scale deployment/web --replicas=3', { act: 'scale', ref: REF, replicas: 3 }],
  ['kubectl delete pod/db -n team --force', { act: 'delete', ref: IN_TEAM, gracePeriodSeconds: 0 }],
  ['kubectl cordon kind-worker', { act: 'cordon', node: 'kind-worker', unschedulable: true }],
  ['kubectl uncordon kind-worker', { act: 'cordon', node: 'kind-worker', unschedulable: false }],
  [
    'etcdctl member add kind-etcd --learner',
    { act: 'etcd', command: { do: 'add', member: 'kind-etcd', learner: true } },
  ],
  ['etcdctl move-leader kind-worker', { act: 'etcd', command: { do: 'lead', member: 'kind-worker' } }],
  [undefined, { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }],
])('%s', (line, act) => {
  expect(commandLineOf(act)).toBe(line);
});

it('are started, and tell once what came of them', () => {
  const cluster = createCluster({ seed: 1, workers: 1, addons: false });
  const outcomeOf = (act: Act): Outcome | undefined => {
    const take = perform(cluster, act);
    if (typeof take !== 'function') return take;
    let outcome: Outcome | undefined;
    cluster.runUntil(() => {
      outcome ??= take(cluster);
      return outcome !== undefined;
    }, 60_000);
    return outcome;
  };
  const node = 'kind-worker';
  expect(outcomeOf({ act: 'cordon', node, unschedulable: true })).toEqual({});
  expect(cluster.get('Node', null, node)).toMatchObject({ spec: { unschedulable: true } });
  expect(outcomeOf({ act: 'cordon', node, unschedulable: false })).toEqual({});
  expect(outcomeOf({ act: 'scale', ref: REF, replicas: 3 })).toEqual({
    error: { message: 'deployments.apps "web" not found' },
  });
  const label = {
    act: 'patch',
    ref: { kind: 'Node', name: node },
    line: 'kubectl label node/kind-worker disk=ssd',
  } as const;
  expect(outcomeOf({ ...label, type: 'merge', patch: { metadata: { labels: { disk: 'ssd' } } } })).toEqual({});
  expect(cluster.get('Node', null, node)).toMatchObject({ metadata: { labels: { disk: 'ssd' } } });
  expect(outcomeOf({ act: 'delete', ref: { kind: 'Widget', name: 'w' } })).toEqual({
    error: { message: 'there is no kind named Widget' },
  });
  expect(outcomeOf({ act: 'heal', id: 'fault-7' })).toEqual({ error: { message: 'there is no active fault fault-7' } });
  expect(outcomeOf({ act: 'apply', text: 'kind: Pod' })?.error?.message).toContain("'apiVersion' is missing");
});
