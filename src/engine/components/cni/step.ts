import type { CniView } from '../../../model/views/node.ts';
import { type Effect, type Step, send } from '../../kernel/types.ts';
import type { CniResult } from '../../os/cri/cni.ts';
import { reserveAddress } from './addresses.ts';
import type { CniMessage, CniState } from './state.ts';

/** The plugin's veth pair, routes and address. */
const ADD_MS = 40;
const DEL_MS = 20;

/** The CNI plugin that kind configures: ptp with host-local addresses. Source: kubernetes-sigs/kind images/kindnetd */
export const step: Step<CniState, CniMessage> = (state, message, env) => {
  const { body } = message;
  switch (body.type) {
    case 'cniAdd':
      return [send(message.from, reserveAddress(state, body, env), { delayMs: ADD_MS })];
    case 'cniDel': {
      state.addresses.delete(body.containerId);
      const done: CniResult = { type: 'cniResult', reply: true, requestId: body.requestId };
      return [send(message.from, done, { delayMs: DEL_MS })];
    }
    default:
      return NOTHING;
  }
};

const NOTHING: Effect[] = [];

export function view(state: CniState): CniView {
  return { addresses: state.addresses.size, lastReserved: state.lastReserved };
}
