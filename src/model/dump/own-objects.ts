/** Which objects of a cluster its user has put there. */
import type { KubernetesObject } from '../api/object.ts';
import { fieldsAt } from '../api/unvalidated.ts';
import { isAssumed } from '../objects/assumed.ts';
import { keyIn, keyOf } from '../objects/keys.ts';
import { createdAt, setupPeriodOf } from '../objects/setup-period.ts';
import { type ClusterState, objectsOf } from '../state/cluster-state.ts';
import { isMadeByController, isNeverApplied, isOfCluster } from './objects.ts';
import { placeholderFor } from './secrets.ts';
import { LAST_APPLIED } from './written.ts';

const HELM_RELEASE = 'meta.helm.sh/release-name';

/** All that kubectl has applied or Helm has installed, and whatever else neither the cluster nor a controller has made. */
export function ownObjectsOf(state: ClusterState): KubernetesObject[] {
  const all = state.kinds().flatMap((kind) => objectsOf(state, state.keysOfKind(kind)));
  const byKey = new Map(all.map((object) => [keyIn(object), object]));
  const setup = setupPeriodOf(state.object(keyOf('Namespace', '', 'kube-system')));
  const cameWithCluster = (object: KubernetesObject): boolean =>
    isOfCluster(object) ||
    (!object.metadata.namespace && createdAt(object) >= setup.from && createdAt(object) <= setup.until);
  return all.filter((object) => {
    const { annotations = {}, ownerReferences = [] } = object.metadata;
    if (isNeverApplied(object)) return false;
    if (LAST_APPLIED in annotations) return true;
    // A ReplicaSet inherits Helm's annotations from its Deployment.
    if (ownerReferences.length > 0) return false;
    if (HELM_RELEASE in annotations) return true;
    return !cameWithCluster(object) && !isMadeByController(object, byKey) && !isClaimOfStatefulSet(object);
  });
}

/** Such a claim has no owner and outlives its StatefulSet. It has the pods' labels, and the name `TEMPLATE-SET-ORDINAL`. */
const isClaimOfStatefulSet = ({ kind, metadata }: KubernetesObject): boolean =>
  kind === 'PersistentVolumeClaim' && metadata.labels !== undefined && /.-.+-\d+$/.test(metadata.name);

/** Whether an import has made up the object's contents. Applying it to a real cluster would overwrite the real one. */
export function isStandIn(object: KubernetesObject): boolean {
  if (object.kind === 'Namespace') return false;
  const values = object.kind === 'Secret' ? Object.entries(fieldsAt(object, 'data')) : [];
  return isAssumed(object) || values.some(([key, value]) => value === placeholderFor(key));
}
