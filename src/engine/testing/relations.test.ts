import { describe, expect, it } from 'vitest';
import type { ObjectRef } from '../../model/api/object.ts';
import { inferCalls } from '../../model/apps/calls.ts';
import type { Relation } from '../../model/objects/relations.ts';
import { createCluster } from '../index.ts';

const cluster = createCluster({ seed: 1, workers: 1 });
const results = cluster.apply(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
      - name: web
        image: nginx
        envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: password}}]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {DB_URI: "postgres://me:secret@db:5432/web"}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: all}, spec: {podSelector: {}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: web}, subjects: [{kind: ServiceAccount, name: web}], roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}
`);
cluster.advance(20_000);

describe('relations', () => {
  const said = (all: readonly Relation[]): string[] =>
    all.map(({ type, ref, exists }) => `${type} ${ref.kind}${exists ? '' : ' (missing)'}`).sort();
  const of = (kind: string, name: string) => cluster.relations({ kind, name });

  it('of a workload', () => {
    expect(results.map(({ verb }) => verb)).not.toContain('failed');
    expect(said(of('Deployment', 'web').uses)).toEqual([
      'owns ReplicaSet',
      'uses ConfigMap',
      'uses PersistentVolumeClaim',
      'uses Secret (missing)',
      'uses ServiceAccount',
    ]);
    expect(said(of('Deployment', 'web').usedBy)).toEqual([
      'scales HorizontalPodAutoscaler',
      'selects NetworkPolicy',
      'selects PodDisruptionBudget',
      'selects Service',
    ]);
  });

  it('lead from a subject to its role, from an Ingress to its Service, and from a claim to its volume', () => {
    expect(said(of('ServiceAccount', 'web').uses)).toEqual(['bound-by RoleBinding']);
    expect(said(of('ClusterRole', 'view').usedBy)).toEqual(['grants RoleBinding']);
    expect(said(of('Ingress', 'web').uses)).toEqual(['routes Service']);
    expect(said(of('PersistentVolumeClaim', 'data').uses)).toEqual(['uses PersistentVolume', 'uses StorageClass']);
  });

  it('say who needs an object that does not exist', () =>
    expect(said(of('Secret', 'password').usedBy)).toEqual(['uses Deployment', 'uses Pod', 'uses ReplicaSet']));

  it('are the same from both ends', () => {
    for (const kind of ['Pod', 'Service', 'Deployment', 'RoleBinding', 'ServiceAccount'])
      for (const { metadata } of cluster.list(kind, 'default')) {
        const ref: ObjectRef = { kind, namespace: 'default', name: metadata.name };
        for (const relation of cluster.relations(ref).uses)
          expect(cluster.relations(relation.ref).usedBy).toContainEqual({ ...relation, ref, exists: true });
      }
  });
});

describe('inferred calls', () => {
  const callsOf = (container: object): string[] => {
    const spec = { containers: [container] };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'default', name: 'a' }, spec };
    return inferCalls(cluster, pod).map(({ service, exists }) => `${service.slice(8)}${exists ? '' : '?'}`);
  };

  it('have their source, without the password', () =>
    expect(inferCalls(cluster, cluster.get('Deployment', 'default', 'web')!)).toEqual([
      {
        service: 'Service/default/db',
        exists: true,
        host: 'db',
        port: 5432,
        scheme: 'postgres',
        source: { text: 'DB_URI=db:5432', in: 'env', configMap: 'settings' },
      },
    ]));

  it.each([
    ['DB_HOST', 'db', ['default/db']],
    ['PEERS', 'db-0.db:7000,web.default:80', ['default/db', 'default/web']],
    ['DNS', 'kube-dns.kube-system.svc.cluster.local', ['kube-system/kube-dns']],
    ['CART_ADDR', 'cart:7070', ['default/cart?']],
    ['API', 'http://api/web', ['default/api?']],
    ['API', 'http://api-$(STAGE):80', []],
    ['API', 'http://api.$(SPACE).svc', []],
    ['DB_NAME', 'db', []],
    ['API_URL', 'https://example.com/web', []],
    ['DB_HOST', 'localhost', []],
    ['DB_HOST', '10.0.0.1:5432', []],
    ['GREETING', 'welcome to the web', []],
  ])('%s=%s', (name, value, wanted) => expect(callsOf({ env: [{ name, value }] })).toEqual(wanted));

  it('know the namespace of the downward API', () => {
    const own = { name: 'NS', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } };
    expect(callsOf({ env: [own], args: ['--store=db.$(NS).svc'] })).toEqual(['default/db']);
  });

  it.each([
    ['until nc -z db 5432; do echo web; done', ['default/db']],
    ['wget -q -O- web', ['default/web']],
    ['echo db', []],
  ])('in the command %s', (line, wanted) => expect(callsOf({ command: ['sh', '-c', line] })).toEqual(wanted));
});
