/** What must hold for the ReplicaSets, the Jobs and the restart counts on the map of any cluster. */
import type { Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { groupBy } from '../../model/lists.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { bottom, right } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import type { Watched } from '../scenes/clusters.ts';

/** On a phone, the records are in the API server below the nodes. */
export function isBelowNodes(boxes: readonly Box[], record: Box): boolean {
  const server = boxes.find(({ id }) => id === 'apiserver');
  const isBelow = boxes.every((one) => !one.id.startsWith('tray/') || bottom(one) <= (server?.y ?? 0));
  return server !== undefined && isBelow && record.y >= server.y && bottom(record) <= bottom(server);
}

/** A ReplicaSet or a Job lies in the API server, in its owner's row, and a Service has one record there. */
export function* strayRecords({ boxes }: Scene, { state }: Watched): Generator<string> {
  const apiServer = boxes.find(({ id }) => id === 'apiserver');
  for (const box of boxes.filter(({ id }) => /^(ReplicaSet|Job)\//.test(id))) {
    const object = state.object(box.id);
    const owner = object && controllerOf(object);
    const row =
      owner && boxes.find(({ id }) => id === `ground/${keyOf(owner.kind, object.metadata.namespace, owner.name)}`);
    if (object === undefined) yield `${box.id} does not exist.`;
    if (row && !isBelowNodes(boxes, box) && (box.y < row.y - 3 || bottom(box) > bottom(row) + 3))
      yield `${box.id} is not in its owner's row.`;
    if (row && apiServer && right(box) > right(apiServer)) yield `${box.id} sticks out of the API server.`;
  }
  const services = boxes.filter(({ id }) => id.startsWith('record/Service/'));
  for (const [id, all] of groupBy(services, (one) => one.id.replace(/#.*/, '')))
    if (all.length > 1) yield `${id} is drawn twice.`;
}

/** A tile of this size has room for two digits at any scale. */
const LEAST_TILE = 34;

/** Each pod that has restarted says how often. */
export function* missingRestarts({ boxes }: Scene, { state }: Watched): Generator<string> {
  for (const { id, pods, marks, width } of boxes) {
    const pod = pods && width >= LEAST_TILE ? state.object<Pod>(id) : undefined;
    const restarts = pod?.kind === 'Pod' ? podState(pod).restarts : 0;
    const isSaid = marks.some((mark) => mark.type === 'text' && mark.text === String(restarts));
    if (restarts > 0 && restarts < 100 && !isSaid) yield `${id} does not count its ${restarts} restarts.`;
  }
}
