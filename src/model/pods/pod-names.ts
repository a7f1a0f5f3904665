import type { Pod } from '../api/generated/types.ts';

/** `web-q2xkd` for `web-7c9f5d8b6-q2xkd`: what tells a pod from its siblings, short enough to stand under its icon. */
export function shortPodName(pod: Pod, limit = 10): string {
  const name = pod.metadata.name ?? '';
  const hash = pod.metadata.labels?.['pod-template-hash'];
  const spoken = hash === undefined ? name : name.replace(`-${hash}-`, '-');
  if (spoken.length <= limit) return spoken;
  const suffix = spoken.slice(spoken.lastIndexOf('-') + 1);
  if (suffix.length > limit - 3) return `${spoken.slice(0, limit - 1)}…`;
  return `${spoken.slice(0, limit - suffix.length - 1)}…${suffix}`;
}
