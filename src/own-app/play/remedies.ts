/** The known changes that might remove a cause. Whether they do is found out by playing the failure again. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { oldestFirst } from '../../model/api/age.ts';
import type { Container, Deployment, Pod, PodDisruptionBudget } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { selects } from '../../model/api/selectors.ts';
import { isFragile } from '../../model/apps/workload-data.ts';
import type { Change, RemedyKind } from '../../model/drill/changes.ts';
import type { Cause, DrillRow } from '../../model/drill/rows.ts';
import type { FailureKind, Survey } from '../../model/drill/survey.ts';
import { isSystemKey } from '../../model/objects/keys.ts';
import { budgetCaseOf, isLeftAlone, obstacleTo } from '../shared/second-replica.ts';
import { servedPortsOf } from './causes.ts';
import { autoscalerOf } from './intent.ts';
import { objectAt, podsByWorkload, replicasOf } from './workloads.ts';

const PRE_STOP_SECONDS = 5;
const DEFAULT_GRACE_SECONDS = 30;
const TOLERATION_SECONDS = 30;

export function changesFor(cluster: SimulatedCluster, survey: Survey, rows: readonly DrillRow[]): Change[] {
  const groups = podsByWorkload(cluster);
  const changes = new Map<string, Change>();
  for (const { failure, causes } of rows)
    for (const cause of causes) {
      const [pod] = groups.get(cause.workload) ?? [];
      const workload = pod && objectAt<Deployment>(cluster, cause.workload);
      if (!workload?.spec?.template || pod === undefined || isSystemKey(cause.workload)) continue;
      if (survey.standings[cause.workload]?.isStandIn) continue;
      if (isLeftAlone(survey, cause.workload) && cause.why !== 'budget') continue;
      if (cause.why === 'budget' && !/single|strict/.test(budgetCaseOf(survey, cause))) continue;
      // A probe or a sleep would only make two of its pods run together for longer.
      if (survey.standings[cause.workload]?.role === 'singleton' && cause.why !== 'all-pods-hit') continue;
      // One of two voting members would keep answering only in the model.
      if (cause.replicas === 2 && survey.standings[cause.workload]?.isVoting) continue;
      // A pod that loses its data must not be replaced any sooner.
      const storage = survey.storage.find((one) => one.workload === cause.workload);
      if (isFragile(storage)) continue;
      for (const kind of remediesOf(cause, failure.kind, obstacleTo(survey, cause.workload) === undefined)) {
        // A node that is only cut off still runs its pod. An earlier replacement would run beside it, and without its files.
        if (kind === 'toleration' && !survey.standings[cause.workload]?.mayRunTwice) continue;
        // No run could show what these do for a workload that gets no requests.
        if ((kind === 'readiness' || kind === 'pre-stop') && survey.unreached.includes(cause.workload)) continue;
        // They would keep two pods on the same files for longer.
        if ((kind === 'readiness' || kind === 'pre-stop') && survey.sharingVolumes.includes(cause.workload)) continue;
        const change = changeOf(kind, { cluster, workload, pod, failure: failure.kind });
        const isGuess =
          (kind === 'replicas' || kind === 'surge') && survey.standings[cause.workload]?.role !== 'stateless';
        if (change)
          changes.set(`${cause.workload} ${kind}`, {
            kind,
            workload: cause.workload,
            ...change,
            ...(isGuess && { assumesStateless: true }),
          });
      }
    }
  // The order in which they are applied decides where the new pods run.
  const subjectOf = ({ workload }: Change): Deployment => objectAt(cluster, workload) as Deployment;
  return [...changes.values()].sort((a, b) => oldestFirst(subjectOf(a), subjectOf(b)));
}

function remediesOf({ why, replicas, fate }: Cause, failure: FailureKind, canScale: boolean): RemedyKind[] {
  // Each of the two hides the other, and a pod that is one of several needs both to come and go without a loss.
  const graceful: RemedyKind[] = failure === 'drain' || failure === 'rollout' ? ['readiness', 'pre-stop'] : [];
  switch (why) {
    case 'all-pods-hit':
      if (replicas > 1) return [failure === 'drain' ? 'budget' : 'spread', ...graceful];
      if (canScale) return ['replicas', 'spread', ...graceful];
      return fate === 'evicted' ? ['toleration'] : [];
    case 'no-surge':
      return canScale ? ['surge', ...graceful] : [];
    case 'no-probe':
    case 'stops-early':
    case 'starts-late':
      return graceful;
    case 'budget':
      if (replicas > 1) return ['loosen', ...graceful];
      return canScale ? ['replicas', 'spread', 'loosen', ...graceful] : [];
    default:
      return [];
  }
}

interface Subject {
  readonly cluster: SimulatedCluster;
  readonly workload: Deployment;
  readonly pod: Pod;
  readonly failure: FailureKind;
}

const refOf = ({ apiVersion, kind, metadata: { name, namespace } }: KubernetesObject): Change['ref'] => ({
  apiVersion,
  kind,
  name,
  namespace,
});

/** Undefined if the workload has that already. */
function changeOf(
  kind: RemedyKind,
  { cluster, workload, pod, failure }: Subject,
): Pick<Change, 'ref' | 'spec' | 'isNew'> | undefined {
  const ref = refOf(workload);
  const { selector, template } = workload.spec;
  const { containers = [], tolerations = [], topologySpreadConstraints = [] } = template.spec ?? {};
  const ofPods = (spec: object) => ({ ref, spec: { template: { spec } } });
  const grace = template.spec?.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;
  const served = servedPortsOf(cluster, pod);
  // A probe on a port that the container does not declare could keep the real pods from ever becoming ready.
  const portOf = ({ ports = [] }: Container): number | undefined =>
    ports.find(({ protocol = 'TCP', containerPort }) => protocol === 'TCP' && served.includes(containerPort))
      ?.containerPort;
  const servers = containers.some(portOf) ? containers.filter(portOf) : containers;
  const ofServers = (more: (container: Container) => object | false, ofPod: object = {}) => {
    const changed = servers.flatMap((one) => (more(one) ? [{ name: one.name, ...more(one) }] : []));
    return changed.length === 0 ? undefined : ofPods({ containers: changed, ...ofPod });
  };
  switch (kind) {
    case 'replicas': {
      const scaler = autoscalerOf(cluster, workload);
      return scaler ? { ref: refOf(scaler), spec: { minReplicas: 2 } } : { ref, spec: { replicas: 2 } };
    }
    case 'spread': {
      const topologyKey = failure === 'zone' ? 'topology.kubernetes.io/zone' : 'kubernetes.io/hostname';
      const isSpread = topologySpreadConstraints.some(
        (one) => one.topologyKey === topologyKey && one.whenUnsatisfiable === 'DoNotSchedule',
      );
      const constraint = {
        maxSkew: 1,
        topologyKey,
        whenUnsatisfiable: 'DoNotSchedule',
        nodeTaintsPolicy: 'Honor',
        labelSelector: selector,
        ...(ref.kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] }),
      };
      return isSpread ? undefined : ofPods({ topologySpreadConstraints: [constraint] });
    }
    case 'readiness':
      return ofServers(
        (one) =>
          !one.readinessProbe &&
          portOf(one) !== undefined && { readinessProbe: { tcpSocket: { port: portOf(one) }, periodSeconds: 2 } },
      );
    case 'pre-stop':
      return ofServers(
        ({ lifecycle }) => !lifecycle?.preStop && { lifecycle: { preStop: { sleep: { seconds: PRE_STOP_SECONDS } } } },
        // The sleep counts against the grace period, and must not use up a short one.
        grace < DEFAULT_GRACE_SECONDS ? { terminationGracePeriodSeconds: grace + PRE_STOP_SECONDS } : {},
      );
    case 'toleration': {
      const keys = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];
      const short = keys.map((key) => ({
        key,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: TOLERATION_SECONDS,
      }));
      // A patch replaces the whole list.
      return tolerations.some(({ key, effect }) => (key ? keys.includes(key) : !effect || effect === 'NoExecute'))
        ? undefined
        : ofPods({ tolerations: [...tolerations, ...short] });
    }
    case 'surge':
      return { ref, spec: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } } };
    case 'budget':
      if (budgetsOf(cluster, pod).length > 0) return undefined;
      return {
        ref: { ...ref, apiVersion: 'policy/v1', kind: 'PodDisruptionBudget' },
        spec: { maxUnavailable: 1, selector },
        isNew: true,
      };
    case 'loosen': {
      const [budget] = budgetsOf(cluster, pod);
      // With a second replica, these allow an eviction as they are.
      const isEnough =
        budget?.spec?.maxUnavailable === 1 || (budget?.spec?.minAvailable === 1 && replicasOf(workload) === 1);
      return budget && !isEnough ? { ref: refOf(budget), spec: { minAvailable: null, maxUnavailable: 1 } } : undefined;
    }
  }
}

const budgetsOf = (cluster: SimulatedCluster, { metadata }: Pod): PodDisruptionBudget[] =>
  (cluster.list('PodDisruptionBudget', metadata.namespace) as PodDisruptionBudget[]).filter(({ spec }) =>
    selects(spec?.selector, metadata.labels),
  );
