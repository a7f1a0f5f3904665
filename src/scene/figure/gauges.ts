/** Amounts as lengths: how much of a quota, a budget or a target is used. */
import type { HorizontalPodAutoscaler, PodDisruptionBudget, ResourceQuota } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { cpuMillis } from '../../model/api/quantity.ts';
import { usesOf } from '../../model/api/workload-status.ts';
import { INK, SOFT, TRACK, WARN } from '../kit/colours.ts';
import { type Point, rect } from '../kit/geometry.ts';
import { box, type Drawing } from '../kit/sheet/marks.ts';
import { tightestUse } from '../kit/sheet/quota-use.ts';
import type { Summary } from '../kit/summaries.ts';
import type { Gauge } from './context.ts';
import { WORDS } from './text.ts';

export function gaugeBar({ x, y }: Point, width: number, gauge: Gauge): Drawing {
  const { filled, threshold, isAtLimit } = gauge;
  return [
    box(rect(x, y - 5, width, 10), { radius: 5, fill: TRACK }),
    filled > 0 && box(rect(x, y - 5, width * Math.min(1, filled), 10), { radius: 5, fill: isAtLimit ? WARN : SOFT }),
    threshold !== undefined &&
      box(rect(x + (width - 3) * Math.min(1, threshold), y - 8, 3, 16), { radius: 1, fill: INK }),
  ];
}

export function gaugeOf(object: KubernetesObject, summary: Summary | undefined): Gauge | undefined {
  if (object.kind === 'ResourceQuota') return ofQuota(object as ResourceQuota);
  if (summary === undefined) return undefined;
  const notes = [summary.long, summary.short];
  if (object.kind === 'PodDisruptionBudget') {
    const {
      currentHealthy = 0,
      desiredHealthy = 0,
      expectedPods = 0,
      disruptionsAllowed,
    } = (object as PodDisruptionBudget).status ?? {};
    const most = Math.max(1, expectedPods, desiredHealthy);
    return {
      notes: [WORDS.budget(currentHealthy, desiredHealthy, summary.long), ...notes],
      filled: currentHealthy / most,
      threshold: desiredHealthy / most,
      isAtLimit: disruptionsAllowed === 0,
    };
  }
  if (object.kind === 'HorizontalPodAutoscaler') {
    const { current, target } = usesOf(object as HorizontalPodAutoscaler)[0] ?? {};
    const load = ratioOf(current?.replace('%', ''), target?.replace('%', ''));
    return { notes, filled: load / 2, threshold: 0.5, isAtLimit: load > 1 };
  }
  return summary.counts && { notes, filled: summary.counts.actual / Math.max(1, summary.counts.desired) };
}

const ratioOf = (part: string | undefined, whole: string | undefined): number =>
  cpuMillis(part) / cpuMillis(whole) || 0;

/** The resource of which the least is left. */
function ofQuota(quota: ResourceQuota): Gauge | undefined {
  const use = tightestUse([quota]);
  if (use === undefined) return undefined;
  const { resource, used, hard, share } = use;
  return { notes: [WORDS.used(resource, used, hard), `${used}/${hard}`], filled: share, isAtLimit: share >= 1 };
}
