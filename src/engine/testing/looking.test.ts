// @module-tag slow

/** What few people ask for reads the same on every route, whether or not somebody has asked for it before. */

import { describe, expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../index.ts';
import { typeLine } from './typist.ts';
import { servers, service } from './workloads.ts';

type Step = string | ((cluster: SimulatedCluster) => unknown);
/** The last step gives the result. */
type Case = [name: string, steps: readonly Step[], expected: RegExp];

const PKI = '/etc/kubernetes/pki/etcd';
const MANIFESTS = '/etc/kubernetes/manifests';
const STOP_MANAGER = `mv ${MANIFESTS}/kube-controller-manager.yaml /tmp; sleep 30`;
const FILL_ETCD = `sed -i 's#- etcd$#&\\n    - --quota-backend-bytes=1000#' ${MANIFESTS}/etcd.yaml; sleep 70`;
const SAVE = 'etcdctl snapshot save /opt/a.db';
const RESTORE = `etcdutl snapshot restore /opt/a.db --data-dir /var/lib/new; sed -i 's#path: /var/lib/etcd#path: /var/lib/new#' ${MANIFESTS}/etcd.yaml; sleep 40`;

const deployment = (name: string, replicas: number): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { replicas, selector: { matchLabels: { app: name } }, template: servers(name) },
});

const base = createCluster({ workers: 1 });
base.apply([deployment('web', 1), service('web')]);
typeLine(base, 'ssh kind-control-plane');
typeLine(base, `export ETCDCTL_CACERT=${PKI}/ca.crt ETCDCTL_CERT=${PKI}/server.crt ETCDCTL_KEY=${PKI}/server.key`);
base.advance(20_000);

function resultOf(start: SimulatedCluster, steps: readonly Step[]): string {
  const cluster = start.fork();
  return String(
    steps.map((step) => (typeof step === 'string' ? typeLine(cluster, step).output : step(cluster))).at(-1),
  );
}

const keys = (folder: string): string => `etcdctl get /registry/${folder} --prefix --keys-only`;
const names =
  (kind: string): Step =>
  (cluster) =>
    cluster.list(kind).map(({ metadata }) => metadata.name);

const refusing =
  (resource: string): Step =>
  (cluster) => {
    const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'no' } };
    const resourceRules = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: [resource] }];
    const spec = { matchConstraints: { resourceRules }, validations: [{ expression: 'false' }] };
    cluster.apply([
      { ...head, kind: 'ValidatingAdmissionPolicy', spec },
      { ...head, kind: 'ValidatingAdmissionPolicyBinding', spec: { policyName: 'no', validationActions: ['Deny'] } },
    ]);
    cluster.advance(2_000);
  };

describe('Endpoints, addresses and the defaults of flow control', () => {
  const LOOK = 'kubectl get endpoints,ipaddresses,servicecidrs,flowschemas,prioritylevelconfigurations -o name';
  const ENDPOINTS = 'sleep 3; kubectl get endpoints -A -o name';
  const ADD = 'kubectl expose deploy web --port 80 --name late --cluster-ip 10.96.0.77; sleep 2';
  const REPLACE = `${ADD}; kubectl delete svc web; sleep 2`;
  const QUOTA = 'kubectl create quota q --hard count/endpoints=2; sleep 2';
  const IN_NAMESPACE = 'kubectl create ns gone; kubectl -n gone create svc clusterip late --tcp 80; sleep 2';
  const ONLY_WEB = /^(?!.*late).*web/s;

  it.each<Case>([
    ['etcdctl', [REPLACE, `${keys('')} | grep -E 'endpoints/|ipaddr|cidr|flowsch|levelc'`], /exempt.*0\.77.*late/s],
    ['a value in etcd', ['etcdctl get /registry/services/endpoints/default/web'], /"ip":"10\./],
    ['the keys of a snapshot', [SAVE, 'etcdutl snapshot status /opt/a.db | cut -d, -f3'], /^ *\d+$/],
    ['a restore', [SAVE, REPLACE, RESTORE, ENDPOINTS], ONLY_WEB],
    ['a deletion in etcd', [STOP_MANAGER, 'etcdctl del /registry/services/endpoints/default/web', ENDPOINTS], /dns$/],
    ['a list of addresses', [REPLACE, names('IPAddress')], /^10.96.0.1,10.96.0.10,10.96.0.77$/],
    ['a list of Endpoints', [ADD, names('Endpoints')], /^kubernetes,late,web,kube-dns$/],
    ['a list of FlowSchemas', [names('FlowSchema')], /^catch-all,/],
    ['one ServiceCIDR', [(cluster) => cluster.get('ServiceCIDR', null, 'kubernetes')?.kind], /ServiceCIDR/],
    [
      'another range of addresses',
      [
        `sed -i 's#ip-range=.*#ip-range=10.200.0.0/16#' ${MANIFESTS}/kube-apiserver.yaml; sleep 45`,
        'kubectl get servicecidr kubernetes -o jsonpath={.spec.cidrs}',
      ],
      /10\.96/,
    ],
    ['a full etcd', [FILL_ETCD, `etcdctl alarm list; ${LOOK}`], /NOSPACE.*web.*workload-low/s],
    ["a quota's status", [QUOTA, 'kubectl get quota q -o jsonpath={.status.used}'], /"2"/],
    ["a quota's limit", [QUOTA, ADD, ENDPOINTS], ONLY_WEB],
    ['a policy against Endpoints', [refusing('endpoints'), ADD, ENDPOINTS], ONLY_WEB],
    ['a policy against slices', [refusing('endpointslices'), ADD, ENDPOINTS], /late/],
    [
      'a controller without its role',
      ['kubectl delete clusterrolebinding system:controller:endpointslice-controller', ADD, ENDPOINTS],
      /late/,
    ],
    ['a deleted slice', [STOP_MANAGER, 'kubectl delete endpointslice --all', ENDPOINTS], ONLY_WEB],
    ['an orphaned slice', ['kubectl delete svc web --cascade=orphan; sleep 3', names('Endpoints')], /s,kube-dns$/],
    ['a deleted namespace', [IN_NAMESPACE, 'kubectl delete ns gone', keys('services/endpoints')], ONLY_WEB],
    ['a stuck namespace', [IN_NAMESPACE, STOP_MANAGER, 'kubectl delete ns gone --wait=false', ENDPOINTS], /late/],
  ])('are the same with %s', (_name, steps, expected) => {
    const unseen = resultOf(base, steps);
    expect(unseen).toMatch(expected);
    expect(resultOf(base, [LOOK, ...steps])).toBe(unseen);
  });

  it('reach a watch without another look', () => {
    const cluster = base.fork();
    const seen: string[] = [];
    const query = { fieldSelector: 'metadata.name=10.96.0.77' };
    cluster.watch({ method: 'GET', path: '/apis/networking.k8s.io/v1/ipaddresses', query }, ({ type }) =>
      seen.push(type),
    );
    typeLine(cluster, `sleep 1; ${ADD}; kubectl delete svc late; sleep 1`);
    expect(seen).toEqual(['ADDED', 'DELETED']);
  });
});

describe('the deferred Events of a busy cluster', () => {
  const busy = base.fork();
  typeLine(busy, 'etcdctl snapshot save /opt/early.db');
  busy.apply(deployment('many', 70));
  busy.advance(20_000);
  const LOOK = 'kubectl get events';
  const COUNT = "kubectl get events -o name --chunk-size 100 --field-selector reason!=Killing | grep -c 'many-.*-'";
  const ALL = /^280$/;
  const NONE = /^0$/;

  it('exist', () => expect(busy.kernel.backlog?.subjects().length).toBeGreaterThan(10));

  it.each<Case>([
    ['etcdctl', [LOOK, `${keys('events')} | grep -c 'many-.*-'`], ALL],
    ['a deletion in etcd', [LOOK, 'etcdctl del --prefix /registry/events', COUNT], NONE],
    ['a restore', [LOOK, SAVE, 'kubectl delete --raw /api/v1/namespaces/default/events', RESTORE, COUNT], ALL],
    ['a restore of an earlier time', [LOOK, 'cp /opt/early.db /opt/a.db', RESTORE, COUNT], NONE],
    ['a full etcd', [LOOK, FILL_ETCD, COUNT], ALL],
    [
      'a look while etcd is down',
      [`mv ${MANIFESTS}/etcd.yaml /tmp; sleep 5`, LOOK, `mv /tmp/etcd.yaml ${MANIFESTS}; sleep 90`, COUNT],
      ALL,
    ],
    [
      'a lost disk',
      [
        LOOK,
        (one) => one.inject({ kind: 'etcd-disk-loss', target: 'kind-control-plane' }),
        'sleep 30',
        `${keys('events')} | grep -c 'many-.*-'`,
      ],
      NONE,
    ],
    ['their expiry', [(one) => one.advance(300_000), LOOK, (one) => one.advance(3_400_000), COUNT], NONE],
  ])('are the same with %s', (_name, steps, expected) => {
    const withoutLook = steps.filter((step) => step !== LOOK);
    expect(resultOf(busy, steps)).toMatch(expected);
    expect(resultOf(busy, withoutLook)).toMatch(expected);
  });

  it('do not fill etcd by being read', () => {
    const size: Step = (cluster) => cluster.store()?.dataBytes;
    expect(Number(resultOf(busy, [LOOK, size])) - Number(resultOf(busy, [size]))).toBeLessThan(5_000);
  });
});
