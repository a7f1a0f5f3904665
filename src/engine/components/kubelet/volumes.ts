import type {
  Container,
  DownwardAPIVolumeFile,
  KeyToPath,
  Pod,
  Volume,
  VolumeProjection,
} from '../../../model/api/generated/types.ts';
import { bytes } from '../../../model/api/quantity.ts';
import { joined } from '../../api/share.ts';
import { ROOT_CA } from '../../api/tokens.ts';
import { send } from '../../kernel/types.ts';
import type { ContainerConfig, Mount, WriteVolume } from '../../os/cri/messages.ts';
import { podToken, serviceAccountFiles } from '../../os/cri/service-account.ts';
import { claimPathOf, claimProblem } from './claims.ts';
import { expand, podField, resourceField } from './env.ts';
import { hostPathProblem } from './host-paths.ts';
import { after, type Kubelet, type Writable } from './kubelet.ts';
import { fileWithoutRoom, isInMemory, tinyMemoryLimitOf } from './memory-volumes.ts';
import { dataOf, type Plural, storedObject, waitsForRootCa } from './pod-objects.ts';
import { containerOf, containersOf, initContainersOf } from './resources.ts';
import { settingsOf } from './settings.ts';
import type { PodWorker } from './state.ts';

/** A watched object has changed: the files of the pods that mount it follow at their next regular sync. */
export function objectChanged(k: Kubelet, name: string): void {
  for (const uid of k.state.pods.keysBy('object', name)) {
    const worker = k.state.pods.get(uid);
    if (worker?.stage !== 'sync' || worker.syncedAt === 0) continue;
    const { syncMs } = settingsOf(k.state.config);
    const left = syncMs - ((k.env.now - worker.syncedAt) % syncMs);
    after(k, `volume/${uid}`, left);
  }
}

/** Writes anew what has changed in the pod's volumes. */
export function refreshVolumes(k: Kubelet, worker: PodWorker): void {
  for (const volume of worker.pod.spec?.volumes ?? []) {
    const content = filesOf(k, worker, volume);
    if (content === undefined || typeof content === 'string') continue;
    const body: WriteVolume = { type: 'writeVolume', hostPath: hostPathOf(worker, volume), files: content };
    k.out.push(send(`containerd@${k.env.host}`, body, { periodic: false, cause: k.cause }));
  }
}

/** Why the pod's volumes cannot be set up, as the FailedMount event says it. */
export function mountProblem(k: Kubelet, worker: PodWorker): string | undefined {
  const { spec } = worker.pod;
  // A volume that no container uses is skipped. Source: pkg/kubelet/volumemanager/populator
  const isUsed = (name: string): boolean => anyUses(spec.containers, name) || anyUses(spec.initContainers ?? [], name);
  const tinyLimit = worker.sandbox === null ? tinyMemoryLimitOf(worker.pod) : undefined;
  const isTokenDoubtful = tinyLimit !== undefined || waitsForRootCa(worker);
  for (const volume of spec?.volumes ?? []) {
    const { name } = volume;
    if ((isAccountVolume(volume) && !isTokenDoubtful) || !isUsed(name)) continue;
    const unclaimed = claimProblem(k, worker, volume);
    if (unclaimed) return unclaimed;
    const why = setUpProblem(k, worker, volume, tinyLimit);
    if (why !== undefined) return `MountVolume.SetUp failed for volume "${name}" : ${why}`;
  }
  return undefined;
}

function setUpProblem(k: Kubelet, worker: PodWorker, volume: Volume, tinyLimit?: number): string | undefined {
  if (volume.hostPath) return hostPathProblem(volume.hostPath, k.env);
  const bundle =
    isAccountVolume(volume) && waitsForRootCa(worker) && keysOf(k, worker, 'configmaps', ROOT_CA, undefined);
  const content = typeof bundle === 'string' ? bundle : filesOf(k, worker, volume);
  if (typeof content !== 'object') return content;
  const file = tinyLimit !== undefined && isInMemory(volume) ? fileWithoutRoom(content, tinyLimit) : undefined;
  if (file === undefined) return undefined;
  const folder = `..${(worker.pod.metadata.creationTimestamp ?? '').replace(/[-T:]/g, '_').slice(0, -1)}.0`;
  return `write ${hostPathOf(worker, volume)}/${folder}/${file}: no space left on device`;
}

function anyUses(containers: readonly Container[], volume: string): boolean {
  const isIt = ({ name }: { readonly name: string }): boolean => name === volume;
  return containers.some(({ volumeMounts, volumeDevices }) => volumeMounts?.some(isIt) || volumeDevices?.some(isIt));
}

/** Source: pkg/volume/git_repo/git_repo.go, which keeps this advice although 1.36 has locked the gate. */
const GIT_REPO_DISABLED =
  'git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`';

type Files = Readonly<Record<string, string>>;

/**
 * Files that the kubelet writes into a volume, undefined for one that it leaves empty; a text says what is missing.
 * Source: pkg/volume/{configmap,secret,downwardapi,projected}
 */
function filesOf(k: Kubelet, worker: PodWorker, volume: Volume): Files | string | undefined {
  const { configMap, secret, downwardAPI, projected } = volume;
  const { metadata, spec } = worker.pod;
  if (isAccountVolume(volume)) return serviceAccountFiles(metadata, spec.serviceAccountName);
  if (volume.gitRepo) return GIT_REPO_DISABLED;
  if (configMap) return keysOf(k, worker, 'configmaps', configMap.name, configMap.items, configMap.optional);
  if (secret) return keysOf(k, worker, 'secrets', secret.secretName, secret.items, secret.optional);
  if (downwardAPI) return downward(k, worker, downwardAPI.items ?? []);
  if (projected === undefined) return undefined;
  const files: Record<string, string> = {};
  for (const source of projected.sources ?? []) {
    let part: Files | string = {};
    if (source.configMap) {
      part = keysOf(k, worker, 'configmaps', source.configMap.name, source.configMap.items, source.configMap.optional);
    } else if (source.secret) {
      part = keysOf(k, worker, 'secrets', source.secret.name, source.secret.items, source.secret.optional);
    } else if (source.downwardAPI) part = downward(k, worker, source.downwardAPI.items ?? []);
    else if (source.serviceAccountToken) {
      const { path, audience } = source.serviceAccountToken;
      part = { [path]: podToken(metadata, spec.serviceAccountName, audience) };
    }
    if (typeof part === 'string') return part;
    Object.assign(files, part);
  }
  return files;
}

/** The volume that admission puts into each pod. */
const isAccountVolume = ({ name, projected }: Volume): boolean =>
  projected !== undefined && name.startsWith('kube-api-access-');

function keysOf(
  k: Kubelet,
  worker: PodWorker,
  plural: Plural,
  name = '',
  items: readonly KeyToPath[] | undefined,
  optional = false,
): Files | string {
  const object = storedObject(k, plural, `${worker.pod.metadata.namespace}/${name}`);
  const word = plural === 'configmaps' ? 'configmap' : 'secret';
  if (object === undefined) return optional ? {} : `${word} "${name}" not found`;
  const data = dataOf(object, true);
  if (items === undefined) return data;
  const files: Record<string, string> = {};
  for (const { key, path } of items) {
    const value = data[key];
    if (value !== undefined) files[path] = value;
    else if (!optional)
      return `${plural === 'configmaps' ? 'configmap references non-existent config' : 'references non-existent secret'} key: ${key}`;
  }
  return files;
}

function downward(k: Kubelet, worker: PodWorker, items: readonly DownwardAPIVolumeFile[]): Files {
  const files: Record<string, string> = {};
  for (const { path, fieldRef, resourceFieldRef } of items) {
    if (fieldRef) files[path] = podField(k, worker, fieldRef.fieldPath);
    if (resourceFieldRef) {
      const { containerName = '', resource, divisor } = resourceFieldRef;
      const container = containerOf(worker.pod, containerName) ?? containersOf(worker.pod)[0];
      if (container) files[path] = resourceField(k, container, resource, divisor);
    }
  }
  return files;
}

const PLUGINS: readonly (readonly [keyof Volume, string])[] = [
  ['emptyDir', 'empty-dir'],
  ['configMap', 'configmap'],
  ['secret', 'secret'],
  ['downwardAPI', 'downward-api'],
  ['image', 'image'],
];

export function hostPathOf({ uid }: PodWorker, volume: Volume): string {
  if (volume.hostPath) return volume.hostPath.path;
  const plugin = volume.projected ? 'projected' : (PLUGINS.find(([field]) => volume[field])?.[1] ?? 'csi');
  return joined('/var/lib/kubelet/pods/', uid, '/volumes/kubernetes.io~', plugin, '/', volume.name);
}

/** Where on the node the variables of a container's `fileKeyRef`s stand. */
export function envFilesOf(worker: PodWorker, { env }: Container): ContainerConfig['envFiles'] {
  return env?.flatMap(({ name, valueFrom }) => {
    if (!valueFrom?.fileKeyRef) return [];
    const { volumeName, path, ...rest } = valueFrom.fileKeyRef;
    return { name, path: `${hostPathOf(worker, { name: volumeName, emptyDir: {} })}/${path}`, ...rest };
  });
}

const USUAL_MODE = 0o644;
const NO_FILES: Files = {};
const NO_MOUNTS: readonly Mount[] = [];

/** Why a `subPathExpr` gives no usable path. Source: pkg/kubelet/kubelet_pods.go (makeMounts) */
export function subPathProblem(
  { volumeMounts = [] }: Container,
  value: (name: string) => string | undefined,
): string | undefined {
  for (const { subPathExpr } of volumeMounts) {
    if (!subPathExpr) continue;
    const missing = new Set<string>();
    const path = expand(subPathExpr, (name) => {
      if (!value(name)) missing.add(name);
      return value(name);
    });
    if (missing.size > 0) return `missing value for ${[...missing].sort().join(', ')}`;
    if (path.startsWith('/')) return `error SubPath \`${path}\` must not be an absolute path`;
    if (path.split('/').includes('..')) return `unable to provision SubPath \`${path}\`: must not contain '..'`;
  }
  return undefined;
}

/** Mounts of a container, with the content of the volumes that the kubelet fills. */
export function mountsOf(
  k: Kubelet,
  worker: PodWorker,
  container: Container,
  value: (name: string) => string | undefined,
): readonly Mount[] {
  const wanted = container.volumeMounts;
  if (wanted === undefined || wanted.length === 0) return NO_MOUNTS;
  const mounts: Mount[] = [];
  for (const { name, mountPath, readOnly = false, subPath, subPathExpr } of wanted) {
    const volume = worker.pod.spec?.volumes?.find((one) => one.name === name);
    if (volume === undefined) continue;
    const below = subPath ?? (subPathExpr && expand(subPathExpr, value));
    const path = claimPathOf(k, worker, volume) ?? hostPathOf(worker, volume);
    const isMadeOnReading = !below && isAccountVolume(volume);
    const files = isMadeOnReading ? NO_FILES : filesOf(k, worker, volume);
    const mount: Writable<Mount> = {
      containerPath: mountPath,
      hostPath: below ? `${path}/${below}` : path,
      readonly: readOnly || volume.image !== undefined || volume.persistentVolumeClaim?.readOnly === true,
    };
    if (volume.hostPath && !below && !/^(Directory|$)/.test(volume.hostPath.type ?? '')) mount.isFile = true;
    if (volume.emptyDir?.medium === 'Memory')
      mount.memoryBytes = bytes(volume.emptyDir.sizeLimit) || bytes(k.state.config.memory);
    if (below) mount.subPath = below;
    if (volume.image) mount.image = volume.image.reference;
    if (k.state.claims?.get(`${worker.uid}/${name}`)?.volume?.spec.local) mount.isLocal = true;
    if (typeof files === 'object') {
      setPermissions(mount, worker.pod, volume);
      mount.files = part(files, below);
    }
    if (isMadeOnReading) mount.serviceAccount = worker.pod.spec.serviceAccountName ?? 'default';
    mounts.push(mount);
  }
  return mounts.slice();
}

/** What a subPath shows of a volume: a file, or the files below a directory. */
function part<T>(files: Readonly<Record<string, T>>, below: string | undefined): Readonly<Record<string, T>> {
  if (!below) return files;
  const found: Record<string, T> = {};
  for (const [path, text] of Object.entries(files)) {
    if (path === below) found[''] = text;
    else if (path.startsWith(`${below}/`)) found[path.slice(below.length + 1)] = text;
  }
  return found;
}

/** The permissions of a volume's files, where they are not the usual ones. Source: pkg/volume/projected/projected.go */
function setPermissions(mount: Writable<Mount>, pod: Pod, volume: Volume): void {
  const { configMap, secret, downwardAPI, projected } = volume;
  const { defaultMode = USUAL_MODE } = configMap ?? secret ?? downwardAPI ?? projected ?? {};
  const modes: Record<string, number> = {};
  const owners: Record<string, number> = {};
  for (const source of projected?.sources ?? [{ configMap, secret, downwardAPI } as VolumeProjection]) {
    for (const { path, mode } of (source.configMap ?? source.secret ?? source.downwardAPI)?.items ?? [])
      if (mode !== undefined) modes[path] = mode;
    // A token is private to the pod's user or group, if it has one.
    const { path } = source.serviceAccountToken ?? {};
    if (path === undefined) continue;
    const user = commonUserOf(pod);
    if (user !== undefined) owners[path] = user;
    if (user !== undefined || pod.spec.securityContext?.fsGroup !== undefined) modes[path] = 0o600;
  }
  if (defaultMode !== USUAL_MODE) mount.defaultMode = defaultMode;
  if (Object.keys(modes).length === 0) return;
  mount.modes = part(modes, mount.subPath);
  mount.owners = part(owners, mount.subPath);
}

/** Source: pkg/volume/util/util.go (FsUserFrom) */
function commonUserOf(pod: Pod): number | undefined {
  const userOf = ({ securityContext }: Container) => securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser;
  const user = userOf(containersOf(pod)[0] as Container);
  const isCommon = (one: Container): boolean => userOf(one) === user;
  return user !== undefined && containersOf(pod).every(isCommon) && initContainersOf(pod).every(isCommon)
    ? user
    : undefined;
}

/** A sync that a change of the pod has caused also brings its volumes up to date. */
export function refreshSoon(k: Kubelet, { pod, uid, sandbox }: PodWorker): void {
  const mayChange = ({ name, configMap, secret, downwardAPI, projected }: Volume): boolean =>
    Boolean(configMap ?? secret ?? downwardAPI ?? projected) && !name.startsWith('kube-api-access-');
  if (sandbox && pod.spec.volumes?.some(mayChange)) after(k, `volume/${uid}`, REMOUNT_MS);
}

/** The volume manager's next round, which comes after the sync has granted a resize. */
const REMOUNT_MS = 1100;
