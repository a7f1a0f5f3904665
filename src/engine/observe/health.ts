import type { HealthLine } from '../../model/cluster.ts';
import type { EtcdView } from '../../model/views/etcd.ts';
import type { Elected, Fact } from '../../words/facts.ts';
import { CLOUD_HOST } from '../api/client/cloud-api.ts';
import type { ElectionState } from '../api/client/leader-election.ts';
import type { ClientState } from '../api/client/state.ts';
import type { ApiServerProcess, ApiServerState } from '../components/apiserver/state.ts';
import type { ControllerManagerState } from '../components/controllers/state.ts';
import { TICK_MS } from '../components/etcd/raft/state.ts';
import type { EtcdState } from '../components/etcd/state.ts';
import { view as viewEtcd } from '../components/etcd/view.ts';
import { leaseAgeMs } from '../components/kubelet/shortcuts/lease.ts';
import type { KubeletState } from '../components/kubelet/state.ts';
import type { LoadBalancerState } from '../components/load-balancer/state.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import type { SchedulerState } from '../components/scheduler/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hostOf, type Machine } from '../kernel/types.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { overloadOf } from './overload.ts';

/** Silence that means something: leases are renewed every 2 s, a node's every 10 s. */
const QUIET_MS = 5_000;
const NODE_QUIET_MS = 25_000;
/** A request that waits longer than this is stuck, not just slow. */
const STUCK_MS = 2_000;
/** Nodes renew their Leases every 10 s, so even a slow etcd completes a write within this time. */
const SLOW_MS = 15_000;
/** An election takes a second or two; etcd itself gives its watches up after so long without a leader. */
const ELECTION_MS = 3_000;

const NO_LINES: readonly HealthLine[] = [];

interface Standing {
  readonly address: string;
  readonly election: ElectionState;
}

/** What the processes that run now say of themselves, gathered in one pass. */
class Findings {
  readonly servers: { readonly host: string; readonly state: ApiServerState }[] = [];
  readonly schedulers: Standing[] = [];
  readonly managers: Standing[] = [];
  readonly cloudManagers: Standing[] = [];
  readonly members: EtcdView[] = [];
  /** When a member of etcd last knew of a leader. */
  led = Number.NEGATIVE_INFINITY;
  /** The latest revision of any member, and whether somebody has led for a while: nobody can have seen a later one then. */
  revision = 0;
  isSettled = false;
  /** When a client last saw something written: API servers forget it when they are started anew. */
  written = Number.NEGATIVE_INFINITY;
  isBalanced = false;
  balancer: LoadBalancerState | undefined;
  /** Nodes whose kubelet has lately renewed its lease, and when the others last did. */
  reporting = 0;
  lastReport = Number.NEGATIVE_INFINITY;
  pods = 0;
  runtimes = 0;
  /** kube-proxies that follow the API server, and those that have lost it. */
  proxies = 0;
  frozen = 0;
  readonly overloads: HealthLine[] = [];

  constructor(kernel: Kernel) {
    for (const process of kernel.processes.values()) {
      const { component, host, address, state } = process;
      for (const line of overloadOf(process, kernel.now) ?? NO_LINES)
        if (!this.overloads.some(({ id }) => id === line.id)) this.overloads.push({ ...line, state: 'degraded' });
      switch (component) {
        case 'apiserver':
          this.servers.push({ host, state: (state as ApiServerProcess).server });
          break;
        case 'scheduler':
          this.candidate(this.schedulers, address, (state as SchedulerState).election);
          break;
        case 'controller-manager':
          this.candidate(this.managers, address, (state as ControllerManagerState).manager.election);
          break;
        case 'cloud-controller-manager':
          this.candidate(this.cloudManagers, address, (state as ControllerManagerState).manager.election);
          break;
        case 'etcd':
          this.members.push(viewEtcd(state as EtcdState, kernel.now));
          this.led = Math.max(this.led, ledAt(state as EtcdState));
          this.revision = Math.max(this.revision, (state as EtcdState).store.revision);
          this.isSettled ||= hasSettled(state as EtcdState, kernel.now);
          break;
        case 'load-balancer':
          this.balancer = state as LoadBalancerState;
          break;
        case 'kubelet': {
          const { node } = state as KubeletState;
          const renewedAt = node.isAsleep ? kernel.now - leaseAgeMs(node, kernel.now) : node.renewedAt;
          this.sawWrite(renewedAt);
          if (kernel.now - renewedAt <= NODE_QUIET_MS) this.reporting++;
          else if (isKnown(renewedAt)) this.lastReport = Math.max(this.lastReport, renewedAt);
          break;
        }
        case 'containerd':
          this.runtimes++;
          this.pods += runningPodsIn(state as ContainerdState);
          break;
        case 'kube-proxy':
          if (isFollowing((state as { client: ClientState }).client)) this.proxies++;
          else this.frozen++;
          break;
      }
    }
    this.isBalanced = kernel.machines.has(LOAD_BALANCER);
    for (const { state } of this.servers) this.sawWrite(state.writtenAt);
  }

  private candidate(all: Standing[], address: string, election: ElectionState): void {
    all.push({ address, election });
    this.sawWrite(leaseSeenAt(election));
  }

  private sawWrite(at: number): void {
    if (isKnown(at)) this.written = Math.max(this.written, at);
  }

  /** Enough members of etcd run, and have had no leader for no longer than an election takes. */
  isElecting(now: number): boolean {
    const { members } = this;
    if (members.length === 0 || members.some(({ role }) => role === 'leader')) return false;
    return members.length >= (members[0]?.quorum?.needed ?? 1) && now - this.led <= ELECTION_MS;
  }
}

/** Health is read with every frame, and most nodes' containers have not changed since the last one. */
const counted = new WeakMap<ContainerdState['containers'], { readonly changes: number; readonly pods: number }>();

/** A pod whose image cannot be pulled has a sandbox too, so only its containers tell whether it runs. */
function runningPodsIn({ containers }: ContainerdState): number {
  const { changes, size } = containers;
  const known = counted.get(containers);
  if (known?.changes === changes && size > 0) return known.pods;
  const pods = new Set(containers.by('running', 'yes').map(({ podUid }) => podUid)).size;
  counted.set(containers, { changes, pods });
  return pods;
}

const LOAD_BALANCER = 'kind-external-load-balancer';

/** No process begins at 0 sharp: that is what has not been yet. */
const isKnown = (at: number): boolean => at > -1e8 && at !== 0;

const hasSettled = ({ raft, leaderSince }: EtcdState, now: number): boolean =>
  raft?.role === 'leader' && now - leaderSince > STUCK_MS;

/** A voter that names a leader has heard it then; one that names none has not since. */
function ledAt({ raft, leaderlessSince }: EtcdState): number {
  if (raft === null || raft.members[raft.id]?.learner) return Number.NEGATIVE_INFINITY;
  return raft.leader === '' ? leaderlessSince : raft.phase + raft.heardTick * TICK_MS;
}

export const isFollowing = ({ informers }: ClientState): boolean =>
  Object.values(informers).every(({ phase }) => phase === 'watching');

/**
 * What works now and what does not, one line each: from what the parts themselves have seen (answers, renewals, health
 * checks), not from the list of faults.
 */
export function health(kernel: Kernel): HealthLine[] {
  const found = new Findings(kernel);
  const { now } = kernel;
  // A machine that the cloud has just added to a working cluster is not silent, but still booting.
  const isNew = ({ config, ran }: Machine): boolean =>
    found.reporting > 0 && (config as MachineConfig).isInCloud === true && !ran.has('kubelet');
  const nodes = [...kernel.machines.values()].filter(
    (one) => isNode(one.config as MachineConfig) && !isNew(one),
  ).length;
  return [
    { id: 'etcd', ...members(found, now) },
    { id: 'writes', ...writes(found, now) },
    { id: 'reads', ...reads(found, now) },
    { id: 'cache', ...cache(found) },
    ...(found.isBalanced ? [{ id: 'way', ...way(found) } as const] : []),
    { id: 'scheduling', ...leader('scheduling', found.schedulers, now) },
    { id: 'controllers', ...leader('controllers', found.managers, now) },
    ...(kernel.machines.has(CLOUD_HOST)
      ? [{ id: 'cloud', ...leader('cloud', found.cloudManagers, now) } as const]
      : []),
    { id: 'nodes', ...reports(found, nodes) },
    { id: 'pods', ...running(found, nodes) },
    { id: 'services', ...services(found) },
    ...found.overloads,
  ];
}

const isNode = ({ role, isRemoved }: MachineConfig): boolean =>
  !isRemoved && (role === 'control-plane' || role === 'worker');

type Line = Omit<HealthLine, 'id'>;

const works = (fact: Fact): Line => ({ state: 'works', fact });
const degraded = (fact: Fact, lastAt?: number): Line => ({
  state: 'degraded',
  fact,
  ...(lastAt !== undefined && { lastAt }),
});
const stopped = (fact: Fact, lastAt?: number): Line => ({
  state: 'stopped',
  fact,
  ...(lastAt !== undefined && { lastAt }),
});

function members(found: Findings, now: number): Line {
  const all = found.members;
  const running = all.length;
  if (running === 0) return stopped({ say: 'etcd-down' }, known(found.written));
  const leading = all.find(({ role }) => role === 'leader');
  const { voters, needed, inTouch } = leading?.quorum ?? all[0]?.quorum ?? { voters: 1, needed: 1, inTouch: 1 };
  if (leading === undefined) {
    if (found.isElecting(now)) return degraded({ say: 'etcd-electing', running, voters });
    return stopped({ say: 'etcd-leaderless', running, voters, needed }, known(found.led));
  }
  const fact = { say: 'etcd-in-touch', inTouch, voters, spare: inTouch - needed } as const;
  return inTouch < voters ? degraded(fact) : works(fact);
}

function writes(found: Findings, now: number): Line {
  const servers = found.servers.length;
  const able = found.servers.filter(({ state }) => canWrite(state, now)).length;
  const last = known(found.written);
  if (servers === 0) return stopped({ say: 'writes-down', because: 'no-server' }, last);
  if (able < servers && found.isElecting(now)) return degraded({ say: 'writes-wait' }, last);
  if (able === 0 && found.isSettled && found.servers.some(({ state }) => isSlow(state, now)))
    return degraded({ say: 'writes-slow' }, last);
  if (able === 0) return stopped({ say: 'writes-down', because: 'no-answer' }, last);
  return able < servers ? degraded({ say: 'writes-partly', able, servers }) : works({ say: 'writes-work' });
}

/** Its writes have to wait, but etcd answers and has completed one lately. */
const isSlow = ({ phase, etcdLost, writtenAt, answeredAt }: ApiServerState, now: number): boolean =>
  phase === 'ready' && !etcdLost && now - writtenAt <= SLOW_MS && now - answeredAt <= QUIET_MS;

function canWrite(state: ApiServerState, now: number): boolean {
  if (state.phase !== 'ready' || state.etcdLost) return false;
  if (now - state.writtenAt <= STUCK_MS) return true;
  for (const waiting of state.waiting.values()) {
    // The oldest comes first.
    if (waiting.wait === 'txn') return now - waiting.since <= STUCK_MS;
  }
  return now - state.healthAt > QUIET_MS || state.healthy;
}

function reads(found: Findings, now: number): Line {
  const { servers } = found;
  const isFresh = ({ state }: { state: ApiServerState }): boolean =>
    state.phase === 'ready' && !state.etcdLost && (state.healthy || now - state.healthAt > QUIET_MS);
  if (servers.some(isFresh)) return works({ say: 'reads-work' });
  const last = newest([found.written, ...servers.map(({ state }) => state.answeredAt)]);
  return stopped({ say: 'reads-down', because: servers.length === 0 ? 'no-server' : 'no-answer' }, last);
}

function cache({ servers, written, isBalanced, balancer, revision, isSettled }: Findings): Line {
  const good = servers.filter(({ state }) => state.phase === 'ready' && state.staleSince === null);
  if (good.length === 0) {
    const since = newest(servers.flatMap(({ state }) => state.staleSince ?? [])) ?? known(written);
    return stopped({ say: 'cache-down', because: servers.length === 0 ? 'no-server' : 'given-up' }, since);
  }
  const hasLost = isSettled && good.some(({ state }) => state.revision > revision);
  const shows = hasLost ? 'lost' : good.every(isFrozen) ? 'past' : undefined;
  const isAlone = isBalanced && balancer === undefined;
  const whom = isAlone ? 'own-machines' : balancer?.backends.every(({ up }) => !up) ? 'connected' : undefined;
  const fact = { say: 'cache-serves', whom, shows } as const;
  return whom === undefined && shows === undefined ? works(fact) : degraded(fact);
}

const isFrozen = ({ state }: { state: ApiServerState }): boolean => state.etcdLost || state.broken.size > 0;

function way({ balancer }: Findings): Line {
  if (balancer === undefined) return stopped({ say: 'balancer-down' });
  const servers = balancer.backends.length;
  const up = balancer.backends.filter((backend) => backend.up).length;
  const fact = { say: 'balancer-works', up, servers } as const;
  if (up === 0) return stopped(fact);
  return up < servers ? degraded(fact) : works(fact);
}

function leader(of: Elected, candidates: readonly Standing[], now: number): Line {
  const leading = candidates.find(({ election }) => election.leading && now - election.renewedAt <= QUIET_MS);
  if (leading !== undefined)
    return works({ say: 'leader-acts', of, host: hostOf(leading.address), standby: candidates.length - 1 });
  const late = candidates.find(({ election }) => election.leading);
  if (late !== undefined)
    return degraded({ say: 'leader-late', of, host: hostOf(late.address) }, late.election.renewedAt);
  const last = newest(candidates.map(({ election }) => leaseSeenAt(election)));
  return stopped({ say: 'leader-missing', of, isRunning: candidates.length > 0 }, last);
}

const leaseSeenAt = ({ leading, renewedAt, observedAt }: ElectionState): number => (leading ? renewedAt : observedAt);

function reports({ reporting, lastReport }: Findings, nodes: number): Line {
  const fact = { say: 'nodes-report', reporting, nodes } as const;
  if (reporting === nodes) return works(fact);
  return reporting === 0 ? stopped(fact, known(lastReport)) : degraded(fact, known(lastReport));
}

function running({ pods, runtimes }: Findings, nodes: number): Line {
  const fact = { say: 'pods-run', pods, runtimes, nodes } as const;
  if (pods === 0) return runtimes === 0 && nodes > 0 ? stopped(fact) : works(fact);
  return runtimes < nodes ? degraded(fact) : works(fact);
}

function services({ proxies, frozen, servers }: Findings): Line {
  if (proxies + frozen === 0) return stopped({ say: 'services-down' });
  if (servers.length > 0 && servers.every(isFrozen)) return degraded({ say: 'services-old' });
  const fact = { say: 'services-follow', behind: frozen } as const;
  return frozen === 0 ? works(fact) : degraded(fact);
}

function newest(times: readonly number[]): number | undefined {
  return known(Math.max(Number.NEGATIVE_INFINITY, ...times.filter(isKnown)));
}

const known = (at: number): number | undefined => (at > -1e8 ? at : undefined);
