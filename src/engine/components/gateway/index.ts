import { GATEWAY_GROUP } from '../../../model/api/gateway.ts';
import type { GatewayControllerView } from '../../../model/views/addons.ts';
import {
  type Answer,
  type ClientState,
  call,
  type Delta,
  isSuccess,
  objectKey,
  receive,
  startInformers,
} from '../../api/client/index.ts';
import { failureOf } from '../../api/client/writes.ts';
import { deepEqual } from '../../api/share.ts';
import { toRFC3339 } from '../../api/time.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import {
  type Body,
  type ComponentDefinition,
  type Effect,
  type Env,
  log,
  type Step,
  send,
  timer,
} from '../../kernel/types.ts';
import { addOnClient, cached, SERVICES_AND_SLICES, serviceOfSlice } from '../../os/network/add-on.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';
import type { ProxyConfig } from '../../os/network/proxy-config.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { Context } from './context.ts';
import { implementationOf } from './implementations.ts';
import { creatingClass, proxiesOf, reconcile } from './reconcile.ts';

/** A Gateway controller: Orrery's own, Envoy Gateway or NGINX Gateway Fabric. */
interface GatewayControllerState {
  readonly client: ClientState;
  readonly config: AddOnConfig;
  /** The Services, Secrets and Deployments that the last round has looked at. */
  readonly used: Table<true>;
  /** What each pod of a proxy was last sent, by its name and address. */
  readonly sent: Table<ProxyConfig>;
  /** Whether the next round is due in a moment. */
  isDue: boolean;
  hasCreatedClass: boolean;
}

const newUsed = defineTable<true>('gateway-controller/used');
const newSent = defineTable<ProxyConfig>('gateway-controller/sent');

/** Changes that come within this time make one round. */
const BATCH_MS = 50;
const RETRY_MS = 5_000;
const ROUND = 'round';
const RETRY = 'retry';

function create(config: AddOnConfig): GatewayControllerState {
  const { parameters, sharedService, software, ownClass } = implementationOf(config);
  const paths = [
    ...['gatewayclasses', 'gateways', 'httproutes'].map((resource) => `/apis/${GATEWAY_GROUP}/v1/${resource}`),
    `/apis/${GATEWAY_GROUP}/v1beta1/referencegrants`,
    ...SERVICES_AND_SLICES,
    '/api/v1/secrets',
    '/api/v1/namespaces',
    ...(sharedService ? [] : ['/apis/apps/v1/deployments']),
    ...(software === 'envoy' && !ownClass ? ['/api/v1/nodes'] : []),
    ...(parameters ? [parameters.path] : []),
  ];
  const client = addOnClient(config, 'gateway-controller', paths);
  return { client, config, used: newUsed(), sent: newSent(), isDue: false, hasCreatedClass: false };
}

const step: Step<GatewayControllerState, Body> = (state, message, env) => {
  const { body } = message;
  if (body.type === 'start') return startInformers(state.client, env);
  if (body.type === 'timer' && (body.key === ROUND || body.key === RETRY)) return round(state, env);
  const wasSynced = hasSynced(state);
  const received = receive(state.client, message, env);
  if (received === undefined) return [];
  const { answers, deltas } = received;
  const effects = [...received.effects, ...answers.flatMap(answered)];
  const hasNews = !wasSynced || answers.some(isSuccess) || deltas.some((delta) => matters(state, delta));
  if (!hasSynced(state) || state.isDue || !hasNews) return effects;
  state.isDue = true;
  return [...effects, timer(ROUND, BATCH_MS)];
};

/** It can work without the resources of its own implementation. */
const hasSynced = ({ client }: GatewayControllerState): boolean =>
  Object.entries(client.informers).every(([name, { synced }]) => synced || name.endsWith('proxies'));

function matters({ used }: GatewayControllerState, { informer, type, object }: Delta): boolean {
  if (informer === 'endpointslices') return used.has(`Service/${serviceOfSlice(object)}`);
  if (informer === 'nodes') return type !== 'update';
  if (informer === 'deployments' && type === 'update') return false;
  return !['services', 'secrets', 'deployments'].includes(informer) || used.has(`${object.kind}/${objectKey(object)}`);
}

function answered(answer: Answer): Effect[] {
  if (isSuccess(answer)) return [];
  const retry = timer(RETRY, RETRY_MS, { periodic: true });
  const isStale = answer.status === 404 || (answer.body as { reason?: string } | undefined)?.reason === 'Conflict';
  return isStale
    ? [retry]
    : [retry, log(`{iso}\tERROR\tReconciler error\t${JSON.stringify({ error: failureOf(answer) })}`)];
}

function round(state: GatewayControllerState, env: Env): Effect[] {
  const { client, config, used } = state;
  state.isDue = false;
  // The answers will bring the next round, which then knows what has been written.
  if (client.pending.size > 0) return [];
  const implementation = implementationOf(config);
  const context: Context = { client, implementation, time: toRFC3339(env.wallNow), used: new Set() };
  const { calls, configs } = reconcile(
    context,
    (env.machineAt?.(env.host)?.config as MachineConfig | undefined)?.isInCloud === true,
  );
  const { ownClass, controllerName } = implementation;
  if (ownClass && !state.hasCreatedClass) {
    state.hasCreatedClass = cached(client, 'gatewayclasses', ownClass) !== undefined;
    if (!state.hasCreatedClass) calls.push(creatingClass(ownClass, controllerName));
  }
  used.clear();
  for (const key of context.used) used.set(key, true);
  const writes = calls.flatMap((one) => call(client, env, one, undefined));
  return [...configure(state, context, configs), ...writes];
}

/** Sends each pod of a proxy its configuration, unless it has that already. */
function configure(
  { sent }: GatewayControllerState,
  context: Context,
  configs: ReadonlyMap<string, ProxyConfig>,
): Effect[] {
  const effects: Effect[] = [];
  const gone = new Set(sent.keys());
  for (const [service, config] of configs)
    for (const { addresses, nodeName, targetRef } of proxiesOf(context, service)) {
      const pod = `${targetRef?.namespace}/${targetRef?.name}`;
      const key = `${pod} ${addresses[0]}`;
      gone.delete(key);
      if (nodeName === undefined || deepEqual(sent.get(key), config)) continue;
      sent.set(key, config);
      const rules = config.servers.reduce((sum, server) => sum + server.rules.length, 0);
      effects.push(
        send(`containerd@${nodeName}`, { type: 'configureProxy', pod, config }),
        log(
          `{iso}\tINFO\tSent the configuration to a proxy\t${JSON.stringify({ pod, listeners: config.servers.length, rules })}`,
        ),
      );
    }
  for (const key of gone) sent.delete(key);
  return effects;
}

const view = (state: GatewayControllerState): GatewayControllerView => ({
  synced: hasSynced(state),
  proxies: state.sent.size,
});

export const definition: ComponentDefinition<GatewayControllerState, Body, AddOnConfig> = {
  component: 'gateway-controller',
  create,
  step,
  peers: (state) => [state.client.server],
  view,
};
