import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import type { MachineView } from '../../../model/cluster.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/state/selection.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import type { Session } from '../../session/session.ts';
import { selectedNode } from '../../session/view.ts';
import { LONG_RUNNING, type Workload } from './workloads.ts';

/** A selection, as each of the things that it is. A Node is also a machine. */
export interface Subject {
  readonly session: Session;
  readonly mirror: Mirror;
  readonly selection: Selection;
  readonly object?: KubernetesObject;
  readonly workload?: Workload;
  readonly service?: Service;
  readonly pod?: Pod;
  /** The workload that a pod or a ReplicaSet belongs to. */
  readonly owner?: Workload;
  readonly machine?: MachineView;
  /** A component's address. */
  readonly address?: string;
  readonly isUsers: boolean;
}

export function subjectOf(session: Session, selection: Selection): Subject {
  const { mirror } = session;
  const object = selection.type === 'object' ? mirror.object(selection.key) : undefined;
  const pod = object?.kind === 'Pod' ? (object as Pod) : undefined;
  // A Deployment would undo or ignore a change to its ReplicaSet, so that offers the Deployment's own.
  const owner = object && (pod || object.kind === 'ReplicaSet') ? workloadOf(object, mirror) : undefined;
  const machine = selection.type === 'machine' ? selection.name : selectedNode(selection);
  return {
    session,
    mirror,
    selection,
    object,
    workload: owner ? undefined : asWorkload(object),
    service: object?.kind === 'Service' ? (object as Service) : undefined,
    pod,
    owner,
    machine: machine === undefined ? undefined : mirror.machine(machine),
    address: selection.type === 'component' ? selection.address : undefined,
    isUsers: selection.type === 'ghost' && selection.component === 'users',
  };
}

export const asWorkload = (object: KubernetesObject | undefined): Workload | undefined =>
  object && LONG_RUNNING.includes(object.kind) ? (object as Workload) : undefined;

/** A pod is at most two steps from its workload. */
export function workloadOf(pod: KubernetesObject, mirror: Mirror): Workload | undefined {
  const makerOf = (object: KubernetesObject | undefined): Workload | undefined => {
    const maker = object && controllerOf(object);
    return maker && asWorkload(mirror.object(keyOf(maker.kind, pod.metadata.namespace, maker.name)));
  };
  const maker = makerOf(pod);
  return makerOf(maker) ?? maker;
}
