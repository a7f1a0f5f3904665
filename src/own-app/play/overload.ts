/** The workloads that do not keep up with the requests of a drill. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Overloaded } from '../../model/drill/survey.ts';
import { keyIn } from '../../model/objects/keys.ts';
import type { PodLoad } from '../../model/pictures/load.ts';
import { podsByWorkload } from './workloads.ts';

/** A limit that only delays a request until the next period of its quota does no harm. */
const LONG_WAIT_MS = 200;

/** Those in which a request or a probe would now have to wait long. */
export function strainedAmong(cluster: SimulatedCluster, workloads: readonly string[]): Overloaded[] {
  const groups = podsByWorkload(cluster);
  return workloads.flatMap((workload) => {
    const pods = (groups.get(workload) ?? []).map(keyIn);
    const loads = cluster.forPicture({ name: 'podLoads', about: { pods } }) as PodLoad[];
    const slow = loads.find(({ waitMs }) => waitMs > LONG_WAIT_MS);
    return slow ? { workload, ...(slow.slowedBy === 'cpu-limit' && { cpuLimit: slow.cpuLimit }) } : [];
  });
}
