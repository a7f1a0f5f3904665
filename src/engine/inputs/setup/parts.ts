import type { ClusterOptions } from '../../../model/cluster.ts';
import { definitions } from '../../components/index.ts';
import { bootstrap } from '../../components/kubeadm/bootstrap.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { continueMoment, type Moment } from '../../kernel/moment.ts';
import { type PackedSnapshot, unpack } from '../../kernel/pack.ts';
import { restoreSnapshot } from '../../kernel/snapshot.ts';
import type { UsersState } from '../../traffic/users/state.ts';
import type { FaultState } from '../faults/fault-scheduler.ts';
import { type MachineLayout, planMachines } from './machines.ts';

/** What the layer above the kernel keeps. */
export interface InputState extends FaultState {
  readonly options: ClusterOptions;
  nextCommand: number;
  /** Absent until there are the first users. */
  users?: UsersState;
}

/** What a cluster is made of. */
export type ClusterParts = [kernel: Kernel, plan: MachineLayout, more: InputState];

/** Of a new one. */
export function newParts(options: ClusterOptions): ClusterParts {
  const plan = planMachines(options);
  const kernel = bootstrap(definitions, plan, options);
  return [kernel, plan, { options, nextCommand: 1, nextFault: 1, faults: [], planned: [], chaos: [] }];
}

/** Of one that continues a snapshot exactly as the original would. Throws an `EngineError` for one it cannot read. */
export const snapshotParts = (snapshot: PackedSnapshot): ClusterParts =>
  continued(restoreSnapshot(definitions, unpack(snapshot)));

/** Of one that goes on from a moment exactly as the one did of which it was taken. */
export const momentParts = (moment: Moment): ClusterParts => continued(continueMoment(definitions, moment));

function continued({ kernel, more }: { kernel: Kernel; more: unknown }): ClusterParts {
  const kept = more as InputState;
  return [kernel, planMachines(kept.options), kept];
}
