// @module-tag slow

import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Conditions, Where } from '../../model/steps/conditions.ts';
import { hasFields } from './fields.ts';
import { Performer, stepHostOf } from './performer.ts';
import { Watch } from './watch.ts';

describe('where', () => {
  const object = {
    metadata: { labels: { 'app.kubernetes.io/name': 'Shop' } },
    spec: {
      replicas: 3,
      containers: [
        { name: 'web', image: 'nginx:1.10', args: ['-v', '-q'], resources: { limits: { cpu: '500m', memory: '1Gi' } } },
        {
          name: 'log',
          image: 'busybox',
          env: [
            { name: 'A', value: '1' },
            { name: 'B', value: '2' },
          ],
        },
      ],
    },
  };
  it.each<[Where, boolean]>([
    [{ 'metadata.labels.app.kubernetes.io/name': 'shop' }, true],
    [{ 'metadata.labels.app.kubernetes.io/name': { is: 'shop' } }, false],
    [{ 'spec.replicas': { atLeast: 3, below: 4 } }, true],
    [{ 'spec.replicas': { above: 3 } }, false],
    [{ 'spec.missing': { atMost: 3 } }, false],
    [{ 'spec.containers.web.image': { atLeast: 0 } }, false],
    [{ 'spec.containers.web.resources.limits.cpu': 0.5 }, true],
    [{ 'spec.containers.0.resources.limits.memory': { above: '1000Mi', atMost: '1024Mi' } }, true],
    [{ 'spec.containers.*.image': 'busybox' }, true],
    [{ 'spec.containers.*.image': { not: 'busybox' } }, false],
    [{ 'spec.containers.*.image': { contains: 'nginx:' } }, true],
    [{ 'spec.containers.web.args': { contains: ['-q', '-v'], length: 2 } }, true],
    [{ 'spec.containers.web.args': { contains: '-' } }, false],
    [{ 'spec.containers.*.livenessProbe': { exists: false }, 'spec.volumes': { length: 0 } }, true],
    [{ 'spec.containers.*.env': { has: { name: 'B', value: 2 } } }, true],
    [{ 'spec.containers.*.env': { has: { name: 'B', value: 1 } } }, false],
    [{ 'spec.replicas': { oneOf: [1, 3] } }, true],
    [{ 'spec.constructor': '*' }, false],
  ])('%j is %s', (where, expected) => expect(hasFields(object, where)).toBe(expected));
});

describe('in a cluster', () => {
  let cluster: SimulatedCluster;
  let watch: Watch;
  beforeAll(() => {
    loadAllParts();
    cluster = createCluster({ seed: 1, workers: 2 });
    const performer = new Performer(stepHostOf(cluster), {});
    const policy = `{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: web },
      spec: { podSelector: { matchLabels: { app: web } }, ingress: [{ from: [{ podSelector: { matchLabels: { run: friend } } }] }] } }`;
    performer.inTurn(
      [
        'kubectl create deployment web --image=nginx:1.27 --replicas=2 && kubectl expose deployment web --port=80',
        'kubectl run friend --image=busybox:1.36 -- sh -c "echo hello; echo note > /tmp/note; sleep 3600"',
        'kubectl run stranger --image=busybox:1.36 -- sleep 3600',
        'kubectl run cache --image=redis:7',
        'kubectl create rolebinding ann --clusterrole=view --user=ann',
        { apply: policy },
        {
          wait: [
            { pods: 'all', are: 'ready', count: 5 },
            { rules: 'web', count: 2 },
          ],
        },
      ],
      'prepare',
      true,
    );
    const before = cluster.fork();
    performer.inTurn(
      [
        'kubectl get po',
        'kubectl describe pod nobody',
        'echo answer > answer.txt',
        'kubectl drain kind-worker --ignore-daemonsets --force --dry-run=client',
        'kubectl scale deployment web --replicas=0 --dry-run=server',
        `kubectl patch deployment web -p '{"spec":{"replicas":-1}}'`,
        'mv nothing something',
      ],
      'do',
    );
    watch = new Watch(cluster, before);
  });

  it.each<[Conditions, boolean]>([
    [{ reaches: 'http://web', from: 'friend', contains: 'Welcome to nginx' }, true],
    [{ reaches: 'Service/default/web', from: 'friend', contains: 'Apache' }, false],
    [{ reaches: 'Service/default/web/missing', from: 'friend', status: 404 }, true],
    [{ reaches: 'Pod/default/app=web:80', from: 'run=stranger', count: 0 }, true],
    [{ reaches: 'web', from: 'nobody', count: 0 }, false],
    [{ reaches: 'dns:web', from: 'stranger' }, true],
    [{ reaches: 'dns:wep', from: 'stranger' }, false],
    [{ connects: 'Pod/default/cache:6379', from: 'friend' }, true],
    [{ connects: 'Pod/default/cache:6380', from: 'friend' }, false],
    [{ can: 'list pods', as: 'ann' }, true],
    [{ can: 'delete pods', as: 'ann', count: 0 }, true],
    [{ can: 'list pods', as: 'ann', namespace: '*' }, false],
    [{ succeeds: 'kubectl delete pod friend --wait=false', contains: 'deleted' }, true],
    [{ succeeds: 'kubectl get pod nobody' }, false],
    [{ succeeds: 'true', contains: 'true' }, false],
    [{ file: 'answer.txt', contains: 'answer' }, true],
    [{ file: '/etc/hostname', node: 'kind-worker', contains: 'kind-worker' }, true],
    [{ file: '/tmp/note', in: 'friend', contains: 'note' }, true],
    [{ file: '/tmp/note', in: 'stranger' }, false],
    [{ logs: 'friend', contains: 'hello', count: 1 }, true],
    [{ ran: 'kubectl get pods', count: 1 }, true],
    [{ ran: 'kubectl get pods', contains: 'stranger' }, true],
    [{ ran: 'kubectl describe pod' }, false],
    [{ ran: 'kubectl describe pod', contains: 'NotFound' }, true],
    [{ ran: 'kubectl describe pod', contains: 'nobody' }, true],
    [{ ran: 'kubectl describe pod', strict: true, contains: 'nobody' }, false],
    [{ ran: 'kubectl run' }, false],
    [{ ran: 'kubectl patch', strict: true }, false],
    [{ ran: 'mv' }, true],
    [{ ran: 'mv', strict: true }, false],
    [{ ran: 'kubectl scale' }, false],
    [{ ran: 'kubectl scale', strict: true }, false],
    [{ ran: 'kubectl drain', contains: 'kind-worker drained' }, false],
    [{ ran: 'kubectl drain', strict: true, contains: 'kind-worker drained' }, false],
    [{ ran: 'kubectl drain --dry-run', strict: true, contains: 'kind-worker drained' }, true],
    [{ output: 'web scaled' }, false],
    [{ output: 'web scaled', strict: true }, false],
    [{ output: 'scaled (server dry run)' }, true],
    [{ stoppedApps: 'all', count: 0 }, true],
    [{ output: 'answer.txt' }, false],
    [{ any: [{ pods: 'nobody' }, [{ pods: 'friend' }, { pods: 'cache' }]] }, true],
    [{ not: { pods: 'app=web', namespace: '*' } }, false],
  ])('%j is %s, and asking changes nothing', (condition, expected) => {
    const digest = cluster.digest();
    expect(watch.holds(condition)).toBe(expected);
    expect(cluster.digest()).toBe(digest);
  });
});
