import type { Status } from '../../../model/api/generated/types.ts';
import type { ApiRequest, ApiResponse } from '../../api/client/messages.ts';
import { cancel, type Effect, type Env, send, timer } from '../../kernel/types.ts';
import { baseName } from '../../programs/shell/tools/io.ts';
import { imageFor } from './images.ts';
import { appendLog } from './logs.ts';
import { launchOf } from './programs.ts';
import { installerOf } from './software/installers.ts';
import type { Container, ContainerdState } from './state.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
/** After a refusal, or so long without an answer, it begins anew. */
const RETRY_MS = 5_000;
/** Tries that count as something happening. */
const TRIES_THAT_MATTER = 12;

/** Whether the container's program makes Secrets or certificates for others when it starts. */
export const hasChore = ({ program, config }: Container): boolean =>
  program.isUnknown && installerOf(imageFor(config).name) !== undefined;

/** Makes the first call of a program's chore, as its pod's service account. */
export function beginChore(state: ContainerdState, row: Container, env: Env): Effect[] {
  state.asked.delete(String(row.chore?.requestId));
  return goOn(state, { ...row, waits: row.waits + 1 }, [], env);
}

/** The API server has answered a call of a chore. */
export function choreAnswered(state: ContainerdState, id: string, { status, body }: ApiResponse, env: Env): Effect[] {
  const row = state.containers.get(id);
  if (row?.state !== 'RUNNING' || !row.chore) return [];
  const { reason, message = `status ${status}` } = (body ?? {}) as Status;
  if (status < 300 || reason === 'AlreadyExists')
    return goOn(state, row, [...row.chore.answers, status < 300 ? body : null], env);
  appendLog(state, id, env.wallNow, [`${message}; trying again`]);
  return [];
}

/** A generator is no data: it is run anew with the answers so far. */
function goOn(
  state: ContainerdState,
  { chore: _before, ...row }: Container,
  answers: readonly unknown[],
  env: Env,
): Effect[] {
  const launch = launchOf(state, row);
  const { id, program, waits } = row;
  const chore = installerOf(launch.image.name)?.(
    launch,
    launch.read(`${ACCOUNT}/namespace`) ?? 'default',
    id.slice(0, 16),
  );
  const call = [undefined, ...answers].map((answer) => chore?.next(answer).value).at(-1);
  if (!call) {
    state.containers.set(id, row);
    return [
      cancel(`chore/${id}`),
      ...(program.kind === 'exit' ? [timer(`end/${id}`, program.afterMs, { periodic: false })] : []),
    ];
  }
  const requestId = state.nextId++;
  state.containers.set(id, { ...row, chore: { requestId, answers } });
  state.asked.set(String(requestId), { for: 'chore', id, from: `containerd@${env.host}`, requestId });
  const caller = { user: launch.read(`${ACCOUNT}/token`) ?? '', agent: baseName(launch.image.name) };
  const request: ApiRequest = { type: 'apiRequest', requestId, ...call, ...caller, close: true, dial: true };
  return [
    send(state.config.apiServer, request),
    timer(`chore/${id}`, RETRY_MS, { periodic: waits > TRIES_THAT_MATTER }),
  ];
}
