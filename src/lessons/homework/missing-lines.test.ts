import { beforeAll, expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import { checksOf } from '../grade/checks.ts';
import { missingLinesOf } from './missing-lines.ts';

const TOLD = ['kind-worker2', 'web', 5, '64Mi', 'kubectl drain'];
const READY = { 'status.conditions.Ready.status': 'True' };

let watch: Watch;
beforeAll(() => {
  loadAllParts();
  const cluster = createCluster({ seed: 1, workers: 2 });
  new Performer(stepHostOf(cluster), {}).inTurn(
    [
      'kubectl create deployment web --image=nginx:1.27 --replicas=2',
      { wait: { pods: 'app=web', are: 'ready', count: 2 } },
      { break: { kind: 'kubelet-stop', target: 'kind-worker' } },
      'sleep 70',
    ],
    'prepare',
  );
  watch = new Watch(cluster);
});

it.each<[Condition, string]>([
  [{ objects: 'Node', where: READY, count: 3 }, 'Nodes that are Ready: 2 now, but the task needs 3.'],
  [{ objects: 'Node/kind-worker', where: READY }, 'One Node is not yet as the task asks.'],
  [{ pods: 'app=web', are: 'ready', count: 2 }, 'Ready pods (web): 1 now, but the task needs 2.'],
  [{ pods: 'app=web', node: 'kind-worker', count: 0 }, 'Pods (web) on one of the nodes: 1 now, but the task needs 0.'],
  [{ pods: 'all', node: 'kind-worker2', count: 0 }, 'Pods on kind-worker2: 1 now, but the task needs 0.'],
  [
    { objects: 'Node/kind-worker2', where: { 'spec.unschedulable': true } },
    'Node kind-worker2 is not marked as unschedulable.',
  ],
  [
    { objects: 'Deployment/web', where: { 'status.readyReplicas': 5 } },
    'In Deployment web, the number of ready replicas has to be 5, but is 1.',
  ],
  [
    { objects: 'Deployment/web', where: { 'spec.template.spec.containers.*.image': 'nginx:1.28' } },
    'In Deployment web, the image is not right yet.',
  ],
  [
    { objects: 'Deployment/web', where: { 'spec.template.spec.containers.0.resources.limits.memory': '64Mi' } },
    'In Deployment web, the setting “limits memory” has to be 64Mi, but is not set.',
  ],
  [{ objects: 'Service/web', where: { 'spec.type': 'NodePort' } }, 'Service web does not exist yet.'],
  [{ reaches: 'Service/default/web' }, 'Service web does not answer as it should yet.'],
  [
    { ran: 'kubectl drain', strict: true, contains: 'drained' },
    '“kubectl drain” has not run successfully yet. A dry run or a failed command does not count.',
  ],
  [{ ran: 'systemctl start kubelet' }, 'A part of the task is not done yet.'],
  [{ any: [{ pods: 'secret' }] }, 'A part of the task is not done yet.'],
])('%j is put in plain words, with only the names that the student was told', (condition, sentence) =>
  expect(missingLinesOf(checksOf(watch, condition), TOLD)).toEqual([sentence]),
);

it('a count says which pods it is about', () => {
  const checks = checksOf(watch, { pods: 'app=web', node: 'kind-worker2', count: 0 });
  expect(missingLinesOf(checks, ['kind-worker2'])[0]).toMatch(/^Pods \(app=web\) on kind-worker2: 1/);
  expect(missingLinesOf(checks, [])[0]).toMatch(/^Pods of one app on one of the nodes: 1/);
});

it('neither the place of a repair nor the outcome of a prediction is given away', () => {
  const checks = checksOf(watch, [
    { objects: 'Deployment/web', where: { 'spec.template.spec.containers.0.image': 'nginx:1.28' } },
    { objects: 'ConfigMap/settings' },
    { running: 'kubelet', node: 'kind-worker' },
  ]);
  expect(missingLinesOf(checks, ['web'], 'place')).toEqual(['Deployment web is not yet as the task asks.']);
  expect(missingLinesOf(checks, TOLD, 'outcome')).toEqual([expect.stringMatching(/^The result has not appeared/)]);
});
