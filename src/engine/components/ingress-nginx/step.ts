import type { Ingress } from '../../../model/api/generated/types.ts';
import type { IngressNginxView } from '../../../model/views/addons.ts';
import { call, type Delta, hasSynced, receive, recordEvent, startInformers } from '../../api/client/index.ts';
import { replacing } from '../../api/client/writes.ts';
import { deepEqual } from '../../api/share.ts';
import { type Body, type Effect, type Env, type Step, timer } from '../../kernel/types.ts';
import { publishedAddresses } from './addresses.ts';
import { isOurs } from './routes.ts';
import type { IngressNginxState } from './state.ts';

/** So often it writes down at which address its Ingresses are reached. */
const PUBLISH_MS = 60_000;
const PUBLISH = 'publish';

/**
 * Watches Ingresses and what they lead to, and writes their address. Requests go by `routes.ts`.
 * Source: ingress-nginx internal/ingress/controller, internal/ingress/status/status.go
 */
export const step: Step<IngressNginxState, Body> = (state, message, env) => {
  const { body } = message;
  if (body.type === 'start') return startInformers(state.client, env);
  if (body.type === 'timer' && body.key === PUBLISH) {
    state.isPublishing = false;
    return publish(state, env);
  }
  const received = receive(state.client, message, env);
  if (received === undefined) return [];
  if (!hasSynced(state.client)) return received.effects;
  const news = received.deltas.filter(({ informer, type }) => informer === 'ingresses' && type !== 'delete');
  const isFirst = !state.isInTouch;
  const changed = isFirst ? ingressesOf(state) : news.filter(isNews).map(({ object }) => object as Ingress);
  state.isInTouch = true;
  const mayBeStale = isFirst || received.deltas.some((delta) => concernsAddresses(state, delta));
  return [
    ...received.effects,
    ...changed.flatMap((ingress) => take(state, ingress, env)),
    ...(mayBeStale && !state.isPublishing && statusUpdates(state).length > 0 ? nextRound(state, env) : []),
  ];
};

const isNews = ({ object, old }: Delta): boolean => object.metadata.generation !== old?.metadata.generation;

const ingressesOf = ({ client }: IngressNginxState): Ingress[] =>
  [...(client.informers.ingresses?.objects.values() ?? [])] as Ingress[];

const concernsAddresses = ({ config }: IngressNginxState, { informer, object: { metadata } }: Delta): boolean =>
  informer === 'services'
    ? `${metadata.namespace}/${metadata.name}` === config.publishedService
    : informer !== 'endpointslices';

function take(state: IngressNginxState, ingress: Ingress, env: Env): Effect[] {
  if (!isOurs(state, ingress)) return [];
  const { namespace, name, uid } = ingress.metadata;
  const about = { apiVersion: ingress.apiVersion, kind: 'Ingress', namespace, name, uid };
  return recordEvent(state.recorder, state.client, env, about, 'Normal', 'Sync', 'Scheduled for sync');
}

function nextRound(state: IngressNginxState, env: Env): Effect[] {
  state.isPublishing = true;
  return [timer(PUBLISH, PUBLISH_MS - (env.now % PUBLISH_MS), { periodic: true })];
}

/** The Ingresses whose status has other addresses than it should, each with the right ones. */
function statusUpdates(state: IngressNginxState): Ingress[] {
  if (state.config.leavesStatus) return [];
  const addresses = publishedAddresses(state);
  return ingressesOf(state)
    .filter((one) => isOurs(state, one) && !deepEqual(one.status?.loadBalancer?.ingress ?? [], addresses))
    .map((one) => ({ ...one, status: { loadBalancer: addresses.length > 0 ? { ingress: addresses } : {} } }));
}

/** The controller's own roles allow `update` on the status, and not `patch`. The next round repeats what failed. */
function publish(state: IngressNginxState, env: Env): Effect[] {
  const calls = statusUpdates(state).flatMap((one) => call(state.client, env, replacing(one, '/status'), undefined));
  return calls.length > 0 ? [...calls, ...nextRound(state, env)] : [];
}

export function view({ client }: IngressNginxState): IngressNginxView {
  return { synced: hasSynced(client), ingresses: client.informers.ingresses?.objects.size ?? 0 };
}
