import { isReady } from '../../../../model/api/conditions.ts';
import type { Node } from '../../../../model/api/generated/types.ts';
import type { Instance } from '../../../../model/views/cloud.ts';
import { cloudCall, errorOf, SHUTDOWN } from '../../../api/client/cloud-api.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { hasTaint, patchTaints } from '../node-lifecycle/taints.ts';

interface LifecycleState {
  /** Nodes that are not ready: the cloud is asked about each, again and again. */
  readonly suspects: Table<true>;
}

type Tag = readonly [did: 'ask' | 'delete' | 'taint', node: string];

const newSuspects = defineTable<true>('cloud-node-lifecycle/suspects');
/** `--node-monitor-period`. */
const MONITOR_MS = 5_000;

/**
 * Deletes a node that is not ready when its machine is gone, and taints it when its machine is off. Keys and timers are
 * nodes. Source: staging/src/k8s.io/cloud-provider/controllers/nodelifecycle/node_lifecycle_controller.go
 */
export const cloudNodeLifecycleController: Controller<LifecycleState> = {
  name: 'cloud-node-lifecycle-controller',
  watches: ['nodes'],
  workers: 1,
  create: () => ({ suspects: newSuspects() }),
  observe({ suspects }, { object, type }, context) {
    const node = object as Node;
    const { name } = node.metadata;
    if (type !== 'delete' && (isReady(node) ? isShutDown(node) : !suspects.has(name))) context.enqueue(name);
  },
  sync(state, name, context) {
    const node = context.store<Node>('nodes').get(name);
    if (node !== undefined && isReady(node) && isShutDown(node))
      return { calls: [patchTaints(node, node.spec.taints?.filter(({ key }) => key !== SHUTDOWN) ?? [])] };
    if (!state.suspects.has(name)) ask(state, name, context);
    return DONE;
  },
  timer: ask,
  answered(_state, tag, answer, context) {
    const [did, name] = tag as Tag;
    const node = context.store<Node>('nodes').get(name);
    if (did === 'ask') context.setTimer(name, MONITOR_MS, { periodic: true });
    if (node === undefined || isReady(node)) return;
    if (did === 'ask') judge(node, answer, context);
    else if (did === 'delete' && !isSuccess(answer))
      context.event(node, 'Warning', 'DeletingNodeFailed', `Failed deleting node ${name}: ${errorOf(answer)}`);
  },
};

const isShutDown = (node: Node): boolean => hasTaint(node, SHUTDOWN, 'NoSchedule');

function ask({ suspects }: LifecycleState, name: string, context: ControllerContext): void {
  const node = context.store<Node>('nodes').get(name);
  if (node === undefined || isReady(node)) {
    suspects.delete(name);
    return;
  }
  suspects.set(name, true);
  context.call(cloudCall({ action: 'GetInstance', name }), ['ask', name]);
}

/** A cloud that fails says nothing about the machine: the node stays. */
function judge(node: Node, answer: Answer, context: ControllerContext): void {
  const { name } = node.metadata;
  const news = { periodic: false };
  if (answer.status === 404) {
    context.event(
      node,
      'Normal',
      'DeletingNode',
      `Deleting node ${name} because it does not exist in the cloud provider`,
    );
    context.call({ method: 'DELETE', path: `/api/v1/nodes/${name}` }, ['delete', name], news);
  } else if (isSuccess(answer) && (answer.body as Instance).state === 'stopped' && !isShutDown(node)) {
    const taints = [...(node.spec.taints ?? []), { key: SHUTDOWN, effect: 'NoSchedule' } as const];
    context.call(patchTaints(node, taints), ['taint', name], news);
  }
}
