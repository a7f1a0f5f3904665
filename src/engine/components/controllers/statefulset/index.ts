import type { ControllerRevision, Pod, StatefulSet } from '../../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../../model/api/object.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { pathOf } from '../../../api/client/writes.ts';
import { ordinalOf } from '../../../api/ordinals.ts';
import { deepEqual } from '../../../api/share.ts';
import { beginClaims, type ClaimRound, proceedClaims } from '../claim-round.ts';
import { type Claims, newClaims, observeOwner, observePod } from '../claims.ts';
import { type Controller, type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { asking, deleteCall, statusCall } from '../object-calls.ts';
import { STATEFUL_SET } from '../on-demand.ts';
import { errorOf, readySince, SLOW_START_BATCH } from '../pod-control.ts';
import { type ActionBatches, type PodAction, planFor, statusOf, type World } from './plan.ts';
import { expiredRevisions, revisionsOf } from './revisions.ts';

/** The first action of each of the first `size` pods of the plan is under way. */
interface ActionRound {
  readonly stage: 'actions';
  readonly set: StatefulSet;
  readonly plan: ActionBatches;
  readonly size: number;
  /** What is written afterwards, of the pods as they were before. */
  readonly books: readonly Call[];
}
type Round = ClaimRound | ActionRound | { readonly stage: 'failed'; readonly error: string };

/**
 * Gives each ordinal of a StatefulSet its pod and its claims. It needs no expectations: a second pod of one name is
 * refused. Source: pkg/controller/statefulset/stateful_set.go
 */
export const statefulSetController: Controller<{ readonly claims: Claims }> = {
  ...STATEFUL_SET,
  awaitsWrites: { Pod: 'pods', StatefulSet: 'statefulsets', PersistentVolumeClaim: 'persistentvolumeclaims' },
  workers: 5,
  create: () => ({ claims: newClaims('StatefulSet') }),
  observe({ claims }, delta, context) {
    const { informer, object, old, type } = delta;
    if (informer === 'statefulsets') {
      observeOwner(claims, delta, context.store('pods'));
      context.enqueue(objectKey(object));
    } else if (informer !== 'persistentvolumeclaims') {
      if (informer === 'pods') for (const key of observePod(claims, delta)) context.enqueue(key);
      wakeOwner(object, context);
      if (old) wakeOwner(old, context);
    } else if (type === 'delete') {
      // A pod may have waited for the claim of its forerunner to go.
      for (const key of context.store('statefulsets').keysBy('namespace', object.metadata.namespace ?? ''))
        context.enqueue(key);
    }
  },
  sync({ claims }, key, context) {
    const set = context.store<StatefulSet>('statefulsets').get(key);
    if (set === undefined) return DONE;
    const adoption = beginClaims(claims, key, set, pathOf(set), context.store('pods'), isNamedFor(set));
    if (adoption) return adoption;
    const world = worldOf(set, context);
    if (Array.isArray(world)) return { calls: world };
    const plan = planFor(world);
    const books = keepBooks(world, context);
    if (plan.length === 0) return books;
    return carryOut({ stage: 'actions', set, plan, size: SLOW_START_BATCH, books: books.calls ?? [] }, context);
  },
  resume({ claims }, key, progress, answers, context) {
    const round = progress as unknown as Round;
    if (round.stage === 'failed') return { retry: round.error };
    if (round.stage === 'actions') return afterActions(round, answers, context);
    const mayBelong = round.stage === 'recheck' ? isNamedFor(round.owner as StatefulSet) : undefined;
    return proceedClaims(claims, key, round, answers, context.store('pods'), mayBelong);
  },
};

const isNamedFor =
  (set: StatefulSet) =>
  (pod: Pod): boolean =>
    ordinalOf(set, pod) !== undefined;

function wakeOwner(object: KubernetesObject, context: ControllerContext): void {
  const owner = controllerOf(object);
  if (owner?.kind === 'StatefulSet') context.enqueue(`${object.metadata.namespace}/${owner.name}`);
}

/** Or the writes of revisions that have to come first. */
function worldOf(set: StatefulSet, context: ControllerContext): World | Call[] {
  const revisions = revisionsOf(set, context.store('controllerrevisions'));
  if (Array.isArray(revisions)) return revisions;
  const pods = new Map<number, Pod>();
  for (const pod of context.store<Pod>('pods').by('controller', set.metadata.uid ?? '')) {
    const ordinal = ordinalOf(set, pod);
    if (ordinal !== undefined) pods.set(ordinal, pod);
  }
  return { set, pods, ...revisions, claims: context.store('persistentvolumeclaims'), now: context.wallNow };
}

function carryOut(round: ActionRound, context: ControllerContext): Outcome {
  const calls: Call[] = [];
  for (const [action] of round.plan.slice(0, round.size) as [PodAction][]) {
    if (typeof action.call === 'string') {
      tell(round.set, action, action.call, context);
      return conclude(round, action.call);
    }
    calls.push(action.call);
  }
  return asking(calls, round);
}

function afterActions(round: ActionRound, answers: readonly Answer[], context: ControllerContext): Outcome {
  const { set, size } = round;
  const errors = answers.flatMap((answer, i) => {
    const action = round.plan[i]?.[0] as PodAction;
    const isGone =
      action.verb === 'Delete' && answer.status === 404 && hasFeature(context.version, 'StatefulSetIgnoresMissingPod');
    const error = isSuccess(answer) || isGone ? undefined : errorOf(answer);
    // What exists already was only not in the cache yet.
    if (answer.status !== 409) tell(set, action, error, context);
    return error ?? [];
  });
  const plan = round.plan
    .map((actions, i) => (i < size ? actions.slice(1) : actions))
    .filter((actions) => actions.length > 0);
  if (errors.length > 0 || plan.length === 0) return conclude(round, errors[0]);
  return carryOut({ ...round, plan, size: plan.length < round.plan.length ? size * 2 : size }, context);
}

/** Source: pkg/controller/statefulset/stateful_pod_control.go (recordPodEvent, recordClaimEvent) */
function tell(
  set: StatefulSet,
  { verb, pod, claim }: PodAction,
  error: string | undefined,
  context: ControllerContext,
): void {
  if (verb === undefined) return;
  const whom = `Pod ${pod} in StatefulSet ${set.metadata.name}`;
  if (error === undefined) {
    context.event(
      set,
      'Normal',
      `Successful${verb}`,
      claim ? `${verb} Claim ${claim} ${whom} success` : `${verb} ${whom} successful`,
    );
    return;
  }
  if (claim)
    context.event(set, 'Warning', `Failed${verb}`, `${verb} Claim ${claim} for ${whom} failed error: ${error}`);
  context.event(
    set,
    'Warning',
    `Failed${verb}`,
    `${verb} ${whom} failed error: ${claim ? `failed to create PVC ${claim}: ` : ''}${error}`,
  );
}

/** The status is written also when an action has failed. A write of a claim alone is no news that would bring the key back. */
function conclude({ books: calls }: ActionRound, error: string | undefined): Outcome {
  if (error === undefined) return { calls, requeueAfterMs: LOOK_AGAIN_MS };
  return calls.length > 0 ? asking<Round>(calls, { stage: 'failed', error }) : { retry: error };
}

const LOOK_AGAIN_MS = 100;

/** Status and history; it comes back when the next pod has been ready for `minReadySeconds`. */
function keepBooks(world: World, context: ControllerContext): Outcome {
  const { set, pods, now } = world;
  const status = statusOf(world, context.version);
  const calls = expiredRevisions(world, context.store<ControllerRevision>('controllerrevisions')).map((one) =>
    deleteCall(one),
  );
  if (!deepEqual(status, set.status)) calls.push(statusCall(set, status));
  if (status.availableReplicas === (status.readyReplicas ?? 0)) return { calls };
  const waits = [...pods.values()]
    .map((pod) => (readySince(pod) ?? Number.NaN) + (set.spec.minReadySeconds ?? 0) * 1000 - now)
    .filter((ms) => ms > 0);
  return waits.length > 0 ? { calls, requeueAfterMs: Math.min(...waits) } : { calls };
}
