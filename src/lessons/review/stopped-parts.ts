/** Finds the components that are down, whether a fault or a command has stopped them. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { hostsOf } from '../../runs/steps/counting.ts';
import type { Task } from '../format/lesson.ts';

/** The API server goes on without these, so a student can do their work by hand, or move the pods elsewhere. */
const PARTS = ['scheduler', 'controller-manager', 'kubelet', 'containerd', 'kube-proxy'];

export const stoppedIn = (cluster: SimulatedCluster): string[] =>
  PARTS.filter((part) => hostsOf(cluster, part).length === 0);

/** The conditions that a task lacks for the components that its solution starts again. */
export function uncheckedRepairsOf({ until }: Task, before: SimulatedCluster, solved: SimulatedCluster): Condition[] {
  const conditions = [until].flat();
  // A node that is ready has a kubelet and a runtime, which start everything else.
  const ofNodes = conditions.filter(({ objects = '' }) => /^Node\b/.test(objects));
  if (ofNodes.some(({ where }) => where?.['status.conditions.Ready.status'])) return [];
  const repaired = PARTS.flatMap((running): Condition[] => {
    const was = hostsOf(before, running).length;
    const is = hostsOf(solved, running).length;
    // The node may be another one for each student, so the processes are counted.
    return is > was ? [{ running, ...(was > 0 && { count: `${is}..` }) }] : [];
  });
  const hasNewNode = solved.list('Node').length > before.list('Node').length;
  return hasNewNode ? [] : repaired.filter(({ running }) => conditions.every((one) => one.running !== running));
}
