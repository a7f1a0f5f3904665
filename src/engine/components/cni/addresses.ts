/** The host-local plugin hands addresses out in ascending order. Source: containernetworking/plugins plugins/ipam/host-local */
import { joined } from '../../api/share.ts';
import { choose, isReserved } from '../../kernel/choices.ts';
import type { Table } from '../../kernel/table.ts';
import type { Env } from '../../kernel/types.ts';
import type { CniAdd, CniResult } from '../../os/cri/cni.ts';

/** The address book of the host-local plugin: /run/cni-ipam-state, which a reboot empties. */
export interface AddressBook {
  readonly boots: number;
  /** Address by sandbox. */
  readonly addresses: Table<string>;
  /** Number in the range that was given out last. */
  lastReserved: number;
}

/** Reserves the next free address for a sandbox. */
export function reserveAddress(
  state: AddressBook,
  { requestId, containerId, namespace, pod, subnet }: CniAdd,
  env: Env,
): CniResult {
  const slash = subnet.indexOf('/');
  const base = numberOf(slash < 0 ? subnet : subnet.slice(0, slash));
  const size = 2 ** (32 - (slash < 0 ? 24 : Number(subnet.slice(slash + 1))));
  const key = joined('podIP ', namespace, '/', pod);
  const isFree = (ip: string): boolean => !state.addresses.hasAny('ip', ip);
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

const DOT = 46;
const ZERO = 48;

function numberOf(ip: string): number {
  let value = 0;
  let part = 0;
  for (let i = 0; i < ip.length; i++) {
    const code = ip.charCodeAt(i);
    if (code === DOT) value = (value + part) * 256;
    part = code === DOT ? 0 : part * 10 + code - ZERO;
  }
  return value + part;
}

function numbered(base: number, n: number): string {
  const value = base + n;
  return `${value >>> 24}.${(value >>> 16) & 255}.${(value >>> 8) & 255}.${value & 255}`;
}
