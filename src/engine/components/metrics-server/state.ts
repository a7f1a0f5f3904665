import type { KubernetesObject } from '../../../model/api/object.ts';
import { type ClientState, newClient } from '../../api/client/index.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';
import type { NodeUsage } from '../../os/cri/usage.ts';

export interface MetricsServerConfig {
  readonly server: Address;
  /** `--metric-resolution` */
  readonly resolutionMs: number;
  /** `--kubelet-insecure-tls`. Kubelets set up by kubeadm sign their own certificates: without it none is believed. */
  readonly trustsKubelets: boolean;
}

export interface MetricsServerState {
  readonly config: MetricsServerConfig;
  readonly client: ClientState;
  /** The last answer of each node, and the round in which it came. */
  readonly nodes: Table<NodeUsage & { readonly round: number }>;
  round: number;
}

const newObjects = defineTable<KubernetesObject>('metrics-server/objects', {
  namespace: ({ metadata }) => metadata.namespace,
});
const newNodes = defineTable<NodeUsage & { readonly round: number }>('metrics-server/nodes');

export function createMetricsServer(config: MetricsServerConfig): MetricsServerState {
  const client = newClient(config.server, 'system:serviceaccount:kube-system:metrics-server', 'metrics-server', {
    nodes: { path: '/api/v1/nodes', table: newObjects },
    pods: { path: '/api/v1/pods', query: { fieldSelector: 'status.phase=Running' }, table: newObjects },
  });
  return { config, client, nodes: newNodes(), round: 0 };
}
