import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerStatus,
  Pod,
  Scale,
} from '../../../../model/api/generated/types.ts';
import { groupOf } from '../../../../model/api/object.ts';
import { matches, parseSelector } from '../../../../model/api/selectors.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { KINDS } from '../../../api/kinds/index.ts';
import { METRICS_VERSION } from '../../../api/metrics.ts';
import { collectionPath } from '../../../api/resources.ts';
import { deepEqual } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import type { Table } from '../../../kernel/table.ts';
import { type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { customResourcesIn } from '../custom-informers.ts';
import { asking, statusCall, stored } from '../object-calls.ts';
import { errorOf } from '../pod-control.ts';
import { type Memory, normalize, within } from './behavior.ts';
import { NOT_SCALED_TO_ZERO, type Said, saidOf, withConditions } from './conditions.ts';
import { read } from './metrics.ts';
import { PERIOD_MS, windowsOf } from './periods.ts';

/** The longest period that a policy may have. */
const MAX_POLICY_SECONDS = 1800;

interface Work {
  readonly scaler: HorizontalPodAutoscaler;
  readonly path: string;
  readonly status: HorizontalPodAutoscalerStatus;
  readonly said: readonly Said[];
}

export type Round =
  | { readonly stage: 'scale' | 'metrics'; readonly work: Work }
  | { readonly stage: 'rescale'; readonly work: Work; readonly replicas: number; readonly why: string }
  | { readonly stage: 'status' };

/** A sync begins by reading the replicas of the target. Source: pkg/controller/podautoscaler/horizontal.go (reconcileAutoscaler) */
export function reconcile(scaler: HorizontalPodAutoscaler, context: ControllerContext): Outcome {
  const { kind, name, apiVersion = '' } = scaler.spec.scaleTargetRef;
  const resource = [...KINDS, ...customResourcesIn(context)].find(
    (one) => one.kind === kind && one.group === groupOf(apiVersion),
  );
  const work: Work = { scaler, path: '', status: scaler.status ?? { desiredReplicas: 0 }, said: [] };
  if (resource === undefined)
    return withoutScale(work, `no matches for kind "${kind}" in group "${groupOf(apiVersion)}"`, context);
  const path = `${collectionPath(resource, scaler.metadata.namespace)}/${name}/scale`;
  return routine({ method: 'GET', path }, { stage: 'scale', work: { ...work, path } });
}

/** Continues a sync when its call has been answered. */
export function proceed(
  memories: Table<Memory>,
  key: string,
  round: Round,
  answer: Answer,
  context: ControllerContext,
): Outcome {
  if (round.stage === 'status') return DONE;
  const { work } = round;
  if (context.store('horizontalpodautoscalers').get(key)?.metadata.uid !== work.scaler.metadata.uid) return DONE;
  if (round.stage === 'rescale') return afterRescale(memories, round, answer, context);
  if (round.stage === 'metrics') return calculate(memories, work, answer, context);
  if (!isSuccess(answer))
    return withoutScale(work, errorOf(answer).replace(/^(\w+)(\S* ".*" not found)$/, '$1/scale$2'), context);
  const { spec: { replicas = 0 } = {}, status: { selector = '' } = {} } = answer.body as Scale;
  // A controller that has just started has no earlier recommendations, so the present size counts as one.
  memories.set(key, {
    recommendations: [[context.now, replicas]],
    changes: [],
    last: null,
    ...memories.get(key),
    selector,
  });
  const status = {
    ...work.status,
    currentReplicas: replicas,
    currentMetrics: [],
    ...(hasFeature(context.version, 'HPAGeneration') && { observedGeneration: work.scaler.metadata.generation ?? 0 }),
  };
  return withScale(
    memories,
    saying({ ...work, status }, [
      'AbleToScale',
      true,
      'SucceededGetScale',
      "the HPA controller was able to get the target's current scale",
    ]),
    selector,
    context,
  );
}

const routine = (call: Call, round: Round): Outcome => ({ ...asking([call], round), isRoutine: true });
const saying = (work: Work, ...said: readonly Said[]): Work => ({ ...work, said: [...work.said, ...said] });
const desiring = (work: Work, desiredReplicas: number): Work => ({
  ...work,
  status: { ...work.status, desiredReplicas },
});

function withoutScale(work: Work, error: string, context: ControllerContext): Outcome {
  context.event(work.scaler, 'Warning', 'FailedGetScale', error);
  return writeStatus(
    saying(work, [
      'AbleToScale',
      false,
      'FailedGetScale',
      `the HPA controller was unable to get the target's current scale: ${error}`,
    ]),
    context,
  );
}

/** Its bounds need no metrics. */
function withScale(memories: Table<Memory>, work: Work, labelSelector: string, context: ControllerContext): Outcome {
  const {
    scaler,
    status: { currentReplicas = 0 },
  } = work;
  const { minReplicas = 1, maxReplicas } = scaler.spec;
  if (currentReplicas === 0)
    return writeStatus(
      saying(desiring(work, 0), [
        'ScalingActive',
        false,
        'ScalingDisabled',
        'scaling is disabled since the replica count of the target is zero',
      ]),
      context,
    );
  if (currentReplicas > maxReplicas)
    return rescale(work, maxReplicas, 'Current number of replicas above Spec.MaxReplicas');
  if (currentReplicas < minReplicas)
    return rescale(work, minReplicas, 'Current number of replicas below Spec.MinReplicas');
  if (labelSelector === '') {
    for (const reason of ['SelectorRequired', 'FailedComputeMetricsReplicas'])
      context.event(scaler, 'Warning', reason, 'selector is required');
    return writeStatus(
      saying(work, ['ScalingActive', false, 'InvalidSelector', "the HPA target's scale is missing a selector"]),
      context,
    );
  }
  const { namespace = '' } = scaler.metadata;
  const pods = selected(labelSelector, context.store<Pod>('pods').by('namespace', namespace));
  const rivals = [...context.store('horizontalpodautoscalers').keysBy('namespace', namespace)].filter(
    (key) => selected(memories.get(key)?.selector, pods).length > 0,
  );
  if (rivals.length <= 1)
    return routine(
      { method: 'GET', path: `/apis/${METRICS_VERSION}/namespaces/${namespace}/pods`, query: { labelSelector } },
      { stage: 'metrics', work },
    );
  const error = `pods by selector ${labelSelector} are controlled by multiple HPAs: [${rivals.sort().join(' ')}]`;
  for (const reason of ['AmbiguousSelector', 'FailedComputeMetricsReplicas'])
    context.event(scaler, 'Warning', reason, error);
  return writeStatus(saying(work, ['ScalingActive', false, 'AmbiguousSelector', error]), context);
}

function selected(text: string | undefined, pods: readonly Pod[]): Pod[] {
  const parsed = text ? parseSelector(text) : undefined;
  return parsed && 'selector' in parsed ? pods.filter(({ metadata }) => matches(parsed.selector, metadata.labels)) : [];
}

/** The largest proposal counts; while a metric is missing, only upwards. Source: the same file (computeReplicasForMetrics) */
function calculate(memories: Table<Memory>, before: Work, answer: Answer, context: ControllerContext): Outcome {
  const {
    scaler,
    status: { currentReplicas: current = 0 },
  } = before;
  const {
    spec,
    metadata: { namespace = '' },
  } = scaler;
  const memory = memories.get(objectKey(scaler)) as Memory;
  const pods = selected(memory.selector, context.store<Pod>('pods').by('namespace', namespace));
  const readings = (spec.metrics ?? []).map((one) =>
    read(one, answer, namespace, { current, pods, behavior: spec.behavior, now: context.wallNow }),
  );
  const work = {
    ...before,
    status: { ...before.status, currentMetrics: readings.map((one) => ('status' in one ? one.status : { type: '' })) },
  };
  const good = readings.filter((one) => 'proposal' in one).sort((a, b) => b.proposal.replicas - a.proposal.replicas);
  const bad = readings.filter((one) => 'error' in one);
  for (const { reason, error } of bad) context.event(scaler, 'Warning', reason, error);
  if (bad[0] && (good[0]?.proposal.replicas ?? 0) < current) {
    const { name, reason, error } = bad[0];
    context.event(
      scaler,
      'Warning',
      'FailedComputeMetricsReplicas',
      `invalid metrics (${bad.length} invalid out of ${readings.length}), first error is: failed to get ${name} metric value: ${error}`,
    );
    return writeStatus(
      saying(work, ['ScalingActive', false, reason, `the HPA was unable to compute the replica count: ${error}`]),
      context,
    );
  }
  const { now } = context;
  const last = normalize(
    spec,
    memory,
    current,
    good.map(({ proposal }) => proposal),
    now,
  );
  const recommendations = [
    ...within(memory.recommendations, Math.max(...windowsOf(spec)), now),
    [now, last.recommended] as const,
  ];
  memories.set(objectKey(scaler), { ...memory, recommendations, last });
  const metric = good[0]?.name ?? '';
  const judged = saying(work, ...saidOf(last, metric));
  if (last.desired === current) return writeStatus(desiring(judged, current), context);
  return rescale(
    judged,
    last.desired,
    last.recommended > current
      ? `${metric} above target`
      : last.recommended < current
        ? 'All metrics below target'
        : '',
  );
}

/** Without a version: upstream tries again on a conflict, which comes to the same. */
function rescale(work: Work, replicas: number, why: string): Outcome {
  const body = {
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    metadata: { name: work.scaler.spec.scaleTargetRef.name, namespace: work.scaler.metadata.namespace },
    spec: { replicas },
  };
  return asking<Round>([{ method: 'PUT', path: work.path, body }], { stage: 'rescale', work, replicas, why });
}

function afterRescale(
  memories: Table<Memory>,
  { work, replicas, why }: Round & { stage: 'rescale' },
  answer: Answer,
  context: ControllerContext,
): Outcome {
  const { scaler } = work;
  const told = `New size: ${replicas}; reason: ${why}`;
  if (!isSuccess(answer)) {
    context.event(scaler, 'Warning', 'FailedRescale', `${told}; error: ${errorOf(answer)}`);
    return writeStatus(
      saying(work, [
        'AbleToScale',
        false,
        'FailedUpdateScale',
        `the HPA controller was unable to update the target scale: ${errorOf(answer)}`,
      ]),
      context,
    );
  }
  context.event(scaler, 'Normal', 'SuccessfulRescale', told);
  const memory = memories.get(objectKey(scaler)) as Memory;
  const change = [context.now, replicas - (work.status.currentReplicas ?? 0)] as const;
  memories.set(objectKey(scaler), {
    ...memory,
    changes: [...within(memory.changes, MAX_POLICY_SECONDS, context.now), change],
  });
  const status = { ...work.status, desiredReplicas: replicas, lastScaleTime: toRFC3339(context.wallNow) };
  const rescaled = saying({ ...work, status }, [
    'AbleToScale',
    true,
    'SucceededRescale',
    `the HPA controller was able to update the target scale to ${replicas}`,
  ]);
  const reportsZero = hasFeature(context.version, 'HPAScaleToZero');
  return writeStatus(reportsZero ? saying(rescaled, NOT_SCALED_TO_ZERO) : rescaled, context);
}

/** Ends a sync, and plans the next. A change of the metrics alone is routine, because under load they always change. */
function writeStatus({ scaler, said, status: counts }: Work, context: ControllerContext): Outcome {
  context.enqueueAfter(objectKey(scaler), context.config.autoscalerPeriodMs ?? PERIOD_MS, { periodic: true });
  const status = stored(withConditions(counts, said, context.wallNow), 'currentReplicas', 'currentMetrics');
  if (scaler.status && deepEqual(status, stored(scaler.status, 'currentMetrics'))) return DONE;
  return {
    ...asking<Round>([statusCall(scaler, status)], { stage: 'status' }),
    isRoutine: deepEqual(status.conditions, scaler.status?.conditions),
  };
}
