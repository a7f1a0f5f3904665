/** Where a workload keeps its data, and whether that outlives a pod. The Apps view, the diagram and the drill all ask here. */
import type { Container, PersistentVolume, PersistentVolumeClaim, StatefulSet } from './api/generated/types.ts';
import type { KubernetesObject } from './api/object.ts';
import { declaredRoleOf, FACADE, HELPER, isDatabaseClient, KEEPS_DATA, STOCK_SERVER } from './app-roles.ts';
import type { DataLoss } from './drill-rows.ts';
import type { Storage } from './drill-survey.ts';
import { anyWord, imageNameOf } from './name-patterns.ts';
import type { ObjectStore } from './object-store.ts';
import { podTemplateOf } from './references.ts';
import { type Surroundings, serverSignsOf } from './server-signs.ts';

type Place = Omit<Storage, 'workload'>;
type Fragile = Pick<DataLoss, 'place' | 'path'>;

/** What belongs to the node is meant to differ from node to node. */
const OF_NODE =
  /^\/($|(proc|sys|dev|etc|run|boot|lib|usr|var\/(run|log|lib\/(docker|kubelet|containerd)))(\/|$))|\.sock$/;
const NOT_DATA = /(^|[^a-z])(tmp|temp|cache|logs?|run|shm|etc|conf|config|certs?|tls|plugins|scripts|initdb)([^a-z]|$)/;
const LIKE_DATA = anyWord('data storage uploads? media attachments persistence');
const IN_MEMORY = /--?(store[ =](type=)?mem(ory)?|(storageEngine[ =])?inMemory)\b/i;
const OF_SETTINGS = ['configMap', 'secret', 'projected', 'downwardAPI', 'image'];

/** Parts of a database's installation that keep none of its data. */
const DATALESS = anyWord(
  'exporter metrics express commander ui proxy haproxy router controller cli box sentinel arbiter connect registry',
);

const isCompanion = (name: string): boolean => HELPER.test(name) || DATALESS.test(name) || FACADE.test(name);
const endOf = (name: string): string => name.replace(/.*(?=-)/, '');

const KEEPER = anyWord('master primary replicas? secondary slave standalone server cache queue store sessions?');

/** One image runs all parts of a distributed database. A part that mounts nothing for data leaves that to the others. */
function isDatalessPart(workload: KubernetesObject, { image, command, args, volumeMounts = [] }: Container): boolean {
  const { labels = {} } = podTemplateOf(workload)?.metadata ?? {};
  const part = labels['app.kubernetes.io/component'] ?? labels.component;
  if (!part || !(command ?? args) || KEEPS_DATA.test(part) || KEEPER.test(part) || STOCK_SERVER.test(image ?? ''))
    return false;
  return !(
    (workload as StatefulSet).spec.volumeClaimTemplates?.length ||
    podTemplateOf(workload)?.spec?.volumes?.some((one) => one.persistentVolumeClaim ?? one.hostPath) ||
    volumeMounts.some(({ name, mountPath }) => LIKE_DATA.test(`${name} ${mountPath}`))
  );
}

/** The container that runs a database or a queue. Its image or its signs decide, and not its name, because `db-api` is none. */
export function databaseIn(workload: KubernetesObject, around?: Surroundings): Container | undefined {
  if (/stateless|worker|tool/.test(declaredRoleOf(workload) ?? '')) return undefined;
  // The StatefulSets `kafka-controller` and `cassandra-seed` do keep data.
  const name = workload.metadata.name.replace(workload.kind === 'StatefulSet' ? /-(controller|seed|worker)$/ : /$/, '');
  if (isCompanion(endOf(name))) return undefined;
  return podTemplateOf(workload)?.spec?.containers.find((container, index) => {
    const { name, image = '', command = [], args = [] } = container;
    const short = imageNameOf(image);
    const line = [...command, ...args].join(' ');
    // NATS keeps messages only with JetStream.
    if (short === 'nats') return /-(js|jetstream)\b/.test(line);
    return (
      (KEEPS_DATA.test(short === 'server' ? image.replace(/^[^/]*[.:][^/]*\//, '') : short) ||
        serverSignsOf(container, index === 0 ? around : undefined)?.isCertain) &&
      !isDatabaseClient(container) &&
      !isDatalessPart(workload, container) &&
      ![short, endOf(name)].some(isCompanion) &&
      !/\bsleep inf|^sleep |tail -f \/dev\/null|-store[ =]sql/i.test(line)
    );
  });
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
  return { place: JSON.stringify(nodeAffinity ?? '').includes('hostname') ? 'localVolume' : 'volume' };
}

/** Where a container can write data. */
function placesOf(store: ObjectStore, workload: KubernetesObject, container: Container): Place[] {
  const { namespace = '', name: own } = workload.metadata;
  const { volumeClaimTemplates = [], ordinals } = (workload as StatefulSet).spec;
  return (container.volumeMounts ?? []).flatMap(({ name, mountPath, readOnly }): Place | [] => {
    if (readOnly) return [];
    if (volumeClaimTemplates.some(({ metadata }) => metadata?.name === name))
      return placeOfClaim(store, namespace, `${name}-${own}-${ordinals?.start ?? 0}`);
    const volume = podTemplateOf(workload)?.spec?.volumes?.find((one) => one.name === name);
    if (volume === undefined || OF_SETTINGS.some((kind) => kind in volume)) return [];
    const { persistentVolumeClaim: claim, hostPath, emptyDir, ephemeral } = volume;
    if (claim) return placeOfClaim(store, namespace, claim.claimName);
    // Its claim is deleted with the pod.
    if (ephemeral) return [];
    if (!hostPath && !emptyDir) return { place: 'volume' };
    if (NOT_DATA.test(mountPath) && !/data/.test(mountPath)) return [];
    if (!hostPath) return { place: 'emptyDir', path: mountPath };
    const { type = '', path } = hostPath;
    return /File|Socket|Device/.test(type) || belongsToNode(path) ? [] : { place: 'hostPath', path };
  });
}

/** A Redis that is told not to save, or whatever is called a cache, is meant to forget. */
const isCache = ({ metadata }: KubernetesObject, { command = [], args = [] }: Container): boolean =>
  /cache/.test(metadata.name) || /--save ("" |'' | )--appendonly no/.test([...command, ...args].join(' '));

/** Charts put an emptyDir in the place of a claim when persistence is turned off, and its name or path still says so. */
function scratchOf(containers: readonly Container[], places: readonly Place[]): Place {
  const mount = containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .filter(({ mountPath }) => places.some(({ path }) => path === mountPath))
    .find(({ name, mountPath }) => LIKE_DATA.test(`${name} ${mountPath}`) && !NOT_DATA.test(`${name} ${mountPath}`));
  return { place: 'scratch', ...(mount && { path: mount.mountPath }) };
}

/** Only a database, a queue or what is declared stateful is known to keep data in an emptyDir or in its container. */
export function dataPlaceOf(store: ObjectStore, workload: KubernetesObject, around?: Surroundings): Place | undefined {
  if (workload.kind.endsWith('Job')) return undefined;
  const database = databaseIn(workload, around);
  const containers = database ? [database] : (podTemplateOf(workload)?.spec?.containers ?? []);
  const all = containers.flatMap((one) => placesOf(store, workload, one));
  const onNode = all.find(({ place }) => place.startsWith('hostPath'));
  const durable = all.find(({ place }) => place === 'localVolume') ?? all.find(({ place }) => place === 'volume');
  const role = declaredRoleOf(workload);
  const kept = durable ?? onNode ?? all[0] ?? { place: 'container' };
  if (role === 'stateless') return durable;
  // The pod of a DaemonSet never moves, so its hostPath outlives it. An agent's emptyDir is not worth a word.
  if (workload.kind === 'DaemonSet' && onNode) return durable ?? { place: 'node', path: onNode.path };
  if (workload.kind === 'DaemonSet' && database === undefined && role !== 'stateful') return durable;
  if (database === undefined && role === 'stateful') return kept;
  if (database === undefined) return onNode ?? durable ?? (all.length > 0 ? scratchOf(containers, all) : undefined);
  const [memoryFlag] = IN_MEMORY.exec([database.command, database.args].flat().join(' ')) ?? [];
  if (role !== 'stateful' && isCache(workload, database)) return durable ?? { place: 'cache' };
  return memoryFlag ? { place: 'container', memoryFlag } : kept;
}
