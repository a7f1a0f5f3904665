import fc from 'fast-check';
import type { KubernetesObject } from '../../model/api/object.ts';

/** Manifests as people write them, from small pools, so that two of them have much in common and differ in order too. */

type Shape = Record<string, unknown>;

const word = fc.constantFrom('a', 'b', 'c', 'd');
const optional = (fields: Record<string, fc.Arbitrary<unknown>>, required: string[] = []): fc.Arbitrary<Shape> =>
  fc.record(fields, { requiredKeys: required }) as fc.Arbitrary<Shape>;
const distinct = (item: fc.Arbitrary<Shape>, key: string, maxLength = 4): fc.Arbitrary<Shape[]> =>
  fc.uniqueArray(item, { selector: (value) => value[key], maxLength });

const texts = fc.dictionary(word, fc.constantFrom('1', '2', ''), { maxKeys: 3 });
const env = optional(
  {
    name: fc.constantFrom('HOST', 'PORT', 'URL', 'MODE', 'DEBUG'),
    value: fc.constantFrom('x', 'y', 'http://$(HOST)'),
    valueFrom: fc.constant({ fieldRef: { fieldPath: 'metadata.name' } }),
  },
  ['name'],
).map((entry) => (entry.valueFrom && entry.value ? { name: entry.name, value: entry.value } : entry));
const port = optional(
  {
    containerPort: fc.constantFrom(80, 443, 8080, 9),
    name: fc.constantFrom('http', 'dns'),
    protocol: fc.constantFrom('TCP', 'UDP'),
  },
  ['containerPort'],
);
const mount = optional({ name: word, mountPath: fc.constantFrom('/a', '/b', '/c'), readOnly: fc.boolean() }, [
  'name',
  'mountPath',
]);
const amounts = fc.dictionary(fc.constantFrom('cpu', 'memory'), fc.constantFrom('100m', '1', '64Mi'), { maxKeys: 2 });
const volume = fc
  .record({
    name: word,
    source: fc.constantFrom<Shape>(
      { emptyDir: {} },
      { emptyDir: { medium: 'Memory' } },
      { configMap: { name: 'settings' } },
      { configMap: { name: 'settings', items: [{ key: 'a', path: 'a' }] } },
      { secret: { secretName: 'password', defaultMode: 256 } },
      { hostPath: { path: '/var/log' } },
    ),
  })
  .map(({ name, source }): Shape => ({ name, ...source }));
const toleration = optional({
  key: word,
  operator: fc.constantFrom('Exists', 'Equal'),
  effect: fc.constant('NoSchedule'),
});

function containers(): fc.Arbitrary<Shape> {
  return optional(
    {
      name: fc.constantFrom('main', 'proxy', 'agent', 'log'),
      image: fc.constantFrom('nginx:1.26', 'nginx:1.27'),
      command: fc.shuffledSubarray(['sh', '-c', 'sleep']),
      env: distinct(env, 'name', 5),
      ports: distinct(port, 'containerPort', 3),
      volumeMounts: distinct(mount, 'mountPath', 3),
      resources: optional({ limits: amounts, requests: amounts }),
      livenessProbe: fc.constantFrom(
        { httpGet: { port: 80 } },
        { tcpSocket: { port: 80 } },
        { exec: { command: ['a'] } },
      ),
    },
    ['name', 'image'],
  );
}

const strategy = fc.constantFrom<Shape>(
  { type: 'Recreate' },
  { type: 'RollingUpdate' },
  { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } },
  { rollingUpdate: { maxUnavailable: 0 } },
);

function deployments(): fc.Arbitrary<KubernetesObject> {
  const container = containers();
  const pod = optional(
    {
      containers: distinct(container, 'name').filter((all) => all.length > 0),
      initContainers: distinct(container, 'name', 3),
      volumes: distinct(volume, 'name'),
      nodeSelector: texts,
      imagePullSecrets: distinct(fc.record({ name: word }), 'name', 3),
      tolerations: fc.array(toleration, { maxLength: 2 }),
      hostAliases: distinct(
        fc.record({ ip: fc.constantFrom('10.0.0.1', '10.0.0.2'), hostnames: fc.array(word) }),
        'ip',
      ),
      terminationGracePeriodSeconds: fc.constantFrom(5, 30),
      securityContext: fc.constantFrom({}, { runAsUser: 1000 }, { fsGroup: 2000 }),
    },
    ['containers'],
  );
  return fc
    .record({
      metadata: optional({
        labels: texts,
        annotations: texts,
        finalizers: fc.shuffledSubarray(['example.org/a', 'example.org/b', 'example.org/c']),
      }),
      spec: optional({ replicas: fc.constantFrom(1, 2), strategy, minReadySeconds: fc.constantFrom(0, 5) }),
      pod,
    })
    .map(({ metadata, spec, pod: podSpec }) => {
      const labels = { app: 'web' };
      const template = { metadata: { labels }, spec: podSpec };
      return {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { ...metadata, name: 'web', namespace: 'default' },
        spec: { ...spec, selector: { matchLabels: labels }, template },
      } as KubernetesObject;
    });
}

/** Deployments in which every item of a list has a key of its own. */
export const deployment = deployments();

const servicePort = optional(
  {
    port: fc.constantFrom(80, 443, 53),
    name: fc.constantFrom('http', 'dns', 'web'),
    targetPort: fc.constantFrom(80, 'http'),
  },
  ['port', 'name'],
);

export const service: fc.Arbitrary<KubernetesObject> = fc
  .record({
    labels: texts,
    selector: texts,
    ports: distinct(servicePort, 'port', 3).filter((all) => all.length > 0),
  })
  .map(
    ({ labels, selector, ports }) =>
      ({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'web', namespace: 'default', labels },
        spec: { selector, ports },
      }) as KubernetesObject,
  );
