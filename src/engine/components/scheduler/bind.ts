import type { PersistentVolume, Pod } from '../../../model/api/generated/types.ts';
import { objectKey } from '../../api/client/informer.ts';
import { type Answer, type Call, isSuccess } from '../../api/client/messages.ts';
import type { Delta } from '../../api/client/state.ts';
import { failureOf, patchingStatus, replacing } from '../../api/client/writes.ts';
import { annotated, claimedBy, claimKeyOf, isFullyBound } from '../../api/volume-matching.ts';
import { SELECTED_NODE } from '../../api/volumes.ts';
import { cancel, timer } from '../../kernel/types.ts';
import { isReachable, planClaims } from '../../scheduling/plugins/volume-binding.ts';
import type { ClaimPlan, StorageCache } from '../../scheduling/storage.ts';
import type { Binding } from './core.ts';
import type { QueuedPod } from './queue.ts';
import { ask, record, reportFailure, STATUS_TAG, type Turn } from './report.ts';

/** What comes back with the answer to a binding, or to a write that prepares one. */
export interface BindTag {
  readonly bind: string;
  readonly uid: string;
  readonly isOfClaim?: true;
}

export const CLAIMS_TIMER = 'claims/';
/** bindTimeoutSeconds of VolumeBinding. */
const CLAIMS_TIMEOUT_MS = 600_000;

/**
 * Counts the pod on its node and binds it there; first its claims have to be bound, if they waited for this choice.
 * Source: pkg/scheduler/schedule_one.go (bindingCycle), framework/plugins/volumebinding/binder.go (BindPodVolumes)
 */
export function bind(turn: Turn, item: QueuedPod, nodeName: string): void {
  const { cache, bindings } = turn.state.core;
  const { pod, key, cause } = item;
  const { hasClaims } = cache.shapes.of(pod);
  const plans = hasClaims ? planClaims(cache.storage, pod, cache.nodes[cache.slotOf(nodeName)!]!) : [];
  cache.nominations.delete(key);
  cache.assume(pod, nodeName);
  const binding = { item, nodeName };
  bindings.set(key, binding);
  if (plans.length === 0) {
    sendBinding(turn, binding, cause);
    return;
  }
  cache.storage.plans.set(key, plans);
  ask(turn, patchingStatus(pod, { nominatedNodeName: nodeName }), STATUS_TAG, cause);
  const tag: BindTag = { bind: key, uid: pod.metadata.uid ?? '', isOfClaim: true };
  for (const write of plans.flatMap((plan) => writesFor(cache.storage, plan))) ask(turn, write, tag, cause);
  turn.effects.push(timer(CLAIMS_TIMER + key, CLAIMS_TIMEOUT_MS, { periodic: true, cause }));
}

/** A volume learns of its claim, or a claim of the node that its volume is to be made for. */
function writesFor({ claims, volumes }: StorageCache, plan: ClaimPlan): Call[] {
  const claim = claims.get(plan.claim)!;
  const volume = volumes.get(plan.volume ?? '');
  if (volume) return volume.spec.claimRef ? [] : [replacing(claimedBy(volume, claim))];
  return claim.metadata.annotations?.[SELECTED_NODE]
    ? []
    : [replacing(annotated(claim, { [SELECTED_NODE]: plan.node }))];
}

function sendBinding(turn: Turn, { item, nodeName }: Binding, cause: number): void {
  const { namespace = '', name = '', uid = '' } = item.pod.metadata;
  const body = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name, namespace, uid },
    target: { kind: 'Node', name: nodeName },
  };
  const tag: BindTag = { bind: item.key, uid };
  ask(turn, { method: 'POST', path: `/api/v1/namespaces/${namespace}/pods/${name}/binding`, body }, tag, cause);
}

/** A claim or a volume has changed: pods that wait for it are bound, or go back into the queue. */
export function followClaims(turn: Turn, { type, object, old }: Delta): void {
  const isClaim = object.kind === 'PersistentVolumeClaim';
  if (!isClaim && object.kind !== 'PersistentVolume') return;
  // It served an earlier claim of that name.
  if (!isClaim && (object as PersistentVolume).status?.phase === 'Released') return;
  const claim = isClaim ? objectKey(object) : claimKeyOf(object as PersistentVolume);
  const { name, annotations } = object.metadata;
  const isGivenBack =
    old?.metadata.annotations?.[SELECTED_NODE] !== undefined && annotations?.[SELECTED_NODE] === undefined;
  for (const key of [...turn.state.core.cache.storage.plans.keysBy('claim', claim)]) {
    if (type === 'delete')
      giveUpClaims(
        turn,
        key,
        `binding volumes: failed to check binding: ${object.kind.toLowerCase()} "${name}" not found`,
      );
    else if (isGivenBack) giveUpClaims(turn, key, `binding volumes: provisioning failed for PVC "${name}"`);
    else bindIfClaimsAreBound(turn, key);
  }
}

function bindIfClaimsAreBound(turn: Turn, key: string): void {
  const { cache, bindings } = turn.state.core;
  const { plans, claims, volumes } = cache.storage;
  const binding = bindings.get(key)!;
  const node = cache.nodes[cache.slotOf(binding.nodeName) ?? -1];
  for (const plan of plans.get(key) ?? []) {
    const claim = claims.get(plan.claim);
    const volume = claim && isFullyBound(claim) ? volumes.get(claim.spec.volumeName ?? '') : undefined;
    if (volume === undefined) return;
    if (node && isReachable(volume, node)) continue;
    giveUpClaims(
      turn,
      key,
      `binding volumes: pv "${volume.metadata.name}" node affinity doesn't match node "${plan.node}": no matching NodeSelectorTerms`,
    );
    return;
  }
  stopWaiting(turn, key);
  sendBinding(turn, binding, turn.env.messageId);
}

/** The claims of a pod were not bound as planned: it is scheduled anew. */
export function giveUpClaims(turn: Turn, key: string, why: string): void {
  if (!stopWaiting(turn, key)) return;
  const { bindings, queue } = turn.state.core;
  unbind(turn, bindings.get(key)!, `running PreBind plugin "VolumeBinding": ${why}`);
  queue.move({ type: 'storageChanged' }, turn.env.now, turn.env.messageId);
}

function stopWaiting({ state, effects }: Turn, key: string): boolean {
  effects.push(cancel(CLAIMS_TIMER + key));
  return state.core.cache.storage.plans.delete(key) !== undefined;
}

/** Takes the API server's answer to what `bind` sent. */
export function bindingAnswered(turn: Turn, tag: BindTag, answer: Answer): void {
  const { bindings } = turn.state.core;
  const binding = bindings.get(tag.bind);
  // The pod was deleted meanwhile, and perhaps made again.
  if (binding === undefined || (binding.item.pod.metadata.uid ?? '') !== tag.uid) return;
  if (tag.isOfClaim) {
    if (!isSuccess(answer)) giveUpClaims(turn, tag.bind, failureOf(answer));
  } else if (isSuccess(answer)) {
    bindings.delete(tag.bind);
    const note = `Successfully assigned ${tag.bind} to ${binding.nodeName}`;
    record(turn, { pod: binding.item.pod, type: 'Normal', reason: 'Scheduled', action: 'Binding', note }, answer.cause);
  } else unbind(turn, binding, `running Bind plugin "DefaultBinder": ${failureOf(answer)}`);
}

function unbind(turn: Turn, { item, nodeName }: Binding, why: string): void {
  const { core, client } = turn.state;
  const { now, messageId: cause } = turn.env;
  const { pod, key } = item;
  core.bindings.delete(key);
  core.cache.forget(key);
  core.queue.move({ type: 'podDeleted', pod: { ...pod, spec: { ...pod.spec, nodeName } } }, now, cause);
  const current = client.informers.pods!.objects.get(key) as Pod | undefined;
  if (current === undefined || current.spec.nodeName) return;
  const again = { ...item, pod: current, cause };
  core.queue.addError(again, now);
  reportFailure(turn, again, 'SchedulerError', why);
}
