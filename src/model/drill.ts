/** What a drill is asked, and what it finds. Workloads and Services are named by their keys. */

import type { Act } from './act.ts';
import type { ObjectRef } from './api/object.ts';
import type { Entrance } from './app-map.ts';
import type { ChartValues } from './chart-values.ts';
import type { Exposure } from './exposure.ts';
import type { NodeSize } from './node-sizes.ts';
import type { Requests } from './resource-requests.ts';
import type { Run, RunInput } from './run.ts';

export const FAILURE_KINDS = ['node', 'drain', 'rollout', 'zone', 'api-server'] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

/** A failure is played until the app has recovered, or for so long. */
export const LONGEST_SECONDS = 420;
/** Users send requests for so long before the failure. */
export const LEAD_SECONDS = 2;
export const USUAL_RATE = 20;
/** A change has helped if it saves at least this share of the lost requests, or of the downtime. */
export const LEAST_GAIN = 0.2;
/** Within one zone, a disk can follow its pod to any node. */
export const IN_CLOUD = { profile: 'cloud', zones: ['zone-a'] } as const;
export const SMALL_NODES = { nodes: 3, cpus: 2, gibs: 4 };

export interface DrillFailure {
  readonly kind: FailureKind;
  /** The name of a node or a zone, or the key of a workload. */
  readonly target: string;
}

/** The assumptions that the reader has changed. */
export interface DrillSettings {
  /** Of all entrances together. */
  readonly perSecond?: number;
  /** The Services to which users send their requests. */
  readonly entrances?: readonly string[];
  /** Whether a request needs a call, by `callId`. */
  readonly calls?: Readonly<Record<string, boolean>>;
  /** Calls that the configuration does not show. */
  readonly addedCalls?: readonly Pick<DrillCall, 'from' | 'to'>[];
  /** How long the images that the model does not know take until they listen. */
  readonly startMs?: number;
  /** These are made before the drill. */
  readonly changes?: readonly Change[];
}

export interface DrillEntrance {
  readonly service: string;
  readonly port?: number;
  readonly how: Entrance['how'];
  readonly isUsed: boolean;
}

export interface DrillCall {
  readonly from: string;
  readonly to: string;
  /** The setting from which it is inferred. */
  readonly source: string;
  /** Only a shared list of addresses, or the order of a Compose file, suggests it. */
  readonly isDoubtful?: true;
  /** Why requests do without it. With `failing`, it has failed before any failure was played. */
  readonly off?:
    | 'reader'
    | 'telemetry'
    | 'side'
    | 'queue'
    | 'coordination'
    | 'members'
    | 'start'
    | 'missing'
    | 'failing';
}

/** A workload with fewer ready pods than it should have. */
export interface Unready {
  readonly workload: string;
  readonly ready: number;
  readonly wanted: number;
  /** The status of one of its pods, as kubectl prints it. */
  readonly status?: string;
  /** What the scheduler, the kubelet or its controller says. */
  readonly message?: string;
  /** Why the scheduler finds no node. */
  readonly unschedulable?: 'room' | 'volume' | 'rules';
}

export interface Fit {
  readonly nodes: number;
  /** What the app's pods request, and what the nodes have left beside all other pods. */
  readonly requested: Requests;
  readonly available: Requests;
  /** The sum of the memory limits that its pods have, in bytes. */
  readonly memoryLimit: number;
  /** What custom resources request for pods that were not played. The sizes below allow for it. */
  readonly operated: Requests;
  /** The workloads with a container that requests no CPU or no memory. */
  readonly withoutRequests: readonly string[];
  /** What each of them lacks. With `part`, other containers of its pod do have requests. */
  readonly lacking: Readonly<Record<string, 'cpu' | 'memory' | 'both' | 'part'>>;
  /** The pod that takes the greatest share of a small node. */
  readonly largest?: Requests & { readonly workload: string };
  /** Of the smallest node. */
  readonly nodeSize?: NodeSize;
  /** The smallest usual size at which as many nodes have room for all pods, in whatever order they come. */
  readonly enough?: NodeSize;
  /** The same with one node fewer. */
  readonly enoughWithoutOne?: NodeSize;
  /** The size to offer if the app does not fit. An import offers the same. */
  readonly suggested?: NodeSize;
  /** What one of `SMALL_NODES` has for pods beside its DaemonSets, and what all of them have left after every request. */
  readonly small: { readonly room: Requests; readonly left: Requests };
  readonly heaps: readonly Heap[];
  /** The requests and these heaps together do not fit on `SMALL_NODES`. */
  readonly areHeapsTooLarge: boolean;
  /** Whether the requests fit on `SMALL_NODES`. With `spare` they also do without one, and with `maybe` the order of the pods decides. */
  readonly onSmallNodes: 'spare' | 'yes' | 'maybe' | 'no';
}

/** The initial heap of a Java program, where that is more than its container requests. */
export interface Heap {
  readonly workload: string;
  /** Such as `-Xms2g`. */
  readonly flag: string;
  /** What each of its pods takes beyond its request. */
  readonly extraBytes: number;
}

/** Where a workload keeps what it writes. */
export interface Storage {
  readonly workload: string;
  /**
   * A `localVolume` ties its pod to a node. `scratch` is an emptyDir of something that is not known to store data, and a
   * `cache` is meant to forget. Scratch space has a `path` only if it is named like data.
   */
  readonly place: DataLoss['place'] | 'volume' | 'localVolume' | 'scratch' | 'cache' | 'configured';
  readonly path?: string;
  /** With `configured`: the variable that tells it to store data locally, although it has no lasting volume. */
  readonly setting?: string;
  /** With `container`: the flag that keeps its data in memory, whatever volumes it has. */
  readonly memoryFlag?: string;
}

/** A ReadWriteOnce claim or a hostPath that several pods use, and nothing keeps them on one node. */
export interface SharedVolume {
  readonly kind: 'claim' | 'hostPath';
  readonly name: string;
  readonly workloads: readonly string[];
}

/** What a workload is to its app. */
export interface Standing {
  /** Users call it. */
  readonly isEntrance: boolean;
  /** It runs a database or a queue. */
  readonly isDatabase: boolean;
  /** That database is Redis or the like, which is often only a cache. */
  readonly isInMemory: boolean;
  /** By its name, its image or its volumes, it keeps only what can be fetched again. */
  readonly isCache: boolean;
  /** A dashboard, a scanner or the like, without which the app works. */
  readonly isSideTool: boolean;
  /** It works off jobs. It is part of the app, but requests do not wait for it. */
  readonly isWorker: boolean;
  /** The workloads whose configuration names it. */
  readonly callers: readonly string[];
  readonly replicas: number;
  /** The settings which suggest that it must not run twice, such as `strategy: Recreate`. */
  readonly singletonSigns: readonly string[];
  /** The message with which its chart refuses a second replica, or the line that fixes their number. */
  readonly chartLimit?: string;
  readonly chartValues: ChartValues;
  /** Its members may need a majority. `sign` is the image or the setting which shows that they do. */
  readonly quorum?: { readonly sign?: string };
  /** An autoscaler may give it more than one pod. */
  readonly isAutoscaled: boolean;
  readonly electsLeader: boolean;
  /** One of its Services has `sessionAffinity: ClientIP`. */
  readonly isSticky: boolean;
  /** The setting because of which `kubectl rollout restart` would not replace all of its pods. */
  readonly rolloutHold?: string;
  /** By its name or image, each pod has state of its own, or a second one would repeat the work of the first. */
  readonly nature?: 'stateful' | 'singleton';
  /** The longest `initialDelaySeconds` that a new pod waits before it can be ready. */
  readonly probeDelay: number;
  /** An import has put it in the place of a chart that the repository does not contain. */
  readonly isStandIn: boolean;
  /** The resources that the API server refuses to write while it is down, because it serves their admission webhook. */
  readonly admits: readonly string[];
  /** Those that are then written without its webhook, whose failurePolicy is Ignore. */
  readonly bypassed: readonly string[];
}

/** A database or a queue that a workload is set up to call, and that the app does not deploy. */
export interface AbsentServer {
  readonly name: string;
  readonly from: string;
  /** Its address has no host, names a Service that does not exist, or lies outside the cluster. */
  readonly why: 'unset' | 'missing' | 'outside';
}

/** The app before any failure. */
export interface Survey {
  readonly workloads: readonly string[];
  readonly standings: Readonly<Record<string, Standing>>;
  readonly unready: readonly Unready[];
  readonly fit: Fit;
  readonly perSecond: number;
  readonly entrances: readonly DrillEntrance[];
  readonly calls: readonly DrillCall[];
  readonly absent: readonly AbsentServer[];
  /** The workloads that no request reaches. */
  readonly unreached: readonly string[];
  /** Those of them that have a Service, and are probably called although no call to them is known. */
  readonly uncalled: readonly string[];
  /** The images that the model does not know, and how long they take to listen. */
  readonly images: readonly string[];
  readonly startMs: number;
  readonly activeFaults: number;
  /** The workloads that are not ready, or whose pods `kubectl rollout restart` would not all replace. */
  readonly notRolledOut: readonly string[];
  /** Those that have a Service and no readiness probe. */
  readonly unprobed: readonly string[];
  /** The Deployments whose rollout starts a second pod on a ReadWriteOnce volume. */
  readonly sharingVolumes: readonly string[];
  readonly storage: readonly Storage[];
  readonly shared: readonly SharedVolume[];
  /** Whether a claim has another class than the default one. Such a class would not get a cloud's disks. */
  readonly hasOtherClasses: boolean;
  /** Custom resources, as `Kind name`, that seem to stand for pods which no operator creates here. */
  readonly operated: readonly string[];
  readonly zones: number;
  /** Why no failure can be played. */
  readonly obstacle?: 'no-workloads' | 'unknown-entrance' | 'failing';
  /** The entrances whose requests fail already. They are not used. */
  readonly failing: readonly string[];
  /** The entrances whose NetworkPolicies drop the drill's requests. Each run adds a policy that admits them. */
  readonly denied: readonly string[];
  readonly failures: readonly DrillFailure[];
}

export interface Cause {
  readonly workload: string;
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
    /** An old pod is still within its grace period. */
    | 'slow-stop'
    /** The run has ended while a new pod was still within its usual time to start. */
    | 'slow-start'
    /** They were passing through that node. This is about no workload. */
    | 'on-the-way'
    /** The rollout left it without a ready pod. */
    | 'recreate'
    | 'no-surge'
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
    | 'not-replaced'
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
  /** How much of the app depends on it; 0 for a side tool. */
  readonly weight: number;
}

/** At some moment, no more than half of a StatefulSet's members were up. */
export interface Minority {
  readonly workload: string;
  readonly left: number;
  readonly replicas: number;
  /** Its members are known to need a majority. */
  readonly isVoting: boolean;
}

/** A pod was replaced by one that does not have its data. */
export interface DataLoss {
  readonly workload: string;
  /** A `hostPathVolume` is a PersistentVolume with a hostPath and no node affinity. */
  readonly place: 'hostPath' | 'hostPathVolume' | 'emptyDir' | 'container';
  readonly path?: string;
  /** The node on which the data has stayed, and the node of the new pod. */
  readonly from?: string;
  readonly to?: string;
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

export type RemedyKind =
  | 'replicas'
  | 'spread'
  | 'readiness'
  | 'pre-stop'
  | 'budget'
  | 'loosen'
  | 'toleration'
  | 'surge';

/** A change to one object, as a strategic merge patch or as a new object. */
export interface Change {
  readonly kind: RemedyKind;
  readonly workload: string;
  readonly ref: ObjectRef & { readonly apiVersion: string };
  readonly spec: object;
  readonly isNew?: true;
}

/** Changes, and the same failures before and after them. Without `after`, the app was not healthy with them. */
export interface Remedy {
  readonly kind: FailureKind;
  readonly changes: readonly Change[];
  readonly before: readonly DrillRow[];
  readonly after?: readonly DrillRow[];
  readonly helps: boolean;
}

export interface DrillReport {
  readonly survey: Survey;
  readonly exposure: Exposure;
  readonly rows: readonly DrillRow[];
  readonly remedies: readonly Remedy[];
}

/** Only `survey` changes the engine's cluster. The others work on copies of it. */
export interface DrillCalls {
  survey(settings: DrillSettings): Survey;
  exposure(nothing: null): Exposure;
  play(what: { readonly survey: Survey; readonly failure: DrillFailure }): DrillRow;
  /** The known changes that might help these rows. */
  propose(what: { readonly survey: Survey; readonly rows: readonly DrillRow[] }): Change[];
  /** Plays a failure after the changes. Null if the app is less healthy with them. */
  retry(what: {
    readonly survey: Survey;
    readonly failure: DrillFailure;
    readonly changes: readonly Change[];
  }): DrillRow | null;
}

export type DrillCallOf = {
  [Name in keyof DrillCalls]: { readonly call: Name; readonly with: Parameters<DrillCalls[Name]>[0] };
}[keyof DrillCalls];

export const manifestOf = ({ ref: { apiVersion, kind, name, namespace }, spec }: Change): object => ({
  apiVersion,
  kind,
  metadata: { name, namespace },
  spec,
});

export function commandOf(change: Change): string {
  const { kind, name, namespace } = change.ref;
  return change.isNew
    ? `echo '${JSON.stringify(manifestOf(change))}' | kubectl apply -f -`
    : `kubectl patch ${kind.toLowerCase()}/${name} -n ${namespace} -p '${JSON.stringify({ spec: change.spec })}'`;
}

export function actOf(change: Change): Act {
  if (change.isNew) return { act: 'apply', text: JSON.stringify(manifestOf(change)) };
  const { kind, name, namespace } = change.ref;
  const patch = { spec: change.spec };
  return { act: 'patch', ref: { kind, name, namespace }, type: 'strategic', patch, line: commandOf(change) };
}

/** The seconds for which the app's own workloads were down, each by its weight. */
export const downtimeOf = ({ down }: DrillRow): number =>
  down.reduce((sum, { seconds, weight }) => sum + seconds * weight, 0);

/** The workloads for which no node has room, before any failure. */
export const crowdedOut = ({ unready }: Survey): string[] =>
  unready.flatMap(({ workload, unschedulable }) => (unschedulable === 'room' ? workload : []));

export const losesQuorum = ({ minorities }: DrillRow): boolean => minorities.some(({ isVoting }) => isVoting);

export const isHarmful = (row: DrillRow): boolean =>
  row.lost > 0 || row.unfinished !== undefined || row.dataLost.length > 0 || downtimeOf(row) > 0 || losesQuorum(row);

/** It costs nothing, and there is nothing else to say about it. */
export const isQuiet = (row: DrillRow): boolean => !isHarmful(row) && row.down.length === 0;

export const lostIn = (rows: readonly DrillRow[]): number => rows.reduce((sum, { lost }) => sum + lost, 0);

/** From the first to the last second in which a request was lost: how many seconds, and which share of their requests. */
export function outageOf({ seconds, lost }: Losses): { readonly seconds: number; readonly share: number } {
  const isBad = ([, lost]: readonly number[]): boolean => (lost ?? 0) > 0;
  const span = lost === 0 ? [] : seconds.slice(seconds.findIndex(isBad), seconds.findLastIndex(isBad) + 1);
  return { seconds: span.length, share: lost / (span.reduce((sum, [sent]) => sum + sent, 0) || 1) };
}

/** What is known decides, and the count of requests, which rests on assumptions, only breaks ties. */
const COSTS: readonly ((row: DrillRow) => number | boolean)[] = [
  ({ dataLost }) => dataLost.length > 0,
  ({ down, isLasting }) => isLasting || down.some((one) => one.isLasting && one.weight > 0),
  losesQuorum,
  ({ unfinished }) => unfinished === 'blocked',
  downtimeOf,
  ({ lost }) => lost,
  isHarmful,
  ({ down }) => down.length,
];

/** Equal rows keep their order. */
export const costliestFirst = (rows: readonly DrillRow[]): DrillRow[] =>
  rows.toSorted((a, b) => COSTS.map((costOf) => +costOf(b) - +costOf(a)).find(Boolean) ?? 0);

/** The run of a row, which ends just before its failure. `base` is the run up to the end of the survey. */
export function runOfRow(base: Run, { script }: DrillRow, name: string): Run {
  const { format, version, options, choices } = base;
  return { format, version, options, choices, name, until: script.until, inputs: [...base.inputs, ...script.inputs] };
}
