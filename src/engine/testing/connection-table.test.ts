// @module-tag slow

import { describe, expect, it } from 'vitest';
import { type ClusterOptions, restore, type UsersSpec, type UsersView } from '../index.ts';
import { health } from '../observe/health.ts';
import { typist } from './typist.ts';

const WEB = `
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, infinity]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: tuner}
spec:
  hostNetwork: true
  containers: [{name: main, image: "busybox:1.36", command: [sleep, infinity], securityContext: {privileged: true}}]
`;

function bench(options: ClusterOptions = {}) {
  const { cluster, run } = typist(options);
  cluster.apply(WEB);
  cluster.settle();
  return {
    cluster,
    run,
    onNode: (line: string) => run(`docker exec kind-worker ${line}`),
    ask: (users: Partial<UsersSpec>) => cluster.ask({ to: 'Service/default/web', perSecond: 50, ...users }),
    seen: () => cluster.users(0)[0] as UsersView,
  };
}

const MAX = 'net.netfilter.nf_conntrack_max';

describe('the connection table of a node', () => {
  it.each([
    [{}, '131072'],
    [{ nodeResources: { cpu: '16' } }, '524288'],
    [{ proxyConfig: { conntrack: { maxPerCore: 100, min: 1_000 } } }, '1000'],
    [{ proxyConfig: { conntrack: { maxPerCore: 0 } } }, '262144'],
  ])('with %j has %s entries', (options, size) => expect(bench(options).onNode(`sysctl -n ${MAX}`)).toBe(size));

  it('keeps a closed connection for two minutes, and a kept one while it is used', () => {
    const { cluster, ask, onNode } = bench();
    ask({ times: 100 });
    ask({ name: 'pool', keepAlive: true, connections: 7 });
    cluster.advance(110_000);
    expect(onNode('cat /proc/sys/net/netfilter/nf_conntrack_count')).toBe('107');
    cluster.advance(20_000);
    expect(onNode('conntrack -C')).toBe('7');
  });

  it('has an entry for each name of the search list, for 30 s', () => {
    const { cluster, ask, onNode } = bench();
    ask({ from: 'Pod/default/client', to: 'dns:example.com', times: 10 });
    cluster.advance(1_000);
    expect(onNode('conntrack -C')).toBe('40');
    cluster.advance(31_000);
    expect(onNode('conntrack -C')).toBe('0');
  });

  it('drops new connections when it is full, says so, and spares those that are open', () => {
    const { cluster, run, ask, seen, onNode } = bench();
    expect(run(`kubectl exec tuner -- sysctl -w ${MAX}=200`)).toBe(`${MAX} = 200`);
    ask({});
    ask({ name: 'kept', keepAlive: true });
    cluster.advance(20_000);
    expect(seen()).toMatchObject({
      total: { answered: 199 },
      failure: { because: 'table-full', machine: 'kind-worker' },
    });
    expect(cluster.users(0)[1]?.total.lost).toBe(0);
    expect(health(cluster.kernel)).toContainEqual(expect.objectContaining({ id: 'connections', state: 'degraded' }));
    expect(onNode('dmesg')).toMatch(/^\[ +\d+\.\d{6}\] nf_conntrack: nf_conntrack: table full, dropping packet$/m);
    expect(onNode('conntrack -S')).toMatch(/ drop=[1-9]\d{3} /);
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, copy]) one.advance(110_000);
    expect(copy.users(0)[0]?.total).toEqual(seen().total);
    onNode(`sh -c 'echo 100000 > /proc/sys/net/netfilter/nf_conntrack_max'`);
    cluster.advance(20_000);
    expect(seen().failure).toBeUndefined();
  });

  it('fails the probes of healthy pods while it is full', () => {
    const { cluster, run, ask, onNode } = bench();
    const probe = 'readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}';
    cluster.apply(
      `{apiVersion: v1, kind: Pod, metadata: {name: probed}, spec: {containers: [{name: a, image: nginx, ${probe}}]}}`,
    );
    cluster.advance(60_000);
    expect(run('kubectl get pod probed')).toContain('1/1');
    onNode(`sysctl -w ${MAX}=100`);
    ask({ times: 100 });
    cluster.advance(20_000);
    expect(run('kubectl get pod probed')).toContain('0/1');
  });

  it('is set again by a kube-proxy that starts, from its ConfigMap', () => {
    const { cluster, run, onNode } = bench();
    const restart = (): string => {
      run('kubectl -n kube-system rollout restart ds kube-proxy');
      cluster.advance(60_000);
      return onNode(`sysctl -n ${MAX}`);
    };
    onNode(`sysctl -w ${MAX}=500000`);
    expect(restart()).toBe('131072');
    run("kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/min: null/min: 900000/' | kubectl replace -f -");
    expect(restart()).toBe('900000');
  });

  it('cannot be changed by an ordinary pod, or to something that is no number', () => {
    const { run, onNode } = bench();
    expect(run(`kubectl exec client -- sysctl -w ${MAX}=5`)).toContain('Read-only file system');
    expect(onNode(`sysctl -w ${MAX}=many`)).toContain('Invalid argument');
    expect(run(`kubectl exec client -- sysctl -n ${MAX}`)).toBe('131072');
  });
});
