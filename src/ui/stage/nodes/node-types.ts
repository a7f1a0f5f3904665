import type { NodeTypes } from '@xyflow/react';
import type { FlowNodeType } from '../graph.ts';
import { ApiServerNode, LoadBalancerNode } from './bars.tsx';
import { CloudNode } from './CloudNode.tsx';
import { ClientNode } from './clients.tsx';
import { FleetNode } from './Fleet.tsx';
import { MachineNode } from './Machine.tsx';
import { NoteNode } from './Note.tsx';
import { PartNode } from './parts.tsx';
import { MemberNode, QuorumNode } from './quorum.tsx';
import { ServiceNode, SystemServicesNode } from './services.tsx';
import { UsersNode } from './users.tsx';

/** How each kind of flow node is drawn; one constant, so that React Flow never mounts them anew. */
export const nodeTypes = {
  client: ClientNode,
  part: PartNode,
  quorum: QuorumNode,
  member: MemberNode,
  apiserver: ApiServerNode,
  loadBalancer: LoadBalancerNode,
  machine: MachineNode,
  fleet: FleetNode,
  service: ServiceNode,
  systemServices: SystemServicesNode,
  cloud: CloudNode,
  note: NoteNode,
  users: UsersNode,
} satisfies NodeTypes & Record<FlowNodeType, unknown>;
