/** What the API server has of each node. A fleet has a thousand, so a Node is read again only when it has changed. */

import { readyOf } from '../../../model/api/conditions.ts';
import type { Node } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';

export interface RegisteredNode {
  readonly key: string;
  readonly name: string;
  readonly isReady: boolean;
  readonly isCordoned: boolean;
  /** That of its kubelet, as in `kubectl get nodes`. */
  readonly version: string | undefined;
}

/** By their names. */
export type RegisteredNodes = ReadonlyMap<string, RegisteredNode>;

const known = new WeakMap<Node, RegisteredNode>();

export function registeredNodes(state: ClusterState): RegisteredNodes {
  const byName = new Map<string, RegisteredNode>();
  for (const key of state.keysOfKind('Node')) {
    const object = state.object<Node>(key);
    if (object === undefined) continue;
    const node = known.get(object) ?? read(key, object);
    byName.set(node.name, node);
  }
  return byName;
}

function read(key: string, object: Node): RegisteredNode {
  const node = {
    key,
    name: object.metadata.name,
    isReady: readyOf(object) === 'True',
    isCordoned: object.spec?.unschedulable === true,
    version: object.status?.nodeInfo?.kubeletVersion || undefined,
  };
  known.set(object, node);
  return node;
}
