/** Which pods keep their node from being drained. Source: cluster-autoscaler/simulator/drainability/rules */
import type { Pod, PodDisruptionBudget } from '../../../../model/api/generated/types.ts';
import { controllerOf } from '../../../../model/api/object.ts';
import { selects } from '../../../../model/api/selectors.ts';
import type { NodeVerdict } from '../../../../words/cloud-facts.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { fromRFC3339 } from '../../../api/time.ts';
import type { Scan } from './groups.ts';

const SAFE_TO_EVICT = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const REPLICATING_KINDS = ['ReplicaSet', 'ReplicationController', 'StatefulSet', 'Job'];

/** The disruptions that budgets still allow, when the pods of the nodes that were found unneeded before have gone. */
export class Budgets {
  private readonly used = new Map<PodDisruptionBudget, number>();

  constructor(private readonly scan: Scan) {}

  of({ metadata }: Pod): PodDisruptionBudget[] {
    const budgets = this.scan.context.store<PodDisruptionBudget>('poddisruptionbudgets');
    return budgets
      .by('namespace', metadata.namespace ?? '')
      .filter(({ spec }) => selects(spec?.selector, metadata.labels));
  }

  isUsedUp(budget: PodDisruptionBudget): boolean {
    return (budget.status?.disruptionsAllowed ?? 0) - (this.used.get(budget) ?? 0) < 1;
  }

  spendOn(pod: Pod): void {
    for (const budget of this.of(pod)) this.used.set(budget, (this.used.get(budget) ?? 0) + 1);
  }
}

/** Undefined for a pod that may be evicted. The annotation `safe-to-evict: "true"` overrides every rule. */
export function whyPodBlocks({ settings, context }: Scan, budgets: Budgets, pod: Pod): NodeVerdict | undefined {
  const { annotations, namespace, creationTimestamp = '' } = pod.metadata;
  const because = (reason: NodeVerdict['because']): NodeVerdict => ({ because: reason, pod: objectKey(pod) });
  if (annotations?.[SAFE_TO_EVICT] === 'true') return undefined;
  const owner = controllerOf(pod);
  if (!owner || (settings.keepsCustomPods && !REPLICATING_KINDS.includes(owner.kind))) return because('not-replicated');
  const own = budgets.of(pod);
  if (settings.keepsSystemPods && namespace === 'kube-system' && own.length === 0)
    return context.wallNow > fromRFC3339(creationTimestamp) + settings.systemPodMs ? undefined : because('system-pod');
  if (annotations?.[SAFE_TO_EVICT] === 'false') return because('not-safe-to-evict');
  if (settings.keepsLocalStorage && hasLocalStorage(pod)) return because('local-storage');
  const budget = own.find((one) => budgets.isUsedUp(one));
  return budget && { ...because('budget'), budget: budget.metadata.name };
}

function hasLocalStorage({ metadata, spec }: Pod): boolean {
  const expendable = metadata.annotations?.[`${SAFE_TO_EVICT}-local-volumes`]?.split(',') ?? [];
  return (spec.volumes ?? []).some(
    ({ name, hostPath, emptyDir }) =>
      !expendable.includes(name) &&
      (hostPath !== undefined || (emptyDir !== undefined && emptyDir.medium !== 'Memory')),
  );
}
