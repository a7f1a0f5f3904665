/** Operators that are stuck, autoscalers that cannot calculate, budgets that block a drain, and objects that were refused. */
import type { HorizontalPodAutoscaler, Node, Pod, PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import { selects } from '../../../model/api/selectors.ts';
import { isSystemKey, keyIn, keyOf } from '../../../model/objects/keys.ts';
import { awaitedCode } from '../../../model/operators.ts';
import { MANIFEST } from '../../../model/protocol/diagnosis.ts';
import type { OperatorView } from '../../../model/views/operator.ts';
import type { FindingFact } from '../../../words/facts.ts';
import { kindNamed } from '../../api/kinds/index.ts';
import { componentView } from '../component-view.ts';
import { refusedObjects } from '../refused-objects.ts';
import { nameOf, type Observation, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { missingObject } from './references.ts';
import { isMade } from './workloads.ts';

export const observeOperators = (exam: Examination): Observation[] =>
  [...exam.kernel.processes.keys()]
    .filter((address) => address.startsWith('operator:'))
    .flatMap((address) => {
      const process = componentView(exam.kernel, address);
      return process?.running && process.component === 'operator' ? ofOperator(exam, process.view) : [];
    });

/** The errors of code that has been replaced are no longer news. */
function ofOperator(exam: Examination, view: OperatorView): Observation[] {
  const { name, namespace, pod, account, problems } = view;
  const subject = keyOf('Pod', namespace, pod);
  if (awaitedCode(exam, view) !== undefined) {
    const symptom = { of: subject, fact: { say: 'operator-stuck', name, cause: 'outdated' } } as const;
    return [{ symptom, harm: 'waits', cause: { subject, fact: { say: 'operator-outdated' } } }];
  }
  return problems.map(({ cause, text, line, denied }) => ({
    symptom: { of: subject, fact: { say: 'operator-stuck', name, cause } },
    harm: 'fails',
    cause: {
      subject,
      fact: { say: 'operator-held', name },
      details: [denied ? { say: 'operator-denied', account, ...denied } : { say: 'operator-logs', text, line }],
    },
  }));
}

/** An autoscaler's first figures take a while, and zero replicas are intended. */
const AWAITS_FIGURES =
  /^ScalingDisabled|^FailedGet(Container)?ResourceMetric (?!.*(missing request|could not find|unable to fetch))/;

export const observeAutoscalers = (exam: Examination): Observation[] =>
  exam.list<HorizontalPodAutoscaler>('HorizontalPodAutoscaler').flatMap((scaler): Observation | [] => {
    const subject = keyIn(scaler);
    const failed = scaler.status?.conditions?.find(
      ({ type, status }) => status === 'False' && type !== 'ScalingLimited',
    );
    if (failed === undefined || isSystemKey(subject) || isMade(scaler)) return [];
    if (AWAITS_FIGURES.test(`${failed.reason} ${failed.message}`)) return [];
    const { kind, name } = scaler.spec.scaleTargetRef;
    const target = keyOf(kind, scaler.metadata.namespace, name);
    const fact = { say: 'autoscaler-blind', autoscaler: nameOf(subject), conditions: [failed] } as const;
    return {
      symptom: { of: subject, fact: { say: 'autoscaler-stuck', app: name } },
      harm: 'waits',
      cause: exam.object(target) ? { subject, fact } : { ...missingObject(subject, target), subject },
    };
  });

/** A budget that allows no eviction even while all of its pods are ready, and has one on a cordoned node. */
export const observeBudgets = (exam: Examination): Observation[] =>
  exam.list<PodDisruptionBudget>('PodDisruptionBudget').flatMap((budget): Observation | [] => {
    const { metadata, spec = {}, status } = budget;
    if (!status?.expectedPods || (status.desiredHealthy ?? 0) < status.expectedPods) return [];
    const node = exam
      .list<Pod>('Pod', metadata.namespace)
      .flatMap((pod) => (selects(spec.selector, pod.metadata.labels) && pod.spec.nodeName) || [])
      .find((name) => exam.object<Node>(keyOf('Node', '', name))?.spec.unschedulable);
    if (node === undefined) return [];
    const subject = keyIn(budget);
    const field = spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
    const fact = { say: 'budget-blocks', budget: nameOf(subject), rule: `${field}: ${spec[field]}`, node } as const;
    return { harm: 'waits', cause: { subject, fact, through: [keyOf('Node', '', node)] } };
  });

/** The API server refuses to evict a pod that has more than one budget. */
export function observeOverlappingBudgets(exam: Examination): Observation[] {
  const all = exam.list<PodDisruptionBudget>('PodDisruptionBudget');
  if (all.length < 2) return [];
  return exam.list<Pod>('Pod').flatMap((pod): Observation | [] => {
    const { namespace, labels } = pod.metadata;
    const node = pod.spec.nodeName ?? '';
    const nodeKey = keyOf('Node', '', node);
    if (!exam.object<Node>(nodeKey)?.spec.unschedulable || pod.status?.phase !== 'Running') return [];
    const own = all.filter(({ metadata, spec }) => metadata.namespace === namespace && selects(spec?.selector, labels));
    const [, second] = own;
    const workload = exam.workloadOf(pod);
    if (second === undefined || workload.kind === 'DaemonSet' || isBeingDeleted(pod)) return [];
    const budgets = own.map(({ metadata }) => metadata.name).join(', ');
    const fact = { say: 'budgets-overlap', budgets, app: titleOf(keyIn(workload)), node } as const;
    return { harm: 'waits', cause: { subject: keyIn(second), fact, through: [nodeKey] } };
  });
}

export function observeRefusals({ kernel }: Examination, dismissedAt: number | undefined): Observation[] {
  const [fact, ...details] = refusedObjects(kernel, dismissedAt).map(factOfRefusal);
  if (fact === undefined) return [];
  const symptom = { of: MANIFEST, fact: { say: 'objects-refused', count: details.length + 1 } } as const;
  return [{ symptom, harm: 'waits', cause: { subject: MANIFEST, fact, details } }];
}

function factOfRefusal(message: string): FindingFact {
  const [, kind = '', version = ''] = /no matches for kind "(\w+)" in version "([^"]+)"/.exec(message) ?? [];
  const known = kindNamed(kind);
  const served = known && [known.group, known.version].filter(Boolean).join('/');
  // Another project may have a kind of the same name, in a group of its own.
  const isBuiltIn = !/\./.test(version.split('/')[0] ?? '') || version.includes('k8s.io/');
  if (served === undefined || served === version || !isBuiltIn) return { say: 'object-refused', message };
  return { say: 'version-not-served', kind, version, served };
}
