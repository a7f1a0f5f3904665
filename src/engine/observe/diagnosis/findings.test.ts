// @module-tag slow

import { beforeEach, describe, expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { createCluster, restore, type SimulatedCluster, type Snapshot } from '../../index.ts';
import { CONFIG_MAPS, codeMap, operator, widget, widgetDefinition } from '../../testing/operators.ts';
import { autoscaler, job, statefulSet } from '../../testing/workloads.ts';
import { refusedObjects } from '../refused-objects.ts';

let booted: Snapshot | undefined;
let cluster: SimulatedCluster;

beforeEach(() => {
  booted ??= createCluster({ seed: 1 }).snapshot();
  cluster = restore(booted);
});

const app = (name: string, container: string, replicas = 1): string =>
  `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, ${container} }] }
---
`;

const service = (name: string, selector: string): string =>
  `apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { ${selector} }, ports: [{ port: 80 }] }
---
`;

/** What is said after so many seconds. */
function seenIn(seconds: number, text: string): readonly (readonly string[])[] {
  if (text !== '') expect(cluster.apply(text).map(({ verb }) => verb)).not.toContain('failed');
  cluster.advance(seconds * 1000);
  return findings().map(({ harm, symptoms, sentence }) => [harm, symptoms[0]?.sentence ?? '', sentence]);
}

const findings = () => cluster.diagnose({ forecast: false });

describe('the apps', () => {
  it('tell an invalid image name from an image that cannot be pulled', () => {
    expect(seenIn(10, app('web', 'image: $PREFIX/x'))[0]?.[2]).toBe(
      'Deployment web uses the image $PREFIX/x, which is not a valid image name.',
    );
  });

  it('do not fail because of a chart’s Service without pods, until one of them calls it', () => {
    const spare = service('spare', 'app: none').replace(
      'name: spare',
      '$&, annotations: { meta.helm.sh/release-name: shop }',
    );
    expect(seenIn(1, spare).map(([state]) => state)).toEqual(['waits']);
    expect(seenIn(20, app('web', 'image: nginx, env: [{ name: API_URL, value: "http://spare" }]'))[0]?.[0]).toBe(
      'fails',
    );
  });

  it('work beside the Service of a part that their chart turns off, but not beside a wrong selector', () => {
    const ofChart = (text: string): string =>
      text.replace(/^metadata: \{ /gm, '$&annotations: { meta.helm.sh/release-name: shop }, ');
    expect(
      seenIn(
        15,
        ofChart(
          app('shop-web', 'image: nginx') + service('shop-web', 'app: shop-web') + service('shop-queue', 'app: none'),
        ),
      ),
    ).toEqual([]);
    expect(seenIn(1, ofChart(service('shop-web', 'app: wep'))).map(([, brief]) => brief)).toContain(
      'shop-web has no endpoints',
    );
    const api = app('shop-api', 'image: nginx, ports: [{ containerPort: 80 }]');
    expect(seenIn(1, ofChart(api)).map(([, brief]) => brief)).toContain('shop-queue has no endpoints');
  });

  it('are not blamed for the requests with which a pod waits to start, but for those that fail later', () => {
    const asking = (script: string): string => `image: busybox, command: [sh, -c, "${script}"]`;
    const waiting = app('web', 'image: nginx').replace(
      'spec: { containers',
      `spec: { initContainers: [{ name: wait, ${asking('until wget -qO- api; do sleep 1; done')} }], containers`,
    );
    const api = app('api', 'image: nginx, readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 15 }');
    const briefs = (seconds: number, text = ''): string => String(seenIn(seconds, text).map(([, brief]) => brief));
    expect(briefs(14, waiting + api + service('api', 'app: api'))).not.toContain('answers');
    expect(briefs(16)).toBe('');
    expect(briefs(15, app('poll', asking('while true; do wget -qO- localhost; sleep 1; done')))).toContain('answers 0');
  });

  it('are nobody’s as long as only the cluster’s own pods run', () => {
    expect(cluster.diagnosis()).toEqual({ apps: 0, findings: [] });
  });

  it('start, and then work', () => {
    const text = app('web', 'image: nginx', 3) + service('web', 'app: web');
    expect(seenIn(0.1, text)).toEqual([
      ['starts', 'web is starting, 0 of 3 ready', 'The pods of Deployment web are on their way.'],
    ]);
    expect(seenIn(30, '')).toEqual([]);
    expect(cluster.diagnosis().apps).toBe(1);
  });

  it('are not said to start while some of their pods are ready', () => {
    seenIn(30, app('web', 'image: nginx', 3));
    expect(seenIn(0.2, app('web', 'image: nginx:1.28', 4))[0]?.[1]).toBe('web has 3 of 4 pods ready');
  });

  const calling = (name: string, value: string): string =>
    app('api', `image: nginx, env: [{ name: ${name}, value: '${value}' }]`);
  const db = app('db', 'image: nginx') + service('db', 'app: db');
  const egress = (rule: string): string =>
    `{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: out }, spec: { podSelector: {}, policyTypes: [Egress], egress: [${rule}] } }`;

  it.each([
    ['Deployment api calls the Service db, which does not exist.', calling('DB_HOST', 'db')],
    [
      'Deployment api calls the Service data/db, which does not exist. There is one of that name in the namespace default.',
      calling('DB_ADDR', 'db.data.svc:80') + db,
    ],
    [
      'Deployment api uses port 5432 of Service db, which offers only 80.',
      calling('DSN', 'Server=db:5432;User=shop') + db,
    ],
    [
      'Service db has no selector, and no EndpointSlice gives it a ready endpoint.',
      calling('DSN', 'Host=db;User=shop') + service('db', '').replace('selector: {  }, ', ''),
    ],
    [
      'NetworkPolicy out blocks connections from Deployment api to Service db. It allows such connections only to ipBlock 0.0.0.0/0 (except: 10.0.0.0/8).',
      calling('DB_HOST', 'db') + db + egress('{ to: [{ ipBlock: { cidr: 0.0.0.0/0, except: [10.0.0.0/8] } }] }'),
    ],
    [undefined, calling('DB_HOST', 'db') + db + egress('{ to: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }')],
    [
      'Ingress in calls the Service bd, which does not exist.',
      `${db}{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: in }, spec: { defaultBackend: { service: { name: bd, port: { number: 80 } } } } }`,
    ],
  ])('say of a dependency: %s', (why, text) => {
    const ofIngress = text.includes('kind: Ingress') ? ['No Ingress controller is running for Ingress in.'] : [];
    expect(seenIn(30, text).map((line) => line[2])).toEqual(why === undefined ? [] : [why, ...ofIngress]);
  });

  it('cannot call each other without CoreDNS', () => {
    expect(seenIn(30, calling('DB_HOST', 'db') + db)).toEqual([]);
    cluster.run('kubectl scale deployment coredns -n kube-system --replicas=0');
    expect(seenIn(10, '')).toEqual([
      ['fails', 'api cannot reach db', expect.stringMatching(/^Deployment kube-system.coredns is scaled to zero/)],
    ]);
  });

  it.each(['page', 'terminal', 'terminal >/dev/null 2>&1', 'terminal 2>&1 | tee log'])(
    'count an object that the %s could not apply, until it is corrected or left out',
    (way) => {
      const refusedAfter = (text: string): readonly string[] => {
        if (way === 'page') cluster.apply(text);
        else cluster.run(`echo '${text}' | kubectl apply -f - ${way.slice('terminal'.length)}`);
        cluster.advance(1_000);
        return refusedObjects(cluster.kernel);
      };
      const [one, two] = ['one', 'two'].map((name) => service(name, 'app: db')) as [string, string];
      const spoilt = (text: string): string => text.replace('port: 80', 'port: 99999');
      expect(refusedAfter(db + spoilt(one) + spoilt(two))).toHaveLength(2);
      expect(refusedAfter(app('web', 'image: nginx'))).toHaveLength(2);
      expect(refusedAfter(one)).toEqual([expect.stringMatching(/"two" is invalid.*99999/)]);
      expect(refusedAfter(spoilt(two))).toEqual([expect.stringMatching(/"two" is invalid.*99999/)]);
      expect(refusedAfter(two.replace('Service', 'Servcie'))).toHaveLength(2);
      expect(refusedAfter(two)).toEqual([]);
      expect(refusedAfter(db + spoilt(one))).toHaveLength(1);
      expect(refusedAfter(db)).toEqual([]);
    },
  );

  it('do not work while a call cannot succeed', () => {
    const caller = app('api', "image: nginx, env: [{ name: DB_ADDR, value: 'db:80' }]") + service('db', 'app: db');
    const policy = (rules: string): string =>
      `{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: only }, spec: { podSelector: { matchLabels: { app: api } }, policyTypes: [Egress], egress: [${rules}] } }`;
    const toDb = '{ ports: [{ port: 80 }] }';
    const toDns = '{ ports: [{ port: 53, protocol: UDP }] }';
    const cutOff = (why: string): string[] => ['fails', 'api cannot reach db', why];
    expect(seenIn(30, caller + app('db', 'image: nginx'))).toEqual([]);
    expect(seenIn(1, policy(toDb))).toEqual([
      cutOff('NetworkPolicy only does not allow DNS on port 53/UDP, so Deployment api cannot look up names.'),
    ]);
    expect(seenIn(1, policy(toDns))).toEqual([
      cutOff(
        'NetworkPolicy only blocks connections from Deployment api to Service db. For these pods it allows only port 53/UDP, but Service db leads to port 80.',
      ),
    ]);
    expect(seenIn(1, policy(`${toDb}, ${toDns}`))).toEqual([]);
    expect(seenIn(10, app('db', 'image: nginx', 0))).toEqual([
      cutOff('Deployment db is scaled to zero, so Service db has no pods.'),
    ]);
  });

  it('do not work while a part of their manifest was refused', () => {
    cluster.apply(`${app('web', 'image: nginx')}{ apiVersion: example.com/v1, kind: Widget, metadata: { name: one } }`);
    expect(seenIn(30, '')).toEqual([['waits', '1 object was refused', expect.stringMatching(/Widget.*CRD/)]]);
    expect(seenIn(1, app('web', 'image: nginx'))).toEqual([]);
  });

  it('raise no alarm when a policy keeps a test pod out', () => {
    const client =
      '{ apiVersion: v1, kind: Pod, metadata: { name: c }, spec: { containers: [{ name: c, image: nginx }] } }';
    const deny =
      '{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: deny }, spec: { podSelector: {} } }';
    seenIn(30, `${app('web', 'image: nginx')}${service('web', 'app: web')}\n---\n${client}\n---\n${deny}`);
    cluster.ask({ to: 'http://web', from: 'Pod/default/c' });
    cluster.advance(15_000);
    expect(findings()).toMatchObject([{ harm: 'blocked', symptoms: [{ sentence: 'c cannot reach web' }] }]);
  });

  it('wait for a node that has room', () => {
    expect(seenIn(5, app('big', 'image: nginx, resources: { requests: { cpu: 100 } }'))).toEqual([
      [
        'fails',
        'big is stuck, 0 of 1 ready',
        'Deployment big has a CPU request of 100, but the largest node that it may use has only 4.',
      ],
    ]);
  });

  it('fail without an image, and when they end again and again', () => {
    const text =
      app('bad', 'image: example.com/does-not-exist:1') + app('loop', 'image: busybox, command: [sh, -c, exit 3]');
    expect(seenIn(120, text)).toEqual([
      [
        'fails',
        'bad is stuck, 0 of 1 ready',
        'Deployment bad uses the image example.com/does-not-exist:1, which the registry does not have.',
      ],
      [
        'fails',
        'loop is stuck, 0 of 1 ready',
        'The container main of Deployment loop keeps exiting with code 3. It runs: sh -c exit 3',
      ],
    ]);
  });

  it('have Services that nobody is behind, and do not suggest an app that has its own', () => {
    const text = app('shop', 'image: nginx') + service('web', 'app: web') + service('shop', 'app: shop');
    expect(seenIn(30, text)).toEqual([
      ['fails', 'web has no endpoints', 'Service web has the selector app=web, which matches no pod.'],
    ]);
  });

  it('lead from a Service to the app of its name, not to a label that looks more alike', () => {
    const text = app('shop', 'image: nginx') + app('stock', 'image: nginx') + service('shop', 'app: store');
    expect(seenIn(30, text)[0]?.[2]).toContain('The pod of Deployment shop has app=shop.');
  });

  it('name what stops the newest version, not the fault that it has fixed', () => {
    const probe = 'image: nginx, readinessProbe: { httpGet: { port: 81 } }';
    expect(seenIn(30, app('web', `${probe}, envFrom: [{ configMapRef: { name: nope } }]`, 2))[0]?.[2]).toContain(
      'nope',
    );
    expect(seenIn(30, app('web', probe, 2))[0]?.[2]).toContain('readiness probe');
  });

  it('are short of what runs on a node that is not heard of, and lead there', () => {
    seenIn(30, app('web', 'image: nginx', 3));
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    expect(seenIn(10, '')).toEqual([
      ['waits', 'web has 1 pod without power', 'kind-worker has no power. The pods there still count as ready.'],
    ]);
    const lines = seenIn(50, '');
    expect(lines).toContainEqual(['waits', 'web has 2 of 3 pods ready', 'kind-worker has no power.']);
    expect(findings()[0]?.subject).toBe('Node//kind-worker');
  });

  it('are asked for by old rules where a node does not hear the API server', () => {
    seenIn(30, app('web', 'image: nginx', 3));
    cluster.inject({ kind: 'partition', target: ['kind-worker'], to: ['kind-control-plane'] });
    expect(seenIn(120, '')).toContainEqual([
      'waits',
      'web has 2 of 3 pods ready',
      'kind-worker is cut off from kind-control-plane. The Service rules on kind-worker keep working, but they are not updated.',
    ]);
  });

  it('are refused by a quota, in the API server’s words', () => {
    const quota = 'apiVersion: v1\nkind: ResourceQuota\nmetadata: { name: few }\nspec: { hard: { pods: 1 } }\n---\n';
    expect(seenIn(30, quota + app('web', 'image: nginx', 2))).toEqual([
      [
        'waits',
        'web has 1 of 2 pods ready',
        'The ResourceQuota few limits pods to 1. With 1 in use, Deployment web cannot have 1 more.',
      ],
    ]);
  });

  it('keep their old version while the new one cannot start', () => {
    seenIn(30, app('web', 'image: nginx', 3));
    expect(seenIn(1, app('web', 'image: nginx:1.27', 3))[0]).toEqual([
      'starts',
      'web is being updated',
      'The pods of Deployment web are on their way.',
    ]);
    expect(seenIn(60, '')).toEqual([]);
    expect(seenIn(60, app('web', 'image: example.com/does-not-exist:1', 3))).toEqual([
      [
        'waits',
        'web cannot finish its rollout',
        'Deployment web uses the image example.com/does-not-exist:1, which the registry does not have.',
      ],
    ]);
  });

  it('wait for volumes, and for who would go on with them', () => {
    const volumes = 'volumeMounts: [{ name: v, mountPath: /x }] }], volumes: [{ name: v, configMap: { name: nope }';
    expect(seenIn(30, app('vol', `image: nginx, ${volumes}`))).toEqual([
      ['fails', 'vol is stuck, 0 of 1 ready', 'Deployment vol needs the ConfigMap nope, which does not exist.'],
    ]);
    cluster.inject({ kind: 'component-crash', target: 'kube-scheduler', stay: true });
    cluster.advance(20_000);
    expect(seenIn(5, app('late', 'image: nginx'))).toContainEqual([
      'fails',
      'late is stuck, 0 of 1 ready',
      'kube-scheduler is not running on kind-control-plane. No scheduler runs, so a new pod gets no node.',
    ]);
  });

  it('are closed when a Service names a port that no pod has', () => {
    const named = service('web', 'app: web').replace('port: 80', 'port: 80, targetPort: http');
    expect(seenIn(30, app('web', 'image: nginx') + named)).toEqual([
      [
        'fails',
        'web has no matching port',
        'Service web has the targetPort http, but none of its pods has a port of that name.',
      ],
    ]);
  });
});

it('tells of a Job that has given up, an autoscaler without metrics, and a pod that a dead node holds', () => {
  const set = statefulSet('db', { replicas: 1 });
  cluster.apply([
    set,
    autoscaler(set, { maxReplicas: 2 }),
    job('good', 'true'),
    job('bad', 'exit 1', { backoffLimit: 0 }),
  ]);
  cluster.advance(20_000);
  cluster.inject({ kind: 'node-power-off', target: (cluster.get('Pod', 'default', 'db-0') as Pod).spec.nodeName });
  expect(seenIn(400, '')).toMatchInlineSnapshot(`
    [
      [
        "fails",
        "db is stuck, 0 of 1 ready",
        "kind-worker has no power. Only kind-worker can confirm that db-0 has stopped, and it does not report. Two pods of one name must never run, so there is no replacement until the node returns or somebody deletes the pod by force.",
      ],
      [
        "fails",
        "Job bad has failed",
        "The container c of Job bad has exited with code 1. It runs: sh -c exit 1",
      ],
      [
        "waits",
        "db is not autoscaled",
        "The autoscaler db cannot calculate a number of replicas. Nothing measures the pods: metrics-server is not installed.",
      ],
    ]
  `);
});

it('counts a workload that a custom resource owns, which cannot speak for it', () => {
  cluster.apply(widgetDefinition());
  cluster.advance(1_000);
  cluster.apply(widget('a'));
  cluster.advance(1_000);
  const { apiVersion, kind, metadata } = cluster.get('Widget', 'default', 'a')!;
  const owner = { apiVersion, kind, name: 'a', uid: metadata.uid, controller: true };
  cluster.run('kubectl create deployment db --image=postgres:17');
  cluster.run(`kubectl patch deployment db -p '${JSON.stringify({ metadata: { ownerReferences: [owner] } })}'`);
  expect(cluster.get('Deployment', 'default', 'db')?.metadata.ownerReferences).toHaveLength(1);
  expect(seenIn(60, '')).toEqual([['fails', expect.stringContaining('db'), expect.any(String)]]);
});

it('says that an operator still runs its earlier code, and no longer blames that code', () => {
  cluster.apply([widgetDefinition(), ...operator('nothing()', { reloads: false })]);
  expect(seenIn(10, '').join()).toContain('widgets has an error in its code');
  cluster.apply(codeMap(CONFIG_MAPS));
  expect(seenIn(0.2, '')).toEqual([['waits', 'widgets still runs its earlier code', expect.stringContaining('90')]]);
  expect(seenIn(90, '')).toEqual([]);
});

it('does not blame one member of etcd for the loss of its quorum', () => {
  cluster = createCluster({ seed: 1, etcdMembers: 3 });
  for (const target of [...cluster.kernel.processes.keys()].filter((address) => address.startsWith('etcd@')))
    cluster.inject({ kind: 'component-crash', target, stay: true });
  cluster.advance(20_000);
  expect(findings()[0]?.sentence).toMatch(/^etcd is not running on \S+\. 2 other instances are down too\./);
});
