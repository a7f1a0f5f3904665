import { skipsHeartbeat } from '../../api/shortcuts/heartbeats.ts';
import type { Effect, Env } from '../../kernel/types.ts';
import type { EtcdReply, LeaseGrantResponse, RangeResponse } from '../etcd/messages.ts';
import { askEtcd } from './etcd-requests.ts';
import { keepEndpoints } from './own-endpoints.ts';
import type { ApiServerState } from './state.ts';

const PREFIX = '/registry/masterleases/';
const TTL_SECONDS = 15;

/**
 * One of several API servers says that it is alive: a key of its own, with a lease of 15 s, renewed every 10 s. Then it
 * reads whose keys are there, and those are the endpoints of Service `kubernetes`.
 * Source: pkg/controlplane/reconcilers/lease.go
 */
export function renewMasterLease(state: ApiServerState, env: Env): Effect[] {
  if (skipsHeartbeat(env, PREFIX + state.config.internalIP, state.healthy && !isRenewing(state))) return [];
  return askEtcd(state, { wait: 'masterLease' }, { type: 'leaseGrant', ttlSeconds: TTL_SECONDS }, true);
}

const isRenewing = ({ waiting }: ApiServerState): boolean =>
  [...waiting.values()].some(({ wait }) => wait === 'masterLease' || wait === 'masterKey' || wait === 'masters');

export function takeMasterReply(
  state: ApiServerState,
  env: Env,
  wait: 'masterLease' | 'masterKey' | 'masters',
  reply: EtcdReply,
): Effect[] {
  switch (wait) {
    case 'masterLease': {
      const { lease } = reply as LeaseGrantResponse;
      // Not an object of the API: nobody lists these keys.
      const value = { apiVersion: 'v1', metadata: {} };
      const put = { op: 'put', key: PREFIX + state.config.internalIP, value, lease };
      return askEtcd(state, { wait: 'masterKey' }, { type: 'txn', compare: [], success: [put], failure: [] }, true);
    }
    case 'masterKey':
      return askEtcd(state, { wait: 'masters' }, { type: 'range', key: PREFIX, prefix: true }, true);
    case 'masters': {
      const servers = (reply as RangeResponse).kvs.map(({ key }) => key.slice(PREFIX.length));
      return keepEndpoints(state, env, servers);
    }
  }
}
