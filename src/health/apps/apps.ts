import type { Mirror } from '../../mirror/mirror.ts';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { brokenCalls } from '../../model/apps/broken-calls.ts';
import { callId } from '../../model/apps/calls.ts';
import { dataServerAt } from '../../model/apps/known-images.ts';
import { operatedAt } from '../../model/apps/operated.ts';
import { releaseOf } from '../../model/helm/helm-release.ts';
import { routeFlaws } from '../../model/network/routes.ts';
import { isSystemKey, keyOf, splitKey } from '../../model/objects/keys.ts';
import { kindsWhere, traitsOf } from '../../model/objects/kinds.ts';
import { storeOf } from '../../model/objects/object-store.ts';
import { countOf, podsOwnedBy, sampleOf } from '../../model/pods/pod-groups.ts';
import { objectsOf } from '../../model/protocol/cluster-state.ts';
import { unanswered } from './answers.ts';
import { conditionOf, isReady } from './conditions.ts';
import type { AppFact, AppLine } from './line.ts';
import { oldRules } from './old-rules.ts';
import { operatorLines } from './operators.ts';
import { mostImportantFirst } from './order.ts';
import { machinesOff, powerLine } from './power.ts';
import { whyAlone } from './services.ts';
import { type Surroundings, surroundingsIn } from './surroundings.ts';
import { whyPod, whyRestarting } from './why-pod.ts';
import { autoscalerLine, jobLine, whyHeld } from './workloads.ts';

/** What is wrong with the apps, if anything. */
export interface Apps {
  readonly count: number;
  readonly lines: readonly AppLine[];
}

/** The workloads whose pods should keep running. Each is an app, unless another object has created it. */
const LONG_RUNNING = kindsWhere(({ pods }) => pods === 'replicas' || pods === 'per-node');
const FINISHING = kindsWhere(({ pods }) => pods === 'to-completion');

function podGroupsOf(workload: KubernetesObject, mirror: Mirror): (readonly Pod[])[] {
  const { kind, metadata } = workload;
  const owners =
    kind === 'Deployment' || kind === 'CronJob' ? objectsOf(mirror, mirror.ownedBy(metadata.uid ?? '')) : [workload];
  return owners.map((owner) => podsOwnedBy(mirror, owner));
}

/** The pods are counted, as on the map: a workload's status lags behind them, and stands still without its controller. */
function countsOf(workload: KubernetesObject & Counted, mirror: Mirror): readonly [wanted: number, ready: number] {
  const { kind, spec, status } = workload;
  const ready = podGroupsOf(workload, mirror).reduce((sum, pods) => sum + countOf(pods, 'running'), 0);
  return [traitsOf(kind).pods === 'per-node' ? (status?.desiredNumberScheduled ?? 0) : (spec?.replicas ?? 1), ready];
}

interface Counted {
  readonly spec?: { readonly replicas?: number };
  readonly status?: {
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/** Of more pods than this the others will have the same reason. */
const MOST_ASKED = 50;

/** How the user's apps are, from the API objects and what listens. Only what is not as asked for is looked at closely. */
export function appsOf(mirror: Mirror): Apps {
  const around = surroundingsIn(mirror);
  // What keeps an operator from its work is the cause of what its children lack, so it comes first.
  const lines: AppLine[] = operatorLines(mirror);
  const off = new Set(machinesOff(mirror));
  let count = 0;
  for (const kind of LONG_RUNNING) {
    for (const key of mirror.keysOfKind(kind)) {
      const object = mirror.object(key) as KubernetesObject & Counted;
      if (isSystemKey(key) || isMade(object)) continue;
      count += 1;
      const [wanted, ready] = countsOf(object, mirror);
      const unpowered = powerLine(key, nameOf(key), podGroupsOf(object, mirror), off);
      if (unpowered) lines.push(unpowered);
      else if (ready < wanted) lines.push(lineOf(key, [wanted, ready], podsOf(object, mirror), around, object));
      else if (isChanging(object, wanted, mirror)) lines.push(changeOf(key, podsOf(object, mirror), around));
      else lines.push(...restartsOf(key, podsOf(object, mirror), mirror.now));
    }
  }
  const own = (kind: string): string[] =>
    mirror.keysOfKind(kind).filter((key) => !isSystemKey(key) && !isMade(mirror.object(key) as KubernetesObject));
  const jobs = FINISHING.flatMap(own);
  count += jobs.length;
  lines.push(
    ...jobs.flatMap(
      (key) =>
        jobLine(key, nameOf(key), mirror, around) ??
        powerLine(key, nameOf(key), podGroupsOf(mirror.object(key) as KubernetesObject, mirror), off) ??
        [],
    ),
  );
  lines.push(...own('HorizontalPodAutoscaler').flatMap((key) => autoscalerLine(key, mirror) ?? []));
  for (const [key, pod] of keyed(mirror.podsBy('owner').get('') ?? [])) {
    if (isSystemKey(key)) continue;
    count += 1;
    const isOver = pod.status?.phase === 'Succeeded' || pod.metadata.deletionTimestamp !== undefined;
    const unpowered = powerLine(key, nameOf(key), [[pod]], off);
    if (unpowered) lines.push(unpowered);
    else if (!isOver && !isReady(pod)) lines.push(lineOf(key, [1, 0], [[key, pod]], around));
    else if (!isOver) lines.push(...restartsOf(key, [[key, pod]], mirror.now));
  }
  const isOfRelease = (key: string): boolean => releaseOf(mirror.object(key)?.metadata) !== undefined;
  for (const key of mirror.keysOfKind('Service')) {
    const why = isSystemKey(key) ? undefined : whyAlone(mirror.object<Service>(key) as Service, mirror);
    if (why === undefined || operatedAt(storeOf(mirror), key)) continue;
    const brief: AppFact = {
      say: why.say === 'port-meets-none' ? 'service-closed' : 'service-alone',
      service: nameOf(key),
    };
    // In a chart, it may still belong to a part that is turned off.
    const isOfChart = why.say === 'selector-meets-none' && isOfRelease(key);
    lines.push({ of: key, to: key, state: why.say === 'scaled-to-zero' || isOfChart ? 'waits' : 'fails', brief, why });
  }
  for (const { from, service, policy, ...reason } of brokenCalls(storeOf(mirror), mirror.listeners ?? [])) {
    const brief: AppFact =
      reason.because === 'closed' && reason.pod !== undefined
        ? { say: 'service-partly-closed', service: nameOf(service) }
        : { say: 'app-cut-off', service: nameOf(service), ...(from !== service && { app: nameOf(from) }) };
    const why: AppFact = { say: 'call-broken', ...reason, policy: policy && splitKey(policy).name };
    // An app may name a Service for a feature that it can do without.
    const isMissing = reason.because === 'no-service';
    const to = isMissing ? from : (policy ?? service);
    // A chart may install such a feature with no replicas.
    const isOff =
      !mirror.object<Service>(service)?.spec.ports?.some(dataServerAt) &&
      isOfRelease(service) &&
      lines.some((one) => one.of === service && one.why?.say === 'scaled-to-zero');
    const state = isMissing || isOff || reason.listens === 'assumed' ? 'waits' : 'fails';
    lines.push({ of: from === service ? service : callId(from, service), to, state, brief, why });
  }
  for (const { of, ...flaw } of routeFlaws(storeOf(mirror))) {
    const brief: AppFact = { say: 'route-unready', kind: splitKey(of).kind, name: nameOf(of) };
    lines.push({ of, to: of, state: 'waits', brief, why: { say: 'route-flawed', ...flaw } });
  }
  const [message] = mirror.refused ?? [];
  if (message !== undefined) {
    const brief: AppFact = { say: 'objects-refused', count: mirror.refused?.length ?? 0 };
    lines.push({ of: 'refused', to: '', state: 'waits', brief, why: { say: 'object-refused', message } });
  }
  if (count > 0) lines.push(...unanswered(mirror), ...oldRules(mirror));
  return { count, lines: mostImportantFirst(lines, mirror) };
}

/** A built-in owner speaks for what it makes. A custom resource cannot, so its children count as apps. */
const isMade = ({ metadata }: KubernetesObject): boolean =>
  metadata.ownerReferences?.some(
    ({ controller, apiVersion }) => controller === true && /^((apps|batch|[\w.]+\.k8s\.io)\/)?v\w+$/.test(apiVersion),
  ) === true;

/** Names of the default namespace stand alone. */
function nameOf(key: string): string {
  const { namespace, name } = splitKey(key);
  return namespace === 'default' || namespace === '' ? name : `${namespace}/${name}`;
}

type Pods = readonly (readonly [key: string, pod: Pod])[];

const keyed = (pods: readonly Pod[]): Pods =>
  pods
    .map((pod) => [keyOf('Pod', pod.metadata.namespace, pod.metadata.name), pod] as const)
    .sort(([one], [other]) => (one < other ? -1 : 1));

const revisionOf = ({ metadata }: KubernetesObject): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision']);

/**
 * The pods of a workload: all of a small one, and a sample of each state of a large one. While a Deployment's newest
 * pods are not ready, the older ones are left out, because their fault may be the one that was just fixed.
 */
function podsOf(owner: KubernetesObject, mirror: Mirror): Pods {
  if (owner.kind !== 'Deployment') return keyed(sampleOf(podsOwnedBy(mirror, owner)));
  const sets = objectsOf(mirror, mirror.ownedBy(owner.metadata.uid ?? ''));
  const bySet = sets.toSorted((a, b) => revisionOf(b) - revisionOf(a)).map((set) => podsOf(set, mirror));
  return bySet[0]?.some(([, pod]) => !isReady(pod) && !pod.metadata.deletionTimestamp) ? bySet[0] : bySet.flat();
}

function lineOf(
  key: string,
  [wanted, ready]: readonly [number, number],
  pods: Pods,
  around: Surroundings,
  workload?: Counted,
): AppLine {
  const staying = pods.filter(([, pod]) => pod.metadata.deletionTimestamp === undefined || whyHeld(pod, around));
  const most = mostOf(reasonsOf(staying, around));
  const refused = conditionOf(workload?.status?.conditions, 'ReplicaFailure');
  const count = { app: nameOf(key), ready, wanted };
  if (most !== undefined) {
    const isBroken = ready === 0 && BROKEN.has(most.why.say);
    const to = most.why.say === 'node-unheard' ? `Node//${most.why.node}` : most.of;
    const brief = { say: ready === 0 ? 'app-waits' : 'app-short', ...count } as const;
    return { of: key, to, state: isBroken ? 'fails' : 'waits', brief, why: most.why };
  }
  if (refused?.status === 'True') {
    const why = refusalOf(refused.message ?? '');
    return { of: key, to: key, state: 'waits', brief: { say: 'app-short', ...count }, why };
  }
  const isLeft = !around.hasControllers && staying.every(([, pod]) => isReady(pod));
  const why: AppFact = isLeft
    ? { say: 'pods-left', by: 'controllers' }
    : { say: staying.length === 0 ? 'pods-unmade' : 'pods-start' };
  const brief = { say: ready === 0 ? 'app-starts' : 'app-short', ...count } as const;
  return { of: key, to: key, state: isLeft ? 'waits' : 'starts', brief, why };
}

/** An app that is ready just now, between two crashes. */
function restartsOf(key: string, pods: Pods, now: number): AppLine[] {
  for (const [to, pod] of pods) {
    const why = whyRestarting(pod, now);
    if (why) return [{ of: key, to, state: 'waits', brief: { say: 'app-restarts', app: nameOf(key) }, why }];
  }
  return [];
}

/** Whether pods of another version are to take the place of those that are there. */
function isChanging({ kind, metadata, status }: KubernetesObject & Counted, wanted: number, mirror: Mirror): boolean {
  if (kind !== 'Deployment' || wanted === 0) return false;
  if ((status?.updatedReplicas ?? 0) < wanted || (status?.replicas ?? 0) > wanted) return true;
  // The first new pod may be stuck before the status has counted it.
  const sets = objectsOf<KubernetesObject & Counted>(mirror, mirror.ownedBy(metadata.uid ?? ''));
  return sets.filter(({ spec }) => (spec?.replicas ?? 0) > 0).length > 1;
}

/** An app that answers as before while its next version comes, or does not. */
function changeOf(key: string, pods: Pods, around: Surroundings): AppLine {
  const staying = pods.filter(([, pod]) => pod.metadata.deletionTimestamp === undefined);
  const held = mostOf(reasonsOf(staying, around));
  const brief = { say: 'app-changes', app: nameOf(key), isHeld: held !== undefined } as const;
  if (held === undefined) return { of: key, to: key, state: 'starts', brief, why: { say: 'pods-start' } };
  return { of: key, to: held.of, state: 'waits', brief, why: held.why };
}

/** What the API server says to pods that it does not take: mostly that a quota is reached. */
function refusalOf(message: string): AppFact {
  const [, quota, what, used, limit] =
    /exceeded quota: ([^,]+), requested: ([^=]+)=[^,]+, used: [^=]+=([^,]+), limited: [^=]+=([^,]+)$/.exec(message) ??
    [];
  if (quota === undefined || what === undefined || used === undefined || limit === undefined)
    return { say: 'pods-refused', message };
  return { say: 'quota-reached', quota, what, used, limit };
}

const BROKEN: ReadonlySet<string> = new Set<AppFact['say']>(['image-missing', 'container-ends', 'container-unmade']);

interface Reason {
  readonly of: string;
  readonly why: AppFact;
}

const reasonsOf = (pods: Pods, around: Surroundings): readonly Reason[] =>
  pods
    .filter(([, pod]) => !isReady(pod))
    .slice(0, MOST_ASKED)
    .flatMap(([of, pod]) => {
      const why = whyHeld(pod, around) ?? whyPod(pod, around);
      return why === undefined ? [] : [{ of, why }];
    });

/** The reason that most of them have; of as many the first. */
function mostOf(reasons: readonly Reason[]): Reason | undefined {
  const counts = new Map<string, number>();
  for (const { why } of reasons) counts.set(why.say, (counts.get(why.say) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return reasons.find(({ why }) => counts.get(why.say) === most);
}
