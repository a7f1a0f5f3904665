import type { EndpointSlice, Lease } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Caption, ComponentView, Frame, Mark, MessageView } from '../../model/cluster.ts';
import { isNodeAgent, NODE_AGENTS } from '../../model/machines/address.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import { LARGE } from '../../model/runs/sizes.ts';
import { distinctKindOf, kinds } from '../api/kinds/index.ts';
import { withSkippedRenewal } from '../api/shortcuts/skipped-renewals.ts';
import { storageKey } from '../api/storage-keys.ts';
import type { KeyValue } from '../components/etcd/messages.ts';
import type { Store } from '../components/etcd/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { MAX_FRAME_HAPPENED, MAX_FRAME_IN_FLIGHT } from '../kernel/limits.ts';
import { hostOf, type Message } from '../kernel/types.ts';
import { sharersOf } from '../packets/shared-rules.ts';
import { componentView } from './component-view.ts';
import { health } from './health.ts';
import { viewMessage } from './labels.ts';
import { listenersOf } from './listeners.ts';
import { MachineViews } from './machine-views.ts';
import { narrate } from './narrate/index.ts';
import { refusedObjects } from './refused-objects.ts';
import { registryView } from './registry-view.ts';

/** Virtual time between two health checks; ten times as much in large clusters. */
const LOOK_MS = 250;

type ObjectMeta = KubernetesObject['metadata'];

/** The object as the API server would show it: with its revision. */
export const objectOf = onceForEach(
  ({ value, modRevision }: KeyValue): KubernetesObject => ({
    ...value,
    metadata: { ...value.metadata, resourceVersion: String(modRevision) },
  }),
);

/** The same without `managedFields`, which are half of a pod. Only a Service keeps them, to tell who chose its nodePorts. */
export const briefObjectOf = onceForEach((kv: KeyValue): KubernetesObject => {
  const metadata: Record<string, unknown> = {};
  for (const name in kv.value.metadata)
    if (name !== 'managedFields' || kv.value.kind === 'Service')
      metadata[name] = kv.value.metadata[name as keyof ObjectMeta];
  metadata.resourceVersion = String(kv.modRevision);
  return { ...kv.value, metadata: metadata as unknown as ObjectMeta };
});

export const keyOf = ({ apiVersion, kind, metadata }: KubernetesObject): string =>
  `${distinctKindOf({ apiVersion, kind })}/${metadata.namespace ?? ''}/${metadata.name}`;

/** The same fact is not repeated as a caption within this time. */
const SAME_MS = 500;
/** The longer interval for captions about a peer that is still unreachable. */
const SAME_OUTAGE_MS = 60_000;
const OUTAGES: ReadonlySet<string> = new Set(['connectionRefused', 'connectionLost', 'etcdError']);
const MAX_SAID = 500;

const MOST_DETAILED = 6;
const AGENTS_EVERY = 12;
/** A brief frame has a sample of its messages and captions: nobody can follow more. */
const BRIEF_MESSAGES = 24;
const BRIEF_CAPTIONS = 4;
const NONE: ReadonlySet<string> = new Set();

/** The names of the nodes that a page's reader is looking at. An observer that has this gets only machines that changed, and no managed fields. */
export type Inspected = () => readonly string[];

interface MayLead {
  readonly election?: { readonly leading: boolean };
}

/** Collects, for one observer, what changed since its last frame. */
export class FrameBuilder {
  private revision = -1;
  private takenAt = 0;
  private lookedAt = Number.NEGATIVE_INFINITY;
  private told = '';
  private toldListeners = '';
  private readonly slices = new Map<string, EndpointSlice>();
  /** The newest write that a caption was made of, and its keys. */
  private toldRevision = 0;
  private readonly toldKeys = new Set<string>();
  private readonly happened: MessageView[] = [];
  private readonly captions: Caption[] = [];
  private readonly touched = new Set<string>();
  /** By fact: when it was said last. */
  private readonly saidAt = new Map<string, number>();
  private hasExplained = false;
  private readonly kernel: Kernel;
  private readonly store: () => Store | undefined;

  private readonly inspected: Inspected | undefined;
  private readonly machines = new MachineViews();
  private wereDetailed = NONE;
  private lateAgents = new Set<string>();
  private briefFrames = 0;
  /** The times of the skipped renewals that the last frame knew of, with their nodes. */
  private renewals: string[] = [];

  constructor(kernel: Kernel, store: () => Store | undefined, inspected?: Inspected) {
    this.inspected = inspected;
    this.kernel = kernel;
    this.store = store;
  }

  /** Takes note of a delivered message. */
  delivered(message: Message): void {
    this.touched.add(message.to);
    if (message.body.type === 'machineNews' && message.body.isNewData) this.revision = -1;
    if (message.periodic) return;
    const { isBrief } = this;
    if (!this.isTold(message) && !(isBrief && this.captions.length >= BRIEF_CAPTIONS) && !this.isForStandby(message))
      for (const caption of narrate(message, this.kernel))
        this.tell(caption, OUTAGES.has(message.body.type) ? SAME_OUTAGE_MS : SAME_MS);
    if (message.from === message.to) return;
    if (this.happened.length < (isBrief ? BRIEF_MESSAGES : MAX_FRAME_HAPPENED)) this.happened.push(this.view(message));
  }

  /** Each of several API servers hears of every write; the first to hear is told. */
  private isTold({ body }: Message): boolean {
    if (body.type !== 'watchResponse') return false;
    const { events, canceled } = body;
    if (canceled !== undefined) return false;
    const last = events.at(-1)?.kv;
    if (last === undefined) return true;
    if (last.modRevision < this.toldRevision && this.isBehind(this.toldRevision)) this.toldRevision = 0;
    if (last.modRevision < this.toldRevision) return true;
    if (last.modRevision > this.toldRevision) this.toldKeys.clear();
    this.toldRevision = last.modRevision;
    if (this.toldKeys.has(last.key)) return true;
    this.toldKeys.add(last.key);
    return false;
  }

  /** Whether etcd has restarted with other data, which can happen with a single member. */
  private isBehind(revision: number): boolean {
    return (this.store()?.revision ?? revision) < revision;
  }

  /** A scheduler or controller manager that does not lead hears of everything too, and does nothing about it. */
  private isForStandby({ to, body }: Message): boolean {
    return body.type === 'watchEvents' && this.kernel.state<MayLead>(to)?.election?.leading === false;
  }

  say(caption: Caption): void {
    this.captions.push(caption);
  }

  /** Skips a caption that was just shown, for example when several schedulers see the same pod. */
  private tell(caption: Caption, sameMs: number): void {
    const { fact, at } = caption;
    if (fact.say === 'request-checked') {
      this.captions.push({ ...caption, fact: { ...fact, isKnown: this.hasExplained } });
      this.hasExplained = true;
      return;
    }
    const what = JSON.stringify(fact);
    const isRepeated = at - (this.saidAt.get(what) ?? Number.NEGATIVE_INFINITY) < sameMs;
    if (this.saidAt.size > MAX_SAID) this.saidAt.clear();
    this.saidAt.set(what, at);
    if (!isRepeated) this.captions.push(caption);
  }

  take(
    marks: readonly Mark[],
    faults: Frame['faults'],
    planned: Frame['planned'],
    usersSince: (since: number) => Frame['users'],
  ): Frame {
    const store = this.store();
    const wasBrief = this.isBrief;
    const { changed, removed } = this.machines.update(this.kernel);
    // After a compaction, only a full frame can tell which objects are gone.
    const full =
      this.revision < (store?.compactRevision ?? 0) || this.isBehind(this.revision) || this.isBrief !== wasBrief;
    const hasChangesOnly = !full && this.inspected !== undefined;
    if (full) this.wereDetailed = NONE;
    const detailed = this.detailed(faults);
    const componentsOn = [...this.wereDetailed].filter((name) => !detailed.has(name));
    const objects = full ? this.allObjects() : this.changedObjects();
    if (full) this.renewals = [];
    // After a fault, the page counts each node's silence from its last heartbeat.
    const isAfterFault = full ? faults.length > 0 : marks.some(({ kind }) => kind === 'fault');
    objects.push(...this.skippedRenewals(isAfterFault));
    const { kernel } = this;
    const users = usersSince(full ? kernel.now : this.takenAt);
    const refused = refusedObjects(kernel);
    const registry = registryView(kernel);
    const frame: Frame = {
      now: kernel.now,
      full,
      objects,
      machines: hasChangesOnly ? changed : this.machines.all,
      components: this.components(full, detailed),
      ...(hasChangesOnly && { gone: { machines: removed, componentsOn } }),
      inFlight: this.inFlight(),
      happened: this.happened.splice(0),
      captions: this.captions.splice(0),
      marks,
      faults,
      planned,
      settled: kernel.pending === 0,
      nextAt: kernel.agenda.nextPendingAt(),
      etcdRevision: store?.revision ?? 0,
      ...this.health(full, marks.length > 0),
      ...this.listeners(full, objects),
      ...(refused.length > 0 && { refused }),
      ...(registry && { registry }),
      ...(users && { users }),
    };
    this.takenAt = kernel.now;
    this.revision = store?.revision ?? this.revision;
    this.touched.clear();
    this.wereDetailed = detailed;
    return frame;
  }

  /** Only the messages and captions since the last call, for an observer that draws nothing. */
  takeEvents(): Pick<Frame, 'happened' | 'captions'> {
    // The number of machines decides how much is noted.
    this.machines.update(this.kernel);
    return { happened: this.happened.splice(0), captions: this.captions.splice(0) };
  }

  private view(message: Message): MessageView {
    return viewMessage(message, (id) => this.kernel.message(id));
  }

  private objectOf(kv: KeyValue): KubernetesObject {
    return this.inspected ? briefObjectOf(kv) : objectOf(kv);
  }

  private allObjects(): [string, KubernetesObject | null][] {
    const store = this.store();
    if (store === undefined) return [];
    const objects: [string, KubernetesObject][] = [];
    for (const kv of store.keys.values()) if (isObject(kv)) objects.push([keyOf(kv.value), this.objectOf(kv)]);
    return objects;
  }

  /** The Leases of the nodes that the reader looks at, or of all, if they have a new renewal that etcd never got. */
  private skippedRenewals(isOfAll: boolean): [string, KubernetesObject][] {
    const known = new Set(this.renewals);
    this.renewals = [];
    const nodes = isOfAll && this.inspected ? [...this.kernel.machines.keys()] : (this.inspected?.() ?? []);
    return nodes.flatMap((name): [string, KubernetesObject][] => {
      const kv = this.store()?.keys.get(storageKey(kinds.leases, 'kube-node-lease', name));
      const lease = kv && withSkippedRenewal(objectOf(kv), this.kernel);
      if (lease === undefined || lease === objectOf(kv as KeyValue)) return [];
      const renewal = `${name} ${(lease as Lease).spec?.renewTime}`;
      this.renewals.push(renewal);
      return known.has(renewal) ? [] : [[keyOf(lease), lease]];
    });
  }

  /** From etcd's own log: each key once, with its newest value. */
  private changedObjects(): [string, KubernetesObject | null][] {
    const store = this.store();
    if (store === undefined) return [];
    const changed = new Map<string, KubernetesObject | null>();
    for (let r = this.revision + 1; r <= store.revision; r++) {
      for (const { type, kv } of store.log.get(String(r)) ?? []) {
        if (isObject(kv)) changed.set(keyOf(kv.value), type === 'put' ? this.objectOf(kv) : null);
      }
    }
    return [...changed];
  }

  /**
   * The health lines, if one has changed. Computing them visits every process, so it is done only after some time has
   * passed, or when a fault starts or ends.
   */
  private health(full: boolean, isMarked: boolean): { health?: Frame['health'] } {
    const { now } = this.kernel;
    const isTime = Math.abs(now - this.lookedAt) >= (this.machines.workers > LARGE.workers ? LOOK_MS * 10 : LOOK_MS);
    if (!full && !isTime && !isMarked) return {};
    this.lookedAt = now;
    const lines = health(this.kernel);
    const text = JSON.stringify(lines);
    if (!full && text === this.told) return {};
    this.told = text;
    return { health: lines };
  }

  /** What listens behind the Services, if it has changed. It is checked when their endpoints change, and with the health. */
  private listeners(full: boolean, objects: Frame['objects']): Pick<Frame, 'listeners'> {
    if (full) {
      this.slices.clear();
      this.toldListeners = '[]';
    }
    const changed = objects.filter(([key]) => key.startsWith('EndpointSlice/'));
    for (const [key, slice] of changed) {
      if (slice) this.slices.set(key, slice as EndpointSlice);
      else this.slices.delete(key);
    }
    if (this.lookedAt !== this.kernel.now && (changed.length === 0 || this.isBrief)) return {};
    const listeners = listenersOf(this.kernel, this.slices.values());
    const before = this.toldListeners;
    this.toldListeners = JSON.stringify(listeners);
    return this.toldListeners === before ? {} : { listeners };
  }

  /** Whether a page watches a cluster that is too large for it to know all about every node. */
  private get isBrief(): boolean {
    return this.inspected !== undefined && this.machines.workers > LARGE.workers;
  }

  /** The nodes whose agents a brief frame reports: those that the reader looks at, and some that a fault names. */
  private detailed(faults: Frame['faults']): ReadonlySet<string> {
    if (!this.isBrief) return NONE;
    const broken = faults.flatMap(({ fault }) => fault.target ?? []).map(hostOf);
    const names = [...(this.inspected?.() ?? []), ...broken].filter((name) => this.machines.isNode(name));
    return new Set(names.slice(0, MOST_DETAILED));
  }

  private components(full: boolean, detailed: ReadonlySet<string>): ComponentView[] {
    for (const address of [...this.touched])
      for (const sharer of sharersOf(this.kernel, address)) this.touched.add(sharer);
    const addresses = new Set(full ? this.everRun() : this.touched);
    for (const host of detailed) {
      if (this.wereDetailed.has(host)) continue;
      const { ran } = this.kernel.machine(host);
      for (const agent of NODE_AGENTS) if (ran.has(agent)) addresses.add(`${agent}@${host}`);
    }
    const reported = this.isBrief ? this.briefly(addresses, detailed) : [...addresses];
    return reported.flatMap((address) => componentView(this.kernel, address) ?? []);
  }

  /** The agents of the detailed nodes are reported only now and then while time moves: their rules may be huge. */
  private briefly(addresses: ReadonlySet<string>, detailed: ReadonlySet<string>): string[] {
    const others: string[] = [];
    for (const address of addresses) {
      if (!isNodeAgent(address) || !this.machines.isNode(hostOf(address))) others.push(address);
      else this.lateAgents.add(address);
    }
    const isNew = [...detailed].some((host) => !this.wereDetailed.has(host));
    const isTime = isNew || this.kernel.now === this.takenAt || ++this.briefFrames % AGENTS_EVERY === 0;
    const agents = [...this.lateAgents].filter((address) => detailed.has(hostOf(address)));
    this.lateAgents = new Set(isTime ? [] : agents);
    return isTime ? [...others, ...agents] : others;
  }

  /** Every process that shows something of itself, and where one has run and is down: that is a part of the cluster too. */
  private *everRun(): Generator<string> {
    const { kernel } = this;
    yield* kernel.processes.keys();
    for (const { name, ran } of kernel.machines.values()) {
      for (const component of ran) {
        const address = `${component}@${name}`;
        if (!kernel.processes.has(address) && kernel.definition(component).view !== undefined) yield address;
      }
    }
  }

  private inFlight(): MessageView[] {
    const flying = this.kernel.agenda.inFlight(this.kernel.now);
    flying.sort((a, b) => Number(a.periodic) - Number(b.periodic) || a.id - b.id);
    return flying.slice(0, this.isBrief ? BRIEF_MESSAGES : MAX_FRAME_IN_FLIGHT).map((message) => this.view(message));
  }
}

/** Bookkeeping keys such as `compact_rev_key` hold no object. */
const isObject = ({ value }: KeyValue): boolean => value?.kind !== undefined && value.metadata?.name !== undefined;
