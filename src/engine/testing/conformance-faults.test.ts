import { expect, test } from 'vitest';
import type { Pod, Status } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { said } from './storage.ts';
import { clusterWith, namesOf, podsIn, servers } from './workloads.ts';

/** Faults that Kubernetes' own conformance tests found. */

const MAPS = '/api/v1/namespaces/default/configmaps';
const map = (name: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const pod = (container: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'c', image: 'nginx:1.27', ...container }], volumes: [{ name: 'v', emptyDir: {} }] },
});

test('a circle of owners is collected', () => {
  const names = ['a', 'b', 'c'];
  const cluster = clusterWith(...names.map(map));
  for (const [i, name] of names.entries()) {
    const { metadata } = cluster.get('ConfigMap', 'default', names.at(i - 1) as string) as KubernetesObject;
    const owner = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      name: metadata.name,
      uid: metadata.uid,
      blockOwnerDeletion: true,
    };
    cluster.apply([{ ...map(name), metadata: { name, ownerReferences: [owner] } }]);
  }
  cluster.run('kubectl delete configmap a --cascade=foreground --wait=false; sleep 10');
  expect(namesOf(cluster, 'ConfigMap')).toEqual(['kube-root-ca.crt']);
});

test('a revision above 2^53 keeps its digits', () => {
  const revision = 'deployment.kubernetes.io/revision';
  const workload = (kind: string, image: string, annotations: object): object => ({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: 'web', labels: { app: 'web' }, annotations },
    spec: { selector: { matchLabels: { app: 'web' } }, template: servers('web', image) },
  });
  const cluster = clusterWith(
    workload('ReplicaSet', 'nginx:1.27', { [revision]: '3546343826724305832' }),
    workload('Deployment', 'nginx:1.28', {}),
  );
  cluster.advance(30_000);
  expect(cluster.get('Deployment', 'default', 'web')?.metadata.annotations?.[revision]).toBe('3546343826724305833');
});

test('a deadline that is set later ends the pod', () => {
  const cluster = clusterWith(pod());
  cluster.run(`sleep 20; kubectl patch pod a -p '{"spec":{"activeDeadlineSeconds":30}}'; sleep 5`);
  expect(podsIn(cluster)[0]?.status?.phase).toBe('Running');
  cluster.advance(15_000);
  expect(podsIn(cluster)[0]?.status).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' });
});

test.each([
  ['', 'missing value for DIR'],
  ['/tmp', 'error SubPath `/tmp` must not be an absolute path'],
  ['..', "unable to provision SubPath `..`: must not contain '..'"],
  ['logs', undefined],
])('a subPathExpr that expands to "%s": %s', (value, message) => {
  const volumeMounts = [
    { name: 'v', mountPath: '/all' },
    { name: 'v', mountPath: '/part', subPathExpr: '$(DIR)' },
  ];
  const cluster = clusterWith(pod({ env: [{ name: 'DIR', value }], volumeMounts }));
  cluster.advance(20_000);
  expect((podsIn(cluster)[0] as Pod).status?.containerStatuses?.[0]?.state?.waiting?.message).toBe(message);
  if (!message) expect(said(cluster, 'kubectl exec a -- sh -c "echo x > /part/f; cat /all/logs/f"')).toBe('x');
});

test('a termination message is what was written, and ca.crt is that of the cluster', () => {
  const script =
    'cmp /var/run/secrets/kubernetes.io/serviceaccount/ca.crt /part/ca.crt && /bin/echo -n DONE > /dev/termination-log';
  const container = {
    name: 'c',
    image: 'busybox:1.36',
    command: ['sh', '-c', script],
    volumeMounts: [{ name: 'v', mountPath: '/part' }],
  };
  const volumes = [{ name: 'v', configMap: { name: 'kube-root-ca.crt' } }];
  const cluster = clusterWith({ ...pod(), spec: { restartPolicy: 'Never', containers: [container], volumes } });
  cluster.advance(20_000);
  expect(podsIn(cluster)[0]?.status?.containerStatuses?.[0]?.state?.terminated?.message).toBe('DONE');
});

test('a continue token expires with compaction, and the new one goes on where it stood', () => {
  const cluster = clusterWith(map('a'), map('b'));
  type Page = { metadata: { continue: string }; items: KubernetesObject[]; code?: number };
  const page = (token = ''): Page =>
    cluster.request({ method: 'GET', path: MAPS, query: { limit: '1', continue: token } }).body as Page;
  const { metadata } = page();
  cluster.advance(600_000);
  const expired = page(metadata.continue);
  expect(expired.code).toBe(410);
  expect(page(expired.metadata.continue).items[0]?.metadata.name).toBe('b');
});

test('a review has no table', () => {
  const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
  const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
  expect(clusterWith().request({ method: 'POST', path, headers, body: { spec: {} } }).status).toBe(406);
});

test('strict validation reports a key that occurs twice in an applied configuration', () => {
  const { body } = clusterWith().request({
    method: 'PATCH',
    path: `${MAPS}/a?fieldManager=m&fieldValidation=Strict`,
    headers: { 'content-type': 'application/apply-patch+yaml' },
    body: 'apiVersion: v1\nkind: ConfigMap\ndata:\n  foo: a\n  foo: b\n',
  });
  expect((body as Status).message).toContain('line 5: key "foo" already set in map');
});
