import type { Proposal } from '../../../../model/api/autoscalers.ts';
import type {
  HorizontalPodAutoscalerBehavior,
  MetricTarget,
  MetricValueStatus,
  Pod,
} from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { addQuantities, bytes, cpuMillis, quantityOf } from '../../../../model/api/quantity.ts';
import type { PodMetrics } from '../../../api/metrics.ts';
import { timeOf } from '../../../api/time.ts';
import { readyCondition } from '../endpointslice/endpoint.ts';

/** Defaults of the flags `--horizontal-pod-autoscaler-*`. */
const TOLERANCE = '0.1';
const CPU_INITIALIZATION_MS = 300_000;
const READINESS_DELAY_MS = 30_000;

/** A metric of a resource, of whole pods or of one container in each. */
export interface Source {
  readonly name: string;
  readonly container?: string;
  readonly target: MetricTarget;
}

export interface Seen {
  readonly current: number;
  readonly pods: readonly Pod[];
  readonly metrics: readonly PodMetrics[];
  readonly behavior: HorizontalPodAutoscalerBehavior | undefined;
  readonly now: number;
}

/** One pod, in millicores or bytes. */
interface Sample {
  readonly standing: 'measured' | 'unready' | 'missing';
  readonly used: number;
  readonly requested: number;
}

/**
 * `ceil(pods × average / target)`, or why it cannot be calculated. Pods without a figure count as whatever speaks against
 * the change. Source: pkg/controller/podautoscaler/replica_calculator.go
 */
export function propose(source: Source, seen: Seen): { proposal: Proposal; value: MetricValueStatus } | string {
  const samples = samplesOf(source, seen);
  if (typeof samples === 'string') return samples;
  const { averageUtilization, averageValue } = source.target;
  const isPercent = averageUtilization !== undefined;
  const target = averageUtilization ?? amountOf(source, averageValue);
  const mean = (of: readonly Sample[]): number => Math.floor(sum(of, 'used') / of.length);
  const averageOf = (of: readonly Sample[]): number =>
    isPercent ? Math.floor((100 * sum(of, 'used')) / sum(of, 'requested')) : mean(of);
  const measured = samples.filter(({ standing }) => standing === 'measured');
  if (isPercent && sum(measured, 'requested') === 0) return 'no metrics returned matched known pods';
  const way = Math.sign(averageOf(measured) - target);
  const busy = ({ requested }: Sample): number => (isPercent ? (requested * Math.max(100, target)) / 100 : target);
  const assumed = samples
    .filter(({ standing }) => (way > 0 ? standing !== 'measured' : way < 0 && standing === 'missing'))
    .map((sample) => ({ ...sample, used: way > 0 ? 0 : busy(sample) }));
  const pods = measured.length + assumed.length;
  const average = averageOf([...measured, ...assumed]);
  const ratio = average / target;
  const tolerance = cpuMillis(seen.behavior?.[ratio > 1 ? 'scaleUp' : 'scaleDown']?.tolerance ?? TOLERANCE) / 1000;
  const replicas = Math.ceil(ratio * pods);
  const isDoubtful =
    assumed.length > 0 && (Math.sign(ratio - 1) !== way || Math.sign(replicas - seen.current) === -way);
  const kept = 1 - tolerance <= ratio && ratio <= 1 + tolerance ? 'tolerance' : isDoubtful ? 'doubt' : null;
  const raw = source.name === 'cpu' ? addQuantities(`${mean(measured)}m`, '0') : quantityOf(mean(measured), 'BinarySI');
  return {
    proposal: {
      resource: source.name,
      isPercent,
      average,
      target,
      pods,
      assumed: assumed.length,
      kept,
      tolerance,
      replicas: kept ? seen.current : replicas,
    },
    value: { averageValue: raw, ...(isPercent && { averageUtilization: averageOf(measured) }) },
  };
}

const sum = (samples: readonly Sample[], key: 'used' | 'requested'): number =>
  samples.reduce((all, one) => all + one[key], 0);
const amountOf = ({ name }: Source, quantity: string | undefined): number =>
  (name === 'cpu' ? cpuMillis : bytes)(quantity);

function samplesOf(source: Source, { pods, metrics, now }: Seen): Sample[] | string {
  if (pods.length === 0) return 'no pods returned by selector while calculating replica count';
  const byName = new Map(metrics.map((one) => [one.metadata.name, one]));
  const samples: Sample[] = [];
  let fault: string | undefined;
  for (const pod of pods) {
    const requested = source.target.averageUtilization === undefined ? 0 : requestOf(pod, source);
    if (typeof requested === 'string') fault ??= requested;
    if (isBeingDeleted(pod) || pod.status?.phase === 'Failed') continue;
    const metric = byName.get(pod.metadata.name);
    const parts =
      metric?.containers.filter(
        ({ name, usage }) => name === (source.container ?? name) && Object.hasOwn(usage, source.name),
      ) ?? [];
    const isUnready =
      pod.status?.phase === 'Pending' || (metric && source.name === 'cpu' && isWarmingUp(pod, metric, now));
    const used = parts.reduce((all, { usage }) => all + amountOf(source, usage[source.name]), 0);
    samples.push({
      standing: isUnready ? 'unready' : parts.length > 0 ? 'measured' : 'missing',
      used,
      requested: Number(requested),
    });
  }
  if (!samples.some(({ standing }) => standing === 'measured'))
    return 'did not receive metrics for targeted pods (pods might be unready)';
  return fault ?? samples;
}

/** The CPU that a pod needs to start says nothing of the load. Source: the same file (groupPods) */
function isWarmingUp(pod: Pod, { timestamp, window }: PodMetrics, now: number): boolean {
  const ready = readyCondition(pod);
  const started = timeOf(pod.status?.startTime);
  if (ready === undefined || started === undefined) return true;
  const changed = timeOf(ready.lastTransitionTime) ?? started;
  if (started + CPU_INITIALIZATION_MS <= now) return ready.status === 'False' && changed < started + READINESS_DELAY_MS;
  return ready.status === 'False' || (timeOf(timestamp) ?? now) < changed + Number.parseFloat(window) * 1000;
}

function requestOf({ spec, metadata }: Pod, source: Source): number | string {
  const ofPod = spec.resources?.requests?.[source.name];
  if (ofPod !== undefined && source.container === undefined) return amountOf(source, ofPod);
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? [];
  const containers = [...spec.containers, ...sidecars].filter(({ name }) => name === (source.container ?? name));
  if (containers.length === 0) return `container ${source.container} not found in Pod ${metadata.name}`;
  const lacking = containers.find(({ resources }) => resources?.requests?.[source.name] === undefined);
  if (lacking) return `missing request for ${source.name} in container ${lacking.name} of Pod ${metadata.name}`;
  return containers.reduce((all, { resources }) => all + amountOf(source, resources?.requests?.[source.name]), 0);
}
