import { hasSynced, receive, startInformers } from '../../api/client/index.ts';
import type { ApiResponse } from '../../api/client/messages.ts';
import { type Body, componentOf, type Effect, hostOf, type Step, send, timer } from '../../kernel/types.ts';
import { answer } from './answers.ts';
import type { MetricsServerState } from './state.ts';

/**
 * metrics-server: asks every kubelet what is used, keeps the last answers in memory, and serves them as `metrics.k8s.io`.
 * Source: kubernetes-sigs/metrics-server pkg/server/server.go
 */
export const step: Step<MetricsServerState, Body> = (state, message, env) => {
  const { body, from } = message;
  if (body.type === 'start') return startInformers(state.client, env);
  if (body.type === 'apiRequest') {
    const request = body;
    const response: ApiResponse = {
      type: 'apiResponse',
      reply: true,
      requestId: request.requestId,
      ...answer(state, request, env.wallNow),
    };
    return [send(from, response)];
  }
  if (body.type === 'listUsageResponse') {
    const { usage } = body;
    if (usage && state.config.trustsKubelets) state.nodes.set(hostOf(from), { ...usage, round: state.round });
    return [];
  }
  // A kubelet that cannot be reached is asked again in the next round.
  if ('peer' in body && componentOf(body.peer) === 'kubelet') return [];
  const received = receive(state.client, message, env);
  if (received === undefined) return body.type === 'timer' ? scrape(state) : [];
  return state.round === 0 && hasSynced(state.client) ? [...received.effects, ...scrape(state)] : received.effects;
};

function scrape(state: MetricsServerState): Effect[] {
  for (const [name, { round }] of [...state.nodes.entries()]) if (round < state.round) state.nodes.delete(name);
  const question = { type: 'listUsage', requestId: ++state.round } as const;
  const nodes = [...(state.client.informers.nodes?.objects.keys() ?? [])];
  return [
    timer('scrape', state.config.resolutionMs, { periodic: true }),
    ...nodes.map((name) => send(`kubelet@${name}`, question, { periodic: true })),
  ];
}
