/** The API servers list themselves in the EndpointSlice and the Endpoints of Service `kubernetes`. */
import type { EndpointSlice, Endpoints } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { SKIP_MIRROR } from '../../api/endpoints.ts';
import { kinds } from '../../api/kinds/index.ts';
import { deepEqual } from '../../api/share.ts';
import type { Effect, Env } from '../../kernel/types.ts';
import type { Operation } from '../etcd/messages.ts';
import { complete, SECURE_PORT } from './bootstrap.ts';
import { writeUnasked } from './etcd-requests.ts';
import { asStored, unchanged } from './server.ts';
import type { ApiServerState } from './state.ts';

export const SLICE_KEY = `${kinds.endpointslices.storage}default/kubernetes`;
const ENDPOINTS_KEY = `${kinds.endpoints.storage}default/kubernetes`;
const OWN_NAME = { name: 'kubernetes', namespace: 'default' };
const PORT = { name: 'https', port: SECURE_PORT, protocol: 'TCP' } as const;

/**
 * Lists this server's address beside those that are there, or the given ones and no others.
 * Source: pkg/controlplane/reconcilers/endpointsadapter.go
 */
export function keepEndpoints(state: ApiServerState, env: Env, servers?: readonly string[]): Effect[] {
  const own = state.config.internalIP;
  if (own === undefined) return [];
  const slice = state.objects.get(SLICE_KEY) as EndpointSlice | undefined;
  const endpoints = state.objects.get(ENDPOINTS_KEY) as Endpoints | undefined;
  const listed = slice?.endpoints.map(({ addresses }) => addresses[0] as string) ?? [];
  const wanted = servers ?? (listed.includes(own) ? listed : [...listed, own]);
  const subsets = [{ addresses: wanted.map((ip) => ({ ip })), ports: [PORT] }];
  const operations: Operation[] = [];
  if (slice === undefined || !deepEqual(wanted, listed))
    operations.push({ op: 'put', key: SLICE_KEY, value: sliceWith(wanted, slice, env) });
  if (slice === undefined || !deepEqual(subsets, endpoints?.subsets))
    operations.push({ op: 'put', key: ENDPOINTS_KEY, value: endpointsWith(subsets, endpoints, env) });
  return operations.length > 0 ? writeUnasked(state, { compare: [unchanged(SLICE_KEY, slice)], operations }) : [];
}

function sliceWith(servers: readonly string[], live: EndpointSlice | undefined, env: Env): KubernetesObject {
  const endpoints = servers.map((address) => ({ addresses: [address], conditions: { ready: true } }));
  if (live !== undefined) {
    const metadata = { ...live.metadata, generation: (live.metadata.generation ?? 0) + 1 };
    return asStored({ ...live, endpoints, metadata } as EndpointSlice);
  }
  const metadata = { ...OWN_NAME, generation: 1, labels: { 'kubernetes.io/service-name': 'kubernetes' } };
  const head = { apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice', metadata };
  return complete({ ...head, addressType: 'IPv4', endpoints, ports: [PORT] }, env);
}

function endpointsWith(subsets: Endpoints['subsets'], live: Endpoints | undefined, env: Env): KubernetesObject {
  if (live !== undefined) return asStored({ ...live, subsets } as Endpoints);
  const metadata = { ...OWN_NAME, labels: { [SKIP_MIRROR]: 'true' } };
  return complete({ apiVersion: 'v1', kind: 'Endpoints', metadata, subsets }, env);
}
