/** Which field of the manifests keeps a pod from leaving, or its replacement from starting. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Node, Pod, PodDisruptionBudget } from '../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import { selects } from '../../model/api/selectors.ts';
import type { Cause } from '../../model/drill/rows.ts';

const DEFAULT_TOLERATION_SECONDS = 300;

export const budgetsOf = (cluster: SimulatedCluster, { metadata }: Pod): PodDisruptionBudget[] =>
  (cluster.list('PodDisruptionBudget', metadata.namespace) as PodDisruptionBudget[]).filter(({ spec }) =>
    selects(spec?.selector, metadata.labels),
  );

/** Why a pod that should have gone is still there. */
export function holdOn(cluster: SimulatedCluster, pod: Pod): Omit<Cause, 'workload' | 'replicas'> | undefined {
  if (isBeingDeleted(pod))
    return { why: 'slow-stop', detail: `terminationGracePeriodSeconds: ${pod.spec.terminationGracePeriodSeconds}` };
  const [budget, second] = budgetsOf(cluster, pod);
  if (budget === undefined) return undefined;
  const { metadata, spec, status } = budget;
  const field = (['minAvailable', 'maxUnavailable'] as const).find((one) => spec?.[one] !== undefined);
  return {
    why: 'budget',
    detail: metadata.name,
    rule: field && `${field}: ${spec?.[field]}`,
    secondBudget: second?.metadata.name,
    isSpent: (status?.desiredHealthy ?? 0) < (status?.expectedPods ?? 0),
  };
}

/** Whether each of these nodes has a replica that tolerates no other beside it. */
export const areTakenBy = (replicas: readonly Pod[], nodes: readonly Node[]): boolean =>
  nodes.length > 0 &&
  nodes.every((node) =>
    replicas.some(
      ({ metadata, spec }) =>
        spec.nodeName === node.metadata.name &&
        spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.some(
          ({ topologyKey, labelSelector }) =>
            topologyKey in (node.metadata.labels ?? {}) && selects(labelSelector, metadata.labels),
        ),
    ),
  );

/** How long a pod stays on a dead node, unless that is the default. */
export function tolerationOf(pod: Pod | undefined): Pick<Cause, 'field' | 'tolerationSeconds'> | undefined {
  const found = pod?.spec.tolerations?.find(
    ({ key, effect }) => (!key || key === 'node.kubernetes.io/unreachable') && (!effect || effect === 'NoExecute'),
  );
  if (found === undefined) return undefined;
  if (found.tolerationSeconds === DEFAULT_TOLERATION_SECONDS) return {};
  const { tolerationSeconds } = found;
  return tolerationSeconds === undefined ? { field: 'tolerations' } : { tolerationSeconds };
}
