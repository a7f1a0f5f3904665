/** A busy cluster starts a sandbox and its containers in one call. Pods of all kinds must not notice. */
import { describe, expect, it } from 'vitest';
import type { Event, Pod } from '../../model/api/generated/types.ts';
import { timeOf } from '../api/time.ts';
import { createCluster, type SimulatedCluster } from '../index.ts';
import { servers } from './workloads.ts';

const NGINX = { name: 'c', image: 'nginx:1.27' };
const script = (text: string, more: object = {}) => ({
  name: 'c',
  image: 'busybox:1.36',
  command: ['sh', '-c', text],
  ...more,
});
const field = (fieldPath: string) => ({ env: [{ name: 'VALUE', valueFrom: { fieldRef: { fieldPath } } }] });
const SETTINGS = { volumes: [{ name: 'v', configMap: { name: 'settings' } }] };

const SPECS: Record<string, object> = {
  probed: { containers: [{ ...NGINX, readinessProbe: { httpGet: { port: 80 } }, ports: [{ containerPort: 80 }] }] },
  'never-ready': { containers: [{ ...NGINX, readinessProbe: { tcpSocket: { port: 81 } } }] },
  'same-port': { containers: [NGINX, { ...NGINX, name: 'd' }], restartPolicy: 'Never' },
  initialized: { initContainers: [script('echo first', { name: 'init' })], containers: [NGINX] },
  'ends-at-once': { containers: [script('exit 3')], restartPolicy: 'Never' },
  'no-such-program': { containers: [NGINX, script('', { name: 'd', command: ['nope'] })], restartPolicy: 'Never' },
  'own-address': {
    containers: [script('[ "$VALUE" = "$(hostname -i)" ] && echo same; sleep 999', field('status.podIP'))],
  },
  'own-name': { containers: [script('echo $VALUE; sleep 999', field('metadata.name'))] },
  'on-host': {
    hostNetwork: true,
    containers: [script('[ -n "$VALUE" ] && echo set; sleep 999', field('status.podIP'))],
  },
  configured: {
    ...SETTINGS,
    containers: [script('cat /v/a; sleep 999', { volumeMounts: [{ name: 'v', mountPath: '/v' }] })],
  },
  'lacks-secret': { containers: [{ ...NGINX, envFrom: [{ secretRef: { name: 'none' } }] }] },
  'lacks-volume': { volumes: [{ name: 'v', secret: { secretName: 'none' } }], containers: [NGINX] },
  'not-root': { securityContext: { runAsNonRoot: true }, containers: [NGINX] },
  user: { securityContext: { runAsUser: 7 }, containers: [script('id -u; sleep 999')] },
  hooked: {
    containers: [{ ...NGINX, lifecycle: { postStart: { exec: { command: ['false'] } } } }],
    restartPolicy: 'Never',
  },
  pulls: {
    containers: [NGINX, { name: 'd', image: 'redis:7' }, script('sleep 999', { name: 'e', imagePullPolicy: 'Always' })],
  },
  token: { containers: [script('cd /var/run/secrets/kubernetes.io/serviceaccount; ls -1; sleep 999')] },
};

const pod = (name: string, spec: object) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });

/** A cluster whose only worker has both images, and has just become busy. */
function busy(shortcuts: boolean): SimulatedCluster {
  const cluster = createCluster({ workers: 1, shortcuts });
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { a: 'one\n' } };
  cluster.apply([settings, pod('images', { containers: [NGINX, script('sleep 999', { name: 'd' })] })]);
  cluster.advanceTo(15_000);
  const spec = { replicas: 60, selector: { matchLabels: { app: 'web' } }, template: servers('web') };
  cluster.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
  cluster.advanceTo(21_000);
  return cluster;
}

const start = busy(true);
const [fast, plain] = [start.fork(), busy(false)] as const;
for (const cluster of [fast, plain]) {
  cluster.apply(Object.entries(SPECS).map(([name, spec]) => pod(name, spec)));
  cluster.advanceTo(40_000);
}

const podIn = (cluster: SimulatedCluster, name: string): Pod => cluster.get('Pod', 'default', name) as Pod;
const withoutChance = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value)
      .replace(/\d{4}-\d\d-\d\dT[\d:]+Z|[0-9a-f]{64}|[0-9a-f-]{36}|\d+\.\d+\.\d+\.\d+|kube-api-access-\w{5}/g, 'varies')
      .replace(/ in [\d.]+m?s \([^)]*\)/g, ''),
  );

function outcome(cluster: SimulatedCluster, name: string): unknown {
  const { status, spec } = podIn(cluster, name);
  const events = cluster.eventsOf({ kind: 'Pod', namespace: 'default', name }) as Event[];
  return withoutChance({
    status,
    events: events
      .map(({ reason, message, involvedObject }) => `${reason} ${involvedObject.fieldPath} ${message}`)
      .sort(),
    log: spec.containers[0]?.command && cluster.run(`kubectl logs ${name}`).text,
  });
}

const timesOf = ({ status }: Pod): number[] =>
  [status?.startTime, ...(status?.conditions ?? []).map(({ lastTransitionTime }) => lastTransitionTime)].map(
    (time) => timeOf(time) as number,
  );

describe('a pod that starts in a busy cluster', () => {
  it.each(Object.keys(SPECS))('has the status, the Events and the log that it has without shortcuts: %s', (name) => {
    expect(outcome(fast, name)).toEqual(outcome(plain, name));
    const expected = timesOf(podIn(plain, name));
    const late = timesOf(podIn(fast, name)).map((time, i) => Math.abs(time - (expected[i] as number)));
    expect(Math.max(...late)).toBeLessThanOrEqual(1000);
  });

  it('gets its own address and files', () => {
    const logs = ['own-address', 'own-name', 'on-host', 'configured', 'token'].map((name) =>
      fast.run(`kubectl logs ${name}`).text.split('\n').slice(1, -1).join('\n'),
    );
    expect(logs).toEqual(['same', 'own-name', 'set', 'one', 'ca.crt\nnamespace\ntoken']);
  });

  it('is stopped if it is deleted while its one call is under way', () => {
    const cluster = start.fork();
    cluster.apply(pod('brief', { containers: [NGINX] }));
    const isAsked = (): boolean =>
      cluster.kernel.agenda.all().some(({ body }) => body.type === 'runPodSandbox' && body.containers?.length === 1);
    expect(cluster.runUntil(isAsked, 1000)).toBe(true);
    cluster.delete({ kind: 'Pod', namespace: 'default', name: 'brief' });
    expect(isAsked()).toBe(true);
    cluster.advance(10_000);
    expect(cluster.get('Pod', 'default', 'brief')).toBeUndefined();
    expect(cluster.run('docker exec kind-worker crictl pods').text).toMatch(/^(?!.*brief).*images/s);
  });
});
