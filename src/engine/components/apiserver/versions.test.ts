import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ApiResponse } from '../../api/client/messages.ts';
import { kindNamed } from '../../api/kinds/index.ts';
import { validateCreate, validateUpdate } from '../../api/kinds/validation.ts';
import { collectionPath } from '../../api/resources.ts';
import { createCluster } from '../../index.ts';
import { TestServer } from './test-server.ts';

// golden.test.ts compares 1.36 with a real server. No server of 1.37 has been recorded.

const servers = ['v1.35.6', 'v1.36.3', 'v1.37.0'].map((version) => new TestServer(version));
const pathOf = (kind: string): string => collectionPath(kindNamed(kind)!, 'default');
const bodies = (responses: ApiResponse[]) => responses.map(({ body }) => Object(body));
const codes = (responses: ApiResponse[]): number[] => responses.map(({ status }) => status);

/** Creates the same object on a server of each version. */
const create = (kind: string, name: string, rest: object = {}): ApiResponse[] =>
  servers.map((server) => server.call({ method: 'POST', path: pathOf(kind), body: { metadata: { name }, ...rest } }));

const patch = (path: string, body: object): ApiResponse[] =>
  servers.map((server) => server.call({ method: 'PATCH', path, body, contentType: 'application/merge-patch+json' }));

function rowsOf(kind: string): unknown[][][] {
  const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
  const tables = bodies(servers.map((server) => server.call({ method: 'GET', path: pathOf(kind), accept })));
  return tables.map(({ rows = [] }) => rows.map(({ cells }: { cells: unknown[] }) => cells));
}

const containers = [{ name: 'app', image: 'nginx', resources: { requests: { cpu: '1' } } }];
const REQUEST = {
  signerName: 'example.com/a',
  podName: 'pod',
  podUID: '1',
  serviceAccountName: 'default',
  serviceAccountUID: '2',
  nodeName: 'node',
  nodeUID: '3',
  stubPKCS10Request: 'AAAA',
};
create('ServiceAccount', 'default');

it('each server reports its own version and schemas', () => {
  const get = (path: string) => bodies(servers.map((server) => server.call({ method: 'GET', path })));
  expect(get('/version').map(({ minor, gitVersion }) => `${minor} ${gitVersion}`)).toEqual([
    '35 v1.35.6',
    '36 v1.36.3',
    '37 v1.37.0',
  ]);
  const fields = get('/openapi/v3/api/v1').map(({ components }) =>
    ['workloadRef', 'schedulingGroup', 'evictionResponders'].filter(
      (name) => name in components.schemas['io.k8s.api.core.v1.PodSpec'].properties,
    ),
  );
  expect(fields).toEqual([['workloadRef'], ['schedulingGroup'], ['schedulingGroup', 'evictionResponders']]);
});

describe('only 1.37', () => {
  it.each([
    ['ClusterTrustBundle', { trustBundle: '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n' }, '<none>'],
    ['PodCertificateRequest', REQUEST, 'Pending'],
    ['DeviceTaintRule', { taint: { key: 'broken', effect: 'NoSchedule' } }, 'NoSchedule'],
    ['StorageVersionMigration', { resource: { group: 'apps', resource: 'deployments' } }, 'deployments.apps'],
  ])('stores a %s, and warns that nothing acts on it', (kind, spec, cell) => {
    expect(codes(create(kind, 'empty'))).toEqual([404, 404, 422]);
    const responses = create(kind, 'one', { spec });
    expect(codes(responses)).toEqual([404, 404, 201]);
    expect(responses[2]?.warnings).toEqual([expect.stringContaining('nothing acts on it')]);
    expect(rowsOf(kind)[2]?.[0]).toContain(cell);
  });

  it('keeps the projection of a trust bundle, and knows the fields of its disabled features', () => {
    const sources = [{ clusterTrustBundle: { name: 'one', path: 'ca.crt' } }];
    const responses = create('Pod', 'trusting', {
      spec: { containers, volumes: [{ name: 'a', projected: { sources, defaultUser: 1 } }] },
    });
    expect(bodies(responses).map(({ spec }) => spec.volumes[0].projected)).toEqual(
      [[{}], [{}], sources].map((kept) => ({ sources: kept, defaultMode: 420 })),
    );
    expect(responses[1]?.warnings).toContain('unknown field "spec.volumes[0].projected.defaultUser"');
    expect(responses[2]?.warnings).toEqual([expect.stringContaining('Orrery writes no files')]);
  });

  it('ignores empty pod-level resources in the QoS class', () => {
    const pods = bodies(create('Pod', 'empty', { spec: { containers, resources: {} } }));
    expect(pods.map(({ status }) => status.qosClass)).toEqual(['BestEffort', 'BestEffort', 'Burstable']);
  });

  it('requires the reference of an image volume in a template', () => {
    const template = { spec: { containers, volumes: [{ name: 'a', image: {} }] } };
    expect(codes(create('PodTemplate', 'one', { template }))).toEqual([201, 201, 422]);
  });

  it('counts the generations of an autoscaler, and lets it scale to zero on an external metric', () => {
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
    const path = `${pathOf('HorizontalPodAutoscaler')}/web`;
    create('HorizontalPodAutoscaler', 'web', { spec: { scaleTargetRef, maxReplicas: 2 } });
    patch(path, { metadata: { labels: { a: 'b' } } });
    const edited = bodies(patch(path.replace('v2', 'v1'), { spec: { maxReplicas: 3 } }));
    expect(edited.map(({ metadata }) => metadata.generation)).toEqual([undefined, undefined, 2]);
    const external = { metric: { name: 'queue' }, target: { type: 'Value', value: '1' } };
    expect(codes(patch(path, { spec: { minReplicas: 0 } }))).toEqual([422, 422, 422]);
    expect(codes(patch(path, { spec: { minReplicas: 0, metrics: [{ type: 'External', external }] } }))).toEqual([
      422, 422, 200,
    ]);
  });

  it('gives a StatefulSet a maxUnavailable', () => {
    const labels = { app: 'db' };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
    const sets = bodies(create('StatefulSet', 'db', { spec }));
    expect(sets.map((set) => set.spec.updateStrategy.rollingUpdate.maxUnavailable)).toEqual([undefined, undefined, 1]);
  });

  it('gives a CSIDriver preventPodSchedulingIfMissing', () => {
    const drivers = bodies(create('CSIDriver', 'disks'));
    expect(drivers.map(({ spec }) => spec.preventPodSchedulingIfMissing)).toEqual([undefined, undefined, false]);
  });

  it('marks one of two default StorageClasses', () => {
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    for (const name of ['a', 'b']) create('StorageClass', name, { metadata: { name, annotations }, provisioner: 'x' });
    expect(rowsOf('StorageClass').map((rows) => rows[1]?.[0])).toEqual(['b (default)', 'b (default)', 'b']);
  });

  it('lists the scope and versions of a definition', () => {
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const spec = { group: 'example.com', scope: 'Cluster', names: { kind: 'Thing', plural: 'things' }, versions };
    create('CustomResourceDefinition', 'things.example.com', { spec });
    expect(rowsOf('CustomResourceDefinition').map((rows) => rows[0]?.[2])).toEqual([
      undefined,
      undefined,
      'v1(storage)',
    ]);
  });
});

it.each([
  ['NetworkPolicy', { ingress: [{ from: [{ ipBlock: { cidr: '10.0.0.1/24' } }] }] }],
  ['Service', { type: 'LoadBalancer', ports: [{ port: 80 }], loadBalancerSourceRanges: ['10.0.0.1/24'] }],
  [
    'Pod',
    {
      containers,
      initContainers: [
        { name: 'init', image: 'busybox', resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] },
      ],
    },
  ],
])('a %s that only 1.35 accepts can still be updated after an upgrade', (kind, spec) => {
  const old: KubernetesObject = bodies(create(kind, 'old', { spec }))[0];
  expect(validateCreate(old, undefined, 'v1.36.3')).toHaveLength(1);
  expect(validateUpdate(structuredClone(old), old, '', undefined, 'v1.36.3')).toHaveLength(0);
});

it('objects of a new kind are deleted with their owner and with their namespace', () => {
  const cluster = createCluster({ version: '1.37', workers: 0, addons: false });
  const kind = 'PodCertificateRequest';
  cluster.run('kubectl create namespace shop; kubectl -n shop create configmap owner');
  const uid = cluster.get('ConfigMap', 'shop', 'owner')?.metadata.uid;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid }];
  for (const metadata of [{ name: 'owned', ownerReferences }, { name: 'alone' }])
    cluster.request({
      method: 'POST',
      path: collectionPath(kindNamed(kind)!, 'shop'),
      body: { metadata, spec: REQUEST },
    });
  expect(cluster.list(kind)).toHaveLength(2);
  cluster.run('kubectl -n shop delete configmap owner; sleep 5');
  expect(cluster.list(kind).map(({ metadata }) => metadata.name)).toEqual(['alone']);
  cluster.run('kubectl delete namespace shop');
  expect(cluster.list(kind)).toEqual([]);
});
