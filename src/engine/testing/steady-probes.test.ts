// @module-tag slow

/** A probe that keeps passing is skipped. Everything that follows from it must be as in a cluster that sends each one. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '../../model/api/generated/types.ts';
import { timeOf } from '../api/time.ts';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { service } from './workloads.ts';

const NGINX = { image: 'nginx:1.27' };
const HTTP = { httpGet: { port: 80 } };
const script = (text: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', text] });
const exec = (text: string) => ({ exec: { command: ['sh', '-c', text] } });
const agnhost = (...args: string[]) => ({ image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args });
const mounting = (volume: object) => ({ volumes: [{ name: 'v', ...volume }] });
const MOUNT = { volumeMounts: [{ name: 'v', mountPath: '/v' }] };
const SHARED = mounting({ hostPath: { path: '/shared', type: 'DirectoryOrCreate' } });

type Case = readonly [container: object, probe: object, spec?: object];

/** Nothing changes the answers of these by itself. */
const STEADY: Record<string, Case> = {
  http: [NGINX, HTTP],
  tcp: [NGINX, { tcpSocket: { port: 80 } }],
  grpc: [agnhost('grpc-health-checking'), { grpc: { port: 5000 } }],
  file: [script('touch /tmp/ok; sleep 9999'), exec('cat /tmp/ok')],
  redis: [{ image: 'redis:7' }, exec('redis-cli ping')],
  thrice: [NGINX, { ...HTTP, successThreshold: 3 }],
  setting: [
    { ...script('sleep 9999'), ...MOUNT },
    exec('grep yes /v/ready'),
    mounting({ configMap: { name: 'settings' } }),
  ],
  shared: [{ ...script('sleep 9999'), ...MOUNT }, exec('! test -e /v/stop'), SHARED],
};
/** These stop passing after about a minute and a half, or leave a trace each time. */
const CHANGING: Record<string, Case> = {
  removes: [script('touch /tmp/ok; sleep 91; rm /tmp/ok; sleep 9999'), exec('cat /tmp/ok')],
  clock: [script('date +%s > /tmp/t; sleep 9999'), exec('[ $(( $(date +%s) - $(cat /tmp/t) )) -lt 93 ]')],
  counts: [script('sleep 9999'), exec('echo >> /tmp/n; [ $(wc -l < /tmp/n) -lt 18 ]')],
  unhealthy: [agnhost('grpc-health-checking', '--delay-unhealthy-sec=93'), { grpc: { port: 5000 } }],
  logs: [NGINX, exec('curl -sf localhost')],
  remote: [NGINX, exec('curl -sf -m 1 http://http')],
};

function started(cases: Record<string, Case>, shortcuts: boolean): SimulatedCluster {
  const cluster = createCluster({ workers: 1, shortcuts });
  const pods = Object.entries(cases).map(([name, [container, probe, spec]]) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { containers: [{ name: 'c', ...container, readinessProbe: { periodSeconds: 5, ...probe } }], ...spec },
  }));
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { ready: 'yes' } };
  cluster.apply([settings, service('http'), ...pods]);
  cluster.advanceTo(70_300);
  return cluster;
}

const steady = [started(STEADY, true), started(STEADY, false)] as const;

/** What can be read of a pod's probe. The lines of a log keep their seconds. */
function trace(cluster: SimulatedCluster, name: string) {
  const pod = cluster.get('Pod', 'default', name) as Pod | undefined;
  const ready = pod?.status?.conditions?.find(({ type }) => type === 'Ready');
  const { results, result } =
    cluster.podDetails(`default/${name}`, 'kind-worker')?.containers.c?.probes.readiness ?? {};
  return {
    name,
    ready: `${ready?.status} since ${Math.round((timeOf(ready?.lastTransitionTime) ?? 0) / 1000)}`,
    results,
    result,
    lines: cluster.logs('default', name).match(/\[[^\]]*\] "GET .*/g),
    events: cluster
      .eventsOf({ kind: 'Pod', namespace: 'default', name })
      .map((one) => (one as { count?: number }).count),
  };
}

/** Does the same to both clusters, and gives the pods that are not ready in the end. */
function compared(
  clusters: readonly SimulatedCluster[],
  names: readonly string[],
  act: (one: SimulatedCluster) => unknown,
): string[] {
  const [seen = [], expected] = clusters.map((original) => {
    const cluster = original.fork();
    act(cluster);
    cluster.advanceTo(202_700);
    return names.map((name) => trace(cluster, name));
  });
  expect(seen).toEqual(expected);
  return seen.filter(({ ready }) => !ready.startsWith('True')).map(({ name }) => name);
}

function probesIn(cluster: SimulatedCluster, ms: number): number {
  let count = 0;
  cluster.advanceTo(cluster.now + ms, ({ to, body }) => {
    if (to === 'containerd@kind-worker' && (body.type === 'networkProbe' || body.type === 'execSync')) count++;
    return false;
  });
  return count;
}

const PAGE = '/usr/share/nginx/html/index.html';
const writer = { ...SHARED, restartPolicy: 'Never', containers: [{ name: 'c', ...script('touch /v/stop'), ...MOUNT }] };

describe('a probe that keeps passing', () => {
  it('is not sent', () => {
    expect(steady.map((one) => probesIn(one.fork(), 600_000))).toEqual([0, 120 * Object.keys(STEADY).length]);
  });

  it.each<[string, (cluster: SimulatedCluster) => unknown, string[]]>([
    ['nothing', () => {}, []],
    ['a command in its container', (one) => one.run(`kubectl exec http -- rm ${PAGE}`), ['http']],
    [
      'a request',
      (one) =>
        one.run(
          'kubectl exec http -- curl -s $(kubectl get po grpc -o jsonpath={.status.podIP}):8080/make-not-serving',
        ),
      ['grpc'],
    ],
    ['a new ConfigMap', (one) => one.run(`kubectl patch cm settings -p '{"data":{"ready":"no"}}'`), ['setting']],
    [
      'a file from another pod',
      (one) => one.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'w' }, spec: writer }),
      ['shared'],
    ],
    [
      'a late file from the node',
      (one) => one.run(`docker exec kind-worker sh -c 'sleep 20; touch /shared/stop'`),
      ['shared'],
    ],
    ['a fault', (one) => one.inject({ kind: 'probe-fail', target: 'default/tcp' }), ['tcp']],
    ['a crash', (one) => one.inject({ kind: 'container-crash', target: 'default/http' }), []],
    ['the end of the kubelet', (one) => one.run('docker exec kind-worker systemctl restart kubelet'), []],
    ['the end of the runtime', (one) => one.run('docker exec kind-worker systemctl restart containerd'), []],
  ])('has the same results, history and log lines as without shortcuts after %s', (_what, act, failing) => {
    expect(compared(steady, Object.keys(STEADY), act)).toEqual(failing);
  });

  it('is sent while its container is under load', () => {
    const cluster = steady[0].fork();
    cluster.ask({ name: 'load', from: 'kind-worker', to: 'Service/default/http', perSecond: 5 });
    expect(probesIn(cluster, 50_000)).toBe(10);
    cluster.stopAsking();
    expect(probesIn(cluster, 50_000)).toBeLessThanOrEqual(1);
  });

  it('is seen by whoever follows the log, and in the file on the node', () => {
    const [seen, expected] = steady.map((original) => {
      const cluster = original.fork();
      cluster.advance(60_000);
      const file = cluster.run(
        `docker exec kind-worker sh -c 'cat /var/log/pods/default_http_*/c/0.log | grep -c GET'`,
      ).text;
      return [file, cluster.run('kubectl logs -f --tail=0 http', { maxMs: 20_000 }).text.match(/GET/g)?.length];
    });
    expect(expected).toEqual([expect.stringMatching(/\n2\d\n/), 4]);
    expect(seen).toEqual(expected);
  });

  it('stays skipped in a snapshot', () => {
    const restored = restore(JSON.parse(JSON.stringify(steady[0].snapshot())));
    expect(probesIn(restored.fork(), 60_000)).toBe(0);
    expect(compared([restored, steady[1]], ['http'], (one) => one.run(`kubectl exec http -- rm ${PAGE}`))).toEqual([
      'http',
    ]);
  });
});

it('a probe is not skipped if its answer depends on time, on itself or on another pod', () => {
  const cases = { http: STEADY.http as Case, ...CHANGING };
  const clusters = [started(cases, true), started(cases, false)];
  const failing = compared(clusters, Object.keys(CHANGING), (one) => one.run('kubectl delete service http'));
  expect(failing).toEqual(['removes', 'clock', 'counts', 'unhealthy', 'remote']);
});
