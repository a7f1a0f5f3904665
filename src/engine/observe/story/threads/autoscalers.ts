import { isHoldingBack, metricFigures, saysReason } from '../../../../model/api/autoscalers.ts';
import type { Deployment, HorizontalPodAutoscaler } from '../../../../model/api/generated/types.ts';
import { quantityNanos } from '../../../../model/api/quantity.ts';
import type { BeatFact } from '../../../../words/beat-facts.ts';
import type { Happening } from '../../happenings/happening.ts';
import { FOLLOWS_MS } from '../group.ts';
import { keyOf, type StoryContext } from '../scene.ts';
import { isChangeOf, isNewlyApplied } from './taking.ts';
import type { Thread } from './thread.ts';

const KIND = 'HorizontalPodAutoscaler';

/** What an autoscaler has to say: its figures when it acts, and why when it does not. */
export const AUTOSCALERS: readonly Thread[] = [
  {
    takes: (happening) => isNewlyApplied(happening, KIND),
    fact([{ object }]) {
      const { scaleTargetRef, minReplicas = 1, maxReplicas } = (object as HorizontalPodAutoscaler).spec;
      return { say: 'autoscaler-wanted', app: scaleTargetRef.name, min: minReplicas, max: maxReplicas };
    },
  },
  { takes: (happening) => isChangeOf(happening, KIND), fact: ([first]) => standing(first), gapMs: 0 },
  {
    takes: ({ actor, what }) =>
      actor === 'horizontal-pod-autoscaler' && (what === 'object-changed' || what === 'set-scaled'),
    fact([{ before, object }], scene) {
      const { metadata, spec } = object as Deployment;
      const scaler = scalerOf(object as Deployment, scene);
      return {
        say: 'autoscaler-scales',
        app: metadata.name,
        before: (before as Deployment).spec.replicas ?? 1,
        now: spec.replicas ?? 1,
        use: scaler && leadingUse(scaler),
      };
    },
    // An autoscaler scales first, and then writes its figures into its status.
    reportOf({ object, at }, scene) {
      const scaler = scalerOf(object as Deployment, scene);
      const key = scaler ? keyOf(scaler) : '';
      const reportedAt = scene.changedAt.get(key);
      return reportedAt !== undefined && reportedAt < at + FOLLOWS_MS ? { key, at: reportedAt } : undefined;
    },
    gapMs: 0,
  },
];

const scalerOf = ({ kind, metadata }: Deployment, scene: StoryContext): HorizontalPodAutoscaler | undefined =>
  (scene.all(KIND, metadata.namespace) as HorizontalPodAutoscaler[]).find(
    ({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === metadata.name,
  );

/** Of the metrics that have a figure, the one that is highest against its target. */
function leadingUse({
  spec,
  status,
}: HorizontalPodAutoscaler): { name: string; current: string; target: string } | undefined {
  const uses = (spec.metrics ?? []).flatMap((metric, i) => {
    const { current, ...rest } = metricFigures(metric, status?.currentMetrics?.[i]);
    return current === undefined ? [] : [{ ...rest, current }];
  });
  const amount = (text: string): number => Number(quantityNanos(text.replace('%', '')));
  return uses.sort((a, b) => amount(b.current) / amount(b.target) - amount(a.current) / amount(a.target))[0];
}

function standing({ before, object }: Happening): BeatFact | undefined {
  const [old, now] = [before, object] as [HorizontalPodAutoscaler, HorizontalPodAutoscaler];
  const app = now.spec.scaleTargetRef.name;
  const conditions =
    now.status?.conditions?.filter(
      ({ type, status, reason }) => status === 'False' && (type === 'ScalingActive' || reason === 'FailedGetScale'),
    ) ?? [];
  if (saysReason(now, 'SucceededRescale')) return undefined;
  if (conditions.length > 0) return { say: 'autoscaler-blind', app, conditions };
  if (isHoldingBack(now)) return { say: 'autoscaler-holds', app };
  if (saysReason(now, 'TooManyReplicas')) return { say: 'autoscaler-capped', app, max: now.spec.maxReplicas };
  const use = leadingUse(now);
  return use && !leadingUse(old) ? { say: 'autoscaler-measures', app, ...use } : undefined;
}
