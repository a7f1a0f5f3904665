/** The plan for the copy of a real cluster. */
import type { ClusterOptions } from '../state/options.ts';

export interface CopyPlan {
  /** The cluster that is to be made. */
  readonly options: ClusterOptions;
  readonly nodes: number;
  readonly zones: number;
  /** As the dump has them, without those that were being deleted. */
  readonly pods: readonly PodPlace[];
  /** The taints of each node that was up. */
  readonly taints: Readonly<Record<string, string>>;
  readonly notes: readonly CopyNote[];
}

export interface PodPlace {
  /** With its namespace. */
  readonly name: string;
  readonly node: string;
  /** As `kubectl get pods` prints it, such as `0/1 CrashLoopBackOff`. */
  readonly status: string;
  readonly isFailing: boolean;
}

/** In the order in which they are told. */
export const COPY_NOTES = {
  down: 'trouble',
  failing: 'trouble',
  nodes: 'lacking',
  volumes: 'lacking',
  controllers: 'lacking',
  owners: 'lacking',
  placeholders: 'lacking',
  dns: 'lacking',
  kinds: 'lacking',
  unplayed: 'lacking',
  custom: 'lacking',
  secrets: 'replaced',
  balancers: 'replaced',
  drivers: 'replaced',
  leftOut: 'replaced',
} as const;

/** Something that was wrong in the cluster, that its dump lacks, or that the copy replaces. */
export interface CopyNote {
  readonly about: keyof typeof COPY_NOTES;
  readonly names: readonly string[];
}

export const topicOf = ({ about }: CopyNote): 'trouble' | 'lacking' | 'replaced' => COPY_NOTES[about];

/** What a failure costs depends on what the copy lacks here. */
export const isGapInCopy = ({ about }: CopyNote): boolean => ['nodes', 'volumes', 'unplayed'].includes(about);

/** A pod or a node of the copy that is not as the dump has it. A side on which it does not exist is absent. */
export interface CopyDifference {
  readonly name: string;
  readonly inDump?: string;
  readonly inCopy?: string;
}
