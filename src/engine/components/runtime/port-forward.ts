import { type Address, type Effect, type Env, send } from '../../kernel/types.ts';
import type { PortForward } from '../../os/cri/messages.ts';
import { answerKubelet } from './kubelet-requests.ts';
import { listenerOf } from './processes.ts';
import type { ContainerdState } from './state.ts';

/** Asks a pod from inside: no rule and no policy is in the way. Source: containerd internal/cri/server/sandbox_portforward_linux.go */
export function portForward(
  state: ContainerdState,
  { requestId, podSandboxId, http }: PortForward,
  from: Address,
  env: Env,
): Effect[] {
  const { port } = http;
  const row = listenerOf(state.containers.by('sandbox', podSandboxId), port, env.now, !http.client, http.transport);
  const request = { headers: { 'user-agent': 'curl/8.14.1' }, client: '127.0.0.1', ...http };
  if (row) return answerKubelet(state, row, { for: 'portForward', key: row.id, request, from, requestId }, env);
  const error = `dial tcp4 127.0.0.1:${port}: connect: connection refused`;
  return [send(from, { type: 'portForwardResponse', reply: true, requestId, error })];
}
