import type { Obstacle } from '../../model/views/packet.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { mix } from '../kernel/random.ts';
import { LAPTOP } from '../setup/machines.ts';

/** Where users outside the cluster are: their packets go the way of the user's own computer. */
export const OUTSIDE = 'outside';

/** One way, without handling, in ms: from outside, between machines, and from a pod to its own machine. */
const FROM_OUTSIDE_MS = 4;
const BETWEEN_MACHINES_MS = 0.5;
const INSIDE_MS = 0.0625;
/** How much longer a packet may take at times. */
const JITTER = 0.25;

/** A packet that is lost is sent again after this, and then after twice as long each time (Linux: TCP_TIMEOUT_INIT, TCP_RTO_MIN). */
const FIRST_AGAIN_MS = 1_000;
const LATER_AGAIN_MS = 200;
/** The most times in a row that a packet is lost. */
const MAX_LOSSES = 6;

export const isOn = (kernel: Kernel, machine: string): boolean => {
  const found = kernel.machines.get(machine);
  return found?.powered === true && !found.booting;
};

/** How long a packet takes from one machine to the next, with what is sent again; or what stops it. */
export function crossing(kernel: Kernel, from: string, to: string, isFirst: boolean): number | Obstacle {
  if (from.startsWith('Pod/') || to.startsWith('Pod/')) return INSIDE_MS;
  if (to !== OUTSIDE && !isOn(kernel, to)) return { because: 'no-power', machine: to };
  const base = from === OUTSIDE || to === OUTSIDE ? FROM_OUTSIDE_MS : from === to ? INSIDE_MS : BETWEEN_MACHINES_MS;
  const draw = kernel.randomOf(WIRES);
  const ms = base * (1 + JITTER * draw);
  if (kernel.disturbances === null || from === to) return ms;
  const wire = kernel.disturbances.wire(addressOf(from), addressOf(to));
  if (wire.cut) return { because: 'wire-cut', from, to };
  let losses = 0;
  while (losses < MAX_LOSSES && wire.rate > 0 && kernel.randomOf(WIRES) < wire.rate) losses++;
  const again = (isFirst ? FIRST_AGAIN_MS : LATER_AGAIN_MS) * (2 ** losses - 1);
  return ms + wire.ms + wire.jitterMs * mix(draw * 2 ** 32) + again;
}

/** The stream of chances of all wires: none of a component is disturbed by it. */
const WIRES = 'wires@network';

const addressOf = (place: string): string => `machine@${place === OUTSIDE ? LAPTOP : place}`;
