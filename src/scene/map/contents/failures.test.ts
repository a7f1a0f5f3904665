import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { watchCluster } from '../../../headless/scene.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { causeOf } from './failures.ts';

it('blames the rules for an address that is no endpoint any more, and the pod for one that still is', () => {
  const { cluster, state } = watchCluster(createCluster({ seed: 1 }));
  cluster.advance(10_000);
  cluster.publish();
  const service = 'Service/kube-system/kube-dns';
  const to = (address: string) => ({ failure: { because: 'nobody-there', machine: 'kind-worker', address } });
  const through = (address: string) => ({ ...to(address), service, endpoint: `${address}:53` }) as PastRequest;
  expect(causeOf(state, to('10.244.9.9') as PastRequest)).toBe('address not in use');
  expect(causeOf(state, through('10.244.9.9'))).toBe('old rules');
  expect(causeOf(state, through(endpointsOf(state, service)[0]!.ip))).toBe('pod is gone');
});
