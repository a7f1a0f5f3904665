import { expect, test } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist({ profile: 'ha', workers: 0 });
const kubectl = (host: string) => `kubectl --server https://${host}:6443`;

test('a command that names one API server reaches that one, without the load balancer', () => {
  cluster.inject({ kind: 'node-power-off', target: 'kind-external-load-balancer', forMs: 30_000 });
  expect(run('kubectl get ns default --request-timeout 2s')).toContain('Unable to connect');
  for (const host of ['172.18.0.2', '172.18.0.3', 'kind-control-plane3'])
    expect(run(`${kubectl(host)} get ns default`)).toContain('Active');
  expect(run('ssh kind-control-plane2 curl -sk https://localhost:6443/livez')).toBe('ok');
  expect(run(`echo hello | ${kubectl('172.18.0.3')} exec -i -n kube-system ds/kindnet -- cat`)).toContain('hello');
  cluster.advance(60_000);
});

test('no other API server answers for one that is down', () => {
  run('ssh kind-control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 60');
  expect(run('kubectl get ns default')).toContain('Active');
  expect(run(`${kubectl('172.18.0.2')} get ns`)).toContain('The connection to the server 172.18.0.2:6443 was refused');
  expect(run('curl -k https://172.18.0.2:6443/livez')).toContain('Failed to connect');
});

test('a watch ends when its API server does', () => {
  run(`${kubectl('172.18.0.3')} get ns -w > /dev/null & sleep 1`);
  expect(run('jobs')).toContain('Running');
  run('ssh kind-control-plane2 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 60');
  expect(run('jobs')).not.toContain('Running');
});

test('kubectl wait outlasts a restart of its API server', () => {
  const wait = 'wait ns/default --for jsonpath={.metadata.labels.a}=b --timeout 5m';
  run(`${kubectl('172.18.0.4')} ${wait} > waited 2>&1 & sleep 1`);
  run('ssh kind-control-plane3 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 40');
  run('ssh kind-control-plane3 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 60');
  expect(run('kubectl label ns default a=b; sleep 1; cat waited')).toContain('condition met');
});
