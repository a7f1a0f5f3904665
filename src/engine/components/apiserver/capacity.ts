import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { forbidden } from '../../api/status.ts';
import { type Handling, spokenName } from './server.ts';
import type { ApiServerState } from './state.ts';

/** What controllers create is refused first, so that the user can still create something in a full cluster. */
const USER_SHARE = 1.1;
/** A pod that starts records about five Events. */
const EVENT_SHARE = 4;

function countEvents({ objects }: ApiServerState): number {
  let count = 0;
  for (const folder of objects.indexValues('collection'))
    if (folder.startsWith('/registry/events/')) count += objects.keysBy('collection', folder).size;
  return count;
}

/** Whether the server has this many objects, apart from Events. */
export const holdsAtLeast = (state: ApiServerState, count: number): boolean =>
  state.objects.size >= count && state.objects.size - countEvents(state) >= count;

/** The refusal of an object for which the page has no memory left. A real cluster has no such limit. */
export function refusalWhenFull({ state, env, info }: Handling, object: KubernetesObject): Status | undefined {
  const limit = env.objectLimit;
  if (limit === undefined || state.objects.size < limit) return undefined;
  const isFull = info.resource.isTransient
    ? countEvents(state) >= limit * EVENT_SHARE
    : holdsAtLeast(state, object.metadata.ownerReferences?.length ? limit : limit * USER_SHARE);
  const why = `orrery: the page has room for ${limit} objects; scale down or delete some`;
  return isFull ? forbidden(info.resource, spokenName(object), why) : undefined;
}
