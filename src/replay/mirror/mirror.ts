import { createStore } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { EndpointSlice, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type {
  ActiveFault,
  Caption,
  ComponentView,
  Frame,
  HealthLine,
  MachineView,
  Mark,
  MessageView,
  UsersView,
} from '../../model/cluster.ts';
import { type PodGrouping, PodGroups } from '../../model/pods/pod-groups.ts';
import type { BranchView, FramePosition } from '../../model/protocol/playback.ts';
import type { RunRecord } from '../../model/runs/run.ts';
import type { ClusterState, PodCount } from '../../model/state/cluster-state.ts';
import { KeyIndex } from './key-index.ts';
import { MirrorMachines } from './mirror-machines.ts';
import { PodCounter } from './pod-counter.ts';
import { type BranchRecord, NO_RECORD, Records, upTo } from './records.ts';
import { Topics } from './topics.ts';

/** Which moment of which run the mirror shows. */
export interface Position {
  readonly now: number;
  readonly epoch: number;
  /** -1 before the first frame. */
  readonly run: number;
  readonly branch: number;
  readonly settled: boolean;
  readonly etcdRevision: number;
  /** False until the first frame. */
  readonly ready: boolean;
}

const NO_POSITION: Position = { now: 0, epoch: 0, run: -1, branch: 1, settled: true, etcdRevision: 0, ready: false };

const KEPT_WRITTEN = 50;
const CROWD = 2_000;

const newPodGroups = (): Record<PodGrouping, PodGroups> => ({
  node: new PodGroups('node'),
  owner: new PodGroups('owner'),
});

/** The place of a frame that belongs to no run. */
const placeOf = ({ now }: Frame): FramePosition => ({ run: 0, branch: 1, newest: now, fresh: true });

/**
 * The cluster as the page knows it: frames in, objects and indexes out. Read-only for everybody else.
 *
 * Topics to subscribe to: `object:<key>`, `kind:<Kind>` (its keys), `node-pods:<node>` (keys of pods bound to it),
 * `node-pod-status:<node>` (any of those pods changed), `service-slices:<ns>/<service>`, `owned:<uid>` (keys of what
 * that object controls), `machine:<name>`, `machines` (their names), `component:<address>`, `components` (their
 * addresses), `messages`, `captions`, `marks`, `record`, `place` (run and branch), `faults`, `health`, `users`,
 * `settled`, `revision`, `now`, and `frame` (any frame).
 */
export class Mirror implements ClusterState {
  readonly #topics = new Topics();
  readonly #objects = new Map<string, KubernetesObject>();
  readonly #byKind = new KeyIndex();
  readonly #podsByNode = new KeyIndex();
  readonly #slicesByService = new KeyIndex();
  readonly #byController = new KeyIndex();
  readonly #machines = new MirrorMachines(this.#topics);
  #podGroups = newPodGroups();
  readonly #podCounter = new PodCounter();
  #written = new Set<string>();

  /** The small state. The objects and the lists are too large for a store, and have topics instead. */
  readonly store = createStore<Position>(() => NO_POSITION);
  inFlight: readonly MessageView[] = [];
  faults: readonly ActiveFault[] = [];
  /** What works now. */
  health: readonly HealthLine[] = [];
  refused: Frame['refused'];
  registry: Frame['registry'];
  /** Who asks the apps for something, and what became of it. Topic `users`. */
  users: readonly UsersView[] = [];
  /** Faults that start later. Topic `faults`. */
  planned: readonly ActiveFault[] = [];
  /** Delivered by now, oldest first; new arrays when they change. */
  messages: readonly MessageView[] = [];
  captions: readonly Caption[] = [];
  marks: readonly Mark[] = [];
  /** All that is known of this branch, also what comes after the moment that is shown. Topic `record`. */
  record: BranchRecord = NO_RECORD;

  readonly #records = new Records();

  get now(): number {
    return this.store.getState().now;
  }

  get epoch(): number {
    return this.store.getState().epoch;
  }

  get run(): number {
    return this.store.getState().run;
  }

  get branch(): number {
    return this.store.getState().branch;
  }

  get settled(): boolean {
    return this.store.getState().settled;
  }

  get etcdRevision(): number {
    return this.store.getState().etcdRevision;
  }

  get ready(): boolean {
    return this.store.getState().ready;
  }

  subscribe(topic: string, listener: () => void): () => void {
    return this.#topics.subscribe(topic, listener);
  }

  object<T extends KubernetesObject = KubernetesObject>(key: string): T | undefined {
    return this.#objects.get(key) as T | undefined;
  }

  /** Keys of all objects of a kind, sorted; the same array until one comes or goes. */
  keysOfKind(kind: string): readonly string[] {
    return this.#byKind.get(kind);
  }

  countOfKind(kind: string): number {
    return this.#byKind.size(kind);
  }

  kinds(): readonly string[] {
    return this.#byKind.groups();
  }

  /** Keys of the pods whose `spec.nodeName` is this node. */
  podsOnNode(node: string): readonly string[] {
    return this.#podsByNode.get(node);
  }

  podsBy(by: PodGrouping): ReadonlyMap<string, readonly Pod[]> {
    return this.#podGroups[by].lists;
  }

  /** With thousands of objects, whatever reads many of them does so less often. */
  get isCrowded(): boolean {
    return this.countOfKind('Pod') > CROWD;
  }

  /** Nothing happens but heartbeats and requests that are answered, so whatever follows the cluster may do so less often. */
  get isAtRest(): boolean {
    return this.settled && this.users.every(({ isAsking, served }) => !isAsking || served?.percent === 100);
  }

  get lastWritten(): Iterable<string> {
    return this.#written;
  }

  get podCounts(): readonly PodCount[] {
    return this.#podCounter.upTo(this.now);
  }

  unboundPods(): readonly string[] {
    return this.#podsByNode.get('');
  }

  slicesOfService(namespace: string, service: string): readonly string[] {
    return this.#slicesByService.get(`${namespace}/${service}`);
  }

  /** Keys of the objects whose controller has this uid. */
  ownedBy(uid: string): readonly string[] {
    return this.#byController.get(uid);
  }

  /** A message by its id, as long as the page remembers it. */
  message(id: number): MessageView | undefined {
    return this.inFlight.find((one) => one.id === id) ?? this.record.messages.find((one) => one.id === id);
  }

  machine(name: string): MachineView | undefined {
    return this.#machines.machines.get(name);
  }

  machineNames(): readonly string[] {
    return this.#machines.names;
  }

  component(address: string): ComponentView | undefined {
    return this.#machines.components.get(address);
  }

  /** Addresses of all components that were ever seen running. */
  addresses(): readonly string[] {
    return this.#machines.addresses;
  }

  /** A frame of an older epoch came from before a seek: dropped. */
  apply(frame: Frame, epoch = this.epoch, place = placeOf(frame), record?: RunRecord): void {
    if (epoch < this.epoch) return;
    if (frame.full && !frame.keepsObjects) this.#forgetObjects();
    for (const [key, object] of frame.objects) this.#put(key, object);
    this.#machines.apply(frame);
    if (place.run !== this.run) this.#podCounter.cut(-Infinity);
    else if (place.branch !== this.branch) this.#podCounter.cut(frame.full ? -Infinity : this.now);
    this.#podCounter.sample(frame.now);
    this.#putHistory(frame, place, record);
    this.inFlight = frame.inFlight;
    this.registry = frame.registry;
    // Another branch gives the same ids to other faults.
    if (frame.full || !sameFaults(this.faults, frame.faults) || !sameFaults(this.planned, frame.planned)) {
      this.faults = frame.faults;
      this.planned = frame.planned;
      this.#topics.changed('faults');
    }
    if (String(frame.refused) !== String(this.refused)) {
      this.refused = frame.refused;
      this.#topics.changed('health');
    }
    if (frame.health !== undefined) {
      this.health = frame.health;
      this.#topics.changed('health');
    }
    this.#set('users', this.users.length > 0 || frame.users !== undefined);
    this.users = frame.users ?? [];
    if (!this.ready || frame.full) this.#topics.allChanged();
    this.#putPosition(frame, epoch, place);
    this.#topics.changed('frame');
    this.#topics.tell();
  }

  #putPosition({ now, settled, etcdRevision }: Frame, epoch: number, { run, branch }: FramePosition): void {
    this.#set('now', this.now !== now);
    this.#set('settled', this.settled !== settled);
    this.#set('revision', this.etcdRevision !== etcdRevision);
    this.#set('place', this.run !== run || this.branch !== branch);
    const position = { now, epoch, run, branch, settled, etcdRevision, ready: true };
    if (!shallow(position, this.store.getState())) this.store.setState(position);
  }

  #set(topic: string, changed: boolean): void {
    if (changed) this.#topics.changed(topic);
  }

  #forgetObjects(): void {
    this.#podGroups = newPodGroups();
    this.#podCounter.forgetPods();
    this.#objects.clear();
    this.#byKind.clear();
    this.#podsByNode.clear();
    this.#slicesByService.clear();
    this.#byController.clear();
  }

  /** Learns of branches: a new one has its parent's past. */
  know(branches: readonly BranchView[]): void {
    this.#records.know(branches);
  }

  #put(key: string, object: KubernetesObject | null): void {
    const old = this.#objects.get(key);
    if (object === null) {
      if (old === undefined) return;
      this.#objects.delete(key);
    } else {
      if (old === object) return;
      this.#objects.set(key, object);
    }
    this.#topics.changed(`object:${key}`);
    const kind = key.slice(0, key.indexOf('/'));
    if (kind !== 'Event' && kind !== 'Lease' && this.#written.add(key).size > 4 * KEPT_WRITTEN) this.#pruneWritten();
    if (object === null || old === undefined) {
      if (object === null) this.#byKind.delete(kind, key);
      else this.#byKind.add(kind, key);
      this.#topics.changed(`kind:${kind}`);
    }
    this.#move(this.#byController, 'owned:', key, controllerUid(old), controllerUid(object));
    if (kind === 'Pod') this.#putPod(key, old as Pod | undefined, object as Pod | null);
    else if (kind === 'EndpointSlice') {
      const before = serviceOf(old as EndpointSlice | undefined);
      const after = serviceOf(object as EndpointSlice | null);
      this.#move(this.#slicesByService, 'service-slices:', key, before, after);
      if (after !== undefined) this.#topics.changed(`service-slices:${after}`);
    }
  }

  #pruneWritten(): void {
    const revisions = [...this.#written].map(
      (key) => [key, Number(this.object(key)?.metadata.resourceVersion ?? 0)] as const,
    );
    const newest = revisions.sort(([, one], [, other]) => other - one).slice(0, KEPT_WRITTEN);
    this.#written = new Set(newest.map(([key]) => key));
  }

  #putPod(key: string, old: Pod | undefined, pod: Pod | null): void {
    for (const groups of Object.values(this.#podGroups)) groups.put(key, old, pod);
    this.#podCounter.add(old, -1);
    this.#podCounter.add(pod, 1);
    const before = old === undefined ? undefined : (old.spec?.nodeName ?? '');
    const after = pod === null ? undefined : (pod.spec?.nodeName ?? '');
    this.#move(this.#podsByNode, 'node-pods:', key, before, after);
    if (before) this.#topics.changed(`node-pod-status:${before}`);
    if (after) this.#topics.changed(`node-pod-status:${after}`);
  }

  #move(index: KeyIndex, topic: string, key: string, before: string | undefined, after: string | undefined): void {
    if (before === after) return;
    if (before !== undefined) {
      index.delete(before, key);
      this.#topics.changed(topic + before);
    }
    if (after !== undefined) {
      index.add(after, key);
      this.#topics.changed(topic + after);
    }
  }

  #putHistory(frame: Frame, place: FramePosition, loaded?: RunRecord): void {
    const record = this.#records.add(frame, place, loaded);
    this.#set('record', record !== this.record);
    this.record = record;
    const { messages, captions, marks } = upTo(record, frame.now, place.newest);
    this.#set('messages', !isSameList(this.messages, messages));
    this.#set('captions', !isSameList(this.captions, captions));
    // A mark in the middle is replaced when its command fails.
    const hasOtherMarks = marks.length !== this.marks.length || marks.some((mark, i) => mark !== this.marks[i]);
    this.#set('marks', hasOtherMarks);
    if (!isSameList(this.messages, messages)) this.messages = messages;
    if (!isSameList(this.captions, captions)) this.captions = captions;
    if (hasOtherMarks) this.marks = marks;
  }
}

/** Lists that grow at the end: equal when they end in the same and are as long. */
const isSameList = <T>(one: readonly T[], other: readonly T[]): boolean =>
  one === other || (one.length === other.length && one.at(-1) === other.at(-1) && one[0] === other[0]);

function controllerUid(object: KubernetesObject | null | undefined): string | undefined {
  return object?.metadata.ownerReferences?.find((owner) => owner.controller === true)?.uid;
}

function serviceOf(slice: EndpointSlice | null | undefined): string | undefined {
  const name = slice?.metadata.labels?.['kubernetes.io/service-name'];
  return name === undefined ? undefined : `${slice?.metadata.namespace ?? ''}/${name}`;
}

function sameFaults(one: readonly ActiveFault[], other: readonly ActiveFault[]): boolean {
  return one.length === other.length && one.every((fault, i) => fault.id === other[i]?.id);
}
