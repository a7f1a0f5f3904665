/** An autoscaler, the pods of its workload, and what it has measured and calculated. */
import type { Proposal } from '../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscaler, Pod } from '../../../model/api/generated/types.ts';
import { keyOf } from '../../../model/keys.ts';
import type { ScalingHistory } from '../../../model/pictures/resources.ts';
import { requestsOf } from '../../../model/resource-requests.ts';
import type { App } from '../../apps.ts';
import { amountIn, amountText, parseAmount, type Resource } from '../kit/amounts.ts';
import { takesRoom } from '../kit/scheduling.ts';
import type { Sheet } from '../kit/sheet.ts';
import { appOf, ownObjects, subjectOf } from '../kit/subjects.ts';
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
  /** The calculation that counts; absent while there is none. */
  readonly proposal: Proposal | undefined;
  /** Why it calculates nothing. */
  readonly trouble: 'noRequest' | 'noMetrics' | 'noTarget' | undefined;
}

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
    steps: [],
    measured: {},
  };
  const app = sheet.apps.of(targetKeyOf(object));
  const trouble = troubleOf(object);
  const proposal = trouble ? undefined : history.last?.proposals[0];
  const metrics = (object.spec.metrics ?? []).flatMap(({ resource }) => resource ?? []);
  const metric = metrics.find((one) => one.name === proposal?.resource) ?? metrics[0];
  const resource = metric?.name === 'memory' ? 'memory' : 'cpu';
  const { averageUtilization, averageValue } = metric?.target ?? {};
  return {
    ...{ object, app, history, resource, proposal, trouble, isPercent: averageValue === undefined },
    pods: app?.pods.filter((pod) => takesRoom(pod) && pod.metadata.deletionTimestamp === undefined) ?? [],
    target: averageUtilization ?? (averageValue === undefined ? undefined : parseAmount(resource, averageValue)),
  };
}

function troubleOf({ status }: HorizontalPodAutoscaler): Scaler['trouble'] {
  const failed = status?.conditions?.find((one) => one.status === 'False' && one.type !== 'ScalingLimited');
  if (failed === undefined) return undefined;
  if (failed.message?.includes('missing request')) return 'noRequest';
  return failed.reason?.endsWith('Metric') ? 'noMetrics' : 'noTarget';
}

/** What metrics-server has measured for a pod, in the unit of the target. */
export function measuredFor({ history, resource, isPercent }: Scaler, pod: Pod): number | undefined {
  const measured = history.measured[pod.metadata.uid ?? ''];
  const requested = amountIn(requestsOf(pod), resource);
  if (measured === undefined || (isPercent && requested === 0)) return undefined;
  return isPercent ? Math.floor((100 * amountIn(measured, resource)) / requested) : amountIn(measured, resource);
}

export const figureText = ({ isPercent, resource }: Scaler, value: number): string =>
  isPercent ? TEXT.percent(value) : amountText(resource, value);

export type Stage =
  | NonNullable<Scaler['trouble']>
  | 'first'
  | 'most'
  | 'least'
  | 'holding'
  | 'up'
  | 'down'
  | 'unmeasured'
  | 'steady';

export function stageOf({ trouble, history: { last, holdsUntil } }: Scaler): Stage {
  if (trouble !== undefined || last === null) return trouble ?? 'first';
  const isUnsure = last.proposals.some(({ assumed, kept }) => assumed > 0 && kept);
  const isHolding = holdsUntil !== undefined && last.desired <= last.current && !isUnsure;
  if (isHolding && last.limit !== 'TooFewReplicas') return 'holding';
  if (last.limit === 'TooManyReplicas' && last.recommended > last.desired) return 'most';
  if (last.desired !== last.current) return last.desired > last.current ? 'up' : 'down';
  if (last.proposals.some(({ assumed }) => assumed > 0)) return 'unmeasured';
  return last.limit === 'TooFewReplicas' ? 'least' : 'steady';
}
