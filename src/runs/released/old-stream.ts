/**
 * How the engines that saved runs without `choices` drew random values. This file describes the past: it must not follow
 * changes to the engine.
 */
import { hash32, mix } from '../../engine/cluster.ts';
import type { ClusterOptions } from '../../model/cluster.ts';

const STEP = 0x6d2b79f5;
/** `STEP` times this is 1, modulo 2^32. */
const STEP_INVERSE = [1, 2, 3, 4, 5].reduce((inverse) => Math.imul(inverse, 2 - Math.imul(STEP, inverse)), 1);
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';
/** Creating an object drew this many numbers for its UID. */
export const UID_DRAWS = 4;
export const SUFFIX_DRAWS = 5;

/** The random stream of one API server. A place in it is the number of draws that came before. */
export class OldStream {
  private readonly start: number;

  constructor(address: string, seed: number) {
    this.start = hash32(address, seed) | 0;
  }

  /** The place that a position of the kernel's stream stands for. */
  placeOf(position: number): number {
    return Math.imul(position - this.start, STEP_INVERSE);
  }

  at(place: number): number {
    return mix((this.start + Math.imul(place, STEP)) | 0);
  }

  hasSuffixAt(place: number, suffix: string): boolean {
    for (let i = 0; i < SUFFIX_DRAWS; i++)
      if (ALPHABET[Math.floor(this.at(place + i) * ALPHABET.length)] !== suffix[i]) return false;
    return true;
  }

  /** The first 32 bits of a UID that begins at this place. */
  wordAt(place: number): number {
    return Math.floor(this.at(place) * 2 ** 32);
  }

  nodePortAt(place: number): string {
    return String(30_086 + Math.floor(this.at(place) * 2_682));
  }

  clusterIPAt(place: number, subnet = '10.96.0.0/16'): string {
    const [base = '', bits] = subnet.split('/');
    const size = 2 ** (32 - Number(bits)) - 2;
    const reserved = size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256);
    const first = base.split('.').reduce((number, part) => number * 256 + Number(part), 0) + 1;
    const number = first + reserved + Math.floor(this.at(place) * (size - reserved));
    return [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');
  }
}

/**
 * How many numbers the only API server had drawn at time 0, as measured with those engines. It is exact for the usual
 * clusters, and off by up to 12 for the cloud and for large ones. Undefined when it depends on the seed.
 */
export function oldDrawsAtZero(options: ClusterOptions, nodes: number): number | undefined {
  const { profile, addons = true, etcdMembers = 1, ready = true, controlPlanes = 1 } = options;
  if (!ready || controlPlanes !== 1 || profile === 'ha') return undefined;
  const outsideEtcd = etcdMembers > 1 ? -12 : 0;
  if (profile === 'cloud') return addons ? 564 + 120 * nodes + outsideEtcd : undefined;
  return (addons ? 506 + 116 * nodes : 377 + 43 * nodes) + outsideEtcd;
}

const OLD_REASONS: ReadonlySet<unknown> = new Set(
  `AmbiguousSelector BackOff BackoffLimitExceeded CalculateExpectedPodCountFailed Completed Created DeadlineExceeded
  DeletedLoadBalancer DeletingLoadBalancer DeletingNode DeletingNodeFailed EnsuredLoadBalancer EnsuringLoadBalancer
  ErrImageNeverPull Evicted EvictionThresholdMet ExternalExpanding ExternalProvisioning Failed FailedAttachVolume
  FailedBinding FailedComputeMetricsReplicas FailedCreate FailedCreatePodSandBox FailedDaemonPod FailedDelete
  FailedIndexes FailedKillPod FailedMount FailedPostStartHook FailedPreStopHook FailedRescale FailedScheduling
  FailedToCreateRoute FailedToUpdateEndpointSlices FailedUpdate InspectFailed InvalidSchedule JobAlreadyActive Killing
  LeaderElection LifecycleHTTPFallback MaxFailedIndexesExceeded MissingJob MultiplePodDisruptionBudgets NetworkNotReady
  NoPods NodeAffinity NodeAllocatableEnforced NodeHasDiskPressure NodeHasInsufficientMemory NodeHasNoDiskPressure
  NodeHasSufficientMemory NodeHasSufficientPID NodeNotReady NodeNotSchedulable NodePorts NodeReady NodeSchedulable
  NotDeleted PodFailurePolicy PodOSNotSupported Preempted Provisioning ProvisioningFailed ProvisioningSucceeded Pulled
  Pulling Rebooted RegisteredNode RemovingNode ReplicaSetCreateError Resumed SandboxChanged SawCompletedJob
  ScalingReplicaSet Scheduled SelectingAll SelectorRequired SimulatedImage Started Starting SucceededDaemonPod
  SuccessfulAttachVolume SuccessfulCreate SuccessfulDelete SuccessfulRescale SuccessfulUpdate Suspended Sync
  SyncLoadBalancerFailed Synced SysctlForbidden TaintManagerEviction TooManyMissedTimes TooManySucceededPods
  UnAvailableLoadBalancer UnexpectedJob Unhealthy UnmanagedPods UpdateLoadBalancerFailed UpdatedLoadBalancer
  VolumeFailedDelete VolumeMismatch VolumeRecycled VolumeResizeFailed VolumeResizeSuccessful WaitForFirstConsumer
  WaitForPodScheduled`.split(/\s+/),
);

/** Whether those engines recorded Events with this reason. */
export const isOldReason = (reason: unknown): boolean =>
  OLD_REASONS.has(reason) || /^(FailedGet|OutOf|Resiz)/.test(String(reason));
