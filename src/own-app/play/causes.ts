/**
 * Why a failure loses requests: where they broke, and what the pods of that workload were doing then. Only a run can show
 * that. What is still wrong at its end comes from the engine's diagnosis, through `diagnosed.ts`.
 */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Deployment, Pod, Service } from '../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted } from '../../model/api/object.ts';
import { portsOf } from '../../model/api/service-pods.ts';
import type { DataLoss } from '../../model/apps/storage.ts';
import { type Cause, type Downtime, type Holdup, LONGEST_SECONDS, type Minority } from '../../model/drill/rows.ts';
import type { DrillFailure, Standing, Survey } from '../../model/drill/survey.ts';
import { labelsLacking, labelsLeftToApp } from '../../model/network/selected-workloads.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import { podState, whyUnschedulable } from '../../model/pods/pod-status.ts';
import { causeOfFailure } from '../../model/traffic/failure-cause.ts';
import { dataLostBy } from './data.ts';
import { awaitsDisk, budgetAgainst, whyUnplaced } from './diagnosed.ts';
import type { Course } from './failures.ts';
import { holdupOf, longestOf, tolerationOf } from './holdups.ts';
import { sharedVolumesIn } from './shared-volumes.ts';
import type { Break } from './traffic.ts';
import {
  isReady,
  objectAt,
  type PodsByWorkload,
  podsByWorkload,
  probeDelayOf,
  refusalOf,
  replicasOf,
  reported,
  type Shortfall,
  shortfallsAmong,
  workloadOf,
  workloadsOfService,
} from './workloads.ts';

type Why = Cause['why'];
type Fate = Pick<Cause, 'fate' | 'field' | 'tolerationSeconds' | 'report'>;

/** In a long outage, it is enough to look at a failed request now and then. */
const CLOSE_LOOKS = 40;
const LATER_APART_MS = 2_000;
/** No object changes when a pod without a readiness probe begins to listen. */
const STARTING_APART_MS = 250;
/** Besides its initial delay, a first probe waits for the image and for its period. */
const FIRST_PROBE_MS = 20_000;
/** So long after a node is marked NotReady, every cached address has expired and every request to it has timed out. */
const FORGOTTEN_MS = 45_000;

export class Evidence {
  readonly #cluster: SimulatedCluster;
  readonly #failure: DrillFailure;
  readonly #course: Course;
  readonly #workloads: readonly string[];
  readonly #before: PodsByWorkload;
  /** For how many milliseconds each workload has been without a pod that could answer. */
  readonly #down = new Map<string, number>();
  readonly #downSince = new Map<string, number>();
  /** Those that have had no ready pod at all. The others had one that did not listen yet. */
  readonly #unready = new Set<string>();
  /** The ports on which the workloads without a readiness probe listened before the failure. */
  readonly #ports = new Map<string, readonly number[]>();
  /** The UIDs of their pods that have been seen to listen. */
  readonly #listening = new Set<string | undefined>();
  /** When each pod was first seen, by its UID. */
  readonly #createdAt = new Map<string | undefined, number>();
  /** The fewest pods of each workload that were up at once. */
  readonly #fewest = new Map<string, number>();
  /** For how many milliseconds of its downtime each thing has held up its new pod, and what does so now. */
  readonly #holdups = new Map<string, Map<Holdup, number>>();
  readonly #heldNow = new Map<string, Holdup>();
  #noticedAt = Infinity;
  readonly #began: number;
  #isAnyStarting = false;
  #revision: number | undefined;
  #downNow: readonly string[] = [];
  #countedUntil = 0;
  readonly #seen = new Map<string, Map<Why, string | undefined>>();
  /** The workloads whose requests failed for an unnamed reason long after the failure, which no other cause explains. */
  readonly #failingLate = new Set<string>();
  #wasUnderWay = false;
  #wasDoubled = false;
  #looks = 0;
  #lookedAt = 0;

  /** Make it before the failure. */
  constructor(
    cluster: SimulatedCluster,
    failure: DrillFailure,
    course: Course,
    workloads: readonly string[],
    unprobed: readonly string[],
  ) {
    this.#cluster = cluster;
    this.#failure = failure;
    this.#course = course;
    this.#workloads = workloads;
    this.#before = podsByWorkload(cluster);
    this.#began = cluster.now;
    for (const key of unprobed) {
      const pod = this.#before.get(key)?.find(isReady);
      const ports = pod ? openAmong(cluster, pod, servedPortsOf(cluster, pod)) : [];
      if (ports.length > 0) this.#ports.set(key, ports);
    }
  }

  /** Call it after every message. A gap can be far shorter than a second, so it looks whenever an object has changed. */
  readonly notice = (): void => {
    const isDue = this.#isAnyStarting && this.#cluster.now >= this.#countedUntil + STARTING_APART_MS;
    if (isDue || this.#cluster.store()?.revision !== this.#revision) this.look();
  };

  isAnyDown(workloads: readonly string[]): boolean {
    return this.#downNow.some((key) => workloads.includes(key));
  }

  /** Whether a Service keeps a dead pod among its endpoints. A few seconds without a loss are then only luck. */
  get keepsDeadPod(): boolean {
    return (
      /node|zone/.test(this.#failure.kind) &&
      [...this.#seen].some(([key, seen]) => seen.has('published') && !this.#down.has(key))
    );
  }

  look(): PodsByWorkload {
    const groups = podsByWorkload(this.#cluster);
    const { kernel, now } = this.#cluster;
    const isUp = (pod: Pod): boolean => isReady(pod) && kernel.machines.get(pod.spec.nodeName ?? '')?.powered === true;
    const listens = (pod: Pod, ports: readonly number[] | undefined): boolean => {
      if (ports === undefined || this.#listening.has(pod.metadata.uid)) return true;
      if (openAmong(this.#cluster, pod, ports).length > 0) this.#listening.add(pod.metadata.uid);
      return this.#listening.has(pod.metadata.uid);
    };
    this.#revision = this.#cluster.store()?.revision;
    this.#isAnyStarting = false;
    const running = groups.get(this.#failure.target)?.filter(({ status }) => status?.phase === 'Running') ?? [];
    this.#wasDoubled ||= running.length > 1;
    for (const pods of groups.values())
      for (const { metadata } of pods) if (!this.#createdAt.has(metadata.uid)) this.#createdAt.set(metadata.uid, now);
    for (const key of this.#downNow) this.#down.set(key, (this.#down.get(key) ?? 0) + now - this.#countedUntil);
    for (const [key, by] of this.#heldNow) {
      const own = this.#holdups.get(key) ?? new Map<Holdup, number>();
      this.#holdups.set(key, own.set(by, (own.get(by) ?? 0) + now - this.#countedUntil));
    }
    this.#heldNow.clear();
    this.#countedUntil = now;
    this.#downNow = [...this.#before].flatMap(([key, pods]) => {
      const up = groups.get(key)?.filter(isUp) ?? [];
      this.#fewest.set(key, Math.min(up.length, this.#fewest.get(key) ?? Infinity));
      if (!pods.some(isReady) || up.some((pod) => listens(pod, this.#ports.get(key)))) return [];
      if (up.length > 0) this.#isAnyStarting = true;
      else this.#unready.add(key);
      const fresh = groups.get(key)?.find((pod) => !pods.some(({ metadata }) => metadata.uid === pod.metadata.uid));
      const holdup = fresh && up.length === 0 ? holdupOf(fresh) : undefined;
      if (holdup) this.#heldNow.set(key, holdup);
      if (!this.#down.has(key)) {
        this.#down.set(key, 0);
        this.#downSince.set(key, now);
      }
      return key;
    });
    return groups;
  }

  downtimes(standings: Readonly<Record<string, Standing>>): Downtime[] {
    return [...this.#down]
      .flatMap(([workload, ms]) => {
        const standing = standings[workload];
        const seconds = Math.min(Math.max(1, Math.round(ms / 1000)), LONGEST_SECONDS);
        const isLasting = this.#downNow.includes(workload);
        const after = Math.floor(((this.#downSince.get(workload) as number) - this.#began) / 1000);
        return standing ? { workload, seconds, after, isLasting } : [];
      })
      .sort((a, b) => +b.isLasting - +a.isLasting || b.seconds - a.seconds);
  }

  minorities(standings: Readonly<Record<string, Standing>>): Minority[] {
    return [...this.#fewest].flatMap(([workload, left]) => {
      const { isVoting = false, role, replicas = 0 } = standings[workload] ?? {};
      const before = this.#before.get(workload)?.filter(isReady).length ?? 0;
      const isLost = before > replicas / 2 && left <= replicas / 2;
      const hasMembers =
        workload.startsWith('StatefulSet/') && replicas > 1 && role !== 'stateless' && role !== 'worker';
      return hasMembers && isLost ? { workload, left, replicas, isVoting } : [];
    });
  }

  /** A rollout has run two pods of a workload that must run once. */
  doubling({ standings }: Survey): Cause[] {
    const { target: workload } = this.#failure;
    return this.#wasDoubled && standings[workload]?.role === 'singleton'
      ? [{ workload, why: 'doubled', replicas: 1 }]
      : [];
  }

  dataLost(survey: Survey): DataLoss[] {
    const after = podsByWorkload(this.#cluster);
    const started = survey.workloads.filter(
      (key) => this.#workloads.includes(key) || this.#before.get(key)?.some(isReady),
    );
    return started.flatMap((key) => dataLostBy(survey, key, [this.#before, after]) ?? []);
  }

  add(breaks: () => readonly Break[]): void {
    const cluster = this.#cluster;
    if (this.#looks >= CLOSE_LOOKS && cluster.now < this.#lookedAt + LATER_APART_MS) return;
    this.#looks++;
    this.#lookedAt = cluster.now;
    if (this.#course.isOver()) this.#noticedAt = Math.min(this.#noticedAt, cluster.now);
    const pods = [...this.look().values()].flat();
    const earlier = [...this.#before.values()].flat();
    for (const one of breaks()) {
      const isMeant = ({ status }: Pod): boolean => one.request.endpoint?.startsWith(`${status?.podIP}:`) === true;
      const pod = pods.find(isMeant);
      const old = earlier.find(isMeant);
      const behind = this.#behind(one.service);
      const own = [pod, old]
        .flatMap((one) => (one ? workloadOf(cluster, one) : []))
        .find((key) => behind.length === 0 || behind.includes(key));
      const why = this.#whyOf(one, pod, old);
      // It was only passing through the dead node, which says nothing about its target.
      if (why === 'unnoticed' && !this.#course.nodes.includes(old?.spec.nodeName ?? '')) {
        this.#wasUnderWay = true;
        continue;
      }
      for (const workload of own ? [own] : behind.length > 0 ? behind : [one.service]) {
        if (why === 'other' && cluster.now > this.#noticedAt + FORGOTTEN_MS) this.#failingLate.add(workload);
        const seen = this.#seen.get(workload) ?? new Map();
        this.#seen.set(workload, seen.set(...this.#explained(why, one, workload)));
      }
    }
  }

  /** A Service may have lost all of its pods since the failure. */
  #behind(key: string): string[] {
    const service = objectAt<Service>(this.#cluster, key);
    const present = workloadsOfService(this.#cluster, key);
    if (service === undefined || present.length > 0) return present;
    return [...this.#before].flatMap(([workload, pods]) =>
      pods.some((pod) => labelsLeftToApp(service, pod)) ? workload : [],
    );
  }

  /** The label of a selector that is not in the workload's template, and that none of its pods has any more. */
  #lostLabel(service: Service, workload: string): string | undefined {
    const object = objectAt(this.#cluster, workload);
    const lacking = object && labelsLacking(service, object);
    if (lacking?.length === 0 || !this.#hasNewPod(workload)) return undefined;
    const pods =
      podsByWorkload(this.#cluster)
        .get(workload)
        ?.filter((pod) => !isBeingDeleted(pod)) ?? [];
    return Object.entries(service.spec.selector ?? {})
      .find(([name, value]) => pods.every(({ metadata }) => metadata.labels?.[name] !== value))
      ?.join(': ');
  }

  #hits(workload: string, { spec }: Pod): boolean {
    return this.#failure.target === workload || this.#course.nodes.includes(spec.nodeName ?? '');
  }

  #hitsOnlyPodOf(service: Service, workload: string): boolean {
    const pods = this.#before.get(workload) ?? [];
    const [only, second] = pods.filter(({ metadata }) => selectsLabels(service, metadata.labels));
    if (pods.length < 2 || only === undefined || second !== undefined) return false;
    return this.#hits(workload, only) && this.#behind(keyIn(service)).join() === workload;
  }

  hitsOnlyUnreached({ workloads, unreached }: Survey): boolean {
    const hit = workloads.filter((key) => this.#before.get(key)?.some((pod) => this.#hits(key, pod)));
    return hit.length > 0 && hit.every((key) => unreached.includes(key));
  }

  /** A field of the Service, or the time that has passed, can overrule what the request itself suggests. */
  #explained(why: Why, { service, request }: Break, workload: string): [Why, detail: string | undefined] {
    const called = objectAt<Service>(this.#cluster, service);
    const spec = called?.spec;
    const label = called && this.#lostLabel(called, workload);
    if (label) return ['unselected', label];
    if (called && /unnoticed|stops-early|starts-late|other/.test(why) && this.#hitsOnlyPodOf(called, workload))
      return ['single-pod', called.metadata.name];
    if (spec?.publishNotReadyAddresses && /unnoticed|stops-early|starts-late/.test(why))
      return ['published', splitKey(service).name];
    if (why === 'unnoticed' && this.#cluster.now > this.#noticedAt + FORGOTTEN_MS) return ['lingers', undefined];
    if (why === 'local-policy')
      return [why, `${spec?.externalTrafficPolicy === 'Local' ? 'external' : 'internal'}TrafficPolicy: Local`];
    return [why, why === 'other' ? (request.failure?.because ?? `status ${request.status}`) : undefined];
  }

  /** `pod` has the address to which the request went, and `old` had it before the failure. */
  #whyOf({ request, service }: Break, pod: Pod | undefined, old: Pod | undefined): Why {
    switch (causeOfFailure(request.failure)) {
      case 'no-power':
        return 'unnoticed';
      case 'nobody-listens':
      case 'nobody-there':
      case 'reset':
        if (pod === undefined ? old !== undefined : isBeingDeleted(pod)) return 'stops-early';
        return old === undefined ? 'starts-late' : 'other';
      case 'dropped': {
        const { externalTrafficPolicy, internalTrafficPolicy } = objectAt<Service>(this.#cluster, service)?.spec ?? {};
        return [externalTrafficPolicy, internalTrafficPolicy].includes('Local') ? 'local-policy' : 'other';
      }
      case 'balancer':
        return this.#failure.kind === 'node' || this.#failure.kind === 'zone' ? 'unnoticed' : 'other';
      case 'workers':
      case 'cpu-limit':
      case 'node-cpu':
      case 'out-of-memory':
        return 'overload';
      default:
        return 'other';
    }
  }

  /** At the end of the run. */
  causes(isUnfinished: boolean): Cause[] {
    const cluster = this.#cluster;
    const shortfalls = new Map(shortfallsAmong(cluster, this.#workloads).map((one) => [one.workload, one]));
    const about = (workload: string) => ({ workload, replicas: replicasOf(objectAt(cluster, workload)) });
    const downs = [...this.#down.keys()].filter((key) => this.#seen.has(key) || this.#workloads.includes(key));
    const causes = downs.map(
      (workload): Cause => ({
        ...about(workload),
        why: this.#whyDown(workload),
        ...this.#fateOfDown(workload, shortfalls.get(workload)),
        heldUp: this.#downNow.includes(workload) ? undefined : longestOf(this.#holdups.get(workload)),
      }),
    );
    for (const [workload, seen] of this.#seen)
      for (const [why, detail] of seen)
        if (
          (why === 'unselected' || !this.#down.has(workload)) &&
          (why !== 'other' || seen.size === 1 || this.#failingLate.has(workload)) &&
          !(why === 'unnoticed' && seen.has('lingers'))
        )
          causes.push({ ...about(workload), why, ...(detail && { detail }) });
    if (this.#wasUnderWay && causes.length === 0) causes.push({ workload: '', replicas: 0, why: 'on-the-way' });
    if (!isUnfinished) return causes;
    for (const [workload, shortfall] of shortfalls) {
      if (downs.includes(workload)) continue;
      const pods = podsByWorkload(cluster).get(workload) ?? [];
      const { status, message } = reported(cluster, shortfall);
      // A StatefulSet creates the new pod only when the old one has gone.
      if (!status && !message && pods.some(isBeingDeleted)) continue;
      const obstacle = this.#obstacleOf(shortfall);
      const fate = workload.startsWith('Pod/') ? { fate: 'not-replaced' as const } : obstacle;
      if (!obstacle && this.#awaitsProbe(workload)) causes.push({ ...about(workload), why: 'slow-start' });
      else
        causes.push({
          ...about(workload),
          why: 'stuck',
          ...this.#detailed(workload, fate ?? { fate: 'unready' }, shortfall),
        });
    }
    // A rollout that may not create its extra pod still has all of the old ones.
    const { kind, target } = this.#failure;
    const report = kind === 'rollout' && !shortfalls.has(target) && refusalOf(objectAt(cluster, target));
    if (report) causes.push({ ...about(target), why: 'stuck', fate: 'not-replaced', report });
    for (const pod of this.#course.leftOver()) {
      const workload = workloadOf(cluster, pod);
      const hold = this.#holdOn(objectAt<Pod>(cluster, keyIn(pod)) ?? pod);
      if (hold && !causes.some((one) => one.workload === workload && one.why === hold.why))
        causes.push({ ...about(workload), ...hold });
    }
    return causes;
  }

  /** Why a pod that should have gone is still there. */
  #holdOn(pod: Pod): Omit<Cause, 'workload' | 'replicas'> | undefined {
    if (isBeingDeleted(pod))
      return { why: 'slow-stop', detail: `terminationGracePeriodSeconds: ${pod.spec.terminationGracePeriodSeconds}` };
    return this.#failure.kind === 'drain' ? budgetAgainst(this.#cluster, pod) : undefined;
  }

  get #isPowerLoss(): boolean {
    return this.#failure.kind === 'node' || this.#failure.kind === 'zone';
  }

  /** What keeps its new pod from a node or from its disk, as the diagnosis sees it. */
  #obstacleOf({ workload, waiting }: Shortfall): Fate | undefined {
    if (waiting === undefined) return undefined;
    if (whyUnschedulable(waiting) !== undefined) return whyUnplaced(this.#cluster, waiting);
    if (!awaitsDisk(this.#cluster, waiting)) return undefined;
    const shared = this.#isPowerLoss ? [] : sharedVolumesIn(this.#cluster, this.#workloads);
    const isShared = shared.some(({ kind, workloads }) => kind === 'claim' && workloads.includes(workload));
    return { fate: isShared ? 'shared' : 'attach' };
  }

  /** What has become of a workload that was without a pod for some time. */
  #fateOfDown(workload: string, shortfall: Shortfall | undefined): Fate {
    const { ready = 1, waiting } = shortfall ?? {};
    const detailed = (fate: Cause['fate']): Fate => this.#detailed(workload, { fate }, shortfall);
    if (this.#isPowerLoss && !this.#course.isOver()) return detailed('unnoticed');
    const obstacle = shortfall && this.#obstacleOf(shortfall);
    if (obstacle && (ready === 0 || waiting?.spec.nodeName === undefined))
      return this.#detailed(workload, obstacle, shortfall);
    const isRunning = waiting !== undefined && podState(waiting).text === 'Running';
    if (ready === 0 && this.#isPowerLoss && isRunning && this.#awaitsProbe(workload)) return detailed('evicted');
    if (ready === 0 || workload.startsWith('Pod/'))
      return detailed(waiting === undefined || !this.#hasNewPod(workload) ? 'not-replaced' : 'unready');
    return detailed(this.#isPowerLoss ? 'evicted' : 'restarted');
  }

  /** Adds what Kubernetes reports about the new pod, or what has kept the old one on its dead node. */
  #detailed(workload: string, known: Fate, shortfall: Shortfall | undefined): Fate {
    const { fate } = known;
    const [pod] = this.#before.get(workload) ?? [];
    if (workload.startsWith('Pod/') && pod && controllerOf(pod)) return { fate: 'operator' };
    if (fate === 'rules') return known;
    const { status, message } = shortfall ? reported(this.#cluster, shortfall) : {};
    if (message?.includes('failed calling webhook')) return { fate, field: 'failurePolicy' };
    if (fate === 'unready')
      return { fate, report: [status, message?.trim().replace(/ in pod \S+\)|\.$/g, '')].filter(Boolean).join(': ') };
    const awaitsEviction =
      this.#isPowerLoss && workload.startsWith('Deployment/') && /evicted|not-replaced/.test(`${fate}`);
    if (!awaitsEviction) return known;
    const toleration = tolerationOf(pod);
    if (toleration === undefined) return {};
    // A toleration may outlast the run.
    return { fate: toleration.tolerationSeconds === undefined ? fate : 'evicted', ...toleration };
  }

  #hasNewPod(workload: string): boolean {
    const old = new Set(this.#before.get(workload)?.map(({ metadata }) => metadata.uid));
    return (podsByWorkload(this.#cluster).get(workload) ?? []).some(({ metadata }) => !old.has(metadata.uid));
  }

  /** Whether its new pod has not been probed yet, because the run has ended within the probe's initial delay. */
  #awaitsProbe(workload: string): boolean {
    const pod = podsByWorkload(this.#cluster)
      .get(workload)
      ?.find((one) => !isBeingDeleted(one) && !isReady(one));
    const isNew = !this.#before.get(workload)?.some(({ metadata }) => metadata.uid === pod?.metadata.uid);
    const since = this.#createdAt.get(pod?.metadata.uid) ?? 0;
    return pod !== undefined && isNew && this.#cluster.now < since + probeDelayOf(pod) * 1000 + FIRST_PROBE_MS;
  }

  #whyDown(workload: string): Why {
    const { kind, target } = this.#failure;
    if (!this.#unready.has(workload)) return 'no-probe';
    if (kind === 'rollout' && target === workload)
      return objectAt<Deployment>(this.#cluster, workload)?.spec.strategy?.type === 'Recreate'
        ? 'recreate'
        : 'no-surge';
    const pods = this.#before.get(workload)?.filter(isReady) ?? [];
    return pods.every(({ spec }) => this.#course.nodes.includes(spec.nodeName ?? '')) ? 'all-pods-hit' : 'no-pod';
  }
}

export const servedPortsOf = (cluster: SimulatedCluster, pod: Pod): number[] =>
  (cluster.list('Service', pod.metadata.namespace) as Service[])
    .filter((service) => selectsLabels(service, pod.metadata.labels))
    .flatMap((service) => portsOf(service, pod).flatMap(({ port }) => port ?? []));

const openAmong = (cluster: SimulatedCluster, pod: Pod, also: readonly number[]): number[] =>
  (cluster.forPicture({ name: 'openPorts', about: { pod: keyIn(pod), also } }) as number[]).filter((port) =>
    also.includes(port),
  );
