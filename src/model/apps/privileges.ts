/** As whom a workload's pods act, and what gives them power over their node. */
import type { Pod } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyOf } from '../objects/keys.ts';
import { podTemplateOf } from '../objects/references.ts';

export function accountKeyOf(workload: KubernetesObject): string {
  const { serviceAccountName, serviceAccount } = podTemplateOf(workload)?.spec ?? {};
  return keyOf('ServiceAccount', workload.metadata.namespace, serviceAccountName || serviceAccount || 'default');
}

export const privilegesOf = ({ spec }: Pod): string[] => [
  ...(spec.hostPID ? ['hostPID: true'] : []),
  ...[...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ name, securityContext: context }, index) => {
    const power = context?.privileged
      ? 'privileged'
      : context?.capabilities?.add?.find((one) => /SYS_ADMIN|ALL/.test(one));
    return power ? `${index < spec.containers.length ? '' : 'initContainer '}${name}: ${power}` : [];
  }),
  ...(spec.volumes ?? []).flatMap(({ hostPath: { path = '' } = {} }) =>
    /^\/$|(docker|containerd|crio)\.sock$/.test(path) ? `hostPath: ${path}` : [],
  ),
];
