/** The users of a drill, and where their requests fail. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Node, Service } from '../../model/api/generated/types.ts';
import { idleCallsOf, knownOf, switchedOff, workloadsIn } from '../../model/apps/app-map.ts';
import { callId } from '../../model/apps/calls.ts';
import type { DrillEntrance, Survey } from '../../model/drill/survey.ts';
import { keyOf } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import { ANY_NODE, type FollowedRequest, type UsersSpec } from '../../model/views/users.ts';
import type { Actor } from './copy.ts';
import { objectAt } from './workloads.ts';

export const CLUSTER_DNS = keyOf('Service', 'kube-system', 'kube-dns');

export type Traffic = Pick<Survey, 'entrances' | 'calls' | 'perSecond'> & Partial<Pick<Survey, 'denied'>>;

/** A new policy holds on every node by then. Requests are counted by whole seconds. */
const POLICY_MS = 1_000;

/** The users of one entrance are named after its Service. */
const nameOf = ({ service }: DrillEntrance, index: number): string =>
  index === 0 ? 'users' : `users-${index + 1}-${service.split('/')[2]}`.slice(0, 40);

/** Starts the users. Returns the Service of each by their name. */
export function startUsers(
  actor: Actor,
  { entrances, calls, perSecond, denied }: Traffic,
): ReadonlyMap<string, string> {
  const used = entrances.filter(({ isUsed }) => isUsed);
  const known = knownOf(actor.cluster, workloadsIn(actor.cluster));
  // An address that leads nowhere needs no switch: it is called only if it has replaced one that worked.
  const idle = [...idleCallsOf(actor.cluster, known)].filter((id) => objectAt(actor.cluster, id.split('>')[1] ?? ''));
  const callSwitches = {
    ...switchedOff(
      calls.flatMap(({ from, to, off }) => (off === undefined || off === 'missing' ? [] : callId(from, to))),
    ),
    ...switchedOff(idle),
  };
  const closed = used.filter(({ service }) => denied?.includes(service));
  for (const { service } of closed) actor.act(admitting(actor.cluster, service));
  if (closed.length > 0) actor.advance(POLICY_MS);
  for (const [index, entrance] of used.entries()) {
    const users = {
      name: nameOf(entrance, index),
      perSecond: perSecond / used.length,
      followsCalls: true,
      callsForAll: false,
      callsKeepNames: true,
    };
    actor.act({ act: 'ask', users: { ...users, ...wayTo(actor.cluster, entrance), callSwitches } });
  }
  return new Map(used.map((entrance, index) => [nameOf(entrance, index), entrance.service]));
}

/**
 * The drill's requests take the place of the ingress controller that the app's own policies expect. They arrive from
 * outside, from a node, or from the first address of a node's pod range, so every source but a pod is admitted.
 */
function admitting(cluster: SimulatedCluster, service: string): Act {
  const { metadata, spec } = objectAt(cluster, service) as Service;
  const ranges = (cluster.list('Node') as Node[]).flatMap(({ spec }) => spec?.podCIDR ?? []);
  const from = [
    { ipBlock: { cidr: '0.0.0.0/0', except: ranges } },
    ...ranges.map((range) => ({ ipBlock: { cidr: range.replace(/\/\d+$/, '/31') } })),
  ];
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: `drill-to-${metadata.name}`, namespace: metadata.namespace },
    spec: { podSelector: { matchLabels: spec.selector }, ingress: [{ from }] },
  };
  return { act: 'apply', text: JSON.stringify(policy) };
}

/** A published Service gets its requests from outside. Any other gets them from a node that is up. */
function wayTo(cluster: SimulatedCluster, { service, port, how }: DrillEntrance): Pick<UsersSpec, 'to' | 'from'> {
  const { type = '' } = objectAt<Service>(cluster, service)?.spec ?? {};
  const isPublished = how !== 'route' && /LoadBalancer|NodePort/.test(type);
  return { to: port === undefined ? service : `${service}:${port}`, ...(!isPublished && { from: ANY_NODE }) };
}

/** A request or a call that has failed by itself, and not because of a call of its own. */
export interface Break {
  /** The workload that made the call; absent for the request of a user. */
  readonly from?: string;
  readonly service: string;
  readonly request: FollowedRequest;
}

export function breaksIn(request: FollowedRequest, service: string, from?: string): Break[] {
  // An error page does not serve a user, while a call only has to reach its server.
  const isErrorPage = from === undefined && (request.status ?? 0) >= 400;
  if (request.end === 'answered' && !isErrorPage) return [];
  const inner = (request.calls ?? []).flatMap((call) => breaksIn(call.request, call.to, call.from));
  if (inner.length > 0) return inner;
  const isOfDns = request.lookUp === undefined && request.stops[0]?.came.port === 53;
  return [{ from, service: isOfDns ? CLUSTER_DNS : service, request }];
}

/** Where the newest failed request of each of the users has failed. */
export const newestBreaks = (cluster: SimulatedCluster, users: ReadonlyMap<string, string>): Break[] =>
  [...users].flatMap(([name, service]) => {
    const request = cluster.follow({ users: name, isBad: true });
    return request === undefined ? [] : breaksIn(request, service);
  });
