import { expect, test } from 'vitest';
import type { Secret } from '../../../../model/api/generated/types.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { live, said } from '../../../testing/storage.ts';
import { clusterWith, namesOf } from '../../../testing/workloads.ts';

const tokenFor = (name: string): object => ({
  apiVersion: 'v1',
  kind: 'Secret',
  type: 'kubernetes.io/service-account-token',
  metadata: { name, annotations: { 'kubernetes.io/service-account.name': name } },
});

test('a Secret gets a token that signs its account in, and does not outlive the account', () => {
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot' } };
  const cluster = live(clusterWith(), [account, tokenFor('robot'), tokenFor('nobody')], 1);
  expect(namesOf(cluster, 'Secret')).toEqual(['robot']);
  const token = decodeBase64((cluster.get('Secret', 'default', 'robot') as Secret).data?.token ?? '');
  cluster.run(`kubectl config set-credentials robot --token ${token}`);
  expect(said(cluster, 'kubectl auth whoami --user robot')).toContain('system:serviceaccount:default:robot');
  cluster.run('kubectl delete sa robot; sleep 1');
  expect(namesOf(cluster, 'Secret')).toEqual([]);
});
