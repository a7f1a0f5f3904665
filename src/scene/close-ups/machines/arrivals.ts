/** A pod is created at the API server, waits with the scheduler, and reaches its node through the API server again. */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import { centre } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';

/** Gives each pending pod the way from the API server to where it stands. */
export function withArrivals(state: ClusterState, boxes: readonly Box[], wires: readonly Wire[]): Box[] {
  const hub = boxes.find(({ id }) => id === 'apiserver');
  return boxes.map((box) => {
    const pod = box.id.startsWith('Pod/') ? state.object<Pod>(box.id) : undefined;
    if (hub === undefined || pod?.status?.phase !== 'Pending') return box;
    const place = pod.spec.nodeName === undefined ? 'scheduler' : `node/${pod.spec.nodeName}`;
    const wire = wires.find(({ from }) => from === place);
    return wire === undefined ? box : { ...box, arrival: { place, via: [centre(hub), ...wire.points.toReversed()] } };
  });
}
