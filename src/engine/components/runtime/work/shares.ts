/** How the containers of a node share its CPUs: each gets what it wants, and when that is too much, a part by its weight. */
import { cpuMillis } from '../../../../model/api/quantity.ts';
import type { ContainerConfig } from '../../../os/cri/messages.ts';
import { imageFor } from '../images.ts';
import { cpuOf } from '../processes.ts';
import type { Container, ContainerdState } from '../state.ts';
import { type Backlog, type Burn, IDLE_MILLIS, NOTHING, ONE_CORE, PERIOD_MS, plus, workOf } from './state.ts';

/** What the kubelet and containerd use. */
export const SYSTEM_MILLIS = 25;
/** With this much to spare, an answer of 1 ms is not noticeably late. */
const SPARE_MILLIS = 100;
/** The CPU that requests ask for is averaged over about this time. */
export const LATELY_MS = 1000;
const BEST_EFFORT_SCORE = 1000;

export const MIN_SHARES = 2;
export const MAX_SHARES = 262_144;

type Resources = Pick<ContainerConfig['linux'], 'cpuRequestMillis' | 'cpuLimitMillis'>;

/** Source: pkg/kubelet/cm/helpers_linux.go */
export const sharesOf = ({ cpuRequestMillis, cpuLimitMillis }: Resources): number =>
  Math.min(MAX_SHARES, Math.max(MIN_SHARES, Math.floor(((cpuRequestMillis || cpuLimitMillis) * 1024) / 1000)));

/** The kubelet converts a pod's shares to a weight along a line. */
export const weightByKubelet = (shares: number): number =>
  1 + Math.floor(((shares - MIN_SHARES) * 9999) / (MAX_SHARES - MIN_SHARES));

export const capacityOf = ({ config }: ContainerdState): number =>
  Math.max(IDLE_MILLIS, cpuMillis(config.cpu) - SYSTEM_MILLIS);

const limitOf = ({ config }: Container): number => config.linux.cpuLimitMillis || Infinity;

/** What is left for requests beside the container's other processes, which cannot take more than half from them. */
export function leftForRequests(millis: number, row: Container): number {
  const own = cpuOf(row);
  return own > IDLE_MILLIS ? Math.max(millis - own, millis / 2) : millis;
}

export const askedMillis = ({ askedMillis, at }: Backlog, now: number): number =>
  askedMillis * Math.exp((at - now) / LATELY_MS);

export const isBehind = ({ endsAt }: Backlog, now: number): boolean => endsAt - now > PERIOD_MS;

/** The CPU that its requests are getting. */
export const answeringMillis = (backlog: Backlog, now: number): number =>
  isBehind(backlog, now) ? (backlog.owed.cpuMs * ONE_CORE) / (backlog.endsAt - backlog.at) : askedMillis(backlog, now);

/** The CPU that its requests would take if the node had it. */
function wantedForRequests(state: ContainerdState, row: Container, now: number): number {
  const backlog = state.recentLoad?.backlogs.get(row.id);
  if (!backlog) return 0;
  if (backlog.slowedBy !== 'node-cpu' || !isBehind(backlog, now)) return answeringMillis(backlog, now);
  return Math.min(capacityOf(state), (imageFor(row.config).concurrency ?? Infinity) * ONE_CORE);
}

interface Claim {
  readonly row: Container;
  readonly wanted: number;
}

const claimOf = (state: ContainerdState, row: Container, now: number): Claim => ({
  row,
  wanted: Math.min(limitOf(row), cpuOf(row) + wantedForRequests(state, row, now)),
});

/** What each claim gets, by container. All BestEffort pods together have the smallest weight. */
function allocate(capacity: number, claims: readonly Claim[]): Map<string, number> {
  const isLast = ({ row }: Claim): boolean => row.config.linux.oomScoreAdj === BEST_EFFORT_SCORE;
  const last = claims.filter((claim) => isLast(claim) && claim.wanted > IDLE_MILLIS).length || 1;
  const weighted = claims
    .map((claim) => ({ claim, weight: isLast(claim) ? 1 / last : weightByKubelet(sharesOf(claim.row.config.linux)) }))
    .sort((one, other) => one.claim.wanted / one.weight - other.claim.wanted / other.weight);
  let left = capacity;
  let weights = weighted.reduce((sum, { weight }) => sum + weight, 0);
  const got = new Map<string, number>();
  for (const { claim, weight } of weighted) {
    const millis = Math.min(claim.wanted, (left * weight) / weights);
    got.set(claim.row.id, millis);
    left -= millis;
    weights -= weight;
  }
  return got;
}

/** The CPU that the node would give a container that had no limit and took all that it could. */
export function shareOf(state: ContainerdState, row: Container, now: number): number {
  const capacity = capacityOf(state);
  const others = state.containers.by('running', 'yes').filter(({ id }) => id !== row.id);
  const claims = [...others.map((other) => claimOf(state, other, now)), { row, wanted: capacity }];
  return allocate(capacity, claims).get(row.id) as number;
}

/** The cores that the node can give a container's requests. While half of the node is idle, an estimate will do. */
export function coresFor(state: ContainerdState, row: Container, now: number): number {
  const capacity = capacityOf(state);
  const spare = capacity - (state.recentLoad?.wantedMillis ?? 0);
  const millis = spare > capacity / 2 ? spare + claimOf(state, row, now).wanted : shareOf(state, row, now);
  return leftForRequests(Math.min(capacity, millis), row) / ONE_CORE;
}

/** Processes that want `wanted` and get `millis`, from `at` on. */
function burning(row: Container, wanted: number, millis: number, isAtLimit: boolean, at: number, done = NOTHING): Burn {
  const periods = row.config.linux.cpuLimitMillis > 0 && (wanted > IDLE_MILLIS || isAtLimit) ? 1 / PERIOD_MS : 0;
  // The kernel adds up the time for which each CPU was throttled.
  const throttledMs = isAtLimit ? Math.ceil(wanted / ONE_CORE) * (1 - millis / wanted) : 0;
  const perMs = { cpuMs: millis / ONE_CORE, periods, throttledPeriods: isAtLimit ? periods : 0, throttledMs };
  return { at, millis, perMs, done };
}

export function burnOf(state: ContainerdState, row: Container): Burn {
  const wanted = row.program.cpuMillis;
  return (
    state.recentLoad?.burns.get(row.id) ??
    burning(row, wanted, Math.min(wanted, limitOf(row)), wanted > limitOf(row), row.upSince)
  );
}

/** The CPU that a container's processes get, apart from what requests cost. */
export const burningMillis = (state: ContainerdState, row: Container): number =>
  state.recentLoad?.burns.get(row.id)?.millis ?? Math.min(cpuOf(row), limitOf(row));

/** Shares out the CPUs anew. Returns whether requests are taking CPU time from other processes. */
export function reshare(state: ContainerdState, now: number): boolean {
  const claims = state.containers.by('running', 'yes').map((row) => claimOf(state, row, now));
  const wantedMillis = claims.reduce((sum, { wanted }) => sum + wanted, 0);
  const capacity = capacityOf(state);
  const got = wantedMillis > capacity ? allocate(capacity, claims) : undefined;
  const isCrowded = wantedMillis > capacity - SPARE_MILLIS;
  let isContested = false;
  for (const { row, wanted } of claims) {
    const own = cpuOf(row);
    const forRequests = wantedForRequests(state, row, now);
    if (forRequests > 1 && (isCrowded || (own > IDLE_MILLIS && wanted === limitOf(row)))) isContested = true;
    if (own <= IDLE_MILLIS && row.program.cpuMillis <= IDLE_MILLIS && !state.recentLoad?.burns.has(row.id)) continue;
    const all = got?.get(row.id) ?? wanted;
    const millis =
      own + forRequests <= all ? own : Math.min(own, all - Math.min(forRequests, leftForRequests(all, row)));
    const before = burnOf(state, row);
    const done = plus(before.done, before.perMs, now - before.at);
    const burn = burning(row, own, millis, millis < own && all === limitOf(row), now, done);
    if (burn.millis !== before.millis || burn.perMs.throttledMs !== before.perMs.throttledMs)
      workOf(state).burns.set(row.id, burn);
  }
  if (state.recentLoad || wantedMillis > capacity / 2)
    Object.assign(workOf(state), { wantedMillis, sharedAt: now, isCrowded });
  if (isContested && state.recentLoad?.watch === 'off') state.recentLoad.watch = 'wanted';
  return isContested;
}

/** A container has started or ended, or has other processes or limits than `before`. */
export function followChange(state: ContainerdState, before: Container, after: Container, now: number): void {
  const isBusy = Math.max(cpuOf(before), cpuOf(after)) > IDLE_MILLIS;
  if (isBusy && limitOf(before) !== limitOf(after)) workOf(state).burns.set(before.id, burnOf(state, before));
  if (isBusy || state.recentLoad?.isCrowded || state.recentLoad?.burns.has(after.id)) reshare(state, now);
}
