/** A cluster at one moment: what the API server says, and what the machines really run. */
import { isReady } from '../../../model/api/conditions.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ActiveFault, HealthLine, TerminalView, UsersView } from '../../../model/cluster.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import type { Finding } from '../../../model/protocol/diagnosis.ts';
import type { Lacking } from '../../../words/facts.ts';
import type { Store } from '../../components/etcd/state.ts';
import type { ActTarget } from '../../inputs/acts/act-target.ts';
import type { Position } from '../../inputs/event-loop.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { endpointsIn } from '../../os/network/packet-filter.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { FullDiagnosis } from '../diagnosis/findings.ts';
import { health } from '../health.ts';
import type { StoryCopy } from '../story/lookahead.ts';

/** What an answer needs of a cluster. */
export interface Copy extends ActTarget, StoryCopy {
  fork(): Copy;
  store(): Store | undefined;
  examine(): Pick<FullDiagnosis, 'findings' | 'reachOfUsers'>;
  terminal(id: string, since?: number): TerminalView;
  advanceToPosition(position: Position): void;
}

/** These change all the time, or only repeat what another object says. */
export const NOISE: ReadonlySet<string> = new Set(['Event', 'Lease', 'Endpoints', 'IPAddress', 'ControllerRevision']);

/** The containers of a pod that run on a machine. */
export interface RunningPod {
  readonly node: string;
  /** Their ids, which change with every restart. */
  readonly containers: readonly string[];
}

export class Look {
  readonly at: number;
  /** How many messages had been delivered, which tells apart what happens at one instant. */
  readonly delivered: number;
  readonly objects = new Map<string, KubernetesObject>();
  /** By the pods' UIDs, whether or not the API server still knows them. */
  readonly running = new Map<string, RunningPod>();
  /** By node, and then by Service as `namespace/name`: the addresses to which its rules lead. */
  readonly rules = new Map<string, Readonly<Record<string, readonly string[]>>>();
  readonly powered = new Set<string>();
  /** The nodes whose kubelet runs and can reach a control-plane machine. */
  readonly heard = new Set<string>();
  readonly processes: ReadonlySet<string>;
  readonly health: readonly HealthLine[];
  /** The machines on which an API server has ever run. */
  readonly serverHosts: readonly string[];
  readonly findings: readonly Finding[];
  readonly faults: readonly ActiveFault[];
  /** Those who are sending requests. */
  readonly users: readonly UsersView[];
  /** The keys of the routes, Services and workloads that they depend on. */
  readonly reachOfUsers: ReadonlySet<string>;

  constructor(copy: Copy) {
    const { kernel } = copy;
    this.at = copy.now;
    this.delivered = kernel.delivered;
    this.processes = new Set([...kernel.processes.keys()].filter((address) => !kernel.failing.has(address)));
    this.health = health(kernel);
    this.serverHosts = [...kernel.machines.values()].flatMap(({ name, ran }) => (ran.has('apiserver') ? name : []));
    const diagnosis = copy.examine();
    this.findings = diagnosis.findings;
    this.faults = [...copy.faults];
    this.users = copy.users().filter(({ isAsking, isScript }) => isAsking && !isScript);
    this.reachOfUsers = this.users.length > 0 ? diagnosis.reachOfUsers() : new Set();
    for (const { value } of copy.store()?.keys.values() ?? [])
      if (value?.kind !== undefined && !NOISE.has(value.kind)) this.objects.set(keyIn(value), value);
    for (const { name, powered } of kernel.machines.values()) if (powered) this.addMachine(kernel, name);
  }

  private addMachine(kernel: Kernel, node: string): void {
    const { state, runtime } = networkOf(kernel, node);
    this.powered.add(node);
    const kubelet = `kubelet@${node}`;
    const reaches = (host: string): boolean => !kernel.disturbances?.wire(kubelet, `apiserver@${host}`).dead;
    if (this.processes.has(kubelet) && this.serverHosts.some(reaches)) this.heard.add(node);
    if (state?.packetFilter) this.rules.set(node, endpointsIn(state.packetFilter, state.editedRules?.lost));
    for (const { id, podUid, state } of runtime?.containers.values() ?? []) {
      if (state !== 'RUNNING') continue;
      this.running.set(podUid, { node, containers: [...(this.running.get(podUid)?.containers ?? []), id] });
    }
  }

  list<T extends KubernetesObject = KubernetesObject>(kind: string): T[] {
    return [...this.objects.values()].filter((one) => one.kind === kind) as T[];
  }

  /** The same object at this moment. A namesake that has taken its place does not count. */
  same<T extends KubernetesObject>(object: T): T | undefined {
    const found = this.objects.get(keyIn(object));
    return found?.metadata.uid === object.metadata.uid ? (found as T) : undefined;
  }

  runs(pod: Pod): boolean {
    return this.running.has(uidOf(pod));
  }

  isNodeReady(name: string): boolean {
    const node = this.objects.get(keyOf('Node', '', name));
    return node !== undefined && isReady(node as Node);
  }

  line(id: HealthLine['id']): HealthLine | undefined {
    return this.health.find((line) => line.id === id);
  }

  hasStopped(id: HealthLine['id']): boolean {
    return this.line(id)?.state === 'stopped';
  }

  /** What keeps the scheduler or the controllers from their work. */
  lacking(id: 'scheduling' | 'controllers'): Lacking | undefined {
    if (this.hasStopped('writes')) return 'apiserver';
    if (!this.hasStopped(id)) return undefined;
    return id === 'scheduling' ? 'scheduler' : 'controller-manager';
  }

  /** The agent that does not run on a machine that has power. */
  lackingOn(node: string): Lacking | undefined {
    if (!this.powered.has(node)) return undefined;
    return (['kubelet', 'containerd'] as const).find((agent) => !this.processes.has(`${agent}@${node}`));
  }
}

export const uidOf = ({ metadata }: KubernetesObject): string => metadata.uid ?? '';

/** Whether the very same containers of a pod run at both moments. */
export function hasRunOn(pod: Pod, from: Look, to: Look): boolean {
  const containers = from.running.get(uidOf(pod))?.containers;
  return containers !== undefined && `${containers}` === `${to.running.get(uidOf(pod))?.containers}`;
}
