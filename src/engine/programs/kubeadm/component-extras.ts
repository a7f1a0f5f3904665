/** What a ClusterConfiguration adds to the control plane's manifests. Source: cmd/kubeadm/app/phases/controlplane */

import type { EnvVar, Pod } from '../../../model/api/generated/types.ts';
import { isFields } from '../../../model/api/unvalidated.ts';

export interface ComponentExtras {
  readonly extraArgs?: readonly { readonly name: string; readonly value: string }[];
  readonly extraEnvs?: readonly EnvVar[];
  readonly extraVolumes?: readonly {
    readonly name: string;
    readonly hostPath: string;
    readonly mountPath: string;
    readonly readOnly?: boolean;
    readonly pathType?: string;
  }[];
}

export const EXTRAS_SHAPE = {
  extraArgs: [{ name: 'string', value: 'string' }],
  extraEnvs: [{ name: 'string', value: 'string', valueFrom: 'any' }],
  extraVolumes: [{ name: 'string', hostPath: 'string', mountPath: 'string', readOnly: 'bool', pathType: 'string' }],
} as const;

export const SECTIONS = {
  'kube-apiserver': 'apiServer',
  'kube-controller-manager': 'controllerManager',
  'kube-scheduler': 'scheduler',
} as const;

/** Before v1beta4, `extraArgs` and `kubeletExtraArgs` were maps. */
export function withListedArguments(value: unknown): unknown {
  if (!isFields(value)) return value;
  const entries = Object.entries(value).map(([field, inner]) =>
    /^(kubeletE|e)xtraArgs$/.test(field) && isFields(inner)
      ? [field, Object.entries(inner).map(([name, text]) => ({ name, value: String(text) }))]
      : [field, withListedArguments(inner)],
  );
  return Object.fromEntries(entries);
}

export function withExtras(pod: Pod, { extraArgs = [], extraEnvs, extraVolumes = [] }: ComponentExtras): Pod {
  const containers = pod.spec.containers.map(({ command = [], volumeMounts = [], ...container }) => ({
    ...container,
    ...(extraEnvs && { env: extraEnvs }),
    command: [
      ...command.filter((flag) => !extraArgs.some(({ name }) => flag.startsWith(`--${name}=`))),
      ...extraArgs.map(({ name, value }) => `--${name}=${value}`),
    ],
    volumeMounts: [
      ...volumeMounts,
      ...extraVolumes.map(({ name, mountPath, readOnly }) => ({ name, mountPath, ...(readOnly && { readOnly }) })),
    ],
  }));
  const added = extraVolumes.map(({ name, hostPath: path, pathType: type }) => ({
    name,
    hostPath: { path, ...(type && { type }) },
  }));
  return { ...pod, spec: { ...pod.spec, containers, volumes: [...(pod.spec.volumes ?? []), ...added] } } as Pod;
}
