import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { ScalingHistory } from '../../../model/pictures/resources.ts';
import type { Requests } from '../../../model/resource-requests.ts';
import type { Memory } from '../../components/controllers/autoscaler/behavior.ts';
import type { ControllerManagerState } from '../../components/controllers/state.ts';
import type { MetricsServerState } from '../../components/metrics-server/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Table } from '../../kernel/table.ts';
import type { Inspected } from './inspected.ts';

const statesOf = <State>(kernel: Kernel, component: string): State[] =>
  [...kernel.machines.values()].flatMap(({ name, ran }) =>
    ran.has(component) ? (kernel.state<State>(`${component}@${name}`) ?? []) : [],
  );

export function scalingHistory({ kernel }: Inspected, { scaler }: QuestionOf<'scalingHistory'>): ScalingHistory {
  const leader = statesOf<ControllerManagerState>(kernel, 'controller-manager').find(({ manager }) => manager.running);
  const own = leader?.manager.controllers['horizontal-pod-autoscaler-controller']?.own;
  const memory = (own as { readonly memories: Table<Memory> } | undefined)?.memories.get(scaler);
  const { last = null, recommendations = [], forDisplay: steps = [] } = memory ?? {};
  const measured: Record<string, Requests> = {};
  for (const node of statesOf<MetricsServerState>(kernel, 'metrics-server')[0]?.nodes.values() ?? [])
    for (const { podUid, windowMs, millis, bytes } of node.containers) {
      const { cpuMillis = 0, memoryBytes = 0 } = measured[podUid] ?? {};
      if (windowMs > 0) measured[podUid] = { cpuMillis: cpuMillis + millis, memoryBytes: memoryBytes + bytes };
    }
  if (last === null || last.desired <= last.recommended || last.stabilized <= last.recommended)
    return { last, steps, measured };
  const holding = recommendations.findLast(([, replicas]) => replicas >= last.desired);
  return { last, steps, measured, holdsUntil: holding && holding[0] + last.windowSeconds * 1000 };
}
