import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { PodLife, PodPhase } from '../../../model/pictures/past.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { Inspected } from './inspected.ts';
import { recentWrites, type Write } from './writes.ts';

const MOST_PODS = 600;
const MOST_CHANGES = 40;

export function podLives({ kernel }: Inspected, { namespace, prefix }: QuestionOf<'podLives'>): PodLife[] {
  const writes = recentWrites<Pod>(kernel, `/registry/pods/${namespace}/${prefix}`);
  const byPod = groupBy(writes, ({ object }) => object.metadata.uid);
  return [...byPod.values()].slice(-MOST_PODS).map(lifeOf);
}

function lifeOf(writes: readonly Write<Pod>[]): PodLife {
  const [first, last] = [writes[0], writes.at(-1)] as [Write<Pod>, Write<Pod>];
  const { metadata, spec } = last.object;
  const owner = controllerOf(last.object);
  let phase = first.before && phaseOf(first.before);
  const phases = phase === undefined ? [] : [{ ...phase, at: first.at }];
  for (const { at, object, isRemoval } of writes) {
    const next = phaseOf(object);
    if (!isRemoval && JSON.stringify(next) !== JSON.stringify(phase)) phases.push({ ...next, at });
    phase = next;
  }
  const skipped = Math.max(first.before === undefined ? 0 : 1, phases.length - MOST_CHANGES);
  const before = phases[skipped - 1];
  return {
    key: keyOf('Pod', metadata.namespace, metadata.name),
    uid: metadata.uid ?? '',
    owner: owner && keyOf(owner.kind, metadata.namespace, owner.name),
    node: spec.nodeName,
    ip: writes.findLast(({ object }) => object.status?.podIP)?.object.status?.podIP,
    image: spec.containers[0]?.image ?? '',
    labels: metadata.labels ?? {},
    createdAt: first.before === undefined && !first.isRemoval ? first.at : undefined,
    deletedAt: writes.find(({ object, isRemoval }) => isRemoval || object.metadata.deletionTimestamp)?.at,
    goneAt: last.isRemoval ? last.at : undefined,
    before: before && { look: before.look, status: before.status, restarts: before.restarts },
    changes: phases.slice(skipped),
  };
}

function phaseOf(pod: Pod): PodPhase {
  const { look, text, restarts } = podState(pod);
  return { look, status: text, restarts };
}
