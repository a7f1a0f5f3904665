import type { OperatorProblem, OperatorWrite } from '../../../../model/views/operator.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import type { ControllerManagerState, ControllerState } from '../state.ts';
import type { OperatorConfig } from './messages.ts';
import type { Printed } from './sandbox/job.ts';

/** The name of its one controller and of its work queue. */
export const CONTROLLER = 'operator';

export interface OperatorProcess extends ControllerManagerState {
  readonly config: OperatorConfig;
}

export const controllerIn = ({ manager }: OperatorProcess): ControllerState & { readonly own: Operator } =>
  manager.controllers[CONTROLLER] as ControllerState & { readonly own: Operator };

/** The state of the controller. Nothing in it comes from inside the sandbox but results and log lines. */
export interface Operator {
  name: string;
  code: string;
  /** What the code declares. Absent while it does not load. */
  program?: Program | undefined;
  /** Absent until discovery has found every kind of `program`. */
  kinds?: Kinds | undefined;
  /** Discovery has already missed a kind of this `program`. */
  hasMissedKind?: boolean;
  /** The informers have to be made to match `kinds`. */
  hasNewKinds: boolean;
  /** What concerns no single parent, by `code`, `kinds` or the name of an informer. */
  readonly problems: Record<string, OperatorProblem>;
  readonly parents: Table<Memory>;
  /** Code that has run for long keeps the process busy until then. */
  busyUntil: number;
  /** Lines for its log, which leave with the effects of this step. */
  lines: string[];
  forDisplay: readonly Printed[];
}

export interface Program {
  readonly parent: string;
  readonly children: readonly string[];
  /** Absent for all namespaces. */
  readonly namespace?: string | undefined;
  readonly finalizes: boolean;
}

export interface Kinds {
  readonly parent: Watched;
  readonly children: readonly Watched[];
}

export interface Watched {
  readonly group: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly plural: string;
  readonly namespaced: boolean;
  readonly hasStatus: boolean;
}

/** What the controller remembers of one parent, so that it does not repeat a write. A new process does without. */
export interface Memory {
  readonly uid: string;
  /** The keys of the children that the code last asked for. */
  readonly wanted?: readonly string[] | undefined;
  /** By the key of a child, or `status`. */
  readonly written: Readonly<Record<string, Written>>;
  readonly streak?: Streak | undefined;
  readonly problem?: OperatorProblem | undefined;
  readonly forDisplay?: OperatorWrite | undefined;
}

export interface Written {
  /** Hashes of what was asked for, and of what the server made of it. */
  readonly asked: number;
  readonly stored: number;
  readonly version: number;
  readonly at: number;
}

/** Reconciles that have each changed something, one soon after the other, for the same spec. */
export interface Streak {
  readonly spec: number;
  readonly rounds: number;
  /** Those of them that did again what an earlier one had done. */
  readonly repeats: number;
  readonly done: readonly string[];
  readonly lastAt: number;
  readonly waitsUntil?: number | undefined;
}

const newParents = defineTable<Memory>('operator/parents', { problem: ({ problem }) => problem && 'yes' });

export const newOperator = (): Operator => ({
  name: '',
  code: '',
  hasNewKinds: false,
  problems: {},
  parents: newParents(),
  busyUntil: 0,
  lines: [],
  forDisplay: [],
});

/** The names of its informers. */
export const PARENTS = 'parents';
export const CODE = 'code';
export const informerOf = ({ kind }: Watched): string => `children/${kind}`;
