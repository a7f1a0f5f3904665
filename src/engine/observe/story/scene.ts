import { conditionOf } from '../../../model/api/conditions.ts';
import type {
  Deployment,
  EndpointSlice,
  Event,
  Job,
  Node,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '../../../model/api/generated/types.ts';
import { controllerOf, isStartedByHand, type KubernetesObject } from '../../../model/api/object.ts';
import { endOf } from '../../../model/api/workload-status.ts';
import { type BrokenCall, brokenCalls } from '../../../model/apps/broken-calls.ts';
import { groupBy } from '../../../model/lists.ts';
import { routeFlaws } from '../../../model/network/routes.ts';
import { isIdle } from '../../../model/network/service-workloads.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { traitsOf, WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { type PodSurroundings, podSurroundings } from '../../../model/pods/why-pod-waits.ts';
import type { Fault } from '../../../model/state/faults.ts';
import type { UsersView } from '../../../model/views/users.ts';
import type { Quorum } from '../../../words/beat-facts.ts';
import { CLOUD_HOST } from '../../api/client/cloud-api.ts';
import { LOCAL_PATH_NAMESPACE } from '../../api/volumes.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import { keyOf as probeKeyOf } from '../../components/kubelet/probe-results.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import type { MachineState } from '../../components/machine/state.ts';
import { machinesOfOutage } from '../../inputs/faults/targets.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type Address, componentOf, hostOf } from '../../kernel/types.ts';
import type { Happening, Write } from '../happenings/happening.ts';
import { listenersOf } from '../listeners.ts';
import { keyOf } from '../message-types/type.ts';
import { readyIn } from '../narrate/statuses.ts';
import { refusedObjects } from '../refused-objects.ts';
import { RunningCalls } from '../running-calls.ts';
import { Effects, type HiddenWrites } from './effects.ts';
import { Images } from './images.ts';
import { PastObjects } from './past.ts';

/** What a cluster can be asked while a story is made of it. */
export interface Store {
  get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined;
  list(kind: string, namespace?: string): readonly KubernetesObject[];
  store(): { readonly revision: number } | undefined;
  /** Who asks the apps, and by whom they were answered. */
  users(): readonly UsersView[];
}

/** What a person calls an app: whatever at the top makes its pods. */
export interface App {
  readonly name: string;
  /** `Kind/namespace/name`. */
  readonly key: string;
  /** Undefined for a pod that nobody else asked for, or where every node gets one. */
  readonly wanted?: number;
}

export interface Scaling {
  readonly key: string;
  readonly at: number;
  readonly from: number;
  readonly to: number;
}

/** The same fault, whichever pod shows it. */
const identityOf = ({ pod: _, ...call }: BrokenCall): string => JSON.stringify(call);

/** The cluster as sentences need to know it: whose a pod is, and how many there are. */
export class StoryContext {
  private readonly store: Store;
  /** By pod or set: pods are asked for after they are gone. */
  private readonly apps = new Map<string, App>();

  /** Services that a person has asked for in this story. */
  private readonly services = new Set<string>();
  /** What faults have hit. */
  private readonly hit = new Set<Address>();

  private readonly kernel: Kernel;
  private readonly unanswering = new Set<string>();
  /** When an image was first asked for, by node and image. */
  private readonly askedAt = new Map<string, number>();

  readonly effects: Effects;
  readonly images: Images;
  /** When a controller last changed an object, by its key. */
  readonly changedAt = new Map<string, number>();
  /** What a person has written in this story. */
  readonly written: Happening[] = [];
  /** Every change of a workload's replicas in this story, whoever made it. */
  readonly scalings: Scaling[] = [];
  /** Deployments that a person has created in this story. */
  readonly newDeployments = new Set<string>();
  /** Workloads that a person has written in this story. */
  private readonly applied = new Set<string>();
  /** What was wrong before the story began. */
  private readonly brokenBefore: ReadonlySet<string>;
  /** The ReplicaSets and ControllerRevisions that existed when the story began. */
  readonly earlierRevisions: readonly KubernetesObject[];
  private readonly began: number;
  private past: ReadonlyMap<string, PastObjects> = new Map();
  /** The end of the step that is being told: pods and endpoints are counted as they are then. */
  private moment: {
    readonly at: number;
    readonly hidden?: HiddenWrites;
    pods?: readonly Pod[];
    byApp?: Map<string, Pod[]>;
    surroundings?: PodSurroundings;
  };

  constructor(store: Store, kernel: Kernel) {
    this.moment = { at: kernel.now };
    this.store = store;
    this.effects = new Effects(kernel, () => store.users());
    this.images = new Images(kernel);
    this.readStore();
    this.kernel = kernel;
    this.began = kernel.now;
    this.earlierRevisions = [...store.list('ReplicaSet'), ...store.list('ControllerRevision')];
    this.brokenBefore = new Set(this.brokenCalls().map(identityOf));
    // Whose a set is will be asked when its owner is gone.
    for (const set of store.list('ReplicaSet')) this.appOf(keyOf(set), set);
  }

  /** Whether a fault ends this process whenever it starts. */
  keepsCrashing(address: Address): boolean {
    return this.kernel.failing.has(address);
  }

  /** Whether it is such a process that starts or exits once more, or its static pod that reports this. */
  isOfCrashLoop({ by, key }: Happening): boolean {
    const isOfPod = (address: Address): boolean =>
      key?.startsWith('Pod/kube-system/') === true && key.endsWith(`${componentOf(address)}-${hostOf(address)}`);
    return this.keepsCrashing(by) || [...this.kernel.failing].some(isOfPod);
  }

  /** At the beginning, and whenever etcd has been given other data. */
  readStore(): void {
    const revision = this.store.store()?.revision ?? 0;
    this.past = new Map(
      ['Pod', 'EndpointSlice'].map((kind) => [kind, new PastObjects(this.store.list(kind), revision)]),
    );
    this.effects.forgetWrites();
  }

  /** Whose pod that is: the Deployment behind its ReplicaSet, or whatever else made it; the pod itself if nobody did. */
  appOf(key: string, object = this.find(key)): App {
    const known = this.apps.get(key);
    if (known !== undefined && object === undefined) return known;
    const owner = object && !isStartedByHand(object) ? controllerOf(object) : undefined;
    const [, namespace = ''] = key.split('/');
    const app =
      owner === undefined
        ? { ...nameOf(key), ...(hasCopies(object) && { wanted: object.spec?.replicas ?? 1 }) }
        : this.appOf(`${owner.kind}/${owner.kind === 'Node' ? '' : namespace}/${owner.name}`);
    this.apps.set(key, app);
    return app;
  }

  record(write: Write): void {
    this.past.get(splitKey(write.key).kind)?.record(write);
    this.effects.record(write);
  }

  /** From now on counts are those of that moment, as a picture without the `hidden` writes has them. */
  showAt(at: number, hidden?: HiddenWrites): void {
    this.moment = { at, hidden };
  }

  private shown(kind: string): readonly KubernetesObject[] {
    const { at, hidden } = this.moment;
    return this.past.get(kind)?.at(at, hidden) ?? [];
  }

  get pods(): readonly Pod[] {
    this.moment.pods ??= this.shown('Pod') as readonly Pod[];
    return this.moment.pods;
  }

  get surroundings(): PodSurroundings {
    // A story tells of a missing scheduler when it ends, and not with each pod that waits for it.
    this.moment.surroundings ??= podSurroundings(this.objects, true);
    return this.moment.surroundings;
  }

  /** Pods of an app that are not being deleted. */
  podsOf(app: App): readonly Pod[] {
    if (this.moment.byApp === undefined) {
      const staying = this.pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
      const byApp = groupBy(staying, (pod) => this.appOf(keyOf(pod), pod).key);
      this.moment.byApp = byApp;
    }
    return this.moment.byApp.get(app.key) ?? [];
  }

  readyPodsOf(app: App): readonly Pod[] {
    return this.podsOf(app).filter((pod) => conditionOf(pod, 'Ready')?.status === 'True');
  }

  /** Whether a probe may still have its say: a pod runs and is not ready, or has not passed its latest liveness probe. */
  isWaiting(): boolean {
    const running = (this.store.list('Pod') as readonly Pod[]).filter((pod) => pod.status?.phase === 'Running');
    return running.some((pod) => conditionOf(pod, 'Ready')?.status !== 'True' || this.awaitsLiveness(pod));
  }

  private awaitsLiveness(pod: Pod): boolean {
    const probed = pod.spec.containers.filter(({ livenessProbe }) => livenessProbe !== undefined);
    if (probed.length === 0 || this.isClustersOwn(keyOf(pod), pod)) return false;
    const probes = this.kernel.state<KubeletState>(`kubelet@${pod.spec.nodeName}`)?.probes;
    return probed.some(({ name }) => {
      const probe = probes?.get(probeKeyOf(pod.metadata.uid ?? '', name, 'liveness'));
      return probe !== undefined && probe.last !== 'success';
    });
  }

  get nodes(): number {
    return this.store.list('Node').length;
  }

  /** Pods that people have asked for, on a node. */
  podsOn(node: string): readonly Pod[] {
    return this.pods.filter((pod) => pod.spec?.nodeName === node && !this.isClustersOwn(keyOf(pod), pod));
  }

  /** The nodes that a fault hits, and the pods that people have asked for on them. `by` is where the log has it. */
  hitBy(fault: Fault, by: Address): { readonly nodes: number; readonly pods: readonly Pod[] } {
    const nodes = new Set(fault.kind === 'zone-outage' ? machinesOfOutage(fault, this.kernel) : [hostOf(by)]);
    const pods = this.pods.filter((pod) => nodes.has(pod.spec?.nodeName ?? '') && !this.isClustersOwn(keyOf(pod), pod));
    return { nodes: nodes.size, pods };
  }

  /** How many unreachable nodes still have pods of Deployments and their like. */
  nodesAwaitingEviction(): number {
    const silent = (this.all('Node') as Node[]).filter((node) => conditionOf(node, 'Ready')?.status === 'Unknown');
    const staying = this.pods.filter(
      (pod) =>
        pod.metadata.deletionTimestamp === undefined &&
        controllerOf(pod)?.kind !== 'DaemonSet' &&
        !this.isClustersOwn(keyOf(pod), pod),
    );
    const used = new Set(staying.map(({ spec }) => spec.nodeName));
    return silent.filter(({ metadata }) => used.has(metadata.name)).length;
  }

  /** Whether it belongs to the cluster itself. People put add-ons into kube-system too. */
  isClustersOwn(key: string, object?: KubernetesObject): boolean {
    return isSystem(key.split('/')[1]) && !(this.applied.size > 0 && this.applied.has(this.appOf(key, object).key));
  }

  /** Every app of the user's. */
  get allApps(): readonly App[] {
    const isTop = (one: KubernetesObject): boolean => !WORKLOAD_KINDS.includes(controllerOf(one)?.kind ?? '');
    const tops = [...WORKLOAD_KINDS, 'Pod'].flatMap((kind) => this.all(kind)).filter(isTop);
    const own = tops.filter((one) => !this.isClustersOwn(keyOf(one), one));
    // The Deployment of a Gateway or an operator knows how many pods its owner needs.
    const apps = own.map((one) => ({
      ...(hasCopies(one) && { wanted: one.spec?.replicas ?? 1 }),
      ...this.appOf(keyOf(one), one),
    }));
    return [...new Map(apps.map((app) => [app.key, app])).values()];
  }

  /** Why objects of a manifest that was applied in this story were refused. */
  get refused(): readonly string[] {
    return refusedObjects(this.kernel, this.began);
  }

  /** Whether anything but the pods of long-running apps is not as it was asked for. */
  get hasTrouble(): boolean {
    const isOff = (one: KubernetesObject): boolean =>
      one.kind === 'Service'
        ? isIdle(this.objects, one as Service)
        : one.kind === 'Job'
          ? endOf(one as Job)?.type !== 'Complete'
          : (one as PersistentVolumeClaim).status?.phase !== 'Bound';
    // The API goes on calling such a pod ready until its node is missed.
    const hasNoPower = (pod: Pod): boolean => this.kernel.machines.get(pod.spec.nodeName ?? '')?.powered === false;
    return (
      this.pods.some((pod) => hasNoPower(pod) && conditionOf(pod, 'Ready')?.status === 'True') ||
      refusedObjects(this.kernel).length + this.brokenCalls().length + routeFlaws(this.objects).length > 0 ||
      ['Service', 'Job', 'PersistentVolumeClaim'].some((kind) => this.all(kind).some(isOff))
    );
  }

  brokenCalls(): readonly BrokenCall[] {
    const listeners = listenersOf(this.kernel, this.store.list('EndpointSlice') as EndpointSlice[]);
    const calls = new RunningCalls(this.kernel, this.objects);
    return brokenCalls(this.objects, listeners, (caller) => calls.of(caller));
  }

  private get objects(): ObjectStore {
    const { store } = this;
    return {
      get: (kind, namespace, name) => store.get(kind, namespace || null, name),
      list: (...of) => store.list(...of),
    };
  }

  /** Whether this story has broken a call, or has applied its caller. */
  isConcerned(call: BrokenCall): boolean {
    return !this.brokenBefore.has(identityOf(call)) || this.applied.has(call.from);
  }

  get hasUsers(): boolean {
    return this.store.users().some(({ isAsking, isScript }) => isAsking && !isScript);
  }

  /** How many ready endpoints the Service of that key has. */
  readyBehind(service: string): number {
    return this.shown('EndpointSlice')
      .filter(({ metadata }) => `Service/${metadata.namespace}/${metadata.labels?.[SERVICE_NAME]}` === service)
      .reduce((sum, slice) => sum + readyIn(slice), 0);
  }

  /** Keys of the Services that users ask, and of the nodes that their requests come to. */
  askedByUsers(): readonly string[] {
    const keys = this.store.users().flatMap(({ service, entry, endpoints }) => {
      const nodes = [entry, ...endpoints.filter(({ lately }) => lately.sent > 0).map(({ node }) => node)];
      return [service ?? [], ...nodes.map((node) => (node === undefined ? [] : `Node//${node}`))].flat();
    });
    return [...new Set(keys)];
  }

  /** Takes note of what later sentences depend on. */
  note(happening: Happening): void {
    const { what, key = '', at, before, by, host, object, detail = '' } = happening;
    if (what === 'desired-state-stored') this.written.push(happening);
    if (what === 'desired-state-stored' && isWorkload(key)) this.applied.add(key);
    if (what === 'desired-state-stored' && object?.kind === 'Deployment' && !before) this.newDeployments.add(key);
    const [from, to] = [before, object].map((one) => (hasCopies(one) ? (one.spec?.replicas ?? 1) : undefined));
    if (from !== undefined && to !== undefined && from !== to) this.scalings.push({ key, at, from, to });
    const asked = `${host} ${detail}`;
    if (what === 'image-asked' && !this.askedAt.has(asked)) this.askedAt.set(asked, at);
    if (what === 'desired-state-stored' && key.startsWith('Service/') && before === undefined) this.services.add(key);
    if (what === 'object-changed') this.changedAt.set(key, at);
    if (what === 'fault') this.hit.add(by);
    if (what === 'probe-fails' && /^(Liveness|Startup)/.test(detail)) {
      const { namespace, name } = (object as Event).involvedObject;
      this.unanswering.add(`Pod/${namespace}/${name}`);
    }
  }

  /** Whether a probe has failed after which the kubelet ends a container. */
  hasFailedProbe(key: string): boolean {
    return this.unanswering.has(key);
  }

  /** Whether a node has asked for that image before, in vain: a pod there still waits for it. */
  hasAskedBefore({ host, detail = '', at }: Happening): boolean {
    const isWaiting = ({ status, spec }: Pod): boolean =>
      spec?.nodeName === host &&
      (status?.containerStatuses ?? []).some(
        ({ image, state }) => [image, `${image}:latest`].includes(detail) && state?.waiting !== undefined,
      );
    return (this.askedAt.get(`${host} ${detail}`) ?? at) < at && (this.store.list('Pod') as Pod[]).some(isWaiting);
  }

  /** `iptables` or `nftables`. */
  proxyModeOn(node: string): string {
    return this.kernel.state<MachineState>(`machine@${node}`)?.packetFilter?.config.mode ?? 'iptables';
  }

  get hasApiServer(): boolean {
    return [...this.kernel.processes.values()].some(({ component }) => component === 'apiserver');
  }

  /** How much of etcd's group runs; undefined when one member is all there is. */
  quorum(): Quorum | undefined {
    const running = [...this.kernel.processes.values()].filter(({ component }) => component === 'etcd');
    const members = Object.values((running[0]?.state as EtcdState | undefined)?.raft?.members ?? {});
    const voters = members.filter(({ learner }) => !learner);
    const left = voters.filter(({ host }) => running.some((process) => process.host === host)).length;
    return voters.length > 1 ? { left, members: voters.length } : undefined;
  }

  /** Whether a list or rule is of a Service that is new in this story. */
  isNewService({ key = '', object, before }: Happening): boolean {
    const labels = (object ?? before)?.metadata.labels;
    const [kind, namespace] = key.split('/');
    return this.services.has(kind === 'Service' ? key : `Service/${namespace}/${labels?.[SERVICE_NAME]}`);
  }

  get hasCloud(): boolean {
    return this.kernel.machines.has(CLOUD_HOST);
  }

  /** Whether this is the story of a public address: a Service that is new in it is to get one. */
  get isOfAddress(): boolean {
    return (
      this.hasCloud &&
      [...this.services].some((key) => (this.find(key) as Service | undefined)?.spec?.type === 'LoadBalancer')
    );
  }

  /** Whether a fault has hit that process itself. */
  isBroken(address: Address): boolean {
    return this.hit.has(address);
  }

  all(kind: string, namespace?: string): readonly KubernetesObject[] {
    return this.store.list(kind, namespace);
  }

  find(key: string): KubernetesObject | undefined {
    const [kind = '', namespace = '', name = ''] = key.split('/');
    return this.store.get(kind, namespace === '' ? null : namespace, name);
  }
}

/** Label of an EndpointSlice: the Service that it belongs to. */
export const SERVICE_NAME = 'kubernetes.io/service-name';

export { keyOf };

const nameOf = (key: string): App => ({ key, name: key.slice(key.lastIndexOf('/') + 1) });

const hasCopies = (object: KubernetesObject | undefined): object is Deployment =>
  object !== undefined && ['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'].includes(object.kind);

export const isWorkload = (key: string): boolean =>
  key.startsWith('Pod/') || traitsOf(key.slice(0, key.indexOf('/'))).pods !== undefined;

/** The cluster's own parts live there. */
export const isSystem = (namespace: string | undefined): boolean =>
  namespace === 'kube-system' || namespace === LOCAL_PATH_NAMESPACE;
