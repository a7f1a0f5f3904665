/** What Kubernetes is waiting for, and how much of that time has passed. Each wait is drawn as a ring on its owner. */

import { conditionOf } from '../../../model/api/conditions.ts';
import type { CronJob, Node, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { isFleet } from '../../../model/view-addresses.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { ControllerView } from '../../../model/views/controller-manager.ts';
import type { ProbeView } from '../../../model/views/kubelet.ts';
import { virtualTime } from '../../kit/api-time.ts';
import { Evictions } from '../../kit/evictions.ts';
import { clamp } from '../../kit/geometry.ts';
import { OVERDUE_SECONDS, secondsSinceHeartbeat } from '../../kit/heartbeats.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../text.ts';
import { isOff } from './columns.ts';
import { outageOf } from './components.ts';
import { isCutOff } from './node-rules.ts';
import { shareOfOwnPull } from './registry.ts';

export interface Wait {
  readonly words: string;
  /** For where the words do not fit. */
  readonly short: string;
  /** From 0 to 1. */
  readonly share: number;
}

export type Silence = Wait & { readonly seconds: number; readonly most: number };

const silenceFor = (seconds: number, most: number): Silence => ({
  words: TEXT.waits.silence(seconds, most),
  short: TEXT.waits.seconds(seconds, most),
  share: seconds / most,
  seconds,
  most,
});

/** The kubelet is asked about the back-off of so many pods. */
const MOST_ASKED = 12;
const NOT_READY_TAINTS = ['node.kubernetes.io/unreachable', 'node.kubernetes.io/not-ready'];
const DEFAULT_PROBE_SECONDS = 10;
const DEFAULT_FAILURE_THRESHOLD = 3;
/** Most programs stop well within this time, and a countdown to SIGKILL would foretell what never happens to them. */
const LINGERS_AFTER_MS = 3_000;

export class Waits {
  readonly #sheet: Sheet;
  readonly #evictions: Evictions;
  /** Empty while the controllers cannot work, and so wait for nothing. */
  readonly #controllers: readonly ControllerView[];
  /** A large cluster leaves the heartbeats of healthy nodes out of its frames. */
  readonly #hearsAll: boolean;
  readonly #graceMs: number | undefined;
  /** Several parts of the map ask about each node, and hundreds of nodes may have been silent for equally long. */
  readonly #silences = new Map<string, Silence | undefined>();
  readonly #bySeconds = new Map<number, Silence>();
  #asked = 0;

  constructor(sheet: Sheet) {
    const { state } = sheet;
    const works = !outageOf(state, 'controller-manager') && !outageOf(state, 'apiserver');
    const manager = viewOf(foremost(replicasOf(state, 'controller-manager')), 'controller-manager');
    this.#sheet = sheet;
    this.#evictions = new Evictions(state);
    this.#controllers = works ? (manager?.controllers ?? []) : [];
    this.#hearsAll = !isFleet(state);
    this.#graceMs = this.#controllers.find((one) => one.graceMs)?.graceMs;
  }

  /** While a node that still counts as ready has missed a heartbeat. Until then, Kubernetes cannot know of its trouble. */
  silenceOf(node: string): Silence | undefined {
    if (!this.#silences.has(node)) this.#silences.set(node, this.#findSilence(node));
    return this.#silences.get(node);
  }

  #findSilence(node: string): Silence | undefined {
    const { state } = this.#sheet;
    const isMute = state.machine(node)?.running.includes('kubelet') === false || isCutOff(state, node);
    const sinceLease = isMute || this.#hearsAll ? secondsSinceHeartbeat(state, node) : undefined;
    if (this.#graceMs === undefined || sinceLease === undefined) return undefined;
    const ready = conditionOf(state.object<Node>(`Node//${node}`), 'Ready');
    // A kubelet that has come back reports its status before it renews its Lease.
    const since = Math.min(sinceLease, Math.floor((state.now - (virtualTime(ready?.lastHeartbeatTime) ?? 0)) / 1000));
    if (since <= OVERDUE_SECONDS || ready?.status !== 'True') return undefined;
    const most = Math.round(this.#graceMs / 1000);
    // The controller looks every few seconds, so it may notice a little later.
    const seconds = Math.min(since, most);
    const silence = this.#bySeconds.get(seconds) ?? silenceFor(seconds, most);
    this.#bySeconds.set(seconds, silence);
    return silence;
  }

  /** While a pod tolerates the taint of a node that is not ready. */
  evictionOf({ metadata, spec }: Pod): Wait | undefined {
    const name = spec.nodeName ?? '';
    if (metadata.deletionTimestamp || this.#controllers.length === 0) return undefined;
    const firstAt = this.#evictions.nextAt([{ name }]);
    if (firstAt === undefined) return undefined;
    const taints = this.#sheet.state.object<Node>(`Node//${name}`)?.spec?.taints ?? [];
    const taint = taints.find(({ key, effect }) => effect === 'NoExecute' && NOT_READY_TAINTS.includes(key));
    const seconds = spec.tolerations?.find(({ key }) => key === taint?.key)?.tolerationSeconds;
    const addedAt = virtualTime(taint?.timeAdded);
    if (seconds === undefined || addedAt === undefined) return undefined;
    // The controller's own time is exact, but only for the first pod that goes. It starts anew after a restart.
    return this.#until('eviction', Math.max(firstAt, addedAt + 1000 * seconds), 1000 * seconds);
  }

  /** What the kubelet waits for, before the pod can run or go. */
  ofPod(pod: Pod): Wait | undefined {
    const { state } = this.#sheet;
    const { metadata, spec } = pod;
    const { look } = podState(pod);
    if (look === 'running' || look === 'succeeded' || !spec.nodeName || isOff(state, spec.nodeName)) return undefined;
    const kubelet = viewOf(state.component(`kubelet@${spec.nodeName}`), 'kubelet');
    if (kubelet === undefined) return undefined;
    const key = `${metadata.namespace}/${metadata.name}`;
    const killAt = virtualTime(metadata.deletionTimestamp);
    if (killAt !== undefined) {
      // Only a kubelet that has heard of the deletion counts down, and only for containers that still run.
      const { containers = [] } = kubelet.pods.find((one) => one.key === key) ?? {};
      const runs = kubelet.pods.length < kubelet.podCount || containers.some((one) => /running/i.test(one.state));
      if (killAt <= state.now || !runs || isCutOff(state, spec.nodeName)) return undefined;
      const graceMs = 1000 * (metadata.deletionGracePeriodSeconds ?? 30);
      const wait = this.#until('stop', killAt, graceMs);
      return state.now - (killAt - graceMs) > LINGERS_AFTER_MS ? wait : { ...wait, words: 'Terminating', short: '' };
    }
    const pull = kubelet.pulls.find((one) => one.pod === key);
    const ownShare = pull && look !== 'failed' ? shareOfOwnPull(state, spec.nodeName, pull) : undefined;
    if (ownShare !== undefined) return { words: TEXT.waits.image, short: TEXT.waits.imageShort, share: ownShare };
    if (pull?.totalBytes) return { words: TEXT.waits.pull, short: '', share: pull.doneBytes / pull.totalBytes };
    if (look === 'crash-loop' || look === 'failed') return this.#backOff(key, spec.nodeName);
    const probe = kubelet.probes.find((one) => one.pod === key && one.type !== 'liveness' && one.result !== 'success');
    return probe && this.#nextProbe(pod, probe);
  }

  nextRunOf(object: KubernetesObject): Wait | undefined {
    if (object.kind !== 'CronJob') return undefined;
    const { metadata, spec, status } = object as CronJob;
    const at = this.#controllers.find(({ nextRuns }) => nextRuns)?.nextRuns?.[`${metadata.namespace}/${metadata.name}`];
    const since = virtualTime(status?.lastScheduleTime ?? metadata.creationTimestamp) ?? 0;
    return at === undefined || spec.suspend ? undefined : this.#until('run', at, at - since);
  }

  #backOff(pod: string, node: string): Wait | undefined {
    if (this.#asked++ >= MOST_ASKED) return undefined;
    const { questions, state } = this.#sheet;
    const containers = Object.values(questions.ask({ ask: 'podDetails', pod, node })?.containers ?? {});
    const backOff = containers.find((one) => one?.backOff && one.backOff.endsAt > state.now)?.backOff;
    return (
      backOff && this.#until(backOff.of === 'pull' ? 'pull-back-off' : 'back-off', backOff.endsAt, backOff.delayMs)
    );
  }

  #nextProbe({ spec, status }: Pod, { container, type, probedAt, last, run }: ProbeView): Wait | undefined {
    const own = spec.containers.find(({ name }) => name === container);
    const probe = type === 'startup' ? own?.startupProbe : own?.readinessProbe;
    const running = status?.containerStatuses?.find(({ name }) => name === container)?.state?.running;
    const startedAt = virtualTime(running?.startedAt);
    if (probe === undefined || startedAt === undefined) return undefined;
    const { now } = this.#sheet.state;
    const delayMs = 1000 * (probe.initialDelaySeconds ?? 0);
    if (startedAt + delayMs > now) return this.#until('probe', startedAt + delayMs, delayMs);
    const periodMs = 1000 * (probe.periodSeconds ?? DEFAULT_PROBE_SECONDS);
    const since = last === '' ? startedAt : probedAt;
    // A program that is still starting may miss a few probes.
    const fails = last === 'failure' && run >= (probe.failureThreshold ?? DEFAULT_FAILURE_THRESHOLD);
    return {
      words: fails ? TEXT.waits.failsProbe : TEXT.waits.forProbe,
      short: '',
      share: ((now - since) % periodMs) / periodMs,
    };
  }

  #until(of: 'eviction' | 'back-off' | 'pull-back-off' | 'probe' | 'stop' | 'run', at: number, wholeMs: number): Wait {
    const leftMs = Math.max(0, at - this.#sheet.state.now);
    const short = clockText(Math.ceil(leftMs / 1000));
    return { words: TEXT.waits[of](short), short, share: clamp(1 - leftMs / (wholeMs || 1), 0, 1) };
  }
}

/** `4:59`, or `3:04:59`. */
export function clockText(seconds: number): string {
  const padded = (count: number): string => String(count % 60).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  return `${minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${padded(minutes)}`}:${padded(seconds)}`;
}
