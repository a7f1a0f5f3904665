import type { Pod } from '../api/generated/types.ts';
import { keyOf } from '../objects/keys.ts';

/** The key of a pod's owner, or of the Deployment whose ReplicaSet that is. A pod without an owner has its own. */
export function workloadKeyOf({ metadata: { namespace, name, ownerReferences: [owner] = [], labels } }: Pod): string {
  if (owner === undefined) return keyOf('Pod', namespace, name);
  const withoutHash = owner.name.replace(`-${labels?.['pod-template-hash']}`, '');
  return keyOf(withoutHash === owner.name ? owner.kind : 'Deployment', namespace, withoutHash);
}
