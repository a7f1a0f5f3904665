import type { SimulatedCluster } from '../../engine/cluster.ts';
import { faultInDigest } from '../../model/runs/fault-in-digest.ts';

/** The digest of a run of format 2. It is the same in every language. */
export const digestOf = (cluster: SimulatedCluster): string => cluster.digest(faultInDigest);
