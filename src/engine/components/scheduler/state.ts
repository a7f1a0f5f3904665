import type { KubernetesObject } from '../../../model/api/object.ts';
import { newClient } from '../../api/client/client.ts';
import { type ElectionState, newElection } from '../../api/client/leader-election.ts';
import type { Credentials } from '../../api/client/messages.ts';
import type { ClientState, InformerSpec } from '../../api/client/state.ts';
import { defineTable } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';
import type { SchedulerConfiguration } from '../../scheduling/config.ts';
import { newCore, type SchedulerCore } from './core.ts';

/** How the kubelet's static pod starts the process. */
export interface SchedulerConfig {
  readonly server: Address;
  /** Holder of the Lease. */
  readonly identity: string;
  readonly config?: SchedulerConfiguration;
  readonly credentials?: Credentials;
}

export interface SchedulerState {
  readonly client: ClientState;
  readonly election: ElectionState;
  readonly core: SchedulerCore;
}

export const newObjects = defineTable<KubernetesObject>('scheduler/objects');

/** The pods that take up room or want some: finished ones are not even listed. */
const informers = {
  nodes: { path: '/api/v1/nodes', table: newObjects },
  pods: {
    path: '/api/v1/pods',
    query: { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' },
    table: newObjects,
  },
  namespaces: { path: '/api/v1/namespaces', table: newObjects },
  services: { path: '/api/v1/services', table: newObjects },
  replicasets: { path: '/apis/apps/v1/replicasets', table: newObjects },
} satisfies Record<string, InformerSpec>;

const USER = 'system:kube-scheduler';

export function createScheduler(
  { server, identity, config, credentials }: SchedulerConfig,
  _disk: unknown,
  host: string,
  version?: string,
): SchedulerState {
  const core = newCore(config ?? {}, host, version);
  return {
    client: newClient(server, USER, 'kube-scheduler', informers, credentials),
    // Events of the election are in the name of the first profile. Source: cmd/kube-scheduler/app/options/options.go
    election: newElection('kube-scheduler', identity, core.profiles[0]?.schedulerName),
    core,
  };
}
