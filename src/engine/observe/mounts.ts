/** Which of a pod's mounted files change with a ConfigMap or a Secret. */
import type { ConfigMap, Pod, VolumeMount } from '../../model/api/generated/types.ts';

export function changedKeysOf(before: ConfigMap | undefined, { data = {} }: ConfigMap): string[] {
  const old = before?.data ?? {};
  return Object.keys({ ...old, ...data }).filter((key) => old[key] !== data[key]);
}

/** The mounts in which a pod has one of these keys of a ConfigMap or a Secret. */
export function mountsOf(pod: Pod, { kind, metadata }: ConfigMap, keys: readonly string[]): VolumeMount[] {
  const volumes = (pod.spec.volumes ?? []).filter(({ secret, configMap, projected }) =>
    [{ secret: secret && { ...secret, name: secret.secretName }, configMap }, ...(projected?.sources ?? [])].some(
      (one) => {
        const source = (kind as string) === 'Secret' ? one.secret : one.configMap;
        return source?.name === metadata.name && (source.items?.some(({ key }) => keys.includes(key)) ?? true);
      },
    ),
  );
  const mounts = pod.spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  return mounts.filter((mount) => volumes.some(({ name }) => name === mount.name));
}

/** A mount with a `subPath` keeps the files that it had when the container started. */
export const isUpdated = ({ subPath, subPathExpr }: VolumeMount): boolean => !subPath && !subPathExpr;

/** Whether a kubelet's write to this directory changes what the pod sees in one of the mounts. */
export const updatesFiles = (hostPath: string, pod: Pod, mounts: readonly VolumeMount[]): boolean =>
  hostPath.includes(pod.metadata.uid ?? '') &&
  mounts.some((mount) => isUpdated(mount) && hostPath.endsWith(`/${mount.name}`));
