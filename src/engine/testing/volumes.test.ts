import { expect, test } from 'vitest';
import { createCluster, restore } from '../index.ts';
import { claim, claimOf, eventsOf, live, on, podOf, said, user, volume, volumesOf } from './storage.ts';

const base = createCluster({ workers: 2, addons: false });
const BY_HAND = { storageClassName: '' };

test('data in a provisioned volume outlives its pod and ties it to the node; it goes with the claim', () => {
  const cluster = live(base.fork(), [claim('data'), user('a', 'data', on('kind-worker2'))]);
  expect(eventsOf(cluster, 'data')).toMatch(/ExternalProvisioning[\s\S]*Provisioning:[\s\S]*ProvisioningSucceeded/);
  cluster.run("kubectl exec a -- sh -c 'echo kept > /data/x; echo lost > /scratch/x'; kubectl delete pod a");
  live(cluster, [
    user('b', 'data'),
    user('c', 'data', on('kind-worker')),
    user('spy', { hostPath: { path: '/var/local-path-provisioner' } }, on('kind-worker2')),
  ]);
  expect(said(cluster, 'kubectl exec b -- cat /data/x')).toBe('kept');
  expect(said(cluster, 'kubectl exec b -- ls /scratch')).toBe('');
  expect(eventsOf(cluster, 'c')).toContain("1 node(s) didn't match PersistentVolume's node affinity");
  expect(said(cluster, 'kubectl describe pv')).toContain('    Term 0:        kubernetes.io/hostname in [kind-worker2]');
  expect(said(cluster, 'kubectl delete pvc data --wait=false; sleep 5; kubectl get pvc')).toContain('Terminating');
  expect(said(cluster, 'kubectl exec spy -- ls /data')).toMatch(/^pvc-.*_default_data$/);
  cluster.run('kubectl delete pod b; sleep 10');
  expect(volumesOf(cluster)).toEqual([]);
  expect(said(cluster, 'kubectl exec spy -- ls /data')).toBe('');
  expect(cluster.list('Pod', 'local-path-storage')).toHaveLength(1);
});

test('a snapshot taken while the scheduler waits for a volume goes on alike', () => {
  const cluster = live(base.fork(), [claim('data'), user('a', 'data')], 2);
  expect(podOf(cluster, 'a').status?.nominatedNodeName).toMatch(/^kind-worker/);
  const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
  for (const one of [cluster, copy]) one.advance(20_000);
  expect(copy.digest()).toBe(cluster.digest());
  expect(podOf(copy, 'a').status?.phase).toBe('Running');
  expect(podOf(copy, 'a').status?.nominatedNodeName).toBeUndefined();
});

test('claims get the smallest volume that does, each its own, also when they came first', () => {
  const cluster = live(
    base.fork(),
    ['a', 'b', 'c'].map((name) => claim(name, BY_HAND)),
    1,
  );
  cluster.apply([volume('large', '9Gi'), volume('tiny', '1Mi'), volume('right', '2Gi')]);
  cluster.settle();
  expect(['a', 'b', 'c'].map((name) => claimOf(cluster, name).spec.volumeName)).toEqual(['right', 'large', undefined]);
  cluster.run(`kubectl delete pv right --wait=false; sleep 1`);
  expect(claimOf(cluster, 'a').status?.phase).toBe('Bound');
  cluster.run(`kubectl patch pv right -p '{"metadata":{"finalizers":null}}'; sleep 1`);
  expect(claimOf(cluster, 'a').status?.phase).toBe('Lost');
});

test('the scheduler chooses among local volumes', () => {
  const storageClassName = 'local';
  const terms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['kind-worker2'] }] }];
  const cluster = live(base.fork(), [
    {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'local' },
      provisioner: 'kubernetes.io/no-provisioner',
      volumeBindingMode: 'WaitForFirstConsumer',
    },
    volume('ssd', '1Gi', { storageClassName, nodeAffinity: { required: { nodeSelectorTerms: terms } } }),
    claim('one', { storageClassName }),
    claim('two', { storageClassName }),
    user('a', 'one'),
    user('b', 'two'),
  ]);
  expect(podOf(cluster, 'a').spec.nodeName).toBe('kind-worker2');
  expect(eventsOf(cluster, 'b')).toContain("2 node(s) didn't find available persistent volumes to bind");
});

test('ReadWriteOncePod is for one pod at a time, and a folder cannot be ReadWriteMany', () => {
  const cluster = live(base.fork(), [
    claim('solo', { accessModes: ['ReadWriteOncePod'] }),
    claim('many', { accessModes: ['ReadWriteMany'] }),
    user('a', 'solo'),
    user('b', 'solo'),
    user('c', 'many'),
  ]);
  expect(eventsOf(cluster, 'b')).toContain('ReadWriteOncePod access mode already in-use by another pod');
  expect(eventsOf(cluster, 'many')).toContain('NodePath only supports ReadWriteOnce');
  cluster.run('kubectl delete pod a; sleep 5');
  expect(podOf(cluster, 'b').status?.phase).toBe('Running');
});

test('an ephemeral volume comes and goes with its pod', () => {
  const { spec } = claim('') as { spec: object };
  const cluster = live(base.fork(), [user('a', { ephemeral: { volumeClaimTemplate: { spec } } })]);
  expect(claimOf(cluster, 'a-data').status?.phase).toBe('Bound');
  cluster.run('kubectl delete pod a; sleep 10');
  expect(volumesOf(cluster)).toEqual([]);
});

test('pods wait for a claim that is missing, and start when it comes', () => {
  const cluster = live(base.fork(), [user('a', 'data'), user('b', 'data', { nodeName: 'kind-worker' })], 3);
  expect(eventsOf(cluster, 'a')).toBe(
    'FailedScheduling: 0/3 nodes are available: persistentvolumeclaim "data" not found. not found',
  );
  expect(eventsOf(cluster, 'b')).toContain(
    'failed to fetch PVC from API server: persistentvolumeclaims "data" not found',
  );
  live(cluster, [volume('v', '1Gi'), claim('data', BY_HAND)]);
  expect(['a', 'b'].map((name) => podOf(cluster, name).status?.phase)).toEqual(['Running', 'Running']);
});

test('claims count in quotas, keep to limit ranges, and go with their namespace', () => {
  const cluster = base.fork();
  cluster.run(
    'kubectl create ns n; kubectl -n n create quota q --hard=standard.storageclass.storage.k8s.io/persistentvolumeclaims=1; sleep 1',
  );
  const range = {
    apiVersion: 'v1',
    kind: 'LimitRange',
    metadata: { name: 'r' },
    spec: { limits: [{ type: 'PersistentVolumeClaim', max: { storage: '2Gi' } }] },
  };
  const large = claim('large', { resources: { requests: { storage: '3Gi' } } });
  const answers = JSON.stringify(cluster.apply([range, large, claim('a'), claim('b')], { namespace: 'n' }));
  expect(answers).toContain('maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 3Gi');
  expect(answers).toContain('exceeded quota: q');
  expect(cluster.list('PersistentVolumeClaim')).toHaveLength(1);
  cluster.run('kubectl delete ns n');
  expect(cluster.list('PersistentVolumeClaim')).toEqual([]);
});

test.each([
  [{ volumeMode: 'Block' }, {}, 'volume data has volumeMode Block, but is specified in volumeMounts'],
  [
    {},
    { hostPath: { path: '/nowhere', type: 'Directory' } },
    'hostPath type check failed: /nowhere is not a directory',
  ],
])('a volume that is not what its pod takes it for is not mounted: %j %j', (mode, source, sentence) => {
  const objects = [
    volume('v', '1Gi', { ...mode, ...source }),
    claim('data', { ...mode, storageClassName: '' }),
    user('a', 'data'),
  ];
  expect(eventsOf(live(base.fork(), objects), 'a')).toContain(sentence);
});
