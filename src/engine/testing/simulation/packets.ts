import type { KubeProxyState } from '../../components/kube-proxy/state.ts';
import type { IptablesRestore } from '../../components/machine/messages.ts';
import type { MachineState } from '../../components/machine/state.ts';
import type { FollowedRequest, SimulatedCluster } from '../../index.ts';
import { hostOf, type Message } from '../../kernel/types.ts';
import { fail } from './violation.ts';

const LOOK_EVERY_MS = 2_000;
const NO_END = Number.POSITIVE_INFINITY;

/** What must hold of the requests of users, judged by what each node was told to write and not by its rules. */
export class Packets {
  private readonly cluster: SimulatedCluster;
  /** Until when a node had an address in the slices of a Service: by `node Service`, then by address. */
  private readonly named = new Map<string, Map<string, number>>();
  /** The pod that has answered over each connection, by who has made it from which port. */
  private readonly connections = new Map<string, string>();
  /** Nodes that have shared the rules of another, and nodes whose rules were shared. */
  private readonly followers = new Set<string>();
  private readonly leaders = new Set<string>();
  private lookedAt: number;

  constructor(cluster: SimulatedCluster) {
    this.cluster = cluster;
    this.lookedAt = cluster.now;
  }

  check({ body, from, to, dueAt }: Message): void {
    if (body.type === 'iptablesRestore' && this.cluster.kernel.processes.has(to))
      this.written(hostOf(to), body as IptablesRestore, dueAt);
    if (body.type === 'stopWatch') this.noteFollower(hostOf(from));
    if (dueAt - this.lookedAt < LOOK_EVERY_MS) return;
    const { lookedAt } = this;
    this.lookedAt = dueAt;
    if (!this.cluster.isAsked) return;
    for (const { ended, service } of this.cluster.users(lookedAt))
      for (const { id } of ended) this.judge(this.cluster.follow(id) as FollowedRequest, service);
  }

  private noteFollower(node: string): void {
    if (this.cluster.kernel.state<MachineState>(`machine@${node}`)?.rulesFrom !== undefined) this.followers.add(node);
  }

  /** Whether a node has named the address since then. One that shares watches may have got it from a leader. */
  private hasNamed(node: string, service: string | undefined, address: string, since: number): boolean {
    const writers = this.followers.has(node) ? [node, ...this.leaders] : [node];
    return writers.some((writer) => (this.named.get(`${writer} ${service}`)?.get(address) ?? -1) >= since);
  }

  private written(node: string, { rules }: IptablesRestore, now: number): void {
    if (this.cluster.kernel.state<KubeProxyState>(`kube-proxy@${node}`)?.client.leads) this.leaders.add(node);
    for (const [service, written] of [...rules.set, ...rules.remove.map((key) => [key, undefined] as const)]) {
      const key = `${node} Service/${service}`;
      const until = new Map([...(this.named.get(key) ?? [])].map(([address, at]) => [address, Math.min(at, now)]));
      for (const { addresses, conditions } of written?.slices.flatMap(({ endpoints }) => endpoints ?? []) ?? [])
        if (conditions?.ready !== false || conditions.serving) until.set(addresses[0] ?? '', NO_END);
      this.named.set(key, until);
    }
  }

  private judge({ users, stops, isKept, sentAt, end }: FollowedRequest, service: string | undefined): void {
    const there = stops.filter(({ isBack }) => !isBack);
    for (const { place, came, goes } of isKept ? [] : there) {
      const isJudged = came.destination !== goes.destination && this.named.has(`${place} ${service}`);
      if (isJudged && !this.hasNamed(place, service, goes.destination, sentAt))
        fail('no packet reaches an endpoint that no rule of its node names', `${goes.destination} on ${place}`);
    }
    const connection = `${users} ${there[0]?.came.sourcePort}`;
    const pod = there.at(-1)?.place ?? '';
    if (end !== 'answered') return;
    const first = isKept ? this.connections.get(connection) : undefined;
    if (first !== undefined && first !== pod) fail('a connection is to one pod', `${first} and ${pod}`);
    this.connections.set(connection, pod);
  }
}
