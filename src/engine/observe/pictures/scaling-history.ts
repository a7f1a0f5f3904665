import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { ScalingHistory } from '../../../model/pictures/resources.ts';
import type { Memory } from '../../components/controllers/autoscaler/behavior.ts';
import type { ControllerManagerState } from '../../components/controllers/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Table } from '../../kernel/table.ts';
import { nodeUse } from './container-use.ts';
import type { Inspected } from './inspected.ts';

const statesOf = <State>(kernel: Kernel, component: string): State[] =>
  [...kernel.machines.values()].flatMap(({ name, ran }) =>
    ran.has(component) ? (kernel.state<State>(`${component}@${name}`) ?? []) : [],
  );

export function scalingHistory(cluster: Inspected, { scaler }: QuestionOf<'scalingHistory'>): ScalingHistory {
  const { kernel } = cluster;
  const leader = statesOf<ControllerManagerState>(kernel, 'controller-manager').find(({ manager }) => manager.running);
  const own = leader?.manager.controllers['horizontal-pod-autoscaler-controller']?.own;
  const memory = (own as { readonly memories: Table<Memory> } | undefined)?.memories.get(scaler);
  const { last = null, recommendations = [] } = memory ?? {};
  const inUse = Object.fromEntries(
    [...kernel.machines.keys()].flatMap((node) => Object.entries(nodeUse(cluster, { node }).pods)),
  );
  if (last === null || last.desired <= last.recommended || last.stabilized <= last.recommended) return { last, inUse };
  const holding = recommendations.findLast(([, replicas]) => replicas >= last.desired);
  return { last, inUse, holdsUntil: holding && holding[0] + last.windowSeconds * 1000 };
}
