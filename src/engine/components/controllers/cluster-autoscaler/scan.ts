/** One round of the main loop. Source: cluster-autoscaler/core/static_autoscaler.go (RunOnce) */
import type { Node } from '../../../../model/api/generated/types.ts';
import { cloudCall } from '../../../api/client/cloud-api.ts';
import { backOff, isHealthy, type Scan } from './groups.ts';
import { wantedMark } from './removal.ts';
import { statusEvent, warn, writeStatus } from './report.ts';
import { judgeNodes, scaleDown } from './scale-down.ts';
import { scaleUp } from './scale-up.ts';
import { type Snapshot, snapshotOf } from './snapshot.ts';
import { keepOnly } from './state.ts';
import { markOf } from './taints.ts';

/** Returns true if the next scan has work to finish. */
export function runScan(scan: Scan): boolean {
  const { state, settings, context, groups } = scan;
  removeOverdueMachines(scan);
  const unready = groups.reduce((sum, group) => sum + group.unready.length, 0);
  const isClusterHealthy = isHealthy(unready, context.store('nodes').size);
  let goesOn = false;
  if (isClusterHealthy) goesOn = scale(scan);
  else {
    if (state.judged.size > 0) {
      warn(context, 'static_autoscaler.go:445', 'Cluster is not ready for autoscaling');
      statusEvent(context, 'Warning', 'ClusterUnhealthy', 'Cluster is unhealthy');
    }
    keepOnly(state.judged, []);
  }
  for (const name of state.judged.keys()) {
    const node = context.store<Node>('nodes').get(name) as Node;
    if (markOf(node) !== wantedMark(state, name)) context.enqueue(name);
  }
  if (settings.writesStatus) writeStatus(scan, isClusterHealthy);
  return goesOn;
}

function scale(scan: Scan): boolean {
  let made: Snapshot | undefined;
  const snapshot = (): Snapshot => {
    made ??= snapshotOf(scan);
    return made;
  };
  const hasWaitingPods = scan.state.unschedulable.size > 0;
  if (!hasWaitingPods) keepOnly(scan.state.unhelped, []);
  const isGrowing = hasWaitingPods && scaleUp(scan, snapshot());
  judgeNodes(scan, snapshot);
  if (!isGrowing) scaleDown(scan);
  return isGrowing;
}

/** A machine that gets no Node is deleted, and its group is left alone for a while. */
function removeOverdueMachines({ state, context, groups }: Scan): void {
  for (const { name: group, machines, min, overdue } of groups)
    for (const name of overdue.slice(0, Math.max(0, machines.length - min))) {
      backOff(state, group, context.now);
      context.call(cloudCall({ action: 'DeleteInstance', name }), ['overdue', name], { periodic: false });
    }
}
