/** The import of a repository: its files, what the user chooses, the plan that follows, and its result. */

import type { Evidence, Unconfirmed } from '../apps/evidence.ts';
import type { CopyDifference, CopyPlan } from '../dump/copy.ts';
import type { Act } from '../protocol/act.ts';
import type { ClusterOptions } from '../state/options.ts';
import type { Answer } from './answers.ts';
import type { Creator } from './creators.ts';

export interface Repository {
  /** The name of its folder, which it also gets in the terminal's home directory. Without one, manifests are not copied there. */
  readonly name: string;
  /** By their paths from that folder, as the laptop's disk holds them (utf8.ts). */
  readonly files: Readonly<Record<string, string>>;
  /** Source files, which are only searched for calls. They never become part of a run. */
  readonly code?: Readonly<Record<string, string>>;
  /** The files that the user has given one by one, in that order. */
  readonly named?: readonly string[];
  /** Only what lies in these folders is offered. The other files are there because it refers to them. */
  readonly within?: readonly string[];
  /** Files that could not be read. */
  readonly unread?: readonly Omission[];
}

/** One way to deploy something from a repository. */
export interface Source {
  readonly kind: 'manifests' | 'kustomization' | 'chart' | 'cluster';
  /** A folder or a file, which also identifies it. The repository's own folder is `.`, and the named files are `-`. */
  readonly path: string;
  /** As far as can be told without building it. */
  readonly workloads: number;
  /** How many of them are Jobs or CronJobs. */
  readonly jobs?: number;
  /** Its path is a script or a tool's file that names the manifests. */
  readonly isDeclared?: boolean;
  /** The chosen sources have all of its files. */
  readonly isIncluded?: boolean;
  /** The values files that a chart may be given. */
  readonly values?: readonly string[];
  /** The components that a kustomization may be given. */
  readonly components?: readonly string[];
}

/** Whatever is absent gets a default. */
export interface ImportChoice {
  /** Paths of sources. */
  readonly sources?: readonly string[];
  /** Paths of values files, for charts. */
  readonly values?: readonly string[];
  /** As for Helm's `--set`. */
  readonly set?: readonly string[];
  readonly components?: readonly string[];
  /** The name of the release, where the app has exactly one. */
  readonly release?: string;
  /** For objects that name none. */
  readonly namespace?: string;
  /** Values for the `${NAME}` in manifests. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The workloads of a dump are deployed anew, and its cluster is not copied. */
  readonly redeploys?: boolean;
  /** What is not to be assumed. */
  readonly declined?: readonly Need['kind'][] | 'all';
  /** Those that were given as flags. */
  readonly answers?: readonly Answer[];
  /** The path of the file of answers, if it is not the one beside the manifests. */
  readonly answersFile?: string;
}

export const RELEASE_NAME = /^[a-z0-9]([-a-z0-9]{0,51}[a-z0-9])?$/;

/** A chart's dependency that is taken from the repository, although its version there does not fit. */
export interface Swap {
  readonly name: string;
  readonly wanted: string;
  readonly found: string;
  readonly path: string;
}

/** Something that the app expects from its cluster, and that neither of them has. */
export interface Need {
  readonly kind:
    | 'definitions'
    | 'Secret'
    | 'ConfigMap'
    | 'keys'
    | 'ServiceAccount'
    | 'PriorityClass'
    | 'StorageClass'
    | 'PersistentVolumeClaim'
    | 'volumes'
    | 'ports'
    | 'ingress'
    | 'gateway'
    | 'metrics'
    | 'labels'
    | 'images'
    | 'scripts'
    | 'calls'
    | 'entrances'
    | 'versions'
    | 'kubeVersion'
    | 'tooling'
    | 'file'
    | 'siblings'
    | 'subcharts'
    | 'helpers'
    | 'values';
  /** The kinds, objects, labels, file, subcharts, values or calls that it is about. */
  readonly names: readonly string[];
  /** What the manifests themselves name, where `names` has something else. */
  readonly referenced?: readonly string[];
  /** What would create some of them in a real cluster. */
  readonly creators?: readonly (Creator & { readonly creates: string })[];
  /** Where the manifests ask for each of them, as far as that can be told. */
  readonly places?: Readonly<Record<string, Pick<Evidence, 'object' | 'field' | 'file' | 'line'> | undefined>>;
  readonly isAssumed: boolean;
}

/** Something of the repository that does not get into the cluster. */
export interface Omission {
  readonly why:
    | 'unreadable'
    | 'too-large'
    | 'invalid'
    | 'template'
    | 'other'
    | 'missing'
    | 'not-built'
    | 'needs-values'
    | 'needs-charts'
    | 'dependency'
    | 'remote'
    | 'outside'
    | 'field'
    | 'test-hook'
    | 'duplicate'
    | 'rendered-twice'
    | 'repeated-key'
    | 'dump'
    | 'secret-values'
    | 'unknown-kinds'
    | 'cut-off'
    | 'old-dump'
    | 'unplaced'
    | 'namespace'
    | 'too-many'
    | 'too-many-pods'
    | 'node-name'
    | 'compose'
    | 'answer'
    | 'refused';
  readonly path: string;
  /** From 1. */
  readonly line?: number;
  /** A name, or the message of the parser, Kustomize, Helm or the API server. */
  readonly detail?: string;
  /** The dependencies without which a chart cannot be built. */
  readonly names?: readonly string[];
}

/** A source that was chosen has yielded nothing. */
export const isUnbuilt = ({ why }: Omission): boolean => /^(not-built|needs-)/.test(why);

/** A part of the app was not deployed, so a drill says nothing about it. */
export const leavesGap = (omission: Omission): boolean =>
  isUnbuilt(omission) ||
  ['unreadable', 'too-large', 'invalid', 'template', 'missing', 'dependency', 'remote', 'outside'].includes(
    omission.why,
  );

/** The app's requests do not fit on the workers, or its pods need more of them. */
export interface Shortage {
  readonly workers: number;
  readonly requested: Resources;
  readonly free: Resources;
  /** A size for each worker with which it fits even after the loss of one. */
  readonly enough: Resources;
  /** The pods of this workload refuse to share a node, and need so many workers. */
  readonly apart?: { readonly name: string; readonly workers: number };
}

export interface PodExcess {
  readonly pods: number;
  readonly room: number;
  /** The key of the workload with the most replicas. */
  readonly name: string;
}

/** In CPUs and GiB. */
export interface Resources {
  readonly cpu: number;
  readonly memory: number;
}

/** The same cluster with larger or more machines. */
export function enlarged(options: ClusterOptions, { enough, apart }: Shortage): ClusterOptions {
  const size = { cpu: String(enough.cpu), memory: `${enough.memory}Gi` };
  const machines = options.machines?.map((one) => ({ ...one, ...size }));
  return {
    ...options,
    nodeResources: { ...options.nodeResources, ...size },
    ...(machines ? { machines } : apart && { workers: apart.workers }),
  };
}

export interface SourceLine {
  readonly path: string;
  readonly line?: number;
  /** If the object's text was copied unchanged, the line at which it begins in the act. */
  readonly start?: number;
  readonly object?: { readonly kind: string; readonly name?: string };
}

export interface ImportStep {
  /** They are done one after the other. A command in a terminal is waited for. */
  readonly acts: readonly Act[];
  /** What a user would type for it, in the repository's folder. */
  readonly commands: readonly string[];
  /** Where each object of its `apply` comes from, or its chart. Absent for a step that only prepares the cluster. */
  readonly places?: readonly SourceLine[];
  /** Removes what is left if it fails, so that it can be tried again. */
  readonly undo?: Act;
  /** It fails only after an earlier step has, which is reported. */
  readonly isOptional?: boolean;
  /** Its patches are also made while Helm waits for a hook, which may need them. */
  readonly isEager?: boolean;
}

export interface ImportPlan {
  /** Everything that could be deployed, the suggested one first. */
  readonly sources: readonly Source[];
  /** The choice with its defaults. `release` is empty unless there is exactly one. */
  readonly chosen: Required<Omit<ImportChoice, 'declined' | 'redeploys' | 'answers' | 'answersFile'>>;
  /** How many objects the app has. */
  readonly objects: number;
  /** The chosen files, if they are all plain manifests. */
  readonly manifests: readonly string[];
  /** Those that get objects. */
  readonly namespaces: readonly string[];
  /** The keys of the app's workloads. */
  readonly workloads: readonly string[];
  /** How many Jobs Helm runs besides, as hooks of the installation. */
  readonly hookJobs: number;
  /** The kinds and names of the custom resources for which a real operator would run pods. */
  readonly operated: readonly string[];
  /** Databases and queues that are not deployed. `variable` lacks the host, and the value `enabledBy` turns on a subchart. */
  readonly expected: readonly {
    readonly name: string;
    readonly variable?: string;
    readonly enabledBy?: string;
  }[];
  /** The file of the repository that names the chosen sources, such as skaffold.yaml. */
  readonly declaredBy?: string;
  /** The sources with other workloads, whose names are not known for a chart. */
  readonly rest?: readonly { readonly path: string; readonly workloads: readonly string[] }[];
  /** For a dump: its copy, which has to replace the cluster before the steps are done. */
  readonly copy?: CopyPlan;
  readonly shortage?: Shortage;
  readonly podExcess?: PodExcess;
  /** Those of the file, and then those of the flags. */
  readonly answers: readonly Answer[];
  readonly answersFile?: string;
  /** The file, kustomization or chart of each object, by its key. */
  readonly origins?: Readonly<Record<string, SourceLine>>;
  /** The addresses in the source code that lead nowhere. */
  readonly stale?: readonly Unconfirmed[];
  readonly swaps: readonly Swap[];
  readonly needs: readonly Need[];
  readonly omissions: readonly Omission[];
  /** Empty if there is nothing to deploy. */
  readonly steps: readonly ImportStep[];
}

export const isOfDump = ({ sources, chosen }: ImportPlan): boolean =>
  sources.some(({ kind, path }) => kind === 'cluster' && chosen.sources.includes(path));

export interface ImportResult {
  /** For the copy of a cluster. */
  readonly differences?: readonly CopyDifference[];
  /** When each of the app's own steps began. */
  readonly beginnings: readonly number[];
  readonly refused: readonly Omission[];
  /** How many of the app's workloads are ready in the end, without its Jobs and CronJobs. */
  readonly ready: number;
  /** Workloads that lack ready pods in the end, with Kubernetes' own words for why. */
  readonly unready: readonly Trouble[];
  /** Workloads with containers that were assumed to be healthy, and how they had failed before. */
  readonly assumed: readonly Trouble[];
  /** The keys of the Services that the answers name as entrances. */
  readonly entrances: readonly string[];
  /** The answers that name something which the app does not have. */
  readonly wrongAnswers: readonly Omission[];
}

export interface Trouble {
  /** The workload's key. */
  readonly key: string;
  readonly why: string;
  /** Its containers that fail in a script or a probe, for which the model may be to blame. */
  readonly containers?: readonly string[];
}

export interface PlanRequest {
  readonly repository: Repository;
  readonly choice: ImportChoice;
  /** The options of the empty cluster that is to replace the present one. The plan is then made for that. */
  readonly emptied?: ClusterOptions;
}

export interface ImportCalls {
  /** Changes nothing. */
  planImport(what: PlanRequest): ImportPlan;
  /** Does the plan's acts, and unless `isBrief` lets time pass until the app is ready or stuck. */
  runImport(what: { readonly plan: ImportPlan; readonly isBrief?: boolean }): ImportResult;
}
