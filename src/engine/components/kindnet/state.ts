import type { KubernetesObject } from '../../../model/api/object.ts';
import { type ClientState, newClient } from '../../api/client/index.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';
import type { NodeRoute } from '../../os/network/routes.ts';

export interface KindnetConfig {
  readonly server: Address;
  readonly nodeName: string;
  /** Watches its own node only, and sets no routes: there are too many nodes, or a cloud has them. */
  readonly ownNodeOnly?: boolean;
  /** The service account of another network add-on that it stands in for. */
  readonly user?: string;
  /** That add-on hands out addresses itself, so that a node needs no podCIDR. */
  readonly hasOwnRanges?: boolean;
}

/** kindnetd: tells the container runtime which addresses this node's pods get, and the kernel the ways to other nodes' pods. */
export interface KindnetState {
  readonly client: ClientState;
  readonly nodeName: string;
  readonly ownNodeOnly: boolean;
  readonly hasOwnRanges?: boolean;
  podCIDR: string;
  /** What is known of other nodes, by their pods' addresses as `10.244.1.`. */
  readonly routes: Table<NodeRoute>;
  /** Routes that the kernel is yet to be told. */
  fresh: NodeRoute[];
  /** When its loop over all nodes began; null: not yet, or never. */
  loopsSince: number | null;
}

const newNodes = defineTable<KubernetesObject>('kindnet/nodes');
const newRoutes = defineTable<NodeRoute>('kindnet/routes');

export function createKindnet(config: KindnetConfig): KindnetState {
  const { server, nodeName, ownNodeOnly = false, user, hasOwnRanges } = config;
  const own = ownNodeOnly && { query: { fieldSelector: `metadata.name=${nodeName}` } };
  const client = newClient(server, user ?? 'system:serviceaccount:kube-system:kindnet', 'kindnetd', {
    nodes: { path: '/api/v1/nodes', ...own, table: newNodes },
  });
  return {
    client,
    nodeName,
    ownNodeOnly,
    ...(hasOwnRanges && { hasOwnRanges }),
    podCIDR: '',
    routes: newRoutes(),
    fresh: [],
    loopsSince: null,
  };
}
