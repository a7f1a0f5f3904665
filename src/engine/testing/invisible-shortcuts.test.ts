// @module-tag slow

/** Watches, reads and `why` give the same states and causes with and without shortcuts, for pods of all kinds. */

import { beforeAll, describe, expect, it } from 'vitest';
import type { ClusterRole, Endpoints, Event, Lease, Node, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { timeOf } from '../api/time.ts';
import { isConfigured } from '../components/apiserver/flow-control/entry-points.ts';
import type { ApiServerProcess } from '../components/apiserver/state.ts';
import type { KubeletState } from '../components/kubelet/state.ts';
import { createCluster, type SimulatedCluster } from '../index.ts';
import { servers, service } from './workloads.ts';

const NGINX = { name: 'c', image: 'nginx:1.27' };
const script = (text: string, more: object = {}) => ({
  name: 'c',
  image: 'busybox:1.36',
  command: ['sh', '-c', text],
  ...more,
});
const field = (fieldPath: string) => ({ env: [{ name: 'VALUE', valueFrom: { fieldRef: { fieldPath } } }] });
const HTTP = { httpGet: { port: 80 } };
const SETTINGS = { volumes: [{ name: 'v', configMap: { name: 'settings' } }] };

const SPECS: Record<string, object> = {
  probed: { containers: [{ ...NGINX, readinessProbe: { httpGet: { port: 80 } }, ports: [{ containerPort: 80 }] }] },
  'never-ready': { containers: [{ ...NGINX, readinessProbe: { tcpSocket: { port: 81 } } }] },
  'same-port': { containers: [NGINX, { ...NGINX, name: 'd' }], restartPolicy: 'Never' },
  app: {
    ...SETTINGS,
    initContainers: [script('echo first', { name: 'init' })],
    containers: [
      { ...NGINX, readinessProbe: HTTP, livenessProbe: HTTP, envFrom: [{ configMapRef: { name: 'settings' } }] },
    ],
  },
  slow: { containers: [{ ...NGINX, readinessProbe: { ...HTTP, initialDelaySeconds: 8, periodSeconds: 2 } }] },
  sidecar: {
    initContainers: [{ ...NGINX, name: 'side', restartPolicy: 'Always', startupProbe: { ...HTTP, periodSeconds: 1 } }],
    containers: [script('sleep 999', { readinessProbe: { exec: { command: ['true'] } } })],
  },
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

const PODS = '/api/v1/namespaces/default/pods';
const pod = (name: string, spec: object) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });

const create = (cluster: SimulatedCluster, name: string, spec: object): void =>
  cluster.submit({ method: 'POST', path: PODS, body: pod(name, spec) }, () => {});

/** A cluster whose only worker has both images, and has just become busy. */
function busy(shortcuts: boolean): SimulatedCluster {
  const cluster = createCluster({ workers: 1, shortcuts });
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { a: 'one\n' } };
  cluster.apply(settings);
  create(cluster, 'images', { containers: [NGINX, script('sleep 999', { name: 'd' })] });
  cluster.advanceTo(15_000);
  const spec = { replicas: 60, selector: { matchLabels: { app: 'web' } }, template: servers('web') };
  cluster.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
  cluster.advanceTo(21_000);
  return cluster;
}

const NAMES = Object.keys(SPECS);
const starts = [busy(true), busy(false)] as const;

/** Starts the pods with and without shortcuts. `run` moves the time on, and may look at them meanwhile. */
function both<Seen>(run: (cluster: SimulatedCluster, start: () => void) => Seen): [Seen, Seen] {
  const pods = Object.entries(SPECS).map(([name, spec]) => pod(name, spec));
  return starts.map((one) => one.fork()).map((one) => run(one, () => one.apply(pods))) as [Seen, Seen];
}

/** Nobody has looked at these while they started. */
const [fast, plain] = starts.map((one) => {
  const cluster = one.fork();
  for (const [name, spec] of Object.entries(SPECS)) create(cluster, name, spec);
  cluster.advanceTo(40_000);
  return cluster;
}) as [SimulatedCluster, SimulatedCluster];

const podIn = (cluster: SimulatedCluster, name: string): Pod => cluster.get('Pod', 'default', name) as Pod;
const withoutChance = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value)
      .replace(/\d{4}-\d\d-\d\dT[\d:]+Z|[0-9a-f]{64}|[0-9a-f-]{36}|\d+\.\d+\.\d+\.\d+|kube-api-access-\w{5}/g, 'varies')
      .replace(/ in [\d.]+m?s \([^)]*\)/g, ''),
  );

const causesOf = (cluster: SimulatedCluster, name: string): string[] =>
  cluster
    .why({ kind: 'Pod', namespace: 'default', name })
    .map(({ from, to, sentence, end }) => `${from} ${to} ${sentence} ${end}`.replace(/[0-9a-f-]{36}|\d+/g, 'N'));

function outcome(cluster: SimulatedCluster, name: string): unknown {
  const { metadata, status, spec } = podIn(cluster, name);
  const events = cluster.eventsOf({ kind: 'Pod', namespace: 'default', name }) as Event[];
  return withoutChance({
    status,
    order: Object.keys(status ?? {}),
    fields: metadata.managedFields,
    why: causesOf(cluster, name),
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
  it('has Events that are deferred while nobody looks', () => {
    expect(fast.kernel.backlog?.of('default/app')).toHaveLength(7);
  });

  it('has gone through the same states for a watch that begins in the past', () => {
    const [seen, expected] = [fast, plain].map((one, i) => {
      const cluster = one.fork();
      const query = { resourceVersion: String(starts[i]?.store()?.revision), fieldSelector: 'metadata.name=app' };
      const states: unknown[] = [];
      cluster.watch({ method: 'GET', path: PODS, query }, ({ type, object }) =>
        states.push(withoutChance([type, (object as Pod).status])),
      );
      cluster.advance(1_000);
      return states;
    });
    expect(expected).toHaveLength(6);
    expect(seen).toEqual(expected);
  });

  it('has the same trace and the same effects', () => {
    const [seen, expected] = starts.map((one) => {
      const cluster = one.fork();
      create(cluster, 'app', SPECS.app as object);
      const act = cluster.kernel.log.acts.at(-1)?.id as number;
      cluster.advance(15_000);
      // Waits are a matter of time, and so is whether an answer of etcd also ends a probe of the API server.
      const spans = (cluster.trace(act)?.spans ?? []).filter(
        ({ kind, service, to }) => kind !== 'wait' && ![service, to].includes('containerd@kind-control-plane'),
      );
      return [
        spans.map(({ kind, service, to, name, response }) => `${kind} ${service} ${to} ${name} ${response}`),
        cluster.effects(act).list.map(({ sentence }) => sentence),
      ].map((lines) => lines.map((line) => line.replace(/app\.\w+|[0-9a-f-]{36}|\d+/g, 'N')).sort());
    });
    expect(expected?.[0]?.filter((line) => /^request .* POST events/.test(line))).toHaveLength(7);
    expect(seen).toEqual(expected);
  });

  it.each(Object.keys(SPECS))(
    'has the status, the causes, the Events and the log that it has without shortcuts: %s',
    (name) => {
      expect(outcome(fast, name)).toEqual(outcome(plain, name));
      const expected = timesOf(podIn(plain, name));
      const late = timesOf(podIn(fast, name)).map((time, i) => Math.abs(time - (expected[i] as number)));
      expect(Math.max(...late)).toBeLessThanOrEqual(1000);
    },
  );

  it('has Events with the same causes, before and after they are written', () => {
    const causes = (cluster: SimulatedCluster): string[][] =>
      cluster
        .eventsOf({ kind: 'Pod', namespace: 'default', name: 'app' })
        .map(({ metadata: { name } }) =>
          cluster
            .why({ kind: 'Event', namespace: 'default', name })
            .map(({ from, to, sentence }) => `${from} ${to} ${sentence}`.replace(/app\.\w+|\d+/g, 'N')),
        )
        .sort();
    const cluster = fast.fork();
    expect(causes(cluster)).toEqual(causes(plain));
    cluster.run('kubectl get events');
    expect(causes(cluster)).toEqual(causes(plain));
    expect(causes(cluster)).toHaveLength(7);
  });

  it('gets its own address and files', () => {
    const logs = ['own-address', 'own-name', 'on-host', 'configured', 'token'].map((name) =>
      fast.run(`kubectl logs ${name}`).text.split('\n').slice(1, -1).join('\n'),
    );
    expect(logs).toEqual(['same', 'own-name', 'set', 'one', 'ca.crt\nnamespace\ntoken']);
  });

  it('goes through the same states for a watch', () => {
    const [seen, expected] = both((cluster, start) => {
      const states = new Map(NAMES.map((name) => [name, [] as unknown[]]));
      cluster.watch({ method: 'GET', path: PODS }, ({ type, object }) =>
        states.get(object.metadata.name)?.push(withoutChance([type, (object as Pod).status])),
      );
      start();
      cluster.advanceTo(40_000);
      return states;
    });
    expect(expected.get('app')).toHaveLength(6);
    expect(seen).toEqual(expected);
  });

  it('goes through the same states for a program that keeps reading it', () => {
    const [seen, expected] = both((cluster, start) => {
      const states = new Set<string>();
      start();
      cluster.runUntil(() => {
        for (const name of NAMES) states.add(`${name} ${stateOf(podIn(cluster, name))}`);
        return false;
      }, 10_000);
      return [...states].sort((a, b) => NAMES.indexOf(a.split(' ')[0] ?? '') - NAMES.indexOf(b.split(' ')[0] ?? ''));
    });
    expect(expected.join()).toContain('ContainerCreating');
    expect(seen).toEqual(expected);
  });
});

const states = new WeakMap<Pod, string>();
function stateOf(one: Pod): string | undefined {
  if (!states.has(one)) states.set(one, JSON.stringify(withoutChance(one.status)));
  return states.get(one);
}

it('a program that scales 100 pods to 200 sees four events for each, and the whole chain of causes', () => {
  const cluster = createCluster({ seed: 1, workers: 3 });
  const creating = new Set<string>();
  let events = 0;
  cluster.watch({ method: 'GET', path: PODS }, ({ object }) => {
    events++;
    if (JSON.stringify((object as Pod).status).includes('ContainerCreating')) creating.add(object.metadata.name);
  });
  for (const replicas of [100, 200]) {
    cluster.advance(5_000);
    const spec = { replicas, selector: { matchLabels: { app: 'web' } }, template: servers('web') };
    cluster.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
    cluster.advance(20_000);
  }
  expect([events, creating.size]).toEqual([800, 200]);
  for (const { metadata } of cluster.list('Pod', 'default'))
    expect(causesOf(cluster, metadata.name).join('\n')).toMatch(/start.*creat.*sandbox.*kubectl apply.* act$/is);
});

it('replicas get their own mounts and the newest settings', () => {
  const container = script('echo $a $(cat /v/a) $(ls /own); touch /own/$HOSTNAME; sleep 999', {
    envFrom: [{ configMapRef: { name: 'settings' } }],
    volumeMounts: [
      { name: 'v', mountPath: '/v' },
      { name: 'own', mountPath: '/own' },
    ],
  });
  const spec = { containers: [container], volumes: [...SETTINGS.volumes, { name: 'own', emptyDir: {} }] };
  const template = { metadata: { labels: { app: 'copies' } }, spec };
  const cluster = starts[0].fork();
  for (const [replicas, a] of [
    [3, 'one'],
    [6, 'two'],
  ] as const) {
    cluster.apply([
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { a } },
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'copies' },
        spec: { replicas, selector: { matchLabels: { app: 'copies' } }, template },
      },
    ]);
    cluster.advance(5_000);
  }
  const copies = cluster.list('Pod', 'default').filter(({ metadata }) => metadata.labels?.app === 'copies');
  const logs = copies.map(({ metadata }) => cluster.logs('default', metadata.name)).sort();
  expect(logs).toEqual([...Array(3).fill('one one\n'), ...Array(3).fill('two two\n')]);
});

it.each<[string, (cluster: SimulatedCluster) => unknown]>([
  ['get', (cluster) => cluster.get('Endpoints', 'default', 'many')],
  [
    'a request',
    (cluster) => cluster.request({ method: 'GET', path: '/api/v1/namespaces/default/endpoints/many' }).body,
  ],
])('the Endpoints of a large Service are current for whoever polls them with %s', (_how, read) => {
  const cluster = createCluster({ workers: 1 });
  const spec = { replicas: 60, selector: { matchLabels: { app: 'many' } }, template: servers('many') };
  cluster.apply([{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'many' }, spec }, service('many')]);
  cluster.advance(60_000);
  const addresses = () => (read(cluster) as Endpoints).subsets?.[0]?.addresses?.map(({ ip }) => ip);
  expect(addresses()).toHaveLength(60);
  for (const { metadata, status } of cluster.list('Pod', 'default').slice(0, 3) as Pod[]) {
    cluster.request({ method: 'DELETE', path: `${PODS}/${metadata.name}` });
    cluster.advance(500);
    expect(addresses()).not.toContain(status?.podIP);
  }
});

function printedBy(cluster: SimulatedCluster, command: string): KubernetesObject {
  const { text } = cluster.run(command);
  return JSON.parse(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1));
}

describe('the Endpoints of a large Service whose pods have just changed', () => {
  const ENDPOINTS = '/api/v1/namespaces/default/endpoints';
  const OF_MANY = { fieldSelector: 'metadata.name=many' };
  const countOf = (object: unknown) => (object as Endpoints).subsets?.[0]?.addresses?.length;
  const deletePod = (cluster: SimulatedCluster): void => {
    const pod = cluster.list('Pod', 'default').find(({ metadata }) => !metadata.deletionTimestamp);
    cluster.request({ method: 'DELETE', path: `${PODS}/${pod?.metadata.name}` });
    cluster.advance(200);
  };
  let changed: SimulatedCluster;
  beforeAll(() => {
    changed = createCluster({ workers: 1 });
    const pods = Array.from({ length: 60 }, (_, i) => {
      const { metadata, spec } = servers('many') as Pod;
      return { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: `many-${i}` }, spec };
    });
    changed.apply([...pods, service('many')]);
    changed.advance(60_000);
    deletePod(changed);
  }, 120_000);

  it.each<[string, (cluster: SimulatedCluster) => unknown]>([
    ['get', (cluster) => cluster.get('Endpoints', 'default', 'many')],
    ['list', (cluster) => cluster.list('Endpoints', 'default').find(({ metadata }) => metadata.name === 'many')],
    ['a request', (cluster) => cluster.request({ method: 'GET', path: `${ENDPOINTS}/many` }).body],
    [
      'a list request',
      (cluster) => Object(cluster.request({ method: 'GET', path: ENDPOINTS, query: OF_MANY }).body).items[0],
    ],
    ['kubectl', (cluster) => printedBy(cluster, 'kubectl get endpoints many -o json 2>/dev/null')],
  ])('are current at the first read with %s, and are then stored like that', (_how, read) => {
    const cluster = changed.fork();
    const first = read(cluster) as Endpoints;
    expect(countOf(first)).toBe(59);
    cluster.advance(5_000);
    const stored = read(cluster) as Endpoints;
    expect(stored.metadata.resourceVersion).not.toBe(first.metadata.resourceVersion);
    expect(stored.subsets).toEqual(first.subsets);
  });

  it('begin a watch as they are now, and it then gets every change', () => {
    const cluster = changed.fork();
    const counts: unknown[] = [];
    cluster.watch({ method: 'GET', path: ENDPOINTS, query: OF_MANY }, ({ object }) => counts.push(countOf(object)));
    cluster.advance(100);
    deletePod(cluster);
    deletePod(cluster);
    expect(counts).toEqual([59, 58, 57]);
  });
});

const LEASES = '/apis/coordination.k8s.io/v1/leases';
it.each<[string, (cluster: SimulatedCluster) => readonly KubernetesObject[]]>([
  ['list', (cluster) => cluster.list('Lease')],
  ['get', (cluster) => [cluster.get('Lease', 'kube-node-lease', 'kind-worker') as KubernetesObject]],
  [
    'a request',
    (cluster) => (cluster.request({ method: 'GET', path: LEASES }).body as { items: KubernetesObject[] }).items,
  ],
])('a Lease that is read with %s never changes under one resourceVersion', (_how, read) => {
  const cluster = createCluster({ workers: 1 });
  const versions = new Map<string, string>();
  for (const seconds of [300, 1, 11, 59, 61, 85, 200, 3, 1000]) {
    cluster.advance(seconds * 1000);
    for (const lease of read(cluster) as Lease[]) {
      const key = `${lease.metadata.name} ${lease.metadata.resourceVersion}`;
      expect(JSON.stringify(lease)).toBe(versions.get(key) ?? JSON.stringify(lease));
      versions.set(key, JSON.stringify(lease));
      if (lease.metadata.name === 'kind-worker')
        expect(cluster.now - (timeOf(lease.spec?.renewTime) ?? 0)).toBeLessThan(10_100);
    }
  }
  expect(versions.size).toBeGreaterThan(6);
});

describe('a cluster that has been quiet', () => {
  const quiet = [true, false].map((shortcuts) => {
    const cluster = createCluster({ workers: 1, shortcuts });
    cluster.advance(200_000);
    return cluster;
  });
  const OF_WORKER = { kind: 'Lease', namespace: 'kube-node-lease', name: 'kind-worker' };
  const list = (cluster: SimulatedCluster, query = {}) =>
    cluster.request({ method: 'GET', path: LEASES, query }).body as {
      metadata: { resourceVersion: string; continue: string };
      items: Lease[];
    };
  const VERSIONS = {
    list: (cluster: SimulatedCluster) => list(cluster).metadata.resourceVersion,
    Lease: (cluster: SimulatedCluster) =>
      cluster.get('Lease', OF_WORKER.namespace, OF_WORKER.name)?.metadata.resourceVersion as string,
  };

  it.each([
    ['list', 0, []],
    ['list', 70, Array(7).fill('MODIFIED')],
    ['list', 150, [410]],
    ['Lease', 0, []],
    ['Lease', 60, Array(6).fill('MODIFIED')],
    ['Lease', 150, [410]],
  ] as const)('has every renewal or none for a watch from the version of a %s, %i s later', (of, seconds, expected) => {
    for (const cluster of quiet.map((one) => one.fork())) {
      // A Lease's own version does not tell which of its skipped renewals the client has seen.
      const isAmbiguous = of === 'Lease' && cluster.kernel.heartbeats !== undefined;
      const query = { resourceVersion: VERSIONS[of](cluster), fieldSelector: 'metadata.name=kind-worker' };
      cluster.advance(seconds * 1000);
      const seen: unknown[] = [];
      cluster.watch({ method: 'GET', path: LEASES, query }, ({ type, object }) =>
        seen.push(Object(object).code ?? type),
      );
      cluster.advance(100);
      expect(seen).toEqual(isAmbiguous ? [410] : expected);
    }
  });

  it("serves a watch from a Lease's own version only if no renewal was skipped under it, whoever has read it since", () => {
    const cluster = (quiet[0] as SimulatedCluster).fork();
    const seenFrom = (resourceVersion: string): unknown[] => {
      const seen: unknown[] = [];
      const query = { resourceVersion, fieldSelector: 'metadata.name=kind-worker' };
      cluster.watch({ method: 'GET', path: LEASES, query }, ({ type, object }) =>
        seen.push(Object(object).code ?? type),
      );
      cluster.advance(100);
      return [...seen];
    };
    // The cluster does not know of this read, as when a list of another kind has handed the version out.
    const resourceVersion = VERSIONS.Lease(cluster.fork());
    cluster.advance(30_000);
    expect(VERSIONS.Lease(cluster)).toBe(resourceVersion);
    expect(seenFrom(resourceVersion)).toEqual([410]);
    cluster.advance(10_000);
    const renewed = VERSIONS.Lease(cluster);
    cluster.advance(30_000);
    expect(seenFrom(renewed)).toEqual(Array(3).fill('MODIFIED'));
  });

  it('lets kubectl watch one Lease', () => {
    const { text } = (quiet[0] as SimulatedCluster)
      .fork()
      .run('timeout 35 kubectl -n kube-node-lease get lease kind-worker -w');
    expect(text).not.toMatch(/too old|error/i);
    expect(text.match(/^kind-worker/gm)?.length).toBeGreaterThanOrEqual(4);
  });

  it.each([
    ['all Leases', {}],
    ['one Lease', { fieldSelector: 'metadata.name=kind-worker' }],
  ])('has every renewal or none for a watch of %s from the version of another kind', (_what, selector) => {
    const seenAfter = (original: SimulatedCluster, seconds: number): unknown[] => {
      const cluster = original.fork();
      const { metadata } = cluster.request({ method: 'GET', path: PODS }).body as KubernetesObject;
      cluster.advance(seconds * 1000);
      const query = { resourceVersion: metadata.resourceVersion as string, ...selector };
      const seen: unknown[] = [];
      cluster.watch({ method: 'GET', path: LEASES, query }, ({ type, object }) =>
        seen.push(Object(object).code ?? type),
      );
      cluster.advance(100);
      return seen;
    };
    for (const seconds of [15, 40, 70]) {
      const [seen, expected] = quiet.map((cluster) => seenAfter(cluster, seconds));
      expect(expected).toContain('MODIFIED');
      expect([expected, [410]]).toContainEqual(seen);
    }
  });

  it("does not take the version of another kind's list for that of a later list of Leases", () => {
    for (const seconds of [11, 15, 25]) {
      const cluster = (quiet[0] as SimulatedCluster).fork();
      const { metadata } = cluster.request({ method: 'GET', path: PODS }).body as KubernetesObject;
      cluster.advance(seconds * 1000);
      const versions = [metadata.resourceVersion as string, VERSIONS.list(cluster)];
      const codes = versions.map((resourceVersion) => {
        const seen: unknown[] = [];
        cluster.watch({ method: 'GET', path: LEASES, query: { resourceVersion } }, ({ object }) =>
          seen.push(Object(object).code),
        );
        cluster.advance(100);
        return seen.filter(Boolean);
      });
      expect(codes).toEqual([[410], []]);
    }
  });

  it('lets a watch of all Leases go on from their list, and then skips no renewal', () => {
    const counts = quiet.map((original) => {
      const cluster = original.fork();
      const query = { resourceVersion: VERSIONS.list(cluster) };
      const seen: unknown[] = [];
      cluster.watch({ method: 'GET', path: LEASES, query }, ({ type }) => seen.push(type));
      cluster.advance(300_000);
      expect(new Set(seen)).toEqual(new Set(['MODIFIED']));
      return seen.length;
    });
    expect(Math.abs((counts[0] as number) - (counts[1] as number))).toBeLessThanOrEqual(2);
  });

  it('has the same Leases on the pages of a list as in the whole', () => {
    const cluster = (quiet[0] as SimulatedCluster).fork();
    const { items } = list(cluster);
    const first = list(cluster, { limit: '1' });
    expect([...first.items, ...list(cluster, { continue: first.metadata.continue }).items]).toEqual(items);
  });

  it('has the same causes, effects and trace for a Lease', () => {
    const [seen, expected] = quiet.map((cluster) => [
      cluster.why(OF_WORKER).map(({ from, to, end }) => [from, to, end]),
      cluster.effects(OF_WORKER).list.map(({ sentence }) => sentence),
      cluster.trace(OF_WORKER)?.spans.map(({ kind, service, name }) => [kind, service, name]),
    ]);
    expect(expected?.[2]).not.toEqual([]);
    expect(seen).toEqual(expected);
  });
});

it('a policy that refuses Events also does so in a busy cluster', () => {
  const cluster = starts[0].fork();
  const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'no-events' } };
  const resourceRules = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE'], resources: ['events'] }];
  const spec = { matchConstraints: { resourceRules }, validations: [{ expression: 'false' }] };
  cluster.apply([
    { ...head, kind: 'ValidatingAdmissionPolicy', spec },
    {
      ...head,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: { policyName: 'no-events', validationActions: ['Deny'] },
    },
  ]);
  cluster.advance(2_000);
  create(cluster, 'silent', { containers: [NGINX] });
  cluster.advance(3_000);
  expect(podIn(cluster, 'silent').status?.phase).toBe('Running');
  expect(cluster.eventsOf({ kind: 'Pod', namespace: 'default', name: 'silent' })).toEqual([]);
});

it('a scheduler that may not write Events writes none in a busy cluster either', () => {
  const cluster = starts[0].fork();
  const role = cluster.get('ClusterRole', null, 'system:kube-scheduler') as ClusterRole;
  cluster.apply({ ...role, rules: role.rules?.filter(({ resources }) => !resources?.includes('events')) });
  cluster.advance(2_000);
  create(cluster, 'silent', { containers: [NGINX] });
  cluster.advance(3_000);
  const events = cluster.eventsOf({ kind: 'Pod', namespace: 'default', name: 'silent' });
  expect(events).toContainEqual(expect.objectContaining({ reason: 'Started' }));
  expect(events).not.toContainEqual(expect.objectContaining({ reason: 'Scheduled' }));
});

describe('objects that are stored only on demand', () => {
  const base = createCluster({ workers: 1 });
  const web = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', labels: { app: 'web' } },
    spec: { containers: [NGINX] },
  };
  base.apply(web);
  base.run('kubectl expose pod web --port 80');
  base.advance(20_000);
  const MANAGER = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
  const onControlPlane = (command: string): string => `docker exec kind-control-plane ${command}`;
  const stopManager = onControlPlane(`mv ${MANAGER} /tmp`);
  const without = (controller: string): string =>
    onControlPlane(`sed -i 's/--controllers=.*/&,-${controller}-controller/' ${MANAGER}`);

  it.each([
    [
      'a Service loses its selector',
      [`kubectl patch svc web -p '{"spec":{"selector":null}}'`, 'kubectl label pod web app-'],
      /web +10\./,
    ],
    ['a pod leaves while no controller manager runs', [stopManager, 'kubectl label pod web app-'], /web +10\./],
    ['a Service is deleted while none runs', [stopManager, 'kubectl delete svc web'], /web +10\./],
    [
      'a Service is created while none runs',
      [stopManager, 'kubectl expose pod web --port 80 --name late'],
      /^(?![\s\S]*late)/,
    ],
    ['their controller is turned off', [without('endpoints'), 'kubectl label pod web app-'], /web +10\./],
    ['that of slices is turned off', [without('endpointslice'), 'kubectl label pod web app-'], /web +<none>/],
  ])('Endpoints are the same whether or not somebody has looked before %s', (_what, commands, expected) => {
    const [looked, unseen] = ['endpoints', 'pods'].map((kind) => {
      const cluster = base.fork();
      cluster.run(`kubectl get ${kind}`);
      for (const command of commands) {
        cluster.run(command);
        cluster.advance(45_000);
      }
      const slices = cluster.list('EndpointSlice', 'default').length;
      return { slices, endpoints: cluster.run('kubectl get endpoints').text.replace(/ +\S*\d[sm]$/gm, '') };
    });
    expect(unseen).toEqual(looked);
    expect(unseen?.endpoints).toMatch(expected);
  });

  it('do not turn flow control on by being read, but by being changed', () => {
    const cluster = base.fork();
    const isOn = (): boolean =>
      isConfigured((cluster.kernel.state('apiserver@kind-control-plane') as ApiServerProcess).server);
    cluster.run('kubectl get flowschemas,prioritylevelconfigurations');
    expect(isOn()).toBe(false);
    cluster.run(
      `kubectl patch prioritylevelconfiguration workload-low -p '{"spec":{"limited":{"nominalConcurrencyShares":1}}}'`,
    );
    expect(isOn()).toBe(true);
  });
});

describe('the nodes of a large cluster', () => {
  const large = [true, false].map((shortcuts) => {
    const cluster = createCluster({ workers: 66, shortcuts });
    cluster.apply(service('web'));
    cluster.advance(2_000);
    return cluster;
  });

  it('share their watches only if it takes shortcuts', () => {
    const followers = large.map(
      ({ kernel }) =>
        [...kernel.processes.values()].filter(({ state }) => (state as Partial<KubeletState>).client?.follows).length,
    );
    expect(followers[0]).toBeGreaterThan(60);
    expect(followers[1]).toBe(0);
  });

  it('do not share rules that somebody has edited', () => {
    const cluster = (large[0] as SimulatedCluster).fork();
    cluster.run('docker exec kind-worker9 iptables -t nat -F KUBE-SERVICES');
    const hasServices = (node: string): boolean =>
      cluster.iptablesSave(node).includes('kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-SVC');
    expect(['kind-worker9', 'kind-worker10'].map(hasServices)).toEqual([false, true]);
    cluster.apply(service('other'));
    cluster.advance(3_000);
    expect(hasServices('kind-worker9')).toBe(true);
  });

  it('report their status every five minutes while it is quiet', () => {
    const cluster = large[0] as SimulatedCluster;
    cluster.advance(700_000);
    const { status } = cluster.get('Node', null, 'kind-worker') as Node;
    expect(cluster.now - (timeOf(status?.conditions?.[0]?.lastHeartbeatTime) ?? 0)).toBeLessThan(301_000);
  });
});
