/** An autoscaler, the pods of its workload, and what it has measured and calculated. */
import type { Proposal } from '../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscaler, Pod } from '../../../model/api/generated/types.ts';
import { keyOf } from '../../../model/keys.ts';
import type { ScalingHistory } from '../../../model/pictures/resources.ts';
import { type Requests, requestsOf } from '../../../model/resource-requests.ts';
import type { App } from '../../apps.ts';
import { amountIn, parseAmount, type Resource } from '../kit/amounts.ts';
import { takesRoom } from '../kit/scheduling.ts';
import type { Sheet } from '../kit/sheet.ts';
import { appOf, fittest, ownObjects, subjectOf } from '../kit/subjects.ts';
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
  /** The target for one pod as an amount, and what all pods use now. */
  readonly share: number | undefined;
  readonly used: number;
  /** How many such shares they use now, and how many the autoscaler has last measured. */
  readonly load: number | undefined;
  readonly reading: number | undefined;
  /** The calculation that counts; absent while there is none. */
  readonly proposal: Proposal | undefined;
  /** Why it calculates nothing. */
  readonly trouble: 'noRequest' | 'noMetrics' | 'noTarget' | undefined;
}

/** In CPUs or MiB, rounded as the picture writes it. */
export const figureOf = (resource: Resource, amount: number): number =>
  resource === 'cpu' ? Number((amount / 1000).toFixed(amount < 10 ? 3 : 2)) : Math.round(amount / 2 ** 20);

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
  const pods = app?.pods.filter((pod) => takesRoom(pod) && pod.metadata.deletionTimestamp === undefined) ?? [];
  const sum = (of: (pod: Pod) => Requests | undefined): number =>
    pods.reduce((all, pod) => all + amountIn(of(pod), resource), 0);
  const used = sum(({ metadata }) => history.inUse[metadata.uid ?? '']);
  const share = (isPercent ? (sum(requestsOf) * (target ?? 0)) / (100 * pods.length) : target) || undefined;
  return {
    ...{ object, app, history, resource, proposal, trouble, isPercent, pods, target, share, used },
    load: share && used / share,
    reading: proposal && (proposal.pods * proposal.average) / proposal.target,
  };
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

/** Measurements are some seconds old. One that differs from the present load by more than this is not shown. */
const isOutdated = ({ load, reading = 0 }: Scaler): boolean =>
  load !== undefined && Math.abs(load - reading) > Math.max(0.3, 0.12 * load);

export function stageOf(scaler: Scaler): Stage {
  const { trouble, proposal, target, history } = scaler;
  const { last, holdsUntil } = history;
  if (trouble !== undefined || last === null) return trouble ?? 'first';
  if (isOutdated(scaler) || (scaler.isPercent && proposal?.target !== target)) return 'measuring';
  if (last.limit === 'TooManyReplicas' && last.recommended > last.desired) return 'most';
  if (last.desired !== last.current) return last.desired > last.current ? 'up' : 'down';
  if (holdsUntil !== undefined && last.limit !== 'TooFewReplicas') return 'holding';
  if (last.limit === 'TooFewReplicas') return 'least';
  return last.recommended === last.current ? 'steady' : 'slowed';
}

/** The result of its last calculation, while that is about the present load. */
export const neededOf = ({ history, proposal }: Scaler, stage: Stage): number | undefined =>
  proposal === undefined || stage === 'measuring' ? undefined : history.last?.recommended;
