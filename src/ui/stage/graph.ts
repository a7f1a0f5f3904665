import type { Node as ReactFlowNode } from '@xyflow/react';
import { CLOUD } from '../session/cloud.ts';
import type { Rect } from './geometry.ts';
import type { Layout } from './layout/types.ts';

export type FlowNodeType =
  | 'client'
  | 'part'
  | 'quorum'
  | 'member'
  | 'apiserver'
  | 'loadBalancer'
  | 'machine'
  | 'fleet'
  | 'service'
  | 'systemServices'
  | 'cloud'
  | 'note'
  | 'users';

/** A card of the diagram. Its data carries a key, never a copy. */
export type FlowNode = ReactFlowNode<{ readonly key: string }, FlowNodeType>;

/** Words in places that are empty. */
const NOTES = ['workers', 'no-service', 'more-nodes', 'more-services'];
const PARTS = ['etcd', 'scheduler', 'controller-manager', 'cloud'];

/** The cards of a layout as flow nodes; pods and agents are drawn inside their machine's card. */
export function flowNodes({
  cards,
  members,
  apiservers,
  loadBalancer,
  machines,
  fleet,
  services,
}: Layout): readonly FlowNode[] {
  const isSeveral = cards.quorum !== undefined;
  return [
    ...(cards.kubectl === undefined ? [] : [flowNode('kubectl', 'client', cards.kubectl)]),
    ...PARTS.flatMap((id) => (cards[id] === undefined ? [] : [flowNode(id, 'part', cards[id])])),
    ...(loadBalancer === undefined ? [] : [flowNode(loadBalancer.id, 'loadBalancer', loadBalancer.rect)]),
    ...machines.map(({ name, rect }) => flowNode(`node/${name}`, 'machine', rect, name)),
    // On the cards of their machines.
    ...(isSeveral ? [flowNode('quorum', 'quorum', cards.quorum!)] : []),
    ...(isSeveral ? members.map(({ id, rect }) => flowNode(id, 'member', rect)) : []),
    ...apiservers.map(({ id, rect }) => flowNode(id, 'apiserver', rect)),
    ...(fleet === undefined ? [] : [flowNode('fleet', 'fleet', fleet)]),
    ...(cards['system-services'] === undefined
      ? []
      : [flowNode('system-services', 'systemServices', cards['system-services'])]),
    ...services.map(({ id, rect }) => flowNode(id, 'service', rect)),
    ...(cards[CLOUD] === undefined ? [] : [flowNode(CLOUD, 'cloud', cards[CLOUD])]),
    ...NOTES.flatMap((id) => (cards[id] === undefined ? [] : [flowNode(id, 'note', cards[id])])),
    ...(cards.users === undefined ? [] : [flowNode('users', 'users', cards.users)]),
  ];
}

function flowNode(id: string, type: FlowNodeType, { x, y, width, height }: Rect, key = id): FlowNode {
  return {
    id,
    type,
    position: { x, y },
    width,
    height,
    measured: { width, height },
    data: { key },
    draggable: false,
    connectable: false,
    selectable: false,
    focusable: false,
    // React Flow takes a node that it need not select for decoration.
    style: { pointerEvents: 'all' },
  };
}
