import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Caption } from '../../../model/cluster.ts';
import type { Fact, WrittenRules } from '../../../words/facts.ts';
import type { ApiRequest, ApiResponse, WatchEvents } from '../../api/client/messages.ts';
import { distinctKindOf } from '../../api/kinds/index.ts';
import type { EtcdEvent } from '../../components/etcd/messages.ts';
import type { BodyOf } from '../../kernel/types.ts';
import { type Address, componentOf, hasType, hostOf, type Message } from '../../kernel/types.ts';
import type { RuleChange } from '../../os/network/packet-filter.ts';
import { isLight } from '../light-body.ts';
import { cloudObjects } from '../message-types/cloud.ts';
import { meaningOf } from '../message-types/index.ts';
import { isClosed } from '../message-types/processes.ts';
import { splitPath } from '../path.ts';
import { type Past, type Told, tellEtcd, tellMembership } from './etcd.ts';
import { placed, speakerAt, speakerOf } from './speakers.ts';
import { narrateWrite } from './writes.ts';

/** What a delivered message means; nothing for what is not worth a caption. */
export function narrate(message: Message, past: Past): Caption[] {
  return tell(message, past).map((told) => ({ at: message.dueAt, messageId: message.id, ...told }));
}

function tell(message: Message, past: Past): Told[] {
  const { body } = message;
  if (isLight(body)) return [];
  switch (body.type) {
    case 'watchResponse':
      if (body.canceled) return tellEtcd(message, past);
      return body.events.flatMap((event) => written(event, past));
    case 'raft':
    case 'etcdError':
      return tellEtcd(message, past);
    case 'memberAdd':
    case 'memberPromote':
    case 'memberRemove':
    case 'memberResponse':
      return tellMembership(message, past);
    case 'apiResponse':
      // What only passes the load balancer is told at its ends.
      if (componentOf(message.to) === 'load-balancer') return [];
      return refused(message, body, past);
    case 'apiRequest':
      return asked(message, body, past);
    case 'cloudRequest':
    case 'cloudResponse':
    case 'backendChanged':
      return [{ component: 'cloud-controller-manager', fact: meaningOf(message), objects: cloudObjects(body) }];
    case 'watchEvents':
      return learned(message, body);
    case 'connectionRefused':
    case 'connectionLost':
      return cutOff(message, body);
    default:
      return onNode(message, past);
  }
}

const keyOf = ({ apiVersion, kind, metadata }: KubernetesObject): string =>
  `${distinctKindOf({ apiVersion, kind })}/${metadata.namespace ?? ''}/${metadata.name}`;

/** What a committed write means; undefined for bookkeeping that nobody needs to read. */
export const narrateEvent = (event: EtcdEvent, past: Past): Fact | undefined => written(event, past)[0]?.fact;

/** A write is told when etcd has it: then it is true. The request that asked for it says who it was. */
function written(event: EtcdEvent, past: Past): Told[] {
  if (event.periodic || event.kv.value?.kind === undefined) return [];
  const request = requestBehind(event.cause, past);
  const who = request ? speakerOf(request.body.user, request.from) : 'apiserver';
  const after = event.type === 'put' ? event.kv.value : undefined;
  const fact = narrateWrite({ who, before: event.prev?.value, after });
  if (fact === undefined) return [];
  return [{ component: request ? componentOf(request.from) : 'apiserver', fact, objects: [keyOf(event.kv.value)] }];
}

/** From etcd's transaction (or an answer) back to the API request that it serves, as its client sent it. */
function requestBehind(id: number, past: Past): Message<ApiRequest> | undefined {
  let message = past.message(id);
  for (let hops = 0; message !== undefined && hops < 8; hops++) {
    // What a load balancer passes on is somebody else's.
    if (hasType(message, 'apiRequest') && componentOf(message.from) !== BALANCER) return message;
    message = past.message(message.cause);
  }
  return undefined;
}

const BALANCER = 'load-balancer';

/** What a person asks for is told when it arrives; components are told by what they write. */
function asked(message: Message, { method }: ApiRequest, past: Past): Told[] {
  if (componentOf(message.to) === BALANCER) return [];
  const request = requestBehind(message.id, past);
  if (request === undefined || componentOf(request.from) !== 'kubectl') return [];
  if (method !== 'GET')
    return [{ component: 'apiserver', fact: { say: 'request-checked', isKnown: false }, objects: [] }];
  const what = lookedFor(request);
  return what ? [{ component: 'kubectl', fact: { say: 'object-looked-for', ...what }, objects: [] }] : [];
}

/** The one object that a person's `apply` reads before it writes. */
function lookedFor({ from, body }: Message<ApiRequest>): { kind: string; name: string } | undefined {
  const { method, path } = body;
  if (method !== 'GET' || componentOf(from) !== 'kubectl') return undefined;
  const { kind, name, subresource } = splitPath(path) ?? {};
  return kind && name && !subresource ? { kind, name } : undefined;
}

/** Where a kubelet that starts registers its node. */
const NODES = '/api/v1/nodes';

function refused(message: Message, { status, body }: ApiResponse, past: Past): Told[] {
  if (status < 400 || componentOf(message.to) === BALANCER) return [];
  const request = requestBehind(message.cause, past);
  if (status === 404) {
    const what = request && lookedFor(request);
    return what ? [{ component: 'apiserver', fact: { say: 'object-missing', ...what }, objects: [] }] : [];
  }
  const { reason } = (body ?? {}) as { reason?: string };
  if (request !== undefined) {
    const { user, path } = request.body;
    const who = speakerOf(user, request.from);
    if (reason === 'AlreadyExists' && path === NODES)
      return [{ component: 'kubelet', fact: { say: 'node-known', who }, objects: [] }];
    if (status === 409 && reason === 'Conflict')
      return [{ component: 'apiserver', fact: { say: 'write-refused', who }, objects: [] }];
  }
  // Whose answer it is, whoever passed it on.
  const source = componentOf(message.from) === BALANCER ? past.message(message.cause) : undefined;
  const fact = meaningOf(source ? { ...message, from: source.from } : message);
  return [{ component: 'apiserver', fact, objects: [] }];
}

function learned(message: Message, { events }: WatchEvents): Told[] {
  const component = componentOf(message.to);
  const event = events.find(({ type }) => type !== 'BOOKMARK' && type !== 'ERROR');
  if (event?.type !== 'ADDED') return [];
  const { object } = event;
  const fact = factOfNews(`${component} ${object.kind}`, message.to, object.metadata.name);
  return fact === undefined ? [] : [{ component, fact, objects: [keyOf(object)] }];
}

/** What somebody has waited for, by who hears of which kind. */
function factOfNews(what: string, who: Address, name: string): Fact | undefined {
  switch (what) {
    case 'scheduler Pod':
      return { say: 'pod-queued', pod: name };
    case 'kubelet Pod':
      return { say: 'pod-taken', who, pod: name };
    case 'controller-manager Deployment':
      return { say: 'deployment-seen', deployment: name };
    default:
      return undefined;
  }
}

function cutOff(message: Message, body: BodyOf<'connectionRefused' | 'connectionLost'>): Told[] {
  const { to } = message;
  const component = componentOf(to);
  if (isClosed(message))
    return [{ component: BALANCER, fact: { say: 'client-turned-away', whom: placed(to) }, objects: [] }];
  const { peer } = body;
  const say = body.type === 'connectionRefused' ? 'peer-unreachable' : 'peer-lost';
  const whom = component === BALANCER ? placed(peer) : speakerAt(peer);
  return [{ component, fact: { say, who: speakerAt(to), whom }, objects: [] }];
}

/** Calls on a node: kubelet to runtime, runtime to CNI, kube-proxy to the packet filter. */
function onNode(message: Message, past: Past): Told[] {
  const { body, from, to } = message;
  const told = (fact: Fact, ...objects: string[]): Told[] => [{ component: componentOf(from), fact, objects }];
  switch (body.type) {
    case 'runPodSandbox': {
      const { name, namespace } = body.config;
      return told({ say: 'sandbox-wanted', who: from, pod: name }, `Pod/${namespace}/${name}`);
    }
    case 'pullImage':
      return told({ say: 'image-pulled', who: to, image: body.image });
    case 'createContainer': {
      const { name, image } = body.config;
      return told({ say: 'container-wanted', who: from, container: name, image });
    }
    case 'processExited':
      return told(ended(message, body, past));
    case 'stopContainer':
      return told({ say: 'container-stopped', who: from, seconds: body.timeoutSeconds });
    case 'iptablesRestore':
      return told({ say: 'rules-written', node: hostOf(to), rules: ruled(body.rules) });
    default:
      return [];
  }
}

/** Why a process may end itself. */
const ENDS_ITSELF: Readonly<Record<string, 'lease-lost' | 'no-member'>> = {
  scheduler: 'lease-lost',
  'controller-manager': 'lease-lost',
  'cloud-controller-manager': 'lease-lost',
  etcd: 'no-member',
};

/** A process of the cluster itself has ended. */
function ended(message: Message, { address, exitCode }: BodyOf<'processExited'>, past: Past): Fact {
  // What a fault keeps down ends with the same code, but in the hands of whoever starts it.
  const cause = past.message(message.cause);
  const isVoluntary = exitCode === 1 && cause?.to === address && cause.body.type !== 'start';
  const why = isVoluntary ? ENDS_ITSELF[componentOf(address)] : undefined;
  return { say: 'process-ended', who: placed(address), exitCode, ...(why && { why }) };
}

/** What new rules mean for who connects to a virtual address. */
function ruled({ set, remove }: RuleChange): WrittenRules {
  const [changed] = set;
  if (set.length + remove.length !== 1) return { of: 'many' };
  if (changed === undefined) return { of: 'removed', service: nameOf(remove[0] as string) };
  const [key, { service, slices }] = changed;
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  // Without a ready one, connections go to those that end and still serve.
  const pods = ready.length > 0 ? ready : endpoints.filter(({ conditions }) => conditions?.serving);
  return { of: 'service', service: nameOf(key), address: service.spec?.clusterIP, pods: pods.length };
}

const nameOf = (key: string): string => key.slice(key.indexOf('/') + 1);
