import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '../../../../model/api/generated/types.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Delta } from '../../../api/client/state.ts';
import { claimKeysOf } from '../../../api/volume-matching.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import type { ControllerContext } from '../controller.ts';

export const claimsIn = (context: ControllerContext): Table<PersistentVolumeClaim> =>
  context.store('persistentvolumeclaims');
export const volumesIn = (context: ControllerContext): Table<PersistentVolume> => context.store('persistentvolumes');
export const classesIn = (context: ControllerContext): Table<StorageClass> => context.store('storageclasses');

/** Claims and volumes share a workqueue: only a claim has a namespace in its key. */
export const isClaimKey = (key: string): boolean => key.includes('/');

/** Whether a change is of a claim or of a volume. */
export const isOfStorage = ({ informer }: Delta): boolean =>
  informer === 'persistentvolumeclaims' || informer === 'persistentvolumes';

/** The pods that have claims, by each of them. */
export const newUsers = defineTable<Pod>('controllers/claim-users', { claim: claimKeysOf });

/** Keeps such a table true; gives the claims that the change concerns. */
export function noteUser(users: Table<Pod>, { type, object }: Delta): readonly string[] {
  const key = objectKey(object);
  const before = users.get(key);
  const claims = claimKeysOf(object as Pod);
  if (type === 'delete' || claims.length === 0) users.delete(key);
  else users.set(key, object as Pod);
  return before ? [...claimKeysOf(before), ...claims] : claims;
}
