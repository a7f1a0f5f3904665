/** What a drill knows about an app before any failure. Workloads and Services are named by their keys. */

import type { Requests } from '../api/quantity.ts';
import type { Entrance } from '../apps/app-map.ts';
import type { DeclaredRole } from '../apps/app-roles.ts';
import type { Doubt } from '../apps/doubts.ts';
import type { Unconfirmed } from '../apps/evidence.ts';
import type { MountedVolume, Storage } from '../apps/storage.ts';
import type { NodeSize } from '../machines/node-sizes.ts';

export const FAILURE_KINDS = ['node', 'drain', 'rollout', 'zone', 'api-server'] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

export const SMALL_NODES = { nodes: 3, cpus: 2, gibs: 4 };

export interface DrillFailure {
  readonly kind: FailureKind;
  /** The name of a node or a zone, or the key of a workload. */
  readonly target: string;
}

export interface DrillEntrance {
  readonly service: string;
  readonly port?: number;
  readonly how: Entrance['how'];
  /** The Service is not published, but its pods listen on the addresses of their nodes. */
  readonly isOnNode?: true;
  readonly isUsed: boolean;
}

export interface DrillCall {
  readonly from: string;
  readonly to: string;
  /** The setting from which it is inferred. */
  readonly source: string;
  /** Only shared settings, a bare word, the wait of an init container, or the order of a Compose file suggests it. */
  readonly isDoubtful?: true;
  /** Which of those it is. */
  readonly doubt?: Doubt;
  /** Neither its address nor a setting beside it has a port. */
  readonly lacksPort?: true;
  /** Its address has no port, and this setting, or this field of its Service, suggests that the caller uses another one. */
  readonly strayPort?: string;
  /** Why requests do without it. With `failing`, it has failed before any failure was played. */
  readonly off?: 'reader' | 'telemetry' | 'side' | 'members' | 'start' | 'missing' | 'failing';
  /** With `failing`: what its request ran into. */
  readonly failure?: string;
}

/** A workload with fewer ready pods than it should have. */
export interface Unready {
  readonly workload: string;
  readonly ready: number;
  readonly wanted: number;
  /** The status of one of its pods, as kubectl prints it. */
  readonly status?: string;
  /** What the scheduler, the kubelet, its controller or its crashed program says. */
  readonly message?: string;
  /** Its program has ended with that message. */
  readonly hasCrashed?: true;
  /** Why the scheduler finds no node. */
  readonly unschedulable?: 'room' | 'volume' | 'rules';
}

/** A workload that fails under the drill's requests alone. */
export interface Overloaded {
  readonly workload: string;
  /** In millicores, if that is what throttles it. */
  readonly cpuLimit?: number;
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
  /** What the app requests when every autoscaler is at its maximum, and whether the nodes surely have room for that. */
  readonly atMaximum?: { readonly requested: Requests; readonly fits: boolean };
  /** The workloads with a container that requests no CPU or no memory. */
  readonly withoutRequests: readonly string[];
  /** What each of them lacks. With `part`, other containers of its pod do have requests. */
  readonly lacking: Readonly<Record<string, 'cpu' | 'memory' | 'both' | 'part'>>;
  /** What one pod of each workload requests. */
  readonly perPod: Readonly<Record<string, Requests>>;
  /** The requests cannot fit on the other nodes if one is lost, however the pods are placed. */
  readonly needsEveryNode: boolean;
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

/** A ReadWriteOnce claim or a hostPath that several pods use, and nothing keeps them on one node. */
export interface SharedVolume {
  readonly kind: 'claim' | 'hostPath';
  readonly name: string;
  readonly workloads: readonly string[];
}

/** What a workload is to its app. */
export interface Standing {
  /** What its annotation says that it is. */
  readonly declaredRole?: DeclaredRole;
  /** A value of that annotation which is no role. */
  readonly unknownRole?: string;
  /** Users call it. */
  readonly isEntrance: boolean;
  /** By its image, it runs a database or a queue. */
  readonly isDatabase: boolean;
  /** It is declared to be a tool, without which the app works. */
  readonly isSideTool: boolean;
  /** It is declared to be a worker, for which requests do not wait. */
  readonly isWorker: boolean;
  /** The workloads whose configuration names it. */
  readonly callers: readonly string[];
  readonly replicas: number;
  /** The fields that speak against a second pod, such as `strategy: Recreate`. */
  readonly singletonSigns: readonly string[];
  /** The message with which its chart refuses a second replica, or the line that fixes their number. */
  readonly chartLimit?: string;
  readonly chartValues: ChartValues;
  /** An autoscaler may give it more than one pod. */
  readonly isAutoscaled: boolean;
  /** The declared role, or else what follows from its image. Absent if that is an open question. */
  readonly role?: DeclaredRole;
  /** It is stateless, or its manifests allow several pods and show no data. Only advice may depend on this. */
  readonly mayRunTwice: boolean;
  /** By its image, it works only while most of its members do. */
  readonly isVoting: boolean;
  readonly hasPreStop: boolean;
  /** It has a readiness probe or a startup probe. */
  readonly hasProbe: boolean;
  /** What the HTTP probes of its unknown images ask for. The model answers any path there. */
  readonly probedPaths: readonly string[];
  /** How one of its containers starts and stops is assumed. */
  readonly hasUnknownImage: boolean;
  /** The setting because of which `kubectl rollout restart` would not replace all of its pods. */
  readonly rolloutHold?: string;
  /** An import has put it in the place of a chart that the repository does not contain. */
  readonly isStandIn: boolean;
  /** It is a pod whose controller does not run here, such as an operator's. */
  readonly lacksController?: boolean;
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
  /** Those with `replicas: 0`, which are not among the `workloads`. */
  readonly idle: readonly string[];
  readonly standings: Readonly<Record<string, Standing>>;
  readonly unready: readonly Unready[];
  readonly fit: Fit;
  readonly perSecond: number;
  readonly entrances: readonly DrillEntrance[];
  readonly calls: readonly DrillCall[];
  /** A setting of a workload that gets requests names these Services, but perhaps not to call them. They are not played. */
  readonly possibleCalls: readonly DrillCall[];
  /** Source files have the addresses of these Services, but who calls them there is not known. */
  readonly addressesInCode: readonly Pick<DrillCall, 'to' | 'source'>[];
  readonly absent: readonly AbsentServer[];
  /** The workloads of each Service, and its ports. */
  readonly behind: Readonly<Record<string, readonly string[]>>;
  readonly ports: Readonly<Record<string, readonly number[]>>;
  /** The workloads that no request reaches. */
  readonly unreached: readonly string[];
  /** Those of them that have a Service, to which no known calls lead from an entrance, a worker or a tool. */
  readonly uncalled: readonly string[];
  /** The images that the model does not know, and how long they take to listen. */
  readonly images: readonly string[];
  readonly startMs: number;
  readonly isStartGiven: boolean;
  /** The published Services that can get no requests, because they have no TCP port or no running workload. */
  readonly unserved: readonly string[];
  readonly activeFaults: number;
  /** Those that have a Service and no readiness probe. */
  readonly unprobed: readonly string[];
  /** The Deployments whose rollout starts a second pod on a ReadWriteOnce volume. */
  readonly sharingVolumes: readonly string[];
  readonly storage: readonly Storage[];
  readonly volumes: readonly MountedVolume[];
  readonly shared: readonly SharedVolume[];
  /** Whether a claim has another class than the default one. Such a class would not get a cloud's disks. */
  readonly hasOtherClasses: boolean;
  /** Custom resources, as `Kind name`, that seem to stand for pods which no operator creates here. */
  readonly operated: readonly string[];
  /** A line for each part of the app that its import has left out, or that the cluster has refused. */
  readonly undeployed?: readonly string[];
  /** What the input lacks and the import has assumed in its place, in sentences. */
  readonly madeUp?: readonly string[];
  /** The paths of the sources that were left out, if the user has not said which sources make up the app. */
  readonly unchosen?: readonly string[];
  readonly unconfirmed?: readonly Unconfirmed[];
  /** Where an import has found each object, such as `k8s/web.yaml:12`. */
  readonly origins?: Readonly<Record<string, string>>;
  /** The keys of the custom resources of which nothing says whether an operator would run pods for them. */
  readonly unknownResources?: readonly string[];
  readonly isCopy?: boolean;
  /** The dump has no PodDisruptionBudget, but its cluster may. */
  readonly mayLackBudgets?: boolean;
  readonly zones: number;
  /** Why no failure can be played. */
  readonly obstacle?: 'no-workloads' | 'unknown-entrance' | 'failing';
  /** The entrances whose requests fail already. They are not used. */
  readonly failing: readonly string[];
  /** The calls and entrances that have failed at these are left out of every run. */
  readonly overloaded: readonly Overloaded[];
  /** The entrances whose NetworkPolicies drop the drill's requests. Each run adds a policy that admits them. */
  readonly denied: readonly string[];
  /** The kinds of failure that were asked for. */
  readonly kinds: readonly FailureKind[];
  readonly failures: readonly DrillFailure[];
}

/** The workloads that have no ready pod before any failure. */
export const neverStarted = ({ unready }: Survey): string[] =>
  unready.flatMap(({ workload, ready }) => (ready === 0 ? workload : []));

/** Whether all of the app was deployed and has started. */
export const isWhole = (survey: Survey): boolean => !survey.undeployed?.length && neverStarted(survey).length === 0;

/** The workloads for which no node has room, before any failure. */
export const crowdedOut = ({ unready }: Survey): string[] =>
  unready.flatMap(({ workload, unschedulable }) => (unschedulable === 'room' ? workload : []));

export type ChartField =
  | 'replicas'
  | 'requests'
  | 'spread'
  | 'pre-stop'
  | 'storage'
  | 'budget'
  | 'budget-rule'
  | 'policy';

export type ChartValues = Readonly<Partial<Record<ChartField, string>>>;
