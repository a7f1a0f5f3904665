/** What every part of the views of a node and of a pod needs to know. */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { NodeDetails, PodDetails } from '../../../model/protocol/node-details.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { type Context, contextOf } from '../../kit/cards/context.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Questions } from '../../kit/questions.ts';

export interface NodeContext extends Context {
  readonly questions: Questions;
  readonly node: string;
  readonly isPowered: boolean;
  /** Absent without power, and until the engine has answered. */
  readonly details: NodeDetails | undefined;
  readonly open: OpenPod | undefined;
}

export interface OpenPod {
  readonly key: string;
  /** Absent when it has been deleted. */
  readonly pod: Pod | undefined;
  readonly details: PodDetails | undefined;
}

/** `node` is empty for a pod that has none. */
export function nodeContextOf(
  state: ClusterState,
  focus: Focus,
  questions: Questions,
  node: string,
  open?: OpenPod,
): NodeContext {
  const isPowered = state.machine(node)?.powered === true;
  const details = (isPowered && questions.ask({ ask: 'nodeDetails', node })) || undefined;
  return { ...contextOf(state, focus), questions, node, isPowered, details, open };
}
