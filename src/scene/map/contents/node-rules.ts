/** Where each node's own rules send the connections to a Service, and whether the API server would agree. */

import { conditionOf } from '../../../model/api/conditions.ts';
import type { EndpointSlice, Pod, Service, ServicePort } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { isCut } from '../../../model/state/links.ts';
import { type Endpoint, endpointsOf } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { virtualTime } from '../../kit/api-time.ts';
import { fewOf } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { secretsIn } from '../../kit/staging.ts';
import { replicasOf } from '../../kit/status.ts';
import { SHARED, TEXT } from '../text.ts';
import { isOff } from './columns.ts';
import type { Contents } from './index.ts';

export interface Target {
  readonly ip: string;
  /** It is `leaving` while it is no endpoint any more, and `wrong` if kube-proxy is late with that or its node is off. */
  readonly state: 'right' | 'leaving' | 'wrong';
}

export interface NodeRule {
  readonly node: string;
  /** Undefined if the node has no rule for the Service. */
  readonly targets: readonly Target[] | undefined;
  /** It has differed from the EndpointSlices for longer than kube-proxy needs, and was last written at this time. */
  readonly staleSince?: number;
}

/** kube-proxy follows a change within a second or two, and the API's times are whole seconds. */
const SYNC_MS = 3_000;
/** A change is pointed out for this long. */
const FRESH_MS = 15_000;

/** Whether a node's agents can reach no API server. */
export function isCutOff(state: ClusterState, node: string): boolean {
  if (!state.faults.some(({ fault }) => fault.kind === 'partition')) return false;
  const balancers = replicasOf(state, 'load-balancer');
  const servers = balancers.length > 0 ? balancers : replicasOf(state, 'apiserver');
  const isLost = (address: string): boolean => state.faults.some((one) => isCut(one, `kubelet@${node}`, address));
  return servers.length > 0 && servers.every(({ address }) => isLost(address));
}

/** Undefined for a node without power. */
export function ruleOn(state: ClusterState, node: string, service: Service): NodeRule | undefined {
  const machine = viewOf(state.component(`machine@${node}`), 'machine');
  if (machine === undefined || isOff(state, node)) return undefined;
  const { namespace = '', name } = service.metadata;
  const ips = machine.endpoints?.[`${namespace}/${name}`];
  const endpoints = new Map(endpointsOf(state, keyIn(service)).map((one) => [one.ip, one]));
  const ready = [...endpoints.values()].filter(({ isReady }) => isReady);
  const has = new Set(ips);
  // A traffic policy or a topology hint lets a node leave out endpoints on purpose.
  const mayLeaveOut = service.spec.internalTrafficPolicy === 'Local' || service.spec.trafficDistribution !== undefined;
  const hasExtra = ips?.some((ip) => !endpoints.has(ip) || (!endpoints.get(ip)?.isReady && ready.length > 0));
  const differs = hasExtra || (!mayLeaveOut && ready.some(({ ip }) => !has.has(ip)));
  const isDeaf = !state.machine(node)?.running.includes('kube-proxy') || isCutOff(state, node);
  const lacking = differs && !mayLeaveOut ? ready.filter(({ ip }) => !has.has(ip)) : [];
  // During a rollout the last change is always recent, so the oldest one that the node has missed counts.
  const changedAt = firstReadyAt(state, lacking) ?? lastChangeOf(state, service);
  const isLate = changedAt !== undefined && changedAt > machine.packetFilterAt && state.now - changedAt > SYNC_MS;
  const isStale = differs && (isDeaf || isLate) && machine.endpoints !== undefined;
  const targets = ips?.toSorted().map((ip): Target => {
    const endpoint = endpoints.get(ip);
    // Without a ready endpoint, kube-proxy falls back on those that are terminating.
    const isListed = endpoint !== undefined && (endpoint.isReady || ready.length === 0);
    // A pod on a node that is cut off runs on, although the API server no longer counts it as ready.
    const runsOn = endpoint?.node !== undefined && isCutOff(state, endpoint.node);
    if (isOff(state, endpoint?.node)) return { ip, state: 'wrong' };
    return { ip, state: isListed || runsOn ? 'right' : isStale ? 'wrong' : 'leaving' };
  });
  return { node, targets, staleSince: isStale ? machine.packetFilterAt : undefined };
}

function firstReadyAt(state: ClusterState, endpoints: readonly Endpoint[]): number | undefined {
  const times = endpoints.flatMap(({ pod = '' }) => {
    const ready = conditionOf(state.object<Pod>(pod), 'Ready');
    return virtualTime(ready?.lastTransitionTime) ?? [];
  });
  return times.length > 0 ? Math.min(...times) : undefined;
}

function lastChangeOf(state: ClusterState, { metadata: { namespace = '', name } }: Service): number | undefined {
  const times = objectsOf<EndpointSlice>(state, state.slicesOfService(namespace, name)).flatMap(
    ({ metadata }) => virtualTime(metadata.annotations?.['endpoints.kubernetes.io/last-change-trigger-time']) ?? [],
  );
  return times.length > 0 ? Math.max(...times) : undefined;
}

const freshFrom = ({ state, focus }: Sheet): number => Math.max(state.now - FRESH_MS, secretsIn(focus).before ?? 0);

/** Whether any of a node's rules has. Only then is it worth asking the engine which. */
export const hasJustChanged = (sheet: Sheet, node: string): boolean =>
  (viewOf(sheet.state.component(`machine@${node}`), 'machine')?.packetFilterAt ?? -Infinity) > freshFrom(sheet);

/** In the story's step, the kube-proxy of some node acts. */
export const writesRules = ({ focus }: Sheet, { nodes, roles }: Contents): boolean =>
  nodes.some((node) => roles.agentActs(`kube-proxy@${node}`, focus));

/** `iptables` or `nftables`. */
export const modeOn = (state: ClusterState, node: string): string =>
  viewOf(state.component(`kube-proxy@${node}`), 'kube-proxy')?.mode ?? '';

export interface RuleLine {
  /** An address with its share of the connections, or a remark. */
  readonly words: string;
  readonly share?: string;
  /** It was removed because its node is off, and not in the usual course of things. */
  readonly isLost?: boolean;
  readonly state: Target['state'] | 'added' | 'removed' | 'remark' | 'refusal';
}

export interface SpelledRule {
  /** The Service's name, and its port if it has several. */
  readonly title: string;
  readonly lines: readonly RuleLine[];
}

/** A node's rule in at most so many lines. Those that are wrong or have just changed are among them. */
export function spelledOut(
  sheet: Sheet,
  rule: NodeRule,
  service: Service,
  users: UsersView | undefined,
  most: number,
): SpelledRule {
  const { node, targets = [] } = rule;
  const key = keyIn(service);
  const port = portAmongSeveral(service, users);
  const title = service.metadata.name + (port ? `:${port.port}` : '');
  const trees = sheet.questions.ask({ ask: 'serviceRules', node, service: key.slice('Service/'.length) });
  // An engine that has no cluster yet answers with null.
  if (!trees) return { title, lines: [] };
  // A node that has not heard of a change may know the port by another name.
  const tree = trees.find(({ entries }) => !port || entries.some(({ address }) => address.endsWith(`:${port.port}`)));
  // The engine answers with the rule as it is, even if a story still holds its last change back.
  const { packetFilterAt = Infinity } = viewOf(sheet.state.component(`machine@${node}`), 'machine') ?? {};
  const isAhead = (tree?.changedAt ?? -Infinity) > packetFilterAt;
  if (tree === undefined || (isAhead && rule.targets === undefined))
    return { title, lines: [{ words: TEXT.rules.none, state: 'remark' }] };
  const isFromOutside = users?.service === key && (users.spec.from ?? 'outside') === 'outside';
  const isLocal = (isFromOutside ? service.spec.externalTrafficPolicy : service.spec.internalTrafficPolicy) === 'Local';
  const { endpoints = [], before = endpoints } = tree.pickers.find((one) => one.isLocal === isLocal) ?? {};
  const ipOf = ({ address }: { readonly address: string }): string => address.slice(0, address.lastIndexOf(':'));
  const now = isAhead ? targets.map(({ ip }) => ip) : endpoints.map(ipOf);
  const then = !isAhead && (tree.changedAt ?? -Infinity) > freshFrom(sheet) ? before.map(ipOf) : now;
  const stateOf = (ip: string): RuleLine['state'] => {
    if (!now.includes(ip)) return 'removed';
    const { state = 'right' } = targets.find((one) => one.ip === ip) ?? {};
    if (state !== 'right') return state;
    return then.includes(ip) ? 'right' : 'added';
  };
  // Removed lines never push out all of those that are in force.
  const removed = then.filter((ip) => !now.includes(ip)).slice(0, Math.max(1, most - now.length - 1));
  const all = [...now, ...removed].sort();
  const shown = fewOf(all, all.length > most || now.length === 0 ? most - 1 : most, (ip) => stateOf(ip) !== 'right');
  const isLost = (ip: string): boolean =>
    isOff(sheet.state, endpointsOf(sheet.state, key).find((one) => one.ip === ip)?.node);
  const lines = shown.map((ip): RuleLine => {
    // With the share that it had, the lines would add up to more than all requests.
    if (!now.includes(ip)) return { words: ip, state: 'removed', isLost: isLost(ip) };
    const percent = 100 / now.length;
    const share = TEXT.percent(percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent));
    return { words: ip, share, state: stateOf(ip) };
  });
  const more = now.filter((ip) => !shown.includes(ip)).length;
  if (more > 0) lines.push({ words: TEXT.rules.more(more), state: 'remark' });
  const refusal = tree.entries.find(({ jump }) => jump === 'REJECT' || jump === 'DROP')?.jump;
  if (now.length === 0) lines.push({ words: refusal ?? SHARED.lists.noEndpoints, state: 'refusal' });
  return { title, lines };
}

/** Each port has rules of its own. The map shows those of the port that the users call, or else of the first. */
function portAmongSeveral(service: Service, users: UsersView | undefined): ServicePort | undefined {
  const { ports = [] } = service.spec;
  if (ports.length < 2) return undefined;
  const called = users?.service === keyIn(service) ? /:([\w-]+)/.exec(users.spec.to)?.[1] : undefined;
  const isCalled = ({ name, port, nodePort }: ServicePort): boolean =>
    [name, port, nodePort].some((one) => one?.toString() === called);
  return (called === undefined ? undefined : ports.find(isCalled)) ?? ports[0];
}
