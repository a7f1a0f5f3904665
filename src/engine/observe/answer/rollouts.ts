/** What workloads do as a whole: rollouts, scaling by an autoscaler, and Jobs. */
import { conditionOf, hasCondition, isReady } from '../../../model/api/conditions.ts';
import type {
  CronJob,
  Deployment,
  HorizontalPodAutoscaler,
  Job,
  Pod,
  StatefulSet,
} from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { templateOf } from '../../../model/api/pod-template.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFacts } from '../../../words/facts.ts';
import type { Write } from '../happenings/happening.ts';
import { hasRunOn, uidOf } from './look.ts';
import { type App, becomesReady, clauseOf, commonOf, isAmong, isLive, type Phase, revisionOf } from './phase.ts';
import { delayOfRollout } from './waits.ts';

const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history';

/** Undefined unless the pods have changed because their template did. A rollout that stalls is told as a trouble. */
export function rolloutOf(
  phase: Phase,
  app: App,
  lost: readonly Write<Pod>[],
  made: readonly Write<Pod>[],
): Clause[] | undefined {
  if (!traitsOf(app.object.kind).hasRollouts || !phase.to.objects.has(app.key)) return undefined;
  const revisions = new Set(app.before.filter(isLive).map(revisionOf));
  const live = app.after.filter(isLive);
  const revision = commonOf(live.map(revisionOf));
  const hasNewRevision = revisions.size > 0 && made.some(({ object }) => !revisions.has(revisionOf(object)));
  const dropped = lost.filter(({ object, isByUser }) => !isByUser && revisionOf(object) !== revision);
  const isByController = lost.every(({ isByUser }) => !isByUser);
  if (!live.every(isReady)) return hasNewRevision && isByController ? [] : undefined;
  if (revision === undefined) {
    const old = live.filter((pod) => revisions.has(revisionOf(pod))).length;
    const hasPartition = ((app.object as StatefulSet).spec.updateStrategy?.rollingUpdate?.partition ?? 0) > 0;
    const fact = { say: 'rollout-partial', app: app.name, updated: live.length - old, old, hasPartition } as const;
    if (!hasNewRevision || !isByController || old === 0) return undefined;
    // A slow rollout may still be under way.
    return [{ ...clauseOf(fact, 'decisive', made, [app.key]), ...(!phase.recording.isSettled && { isPassing: true }) }];
  }
  if (dropped.length === 0) return undefined;
  const apps = [app.name];
  const kept = live.filter((pod) => hasRunOn(pod, phase.from, phase.to));
  const isUndone = kept.length > 0 && !dropped.some(({ before }) => before && isReady(before));
  if (isUndone) return [clauseOf({ say: 'rollout-undone', count: kept.length, apps }, 'decisive', dropped, [app.key])];
  const [first] = made;
  if (first === undefined) return undefined;
  const owner = controllerOf(first.object)?.uid;
  const isDeployment = app.object.kind === 'Deployment';
  const isNew = phase.writes.some(({ before, object }) => !before && uidOf(object) === owner);
  // Source: pkg/controller/deployment/util, which notes the earlier revisions of a ReplicaSet that is used again.
  const isReused = phase.recording.objectWith(owner)?.metadata.annotations?.[REVISION_HISTORY] !== undefined;
  const isResumed = revisions.has(revision) && !isReused;
  const ready = app.writes.findLast(becomesReady);
  const fact: AnswerFacts['rollout-done'] = {
    count: made.length,
    apps,
    who: isDeployment ? 'deployment-controller' : first.who,
    set: isDeployment && isNew ? 'new' : isDeployment && isReused ? 'old' : 'none',
    ...(isResumed && { isResumed }),
    ...(!app.before.some(isReady) && { isRescue: true }),
    tookMs: (ready ?? first).at - (app.writes[0] ?? first).at,
    fewestReady: fewestReadyIn(app),
    isAtOnce: dropped.every(({ at }) => at <= first.at) && fewestReadyIn(app) === 0,
    isRecreate: (app.object as Deployment).spec.strategy?.type === 'Recreate',
    pods: made.length > 1 ? namesInOrder(app, made) : undefined,
  };
  const done = clauseOf({ say: 'rollout-done', ...fact }, 'decisive', [...made, ...dropped, ready ?? first], [app.key]);
  return [...delayOfRollout(phase, app, revision), done];
}

/** Only a StatefulSet's pods have names and an order that mean something. */
export const namesInOrder = ({ object }: App, writes: readonly Write<Pod>[]): string[] | undefined =>
  object.kind === 'StatefulSet' && (object as StatefulSet).spec.podManagementPolicy !== 'Parallel'
    ? writes.map((write) => write.object.metadata.name)
    : undefined;

function fewestReadyIn({ before, writes }: App): number {
  const ready = new Set(before.filter((pod) => isLive(pod) && isReady(pod)).map(uidOf));
  let fewest = ready.size;
  for (const { object, after } of writes) {
    if (after && isLive(after) && isReady(after)) ready.add(uidOf(object));
    else ready.delete(uidOf(object));
    fewest = Math.min(fewest, ready.size);
  }
  return fewest;
}

export function clausesOfWorkload(phase: Phase, app: App): Clause[] {
  const writes = phase.writes.filter(({ key }) => key === app.key);
  return [
    ...withheldRolloutOf(phase, app, writes),
    ...autoscalingOf(phase, app, writes),
    ...idleAutoscalerOf(phase, app),
    ...endOfJob(phase, app, writes),
    ...deadlineOf(phase, app, writes),
  ];
}

function deadlineOf(phase: Phase, app: App, writes: readonly Write[]): Clause[] {
  const write = writes.find(
    ({ change, object }) =>
      change === 'rollout-stuck' &&
      conditionOf(object as Deployment, 'Progressing')?.reason === 'ProgressDeadlineExceeded',
  );
  if (write === undefined) return [];
  return [
    clauseOf({ say: 'deadline-exceeded', app: app.name, afterMs: phase.delayOf(write) }, 'minor', [write], [app.key]),
  ];
}

/** A new template that no pod has got. */
function withheldRolloutOf(phase: Phase, app: App, writes: readonly Write[]): Clause[] {
  const textOf = (object: KubernetesObject): string => JSON.stringify(templateOf(object));
  const old = phase.from.same(app.object);
  const change = writes.find(({ isByUser }) => isByUser);
  if (app.object.kind === 'Pod' || !old || !change || textOf(old) === textOf(app.object)) return [];
  const pods = app.before.filter(isLive);
  const live = app.after.filter(isLive);
  if (pods.length === 0 || live.length !== pods.length || !live.every((pod) => isAmong(pod, pods))) return [];
  const { kind } = app.object;
  let because: AnswerFacts['rollout-withheld']['because'] = 'other';
  if (phase.to.hasStopped('controllers')) because = 'controller-manager';
  if ((app.object as Deployment).spec.paused) because = 'paused';
  if ((app.object as StatefulSet).spec.updateStrategy?.type === 'OnDelete') because = 'on-delete';
  if (!traitsOf(kind).hasRollouts) because = 'no-rollouts';
  const fact = { say: 'rollout-withheld', count: pods.length, apps: [app.name], because } as const;
  return kind === 'CronJob' ? [] : [clauseOf(fact, 'decisive', [change], [app.key])];
}

const replicasOf = (object: KubernetesObject | undefined): number | undefined =>
  (object as Deployment | undefined)?.spec?.replicas;

/** A controller, such as an autoscaler or an operator, has set the number of replicas. */
function autoscalingOf(phase: Phase, app: App, writes: readonly Write[]): Clause[] {
  const scalings = writes.filter(
    ({ before, after, isByUser }) => before && after && !isByUser && replicasOf(before) !== replicasOf(after),
  );
  const last = scalings.at(-1);
  const from = replicasOf(scalings[0]?.before);
  const to = replicasOf(last?.after);
  if (last === undefined || from === undefined || to === undefined || from === to) return [];
  const fact = { say: 'replicas-set', who: last.who, app: app.name, from, to, afterMs: phase.delayOf(last) } as const;
  return [clauseOf(fact, 'decisive', scalings, [app.key])];
}

/** An autoscaler leaves a workload alone that has been scaled to zero. */
function idleAutoscalerOf(phase: Phase, { key, name, object }: App): Clause[] {
  const isIdle = (one: HorizontalPodAutoscaler | undefined): boolean =>
    one !== undefined && conditionOf(one, 'ScalingActive')?.reason === 'ScalingDisabled';
  const write = phase.writesOf<HorizontalPodAutoscaler>('HorizontalPodAutoscaler').find(({ before, object: one }) => {
    const { kind, name } = one.spec.scaleTargetRef;
    return keyOf(kind, one.metadata.namespace, name) === key && isIdle(one) && !isIdle(before);
  });
  if (write === undefined || replicasOf(object) !== 0) return [];
  return [clauseOf({ say: 'autoscaler-idle', app: name }, 'decisive', [write], [key])];
}

const isOver = (job: Job | undefined): boolean =>
  job !== undefined && (hasCondition(job, 'Complete') || hasCondition(job, 'Failed'));

function endOfJob(phase: Phase, app: App, writes: readonly Write[]): Clause[] {
  // A CronJob's Job that has only lost its owner would have ended anyway.
  const wasOwned = phase.recording.writes.some(
    ({ key, before }) => key === app.key && before && controllerOf(before) && phase.workloadOf(before) !== before,
  );
  if (app.object.kind !== 'Job' || wasOwned) return [];
  const end = (writes as Write<Job>[]).find(({ before, after }) => isOver(after) && !isOver(before));
  if (end === undefined) return [];
  const { succeeded = 0, failed = 0 } = end.object.status ?? {};
  const reason = conditionOf(end.object, 'Failed')?.reason;
  const fact = { say: 'job-over', app: app.name, succeeded, failed, reason, afterMs: phase.delayOf(end) } as const;
  return [clauseOf(fact, 'decisive', [end], [app.key])];
}

/** CronJobs that start another number of Jobs than they would have. Both phases span the whole time. */
export function clausesOfCronJobs(changed: Phase, unchanged: Phase): Clause[] {
  const startsIn = (phase: Phase, { object }: App): Write[] =>
    phase
      .writesOf('Job')
      .filter((one) => !one.before && !one.isByUser && controllerOf(one.object)?.uid === uidOf(object));
  const replacedIn = (phase: Phase, { object }: App): Write[] =>
    phase
      .writesOf<Job>('Job')
      .filter(
        (one) =>
          !one.after &&
          one.who === 'cronjob-controller' &&
          !isOver(one.object) &&
          controllerOf(one.object)?.uid === uidOf(object),
      );
  return changed.apps.flatMap((app): Clause | [] => {
    if (app.object.kind !== 'CronJob' || !changed.to.objects.has(app.key)) return [];
    const replaced = replacedIn(changed, app);
    if (replaced.length > replacedIn(unchanged, app).length)
      return clauseOf({ say: 'jobs-replaced', app: app.name, count: replaced.length }, 'decisive', replaced, [app.key]);
    const starts = startsIn(changed, app);
    const otherwise = startsIn(unchanged, app).length;
    if (starts.length === otherwise) return [];
    const withinMs = changed.to.at - changed.from.at;
    const { spec, status } = app.object as CronJob;
    const isStuck = starts.length < otherwise && spec.suspend !== true && !changed.to.lacking('controllers');
    const isHeldBack = isStuck && spec.concurrencyPolicy === 'Forbid' && (status?.active ?? []).length > 0;
    const fact = { say: 'jobs-started', app: app.name, count: starts.length, otherwise, withinMs, isHeldBack } as const;
    // A CronJob that only suffers with everything else must not crowd out what the change was about.
    const isTouched = changed.writes.some(({ key, isByUser }) => isByUser && key === app.key);
    return clauseOf(fact, isTouched ? 'decisive' : 'notable', starts.length > 0 ? starts : [changed.from], [app.key]);
  });
}
