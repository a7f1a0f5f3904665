/** The time between two looks at a recorded cluster, with the indexes that all clauses need. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { hasEnded } from '../../../model/pods/pod-status.ts';
import { claimKeyIn } from '../../../model/pods/why-pod-waits.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFact, Weight } from '../../../words/facts.ts';
import { nameOf } from '../diagnosis/cause.ts';
import type { Occurrence, Restart, What, Write } from '../happenings/happening.ts';
import { causesOf } from '../why.ts';
import { type Look, uidOf } from './look.ts';
import type { Noted, Recording } from './recording.ts';

/** A workload at the top of its chain of owners, or a pod without an owner. */
export interface App {
  readonly key: string;
  readonly name: string;
  /** Its newest version, even if it has been deleted since. */
  readonly object: KubernetesObject;
  /** Its pods at the beginning and at the end of the phase, and all writes of them in between. */
  readonly before: readonly Pod[];
  readonly after: readonly Pod[];
  readonly writes: readonly Write<Pod>[];
}

export class Phase {
  readonly recording: Recording;
  readonly from: Look;
  readonly to: Look;
  readonly writes: readonly Write[];
  /** The cluster's own workloads are among them only if a step has changed them directly. */
  readonly apps: readonly App[];
  private restarts: ReadonlyMap<string, (Occurrence & Restart)[]> | undefined;

  constructor(recording: Recording, from: Look, to: Look) {
    this.recording = recording;
    this.from = from;
    this.to = to;
    this.writes = this.within(recording.writes);
    this.apps = this.findApps();
  }

  /** When its first step was taken. */
  get step(): { readonly at: number } {
    return { at: this.recording.stepTimes.find((at) => at >= this.from.at && at <= this.to.at) ?? this.from.at };
  }

  get isLast(): boolean {
    return this.to === this.recording.end;
  }

  within<T extends { readonly delivered: number }>(all: readonly T[]): T[] {
    return all.filter(({ delivered }) => delivered > this.from.delivered && delivered <= this.to.delivered);
  }

  noted(what: What): Noted[] {
    return this.within(this.recording.noted).filter((one) => one.what === what);
  }

  restartsOf(pod: Pod): (Occurrence & Restart)[] {
    this.restarts ??= groupBy(
      this.noted('container-restarted').map((one) => ({ ...one, ...(one.restart as Restart) })),
      ({ podUid }) => podUid,
    );
    return this.restarts.get(uidOf(pod)) ?? [];
  }

  writesOf<T extends KubernetesObject>(kind: string): Write<T>[] {
    return this.writes.filter(({ object }) => object.kind === kind) as Write<T>[];
  }

  workloadOf(object: KubernetesObject): KubernetesObject {
    return this.recording.workloadOf(object);
  }

  /** The time from the step that has caused something. It is undefined if the recorded causes lead to none. */
  delayOf({ at, message }: Occurrence): number | undefined {
    const { stepTimes, copy, start } = this.recording;
    const root = causesOf(copy.kernel, message).at(-1);
    const isStep = root?.end === 'act' || root?.end === 'fault';
    if (isStep) return root.at >= start.at ? at - root.at : undefined;
    // A timer has found what a step did, which can only be told apart if there was no other.
    const earlier = stepTimes.filter((time) => time <= at);
    return (earlier.at(-1) ?? 0) - (earlier[0] ?? 0) < 1_000 ? at - (earlier[0] ?? start.at) : undefined;
  }

  private findApps(): App[] {
    const apps = new Map<string, { object: KubernetesObject; before: Pod[]; after: Pod[]; writes: Write<Pod>[] }>();
    const appOf = (one: KubernetesObject) => {
      const object = this.workloadOf(one);
      const app = apps.get(keyIn(object)) ?? { object, before: [], after: [], writes: [] };
      apps.set(keyIn(object), app);
      app.object = this.to.objects.get(keyIn(object)) ?? object;
      return app;
    };
    for (const pod of this.from.list<Pod>('Pod')) if (!isMirror(pod)) appOf(pod).before.push(pod);
    for (const pod of this.to.list<Pod>('Pod')) if (!isMirror(pod)) appOf(pod).after.push(pod);
    for (const kind of WORKLOAD_KINDS) for (const workload of this.to.list(kind)) appOf(workload);
    for (const write of this.writesOf<Pod>('Pod')) {
      // A pod that changes its owner counts for the one that it has or had.
      const owned = controllerOf(write.object) ? write.object : (write.before ?? write.object);
      if (!isMirror(owned)) appOf(owned).writes.push(write);
    }
    const touched = new Set(this.recording.writes.flatMap((one) => (isDirect(one) ? this.keysAbove(one.object) : [])));
    return [...apps]
      .filter(([key]) => !isSystemKey(key) || touched.has(key))
      .map(([key, app]) => ({ ...app, key, name: nameOf(key) }));
  }

  private keysAbove(object: KubernetesObject): string[] {
    return [keyIn(object), keyIn(this.workloadOf(object))];
  }
}

/** A drain evicts the cluster's own pods too, which is not what it is about. */
const isDirect = ({ isByUser, object }: Write): boolean =>
  isByUser && !(object.kind === 'Pod' && disruptionOf(object as Pod) === 'EvictionByEvictionAPI');

export const disruptionOf = ({ status }: Pod): string | undefined =>
  status?.conditions?.find(({ type, status }) => type === 'DisruptionTarget' && status === 'True')?.reason;

export const isMirror = ({ metadata }: KubernetesObject): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;

/** It is neither being deleted nor over. */
export const isLive = (pod: Pod): boolean => pod.metadata.deletionTimestamp === undefined && !hasEnded(pod);

export const becomesReady = ({ change }: Write): boolean => change === 'pod-ready';

export const claimKeysOf = (pod: Pod): string[] =>
  (pod.spec.volumes ?? []).flatMap((one) => claimKeyIn(pod, one) ?? []);

export const nodeOf = (pod: Pod): string => pod.spec.nodeName ?? '';

/** The version of its workload's template from which a pod was made. */
export const revisionOf = ({ metadata: { labels } }: Pod): string | undefined =>
  labels?.['pod-template-hash'] ?? labels?.['controller-revision-hash'];

export const isAmong = (object: KubernetesObject, others: readonly KubernetesObject[]): boolean =>
  others.some((other) => uidOf(other) === uidOf(object));

/** The value that all have, if there is one. */
export const commonOf = <T>(values: readonly T[]): T | undefined =>
  new Set(values).size === 1 ? values[0] : undefined;

/** A clause that is true from the last of some occurrences on. */
export function clauseOf(
  fact: AnswerFact,
  weight: Weight,
  occurrences: readonly (Occurrence | { readonly at: number })[],
  objects: readonly string[] = [],
): Clause {
  const messages = occurrences.flatMap((one) => ('message' in one ? one.message : []));
  return { fact, weight, at: Math.max(...occurrences.map(({ at }) => at)), objects, messages };
}
