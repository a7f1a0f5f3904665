/** The kubelet's side of probes that are skipped (runtime/shortcuts/). */

import type { Container, Probe } from '../../../../model/api/generated/types.ts';
import { PROBE_HISTORY } from '../../../../model/protocol/node-details.ts';
import { extended } from '../../../api/share.ts';
import { skipsHeartbeat } from '../../../api/shortcuts/heartbeats.ts';
import { cancel, FORGOTTEN, send, timer } from '../../../kernel/types.ts';
import type { Kubelet } from '../kubelet.ts';
import { withResult } from '../probe-history.ts';
import type { PodWorker, ProbeWorker } from '../state.ts';

/** The period with which the kubelet offers to skip a probe if it passes now; 0 if further passes could still change its result. */
export function offerFor({ env }: Kubelet, { type, result, last, run }: ProbeWorker, spec: Probe): number {
  const { successThreshold = 1, periodSeconds = 10, timeoutSeconds = 1 } = spec;
  const isDecided = result === 'success' || (last === 'success' ? run : 0) + 1 >= successThreshold;
  // A command that takes longer than the period is run less often.
  const keepsPeriod = !spec.exec || timeoutSeconds <= periodSeconds;
  // The skipped lines of a log file are counted by the node's clock.
  const maySkip = env.heartbeats !== undefined && env.wallNow === env.now;
  return maySkip && type !== 'startup' && isDecided && keepsPeriod ? periodSeconds * 1000 : 0;
}

/** Stops the timer of a probe that the runtime calls steady, and gives its period; 0 for any other. */
export function steadyPeriod(
  k: Kubelet,
  key: string,
  { everyMs }: ProbeWorker,
  answer: { isSteady?: boolean },
): number {
  if (!answer.isSteady || everyMs === 0) return 0;
  k.out.push(cancel(`probe/${key}`));
  return everyMs;
}

/** A probe as it is at a time, with the passes that were skipped until then. */
export const probeAt = (probe: ProbeWorker, now: number): ProbeWorker =>
  probe.everyMs > 0 && !probe.isOpen
    ? passed(probe, Math.floor(Math.max(0, now - probe.probedAt) / probe.everyMs))
    : probe;

function passed(probe: ProbeWorker, times: number, probedAt = probe.probedAt + times * probe.everyMs): ProbeWorker {
  let { forDisplay } = probe;
  for (let i = Math.min(times, PROBE_HISTORY); i > 0; i--) forDisplay = withResult(forDisplay, true);
  return extended(probe, { run: probe.run + times, probedAt, forDisplay });
}

/** The probes of a pod, or of all pods, were steady until then. They go on in their periods. */
export function resumeProbes({ state: { probes }, env, out }: Kubelet, uid: string | undefined, until: number): void {
  for (const key of [...(uid === undefined ? probes.keys() : probes.keysBy('pod', uid))]) {
    const probe = probeAt(probes.get(key) as ProbeWorker, until);
    if (probe.everyMs === 0) continue;
    probes.set(key, { ...probe, everyMs: 0 });
    const afterMs = probe.probedAt + probe.everyMs - env.now;
    if (!probe.isOpen) out.push(timer(`probe/${key}`, afterMs, { periodic: true, cause: FORGOTTEN }));
  }
}

/** The liveness probes of a pod that is ending stop, so the runtime must not count them any longer. */
export function askToResume({ state, env, out }: Kubelet, podUid: string): void {
  if (state.probes.by('pod', podUid).some(({ everyMs }) => everyMs > 0))
    out.push(send(`containerd@${env.host}`, { type: 'resumeProbes', podUid }, { periodic: true }));
}

/** Programs whose probes fail only after a failure in the cluster, and leave no trace in a log. */
const SYSTEM_IMAGE =
  /^registry\.k8s\.io\/(kube-apiserver|kube-controller-manager|kube-scheduler|etcd|coredns\/coredns):/;

/** Their probes are heartbeats, which a quiet cluster counts as passed. */
export function skipsSystemProbe(
  k: Kubelet,
  worker: PodWorker,
  { image = '' }: Container,
  spec: Probe,
  key: string,
): boolean {
  if (!spec.httpGet || !SYSTEM_IMAGE.test(image)) return false;
  const probe = k.state.probes.get(key) as ProbeWorker;
  const hasSucceeded = probe.last === 'success' && probe.result === 'success' && !probe.isOpen;
  const isSkipped = skipsHeartbeat(k.env, `probe/${worker.key}/${probe.type}`, hasSucceeded);
  if (isSkipped) k.state.probes.set(key, passed(probe, 1, k.env.now));
  return isSkipped;
}
