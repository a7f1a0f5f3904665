import type { Node } from '../../../model/api/generated/types.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { DrainProgress } from '../../../model/pictures/resources.ts';
import type { Inspected } from './inspected.ts';
import { recentWrites } from './writes.ts';

/** kubectl tries again every five seconds, so an older refusal is of a drain that has ended. */
const RECENT_MS = 7000;
const MOST_MESSAGES = 16_000;
const EVICTION = /^\/api\/v1\/namespaces\/([^/]+)\/pods\/([^/]+)\/eviction$/;

export function drainProgress({ kernel }: Inspected, { node }: QuestionOf<'drainProgress'>): DrainProgress {
  const cordon = recentWrites<Node>(kernel, `/registry/minions/${node}`).findLast(
    ({ object, before }) => object.metadata.name === node && object.spec.unschedulable && !before?.spec.unschedulable,
  );
  const refusedAt: Record<string, number> = {};
  const refused = new Set<string>();
  // By id, because kubectl's later attempts are among the periodic messages.
  for (let id = kernel.nextMessageId; id > Math.max(0, kernel.nextMessageId - MOST_MESSAGES); id--) {
    const message = kernel.log.get(id);
    if (message === undefined) continue;
    const { body, from, to, sentAt } = message;
    if (sentAt < kernel.now - RECENT_MS) break;
    if (body.type === 'apiResponse' && body.status === 429) refused.add(`${to} ${body.requestId}`);
    if (body.type !== 'apiRequest' || !refused.has(`${from} ${body.requestId}`)) continue;
    const [, namespace, name] = EVICTION.exec(body.path) ?? [];
    if (name !== undefined) refusedAt[keyOf('Pod', namespace, name)] ??= sentAt;
  }
  return { cordonedAt: cordon?.at, refusedAt };
}
