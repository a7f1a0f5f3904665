/** Volumes that show the files of an image. Source: containerd, internal/cri/server/container_image_mount.go */
import type { Mount } from '../../os/cri/messages.ts';
import type { Content } from '../../os/shell/disk.ts';
import { imageTree } from './image-content.ts';
import { imageNamed } from './images.ts';

/** What is at a path below the mount point. Nothing is known of an image outside the catalogue. */
export function contentOfImageVolume({ image = '', subPath = '' }: Mount, rest: string): Content | undefined {
  const mounted = imageNamed(image);
  if (!mounted.known) return rest === '' ? [] : undefined;
  const names = `${subPath}/${rest}`.split('/').filter((name) => name !== '' && name !== '.');
  return imageTree(mounted).get(`/${names.join('/')}`);
}

/** Why one of these mounts fails: the `subPath` of an image has to be a directory. */
export function imageMountProblem(mounts: readonly Mount[]): string | undefined {
  for (const mount of mounts) {
    const { image, subPath, hostPath } = mount;
    if (image === undefined || subPath === undefined) continue;
    const content = contentOfImageVolume(mount, '');
    if (typeof content === 'object') continue;
    const top = hostPath.slice(0, -subPath.length - 1);
    const why =
      content === undefined
        ? `openat ${subPath}: no such file or directory`
        : `only directory subpath is supported, subpath: "${subPath}", mountpoint: "${top}" `;
    return `failed to mount image volume: ImageVolumeMountFailed: failed to ensure image subpath "${subPath}" in "${top}": ${why}`;
  }
  return undefined;
}
