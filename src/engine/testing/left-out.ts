import fc from 'fast-check';
import type { KubernetesObject } from '../../model/api/object.ts';
import { VERSIONS } from '../../model/versions/releases.ts';
import { encodeBase64 } from '../api/base64.ts';
import { KINDS, kindOf } from '../api/kinds/index.ts';
import { hasStatus } from '../api/kinds/kind.ts';
import { collectionPath } from '../api/resources.ts';
import { createCluster, type SimulatedCluster } from '../index.ts';
import record from '../testdata/golden/defaults-v1.35.json';

/** What clients write who leave out what they may, or send null, nothing or something else in its place. */

const TEMPLATE = { metadata: { labels: { app: 'plain' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
const SERVICE = { namespace: 'default', name: 'plain' };
const RULE = { operations: ['CONNECT'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods/exec'] };
const WEBHOOK = {
  name: 'plain.example.org',
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
  clientConfig: { service: SERVICE },
  rules: [RULE],
};
const CLAIM = { devices: { requests: [{ name: 'a', exactly: { deviceClassName: 'plain' } }] } };
const REQUEST = `-----BEGIN CERTIFICATE REQUEST-----\n${encodeBase64('CN=dev')}\n-----END CERTIFICATE REQUEST-----\n`;
const VERSION = {
  name: 'v1',
  served: true,
  storage: true,
  subresources: { status: {} },
  schema: { openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer' } } } },
};

/** What a kind cannot do without; the others are in the record, or need only a name. */
const REQUIRED: Readonly<Record<string, object>> = {
  IngressClass: { spec: { controller: 'example.org/ingress' } },
  APIService: {
    metadata: { name: 'v1.example.net' },
    spec: { group: 'example.net', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1, service: SERVICE },
  },
  CertificateSigningRequest: {
    spec: {
      request: encodeBase64(REQUEST),
      signerName: 'kubernetes.io/kube-apiserver-client',
      usages: ['client auth'],
    },
  },
  CustomResourceDefinition: {
    metadata: { name: 'cups.example.org' },
    spec: { group: 'example.org', scope: 'Namespaced', names: { plural: 'cups', kind: 'Cup' }, versions: [VERSION] },
  },
  MutatingWebhookConfiguration: { webhooks: [WEBHOOK] },
  ValidatingWebhookConfiguration: { webhooks: [WEBHOOK] },
  VolumeAttachment: {
    spec: { attacher: 'example.org', nodeName: 'kind-worker', source: { persistentVolumeName: 'plain' } },
  },
  PodTemplate: { template: TEMPLATE },
  ReplicationController: { spec: { template: TEMPLATE } },
  RoleBinding: { roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'plain' } },
  RuntimeClass: { handler: 'runc' },
  ValidatingAdmissionPolicy: {
    spec: { matchConstraints: { resourceRules: [RULE] }, validations: [{ expression: 'true' }] },
  },
  ValidatingAdmissionPolicyBinding: { spec: { policyName: 'plain', validationActions: ['Deny'] } },
  MutatingAdmissionPolicy: {
    spec: {
      matchConstraints: { resourceRules: [RULE] },
      reinvocationPolicy: 'Never',
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
    },
  },
  MutatingAdmissionPolicyBinding: { spec: { policyName: 'plain' } },
  ClusterTrustBundle: { spec: { trustBundle: '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n' } },
  PodCertificateRequest: {
    spec: {
      signerName: 'example.org/a',
      podName: 'plain',
      podUID: '1',
      serviceAccountName: 'default',
      serviceAccountUID: '2',
      nodeName: 'kind-worker',
      nodeUID: '3',
      stubPKCS10Request: 'AAAA',
    },
  },
  DeviceTaintRule: { spec: { taint: { key: 'broken', effect: 'NoSchedule' } } },
  StorageVersionMigration: { spec: { resource: { group: 'apps', resource: 'deployments' } } },
  IPAddress: { metadata: { name: '192.0.2.1' }, spec: { parentRef: { resource: 'services', name: 'plain' } } },
  ServiceCIDR: { spec: { cidrs: ['192.0.2.0/24'] } },
  CSINode: { spec: { drivers: [{ name: 'example.org', nodeID: 'a' }] } },
  CSIStorageCapacity: { storageClassName: 'plain' },
  VolumeAttributesClass: { driverName: 'example.org', parameters: { iops: '1' } },
  ResourceClaim: { spec: CLAIM },
  ResourceClaimTemplate: { spec: { spec: CLAIM } },
  ResourceSlice: { spec: { driver: 'example.org', allNodes: true, pool: { name: 'a', resourceSliceCount: 1 } } },
  FlowSchema: { spec: { priorityLevelConfiguration: { name: 'plain' } } },
  PriorityLevelConfiguration: { spec: { type: 'Limited', limited: { limitResponse: { type: 'Queue', queuing: {} } } } },
};

/** A cluster with something of every kind. */
export function fullCluster(): SimulatedCluster {
  const cluster = createCluster({ version: VERSIONS.at(-1), workers: 2 });
  const recorded = record.objects.map(({ sent }) => sent as unknown as KubernetesObject).filter(kindOf);
  const others = KINDS.filter(({ kind }) => !recorded.some((object) => object.kind === kind)).map(
    ({ apiVersion, kind }) => ({ apiVersion, kind, metadata: { name: 'plain' }, ...REQUIRED[kind] }),
  );
  for (const body of [...recorded, ...others]) cluster.request({ method: 'POST', path: pathTo(body), body });
  cluster.advance(60_000);
  return cluster;
}

const pathTo = (object: KubernetesObject): string =>
  collectionPath(kindOf(object)!, object.metadata.namespace ?? 'default');

/** A field, and what becomes of it: `zero` is that of its type, `wrong` is of another. */
type Change = readonly [path: readonly string[], to: 'absent' | 'null' | 'zero' | 'wrong'];

export interface Write {
  readonly object: KubernetesObject;
  /** The object itself, its status, or a new one like it. */
  readonly part: 'object' | 'status' | 'copy';
  readonly changes: readonly Change[];
}

/** Writes of objects as they are in a cluster, with some of their fields left out. */
export function writesTo(cluster: SimulatedCluster): fc.Arbitrary<readonly Write[]> {
  const all = KINDS.map(({ kind }) => cluster.list(kind)).filter((objects) => objects.length > 0);
  const object = fc.constantFrom(...all).chain((objects) => fc.constantFrom(...objects));
  return fc.array(object.chain(writeOf), { minLength: 3, maxLength: 8 });
}

/** What is of another type is refused as a rule, so it is tried less. */
const TO: readonly Change[1][] = [
  'absent',
  'absent',
  'absent',
  'null',
  'null',
  'null',
  'zero',
  'zero',
  'zero',
  'wrong',
];

function writeOf(object: KubernetesObject): fc.Arbitrary<Write> {
  const parts: Write['part'][] = hasStatus(kindOf(object)!) ? ['object', 'copy', 'status'] : ['object', 'copy'];
  return fc.constantFrom(...parts).chain((part) => {
    const fields = fieldsOf(object).filter(([first]) => (first === 'status') === (part === 'status'));
    const change = fc.tuple(fc.constantFrom(...fields), fc.constantFrom(...TO));
    const changes = fields.length === 0 ? fc.constant([]) : fc.array(change, { minLength: 1, maxLength: 4 });
    return changes.map((list): Write => ({ object, part, changes: list }));
  });
}

/** The address of an object, not its content. */
const KEPT = new Set(['apiVersion', 'kind', 'name', 'namespace', 'uid', 'resourceVersion']);

function fieldsOf(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value)
    .filter(([name]) => path.length > 1 || !KEPT.has(name))
    .flatMap(([name, item]) => [[...path, name], ...fieldsOf(item, [...path, name])]);
}

/** Gives the answer's code. */
export function perform(cluster: SimulatedCluster, { object, part, changes }: Write): number {
  const thinned = changes.reduce<unknown>((value, [path, to]) => changed(value, path, to), object) as KubernetesObject;
  const { resourceVersion: _version, uid, ...metadata } = thinned.metadata ?? {};
  const { name } = object.metadata;
  if (part === 'copy') {
    const body = { ...thinned, metadata: { ...metadata, name: `${name}-copy` } };
    return cluster.request({ method: 'POST', path: pathTo(object), body }).status;
  }
  const path = `${pathTo(object)}/${name}${part === 'status' ? '/status' : ''}`;
  const { resourceVersion } = cluster.get(object.kind, object.metadata.namespace ?? null, name)?.metadata ?? {};
  return cluster.request({ method: 'PUT', path, body: { ...thinned, metadata: { ...metadata, uid, resourceVersion } } })
    .status;
}

function changed(value: unknown, [name, ...rest]: readonly string[], to: Change[1]): unknown {
  if (name === undefined || typeof value !== 'object' || value === null || !(name in value)) return value;
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>;
  if (rest.length > 0) copy[name] = changed(copy[name], rest, to);
  else if (to !== 'absent')
    copy[name] = to === 'null' ? null : to === 'zero' ? zeroOf(copy[name]) : wrongFor(copy[name]);
  else if (Array.isArray(copy)) copy.splice(Number(name), 1);
  else delete copy[name];
  return copy;
}

function zeroOf(value: unknown): unknown {
  if (Array.isArray(value)) return [];
  return { string: '', number: 0, boolean: false }[typeof value as 'string'] ?? {};
}

const wrongFor = (value: unknown): unknown => (typeof value === 'object' ? 'text' : [{ name: null }]);
