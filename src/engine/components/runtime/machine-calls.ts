/** A script in a container has one of the machine's tools run, and goes on with the result. */
import { type Effect, type Env, send } from '../../kernel/types.ts';
import type { MachineQueries, MachineRequest, MachineResponse } from '../../os/node/machine-requests.ts';
import type { SystemCall } from '../../os/shell/state.ts';
import type { NetworkStep } from './network.ts';

export type ToolCall = { readonly ask: 'tool' } & MachineQueries['tool']['asked'];

/** The container's own script, or a command beside it. */
interface Caller {
  readonly for: 'script' | 'exec';
  readonly key: string;
}

export function callMachine(call: SystemCall, containerId: string, caller: Caller, env: Env): Effect {
  const { ask: kind, ...asked } = call as ToolCall;
  const request: MachineRequest = {
    type: 'machineRequest',
    requestId: env.messageId,
    caller: `${caller.for}/${caller.key}`,
    query: { kind, ...asked, containerId },
  };
  return send(`machine@${env.host}`, request);
}

export function machineAnswered({ caller = '', result }: MachineResponse): NetworkStep {
  const [kind, key = ''] = caller.split('/');
  const asker: Caller = { for: kind === 'exec' ? 'exec' : 'script', key };
  return { effects: [], answered: { asker, answer: { for: 'call', reply: result } } };
}
