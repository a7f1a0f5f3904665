/** How large a cluster in the page may be, and from which size it is treated as large. */
import type { ClusterOptions } from './options.ts';
import type { Speed } from './playback.ts';

export const MOST_WORKERS = 1_000;
/** Pods of the example apps in a new cluster. */
export const MOST_PODS = 20_000;
/** A kubelet takes 110 pods. The rest is for the system's, and for those of a zone that fails. */
export const MOST_PODS_PER_NODE = 100;

/** With more workers than this, nodes are drawn as tiles and frames leave out what runs on each of them. */
export const MOST_CARDS = 50;

export const workersOf = ({ machines, workers = 3 }: ClusterOptions): number =>
  machines?.filter(({ role }) => role === 'worker').length ?? workers;

/** Why the page does not make a cluster with these options, if it is too large. */
export const tooManyWorkers = (options: ClusterOptions): string | undefined =>
  workersOf(options) > MOST_WORKERS
    ? `the page holds at most ${MOST_WORKERS} workers, and this cluster has ${workersOf(options)}`
    : undefined;

export const isLarge = (options: ClusterOptions): boolean => workersOf(options) > MOST_CARDS;

/**
 * A step of a story is known only when a copy of the cluster has got there, which takes too long with hundreds of nodes.
 * Such a cluster begins at ten times real time instead.
 */
export const speedFor = (options: ClusterOptions, wanted: Speed): Speed =>
  wanted === 'story' && workersOf(options) > 100 ? 10 : wanted;

/** The page has only the newest Events of a large cluster. */
export const MOST_EVENTS = 1_000;

export const MOST_ZONES = 26;

export const zoneNames = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `zone-${(i + 10).toString(36)}`);
