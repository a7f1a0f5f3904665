import type { Node, Pod, PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { objectKey } from '../../api/client/informer.ts';
import { type Limiter, newLimiter } from '../../api/client/limiter.ts';
import { defineSnapshotClass } from '../../kernel/snapshot-class.ts';
import { type Nomination, SchedulerCache } from '../../scheduling/cache.ts';
import { makeProfiles, type Profile, type SchedulerConfiguration } from '../../scheduling/config.ts';
import type { ZoneLists } from '../../scheduling/node-order.ts';
import { missingClaimMessage } from '../../scheduling/plugins/dynamic-resources.ts';
import { gateMessage } from '../../scheduling/plugins/scheduling-gates.ts';
import type { ClaimPlan } from '../../scheduling/storage.ts';
import type { Workload } from '../../scheduling/workloads.ts';
import { DecisionLog, type RecordedDecision } from './decision.ts';
import { type EventRecorder, newEventRecorder } from './event-series.ts';
import { type QueuedPod, SchedulingQueue } from './queue.ts';

/** A pod that counts on its node while the API server is being told. */
export interface Binding {
  readonly item: QueuedPod;
  readonly nodeName: string;
}

/** What the cache is rebuilt from: the stores of the informers. */
export interface Stores {
  readonly nodes: Iterable<Node>;
  readonly pods: Iterable<Pod>;
  readonly namespaces: Iterable<KubernetesObject>;
  readonly workloads: Iterable<Workload>;
  readonly storage: Iterable<KubernetesObject>;
  readonly budgets: Iterable<PodDisruptionBudget>;
}

interface CoreDump {
  readonly configuration: SchedulerConfiguration;
  readonly zones: ZoneLists;
  readonly bindings: readonly Binding[];
  readonly plans?: readonly [string, readonly ClaimPlan[]][];
  readonly nominations?: readonly [string, Nomination][];
  readonly queue: { readonly pods: readonly QueuedPod[]; readonly nextOrder: number };
  readonly decisions: readonly RecordedDecision[];
  readonly head: CoreHead;
}

/** The small part of the state, which a snapshot keeps as it is. */
export interface CoreHead {
  /** The scheduler's version, from which a snapshot's profiles are rebuilt. */
  readonly version?: string;
  /** Where the next cycle begins to look. */
  nextStartIndex: number;
  /** Every informer has had its first list. */
  isSynced: boolean;
  /** Bindings and status patches. */
  readonly limiter: Limiter;
  /** Events go over a client of their own. */
  readonly eventLimiter: Limiter;
  /** How often a decision in a large cluster keeps all scores. */
  readonly tableLimiter: Limiter;
  readonly recorder: EventRecorder;
  /** Timers under way. */
  readonly timers: { cycle: boolean; flush: boolean; leftover: boolean };
}

const SECOND_MS = 1000;
const QPS = 50;
const BURST = 100;

/** Queue, cache and profiles of one scheduler process. Snapshots keep the queue; the cache comes back from the stores. */
export class SchedulerCore {
  readonly configuration: SchedulerConfiguration;
  readonly profiles: readonly Profile[];
  readonly cache = new SchedulerCache();
  readonly queue: SchedulingQueue;
  readonly bindings = new Map<string, Binding>();
  readonly decisions = new DecisionLog();
  readonly head: CoreHead;
  private restoring: CoreDump | undefined;

  constructor(configuration: SchedulerConfiguration, head: CoreHead) {
    this.configuration = configuration;
    this.head = head;
    this.profiles = makeProfiles(configuration, head.version);
    this.queue = new SchedulingQueue({
      initialBackoffMs: (configuration.podInitialBackoffSeconds ?? 1) * SECOND_MS,
      maxBackoffMs: (configuration.podMaxBackoffSeconds ?? 10) * SECOND_MS,
      gateOf: (pod) =>
        (this.profileFor(pod)?.hasGates ? gateMessage(pod) : undefined) ?? missingClaimMessage(pod, this.cache.storage),
      hint: (plugin, event, pod) =>
        this.profileFor(pod)?.byName.get(plugin)?.hint?.(event, pod, this.cache.shapes.of(pod), this.cache) ?? true,
      hintKeyOf: (pod) => {
        const { hasClaims, signature, placement } = this.cache.shapes.of(pod);
        return hasClaims ? undefined : `${pod.spec.schedulerName} ${signature} ${placement.affinityKey}`;
      },
    });
  }

  /** The profile that the pod asks for; undefined when another scheduler is responsible. */
  profileFor(pod: Pod): Profile | undefined {
    const name = pod.spec.schedulerName || 'default-scheduler';
    return this.profiles.find(({ schedulerName }) => schedulerName === name);
  }

  /** After a snapshot was loaded: fills the cache from the stores, once. */
  restore(stores: () => Stores): void {
    const dump = this.restoring;
    if (dump === undefined) return;
    this.restoring = undefined;
    const { nodes, pods, namespaces, workloads, storage, budgets } = stores();
    for (const object of storage) this.cache.storage.set(object);
    for (const budget of budgets) this.cache.budgets.set(objectKey(budget), budget);
    for (const [key, plans] of dump.plans ?? []) this.cache.storage.plans.set(key, plans);
    for (const [key, nomination] of dump.nominations ?? []) this.cache.nominations.set(key, nomination);
    for (const namespace of namespaces) {
      this.cache.groups.setNamespace(namespace.metadata.name, namespace.metadata.labels ?? {});
    }
    for (const workload of workloads) this.cache.workloads.set(workload);
    this.cache.rebuild(nodes, placed(pods), dump.zones);
    for (const { item, nodeName } of dump.bindings) {
      if (this.cache.placedPod(item.key) === undefined) this.cache.assume(item.pod, nodeName);
    }
  }

  dump(): CoreDump {
    if (this.restoring !== undefined) return this.restoring;
    return {
      configuration: this.configuration,
      zones: this.cache.zoneLists(),
      bindings: [...this.bindings.values()],
      plans: [...this.cache.storage.plans.entries()],
      nominations: [...this.cache.nominations],
      queue: this.queue.dump(),
      decisions: this.decisions.dump(),
      head: this.head,
    };
  }

  static load(dump: CoreDump): SchedulerCore {
    const core = new SchedulerCore(dump.configuration, dump.head);
    for (const binding of dump.bindings) core.bindings.set(binding.item.key, binding);
    core.queue.load(dump.queue);
    core.decisions.load(dump.decisions);
    core.restoring = dump;
    return core;
  }
}

export function newCore(configuration: SchedulerConfiguration, host: string, version?: string): SchedulerCore {
  return new SchedulerCore(configuration, {
    ...(version !== undefined && { version }),
    nextStartIndex: 0,
    isSynced: false,
    limiter: newLimiter(QPS, BURST),
    eventLimiter: newLimiter(QPS, BURST),
    tableLimiter: newLimiter(1, 16),
    recorder: newEventRecorder('default-scheduler', host),
    timers: { cycle: false, flush: false, leftover: false },
  });
}

function* placed(pods: Iterable<Pod>): Iterable<Pod> {
  for (const pod of pods) if (pod.spec.nodeName) yield pod;
}

defineSnapshotClass(
  'scheduler/core',
  SchedulerCore,
  (core) => core.dump(),
  (dump) => SchedulerCore.load(dump),
);
