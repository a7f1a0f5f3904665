import { controllerOf } from '../../../model/api/object.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import type { Deletions } from '../../../model/pictures/past.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { Inspected } from './inspected.ts';
import { recentWrites } from './writes.ts';

export function deletionsOf(cluster: Inspected, { key }: QuestionOf<'deletions'>): Deletions | null {
  const { kernel } = cluster;
  const { kind, namespace, name } = splitKey(key);
  const writes = recentWrites(kernel, '/registry/');
  const own = writes.filter(({ object }) => object.metadata.name === name && keyIn(object) === key);
  const last = own.at(-1);
  const object = last?.object ?? cluster.get(kind, namespace, name);
  if (object === undefined) return null;
  const { uid } = object.metadata;
  const goneAt = last?.isRemoval ? last.at : undefined;
  const askedAt = own.find((one) => one.object.metadata.uid === uid && one.object.metadata.deletionTimestamp)?.at;
  const children = new Map<string, number | undefined>();
  for (const { at, object: child, before = child, isRemoval } of writes)
    if (controllerOf(before)?.uid === uid) children.set(keyIn(child), isRemoval ? at : undefined);
  const since = askedAt ?? goneAt ?? kernel.now;
  return {
    object,
    goneAt,
    children: [...children].flatMap(([child, at = since]) => (at < since ? [] : child)),
    hasSuccessor:
      goneAt !== undefined && writes.some((one) => one.at > goneAt && !one.before && !isBuiltIn(one.object)),
  };
}
