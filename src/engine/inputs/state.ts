import type { ClusterOptions } from '../../model/cluster.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MachineLayout } from '../setup/machines.ts';
import type { FaultState } from './faults/fault-scheduler.ts';
import type { UsersState } from './users/state.ts';

/** The state that is kept outside the kernel: options, faults and users. Snapshots store it under `more`. */
export interface InputState extends FaultState {
  readonly options: ClusterOptions;
  nextCommand: number;
  /** How often kind or minikube has removed a cluster that had somebody's work in it. */
  workRemoved?: number;
  /** Absent until there are the first users. */
  users?: UsersState;
}

/** What a cluster is made of. */
export type KernelAndInputs = [kernel: Kernel, layout: MachineLayout, inputs: InputState];
