import type { HostPathVolumeSource } from '../../../model/api/generated/types.ts';

/** What a node of kind has, by the type of a hostPath that asks for it. */
const PRESENT: Readonly<Record<string, readonly [what: string, paths: RegExp]>> = {
  Directory: [
    'directory',
    /^(|\/(bin|boot|dev|etc|home|media|mnt|opt|root|run|sbin|srv|tmp|var|var\/(lib|run|tmp))|\/(lib|proc|sys|usr|opt\/cni|etc\/(kubernetes|ssl|cni|containerd|systemd|udev|ca-certificates)|(var\/)?run\/(containerd|systemd|udev|netns)|var\/(log|local-path-provisioner|lib\/(kubelet|containerd|etcd)))(\/.*)?)$/,
  ],
  File: ['file', /^\/(etc|proc|sys|usr|bin|sbin|var\/lib\/kubelet)\/.|^\/run\/xtables\.lock$/],
  Socket: ['socket file', /^(\/var)?\/run\/(containerd|systemd)\/.|^\/var\/lib\/kubelet\/.*\.sock$/],
  CharDevice: ['character device', /^\/dev\/./],
  BlockDevice: ['block device', /^\/dev\/(vda|loop)/],
};

/**
 * Why a hostPath is not what its type says; `made` are the paths that mounts have created on this node.
 * Source: pkg/volume/hostpath/host_path.go (checkTypeInternal)
 */
export function hostPathProblem(
  { path, type = '' }: HostPathVolumeSource,
  made: readonly string[],
): string | undefined {
  const [what, paths] = PRESENT[type] ?? [];
  const plain = path.replace(/\/$/, '');
  if (paths === undefined || paths.test(plain) || made.some((one) => `${one}/`.startsWith(`${plain}/`)))
    return undefined;
  return `hostPath type check failed: ${path} is not a ${what}`;
}
