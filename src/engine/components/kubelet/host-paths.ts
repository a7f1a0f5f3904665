import type { HostPathVolumeSource } from '../../../model/api/generated/types.ts';
import type { Env } from '../../kernel/types.ts';
import { isAdministered, KUBEADM_FILES } from '../../os/node/administration.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { nodeDiskAt, nodeFiles } from '../../os/node/node-files.ts';

/** What a node of kind has beyond the files that the model knows, by the type of a hostPath that asks for it. */
const PRESENT: Readonly<Record<string, readonly [what: string, paths: RegExp]>> = {
  Directory: [
    'directory',
    /^(|\/(bin|boot|dev|etc|home|media|mnt|opt|root|run|sbin|srv|tmp|var|var\/(lib|run|tmp))|\/(lib|proc|sys|usr|opt\/cni|etc\/(kubernetes|ssl|cni|containerd|systemd|udev|ca-certificates)|(var\/)?run\/(containerd|systemd|udev|netns)|var\/(log|local-path-provisioner|lib\/(kubelet|containerd|etcd)))(\/.*)?)$/,
  ],
  File: ['file', /^\/(proc|sys|usr|bin|sbin|etc\/(ssl|kubernetes|containerd|systemd)|var\/lib\/kubelet)\/./],
  Socket: ['socket file', /^(\/var)?\/run\/(containerd|systemd)\/.|^\/var\/lib\/kubelet\/.*\.sock$/],
  CharDevice: ['character device', /^\/dev\/./],
  BlockDevice: ['block device', /^\/dev\/(vda|loop)/],
};

/** Why a hostPath is not what its type says. Source: pkg/volume/hostpath/host_path.go (checkTypeInternal) */
export function hostPathProblem({ path, type = '' }: HostPathVolumeSource, env: Env): string | undefined {
  const [what, paths] = PRESENT[type.replace('OrCreate', '')] ?? [];
  if (paths === undefined) return undefined;
  const plain = path.replace(/\/$/, '');
  const node = nodeDiskAt(env, env.host);
  if ((env.machineAt?.(env.host)?.config as MachineConfig | undefined)?.copied) return undefined;
  if (node && type.endsWith('OrCreate') && KUBEADM_FILES.test(plain) && !isAdministered(node.config, node.files))
    return undefined;
  const files = node && nodeFiles(node, env.wallNow);
  const found = files?.readFile(plain) !== undefined ? 'file' : files?.list(plain || '/') && 'directory';
  const fits = found ? found === what : type.endsWith('OrCreate') || paths.test(plain);
  return fits ? undefined : `hostPath type check failed: ${path} is not a ${what}`;
}

/** Why the path of a `local` volume cannot be mounted. Source: pkg/volume/local/local.go (getGlobalLocalPath) */
export function localPathProblem(path: string, env: Env): string | undefined {
  const is = (type: 'Directory' | 'BlockDevice' | 'File'): boolean =>
    hostPathProblem({ path, type }, env) === undefined;
  if (is('Directory') || is('BlockDevice')) return undefined;
  return is('File') ? 'only directory and block device are supported' : `path "${path}" does not exist`;
}
