import { conditionOf, isReady } from '../../../model/api/conditions.ts';
import type {
  ContainerStateTerminated,
  ContainerStatus,
  Event,
  Pod,
  ReplicaSet,
} from '../../../model/api/generated/types.ts';
import { keyOf as keyOfName } from '../../../model/objects/keys.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import { whyContainerFails } from '../../../model/pods/why-pod-waits.ts';
import { timeOf } from '../../api/time.ts';
import type { Happening } from '../happenings/happening.ts';
import { type App, keyOf, type StoryContext } from './scene.ts';
import { needsImage } from './subjects.ts';

/** A kubelet has reported the end of a container by then. */
const MARGIN_MS = 3_000;
/** A container that runs for longer between its failures is of some use, so they are news. */
const LONGEST_RUN_MS = 60_000;
/** A container that runs after so many restarts is taken to be between two failures. */
const LOOPING_RESTARTS = 2;

interface FailingPod {
  readonly failures: ReadonlySet<string>;
  /** For how long it has to run in order to count as recovered. */
  readonly provesMs: number;
  /** It was running when the story began, so a failure before this time may be the action's doing. */
  readonly suspectUntil: number;
  /** While it is being tried again: when that has succeeded. */
  provenAt: number | undefined;
}

/**
 * Components try again and again what has failed, and that is no consequence of a later action. Whether a container's
 * restart is one more failure or its recovery shows only afterwards, so everything from the restart on waits until then.
 */
export class OldFailures {
  private readonly scene: StoryContext;
  /** By key. A pod is forgotten as soon as anything else becomes of it. */
  private readonly pods = new Map<string, FailingPod>();
  /** The keys of the failing apps that nobody has changed since. */
  private readonly apps = new Set<string>();
  /** The API server's reasons for refusing pods. */
  private readonly refusals = new Set<string>();
  private waiting: Happening[] = [];

  constructor(scene: StoryContext, now: number) {
    this.scene = scene;
    for (const pod of scene.pods) this.addPod(pod, now);
    for (const set of scene.all('ReplicaSet') as ReplicaSet[]) {
      const { message } = conditionOf(set, 'ReplicaFailure') ?? {};
      if (message === undefined) continue;
      this.refusals.add(withoutSuffix(message));
      this.apps.add(scene.appOf(keyOf(set), set).key);
    }
  }

  private addPod(pod: Pod, now: number): void {
    const statuses = statusesOf(pod);
    const retried = statuses.filter((one) => isBetweenFailures(one, now));
    const failures = new Set([...failuresOf(pod), ...retried.map(lastExitOf)]);
    if (failures.size === 0 || pod.metadata.deletionTimestamp !== undefined) return;
    const provesMs = Math.max(...statuses.map(provingMs));
    const isRunning = retried.length > 0;
    this.pods.set(keyOf(pod), {
      failures,
      provesMs,
      provenAt: isRunning ? Math.max(...retried.map(startOf)) + provesMs : undefined,
      suspectUntil: isRunning ? now + MARGIN_MS : now,
    });
    this.apps.add(this.scene.appOf(keyOf(pod), pod).key);
  }

  has({ key }: App): boolean {
    return this.apps.has(key);
  }

  /** When the first thing happened of which it is not yet known whether it is news. */
  get undecidedSince(): number | undefined {
    return this.waiting[0]?.at;
  }

  hear(happening: Happening): void {
    const { what, key = '', detail = '', isRoutine } = happening;
    if (what === 'desired-state-stored') this.apps.delete(key);
    const isOld =
      (what === 'image-asked' && this.isPullOfRetry(happening)) ||
      (what === 'refused' && this.refusals.has(withoutSuffix(detail))) ||
      (what === 'rollout-stuck' && this.apps.has(key)) ||
      this.failsAgain(happening);
    if (!isOld && !isRoutine) this.waiting.push(happening);
  }

  /** A kubelet asks for an image without saying for which pod. */
  private isPullOfRetry({ host, detail = '' }: Happening): boolean {
    const isOld = (pod: Pod): boolean => this.pods.has(keyOf(pod));
    const needing = (this.scene.all('Pod') as Pod[]).filter(
      (pod) => pod.spec.nodeName === host && (isOld(pod) || !isReady(pod)) && needsImage(pod, detail),
    );
    return needing.length > 0 && needing.every(isOld);
  }

  /** Follows a failing pod through its tries, and says whether this is the end of one. */
  private failsAgain(happening: Happening): boolean {
    const { what, write, at } = happening;
    const key = podOf(happening);
    const pod = this.pods.get(key);
    if (pod === undefined) return false;
    const after = write?.key === key ? (write.object as Pod) : undefined;
    const failures = after ? failuresOf(after) : [];
    const exits = after && what === 'container-ended' ? statusesOf(after).filter(hasRestarted).map(lastExitOf) : [];
    const isTaken = after !== undefined && (write?.isByUser || !write?.after || after.metadata.deletionTimestamp);
    const isEnd = failures.length > 0 || what === 'container-restarted';
    if (isTaken || (isEnd && at < pod.suspectUntil) || [...failures, ...exits].some((one) => !pod.failures.has(one))) {
      this.pods.delete(key);
      return false;
    }
    if (isEnd) {
      this.waiting = this.waiting.filter((one) => podOf(one) !== key);
      pod.provenAt = undefined;
    }
    if (failures.length > 0) return true;
    if (what === 'container-restarted' || what === 'container-ended') pod.provenAt ??= at + pod.provesMs;
    return false;
  }

  /** Takes out what is known to be news by that time, in the order in which it has happened. At the end, that is all of it. */
  news(now: number, isEnd: boolean): readonly Happening[] {
    const isOnTrial = (one: Happening): boolean => (this.pods.get(podOf(one))?.provenAt ?? 0) > now;
    if (isEnd) this.waiting = this.waiting.filter((one) => !isOnTrial(one));
    const end = this.waiting.findIndex(isOnTrial);
    const news = this.waiting.splice(0, end < 0 ? this.waiting.length : end);
    for (const key of news.map(podOf)) if (this.pods.get(key)?.provenAt !== undefined) this.pods.delete(key);
    return news;
  }
}

function podOf({ what, key = '', object }: Happening): string {
  if (what !== 'probe-fails') return key;
  const { namespace, name = '' } = (object as Event).involvedObject;
  return keyOfName('Pod', namespace, name);
}

/** How its containers fail just now, in words that are the same for each try. */
const failuresOf = (pod: Pod): string[] =>
  statusesOf(pod).flatMap((status) => {
    const wait = whyContainerFails(status);
    const { terminated } = status.state ?? {};
    if (wait?.because === 'exits' || (terminated && pod.status?.containerStatuses?.includes(status)))
      return pod.spec.restartPolicy === 'Never' ? [] : lastExitOf(status);
    return wait === undefined ? [] : JSON.stringify(wait);
  });

const lastEndOf = ({ state, lastState }: ContainerStatus): ContainerStateTerminated | undefined =>
  state?.terminated ?? lastState?.terminated;

const lastExitOf = (status: ContainerStatus): string => `${status.name} exits with ${lastEndOf(status)?.exitCode}`;

function lastRunMs(status: ContainerStatus): number {
  const { startedAt, finishedAt } = lastEndOf(status) ?? {};
  const end = timeOf(finishedAt) ?? 0;
  return Math.max(0, end - (timeOf(startedAt) ?? end));
}

const startOf = ({ state }: ContainerStatus): number => timeOf(state?.running?.startedAt) ?? Number.NEGATIVE_INFINITY;

const hasRestarted = ({ restartCount }: ContainerStatus): boolean => restartCount > 0;

/** A probe may end one run a little later than another. */
const provingMs = (status: ContainerStatus): number => Math.min(LONGEST_RUN_MS, 1.5 * lastRunMs(status)) + MARGIN_MS;

const isBetweenFailures = (status: ContainerStatus, now: number): boolean =>
  status.restartCount >= LOOPING_RESTARTS &&
  lastRunMs(status) <= LONGEST_RUN_MS &&
  now < startOf(status) + provingMs(status);

/** Each pod that a controller tries to create has another name. */
const withoutSuffix = (refusal: string): string => refusal.replace(/^(pods "[^"]*-)\w*"/, '$1"');
