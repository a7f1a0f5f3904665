import { sendData } from '../../api/client/kubelet-api.ts';
import { type Address, type Effect, type Env, send } from '../../kernel/types.ts';
import type { ExecSync, ExecSyncResponse } from '../../os/cri/messages.ts';
import type { MachineRequest, MachineResponse, ToolResult } from '../../os/node/machine-requests.ts';
import type { ContainerdState } from './state.ts';

/** etcdctl and etcdutl in etcd's own container are the tools that the node has; undefined for any other command. */
export function execEtcdctl(
  state: ContainerdState,
  { requestId, containerId, command, session }: ExecSync,
  caller: Address,
  env: Env,
): Effect[] | undefined {
  if (
    !session ||
    !/^etcd(ctl|utl)?$/.test(command[0] ?? '') ||
    state.containers.get(containerId)?.program.component !== 'etcd'
  )
    return undefined;
  const request: MachineRequest = {
    type: 'machineRequest',
    requestId,
    caller,
    query: { kind: 'tool', argv: command, cwd: '/', containerId },
  };
  return [send(`machine@${env.host}`, request)];
}

/** What it has printed goes to the kubelet, as of any command. */
export function etcdctlDone({ requestId, caller = '', result }: MachineResponse): Effect[] {
  const { out, err, code } = result as ToolResult;
  const answer: ExecSyncResponse = {
    type: 'execSyncResponse',
    reply: true,
    requestId,
    exitCode: code,
    stdout: '',
    stderr: '',
  };
  return [sendData(caller, requestId, out + err), send(caller, answer)];
}
