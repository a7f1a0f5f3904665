import type { Ingress } from '../../../model/api/generated/types.ts';
import type { IngressNginxView } from '../../../model/views/addons.ts';
import {
  call,
  type Delta,
  involvedOf,
  newInformer,
  objectKey,
  receive,
  recordEvent,
  startInformers,
} from '../../api/client/index.ts';
import { replacing } from '../../api/client/writes.ts';
import { deepEqual } from '../../api/share.ts';
import { type Body, type Effect, type Env, log, type Step, send, timer } from '../../kernel/types.ts';
import { flagOf, serviceOfSlice, watching } from '../../os/network/add-on.ts';
import type { ProxyConfig } from '../../os/network/proxy-config.ts';
import { publishedAddresses } from './addresses.ts';
import { dropForbiddenConfigMap, watchConfigMap } from './config-map.ts';
import { ingressesOf, translate, whyIgnored } from './routes.ts';
import { type IngressNginxState, leavesStatus } from './state.ts';

/** How often the controller publishes the address of its Ingresses. */
const PUBLISH_MS = 60_000;
const PUBLISH = 'publish';

/**
 * Watches Ingresses and what they lead to, configures NGINX, and writes their address.
 * Source: ingress-nginx internal/ingress/controller, internal/ingress/status/status.go
 */
export const step: Step<IngressNginxState, Body> = (state, message, env) => {
  const { body } = message;
  if (body.type === 'start') {
    watchConfigMap(state);
    return startInformers(state.client, env);
  }
  if (body.type === 'timer' && body.key === PUBLISH) {
    state.isPublishing = false;
    return publish(state, env);
  }
  const knewSecrets = state.client.informers.secrets?.synced;
  const notes = dropForbiddenConfigMap(state, body);
  const received = receive(state.client, message, env);
  const effects = [...notes, ...(received?.effects ?? [])];
  if (!hasSynced(state)) return effects;
  const deltas = received?.deltas ?? [];
  const isFirst = !state.isInTouch;
  const changed = isFirst
    ? ([...(state.client.informers.ingresses?.objects.values() ?? [])] as Ingress[])
    : deltas.filter(isNews).map(({ object }) => object as Ingress);
  state.isInTouch = true;
  const mayBeStale = isFirst || deltas.some((delta) => concernsAddresses(state, delta));
  const needsSync =
    isFirst ||
    knewSecrets !== state.client.informers.secrets?.synced ||
    deltas.some((delta) => concernsRoutes(state, delta));
  return [
    ...effects,
    ...changed.flatMap((ingress) => take(state, ingress, env)),
    ...(needsSync ? sync(state, env) : []),
    ...(mayBeStale && !state.isPublishing && statusUpdates(state).length > 0 ? nextRound(state, env) : []),
  ];
};

const hasSynced = ({ client }: IngressNginxState): boolean =>
  Object.entries(client.informers).every(([name, { synced }]) => synced || name === 'secrets');

const isNews = ({ informer, type, object, old }: Delta): boolean =>
  informer === 'ingresses' && type !== 'delete' && object.metadata.generation !== old?.metadata.generation;

const concernsAddresses = ({ config }: IngressNginxState, { informer, object }: Delta): boolean =>
  informer === 'services' ? objectKey(object) === flagOf(config, 'publish-service') : !informer.startsWith('endpoints');

function concernsRoutes({ loaded }: IngressNginxState, { informer, object }: Delta): boolean {
  if (informer !== 'services' && !informer.startsWith('endpoints')) return informer !== 'pods';
  const key = informer === 'endpointslices' ? serviceOfSlice(object) : objectKey(object);
  const rules = loaded?.config.servers.flatMap((server) => server.rules) ?? [];
  return rules.some(({ backends }) => backends.some(({ service }) => service === key));
}

function take(state: IngressNginxState, ingress: Ingress, env: Env): Effect[] {
  const key = objectKey(ingress);
  const why = whyIgnored(state, ingress);
  if (why !== undefined)
    return [
      log(
        `{klog} store.go:436] "Ignoring ingress because of error while validating ingress class" ingress="${key}" error=${JSON.stringify(why)}`,
      ),
    ];
  const { resourceVersion: _, ...about } = involvedOf(ingress);
  return [
    log(
      `{klog} store.go:440] "Found valid IngressClass" ingress="${key}" ingressclass="${ingress.spec?.ingressClassName ?? '_'}"`,
    ),
    ...recordEvent(state.recorder, state.client, env, about, 'Normal', 'Sync', 'Scheduled for sync'),
  ];
}

/** Endpoints and certificates change without a reload. */
const staticPartOf = (config: ProxyConfig | undefined): string =>
  JSON.stringify(config, (name, value) => (name === 'addresses' || name === 'certificates' ? undefined : value));

function sync(state: IngressNginxState, env: Env): Effect[] {
  const { client, loaded } = state;
  const effects: Effect[] = [];
  // A real one watches all Secrets from the start.
  if (client.informers.secrets === undefined && ingressesOf(state).some(({ spec }) => spec?.tls?.length)) {
    client.informers.secrets = newInformer(watching('/api/v1/secrets'));
    effects.push(...startInformers(client, env));
  }
  const { config, warnings } = translate(state);
  effects.push(...warnings.filter((line) => !loaded?.warnings.includes(line)).map(log));
  if (staticPartOf(config) !== staticPartOf(loaded?.config))
    effects.push(
      log('{klog} controller.go:214] "Configuration changes detected, backend reload required"'),
      log('{klog} controller.go:228] "Backend successfully reloaded"'),
    );
  if (!deepEqual(config, loaded?.config))
    effects.push(
      send(`containerd@${env.host}`, {
        type: 'configureProxy',
        pod: `${state.config.namespace}/${state.config.pod}`,
        config,
      }),
    );
  state.loaded = { config, warnings };
  return effects;
}

function nextRound(state: IngressNginxState, env: Env): Effect[] {
  state.isPublishing = true;
  return [timer(PUBLISH, PUBLISH_MS - (env.now % PUBLISH_MS), { periodic: true })];
}

/** The Ingresses whose status has other addresses than it should, each with the right ones. */
function statusUpdates(state: IngressNginxState): Ingress[] {
  if (leavesStatus(state.config)) return [];
  const addresses = publishedAddresses(state);
  return ingressesOf(state)
    .filter((one) => !deepEqual(one.status?.loadBalancer?.ingress ?? [], addresses))
    .map((one) => ({ ...one, status: { loadBalancer: addresses.length > 0 ? { ingress: addresses } : {} } }));
}

/** The controller's own roles allow `update` on the status, and not `patch`. The next round repeats what failed. */
function publish(state: IngressNginxState, env: Env): Effect[] {
  const calls = statusUpdates(state).flatMap((one) => [
    log(
      `{klog} status.go:311] "updating Ingress status" namespace="${one.metadata.namespace}" ingress="${one.metadata.name}" newValue=${JSON.stringify(one.status?.loadBalancer?.ingress ?? [])}`,
    ),
    ...call(state.client, env, replacing(one, '/status'), undefined),
  ]);
  return calls.length > 0 ? [...calls, ...nextRound(state, env)] : [];
}

export const view = (state: IngressNginxState): IngressNginxView => ({
  synced: hasSynced(state),
  ingresses: state.client.informers.ingresses?.objects.size ?? 0,
});
