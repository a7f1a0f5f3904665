import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { createCluster } from '../../engine/index.ts';
import type { Act } from '../../model/protocol/act.ts';
import { History } from '../../runs/history/history.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import type { Stop } from '../format/lesson.ts';
import { variablesOf } from '../format/variation.ts';
import { clusterFor } from '../prove/proof.ts';
import { movesSince, parOf } from './moves.ts';
import { enter } from './stops.ts';

const start = createCluster({ workers: 1 });
start.apply(
  '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}',
);
start.advance(20_000);

const MANIFEST = '{apiVersion: v1, kind: ConfigMap, metadata: {name: menu}}';
const ref = { kind: 'Pod', namespace: 'default', name: 'web' };

function played(...actions: (string | Act | Act[])[]): History {
  const history = new History(start.fork(), () => 0);
  for (const action of actions) {
    history.advanceTo(history.cluster.now + 6_000);
    const acts: Act[] =
      typeof action === 'string' ? [{ act: 'type', terminal: '1', text: `${action}\n` }] : [action].flat();
    for (const act of acts) history.input(act, () => {});
  }
  history.advanceTo(history.cluster.now + 6_000);
  return history;
}

const movesOf = (...actions: Parameters<typeof played>): number => movesSince(played(...actions), start);

it.each<[number, ...string[]]>([
  [0, 'kubectl get pods', 'kubectl auth can-i get pods', 'kubectl exec web -- cat /etc/hostname'],
  [0, 'kubectl delete pod none', 'kubectl delete pod web --dry-run=server', 'echo a > file; export A=1'],
  [0, 'kubectl exec -it web -- sh', 'ls', 'exit', 'ssh kind-worker', 'systemctl status kubelet | cat', 'exit'],
  [0, 'kubectl run look --rm -i --restart=Never --image=busybox:1.36 -- true'],
  [1, `echo '${MANIFEST}' > menu.yaml`, 'kubectl apply -f menu.yaml', 'kubectl apply -f menu.yaml'],
  [1, 'kubectl get nodes -o name | xargs kubectl cordon'],
  [1, 'kubectl exec web -- touch /tmp/a'],
  [1, 'ssh kind-worker touch /tmp/a'],
  [2, 'kubectl label pod web a=b', 'kubectl label pod web a-'],
  [2, 'kubectl label pod web a=b; kubectl get pods && kubectl label pod web c=d'],
  [2, "ssh kind-worker 'touch /tmp/a; systemctl restart kubelet'"],
  [2, 'ssh kind-worker', 'touch /tmp/a', 'systemctl restart kubelet'],
])('counts %i for %s, …', (moves, ...lines) => {
  expect(movesOf(...lines)).toBe(moves);
});

it('counts the same for commands on a node, whether they share a line or not', () => {
  const commands = [
    'echo >> /etc/systemd/system/kubelet.service.d/10-kubeadm.conf',
    'systemctl daemon-reload',
    'systemctl restart kubelet',
  ];
  expect(movesOf(`ssh kind-worker '${commands.join('; ')}'`)).toBe(movesOf('ssh kind-worker', ...commands));
});

it('counts each click once, unless it is refused or changes nothing', () => {
  const apply: Act = { act: 'apply', text: MANIFEST };
  const cordon: Act = { act: 'cordon', node: 'kind-worker', unschedulable: true };
  expect(movesOf(apply, apply, { act: 'delete', ref: { ...ref, name: 'none' } })).toBe(1);
  expect(movesOf([cordon, { act: 'delete', ref }])).toBe(1);
  expect(movesOf({ act: 'inject', fault: { kind: 'kubelet-stop', target: 'kind-worker' } }, { act: 'heal' })).toBe(2);
});

it('forgets no move after a long search, and takes back those that are rewound', () => {
  const history = played('kubectl label pod web a=b', 'pwd\n'.repeat(210), 'kubectl label pod web c=d');
  expect(movesSince(history, start)).toBe(2);
  history.seek(start.now + 10_000);
  expect(movesSince(history, start)).toBe(1);
});

it.each([
  ['friday-release', 1],
  ['wrong-port', 2],
])('allows as many moves as the solution of %s makes', (name, par) => {
  const lesson = lessonAt(`src/lessons/course/challenges/${name}.yaml`);
  const host = stepHostOf(clusterFor(lesson));
  const stopData = { stop: lesson.stops[0] as Stop, files: lesson.files ?? {}, names: variablesOf(lesson) };
  const { names } = enter(host, stopData);
  expect(parOf(host.cluster, { ...stopData, names })).toBe(par);
});
