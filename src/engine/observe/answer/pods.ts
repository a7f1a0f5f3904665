/** What happens to the pods of each app: who ends them, who makes new ones, and who restarts their containers. */
import { isReady } from '../../../model/api/conditions.ts';
import type { PersistentVolumeClaim, Pod, PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { selects } from '../../../model/api/selectors.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFacts, PodEnd } from '../../../words/facts.ts';
import { isSameImage } from '../diagnosis/containers.ts';
import type { Restart, Write } from '../happenings/happening.ts';
import { type Look, uidOf } from './look.ts';
import {
  type App,
  becomesReady,
  claimKeysOf,
  clauseOf,
  commonOf,
  disruptionOf,
  isAmong,
  isLive,
  nodeOf,
  type Phase,
  revisionOf,
} from './phase.ts';
import { namesInOrder, rolloutOf } from './rollouts.ts';
import { isEndpoint } from './services.ts';
import { evictionReasonOf } from './waits.ts';

/** A pod whose containers were restarted so often is in a crash loop. */
export const LOOPING_RESTARTS = 3;

const ENDS: Readonly<Record<string, PodEnd>> = {
  EvictionByEvictionAPI: 'drained',
  DeletionByTaintManager: 'tainted',
  PreemptionByScheduler: 'preempted',
  TerminationByKubelet: 'pressure',
  DeletionByPodGC: 'node-gone',
};

export function clausesOfPods(phase: Phase, app: App): Clause[] {
  if (app.object.kind === 'CronJob') return [];
  const ended = app.writes.filter(({ before, after }) => before && isLive(before) && !(after && isLive(after)));
  // A pod that a controller has made and removed again has left no trace.
  const isFleeting = ({ object }: Write<Pod>): boolean =>
    app.writes.some((one) => !one.before && !one.isByUser && uidOf(one.object) === uidOf(object));
  const lost = ended.filter((one) => !isFleeting(one) && one.object.status?.phase !== 'Succeeded');
  const isJob = traitsOf(app.object.kind).pods === 'to-completion';
  const made = app.writes.filter(
    ({ before, object }) => !before && (isJob || isAmong(object, app.after.filter(isLive))),
  );
  const turnover = rolloutOf(phase, app, lost, made) ?? turnoverOf(phase, app, lost, made);
  return [
    ...turnover,
    ...ownersOf(phase, app),
    ...restartsOf(phase, app),
    ...progressOf(phase, app, made),
    ...scratchOf(app, lost, made),
    ...bypassOf(phase, app, lost),
    ...cachedImageOf(phase, app, made),
  ];
}

/** New pods have started although the registry fails, because they have not needed it. */
function cachedImageOf({ recording, to }: Phase, app: App, made: readonly Write<Pod>[]): Clause[] {
  const { found, pulled } = recording.images;
  const isRefused = ({ spec }: Pod): boolean =>
    to.faults.some(
      ({ fault: { kind, target } }) =>
        kind === 'image-pull-error' &&
        spec.containers.some(({ image = '' }) => target === undefined || isSameImage(String(target), image)),
    );
  const spared = made.filter(
    ({ object }) => isRefused(object) && to.runs(object) && found.has(uidOf(object)) && !pulled.has(uidOf(object)),
  );
  const ready = readinessOf(app, spared) ?? [];
  if (spared.length === 0) return [];
  return [clauseOf({ say: 'image-cached', count: spared.length }, 'decisive', [...spared, ...ready], [app.key])];
}

function scratchOf(app: App, lost: readonly Write<Pod>[], made: readonly Write<Pod>[]): Clause[] {
  const writes = lost.filter(({ object }) => object.spec.volumes?.some(({ emptyDir }) => emptyDir));
  if (writes.length === 0 || made.length === 0) return [];
  return [clauseOf({ say: 'scratch-lost', count: writes.length }, 'decisive', [...writes, ...made], [app.key])];
}

/** A person has deleted more pods at once than a budget would have let anybody evict. */
function bypassOf({ from }: Phase, app: App, lost: readonly Write<Pod>[]): Clause[] {
  const deleted = lost.filter((write) => endOf(write) === 'deleted');
  return from.list<PodDisruptionBudget>('PodDisruptionBudget').flatMap(({ metadata, spec, status }) => {
    const guarded = deleted.filter(
      ({ object, before }) =>
        object.metadata.namespace === metadata.namespace &&
        selects(spec?.selector, object.metadata.labels) &&
        isReady(before ?? object),
    );
    if (guarded.length <= (status?.disruptionsAllowed ?? guarded.length)) return [];
    return clauseOf({ say: 'budget-bypassed', budget: metadata.name }, 'decisive', guarded, [app.key]);
  });
}

function endOf({ object, isByUser, who }: Write<Pod>): PodEnd | 'owner' | 'namespace' {
  const disruption = ENDS[disruptionOf(object) ?? ''];
  if (disruption !== undefined) return disruption;
  if (isByUser) return 'deleted';
  if (who === 'generic-garbage-collector') return 'collected';
  if (who === 'namespace-controller') return 'namespace';
  if (object.status?.phase === 'Failed') return 'failed';
  return /^(replicaset|replication|statefulset|daemon-set|job)-controller$/.test(who) ? 'owner' : 'other';
}

function turnoverOf(phase: Phase, app: App, lost: readonly Write<Pod>[], made: readonly Write<Pod>[]): Clause[] {
  const clauses: Clause[] = [];
  const unmatched = made.filter(({ isByUser }) => !isByUser);
  const exists = phase.to.objects.has(app.key);
  const isBare = app.object.kind === 'Pod';
  const apps = [app.name];
  for (const [end, writes] of groupBy(lost, endOf)) {
    const [first] = writes;
    const count = writes.length;
    const afterMs = phase.delayOf(first);
    // What goes with a deleted workload or namespace is told with that.
    if (end === 'namespace' || (end === 'collected' && !exists)) continue;
    if (end === 'owner') {
      const left = app.after.filter(isLive).length;
      const fact = {
        say: 'pods-removed',
        count,
        apps,
        who: first.who,
        left,
        afterMs,
        pods: namesInOrder(app, writes),
      } as const;
      clauses.push(clauseOf(fact, 'decisive', writes, [app.key]));
      continue;
    }
    const replacements = unmatched.splice(0, count);
    if (replacements.length > 0) clauses.push(replacementOf(phase, app, end, writes, replacements));
    const rest = writes.slice(replacements.length);
    if (rest.length === 0 || (end === 'deleted' && !isBare) || (isBare && app.after.some(isLive))) continue;
    const fact = {
      say: 'pods-lost',
      count: rest.length,
      apps,
      end,
      isBare,
      afterMs,
      ...(end === 'tainted' && { by: evictionReasonOf(phase, first) }),
    } as const;
    clauses.push(clauseOf(fact, isBare ? 'decisive' : 'notable', rest, [app.key]));
  }
  const isJob = traitsOf(app.object.kind).pods === 'to-completion';
  const added = isBare ? made : unmatched;
  const [first] = added;
  if (first === undefined || isJob) return clauses;
  const ready = readinessOf(app, added);
  const node = commonOf(nodesOf(app, added));
  const readyMs = ready && Math.max(...ready.map(({ at }) => at)) - first.at;
  const hasOldClaims = ({ object }: Write<Pod>): boolean =>
    claimKeysOf(object).length > 0 &&
    claimKeysOf(object).every((key) => {
      const claim = phase.from.objects.get(key) as PersistentVolumeClaim | undefined;
      return claim?.status?.phase === 'Bound' && phase.to.same(claim);
    });
  const fact = {
    say: 'pods-added',
    count: added.length,
    apps,
    who: first.who,
    total: app.after.filter(isLive).length,
    node,
    readyMs,
    pods: namesInOrder(app, added),
    ...(app.object.kind === 'StatefulSet' && added.every(hasOldClaims) && { keepsClaim: true as const }),
  } as const;
  return [...clauses, clauseOf(fact, ready ? 'decisive' : 'context', [...added, ...(ready ?? [])], [app.key])];
}

function replacementOf(phase: Phase, app: App, end: PodEnd, lost: readonly Write<Pod>[], made: Write<Pod>[]): Clause {
  const [first] = made as [Write<Pod>];
  const [{ object: old }] = lost as [Write<Pod>];
  const ready = readinessOf(app, made);
  const node = commonOf(nodesOf(app, made));
  const isSame = made.length === 1 && first.key === keyIn(old);
  const claimsOf = (pod: Pod, look: Look): string =>
    `${claimKeysOf(pod).map((key) => look.objects.get(key)?.metadata.uid)}`;
  const fact: AnswerFacts['pods-replaced'] = {
    count: made.length,
    apps: [app.name],
    who: first.who,
    end,
    afterMs: phase.delayOf(lost[0] as Write<Pod>),
    keepsClaim: claimsOf(old, phase.from) !== '' && claimsOf(old, phase.from) === claimsOf(first.object, phase.to),
    ...(node && end !== 'deleted' && node !== nodeOf(old) && { node }),
    ...(end === 'tainted' && { by: evictionReasonOf(phase, lost[0] as Write<Pod>) }),
    ...(made.every(({ object }) => revisionOf(object) !== revisionOf(old)) && { isUpdated: true as const }),
    ...(isSame && { pod: old.metadata.name }),
    ...(ready && { readyMs: Math.max(...ready.map(({ at }) => at)) - first.at }),
  };
  const occurrences = [...lost.slice(0, made.length), ...made, ...(ready ?? [])];
  return clauseOf({ say: 'pods-replaced', ...fact }, 'decisive', occurrences, [app.key]);
}

const nodesOf = (app: App, made: readonly Write<Pod>[]): (string | undefined)[] =>
  made.map(({ object }) => app.writes.findLast((one) => uidOf(one.object) === uidOf(object))?.object.spec.nodeName);

/** The writes with which these pods became ready. Undefined unless each did so once, and has stayed ready. */
export function readinessOf(app: App, pods: readonly { readonly object: Pod }[]): Write<Pod>[] | undefined {
  const objects = pods.map(({ object }) => object);
  const writes = app.writes.filter((one) => becomesReady(one) && isAmong(one.object, objects));
  const areReady = objects.every((pod) => isAmong(pod, app.after.filter(isReady)));
  return areReady && writes.length === pods.length ? writes : undefined;
}

/** Pods that their controller has let go or taken over. Those that a deletion leaves behind are told with that. */
function ownersOf({ from, to }: Phase, app: App): Clause[] {
  const changes = app.writes.filter(
    ({ change, before, object, who, isByUser }) =>
      change === 'owner-changed' &&
      !isByUser &&
      who !== 'generic-garbage-collector' &&
      !controllerOf(before ?? object) !== !controllerOf(object),
  );
  return [...groupBy(changes, ({ object }) => controllerOf(object) === undefined)].map(([isReleased, writes]) => {
    const [{ who, before }] = writes;
    const owner = (before && controllerOf(before)?.kind) ?? '';
    const leavesService = writes.every(({ object }) => isEndpoint(from, object) && !isEndpoint(to, object));
    const pods = { count: writes.length, apps: [app.name], who };
    const fact = isReleased
      ? ({ say: 'pods-released', ...pods, owner, leavesService } as const)
      : ({ say: 'pods-adopted', ...pods } as const);
    return clauseOf(fact, 'decisive', writes, [app.key, ...writes.map(({ key }) => key)]);
  });
}

function restartsOf(phase: Phase, app: App): Clause[] {
  const { recording, to } = phase;
  const becauseOf = ({ podUid, isAfterBoot, isChanged, isOutOfMemory }: Restart) => {
    if (isAfterBoot) return 'boot';
    if (isChanged) return 'changed';
    if (isOutOfMemory) return 'memory';
    return recording.killedByProbe.has(podUid) ? 'probe' : 'exit';
  };
  const restarts = app.after.filter(isLive).flatMap((pod) => {
    const own = phase.restartsOf(pod);
    const isOver = own.length < LOOPING_RESTARTS * pod.spec.containers.length && to.runs(pod);
    return isOver && isAmong(pod, app.before) ? own.slice(0, 1) : [];
  });
  return [...groupBy(restarts, becauseOf)].map(([because, same]) => {
    // The time since a repair would be taken for the time since the containers stopped.
    const afterMs = phase.from.running.has(same[0].podUid) ? phase.delayOf(same[0]) : undefined;
    const fact = {
      say: 'containers-restarted',
      count: same.length,
      apps: [app.name],
      because,
      afterMs,
      ...(because === 'changed' && app.object.kind !== 'Pod' && { isOwned: true as const }),
    } as const;
    // A DaemonSet has a pod on every node that boots, and what a person has written matters more than a boot.
    const isRoutine = because === 'boot' && app.object.kind === 'DaemonSet';
    const isAside = because === 'boot' && recording.writes.some(({ isByUser }) => isByUser);
    return clauseOf(fact, isRoutine ? 'notable' : isAside ? 'reason' : 'decisive', same, [app.key]);
  });
}

/** Pods that were stuck when the phase began, and no longer are. */
function progressOf(phase: Phase, app: App, made: readonly Write<Pod>[]): Clause[] {
  const apps = [app.name];
  const clauses: Clause[] = [];
  const placed = app.writes.filter(({ change, object }) => change === 'pod-placed' && isAmong(object, app.before));
  if (placed.length > 0) {
    const fact = { say: 'pods-placed', count: placed.length, apps, node: commonOf(nodesOf(app, placed)) } as const;
    clauses.push(clauseOf(fact, 'decisive', placed, [app.key]));
  }
  const terminating = app.before.filter(({ metadata }) => metadata.deletionTimestamp !== undefined);
  const cleared = app.writes.filter(
    ({ after, object, isByUser }) => !after && !isByUser && isAmong(object, terminating),
  );
  if (cleared.length > 0)
    clauses.push(clauseOf({ say: 'pods-cleared', count: cleared.length, apps }, 'context', cleared, [app.key]));
  const wasUnready = (pod: Pod): boolean =>
    isAmong(pod, app.before) && app.before.some((old) => uidOf(old) === uidOf(pod) && nodeOf(old) && !isReady(old));
  const recovered = app.after.filter((pod) => isLive(pod) && isReady(pod) && wasUnready(pod));
  const last = app.writes.findLast((one) => becomesReady(one) && isAmong(one.object, recovered));
  // That the pods of a node come back with it goes without saying.
  const isWithNode = recovered.every((pod) => !phase.from.isNodeReady(nodeOf(pod)));
  if (last !== undefined && made.length === 0 && !isWithNode) {
    const fact = { say: 'pods-recover', count: recovered.length, apps, afterMs: phase.delayOf(last) } as const;
    clauses.push(clauseOf(fact, 'notable', [last], [app.key]));
  }
  return clauses;
}
