import type { Kubelet } from './kubelet.ts';
import type { ProbeWorker } from './state.ts';
import type { ProbeResults } from './status.ts';

export type ProbeType = ProbeWorker['type'];

export const keyOf = (uid: string, container: string, type: ProbeType): string => `${uid}/${container}/${type}`;

/** Results for the status and for the decision what to kill. */
export function probeResult(
  state: Kubelet['state'],
  uid: string,
  container: string,
  type: ProbeType,
  containerId: string | undefined,
): 'unknown' | 'success' | 'failure' {
  const probe = state.probes.get(keyOf(uid, container, type));
  return probe !== undefined && probe.containerId === containerId ? probe.result : 'unknown';
}

/** The probes of one pod as its status sees them. */
export function probeResults(state: Kubelet['state'], uid: string): ProbeResults {
  return { result: (container, type, containerId) => probeResult(state, uid, container, type, containerId) };
}
