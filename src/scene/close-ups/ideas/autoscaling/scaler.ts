/** An autoscaler, the pods of its workload, and what it has measured and calculated. */
import type { Proposal } from '../../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscaler, Pod } from '../../../../model/api/generated/types.ts';
import { keyOf } from '../../../../model/objects/keys.ts';
import type { ScalingHistory } from '../../../../model/pictures/resources.ts';
import { requestsOf } from '../../../../model/pods/resource-requests.ts';
import { type App, byAge } from '../../../kit/apps.ts';
import { amountIn, amountText, parseAmount, type Resource } from '../../../kit/sheet/amounts.ts';
import { takesRoom } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, fittest, ownObjects, subjectOf } from '../../../kit/sheet/subjects.ts';
import { TEXT } from './text.ts';

export interface Scaler {
  readonly object: HorizontalPodAutoscaler;
  readonly app: App | undefined;
  readonly pods: readonly Pod[];
  readonly history: ScalingHistory;
  readonly resource: Resource;
  /** The target and the pods' use are percentages of their requests, or else amounts. */
  readonly isPercent: boolean;
  readonly target: number | undefined;
  /** What each pod uses now, in the target's unit; absent where that cannot be said. */
  readonly uses: readonly (number | undefined)[];
  /** The calculation that counts; absent while there is none. */
  readonly proposal: Proposal | undefined;
  /** Why it calculates nothing. */
  readonly trouble: 'noRequest' | 'noMetrics' | 'noTarget' | undefined;
}

/** A use or a target with its unit. */
export const figureOf = ({ isPercent, resource }: Scaler, value: number): string =>
  isPercent ? TEXT.percent(Math.round(value)) : amountText(resource, value);

/** For how much longer it keeps pods that the load no longer needs. */
export const secondsHeld = ({ history }: Scaler, now: number): number =>
  Math.max(0, Math.ceil(((history.holdsUntil ?? 0) - now) / 1000));

const targetKeyOf = ({ metadata, spec }: HorizontalPodAutoscaler): string =>
  keyOf(spec.scaleTargetRef.kind, metadata.namespace, spec.scaleTargetRef.name);

export function scalerOf(sheet: Sheet): Scaler | undefined {
  const all = (): HorizontalPodAutoscaler[] => ownObjects(sheet, 'HorizontalPodAutoscaler');
  const object = subjectOf(sheet, {
    from: (key) =>
      key.startsWith('HorizontalPodAutoscaler/')
        ? sheet.state.object<HorizontalPodAutoscaler>(key)
        : all().find((one) => targetKeyOf(one) === appOf(sheet, key)?.key),
    all,
    lack: TEXT.lack,
  });
  if (object === undefined) return undefined;
  const { namespace, name } = object.metadata;
  const history = sheet.ask('scalingHistory', { scaler: `${namespace}/${name}` }) ?? {
    last: null,
    inUse: {},
  };
  const app = sheet.apps.of(targetKeyOf(object));
  const trouble = troubleOf(object);
  const proposal = trouble ? undefined : fittest(history.last?.proposals ?? [], ({ replicas }) => 1 + replicas);
  const metrics = (object.spec.metrics ?? []).flatMap(({ resource }) => resource ?? []);
  const metric = metrics.find((one) => one.name === proposal?.resource) ?? metrics[0];
  const resource = metric?.name === 'memory' ? 'memory' : 'cpu';
  const { averageUtilization, averageValue } = metric?.target ?? {};
  const isPercent = averageValue === undefined;
  const target = isPercent ? averageUtilization : parseAmount(resource, averageValue);
  const pods =
    app?.pods.filter((pod) => takesRoom(pod) && pod.metadata.deletionTimestamp === undefined).sort(byAge) ?? [];
  const uses = pods.map((pod) => {
    const used = amountIn(history.inUse[pod.metadata.uid ?? ''], resource);
    const request = amountIn(requestsOf(pod), resource);
    return isPercent ? (request > 0 ? (100 * used) / request : undefined) : used;
  });
  return { object, app, history, resource, proposal, trouble, isPercent, pods, target, uses };
}

function troubleOf({ status }: HorizontalPodAutoscaler): Scaler['trouble'] {
  const failed = status?.conditions?.find((one) => one.status === 'False' && one.type !== 'ScalingLimited');
  if (failed === undefined) return undefined;
  if (failed.message?.includes('missing request')) return 'noRequest';
  return failed.reason?.endsWith('Metric') ? 'noMetrics' : 'noTarget';
}

export type Stage =
  | NonNullable<Scaler['trouble']>
  | 'first'
  | 'most'
  | 'least'
  | 'holding'
  | 'up'
  | 'down'
  | 'measuring'
  | 'slowed'
  | 'steady';

const averageUse = ({ uses }: Scaler): number =>
  uses.reduce((sum: number, one) => sum + (one ?? 0), 0) / (uses.length || 1);

/** Measurements are some seconds old. In which direction the pods have left the last one far behind, if they have. */
export function driftOf(scaler: Scaler): 'more' | 'less' | undefined {
  const { proposal } = scaler;
  if (proposal === undefined) return undefined;
  const drift = averageUse(scaler) - proposal.average;
  return Math.abs(drift) <= 0.4 * proposal.target ? undefined : drift > 0 ? 'more' : 'less';
}

/** What it has decided counts until it looks again, unless the load has risen since it found too many pods. */
export function stageOf(scaler: Scaler): Stage {
  const { trouble, proposal, target, history } = scaler;
  const { last, holdsUntil } = history;
  if (trouble !== undefined || last === null) return trouble ?? 'first';
  if (last.desired !== last.current) return last.desired > last.current ? 'up' : 'down';
  if (last.limit === 'TooManyReplicas' && last.recommended > last.desired) return 'most';
  if (holdsUntil !== undefined && last.limit !== 'TooFewReplicas' && driftOf(scaler) !== 'more')
    return last.current > (scaler.object.spec.minReplicas ?? 1) ? 'holding' : 'least';
  if (driftOf(scaler) || (scaler.isPercent && proposal?.target !== target)) return 'measuring';
  if (last.limit === 'TooFewReplicas') return 'least';
  return last.recommended === last.current ? 'steady' : 'slowed';
}
