/** What the map shows besides nodes and pods. Layers, a lesson's `show` and the first visit all come down to these. */

import type { MapLayer } from '../../model/map-layers.ts';
import { MAP_DETAILS, showsPart } from '../../model/shown-parts.ts';
import type { Focus } from '../kit/focus.ts';
import { isFar, roomAround } from '../kit/staging.ts';

export const AGENTS = ['kube-proxy', 'kubelet', 'containerd', 'cni'] as const;

export const COMPONENT_PARTS = [
  'kubectl',
  'apiserver',
  'etcd',
  'controller-manager',
  'scheduler',
  'cloud',
  ...AGENTS,
] as const;

export type Part =
  | (typeof COMPONENT_PARTS)[number]
  /** A dashed cloud controller manager, in a cluster that has none. */
  | 'absent'
  /** The nodes of the control plane, as columns. */
  | 'control-planes'
  | 'users'
  /** The users are customers in front of a shop, where there is room for it. */
  | 'street'
  /** Node ports, load balancers, Ingresses and Gateways. */
  | 'entrances'
  /** Every Service, with its name. Without it, only the users' pipe is drawn. */
  | 'services'
  | 'calls'
  /** Each node's rule for each Service, with a dot for each pod that it leads to. */
  | 'rule-dots'
  /** Addresses, and one node's rule spelled out. */
  | 'rules'
  /** Each pod's address, without any rule. */
  | 'addresses'
  /** Each pod's image tag, also while no rollout is under way. */
  | 'versions'
  /** The version of each kubelet and of the API server, also while they are all the same. */
  | 'node-versions'
  /** Without `causes`: cordons, taints, restarts, failing calls, the walls of policies, and the status of each chip. */
  | 'status'
  /** The name and the status of each row. */
  | 'workloads'
  /** Autoscalers, policies and the like. With `all-objects` none of them is folded away. */
  | 'objects'
  | 'all-objects'
  | 'storage'
  | 'capacity'
  /** The folded row of the system's pods. */
  | 'system'
  /** Faults, and why requests fail and pods wait. A challenge leaves these for the reader to find. */
  | 'causes'
  /** The numbered steps of a story that has ended, without the reader asking for them. */
  | 'chain'
  /** The cluster is being created, so what does not work yet is drawn as starting, and not as broken. */
  | 'starting'
  /** A − and a + at each workload that the reader may scale. */
  | 'steppers'
  /** Pods have the names that kubectl prints. */
  | 'full-names'
  /** A click on a pod deletes it. */
  | 'deleting';

export type Parts = ReadonlySet<Part>;

const OF_LAYERS: Readonly<Record<MapLayer, readonly Part[]>> = {
  traffic: ['users', 'entrances', 'services', 'calls', 'rule-dots'],
  components: [...COMPONENT_PARTS, 'chain'],
  rules: ['services', 'rule-dots', 'rules'],
  capacity: ['capacity'],
  storage: ['storage'],
};

/** The map shows the reader's whole cluster, near or from afar, and not what a lesson or a figure has composed. */
export const isUncomposed = (focus: Focus): boolean =>
  roomAround(focus).isSteady === true || (isFar(focus) && focus.only === undefined);

/** Whether objects say how they are doing. */
export const showsStatus = (parts: Parts): boolean => parts.has('causes') || parts.has('status');

/** The parts of some layers. `only` is a lesson's `show`, which narrows the components and the users down. */
export function partsOfLayers(layers: readonly MapLayer[], only?: readonly string[]): Set<Part> {
  const parts = new Set<Part>(['workloads', 'objects', 'causes', ...layers.flatMap((layer) => OF_LAYERS[layer])]);
  for (const part of [...COMPONENT_PARTS, 'users'] as const) if (!showsPart(only, part)) parts.delete(part);
  // The users imply kube-proxy only together with its rules.
  if (only && !only.includes('kube-proxy') && !parts.has('rules')) parts.delete('kube-proxy');
  for (const detail of MAP_DETAILS) if (only?.includes(detail)) parts.add(detail);
  if (only?.includes('cloud')) parts.add('absent');
  if (showsPart(only, 'control-planes')) parts.add('control-planes');
  return parts;
}
