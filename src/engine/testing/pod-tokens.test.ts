import { expect, it } from 'vitest';
import type { Pod } from '../../model/api/generated/types.ts';
import { createCluster } from '../index.ts';

it('each pod of a service account has a token that names that pod', () => {
  const cluster = createCluster({ seed: 1 });
  const pods = (cluster.list('Pod') as Pod[]).filter(({ spec }) => spec?.serviceAccountName === 'kube-proxy');
  const named = pods.map(({ metadata, spec }) => {
    const token = cluster.nodeFile('/var/run/secrets/kubernetes.io/serviceaccount/token', {
      node: spec?.nodeName ?? '',
      container: { podUid: metadata.uid ?? '', name: 'kube-proxy' },
    });
    return JSON.parse(Buffer.from(token?.split('.')[1] ?? '', 'base64url').toString())['kubernetes.io'].pod.name;
  });
  expect(pods.length).toBeGreaterThan(1);
  expect(named).toEqual(pods.map(({ metadata }) => metadata.name));
});
