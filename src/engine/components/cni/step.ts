import type { CniView } from '../../../model/views/node.ts';
import { choose, isReserved } from '../../kernel/choices.ts';
import { type Effect, type Env, type Step, send } from '../../kernel/types.ts';
import type { CniAdd, CniResult } from '../cri/cni.ts';
import type { CniMessage, CniState } from './state.ts';

/** veth pair, routes and address: what the plugin's binaries take, in ms. */
const ADD_MS = 40;
const DEL_MS = 20;

/**
 * The CNI plugin that kind configures: ptp with host-local addresses, handed out in ascending order after the last one.
 * Source: containernetworking/plugins plugins/ipam/host-local/backend/allocator, kubernetes-sigs/kind images/kindnetd.
 */
export const step: Step<CniState, CniMessage> = (state, message, env) => {
  const { body } = message;
  switch (body.type) {
    case 'cniAdd':
      return [send(message.from, add(state, body, env), { delayMs: ADD_MS })];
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

function add(state: CniState, { requestId, containerId, namespace, pod, subnet }: CniAdd, env: Env): CniResult {
  const { base, size } = rangeOf(subnet);
  const key = `podIP ${namespace}/${pod}`;
  const isFree = (ip: string): boolean => state.addresses.keysBy('ip', ip).size === 0;
  const isUsable = (ip: string): boolean => {
    const n = numberOf(ip) - base;
    return n >= 2 && n < size - 1 && ip === numbered(base, n) && isFree(ip);
  };
  // The last number is the broadcast address.
  for (let tried = 0, n = state.lastReserved; tried < size; tried++) {
    n = n + 1 >= size - 1 ? 2 : n + 1;
    const next = numbered(base, n);
    if (!isFree(next) || isReserved(env, key, next)) continue;
    const ip = choose(env, key, next, isUsable);
    state.addresses.set(containerId, ip);
    state.lastReserved = n;
    return { type: 'cniResult', reply: true, requestId, ip, gateway: numbered(base, 1) };
  }
  const error = `plugin type="ptp" failed (add): failed to allocate for range 0: no IP addresses available in range set: ${numbered(base, 1)}-${numbered(base, size - 2)}`;
  return { type: 'cniResult', reply: true, requestId, error };
}

const numberOf = (ip: string): number => ip.split('.').reduce((value, part) => value * 256 + Number(part), 0);

function rangeOf(subnet: string): { base: number; size: number } {
  const [address = '', bits = '24'] = subnet.split('/');
  return { base: numberOf(address), size: 2 ** (32 - Number(bits)) };
}

function numbered(base: number, n: number): string {
  const value = base + n;
  return `${value >>> 24}.${(value >>> 16) & 255}.${(value >>> 8) & 255}.${value & 255}`;
}

export function view(state: CniState): CniView {
  return { addresses: state.addresses.size, lastReserved: state.lastReserved };
}
