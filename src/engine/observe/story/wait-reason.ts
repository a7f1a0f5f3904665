/** Names the reason for a wait after the timer that has ended it, and reads that timer's settings from the cluster. */
import type {
  CronJob,
  Deployment,
  HorizontalPodAutoscaler,
  Job,
  Lease,
  Node,
  Pod,
  ReplicaSet,
} from '../../../model/api/generated/types.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import type { WaitReason } from '../../../model/protocol/wait.ts';
import { RENEW_DEADLINE_MS } from '../../api/client/leader-election.ts';
import { PERIOD_MS, windowsOf } from '../../components/controllers/autoscaler/periods.ts';
import type { Settings } from '../../components/controllers/cluster-autoscaler/settings.ts';
import type { ControllerManagerConfig } from '../../components/controllers/controller.ts';
import { GRACE_MS } from '../../components/controllers/node-lifecycle/state.ts';
import type { ControllerManagerState } from '../../components/controllers/state.ts';
import { tolerationMs } from '../../components/controllers/taint-eviction/tolerations.ts';
import { goDuration } from '../../components/kubelet/backoff.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { isTimer } from '../../kernel/message-log.ts';
import type { Message } from '../../kernel/types.ts';
import type { Happening } from '../happenings/happening.ts';
import type { StoryContext } from './scene.ts';

/** More messages than lie between a timer and what is told of it. */
const MAX_HOPS = 80;
/** A timer is not the reason for a wait of which it explains less than this. */
const LEAST_SHARE = 1 / 3;

interface Rung {
  readonly timer: Message;
  /** What follows the timer's name in its key, such as a namespace and a name. */
  readonly about: readonly string[];
  readonly happening: Happening;
  readonly scene: StoryContext;
  readonly kernel: Kernel;
}

interface Timer {
  /** It rings from before the wait began, and its earlier rounds are not among the causes. */
  readonly repeats?: true;
  readonly reason: (rung: Rung) => WaitReason | undefined;
}

/** By the beginning of their keys. */
const TIMERS: Readonly<Record<string, Timer>> = {
  'controller/node-lifecycle-controller/monitor': { repeats: true, reason: heartbeat },
  'controller/taint-eviction-controller': { reason: toleration },
  'controller/deployment-controller': {
    reason: (rung) => field('progress', 'progressDeadlineSeconds', objectOf<Deployment>('Deployment', rung)?.spec),
  },
  'workqueue/replicaset-controller': {
    reason: (rung) => field('min-ready', 'minReadySeconds', objectOf<ReplicaSet>('ReplicaSet', rung)?.spec),
  },
  'controller/job-controller/wait': {
    reason: (rung) => field('job-back-off', 'backoffLimit', objectOf<Job>('Job', rung)?.spec),
  },
  'controller/job-controller/deadline': { reason: jobDeadline },
  'workqueue/ttl-after-finished-controller': {
    reason: (rung) => field('job-ttl', 'ttlSecondsAfterFinished', objectOf<Job>('Job', rung)?.spec),
  },
  'workqueue/cronjob-controller': {
    reason: (rung) => field('schedule', 'schedule', objectOf<CronJob>('CronJob', rung)?.spec),
  },
  'workqueue/horizontal-pod-autoscaler-controller': { repeats: true, reason: autoscaling },
  'controller/cluster-autoscaler': { repeats: true, reason: unneeded },
  election: { repeats: true, reason: election },
  probe: { repeats: true, reason: probe },
  retry: { reason: backOff },
  stop: { reason: termination },
  kill: { reason: termination },
  pull: { reason: () => reason('pull') },
  run: { reason: () => reason('running') },
  end: { reason: () => reason('running') },
};

/** Why nothing was to be told between `from` and the first of these. Undefined unless a known timer is among its causes. */
export function waitBefore(
  happenings: readonly Happening[],
  from: number,
  scene: StoryContext,
  kernel: Kernel,
): Pick<Beat, 'wait'> | undefined {
  const happening = happenings.reduce((first, one) => (one.at < first.at ? one : first));
  let best: WaitReason | undefined;
  let bestMs = (happening.at - from) * LEAST_SHARE;
  const causes = causesSince(happening.message, from, kernel).filter(isTimer);
  for (const timer of causes) {
    const { key } = timer.body;
    const name = Object.keys(TIMERS).find((one) => key === one || key.startsWith(`${one}/`));
    if (name === undefined) continue;
    const { repeats, reason } = TIMERS[name] as Timer;
    // One wait may be several rounds of a timer, as that for an image is.
    const first = causes.findLast(({ body }) => body.key === key) ?? timer;
    const ms = timer.dueAt - (repeats ? from : Math.max(from, first.sentAt));
    if (ms <= bestMs) continue;
    const found = reason({ timer, about: key.slice(name.length + 1).split('/'), happening, scene, kernel });
    if (found === undefined) continue;
    best = found;
    bestMs = ms;
  }
  return best && { wait: best };
}

/** Nearest first. */
function causesSince(last: Message, from: number, kernel: Kernel): Message[] {
  const causes: Message[] = [];
  let message: Message | undefined = last;
  while (message !== undefined && message.dueAt > from && causes.length < MAX_HOPS) {
    causes.push(message);
    message = kernel.message(message.cause);
  }
  return causes;
}

function reason(because: WaitReason['because'], values: Record<string, unknown> = {}): WaitReason {
  const settings = Object.entries(values).flatMap(([name, value]) => (value ? { name, value: String(value) } : []));
  return { because, settings };
}

/** Undefined if the field is not set, and so cannot be the reason. */
function field<Spec>(because: WaitReason['because'], name: keyof Spec & string, spec?: Spec): WaitReason | undefined {
  return spec?.[name] ? reason(because, { [name]: spec[name] }) : undefined;
}

/** It may be gone by now, if that is what has happened. */
function objectOf<Found>(kind: string, { about, happening, scene }: Rung): Found | undefined {
  const key = [kind, ...about].join('/');
  return (happening.key === key ? (happening.object ?? happening.before) : scene.find(key)) as Found | undefined;
}

const configOf = ({ kernel, timer }: Rung): Partial<ControllerManagerConfig> =>
  kernel.state<ControllerManagerState>(timer.to)?.manager.config ?? {};

const podOf = ({ about: [uid], scene }: Rung): Pod | undefined => scene.pods.find((pod) => pod.metadata.uid === uid);

function heartbeat(rung: Rung): WaitReason | undefined {
  if (rung.happening.what !== 'node-silent') return undefined;
  return reason('heartbeat', { '--node-monitor-grace-period': goDuration(configOf(rung).graceMs ?? GRACE_MS) });
}

function toleration(rung: Rung): WaitReason | undefined {
  const pod = objectOf<Pod>('Pod', rung);
  const { taints = [] } = (rung.scene.find(`Node//${pod?.spec.nodeName}`) as Node | undefined)?.spec ?? {};
  const evicting = taints.filter(({ effect }) => effect === 'NoExecute');
  const ms = pod === undefined ? 0 : tolerationMs(pod, evicting);
  return reason('toleration', { tolerationSeconds: Number.isFinite(ms) && ms / 1000 });
}

/** A Job fails only when its pods have stopped, so one that ignores SIGTERM adds its grace period to the wait. */
function jobDeadline(rung: Rung): WaitReason | undefined {
  const { activeDeadlineSeconds, template } = objectOf<Job>('Job', rung)?.spec ?? {};
  const grace = template?.spec?.terminationGracePeriodSeconds ?? 0;
  const hasUsedGrace = rung.happening.at - rung.timer.dueAt >= grace * 1000;
  if (!activeDeadlineSeconds) return undefined;
  return reason('job-deadline', { activeDeadlineSeconds, terminationGracePeriodSeconds: hasUsedGrace && grace });
}

function election({ happening: { what, before, object } }: Rung): WaitReason | undefined {
  if (what === 'leader-chosen') return field('lease', 'leaseDurationSeconds', ((before ?? object) as Lease)?.spec);
  if (what !== 'process-ended') return undefined;
  return reason('renewal', { '--leader-elect-renew-deadline': goDuration(RENEW_DEADLINE_MS) });
}

function probe(rung: Rung): WaitReason | undefined {
  const [, name, type] = rung.about as [string, string, 'liveness' | 'readiness' | 'startup'];
  const { containers = [], initContainers = [] } = podOf(rung)?.spec ?? {};
  const spec = [...containers, ...initContainers].find((one) => one.name === name)?.[`${type}Probe`];
  if (spec === undefined) return undefined;
  const { initialDelaySeconds, periodSeconds, failureThreshold, successThreshold = 1 } = spec;
  const hasPassed = rung.happening.what === 'pod-ready';
  return reason(type, {
    initialDelaySeconds: (hasPassed || type !== 'readiness') && initialDelaySeconds,
    periodSeconds,
    failureThreshold: !hasPassed && failureThreshold,
    successThreshold: hasPassed && successThreshold > 1 && successThreshold,
  });
}

/** The kubelet tries a pod again for many reasons. The pod's status says which, and how long the back-off is. */
function backOff(rung: Rung): WaitReason | undefined {
  const { object, before } = rung.happening;
  const pods = [object, before, podOf(rung)].filter((one) => one?.metadata.uid === rung.about[0]) as Pod[];
  for (const { state } of pods.flatMap((pod) => statusesOf(pod))) {
    const { reason: why, message = '' } = state?.waiting ?? {};
    if (why === 'CrashLoopBackOff')
      return reason('crash-back-off', { 'back-off': /^back-off (\S+)/.exec(message)?.[1] });
    if (why === 'ImagePullBackOff' || why === 'ErrImagePull') return reason('pull-back-off');
  }
  return undefined;
}

function termination({ happening: { object, before } }: Rung): WaitReason | undefined {
  const pod = [object, before].find((one) => one?.kind === 'Pod') as Pod | undefined;
  const own = pod?.spec.terminationGracePeriodSeconds;
  const asked = pod?.metadata.deletionGracePeriodSeconds;
  // The kubelet removes a pod that has stopped with a grace period of 0, which says nothing about the wait.
  return reason(
    'termination',
    asked && asked !== own ? { '--grace-period': asked } : { terminationGracePeriodSeconds: own },
  );
}

function autoscaling(rung: Rung): WaitReason | undefined {
  const scaler = objectOf<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', rung);
  const { before, object } = rung.happening;
  const [old, now] = [before, object].map((one) => (one as Deployment | undefined)?.spec?.replicas ?? 0);
  const [up, down] = scaler ? windowsOf(scaler.spec) : [];
  const stabilizationWindowSeconds = old === now ? undefined : (now as number) < (old as number) ? down : up;
  if (stabilizationWindowSeconds) return reason('stabilization', { stabilizationWindowSeconds });
  const { autoscalerPeriodMs = PERIOD_MS } = configOf(rung);
  return reason('metrics', { '--horizontal-pod-autoscaler-sync-period': goDuration(autoscalerPeriodMs) });
}

function unneeded({ happening, kernel, timer }: Rung): WaitReason | undefined {
  const own = kernel.state<ControllerManagerState>(timer.to)?.manager.controllers['cluster-autoscaler']?.own;
  const { settings } = (own ?? {}) as { settings?: Settings };
  if (happening.fact?.say !== 'node-removal-begins' || !settings) return undefined;
  return reason('unneeded', { '--scale-down-unneeded-time': goDuration(settings.unneededMs) });
}
