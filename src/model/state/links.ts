/** Connections between machines and processes, and the faults that break them. */

import { componentOf, hostOf } from '../machines/address.ts';
import type { ActiveFault, Fault } from './faults.ts';
import type { Link } from './selection.ts';

/** Faults of the wires between two sides. */
export const LINK_FAULTS: readonly string[] = ['partition', 'link-latency', 'message-drop'];

/** The user's own computer, where kubectl runs. */
export const LAPTOP = 'laptop';

/** Machines and addresses that a part of the diagram stands for; none for what sends no messages. */
export function sideOfPart(part: string, addresses: readonly string[]): readonly string[] {
  if (part === 'kubectl') return [LAPTOP];
  if (part.startsWith('node/')) return [part.slice(5)];
  if (!part.includes('@')) return addresses.filter((address) => componentOf(address) === part);
  return [wiresOf(part)];
}

/** Whose wires are meant by a process that has none of its own. */
export function wiresOf(address: string): string {
  switch (componentOf(address)) {
    case 'cni':
      return `kindnet@${hostOf(address)}`;
    case 'machine':
    case 'kubectl':
      return hostOf(address);
    default:
      return address;
  }
}

/** The connection between two parts of the diagram; undefined when one of them sends no messages. */
export function linkBetween(one: string, other: string, addresses: readonly string[]): Link | undefined {
  const from = sideOfPart(one, addresses);
  const to = sideOfPart(other, addresses);
  return from.length > 0 && to.length > 0 ? { from: onHostOf(to, from), to: onHostOf(from, to) } : undefined;
}

/** Of processes that share a card, the one on the machine at the other end: control-plane parts speak to their own. */
function onHostOf(other: readonly string[], side: readonly string[]): readonly string[] {
  const [only, ...more] = other;
  const own = more.length > 0 ? [] : side.filter((address) => hostOf(address) === hostOf(only ?? ''));
  return own.length > 0 ? own : side;
}

/** Whether a fault of the wires is between these two ends, in either direction. */
export function isBetween({ fault }: ActiveFault, { from, to }: Link): boolean {
  if (!LINK_FAULTS.includes(fault.kind)) return false;
  return goesAcross(fault, from, to) || goesAcross(fault, to, from);
}

/** Whether what one process sends to another ends at a cut. */
export function isCut({ fault }: ActiveFault, from: string, to: string): boolean {
  if (fault.kind !== 'partition') return false;
  return goesAcross(fault, [from], [to]) || (fault.oneWay !== true && goesAcross(fault, [to], [from]));
}

function goesAcross(fault: Fault, from: readonly string[], to: readonly string[]): boolean {
  const [a, b] = sidesOf(fault);
  const isOn = (side: readonly string[] | undefined, other: readonly string[] | undefined, name: string): boolean =>
    side === undefined ? !isNamed(other ?? [], name) : isNamed(side, name);
  return from.some((name) => isOn(a, b, name)) && to.some((name) => isOn(b, a, name));
}

/** Both sides by name; the second is undefined when it is everything else. */
function sidesOf({ target, to }: Fault): [a: readonly string[], b: readonly string[] | undefined] {
  return [[target ?? []].flat(), to === undefined ? undefined : [to].flat()];
}

const isNamed = (names: readonly string[], name: string): boolean =>
  names.some((one) => one === name || one === hostOf(name) || hostOf(one) === name);
