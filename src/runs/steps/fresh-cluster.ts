import { type ClusterOptions, createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { withCost } from '../../model/work.ts';

const booted = new Map<string, { readonly result: SimulatedCluster; countAgain(): void }>();

/** A new cluster. Copying is far quicker than booting, so up to `most` clusters with different options are kept for that. */
export function freshCluster(options: ClusterOptions, most: number): SimulatedCluster {
  const key = JSON.stringify(options);
  const known = booted.get(key);
  known?.countAgain();
  const first = known ?? withCost(() => createCluster(options));
  if (known === undefined && booted.size >= most) booted.clear();
  booted.set(key, first);
  return first.result.fork();
}
