/** The calls of each workload as its running pods make them, which is how requests follow them too. */
import { oldestFirst } from '../../model/api/age.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted, type KubernetesObject } from '../../model/api/object.ts';
import { callsByHost, type InferredCall, isServiceName } from '../../model/apps/calls.ts';
import type { PastCalls, PodCall } from '../../model/apps/needed-calls.ts';
import type { PodContents } from '../../model/apps/pod-contents.ts';
import { groupBy } from '../../model/lists.ts';
import { isSystemKey, keyIn, splitKey } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import { remembered } from '../../model/objects/remembered.ts';
import { workloadOf } from '../inputs/users/call-plans.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { callsIn, contentsOf } from '../packets/pod-contents.ts';

/** Of each controller, so many of the oldest and of the newest pods are read. */
const SAMPLE = 3;

interface Running {
  readonly calls: readonly PodCall[];
  /** The same pod's calls if it restarted now. */
  readonly later: readonly PodCall[];
}

const lacks = (calls: readonly PodCall[], { setting, host, port, scheme }: PodCall): boolean =>
  !calls.some((one) => one.setting === setting && one.host === host && one.port === port && one.scheme === scheme);

/** The call with the source of its port, if that is all in which it differs from one of the others. */
const withChangedSource = (call: PodCall, others: readonly PodCall[]): PodCall =>
  call.portSource && others.some(({ host }) => host === call.host) ? { ...call, source: call.portSource } : call;

const isHeld = ({ source }: InferredCall): boolean => (source.configMap ?? source.secret) !== undefined;

const isToService = ({ service }: InferredCall): boolean => isServiceName(splitKey(service).name);

/** A call that requests have made is no example, and keeps the port on which it has worked. */
const asMade = (call: PodCall): InferredCall =>
  call.past ? { ...call, isUsed: true, port: call.port ?? (call.past.worked && call.usedPort) } : call;

/** A forecast examines its copies hundreds of times, while the workloads stay the same. */
const callsOfTemplate = remembered((store, workload) => callsByHost(store, workload));

/** It holds for one moment. */
export class RunningCalls {
  readonly #kernel: Kernel;
  readonly #store: ObjectStore;
  readonly #past: PastCalls;
  #pods: ReadonlyMap<string, readonly Pod[]> | undefined;
  readonly #running = new Map<string, readonly Running[]>();
  readonly #planned = new Map<string, readonly InferredCall[]>();

  constructor(kernel: Kernel, store: ObjectStore, past: PastCalls = {}) {
    this.#kernel = kernel;
    this.#store = store;
    this.#past = past;
  }

  /** The calls to Services. Those in the pod template count at once, because its change replaces the pods. */
  of(workload: KubernetesObject): InferredCall[] {
    const later = this.afterRestart(workload);
    const planned = this.#ofTemplate(workload).filter((call) => !later.some(({ host }) => host === call.host));
    return [...planned, ...this.ofPods(workload)].filter(isToService);
  }

  ofPods(workload: KubernetesObject): InferredCall[] {
    return this.#runningOf(workload).flatMap(({ calls }) => calls.map(asMade));
  }

  /** The calls that a changed ConfigMap or Secret names, and that no running pod has yet. */
  afterRestart(workload: KubernetesObject): InferredCall[] {
    const pods = this.#runningOf(workload);
    const running = pods.flatMap(({ calls }) => calls);
    const later = pods.flatMap((pod) => pod.later).filter((call) => lacks(running, call) && isToService(call));
    return later.map((call) => asMade(withChangedSource(call, running)));
  }

  /** The calls whose address a pod has from before its ConfigMap or Secret changed, and keeps until it restarts. */
  outdated(workload: KubernetesObject): InferredCall[] {
    return this.#runningOf(workload)
      .flatMap(({ calls, later }) =>
        calls.flatMap((call) => (lacks(later, call) ? withChangedSource(call, later) : [])),
      )
      .filter((call) => isHeld(call) && !call.source.isLive);
  }

  #ofTemplate(workload: KubernetesObject): readonly InferredCall[] {
    const calls = this.#planned.get(keyIn(workload)) ?? callsOfTemplate(this.#store, workload);
    this.#planned.set(keyIn(workload), calls);
    return calls;
  }

  #runningOf(workload: KubernetesObject): readonly Running[] {
    const key = keyIn(workload);
    const running =
      this.#running.get(key) ??
      this.#samplesOf(key).flatMap((pod) => {
        const contents = contentsOf(this.#kernel, pod);
        if (contents === undefined) return [];
        const callsWith = (given?: PodContents): PodCall[] =>
          callsIn(this.#store, pod, key, given, this.#past[key] ?? []);
        return { calls: callsWith(contents), later: callsWith() };
      });
    this.#running.set(key, running);
    return running;
  }

  #samplesOf(workload: string): readonly Pod[] {
    if (isSystemKey(workload)) return [];
    if (this.#pods === undefined) {
      const pods = (this.#store.list('Pod') as Pod[]).filter(
        (pod) => pod.status?.phase === 'Running' && !isBeingDeleted(pod),
      );
      const samples = [...groupBy(pods, (pod) => controllerOf(pod)?.uid ?? keyIn(pod)).values()].flatMap(endsOf);
      this.#pods = groupBy(samples, (pod) => workloadOf(this.#store, pod));
    }
    return this.#pods.get(workload) ?? [];
  }
}

function endsOf(pods: readonly Pod[]): readonly Pod[] {
  if (pods.length <= 2 * SAMPLE) return pods;
  const sorted = pods.toSorted(oldestFirst);
  return [...sorted.slice(0, SAMPLE), ...sorted.slice(-SAMPLE)];
}
