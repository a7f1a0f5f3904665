import type { Ingress } from '../../../model/api/generated/types.ts';
import type { IngressNginxView } from '../../../model/views/addons.ts';
import { call, type Delta, hasSynced, receive, recordEvent, startInformers } from '../../api/client/index.ts';
import { type Body, type Effect, type Env, type Step, type TimerBody, timer } from '../../kernel/types.ts';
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
  if (body.type === 'timer' && (body as TimerBody).key === PUBLISH) {
    state.isPublishing = false;
    return publish(state, env);
  }
  const received = receive(state.client, message, env);
  if (received === undefined) return [];
  if (!hasSynced(state.client)) return received.effects;
  const news = received.deltas.filter(({ informer, type }) => informer === 'ingresses' && type !== 'delete');
  const all = [...(state.client.informers.ingresses?.objects.values() ?? [])];
  const changed = state.isInTouch ? news.filter(isNews).map(({ object }) => object) : all;
  state.isInTouch = true;
  return [...received.effects, ...changed.flatMap((object) => take(state, object as unknown as Ingress, env))];
};

const isNews = ({ object, old }: Delta): boolean => object.metadata.generation !== old?.metadata.generation;

function take(state: IngressNginxState, ingress: Ingress, env: Env): Effect[] {
  if (!isOurs(state, ingress)) return [];
  const { namespace, name, uid } = ingress.metadata;
  const about = { apiVersion: ingress.apiVersion, kind: 'Ingress', namespace, name, uid };
  const told = recordEvent(state.recorder, state.client, env, about, 'Normal', 'Sync', 'Scheduled for sync');
  if (state.isPublishing || !isUnpublished(state, ingress)) return told;
  state.isPublishing = true;
  return [...told, timer(PUBLISH, PUBLISH_MS - (env.now % PUBLISH_MS), { periodic: true })];
}

const isUnpublished = ({ config }: IngressNginxState, { status }: Ingress): boolean =>
  config.publishedAddress !== '' && !status?.loadBalancer?.ingress?.length;

function publish(state: IngressNginxState, env: Env): Effect[] {
  const { client, config } = state;
  const ingresses = [...(client.informers.ingresses?.objects.values() ?? [])] as unknown as Ingress[];
  const place = /^[\d.]+$/.test(config.publishedAddress) ? 'ip' : 'hostname';
  return ingresses.flatMap((ingress) => {
    if (!isOurs(state, ingress) || !isUnpublished(state, ingress)) return [];
    const { namespace, name } = ingress.metadata;
    const path = `/apis/networking.k8s.io/v1/namespaces/${namespace}/ingresses/${name}/status`;
    const body = { status: { loadBalancer: { ingress: [{ [place]: config.publishedAddress }] } } };
    return call(client, env, { method: 'PATCH', path, contentType: 'application/merge-patch+json', body }, undefined);
  });
}

export function view({ client }: IngressNginxState): IngressNginxView {
  return { synced: hasSynced(client), ingresses: client.informers.ingresses?.objects.size ?? 0 };
}
