import type { Summary } from '../runs/stored-cluster.ts';

/**
 * The cluster that the reader most likely misses, of a list with the newest first. A look around an empty cluster is
 * stored too, and must not hide the work before it.
 */
export function toOffer<Cluster extends Summary>(clusters: readonly Cluster[]): Cluster | undefined {
  const unfinished = clusters.filter(({ lesson }) => lesson === undefined || lesson.isUnsolved);
  return unfinished.find((cluster) => !isGlance(cluster)) ?? unfinished[0];
}

const MOST_ACTIONS_OF_GLANCE = 3;

const isGlance = ({ lesson, workloads, drafts, branches, actions }: Summary): boolean =>
  lesson === undefined && workloads?.count === 0 && drafts === 0 && branches === 1 && actions <= MOST_ACTIONS_OF_GLANCE;
