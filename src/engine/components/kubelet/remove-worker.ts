import type { Answer } from '../../api/client/index.ts';
import { cancel } from '../../kernel/types.ts';
import type { RemovePodSandbox } from '../../os/cri/messages.ts';
import { release } from './admission.ts';
import { releaseClaims } from './claims.ts';
import { callRuntime, type Kubelet, update } from './kubelet.ts';
import { releaseObjects } from './pod-objects.ts';
import { stopProbes } from './probes.ts';
import type { PodWorker } from './state.ts';
import { checkManifests } from './static-pods.ts';
import { retryLater } from './status-manager.ts';

/** Nothing is left to do for the pod: forget it, and have the runtime remove what it kept. */
export function removeWorker(k: Kubelet, worker: PodWorker): void {
  const { state } = k;
  const { uid } = worker;
  for (const podSandboxId of sandboxesOf(worker)) {
    callRuntime<RemovePodSandbox>(k, { type: 'removePodSandbox', podSandboxId }, { uid });
  }
  release(k, worker);
  releaseClaims(k, worker);
  stopProbes(k, uid);
  state.pods.delete(uid);
  state.due.delete(uid);
  state.waiting.delete(uid);
  state.unpublished.delete(uid);
  for (const backOffs of [state.backOffs, state.imageBackOffs])
    for (const key of [...backOffs.keysBy('pod', uid)]) backOffs.delete(key);
  for (const timer of ['retry', 'deadline', 'mount', 'volume']) k.out.push(cancel(`${timer}/${uid}`));
  releaseObjects(k, worker);
  if (worker.isStatic) checkManifests(k);
}

export function sandboxesOf({ sandbox, oldSandboxes }: Pick<PodWorker, 'sandbox' | 'oldSandboxes'>): string[] {
  return sandbox ? [...oldSandboxes, sandbox.id] : [...oldSandboxes];
}

/** The API server has answered the deletion of the object of a pod that is done. */
export function deletionAnswered(k: Kubelet, uid: string, answer: Answer): void {
  const worker = k.state.pods.get(uid);
  if (worker === undefined) return;
  const isGone = answer.status === 404 || answer.status === 409;
  if (isGone) removeWorker(k, worker);
  else if (answer.status !== 200) {
    update(k, worker, { deleting: false });
    retryLater(k, uid);
  }
}
