import type { Deployment, Pod, ReplicaSet } from '../../../model/api/generated/types.ts';
import { controllerOf, isControlledBy } from '../../../model/api/object.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { Rollout, RolloutStep } from '../../../model/pictures/workloads.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { byAge, limitsOf, REVISION, replicasOf } from '../../components/controllers/deployment/arithmetic.ts';
import { findNewSet, isSameTemplate } from '../../components/controllers/deployment/revisions.ts';
import { isActive } from '../../components/controllers/pod-control.ts';
import type { Inspected } from './inspected.ts';
import { recentWrites } from './writes.ts';

/** Changes that follow each other as fast as this are one step. */
const TOGETHER_MS = 700;

type Counts = Record<'ready' | 'starting' | 'failing', number>;
type Step = { -readonly [Name in keyof RolloutStep]: RolloutStep[Name] };

export function rolloutOf(cluster: Inspected, { namespace, name, users }: QuestionOf<'rollout'>): Rollout | null {
  const { kernel } = cluster;
  const deployment = cluster.get('Deployment', namespace, name) as Deployment | undefined;
  if (deployment === undefined) return null;
  const sets = byAge(
    (cluster.list('ReplicaSet', namespace) as ReplicaSet[]).filter((set) => isControlledBy(set, deployment)),
  );
  const places = new Map(sets.map(({ metadata }, i) => [metadata.uid, i]));
  const changes = recentWrites<Deployment>(kernel, `/registry/deployments/${namespace}/${name}`).filter(
    ({ object }) => object.metadata.uid === deployment.metadata.uid,
  );
  const start = changes.findLast(
    ({ object, before }) => before && !isSameTemplate(before.spec.template, object.spec.template),
  );
  const writes = start
    ? recentWrites<Pod>(kernel, `/registry/pods/${namespace}/${name.slice(0, 52)}`).filter(({ at }) => at >= start.at)
    : [];

  const counts = sets.map((): Counts => ({ ready: 0, starting: 0, failing: 0 }));
  const count = (pod: Pod | undefined, by: number): void => {
    const own = pod && isActive(pod) && counts[places.get(controllerOf(pod)?.uid) ?? -1];
    if (own) own[conditionOf(pod)] += by;
  };
  const stepAt = (at: number): Step => {
    const then = changes.findLast((one) => one.at <= at)?.object ?? deployment;
    const pods = counts.map((own) => ({ ...own }));
    return { at, replicas: replicasOf(then), ...limitsOf(then), pods, requests: 0, failed: 0 };
  };
  // From the present back to the start, and then forward again.
  for (const pod of cluster.list('Pod', namespace)) count(pod as Pod, 1);
  for (const { object, before, isRemoval } of writes) {
    if (!isRemoval) count(object, -1);
    count(before ?? (isRemoval ? object : undefined), 1);
  }
  const steps = [stepAt(start?.at ?? 0)];
  for (const { at, object, before, isRemoval } of writes) {
    count(before ?? (isRemoval ? object : undefined), -1);
    if (!isRemoval) count(object, 1);
    const last = steps.at(-1) as Step;
    if (JSON.stringify(last.pods) === JSON.stringify(counts)) continue;
    if (steps.length > 1 && at - last.at < TOGETHER_MS) last.pods = stepAt(at).pods;
    else steps.push(stepAt(at));
  }
  Object.assign(steps.at(-1) as Step, { replicas: replicasOf(deployment), ...limitsOf(deployment) });
  countRequests(cluster, users, steps);
  return {
    versions: sets.map(({ metadata, spec }) => ({
      name: metadata.name,
      image: spec.template?.spec?.containers[0]?.image ?? '',
      revision: Number(metadata.annotations?.[REVISION] ?? 0),
    })),
    wanted: places.get(findNewSet(deployment, sets)?.metadata.uid) ?? -1,
    steps,
  };
}

function conditionOf(pod: Pod): keyof Counts {
  const { look, restarts } = podState(pod);
  return look === 'running' ? 'ready' : look === 'crash-loop' || restarts > 0 ? 'failing' : 'starting';
}

/** The first step gets those of the last seconds before the rollout. */
function countRequests({ inputs, kernel }: Inspected, name: string | undefined, steps: readonly Step[]): void {
  const { users = [], over, underWay } = inputs.users ?? {};
  const id = users.find((one) => one.name === name)?.id;
  const since = (steps[1]?.at ?? kernel.now) - 2_000;
  for (const { users, sentAt, end, isLost, outer, call } of [
    ...(over?.values() ?? []),
    ...(underWay?.values() ?? []),
  ]) {
    if (users !== id || sentAt < since || outer || call || (end === null && !isLost)) continue;
    const step = steps.findLast(({ at }) => at <= sentAt) ?? (steps[0] as Step);
    step.requests++;
    if (end !== 'answered') step.failed++;
  }
}
