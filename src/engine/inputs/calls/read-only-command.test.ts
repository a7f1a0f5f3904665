import { expect, it } from 'vitest';
import { createCluster } from '../../index.ts';
import { outputOfRead } from './read-only-command.ts';

const cluster = createCluster({ seed: 1 });
cluster.run('kubectl create deployment web --image=nginx');
cluster.advance(20_000);

it.each([
  ['kubectl get pods', 'Running'],
  ['kubectl get endpoints', 'kubernetes'],
  ['kubectl describe deployment web | grep Replicas', '1 desired'],
  ['kubectl logs deploy/web', 'worker process'],
  ['kubectl auth can-i get pods', 'yes'],
  ['kubectl delete deployment web --dry-run=client', 'dry run'],
  ['kubectl scale deploy/nothing', 'replicas'],
])('answers %s without changing the cluster', (line, expected) => {
  const { position } = cluster;
  const output = outputOfRead(cluster, 'unused', `${line}\n`, { columns: 100, rows: 20 });
  expect(output).toContain(`$ ${line}\n`);
  expect(output).toContain(expected);
  expect(cluster.position).toEqual(position);
});

it.each([
  'kubectl get pods -o name | xargs kubectl delete --wait=false',
  'kubectl get pods > pods.txt',
  'kubectl get pods -w',
  'kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html',
  'kubectl config set-context --current --namespace=other',
  'docker stop kind-worker',
  'ssh kind-worker',
  'ssh kind-worker systemctl stop kubelet',
  'kubectl scale deploy/web --replicas=2',
  'kubectl create configmap a',
  'alias k=kubectl',
  'cd examples',
  'sleep 100 &',
])('leaves %s to the real cluster', (line) => {
  expect(outputOfRead(cluster, '1', `${line}\n`)).toBeUndefined();
});
