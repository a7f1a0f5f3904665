/** The kubelet's side of /etc/kubernetes/manifests. Source: pkg/kubelet/config/{file,common}.go */
import type { Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { decode } from '../../../api/kinds/decode.ts';
import { applyDefaults } from '../../../api/kinds/defaults.ts';
import { validateCreate } from '../../../api/kinds/validation.ts';
import { fieldErrorBody } from '../../../api/status.ts';
import { sha256Hex } from '../../../kernel/sha256.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { configurationIn } from '../../../os/node/documents.ts';
import { StartError } from '../../../os/node/flags.ts';
import { givenText, manifestPath } from '../../../os/node/given-files.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import type { Kubelet } from '../kubelet.ts';
import { objectNames } from '../pod-objects.ts';
import { deleteMirror, ensureMirror, staticPods } from '../static-pods.ts';
import { addPod, deletePod } from '../worker.ts';

export interface Manifests {
  readonly pods: readonly Pod[];
  /** Why a file is not a pod, by its path. */
  readonly problems: Readonly<Record<string, string>>;
}

export const nameOf = ({ metadata }: Pod): string => `${metadata.namespace ?? 'default'}/${metadata.name}`;

/** Reads every file that is not hidden, whatever its ending. Of two pods with the same name, the later file counts. */
export function readManifests(
  files: FileSystem,
  config: MachineConfig,
  directory: string,
  version?: string,
): Manifests {
  const names = directory === '' ? [] : files.list(directory)?.filter((name) => !name.startsWith('.'));
  const pods = new Map<string, Pod>();
  const problems: Record<string, string> = {};
  for (const path of names?.map((name) => `${directory}/${name}`) ?? [directory]) {
    const text = files.readFile(path);
    if (text === undefined) continue;
    try {
      const pod = podIn(text, config, version);
      pods.set(nameOf(pod), pod);
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      problems[path] = error.isUsage
        ? error.message
        : `${path}: couldn't parse as pod(${error.message}), please check config file`;
    }
  }
  return { pods: [...pods.values()], problems };
}

/** A manifest that says what the machine began with gives the pod that it began with, so that nothing is restarted. */
function podIn(text: string, config: MachineConfig, version?: string): Pod {
  const pod = decodePod(text, config.name, version);
  const original = config.manifests.find((one) => nameOf(one) === nameOf(pod));
  const given = original && givenText(config, manifestPath(original.metadata.name));
  return original && given && decodePod(given, config.name).metadata.uid === pod.metadata.uid ? original : pod;
}

/** The uid that a kubelet on this node gives the pod of a manifest. */
export function decodePod(text: string, node: string, version?: string): Pod {
  const decoded = decode(
    { group: '', version: 'v1', kind: 'Pod' },
    configurationIn(text, 'v1', 'Pod', 'pkg/api/legacyscheme/scheme.go:30'),
    { version },
  );
  if ('status' in decoded) throw new StartError(decoded.status.message?.replace(/^.*? as a Pod: /, '') ?? '');
  const { apiVersion, kind, metadata: given, spec } = applyDefaults(decoded.object) as Pod;
  const invalid = (why: string): StartError => new StartError(why, true);
  if (!given.name) throw invalid('invalid pod: name is needed for the pod');
  const { name, namespace = 'default', labels, annotations } = given;
  const metadata = { name, namespace, ...(labels && { labels }), ...(annotations && { annotations }) };
  const pod = { apiVersion, kind, metadata, spec } as Pod;
  const placed = { ...pod, metadata: { ...metadata, name: `${name}-${node}` }, spec: { ...spec, nodeName: node } };
  const errors = validateCreate(placed as KubernetesObject, undefined, version);
  if (errors.length > 0)
    throw invalid(`invalid pod: [${errors.map((one) => `${one.field}: ${fieldErrorBody(one)}`).join(' ')}]`);
  const reference =
    objectNames(pod)[0]?.split('/')[0] ??
    (spec.serviceAccountName && 'serviceaccounts') ??
    (spec.volumes?.some((volume) => volume.persistentVolumeClaim ?? volume.ephemeral) && 'persistentvolumeclaims');
  if (reference) throw invalid(`static pods may not reference ${reference}`);
  return { ...pod, metadata: { ...metadata, uid: sha256Hex(node + JSON.stringify(pod)).slice(0, 32) } };
}

/** A changed pod is another pod, and starts when the one before it has ended. Source: pkg/kubelet/pod_workers.go */
export function syncStaticPods(k: Kubelet): void {
  const { pods, mirrors, ready } = k.state;
  if (!ready) return;
  const wanted = new Map(staticPods(k).map((pod) => [nameOf(pod), pod]));
  const running = () => [...pods.values()].filter(({ isStatic }) => isStatic);
  for (const worker of running())
    if (!worker.gone && wanted.get(worker.key)?.metadata.uid !== worker.uid) deletePod(k, worker);
  for (const worker of running()) ensureMirror(k, worker);
  for (const [key, pod] of wanted) if (!pods.by('key', key).some(({ isStatic }) => isStatic)) addPod(k, pod, true);
  for (const [key, mirror] of mirrors.entries())
    if (!wanted.has(key) && pods.by('key', key).length === 0) deleteMirror(k, mirror as Pod, '');
}
