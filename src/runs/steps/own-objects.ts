/** The objects that a lesson or its reader has made, as opposed to those of the cluster and its controllers. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyOf } from '../../model/objects/keys.ts';

export const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob'];
const KINDS = [...WORKLOADS, 'Service', 'Ingress', 'Pod', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'];

const isOwn = ({ metadata: { namespace, ownerReferences, deletionTimestamp, labels } }: KubernetesObject): boolean =>
  !namespace?.startsWith('kube-') && !ownerReferences?.length && !deletionTimestamp && labels?.owner !== 'helm';

export const ownObjectsOf = (
  cluster: SimulatedCluster,
  furtherKinds: readonly string[] = [],
): Map<string, KubernetesObject> =>
  new Map(
    [...KINDS, ...furtherKinds]
      .flatMap((kind) => cluster.list(kind).filter(isOwn))
      .map((object) => [keyOf(object.kind, object.metadata.namespace, object.metadata.name), object]),
  );

export const inKeyOrder = (value: unknown): string =>
  JSON.stringify(value, (_, item) =>
    item?.constructor === Object ? Object.entries(item).sort(([one], [other]) => (one < other ? -1 : 1)) : item,
  );

/** What an object asks for, as a text that can be compared. */
export const wantedBy = (object: KubernetesObject): string =>
  inKeyOrder({ ...object, metadata: object.metadata.labels, status: undefined });
