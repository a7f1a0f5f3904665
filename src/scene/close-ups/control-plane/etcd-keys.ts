/** The newest keys in etcd. */
import type { CustomResourceDefinition } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import type { Roles } from '../../kit/focus.ts';

/** These are written all the time or repeat an EndpointSlice, and would push the story's keys out of sight. */
const NOISE = ['Event', 'Lease', 'Endpoints'];

/** Cluster-wide objects, and what every namespace has by itself. */
const ROUTINE = /^\w+\/\/|^ServiceAccount\/.*\/default$|\/kube-root-ca\.crt$/;

/** The objects that were written last, oldest first. The system's objects and the nodes' reports give way to all others. */
export function newestObjects(
  { state, roles }: { readonly state: ClusterState; readonly roles: Roles },
  count: number,
): (readonly [string, KubernetesObject])[] {
  const newest: { key: string; object: KubernetesObject; rank: number }[] = [];
  const keys =
    (isFleet(state) ? state.lastWritten : undefined) ??
    state.kinds().flatMap((kind) => (NOISE.includes(kind) ? [] : state.keysOfKind(kind)));
  for (const key of keys) {
    const object = state.object(key);
    if (object === undefined) continue;
    const written = Number(object.metadata.resourceVersion);
    const least = newest.length === count ? (newest[0]?.rank ?? 0) : Number.NEGATIVE_INFINITY;
    if (written <= least) continue;
    const isRoutine = !roles.concerns(key.replace('Node//', 'node/')) && (isSystemKey(key) || ROUTINE.test(key));
    const rank = written - (isRoutine ? 1e12 : 0);
    if (rank <= least) continue;
    newest.push({ key, object, rank });
    newest.sort((one, other) => one.rank - other.rank);
    if (newest.length > count) newest.shift();
  }
  const revision = ({ object }: (typeof newest)[number]): number => Number(object.metadata.resourceVersion);
  return newest.sort((one, other) => revision(one) - revision(other)).map(({ key, object }) => [key, object]);
}

/** The kinds whose folder in etcd is not their plural. */
const FOLDERS: Readonly<Partial<Record<string, string>>> = {
  Node: 'minions',
  Service: 'services/specs',
  Endpoints: 'services/endpoints',
  ReplicationController: 'controllers',
  APIService: 'apiregistration.k8s.io/apiservices',
  CustomResourceDefinition: 'apiextensions.k8s.io/customresourcedefinitions',
};

/** An object's key below `/registry/`. */
export function etcdKeyOf(state: ClusterState, { apiVersion, kind, metadata }: KubernetesObject): string {
  const custom = objectsOf<CustomResourceDefinition>(state, state.keysOfKind('CustomResourceDefinition')).find(
    ({ spec }) => spec.names.kind === kind && apiVersion.startsWith(`${spec.group}/`),
  )?.spec;
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie').replace(/s$/, 'se')}s`;
  const folder = custom ? `${custom.group}/${custom.names.plural}` : (FOLDERS[kind] ?? plural);
  return [folder, metadata.namespace, metadata.name].filter(Boolean).join('/');
}
