import type { Status } from '../../../model/api/generated/types.ts';
import type { ApiRequest, ApiResponse } from '../../api/client/messages.ts';
import { userOfToken } from '../../api/tokens.ts';
import { part } from '../../kernel/parts.ts';
import { cancel, type Effect, type Env, send, timer } from '../../kernel/types.ts';
import { type ShellState, startShell } from '../../os/shell/state.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import type { Answer } from '../../os/shell/world.ts';
import { imageFor } from './images.ts';
import { appendLog } from './logs.ts';
import { environmentOf } from './programs.ts';
import { ACCOUNT, type ApiCall, installerOf } from './software/installers.ts';
import type { Container, ContainerdState } from './state.ts';

/** After a refusal, or so long without an answer, it begins anew. */
const RETRY_MS = 5_000;
/** Tries that count as something happening. */
const TRIES_THAT_MATTER = 12;

/** Whether the container's program makes Secrets or certificates for others when it starts. */
export const hasInstaller = ({ program, config }: Container): boolean =>
  (program.isUnknown || program.component !== undefined) && installerOf(imageFor(config).name) !== undefined;

/** Makes the first call of an installer, as its pod's service account. */
export function startInstaller(state: ContainerdState, row: Container, env: Env): Effect[] {
  state.asked.delete(String(row.installer?.requestId));
  const shell = startShell([INSTALLER, ...row.program.argv], environmentOf(state, row));
  return goOn(state, { ...row, waits: row.waits + 1 }, shell, env);
}

/** The API server has answered a call of an installer. */
export function installerAnswered(
  state: ContainerdState,
  id: string,
  { status, body }: ApiResponse,
  env: Env,
): Effect[] {
  const row = state.containers.get(id);
  if (row?.state !== 'RUNNING' || !row.installer) return [];
  const { reason, message = `status ${status}` } = (body ?? {}) as Status;
  if (status < 300 || reason === 'AlreadyExists')
    return goOn(state, row, row.installer.shell, env, { for: 'call', reply: status < 300 ? body : null });
  appendLog(state, id, env.wallNow, [`${message}; trying again`]);
  return [];
}

const INSTALLER = '%installer';

/** The installer runs in a shell of its own, beside the container's program. */
function goOn(
  state: ContainerdState,
  { installer: _before, ...row }: Container,
  before: ShellState,
  env: Env,
  answer?: Answer,
): Effect[] {
  const { runShell, worldOf } = part('shell-tools');
  const { id, program, waits } = row;
  const { name } = imageFor(row.config);
  const world = worldOf({ state, container: row, pid: 1, hasOpenInput: false, isTyped: false, signals: [] }, env, []);
  const { state: shell, wait } = runShell(before, { ...world, find: () => installerOf(name) }, answer);
  if (wait.for !== 'call') {
    state.containers.set(id, row);
    return [
      cancel(`installer/${id}`),
      ...(program.kind === 'exit' ? [timer(`end/${id}`, program.afterMs, { periodic: false })] : []),
    ];
  }
  const requestId = state.nextId++;
  state.containers.set(id, { ...row, installer: { requestId, shell } });
  state.asked.set(String(requestId), { for: 'installer', id, from: `containerd@${env.host}`, requestId });
  const caller = { user: userOfToken(world.readFile(`${ACCOUNT}/token`) ?? ''), agent: baseName(name) };
  const request: ApiRequest = {
    type: 'apiRequest',
    requestId,
    ...(wait.call as ApiCall).call,
    ...caller,
    close: true,
    dial: true,
  };
  return [
    send(state.config.apiServer, request),
    timer(`installer/${id}`, RETRY_MS, { periodic: waits > TRIES_THAT_MATTER }),
  ];
}
