import { hasCondition } from '../../../../model/api/conditions.ts';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { summarizePod } from '../../../../model/pods/pod-status.ts';
import { timeOf } from '../../time.ts';
import { age, humanDuration } from '../age.ts';
import { type Cell, NONE } from '../columns.ts';

/**
 * Cells of one pod: its STATUS sums up phase, init containers, containers and deletion.
 * Source: pkg/printers/internalversion/printers.go printPod
 */
export function podCells(pod: Pod, now: number): Cell[] {
  const { ready, containers, text, restarts, counted } = summarizePod(pod);
  const ends = counted.flatMap(({ lastState }) => timeOf(lastState?.terminated?.finishedAt) ?? []);
  const restartText =
    restarts === 0 || ends.length === 0 ? `${restarts}` : `${restarts} (${humanDuration(now - Math.max(...ends))} ago)`;
  return [
    pod.metadata.name,
    `${ready}/${containers}`,
    text,
    restartText,
    age(pod.metadata.creationTimestamp, now),
    pod.status?.podIPs?.[0]?.ip || NONE,
    pod.spec.nodeName || NONE,
    pod.status?.nominatedNodeName || NONE,
    readinessGates(pod),
  ];
}

function readinessGates(pod: Pod): string {
  const gates = pod.spec.readinessGates ?? [];
  if (gates.length === 0) return NONE;
  return `${gates.filter((gate) => hasCondition(pod, gate.conditionType)).length}/${gates.length}`;
}
