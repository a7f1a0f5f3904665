/**
 * In a large cluster, a change that every node's kube-proxy would receive is delivered and applied once. Those in the
 * same state form a group: its leader keeps watching, and the followers end their watches. A follower gets a copy of
 * the leader's Services and its own watches back as soon as anything could set it apart: a fault on its link, an edit
 * of its node's rules, the loss of its connection, or its end. It joins again when it has caught up.
 *
 * There is one group for each API server and configuration. Whoever reads a follower's packet filter gets the leader's
 * Services with the follower's own node name and zone (packets/shared-rules.ts), so local traffic policies and topology
 * hints still differ from node to node.
 *
 * The price: a group's nodes get new rules at the same instant, and only the leader's messages are drawn. The copy that
 * a follower gets is not a message, which is an exception to the rule that components communicate only by messages.
 */

import { LARGE } from '../../../model/runs/sizes.ts';
import { watchAgain } from '../../api/client/informer.ts';
import type { ClientState, InformerState } from '../../api/client/state.ts';
import { healthOfProxy, healthzOf } from '../../components/kube-proxy/health-ports.ts';
import type { KubeProxyState } from '../../components/kube-proxy/state.ts';
import { serverBehind } from '../../components/load-balancer/state.ts';
import type { MachineState } from '../../components/machine/state.ts';
import { NOTHING } from '../../kernel/disturbances.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { defineTable } from '../../kernel/table.ts';
import { type Address, type Body, hostOf, type Message, type Process } from '../../kernel/types.ts';
import { fullState } from '../../packets/shared-rules.ts';
import { copyRules, dropRules, informersOf, isAhead, isBusy, type Member } from './kube-proxy.ts';

/** What can begin or end a watch, or show that it works. */
const CLIENT_NEWS: ReadonlySet<string> = new Set([
  'apiResponse',
  'watchEvents',
  'watchClosed',
  'connectionLost',
  'connectionRefused',
  'timer',
  'iptablesRestored',
]);

const newFollowers = defineTable<true>('shared-watches/followers');

/** Forms and splits the groups. Who follows whom is kept in the processes' clients, and so in every snapshot. */
export class SharedWatches {
  /** Up to this size every node receives every change. Tests change it, to compare the same cluster with and without groups. */
  maxMachinesApart: number = LARGE.machines;
  private readonly kernel: Kernel;
  /** Only a cache: the leader that was last found for each key. */
  private readonly leaders = new Map<string, Address>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** After each message, its receiver may have lost its watches, or caught up with the others. */
  delivered({ from, to, body }: Message): void {
    if (this.kernel.machines.size <= this.maxMachinesApart || this.kernel.heartbeats === undefined) return;
    if (body.type === 'healthCheck') this.answerForFollower(to, from, body.port);
    const edited = body.type === 'rulesEdited' ? this.memberAt(`kube-proxy@${hostOf(to)}`) : undefined;
    if (edited !== undefined) this.leave(edited);
    const member = CLIENT_NEWS.has(body.type) ? this.memberAt(to) : undefined;
    if (member === undefined) return;
    const { follows, leads } = member.state.client;
    if (follows === undefined && leads === undefined) {
      // These messages show that it works; a watch that it has only just asked for may still be refused.
      if (body.type === 'watchEvents' || body.type === 'iptablesRestored') this.join(member);
    } else if (isWatching(member)) return;
    else if (follows !== undefined) this.leave(member);
    else this.dissolve(member);
  }

  /** A process is about to end. A machine that loses its power takes its rules with it, so its kube-proxy goes first. */
  ending({ address, component, host }: Process): void {
    const member = this.memberAt(component === 'machine' ? `kube-proxy@${host}` : address);
    if (member !== undefined) this.leave(member);
  }

  /** A fault has begun. Leaders go last, so that they hand their groups to followers that stay. */
  disturbed(): void {
    const members = [...this.kernel.processes.keys()].flatMap((address) => this.memberAt(address) ?? []);
    const apart = members.filter((member) => this.isDisturbed(member));
    for (const member of apart) if (member.state.client.follows !== undefined) this.leave(member);
    for (const member of apart) this.leave(member);
  }

  /** A follower does not know the Services, so it cannot answer on their health check ports by itself. */
  private answerForFollower(address: Address, asker: Address, port: number): void {
    const member = this.memberAt(address);
    if (member?.state.client.follows === undefined || port === healthzOf(member.state)?.port) return;
    const answer = healthOfProxy(fullState(this.kernel, member) as KubeProxyState, port, this.kernel.now);
    if (answer) this.send(member, { type: 'healthChecked', port, status: answer.status }, asker);
  }

  private join(member: Member): void {
    const { client, rules, minSyncMs, retryMs, mode, healthz } = member.state;
    if (!isWatching(member) || this.isDisturbed(member) || isBusy(member)) return;
    // Each of several API servers can fall behind by itself, so there is a group for each.
    const server = serverBehind(this.kernel, member.address, client.server);
    // Only one that has read its files has a value for `healthz`, and can differ in the rest.
    const ofFiles = healthz === undefined ? [] : [healthz, retryMs, client.user];
    const key = JSON.stringify([server, rules, minSyncMs, mode, ...ofFiles]);
    const leader = this.leaderOf(key);
    if (leader === undefined) client.leads = { key, followers: newFollowers() };
    else if (!isAhead(member, leader)) {
      for (const informer of informersOf(member)) {
        this.send(member, { type: 'stopWatch', watchId: informer.requestId });
        informer.requestId = 0;
      }
      this.follow(member, leader);
    }
  }

  private follow(member: Member, leader: Member): void {
    member.state.client.follows = leader.address;
    leader.state.client.leads?.followers.set(member.address, true);
    dropRules(this.kernel, member, leader);
  }

  private leave(member: Member): void {
    const { client } = member.state;
    if (client.leads !== undefined) this.handOver(member);
    if (client.follows === undefined) return;
    const leader = this.memberAt(client.follows) as Member;
    leader.state.client.leads?.followers.delete(member.address);
    client.follows = undefined;
    copyRules(this.kernel, member, leader);
    const theirs = informersOf(leader);
    informersOf(member).forEach((informer, i) => {
      const { objects, resourceVersion } = theirs[i] as InformerState;
      Object.assign(informer, { objects: objects.copy(), resourceVersion });
      // The API server sends what has happened since. An informer that has lost its connection lists anew by itself.
      if (informer.phase === 'watching') this.send(member, watchAgain(client, informer));
    });
  }

  private handOver(leader: Member): void {
    const { client } = leader.state;
    const [heir, ...others] = this.followersOf(client);
    if (heir !== undefined) {
      this.leave(heir);
      heir.state.client.leads = client.leads;
      for (const follower of others) this.follow(follower, heir);
    }
    client.leads = undefined;
  }

  /** What has broken the leader's watch would most likely have broken those of all. Each finds out for itself. */
  private dissolve({ state: { client } }: Member): void {
    for (const follower of this.followersOf(client)) this.leave(follower);
    client.leads = undefined;
  }

  private followersOf({ leads }: ClientState): Member[] {
    return [...(leads?.followers.keys() ?? [])].map((address) => this.memberAt(address) as Member);
  }

  private leaderOf(key: string): Member | undefined {
    const leads = (address: Address): boolean => this.memberAt(address)?.state.client.leads?.key === key;
    let address = this.leaders.get(key);
    if (address === undefined || !leads(address)) address = [...this.kernel.processes.keys()].find(leads);
    if (address === undefined) return undefined;
    this.leaders.set(key, address);
    return this.memberAt(address);
  }

  private memberAt(address: Address): Member | undefined {
    const process = this.kernel.processes.get(address);
    return process?.component === 'kube-proxy' ? (process as Member) : undefined;
  }

  private isDisturbed({ address, host, state: { client } }: Member): boolean {
    const { disturbances } = this.kernel;
    if (this.kernel.state<MachineState>(`machine@${host}`)?.editedRules) return true;
    if (disturbances === null || disturbances.active.size === 0) return false;
    const isSlow = disturbances.slowness(address) + disturbances.slowness(`machine@${host}`) > 0;
    return isSlow || disturbances.wire(address, client.server) !== NOTHING;
  }

  private send({ address, state: { client } }: Member, body: Body, to = client.server): void {
    const { kernel } = this;
    kernel.post(address, to, body, kernel.arrival(address, to, kernel.now), kernel.current, true);
  }
}

const isWatching = (member: Member): boolean => informersOf(member).every(({ phase }) => phase === 'watching');
