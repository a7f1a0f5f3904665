import type { Mirror } from '../../mirror/mirror.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { podState } from '../../model/pods/pod-status.ts';
import type { AppLine } from './line.ts';

export const machinesOff = (mirror: Mirror): string[] =>
  mirror.machineNames().filter((name) => mirror.machine(name)?.powered === false);

/** Pods that still count as ready on machines that are off. */
export function powerLine(
  key: string,
  app: string,
  groups: readonly (readonly Pod[])[],
  off: ReadonlySet<string>,
): AppLine | undefined {
  if (off.size === 0) return undefined;
  const dead = groups.flat().filter((pod) => off.has(pod.spec.nodeName ?? '') && podState(pod).look === 'running');
  const [node] = dead.map(({ spec }) => spec.nodeName).sort();
  if (node === undefined) return undefined;
  const brief = { say: 'app-unpowered', app, pods: dead.length } as const;
  return { of: key, to: `Node//${node}`, state: 'waits', brief, why: { say: 'node-off-unnoticed', node } };
}
