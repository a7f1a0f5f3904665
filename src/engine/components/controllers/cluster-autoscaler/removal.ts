/** Taints a node, evicts its pods and deletes its machine. Source: cluster-autoscaler/core/scaledown/actuation */

import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { DELETION_CANDIDATE, TO_BE_DELETED } from '../../../../model/machines/autoscaler-taints.ts';
import { hasEnded } from '../../../../model/pods/pod-status.ts';
import { cloudCall, errorOf } from '../../../api/client/cloud-api.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { pathOf } from '../../../api/client/writes.ts';
import { fromRFC3339 } from '../../../api/time.ts';
import { type ControllerContext, DONE, type Outcome, type Progress } from '../controller.ts';
import type { Scan } from './groups.ts';
import { info, statusEvent, warn } from './report.ts';
import type { Settings } from './settings.ts';
import { belongsToNode, isDaemon } from './snapshot.ts';
import { type AutoscalerState, coolDown, type Removal } from './state.ts';
import { type Mark, marking, markOf } from './taints.ts';

/** The scheduler has seen the taint by then. */
const AFTER_TAINT_MS = 5_000;
const EVICT_AGAIN_MS = 10_000;
const POLL_MS = 5_000;
/** How long a pod may outlast its grace period. */
const HEADROOM_MS = 30_000;
const EVICTS_DAEMON = 'cluster-autoscaler.kubernetes.io/enable-ds-eviction';
const NOW = { periodic: false };

/** Such a pod should have been gone long ago, as on a dead node. It neither counts nor is waited for. */
export function isLongTerminating({ metadata, spec }: Pod, { wallNow }: ControllerContext): boolean {
  const graceMs = (spec.terminationGracePeriodSeconds ?? 30) * 1000;
  return fromRFC3339(metadata.deletionTimestamp ?? '') + graceMs + HEADROOM_MS < wallNow;
}

export const hasToMove = (pod: Pod, context: ControllerContext): boolean =>
  !belongsToNode(pod) && !hasEnded(pod) && !isLongTerminating(pod, context);

export function beginRemoval({ state, settings, context }: Scan, node: Node, pods: readonly Pod[]): void {
  const { name } = node.metadata;
  const isDrain = pods.length > 0;
  const message = isDrain
    ? `Scale-down: removing node ${name}, pods to reschedule: ${pods.map(({ metadata }) => metadata.name).join(',')}`
    : `Scale-down: removing empty node "${name}"`;
  info(context, isDrain ? 'actuator.go:269' : 'actuator.go:176', message);
  statusEvent(context, 'Normal', isDrain ? 'ScaleDown' : 'ScaleDownEmpty', message);
  state.removals.set(name, { isDrain });
  state.judged.set(name, { verdict: { because: 'leaving' }, since: context.now });
  coolDown(state, context.now + settings.afterDeleteMs);
}

/** The taint that a node should have. */
export function wantedMark({ removals, judged }: AutoscalerState, name: string): Mark | undefined {
  if (removals.has(name)) return TO_BE_DELETED;
  return judged.get(name)?.verdict.because === 'unneeded' ? DELETION_CANDIDATE : undefined;
}

export function syncNode(state: AutoscalerState, name: string, context: ControllerContext): Outcome {
  const node = context.store<Node>('nodes').get(name);
  const removal = state.removals.get(name);
  if (removal !== undefined && (removal.taintedAt !== undefined || node === undefined))
    return drain(state, name, removal, context);
  const mark = wantedMark(state, name);
  if (node === undefined || (removal === undefined && (markOf(node) === mark || !state.judged.has(name)))) return DONE;
  return { calls: [marking(node, mark, context.wallNow)], progress: mark ?? 'unmarked' };
}

function drain(state: AutoscalerState, name: string, removal: Removal, context: ControllerContext): Outcome {
  const { evictionMs, terminationSeconds } = state.settings as Settings;
  const elapsedMs = context.now - (removal.taintedAt ?? context.now) - AFTER_TAINT_MS;
  const daemons = removal.hasEvictedDaemons ? [] : daemonsToEvict(state, name, removal, context);
  if (daemons.length > 0) {
    state.removals.set(name, { ...removal, hasEvictedDaemons: true });
    for (const pod of daemons) context.event(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down');
    return { calls: daemons.map((pod) => evicting(pod, terminationSeconds)), progress: 'daemons-evicted' };
  }
  const pods = podsToMove(name, context);
  if (pods.length === 0 || !context.store('nodes').has(name))
    return { calls: [cloudCall({ action: 'DeleteInstance', name })], progress: 'deleted' };
  const staying = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  if (staying.length > 0 && elapsedMs > evictionMs) {
    for (const pod of staying) context.event(pod, 'Warning', 'ScaleDownFailed', 'failed to delete pod for ScaleDown');
    return giveUp(
      state,
      name,
      `failed to drain the node, aborting ScaleDown: Failed to drain node /${name}, due to following errors: [failed to evict pod ${objectKey(staying[0] as Pod)} within allowed timeout]`,
      context,
    );
  }
  if (elapsedMs > evictionMs + terminationSeconds * 1000 + HEADROOM_MS)
    return giveUp(
      state,
      name,
      `failed to drain the node, aborting ScaleDown: Failed to drain node /${name}: pods remaining after timeout`,
      context,
    );
  if (staying.length === 0) {
    context.enqueueAfter(name, POLL_MS, NOW);
    return DONE;
  }
  if (elapsedMs < EVICT_AGAIN_MS)
    for (const pod of staying) context.event(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down');
  return { calls: staying.map((pod) => evicting(pod, terminationSeconds)), progress: 'evicted' };
}

/** They get the chance to end gracefully, but nobody waits for them. Source: utils/daemonset/daemonset.go (PodsToEvict) */
function daemonsToEvict(state: AutoscalerState, node: string, { isDrain }: Removal, context: ControllerContext): Pod[] {
  const { evictsDaemonsOfEmpty, evictsDaemonsOfOccupied } = state.settings as Settings;
  const usual = String(isDrain ? evictsDaemonsOfOccupied : evictsDaemonsOfEmpty);
  return context
    .store<Pod>('pods')
    .by('node', node)
    .filter((pod) => isDaemon(pod) && (pod.metadata.annotations?.[EVICTS_DAEMON] ?? usual) === 'true');
}

export const podsToMove = (node: string, context: ControllerContext): Pod[] =>
  context
    .store<Pod>('pods')
    .by('node', node)
    .filter((pod) => hasToMove(pod, context));

function evicting(pod: Pod, mostSeconds: number): Call {
  const { name, namespace } = pod.metadata;
  const gracePeriodSeconds = Math.min(pod.spec.terminationGracePeriodSeconds ?? 30, mostSeconds);
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace },
    deleteOptions: { gracePeriodSeconds },
  };
  return { method: 'POST', path: `${pathOf(pod)}/eviction`, body };
}

export function resumeNode(
  state: AutoscalerState,
  name: string,
  progress: Progress,
  answers: readonly Answer[],
  context: ControllerContext,
): Outcome {
  const answer = answers[0] as Answer;
  const removal = state.removals.get(name);
  if (progress === 'daemons-evicted') return syncNode(state, name, context);
  if (progress === 'evicted') {
    context.enqueueAfter(name, answers.every(isSuccess) ? POLL_MS : EVICT_AGAIN_MS, NOW);
    return DONE;
  }
  if (progress === 'deleted') {
    if (!isSuccess(answer)) return giveUp(state, name, `failed to delete node: ${errorOf(answer)}`, context);
    finish(state, name, context);
    // As some real providers do. With others, the Node stays until the cloud controller finds its machine missing.
    return { calls: [{ method: 'DELETE', path: `/api/v1/nodes/${name}` }] };
  }
  if (answer.status === 409) return { retry: errorOf(answer) };
  const dueAt = state.judged.get(name)?.verdict.dueAt;
  if (progress === DELETION_CANDIDATE && isSuccess(answer) && dueAt !== undefined)
    context.announce({ say: 'node-unneeded', node: name, waitMs: Math.ceil((dueAt - context.now) / 1000) * 1000 });
  if (progress !== TO_BE_DELETED || removal === undefined) return DONE;
  if (!isSuccess(answer)) {
    // Only a failure at the taint reaches the main loop, which then pauses. Source: core/static_autoscaler.go
    coolDown(state, context.now + (state.settings as Settings).afterFailureMs);
    return giveUp(state, name, `failed to mark the node as toBeDeleted/unschedulable: ${errorOf(answer)}`, context);
  }
  state.removals.set(name, { ...removal, taintedAt: context.now });
  context.event(answer.body as Node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable');
  context.announce({ say: 'node-removal-begins', node: name, pods: podsToMove(name, context).length });
  context.enqueueAfter(name, AFTER_TAINT_MS, NOW);
  return DONE;
}

function finish(state: AutoscalerState, name: string, context: ControllerContext): void {
  const { isDrain } = state.removals.delete(name) as Removal;
  const node = context.store<Node>('nodes').get(name);
  if (node) context.event(node, 'Normal', 'ScaleDown', 'nodes removed by cluster autoscaler');
  if (isDrain) statusEvent(context, 'Normal', 'ScaleDown', `Scale-down: node ${name} removed with drain`);
  else statusEvent(context, 'Normal', 'ScaleDownEmpty', `Scale-down: empty node ${name} removed`);
  state.judged.delete(name);
}

/** The next scan takes the taint off, and judges the node anew. */
function giveUp(state: AutoscalerState, name: string, why: string, context: ControllerContext): Outcome {
  const node = context.store<Node>('nodes').get(name);
  warn(context, 'delete_in_batch.go:197', `Scale-down: couldn't delete node "${name}", ${why}`);
  if (node) context.event(node, 'Warning', 'ScaleDownFailed', why);
  state.removals.delete(name);
  state.judged.delete(name);
  return DONE;
}
