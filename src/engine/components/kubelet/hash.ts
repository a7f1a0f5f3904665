import type { Container } from '../../../model/api/generated/types.ts';

/**
 * Hash of a container's name and image: a change of either replaces the running container.
 * Source: pkg/kubelet/container/helpers.go (HashContainer)
 */
export const hashOf = ({ name, image = '' }: Container): string => fnv(`${name} ${image}`);

/**
 * What a back-off is counted for, beside the pod: a change of it starts anew.
 * Source: pkg/kubelet/kuberuntime/helpers.go (GetBackoffKey)
 */
export function backOffHash({ name, image = '', resources }: Container): string {
  return `${name} ${fnv(`${image} ${JSON.stringify(resources ?? {})}`)}`;
}

function fnv(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16);
}
