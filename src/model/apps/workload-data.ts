/** Where a workload keeps its data, and whether that outlives a pod. The Apps view, the diagram and the drill all ask here. */

import type {
  Container,
  PersistentVolume,
  PersistentVolumeClaim,
  StatefulSet,
  Volume,
  VolumeMount,
} from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import type { Template } from '../api/pod-template.ts';
import { isAssumed } from '../objects/assumed.ts';
import { keyIn, keyOf } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { declaredRoleOf, softwareIn } from './app-roles.ts';
import { isDataRole, softwareOfImage } from './known-images.ts';
import { withoutComments } from './mentions.ts';
import type { DataLoss, MountedVolume, Storage } from './storage.ts';
import { settingsOf } from './workload-settings.ts';

type Place = Omit<Storage, 'workload'>;
type Fragile = Pick<DataLoss, 'place' | 'path'> & Pick<Storage, 'mountPath'>;

/** What belongs to the node is meant to differ from node to node. */
const OF_NODE =
  /^\/($|(proc|sys|dev|etc|run|boot|lib|usr|var\/(run|log|lib\/(docker|kubelet|containerd)))(\/|$))|\.sock$/;
const OF_SETTINGS = ['configMap', 'secret', 'projected', 'downwardAPI', 'image'];

/** The container that runs a well-known database or queue, unless the workload's role says that its data does not matter. */
export function databaseIn(workload: KubernetesObject): Container | undefined {
  if (/stateless|tool/.test(declaredRoleOf(workload) ?? '')) return undefined;
  return podTemplateOf(workload)?.spec?.containers.find((one) => isDataRole(softwareIn(workload, one)?.role));
}

export const belongsToNode = (path: string): boolean => OF_NODE.test(path) && !/data/.test(path);

/** The data does not follow its pod. */
export const isFragile = (storage: Place | undefined): storage is Fragile =>
  /^(hostPath|emptyDir|container)/.test(storage?.place ?? '');

function placeOfClaim(store: ObjectStore, namespace: string, name: string): Place {
  const claim = store.get('PersistentVolumeClaim', namespace, name) as PersistentVolumeClaim | undefined;
  const volume = store.get('PersistentVolume', '', claim?.spec?.volumeName ?? '') as PersistentVolume | undefined;
  const { hostPath, nodeAffinity } = volume?.spec ?? {};
  if (hostPath && !nodeAffinity) return { place: 'hostPathVolume', path: hostPath.path };
  const requirements = nodeAffinity?.required?.nodeSelectorTerms.flatMap((term) => term.matchExpressions ?? []);
  const isOnOneNode = requirements?.some(({ key }) => key.endsWith('hostname'));
  return { place: isOnOneNode ? 'localVolume' : 'volume' };
}

interface Mount {
  readonly at: string;
  readonly storage: Place;
  readonly mount: VolumeMount;
}

const withoutLastSlash = (path: string): string => path.replace(/\/$/, '');

const volumeNamed = (workload: KubernetesObject, name: string): Volume | undefined =>
  podTemplateOf(workload)?.spec?.volumes?.find((one) => one.name === name);

/** The claim behind a volume. Of a StatefulSet's claims, it is that of the first pod. */
function claimOf(workload: KubernetesObject, volume: string): string | undefined {
  const { volumeClaimTemplates = [], ordinals } = (workload as StatefulSet).spec;
  if (volumeClaimTemplates.some(({ metadata }) => metadata?.name === volume))
    return `${volume}-${workload.metadata.name}-${ordinals?.start ?? 0}`;
  return volumeNamed(workload, volume)?.persistentVolumeClaim?.claimName;
}

/** Where a container can write to a volume. */
function mountsOf(store: ObjectStore, workload: KubernetesObject, { volumeMounts = [] }: Container): Mount[] {
  const { namespace = '' } = workload.metadata;
  const storageOf = ({ name, mountPath }: VolumeMount): Place | undefined => {
    const claim = claimOf(workload, name);
    if (claim !== undefined) return placeOfClaim(store, namespace, claim);
    const volume = volumeNamed(workload, name);
    if (volume === undefined || OF_SETTINGS.some((kind) => kind in volume)) return undefined;
    const { hostPath, emptyDir, ephemeral } = volume;
    // The claim of an ephemeral volume is deleted with the pod too.
    if (emptyDir || ephemeral) return { place: 'emptyDir', path: mountPath };
    if (!hostPath) return { place: 'volume' };
    const { type = '', path } = hostPath;
    if (/File|Socket|Device/.test(type) || belongsToNode(path)) return undefined;
    // The pod of a DaemonSet never moves, so its hostPath outlives it.
    return { place: workload.kind === 'DaemonSet' ? 'node' : 'hostPath', path };
  };
  return volumeMounts.flatMap((mount) => {
    const storage = mount.readOnly ? undefined : storageOf(mount);
    return storage ? { at: withoutLastSlash(mount.mountPath), storage, mount } : [];
  });
}

/** What says which data a new pod of the workload finds. */
export function mountedVolumesOf(store: ObjectStore, workload: KubernetesObject): MountedVolume[] {
  const containers = podTemplateOf(workload)?.spec?.containers ?? [];
  const data = dataDirectoryOf(store, workload);
  return containers
    .flatMap((one) => mountsOf(store, workload, one))
    .flatMap(({ at, mount }): MountedVolume | [] => {
      const subPath = withoutLastSlash(mount.subPath || mount.subPathExpr || '');
      const directory = data !== undefined && isWithin(data, at) && (withoutLastSlash(data.slice(at.length)) || '/');
      const place = {
        workload: keyIn(workload),
        mountPath: at,
        ...(subPath && { subPath }),
        ...(directory && { directory }),
      };
      const claim = claimOf(workload, mount.name);
      const { hostPath, nfs } = volumeNamed(workload, mount.name) ?? {};
      if (claim)
        return { ...place, kind: 'claim', name: keyOf('PersistentVolumeClaim', workload.metadata.namespace, claim) };
      if (hostPath) return { ...place, kind: 'hostPath', name: withoutLastSlash(hostPath.path) };
      return nfs ? { ...place, kind: 'nfs', name: withoutLastSlash(`${nfs.server}:${nfs.path}`) } : [];
    });
}

export const isDurable = (storage: Place | undefined): boolean =>
  /^(volume|localVolume|node)$/.test(storage?.place ?? '');
const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`);

/** Only a well-known server, or what is declared stateful, is known to keep data in an emptyDir or in its container. */
export function dataPlaceOf(store: ObjectStore, workload: KubernetesObject): Place | undefined {
  if (workload.kind.endsWith('Job')) return undefined;
  const database = databaseIn(workload);
  const containers = database ? [database] : (podTemplateOf(workload)?.spec?.containers ?? []);
  const mounts = containers.flatMap((one) => mountsOf(store, workload, one));
  const places = mounts.map(({ storage }) => storage);
  const durable = places.find(isDurable);
  const onNode = places.find(({ place }) => place.startsWith('hostPath'));
  const role = declaredRoleOf(workload);
  if (role === 'stateless') return durable;
  const known = database && placeOfServer(store, workload, database, mounts);
  if (role !== 'stateful') return known ?? onNode ?? durable ?? (places[0] && { place: 'scratch' });
  if (known && known.place !== 'unclear' && known.place !== 'cache') return known;
  return durable ?? onNode ?? places[0] ?? { place: 'container' };
}

/** The mount paths of its persistent volumes, if it may keep data and nothing shows that it writes there. */
export function assumedDataPathsOf(store: ObjectStore, workload: KubernetesObject): string[] {
  if (!/stateful|singleton|worker/.test(declaredRoleOf(workload) ?? '')) return [];
  const database = databaseIn(workload);
  const containers = database ? [database] : (podTemplateOf(workload)?.spec?.containers ?? []);
  const mounts = containers.flatMap((one) => mountsOf(store, workload, one));
  if (database && placeOfServer(store, workload, database, mounts).place !== 'unclear') return [];
  return mounts.flatMap(({ at, storage }) => (isDurable(storage) ? at : []));
}

const settingsTextOf = (store: ObjectStore, workload: KubernetesObject): string =>
  settingsOf(store, workload, podTemplateOf(workload) as Template)
    .map((one) => (one.in === 'env' ? `${one.name}=${one.value}` : withoutComments(one.value)))
    .join('\n');

const movedDirectoryIn = (settings: string, names: readonly string[]): string | undefined =>
  names.flatMap((name) => new RegExp(`(?:^|[\\s"]|--)${name}[ =:"']+(/[\\w./-]+)`).exec(settings)?.[1] ?? [])[0];

/** The directory to which the workload's well-known server writes, if it has one. */
function dataDirectoryOf(store: ObjectStore, workload: KubernetesObject): string | undefined {
  const server = databaseIn(workload);
  if (server === undefined) return undefined;
  const { data, dataSettings = [] } = softwareOfImage(server.image) ?? {};
  return movedDirectoryIn(settingsTextOf(store, workload), dataSettings) ?? data;
}

/** What is mounted at the directory to which a well-known server writes. */
function placeOfServer(
  store: ObjectStore,
  workload: KubernetesObject,
  server: Container,
  mounts: readonly Mount[],
): Place {
  const { data, dataSettings = [] } = softwareOfImage(server.image) ?? {};
  const settings = settingsTextOf(store, workload);
  const moved = movedDirectoryIn(settings, dataSettings);
  const path = moved ?? data;
  const lasting = mounts.filter(({ storage }) => storage.place !== 'emptyDir');
  if (path === undefined) return { place: lasting.length > 0 || server.args ? 'unclear' : 'cache' };
  if (/--save ("" |'' | )--appendonly no/.test(settings)) return { place: 'cache' };
  const [mount] = mounts.filter(({ at }) => isWithin(path, at)).sort((a, b) => b.at.length - a.at.length);
  // An image may declare a volume at its directory, which then hides one that is mounted further up.
  const mayBeHidden = mount && data && lasting.includes(mount) && isWithin(path, data) && !isWithin(mount.at, data);
  if (mount && !mayBeHidden) return mount.storage;
  // The directory `/tmp/data` is no mention of a volume at `/data`.
  const isMentioned = (at: string): boolean =>
    (path.includes(at) ? settings.replaceAll(path, '') : settings).includes(at);
  const mayBeUsed = ({ at }: Mount): boolean => isWithin(at, path) || isMentioned(at);
  const mayBeMoved = moved === undefined && lasting.length > 0 && lacksSettings(store, workload, server, dataSettings);
  if (mayBeHidden || mayBeMoved || lasting.some(mayBeUsed)) return { place: 'unclear', path };
  const mountPath = mounts.find(({ storage }) => isDurable(storage) || storage.place === 'hostPathVolume')?.at;
  return { place: 'container', path, ...(mountPath && { mountPath }) };
}

/** Whether it takes files, all variables, or one of the `wanted` ones from a ConfigMap or a Secret whose content is not known. */
function lacksSettings(
  store: ObjectStore,
  workload: KubernetesObject,
  { env = [], envFrom = [], volumeMounts = [] }: Container,
  wanted: readonly string[],
): boolean {
  const volumes = (podTemplateOf(workload)?.spec?.volumes ?? []).filter(({ name }) =>
    volumeMounts.some((mount) => mount.name === name),
  );
  const projections = volumes.flatMap(({ projected }) => projected?.sources ?? []);
  const picked = env.flatMap(({ name, valueFrom }) => (wanted.includes(name) && valueFrom) || []);
  const configMaps = [
    ...[...volumes, ...projections].map(({ configMap }) => configMap?.name),
    ...envFrom.map(({ configMapRef }) => configMapRef?.name),
    ...picked.map(({ configMapKeyRef }) => configMapKeyRef?.name),
  ];
  const secrets = [
    ...volumes.map(({ secret }) => secret?.secretName),
    ...projections.map(({ secret }) => secret?.name),
    ...envFrom.map(({ secretRef }) => secretRef?.name),
    ...picked.map(({ secretKeyRef }) => secretKeyRef?.name),
  ];
  const isUnknown = (kind: string, name: string | undefined): boolean => {
    const holder = store.get(kind, workload.metadata.namespace ?? '', name ?? '');
    return name !== undefined && (holder === undefined || isAssumed(holder));
  };
  return configMaps.some((name) => isUnknown('ConfigMap', name)) || secrets.some((name) => isUnknown('Secret', name));
}
