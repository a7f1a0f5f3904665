// @module-tag slow

import { describe, expect, it } from 'vitest';
import { restore, type SimulatedCluster } from '../index.ts';
import { health } from '../observe/health.ts';
import { typist } from './typist.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';

function withFlags(...flags: string[]) {
  const bench = typist();
  const added = flags.map((flag) => `\\n    - ${flag}`).join('');
  bench.run(`docker exec kind-control-plane sed -i 's/- kube-apiserver$/&${added}/' ${MANIFEST}`);
  bench.cluster.advance(180_000);
  return bench;
}

/** 4 MB of ConfigMaps with their last applied configuration, which take 80 ms to list. */
const BIG = Array.from({ length: 20 }, (_, i) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `big-${i}` },
    data: { a: 'x'.repeat(100_000) },
  }),
).join('\n---\n');

/** A pod that lists them without a pause, with so many workers. */
const agent = (workers: number, accept = 'application/json'): string => `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: agent}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]
---
apiVersion: v1
kind: Pod
metadata: {name: agent}
spec:
  containers:
  - name: main
    image: nicolaka/netshoot
    command:
    - sh
    - -c
    - |
      token=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
      hey -z 30s -c ${workers} -A '${accept}' -H "Authorization: Bearer $token" https://10.96.0.1/api/v1/configmaps
      sleep infinity
`;

const seatsIn = (cluster: SimulatedCluster) => health(cluster.kernel).find(({ id }) => id === 'seats')?.fact;

function secondsOf(cluster: SimulatedCluster, work: () => unknown): number {
  const start = cluster.now;
  work();
  return (cluster.now - start) / 1000;
}

describe('without priority and fairness', () => {
  it('rejects what exceeds --max-requests-inflight, and kubectl tries again', () => {
    const { cluster, run } = withFlags('--enable-priority-and-fairness=false', '--max-requests-inflight=2');
    run('kubectl proxy >/dev/null &');
    cluster.advance(3_000);
    run(`sh -c 'for i in $(seq 30); do curl -si localhost:8001/api/v1/pods & done; wait' > answers`);
    expect(Number(run(`grep -c '^HTTP/1.1 429' answers`).split('\n').at(-1))).toBeGreaterThan(20);
    expect(run('grep -i -m1 retry-after answers')).toContain('Retry-After: 1');
    expect(run('grep -m1 please answers')).toBe('Too many requests, please try again later.');
    expect(seatsIn(cluster)).toMatchObject({ level: 'read-only', client: 'kubernetes-admin', isRejecting: true });
    const seconds = secondsOf(cluster, () =>
      run(`sh -c 'for i in $(seq 6); do kubectl get ns default -o name & done; wait' > names`),
    );
    expect(run('grep -c namespace/default names').split('\n').at(-1)).toBe('6');
    expect(seconds).toBeGreaterThan(2);
  });
});

describe('with priority and fairness', () => {
  it('takes time for a large list, and none for a small one', () => {
    const { cluster, run } = typist();
    cluster.apply(BIG);
    const timeOf = (kind: string) => secondsOf(cluster, () => run(`kubectl get ${kind} -o name`));
    timeOf('services');
    expect(timeOf('configmaps') - timeOf('services')).toBeCloseTo(0.07, 1);
  });

  it('makes a flood wait in its own level, while the cluster and its admin go on', () => {
    const { cluster, run } = typist();
    cluster.apply(`${BIG}\n---\n${agent(300)}`);
    cluster.advance(25_000);
    expect(seatsIn(cluster)).toMatchObject({ level: 'workload-low', client: 'system:serviceaccount:default:default' });
    expect(run('kubectl create deployment web --image=nginx:1.27')).toContain('created');
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, copy]) one.advance(3_000);
    expect(copy.digest()).toBe(cluster.digest());
    expect(cluster.list('Pod', 'default')).toHaveLength(2);
    run('kubectl delete pod agent --force');
    cluster.advance(120_000);
    expect(seatsIn(cluster)).toBeUndefined();
  });

  it('has the default configuration, and obeys a FlowSchema', () => {
    const { cluster, run } = typist();
    expect(run('kubectl get flowschema service-accounts')).toMatch(/workload-low +9000 +ByUser/);
    cluster.apply(`
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: jail}
spec: {type: Limited, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: jail}
spec:
  priorityLevelConfiguration: {name: jail}
  rules:
  - subjects: [{kind: ServiceAccount, serviceAccount: {namespace: default, name: default}}]
    resourceRules: [{verbs: [list], apiGroups: [""], resources: [configmaps], clusterScope: true}]
---
${agent(3)}`);
    cluster.advance(60_000);
    expect(run('kubectl logs agent')).toMatch(/\[200\].*\n.*\[429\]/);
  });

  it('lets requests keep their seats while a webhook is silent, until its timeout', () => {
    const { cluster, run } = typist();
    run('kubectl run policy --image=openpolicyagent/opa:1.0.0 --port=443 --expose; kubectl proxy >/dev/null &');
    cluster.advance(30_000);
    cluster.apply(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: policy.example.com
  clientConfig: {service: {namespace: default, name: policy}}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
  failurePolicy: Ignore
  timeoutSeconds: 20
  sideEffects: None
  admissionReviewVersions: [v1]
`);
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    const post = `-m POST -T application/json -d '{"metadata":{"generateName":"c-"}}'`;
    run(`hey -n 60 -c 60 -t 60 ${post} http://localhost:8001/api/v1/namespaces/default/configmaps > report &`);
    cluster.advance(5_000);
    expect(health(cluster.kernel).map(({ fact }) => fact)).toEqual(
      expect.arrayContaining([
        { say: 'webhook-slow', webhook: 'policy.default.svc', waiting: 49 },
        expect.objectContaining({ say: 'seats-taken', level: 'global-default', waiting: 11 }),
      ]),
    );
    cluster.advance(20_000);
    expect(run('cat report')).toMatch(/\[201\]\t49 responses\n +\[429\]\t11 responses/);
  });

  it('is killed when the lists that it holds exceed its memory limit', { tags: 'long' }, () => {
    const { cluster, run } = typist();
    run(`docker exec kind-control-plane sed -i 's/^    resources:$/&\\n      limits: {memory: 500Mi}/' ${MANIFEST}`);
    cluster.advance(180_000);
    cluster.apply(`${BIG}\n---\n${agent(40, 'application/json;as=Table;v=v1;g=meta.k8s.io')}`);
    cluster.advance(8_000);
    expect(run('docker exec kind-control-plane crictl ps -a --name kube-apiserver')).toContain('Exited');
  });
});
