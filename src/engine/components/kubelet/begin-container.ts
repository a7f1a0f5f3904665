import { backOffEnd, goDuration, MAX_BACK_OFF_MS, nextBackOff } from './backoff.ts';
import { observed } from './copied-pods.ts';
import { backOffHash } from './hash.ts';
import { ensureImage, imageFailed } from './image-pulls.ts';
import { volumePullFailure } from './image-volumes.ts';
import { isRestoring, type Kubelet, podEvent, podRef } from './kubelet.ts';
import { containerOf } from './resources.ts';
import { settingsOf } from './settings.ts';
import { containerFailed } from './start-container.ts';
import type { PodWorker } from './state.ts';
import { proceed } from './work.ts';

/**
 * Image, container, process, postStart hook: the next container is not begun before this one is through.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go (startContainer)
 */
export function beginContainer(k: Kubelet, worker: PodWorker, name: string): void {
  const container = containerOf(worker.pod, name);
  if (container === undefined) {
    proceed(k, worker);
    return;
  }
  const seen = observed(k, worker, container);
  if (seen?.is === 'waiting') {
    podEvent(k, worker.pod, 'Warning', 'Failed', `As in the real cluster: ${seen.message || seen.reason}`, name);
    containerFailed(k, worker, container, seen.reason ?? '', seen.message ?? '');
    return;
  }
  // Otherwise the copy would begin with more restarts than the real cluster had.
  if (seen?.is === 'exiting' && isRestoring(k))
    k.state.backOffs.set(`${worker.uid}/${backOffHash(container)}`, { delayMs: MAX_BACK_OFF_MS, at: k.env.wallNow });
  // Of a container that this sync has killed, only the run before it counts: that one had ended when the sync began.
  const run = worker.plan?.running.includes(name) ? worker.before[name] : worker.runs[name];
  if (run?.state === 'EXITED') {
    const key = `${worker.uid}/${backOffHash(container)}`;
    const { backOffs } = k.state;
    const end = backOffEnd(backOffs.get(key), run.finishedAt, k.env.wallNow);
    if (end > 0) {
      const { delayMs } = backOffs.get(key) ?? { delayMs: 0 };
      const about = podRef(worker.pod);
      const text = `Back-off restarting failed container ${name} in pod ${about}`;
      podEvent(k, worker.pod, 'Warning', 'BackOff', text, name);
      const message = `back-off ${goDuration(delayMs)} restarting failed container=${name} pod=${about}`;
      containerFailed(k, worker, container, 'CrashLoopBackOff', message, end + k.env.now - k.env.wallNow);
      return;
    }
    const { maxRestartDelayMs } = settingsOf(k.state.config);
    backOffs.set(key, nextBackOff(backOffs.get(key), run.finishedAt, k.env.wallNow, maxRestartDelayMs));
  }
  const failure = volumePullFailure(worker, container);
  if (failure) imageFailed(k, worker, container, failure.reason, failure.message);
  else ensureImage(k, worker, container);
}
