import type { CustomResourceDefinition, Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Cause, Consequences, MessageView, ObjectRef, Trace } from '../../model/cluster.ts';
import type { SchedulingDecision } from '../../model/views/scheduler.ts';
import { addWork } from '../../model/work.ts';
import type { Fact } from '../../words/facts.ts';
import { customResources } from '../api/kinds/custom/resources.ts';
import { KINDS, kindNamed, kinds } from '../api/kinds/index.ts';
import { collectionPath, qualifiedKind, type Resource } from '../api/resources.ts';
import { withDelayedChanges } from '../api/shortcuts/delayed-endpoints.ts';
import { withSkippedRenewal } from '../api/shortcuts/skipped-renewals.ts';
import { storageKey } from '../api/storage-keys.ts';
import { timeOf } from '../api/time.ts';
import { objectOfEvent } from '../components/apiserver/shortcuts/deferred-events.ts';
import type { KeyValue } from '../components/etcd/messages.ts';
import { type EtcdDisk, type EtcdState, keysBelow, type Store } from '../components/etcd/state.ts';
import { assumptionsOf, newestContainer, readLog } from '../components/runtime/logs.ts';
import type { Container, ContainerdState } from '../components/runtime/state.ts';
import { schedulingDecision } from '../components/scheduler/index.ts';
import type { SchedulerState } from '../components/scheduler/state.ts';
import { FaultError } from '../inputs/faults/catalogue.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Message } from '../kernel/types.ts';
import { iptablesTextOf } from '../packets/iptables-text.ts';
import { networkOf } from '../packets/machine-network.ts';
import { withDeferredEvents, writeOfDeferred } from './deferred-events.ts';
import { findMessage } from './deferred-messages.ts';
import { objectOf } from './frames.ts';
import { viewMessage } from './labels.ts';
import { pendingAddress } from './pending-address.ts';
import { traceOf } from './trace.ts';
import { causesOf, consequencesOf, factFor, lastWriteOf, writesOf } from './why.ts';

const OBJECT_PATH = /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/]+)(\/[^/]+)?$/;

/** Reads the state of a cluster's components directly. It takes no virtual time and changes nothing. */
export class ClusterReader {
  private readonly kernel: Kernel;
  /** The hosts of etcd's members, cached for one version of the membership. */
  private etcdHosts: readonly { readonly host: string; readonly address: string }[] = [];
  private etcdMembers: object | undefined;
  /** Cached lists, because a caller that lists after every message mostly finds no change. */
  private readonly listed = new Map<string, { store: Store; revision: number; objects: KubernetesObject[] }>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined {
    const resource = this.resourceNamed(kind);
    const kv = resource && this.store()?.keys.get(storageKey(resource, namespace ?? 'default', name));
    if (kv === undefined && kind === 'Event')
      return this.events(namespace ?? 'default', objectOfEvent(name)).find(({ metadata }) => metadata.name === name);
    return kv && this.asCurrent(objectOf(kv));
  }

  list(kind: string, namespace?: string): KubernetesObject[] {
    const resource = this.resourceNamed(kind);
    const store = this.store();
    if (resource === undefined || store === undefined) return [];
    if (kind === 'Event') return this.events(namespace ?? '');
    const prefix = resource.storage + (namespace !== undefined && resource.namespaced ? `${namespace}/` : '');
    const objects = this.stored(store, prefix);
    addWork('listed', objects.length);
    return kind === 'Lease' || kind === 'Endpoints' ? objects.map((one) => this.asCurrent(one)) : objects.slice();
  }

  /** An object with the writes that a shortcut has skipped or delayed. */
  private asCurrent(object: KubernetesObject): KubernetesObject {
    if (object.kind !== 'Endpoints') return withSkippedRenewal(object, this.kernel);
    return withDelayedChanges(object, this.kernel, (namespace, name) => ({
      service: this.get('Service', namespace, name) as Service | undefined,
      pods: this.list('Pod', namespace) as Pod[],
    }));
  }

  /** The Events of a namespace ('' for all). With `about`, it may leave out those about objects of other names. */
  private events(namespace: string, about?: string): KubernetesObject[] {
    const store = this.store();
    if (store === undefined) return [];
    const written = this.stored(store, kinds.events.storage + (namespace && `${namespace}/`));
    return withDeferredEvents(written, this.kernel.backlog, { namespace, about });
  }

  private stored(store: Store, prefix: string): readonly KubernetesObject[] {
    const known = this.listed.get(prefix);
    if (known?.store === store && known.revision === store.revision) return known.objects;
    const objects = keysBelow(store.keys, prefix)
      .sort()
      .map((key) => objectOf(store.keys.get(key) as KeyValue));
    this.listed.set(prefix, { store, revision: store.revision, objects });
    return objects;
  }

  /** etcd's data: of the member that has applied most, on its disk if it does not run. */
  store(): Store | undefined {
    let newest: EtcdState | undefined;
    let store: Store | undefined;
    for (const { host, address } of this.etcdHosts) {
      const running = this.kernel.state<EtcdState>(address);
      const data = running?.store ?? (this.kernel.machines.get(host)?.disks.etcd as EtcdDisk | undefined)?.store;
      if (data === undefined || (store !== undefined && data.revision <= store.revision)) continue;
      store = data;
      newest = running ?? newest;
    }
    if (newest?.raft && newest.raft.members === this.etcdMembers) return store;
    return this.findStore();
  }

  /** Looks for etcd's members anew: the group has changed, or none of those that were known runs. */
  private findStore(): Store | undefined {
    let newest: EtcdState | undefined;
    let store: Store | undefined;
    for (const { name, ran, disks } of this.kernel.machines.values()) {
      if (!ran.has('etcd')) continue;
      const running = this.kernel.state<EtcdState>(`etcd@${name}`);
      if (running !== undefined && !(newest && running.store.revision <= newest.store.revision)) newest = running;
      const data = running?.store ?? (disks.etcd as EtcdDisk | undefined)?.store;
      if (data !== undefined && !(store && data.revision <= store.revision)) store = data;
    }
    this.etcdMembers = newest?.raft?.members;
    this.etcdHosts = Object.values(this.etcdMembers ?? {}).map(({ host }) => ({ host, address: `etcd@${host}` }));
    return store;
  }

  schedulingDecision(namespace: string, pod: string): SchedulingDecision | undefined {
    let latest: SchedulingDecision | undefined;
    // A scheduler that leads no more still knows what it decided last.
    for (const { name, ran } of this.kernel.machines.values()) {
      const state = ran.has('scheduler') ? this.kernel.state<SchedulerState>(`scheduler@${name}`) : undefined;
      const decision = state && schedulingDecision(state, namespace, pod);
      if (decision !== undefined && decision.attemptedAt >= (latest?.attemptedAt ?? decision.attemptedAt))
        latest = decision;
    }
    return latest;
  }

  /** The node's packet filter as `iptables-save` prints it; throws a `FaultError` for a machine that does not exist. */
  iptablesSave(node: string): string {
    if (!this.kernel.machines.has(node)) throw new FaultError(`there is no machine named ${node}`);
    return iptablesTextOf(networkOf(this.kernel, node), this.kernel.now);
  }

  /** Events about an object, oldest first. */
  eventsOf({ kind, namespace, name }: ObjectRef): KubernetesObject[] {
    const about = (event: KubernetesObject): boolean => {
      const { involvedObject: involved } = event as unknown as { involvedObject: ObjectRef };
      return involved.kind === kind && involved.name === name && (involved.namespace ?? '') === (namespace ?? '');
    };
    return this.events(namespace || 'default', name)
      .filter(about)
      .sort((a, b) => lastSeen(a) - lastSeen(b) || revisionOf(a) - revisionOf(b));
  }

  /** What a container has written so far, as its node's log file has it; empty when there is none. */
  logs(namespace: string, pod: string, container?: string): string {
    const found = this.containerOf(namespace, pod, container);
    return found ? readLog(...found, this.kernel.now, undefined, false) : '';
  }

  /** What the model has taken for granted about a container, because it cannot run it. */
  assumptions(namespace: string, pod: string, container?: string): readonly string[] {
    const found = this.containerOf(namespace, pod, container);
    return found ? assumptionsOf(found[1]) : [];
  }

  private containerOf(namespace: string, pod: string, container?: string): [ContainerdState, Container] | undefined {
    const { spec } = (this.get('Pod', namespace, pod) ?? {}) as Pod;
    const runtime = spec && this.kernel.state<ContainerdState>(`containerd@${spec.nodeName}`);
    const name = container ?? spec?.containers[0]?.name;
    const found = runtime && name && newestContainer(runtime, namespace, pod, name);
    return found ? [runtime, found] : undefined;
  }

  /** `Pod`, `Backup`, or `Backup.example.com`. */
  private resourceNamed(name: string): Resource | undefined {
    const isIt = ({ group, kind }: Resource): boolean => kind === name || qualifiedKind(group, kind) === name;
    return (
      kindNamed(name) ?? customResources(this.list('CustomResourceDefinition') as CustomResourceDefinition[]).find(isIt)
    );
  }

  /** The object that a REST path names, also if it goes on to a subresource. */
  objectAt(path: string): KubernetesObject | undefined {
    const [, group = '', namespace = '', plural, name, more] = OBJECT_PATH.exec(path) ?? [];
    // What follows a namespace's name is nearly always a collection in it.
    if (name === undefined || (plural === 'namespaces' && more && !/^.(status|finalize)$/.test(more))) return undefined;
    const isIt = (one: Resource): boolean => one.group === group && one.plural === plural;
    const resource =
      KINDS.find(isIt) ??
      customResources(this.list('CustomResourceDefinition') as CustomResourceDefinition[]).find(isIt);
    const kv = resource && this.store()?.keys.get(storageKey(resource, namespace, name));
    return kv && objectOf(kv);
  }

  /** Where etcd has an object; undefined for a kind that is not served. */
  private keyOf({ kind, namespace, name }: ObjectRef): string | undefined {
    const resource = this.resourceNamed(kind);
    return resource && storageKey(resource, namespace ?? 'default', name);
  }

  /** REST path of an object; undefined for a kind that is not served. */
  pathOf({ kind, namespace, name }: ObjectRef): string | undefined {
    const resource = this.resourceNamed(kind);
    return resource && `${collectionPath(resource, namespace ?? 'default')}/${name}`;
  }

  /** The complete chain of causes of a message, or of the last write of an object: nearest first. */
  why(target: ObjectRef | number): Cause[] {
    const { id, event } = this.lastWrite(target);
    return causesOf(this.kernel, id, event);
  }

  /** What a message, an act, or the writes of an object led to, oldest first. */
  effects(target: ObjectRef | number): Consequences {
    const key = typeof target === 'number' ? undefined : this.keyOf(target);
    const from = typeof target === 'number' ? [target] : key === undefined ? [] : writesOf(this.kernel, key);
    return consequencesOf(this.kernel, from);
  }

  trace(target: ObjectRef | number): Trace | undefined {
    return traceOf(this.kernel, this.lastWrite(target).id);
  }

  private lastWrite(target: ObjectRef | number): ReturnType<typeof lastWriteOf> {
    if (typeof target === 'number') return { id: target };
    const service = target.kind === 'Service' ? this.get('Service', target.namespace ?? null, target.name) : undefined;
    const pending = pendingAddress(this.kernel, service as Service | undefined);
    if (pending !== undefined) return { id: pending };
    const key = this.keyOf(target);
    const isFirst = target.kind === 'Event' && (this.store()?.keys.get(key ?? '')?.version ?? 1) === 1;
    const deferred = isFirst ? writeOfDeferred(this.kernel, target) : undefined;
    if (deferred !== undefined) return { id: deferred };
    return key === undefined ? { id: 0 } : lastWriteOf(this.kernel, this.store(), key);
  }

  /** A message that is in flight or still in the log. */
  message(id: number): { message: MessageView; body: unknown; fact: Fact } | undefined {
    const message = findMessage(this.kernel, id);
    return message && { message: this.view(message), body: message.body, fact: factFor(this.kernel, message) };
  }

  view(message: Message): MessageView {
    return viewMessage(message, (id) => findMessage(this.kernel, id));
  }
}

const revisionOf = ({ metadata }: KubernetesObject): number => Number(metadata.resourceVersion);

function lastSeen(event: KubernetesObject): number {
  const { lastTimestamp, eventTime } = event as unknown as { lastTimestamp?: string; eventTime?: string };
  const at = timeOf(lastTimestamp ?? eventTime ?? event.metadata.creationTimestamp) ?? 0;
  // Most events know the second only; within it the order of writing decides.
  return Math.floor(at / 1000);
}
