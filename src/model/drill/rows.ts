/** What one played failure has cost and why, and how such costs compare. */

import type { FindingFact } from '../../words/facts.ts';
import type { DataLoss } from '../apps/storage.ts';
import type { Act } from '../protocol/act.ts';
import type { Run, RunInput } from '../runs/run.ts';
import type { DrillFailure, Unready } from './survey.ts';

/** A failure is played until the app has recovered, or for so long. */
export const LONGEST_SECONDS = 420;
/** Users send requests for so long before the failure. */
export const LEAD_SECONDS = 2;

/** A new pod has no node, lacks its volumes, runs an init container, crashes, or does not pass its probes. */
export type Holdup = 'node' | 'mount' | 'init' | 'crash' | 'probe';

export interface Cause {
  readonly workload: string;
  /** Its new pod has become ready in the end, but was held up for so long. */
  readonly heldUp?: { readonly by: Holdup; readonly seconds: number };
  /** The setting of the budget that refuses an eviction, such as `minAvailable: 1`. */
  readonly rule?: string;
  /** That budget would allow an eviction if all of its pods were ready. */
  readonly isSpent?: boolean;
  /** The name of another budget that selects the same pod. */
  readonly secondBudget?: string;
  /** What keeps a new pod from being created or scheduled. */
  readonly field?:
    | 'podAntiAffinity'
    | 'podAffinity'
    | 'nodeAffinity'
    | 'nodeSelector'
    | 'hostPort'
    | 'topologySpreadConstraints'
    | 'tolerations'
    | 'failurePolicy';
  /** The status of a new pod that does not become ready, and the last warning about it. */
  readonly report?: string;
  /** What the diagnosis says at the end of the run, where the drill has seen only a symptom. */
  readonly diagnosis?: readonly FindingFact[];
  /** How long its pods stay on a dead node, unless that is the default. */
  readonly tolerationSeconds?: number;
  readonly why: /** All of its pods were on the nodes that failed. */
    | 'all-pods-hit'
    /** Requests went to a dead node until Kubernetes noticed. */
    | 'unnoticed'
    /** They went on failing after that. */
    | 'lingers'
    /** Its Service has `publishNotReadyAddresses`. */
    | 'published'
    /** A Service selects only one of its several pods. */
    | 'single-pod'
    /** A Service has selected its old pods by a label that the new ones lack. */
    | 'unselected'
    /** An old pod is still within its grace period. */
    | 'slow-stop'
    /** The run has ended while a new pod was still within its usual time to start. */
    | 'slow-start'
    /** They were passing through that node. This is about no workload. */
    | 'on-the-way'
    /** The rollout left it without a ready pod. */
    | 'recreate'
    | 'no-surge'
    /** The rollout ran the new pod beside the old one, although it must run once. */
    | 'doubled'
    /** Its only ready pods had not begun to listen. */
    | 'no-probe'
    /** It had no ready pod for another reason, such as preemption. */
    | 'no-pod'
    /** A pod got requests after it had stopped, or before it listened. */
    | 'stops-early'
    | 'starts-late'
    /** A PodDisruptionBudget refuses the eviction. */
    | 'budget'
    /** A new pod does not become ready. */
    | 'stuck'
    /** `externalTrafficPolicy` or `internalTrafficPolicy` is Local. */
    | 'local-policy'
    | 'overload'
    | 'other';
  readonly replicas: number;
  /** What becomes of the pods that were hit, or of a new one that is stuck. */
  readonly fate?:
    | 'evicted'
    | 'restarted'
    /** The control plane has failed with the node. */
    | 'unnoticed'
    | 'not-replaced'
    /** Only an operator would replace it. */
    | 'operator'
    | 'unready'
    | 'attach'
    /** Another running pod holds its ReadWriteOnce claim. */
    | 'shared'
    | NonNullable<Unready['unschedulable']>;
  /** The name of the budget or the Service, the setting that is to blame, or the engine's word for another cause. */
  readonly detail?: string;
}

/** A workload has had no pod that was ready and listening on a running node. */
export interface Downtime {
  readonly workload: string;
  /** At least 1. */
  readonly seconds: number;
  /** So many seconds after the failure, it began. */
  readonly after: number;
  /** It still had none at the end. */
  readonly isLasting: boolean;
}

/** At some moment, no more than half of a StatefulSet's members were up. */
export interface Minority {
  readonly workload: string;
  readonly left: number;
  readonly replicas: number;
  /** Its members are known to need a majority. */
  readonly isVoting: boolean;
}

/** The requests of a run. */
export interface Losses {
  readonly lost: number;
  /** The requests that were sent and lost in each second. The failure comes after `LEAD_SECONDS`. */
  readonly seconds: readonly (readonly [sent: number, lost: number])[];
  /** Requests were still being lost at the end. */
  readonly isLasting: boolean;
}

/** One failure, played. */
export interface DrillRow extends Losses {
  /** The failure hits only workloads that get no requests. */
  readonly isUncounted?: boolean;
  readonly failure: DrillFailure;
  readonly dataLost: readonly DataLoss[];
  /** The costliest first. */
  readonly down: readonly Downtime[];
  readonly minorities: readonly Minority[];
  /** The requests to each entrance. The one that has lost most comes first. */
  readonly entrances: readonly (Losses & { readonly service: string })[];
  /** The drain or the rollout has not finished, or has left pods that cannot start. */
  readonly unfinished?: 'blocked' | 'stuck';
  readonly causes: readonly Cause[];
  /** What was done between the survey and the failure. With `acts` at `until`, the run is the one that was measured. */
  readonly script: {
    readonly inputs: readonly RunInput[];
    readonly until: Run['until'];
    readonly acts: readonly Act[];
  };
}

/** The seconds for which workloads were down, added up. */
export const downtimeOf = ({ down }: DrillRow): number => down.reduce((sum, { seconds }) => sum + seconds, 0);

export const losesQuorum = ({ minorities }: DrillRow): boolean => minorities.some(({ isVoting }) => isVoting);

export const isDoubled = ({ causes }: DrillRow): boolean => causes.some(({ why }) => why === 'doubled');

export const isHarmful = (row: DrillRow): boolean =>
  row.lost > 0 || row.unfinished !== undefined || row.dataLost.length > 0 || downtimeOf(row) > 0 || losesQuorum(row);

/** It costs nothing, and there is nothing else to say about it. */
export const isQuiet = (row: DrillRow): boolean => !isHarmful(row) && !isDoubled(row);

export const lostIn = (rows: readonly DrillRow[]): number => rows.reduce((sum, { lost }) => sum + lost, 0);

/** From the first to the last second in which a request was lost: how many seconds, and which share of their requests. */
export function outageOf({ seconds, lost }: Losses): { readonly seconds: number; readonly share: number } {
  const isBad = ([, lost]: readonly number[]): boolean => (lost ?? 0) > 0;
  const span = lost === 0 ? [] : seconds.slice(seconds.findIndex(isBad), seconds.findLastIndex(isBad) + 1);
  return { seconds: span.length, share: lost / (span.reduce((sum, [sent]) => sum + sent, 0) || 1) };
}

/** The harm to users decides. */
const COSTS: readonly ((row: DrillRow) => number | boolean)[] = [
  ({ dataLost }) => dataLost.length > 0,
  ({ lost }) => lost,
  losesQuorum,
  ({ unfinished }) => unfinished !== undefined,
  downtimeOf,
  isDoubled,
];

/** Equal rows keep their order. */
export const costliestFirst = (rows: readonly DrillRow[]): DrillRow[] =>
  rows.toSorted((a, b) => COSTS.map((costOf) => +costOf(b) - +costOf(a)).find(Boolean) ?? 0);

/** The run of a row, which ends just before its failure. `base` is the run up to the end of the survey. */
export function runOfRow(base: Run, { script }: DrillRow, name: string): Run {
  const { format, version, options, choices } = base;
  return { format, version, options, choices, name, until: script.until, inputs: [...base.inputs, ...script.inputs] };
}
