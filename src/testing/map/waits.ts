/** Every wait has its ring. Which waits there are is read from the objects and from the kubelets. */
import { conditionOf } from '../../model/api/conditions.ts';
import type { CronJob, Node, Pod } from '../../model/api/generated/types.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { objectsOf } from '../../model/state/cluster-state.ts';
import { virtualTime } from '../../scene/kit/api-time.ts';
import { bottom, centre } from '../../scene/kit/geometry.ts';
import { OVERDUE_SECONDS, secondsSinceHeartbeat } from '../../scene/kit/heartbeats.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { AMBER } from '../../scene/map/drawing/shapes.ts';
import type { Watched } from '../scenes/clusters.ts';
import { isBelowNodes } from './owners.ts';

export const hasRing = ({ marks }: Box): boolean => marks.some((mark) => mark.type === 'path' && mark.stroke === AMBER);

/** The map asks the kubelets about only so many pods that are backing off. */
const MOST_ASKED = 12;

export function* waitsWithoutRings(scene: Scene, watched: Watched): Generator<string> {
  const { state } = watched;
  // The control plane has to work, or it waits for nothing.
  if (state.faults.some(({ fault }) => fault.kind !== 'node-power-off' || !String(fault.target).includes('worker')))
    return;
  const tiles = scene.boxes.filter(({ id, pods }) => pods && id.startsWith('Pod/'));
  const pods = objectsOf<Pod>(state, state.keysOfKind('Pod'));
  const areAsked = pods.filter((pod) => podState(pod).look !== 'running').length <= MOST_ASKED;
  for (const tile of tiles) {
    const pod = state.object<Pod>(tile.id) as Pod;
    if (awaitsEviction(watched, pod) && !hasRingInRow(scene, tile)) yield `The eviction of ${tile.id} has no ring.`;
    const wait = waitOfKubelet(watched, pod);
    if (wait && (wait !== 'back-off' || areAsked) && !hasRing(tile)) yield `The ${wait} of ${tile.id} has no ring.`;
  }
  for (const node of state.machineNames()) {
    const ready = conditionOf(state.object<Node>(`Node//${node}`), 'Ready');
    const reportedAt = virtualTime(ready?.lastHeartbeatTime) ?? 0;
    const seconds = Math.min(secondsSinceHeartbeat(state, node) ?? 0, Math.floor((state.now - reportedAt) / 1000));
    const isSilent = state.machine(node)?.powered === false && ready?.status === 'True' && seconds > OVERDUE_SECONDS;
    const places = new RegExp(`^(apiserver|records/nodes/.*|record/Node//${node}|notes/node/${node})$`);
    const isOpen = scene.boxes.some(({ id }) => id === `tray/node/${node}`);
    if (isSilent && isOpen && !scene.boxes.some((box) => places.test(box.id) && hasRing(box)))
      yield `The silence of ${node} has no ring.`;
  }
  for (const heading of scene.boxes.filter(({ id }) => id.startsWith('CronJob/')))
    if (!state.object<CronJob>(heading.id)?.spec.suspend && !hasRingInRow(scene, heading))
      yield `The next run of ${heading.id} has no ring.`;
}

function hasRingInRow({ boxes }: Scene, member: Box): boolean {
  const isIn = (row: Box, box: Box): boolean => centre(box).y >= row.y && centre(box).y <= bottom(row);
  const row = boxes.find((one) => one.id.startsWith('ground/') && isIn(one, member));
  return boxes.some((box) => hasRing(box) && (isBelowNodes(boxes, box) || (row !== undefined && isIn(row, box))));
}

function awaitsEviction({ state }: Watched, { metadata, spec }: Pod): boolean {
  const taints = state.object<Node>(`Node//${spec.nodeName}`)?.spec?.taints ?? [];
  const tolerations = spec.tolerations?.filter(({ tolerationSeconds }) => tolerationSeconds !== undefined) ?? [];
  const isTainted = tolerations.some(({ key }) => taints.some((one) => one.key === key && one.effect === 'NoExecute'));
  return isTainted && !metadata.deletionTimestamp;
}

function waitOfKubelet({ state, cluster }: Watched, { metadata, spec, status }: Pod): string | undefined {
  if (!state.machine(spec.nodeName ?? '')?.powered || /Succeeded|Failed/.test(status?.phase ?? '')) return undefined;
  const statuses = status?.containerStatuses ?? [];
  const killAt = virtualTime(metadata.deletionTimestamp);
  const { containers = {} } = cluster.podDetails(`${metadata.namespace}/${metadata.name}`, spec.nodeName) ?? {};
  const runs = statuses.some(({ name, state: now }) => now?.running && containers[name]?.usage !== undefined);
  if (killAt !== undefined) return killAt > state.now && runs ? 'stop' : undefined;
  const backsOff = statuses.some(
    ({ name, state: now }) =>
      /BackOff/.test(now?.waiting?.reason ?? '') && (containers[name]?.backOff?.endsAt ?? 0) > state.now,
  );
  if (backsOff) return 'back-off';
  const isProbed = (name: string): boolean => spec.containers.some((one) => one.name === name && one.readinessProbe);
  const awaitsProbe = statuses.some(
    ({ name, ready, state: now }) =>
      now?.running && !ready && isProbed(name) && containers[name]?.probes.readiness?.results.at(-1) !== true,
  );
  return awaitsProbe && statuses.every((one) => one.state?.running) ? 'probe' : undefined;
}
