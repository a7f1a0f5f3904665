import type { Node, Pod, Service } from '../../../../model/api/generated/types.ts';
import type { BeatFact } from '../../../../words/beat-facts.ts';
import { type CloudResponse, SHUTDOWN, UNINITIALIZED } from '../../../api/client/cloud-api.ts';
import { wantsBalancer } from '../../../components/controllers/cloud/balancer-spec.ts';
import { hasType } from '../../../kernel/types.ts';
import type { Happening, What } from '../../happenings/happening.ts';
import { isSystem, type StoryContext } from '../scene.ts';
import type { Thread } from './thread.ts';

const NO_NETWORK = 'node.kubernetes.io/network-unavailable';

const OF_NODES: ReadonlySet<What> = new Set([
  'node-joined',
  'node-silent',
  'node-ready',
  'node-unready',
  'node-tainted',
]);

const nameIn = ({ key = '' }: Happening): string => key.slice(key.lastIndexOf('/') + 1);
const responseOf = ({ message }: Happening): Partial<CloudResponse> =>
  hasType(message, 'cloudResponse') ? message.body : {};
const addressOf = (service: unknown): string | undefined =>
  (service as Service | undefined)?.status?.loadBalancer?.ingress?.[0]?.ip;
const nodeOf = ({ object, before }: Happening): string | undefined =>
  ((object ?? before) as Pod | undefined)?.spec?.nodeName;
const isBalanced = (service: unknown): boolean => service !== undefined && wantsBalancer(service as Service);

function hasTaint(node: unknown, taint: string): boolean {
  return (node as Node | undefined)?.spec?.taints?.some(({ key }) => key === taint) ?? false;
}

/** A node gets a taint, or with `false` loses it. */
const taints =
  (taint: string, has = true) =>
  ({ what, object, before }: Happening): boolean =>
    OF_NODES.has(what) && hasTaint(object, taint) === has && hasTaint(before, taint) !== has;

/** The cloud is asked for that, or has done it. */
const calls =
  (type: 'cloudRequest' | 'cloudResponse', action: CloudResponse['action']) =>
  ({ what, message: { body } }: Happening): boolean =>
    what === 'cloud' &&
    body.type === type &&
    'action' in body &&
    body.action === action &&
    !('error' in body && body.error !== undefined);

const isOfHealth = ({ what, message }: Happening): boolean =>
  what === 'cloud' && message.body.type === 'backendChanged';

/** What was refused in a story: the route controller asks again every ten seconds, for ever. */
const refusals = new WeakMap<StoryContext, Set<string>>();

function refused([first]: readonly [Happening, ...Happening[]], scene: StoryContext): BeatFact | undefined {
  const { action, error = '' } = responseOf(first);
  const known = refusals.get(scene) ?? new Set();
  if (action === undefined || known.has(`${action} ${error}`)) return undefined;
  refusals.set(scene, known.add(`${action} ${error}`));
  return { say: 'cloud-says-no', action, error };
}

/** The address is written while the first health checks come back. */
function checked(list: readonly [Happening, ...Happening[]]): BeatFact {
  const news = list.flatMap(({ message }) => (hasType(message, 'backendChanged') ? [message.body] : []));
  const nodes = (is: boolean): string[] => [
    ...new Set(news.filter(({ isHealthy }) => isHealthy === is).map(({ machine }) => machine)),
  ];
  const address = list.map(({ object }) => addressOf(object)).find(Boolean);
  if (address !== undefined)
    return { say: 'address-published', address, healthy: nodes(true).length, unhealthy: nodes(false).length };
  return { say: 'backends-checked', passing: nodes(true), failing: nodes(false) };
}

/** What the cloud and its controllers have to tell. */
export const CLOUD: readonly Thread[] = [
  {
    takes: ({ what, object, before }) =>
      what === 'desired-state-stored' && object?.kind === 'Service' && isBalanced(object) && !isBalanced(before),
    fact: ([first], scene) => ({
      say: 'address-wanted',
      service: nameIn(first),
      hasCloud: scene.hasCloud,
      hasPool: scene.all('IPAddressPool').length > 0,
    }),
  },
  {
    takes: calls('cloudRequest', 'EnsureLoadBalancer'),
    fact: ([first], scene) => ({
      say: 'balancer-ordered',
      service: nameIn(first),
      isChange: addressOf(scene.find(first.key ?? '')) !== undefined,
    }),
  },
  {
    takes: calls('cloudResponse', 'EnsureLoadBalancer'),
    fact: ([first]) => ({ say: 'balancer-built', address: responseOf(first).address ?? '' }),
  },
  {
    takes: calls('cloudResponse', 'UpdateLoadBalancer'),
    fact: ([first]) => ({ say: 'balancer-updated', service: nameIn(first) }),
  },
  {
    takes: calls('cloudRequest', 'DeleteLoadBalancer'),
    fact: ([first]) => ({ say: 'balancer-cancelled', service: nameIn(first) }),
  },
  {
    takes: (one) =>
      one.actor === 'service-controller' && addressOf(one.before) !== undefined && addressOf(one.object) === undefined,
    fact: ([first]) => ({ say: 'balancer-deleted', service: nameIn(first), isGone: first.object === undefined }),
  },
  {
    takes: (one) =>
      isOfHealth(one) || (one.actor === 'service-controller' && addressOf(one.object) !== addressOf(one.before)),
    fact: checked,
  },
  {
    takes: (one) => one.what === 'cloud' && responseOf(one).error !== undefined && responseOf(one).status !== 404,
    fact: refused,
  },
  {
    takes: ({ what, actor }) => what === 'object-gone' && actor === 'cloud-node-lifecycle-controller',
    fact: (list) => ({ say: 'machines-gone', nodes: list.map(nameIn) }),
  },
  {
    takes: (one, scene) =>
      one.actor === 'pod-garbage-collector' && nodeOf(one) !== undefined && !scene.find(`Node//${nodeOf(one)}`),
    // It is told when they count as failed: from then on they are replaced.
    fact: ([first]) =>
      first.what === 'pod-done' && !isSystem(first.object?.metadata.namespace)
        ? { say: 'pods-collected', node: nodeOf(first) ?? '' }
        : undefined,
    gapMs: 0,
  },
  { takes: taints(SHUTDOWN), fact: (list) => ({ say: 'machines-off', nodes: list.map(nameIn) }) },
  { takes: taints(UNINITIALIZED), fact: (list) => ({ say: 'nodes-uninitialized', nodes: list.map(nameIn) }) },
  { takes: taints(UNINITIALIZED, false), fact: (list) => ({ say: 'nodes-initialized', nodes: list.map(nameIn) }) },
  { takes: taints(NO_NETWORK), fact: (list) => ({ say: 'routes-missing', nodes: list.map(nameIn) }) },
  { takes: calls('cloudResponse', 'CreateRoute'), fact: (list) => ({ say: 'routes-made', nodes: list.map(nameIn) }) },
  { takes: ({ what, actor }) => what === 'cloud' || actor === 'service-controller', fact: () => undefined },
];
