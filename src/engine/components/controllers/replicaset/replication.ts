import type { ReplicaSet, ReplicationController } from '../../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../../model/api/object.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { defineTable } from '../../../kernel/table.ts';
import type { Controller } from '../controller.ts';
import { replicaSetController } from './index.ts';
import { createState, type ReplicaSetState } from './state.ts';

const newConverted = defineTable<ReplicaSet>('replication/converted', { controller: (set) => controllerOf(set)?.uid });

/** The ReplicaSet controller once more, over ReplicationControllers in disguise. Source: pkg/controller/replication/conversion.go */
export const replicationController: Controller<ReplicaSetState> = {
  ...replicaSetController,
  name: 'replicationcontroller-controller',
  awaitsWrites: undefined,
  serviceAccount: 'replication-controller',
  eventSource: 'replication-controller',
  // Pods first: when it wakes, a new owner counts those that it finds, and must not hear of them afterwards.
  watches: ['pods', 'replicationcontrollers'],
  wakesOn: ({ informer }) => informer !== 'pods',
  create: () => ({ ...createState('ReplicationController'), converted: newConverted() }),
  observe(state, delta, context) {
    if (delta.informer === 'pods') return replicaSetController.observe(state, delta, context);
    const object = convert(delta.object);
    if (delta.type === 'delete') state.converted?.delete(objectKey(object));
    else state.converted?.set(objectKey(object), object);
    replicaSetController.observe(state, { ...delta, object, old: delta.old && convert(delta.old) }, context);
  },
};

function convert(object: KubernetesObject): ReplicaSet {
  const { spec } = object as ReplicationController;
  return { ...object, spec: { ...spec, selector: { matchLabels: spec.selector } } } as ReplicaSet;
}
