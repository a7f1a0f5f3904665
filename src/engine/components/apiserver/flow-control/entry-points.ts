/**
 * Under light load no request waits for a seat or for the CPU, so the server only keeps a rough account of its work. When
 * that says that requests may have to wait, the rest of this folder takes over, which is loaded on first use.
 */

import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { ApiRequest, ApiResponse } from '../../../api/client/messages.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { part } from '../../../kernel/parts.ts';
import type { Effect, Env, Message } from '../../../kernel/types.ts';
import type { ApiServerState } from '../state.ts';
import type { Level } from './classify.ts';
import { costOf, REQUEST_CPU_MS, UNNOTICED_MS } from './cost.ts';

export type Handler = (state: ApiServerState, message: Message, env: Env) => Effect[];

declare module '../../../kernel/parts.ts' {
  interface Parts {
    'flow-control': {
      step(state: ApiServerState, message: Message, env: Env, handle: Handler): Effect[];
      /** Takes over with a response that was costly. */
      takeOver(state: ApiServerState, env: Env, request: ApiRequest, effects: Effect[]): Effect[];
      levelsOf(state: ApiServerState): readonly Level[];
    };
  }
}

/** No priority level that requests usually get has fewer seats. */
const FEWEST_SEATS = 40;
/** Requests are queued once a core has this much work left. */
const BACKLOG_MS = 50;

/** Handles a message, under flow control if that is needed. */
export function withFlowControl(state: ApiServerState, message: Message, env: Env, handle: Handler): Effect[] {
  const { body } = message;
  if (state.flow !== undefined || (body.type === 'apiRequest' && isCrowded(state, body, env.now)))
    return part('flow-control').step(state, message, env, handle);
  const request = requestBehind(state, body);
  const effects = handle(state, message, env);
  if (request === undefined || !isCharged(request)) return effects;
  const response = responseAmong(effects, request);
  const extraMs = response ? costOf(request, response).cpuMs - REQUEST_CPU_MS : 0;
  if (extraMs > UNNOTICED_MS) return part('flow-control').takeOver(state, env, request, effects);
  if (extraMs > 0) charge(state, extraMs, env.now);
  return effects;
}

/** The request that a message brings, or for which it brings an answer of etcd. */
function requestBehind(state: ApiServerState, body: Message['body']): ApiRequest | undefined {
  if (body.type === 'apiRequest') return body;
  const waiting = body.type === 'rangeResponse' ? state.waiting.get(body.requestId) : undefined;
  return waiting && 'request' in waiting ? waiting.request : undefined;
}

/** Commands and the programs in pods pay for their requests. The cluster's own components take seats, but no CPU. */
export const isCharged = ({ close, agent }: ApiRequest): boolean => close === true && agent !== 'kubeadm';

type Responding = Effect & { readonly effect: 'send'; readonly body: ApiResponse };

export const isResponse = (effect: Effect): effect is Responding =>
  effect.effect === 'send' && effect.body.type === 'apiResponse';

const responseAmong = (effects: readonly Effect[], { requestId }: ApiRequest): ApiResponse | undefined =>
  effects.filter(isResponse).find(({ body }) => body.requestId === requestId)?.body;

function charge(state: ApiServerState, ms: number, now: number): number {
  state.recentLoad = Math.max(state.recentLoad ?? 0, now) + ms;
  return state.recentLoad - now;
}

/** Whether somebody has changed flow control. */
export function isConfigured(state: ApiServerState): boolean {
  state.hasOwnFlows ??= [kinds.flowschemas, kinds.prioritylevelconfigurations].some(
    ({ storage }) => !state.objects.by('collection', storage).every(isDefault),
  );
  return state.hasOwnFlows || state.config.inflight !== undefined;
}

const isDefault = ({ metadata }: KubernetesObject): boolean =>
  metadata.generation === 1 && metadata.annotations?.['apf.kubernetes.io/autoupdate-spec'] === 'true';

function isCrowded(state: ApiServerState, request: ApiRequest, now: number): boolean {
  if (isConfigured(state) || (isCharged(request) && charge(state, REQUEST_CPU_MS, now) > BACKLOG_MS)) return true;
  if (state.waiting.size - state.caches.size < FEWEST_SEATS) return false;
  // The components of a large cluster keep many requests waiting for etcd, and that alone is not an overload.
  return (isCharged(request) || hasWebhooks(state)) && countSlow(state) >= FEWEST_SEATS;
}

const hasWebhooks = ({ objects }: ApiServerState): boolean =>
  [kinds.mutatingwebhookconfigurations, kinds.validatingwebhookconfigurations].some(
    ({ storage }) => objects.keysBy('collection', storage).size > 0,
  );

/** The requests in flight that are charged or wait for a webhook. */
export function countSlow({ waiting }: ApiServerState): number {
  let count = 0;
  for (const one of waiting.values())
    if ('request' in one && (one.wait === 'webhook' || isCharged(one.request))) count++;
  return count;
}
