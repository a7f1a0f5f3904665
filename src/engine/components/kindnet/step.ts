import type { Node } from '../../../model/api/generated/types.ts';
import type { KindnetView } from '../../../model/views/node.ts';
import { receive, startInformers } from '../../api/client/index.ts';
import { type Body, type Effect, type Env, type Step, send, timer } from '../../kernel/types.ts';
import type { CniConfig } from '../../os/cri/cni.ts';
import type { ReplaceRoutes } from '../../os/network/messages.ts';
import { type NodeRoute, prefixOf, routeTo } from '../../os/network/routes.ts';
import type { KindnetState } from './state.ts';

/** The loop over the nodes rests for so long. Source: kubernetes-sigs/kind images/kindnetd/cmd/kindnetd/main.go */
const LOOP_MS = 10_000;
const ROUTES = 'routes';

/**
 * Once the node has a podCIDR, writes the CNI configuration; gives the kernel a route to the pods of each other node.
 * Source: kubernetes-sigs/kind images/kindnetd/cmd/kindnetd.
 */
export const step: Step<KindnetState, Body> = (state, message, env) => {
  const { body } = message;
  if (body.type === 'start') return startInformers(state.client, env);
  if (body.type === 'timer' && body.key === ROUTES) {
    const routes = state.fresh;
    state.fresh = [];
    return replaceRoutes(routes, env);
  }
  const received = receive(state.client, message, env);
  if (!received) return [];
  const effects: Effect[] = [...received.effects];
  const routes = [...state.fresh];
  const isSet = routes.length > 0;
  for (const { type, object } of received.deltas) {
    const node = state.hasOwnRanges ? withRange(object as unknown as Node) : (object as unknown as Node);
    const podCIDR = node.spec?.podCIDR ?? '';
    if (type === 'delete') continue;
    if (node.metadata.name !== state.nodeName) routes.push(...newRoute(state, routeTo(node)));
    else if (podCIDR !== '' && podCIDR !== state.podCIDR) {
      state.podCIDR = podCIDR;
      const config: CniConfig = { type: 'cniConfig', subnet: podCIDR };
      effects.push(send(`containerd@${env.host}`, config, { periodic: false }));
    }
  }
  if (state.ownNodeOnly) return effects;
  if (state.loopsSince === null && state.client.informers.nodes?.synced) {
    state.loopsSince = env.now;
    effects.push(...replaceRoutes(routes, env));
  } else if (routes.length > 0) {
    state.fresh = routes;
    const wait = LOOP_MS - ((env.now - (state.loopsSince as number)) % LOOP_MS);
    if (!isSet) effects.push(timer(ROUTES, wait, { periodic: false }));
  }
  return effects;
};

/** A range for a node that has no podCIDR, by the last number of its address. */
function withRange(node: Node): Node {
  const address = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (node.spec?.podCIDR || !address) return node;
  return { ...node, spec: { ...node.spec, podCIDR: `10.244.${address.split('.')[3]}.0/24` } };
}

function replaceRoutes(routes: readonly NodeRoute[], env: Env): Effect[] {
  const body: ReplaceRoutes = { type: 'replaceRoutes', routes };
  return routes.length > 0 ? [send(`machine@${env.host}`, body, { periodic: false })] : [];
}

/** A route that the kernel does not have. */
function newRoute({ routes }: KindnetState, route: NodeRoute | undefined): NodeRoute[] {
  if (route === undefined) return [];
  const prefix = prefixOf(route.destination);
  const known = routes.get(prefix);
  if (known?.via === route.via && known.host === route.host) return [];
  routes.set(prefix, route);
  return [route];
}

export function view({ podCIDR, routes, ownNodeOnly }: KindnetState): KindnetView {
  return ownNodeOnly ? { podCIDR } : { podCIDR, routes: routes.size };
}
