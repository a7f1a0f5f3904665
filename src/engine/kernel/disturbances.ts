import { mix } from './random.ts';
import { nearestTick } from './time.ts';
import { type Address, type Body, componentOf, type Definitions, hostOf } from './types.ts';

/** Hosts and addresses; `*` is everything that is not in the other side. */
export type Side = readonly string[];

/** What is wrong with the wires, the clocks or a process, until it is ended. */
export type Disturbance =
  | { readonly kind: 'cut'; readonly a: Side; readonly b: Side; readonly oneWay?: boolean }
  | { readonly kind: 'latency'; readonly a: Side; readonly b: Side; readonly ms: number; readonly jitterMs: number }
  | { readonly kind: 'drop'; readonly a: Side; readonly b: Side; readonly rate: number }
  | { readonly kind: 'skew'; readonly host: string; readonly ms: number }
  | { readonly kind: 'slow'; readonly address: Address; readonly ms: number }
  /** What a process (or all of a component) is told, now and whenever it starts anew. */
  | { readonly kind: 'order'; readonly to: Address; readonly body: Body };

/** TCP's first retransmission time-out (Linux: `TCP_RTO_MIN`); it doubles with each repeat. */
export const RETRANSMIT_MS = 200;
/** The most times in a row that a segment is lost, which delays it by 25.4 s. */
const MAX_LOSSES = 7;

/** All that disturbs one direction between two addresses. */
export interface Wire {
  readonly cut: boolean;
  /** Cut in this direction or the other: no connection lives on it. */
  readonly dead: boolean;
  readonly ms: number;
  readonly jitterMs: number;
  readonly rate: number;
}

/** Nothing disturbs it. */
export const NOTHING: Wire = { cut: false, dead: false, ms: 0, jitterMs: 0, rate: 0 };

/** The active faults, and their effects on links, clocks and processes. */
export class Disturbances {
  readonly active = new Map<string, Disturbance>();
  private readonly definitions: Definitions;
  private readonly machines: ReadonlyMap<string, unknown>;
  /** By sender and receiver; made anew when a disturbance begins or ends. */
  private readonly wires = new Map<Address, Map<Address, Wire>>();

  constructor(definitions: Definitions, machines: ReadonlyMap<string, unknown>) {
    this.definitions = definitions;
    this.machines = machines;
  }

  begin(id: string, disturbance: Disturbance): void {
    this.active.set(id, disturbance);
    this.wires.clear();
  }

  end(id: string): void {
    this.active.delete(id);
    this.wires.clear();
  }

  /** Faults reach the wires of a new machine too, also those to it that were looked at before it was there. */
  machineAdded(): void {
    this.wires.clear();
  }

  /** What a process that starts is told. */
  ordersFor(address: Address): Body[] {
    const orders: Body[] = [];
    for (const one of this.active.values())
      if (one.kind === 'order' && (one.to === address || one.to === componentOf(address))) orders.push(one.body);
    return orders;
  }

  /** How much later than usual something that leaves now arrives; `draw` names it, for the dice. */
  delay(from: Address, to: Address, type: string, draw: number): number {
    if (this.active.size === 0) return 0;
    const { ms, jitterMs, rate } = this.wire(from, to);
    const delay = ms + (jitterMs > 0 ? jitterMs * mix(draw ^ 0x2545f491) : 0);
    if (rate === 0 || this.isDatagram(to, type)) return delay;
    let losses = 0;
    while (losses < MAX_LOSSES && mix(Math.imul(draw, 16) + losses) < rate) losses++;
    return delay + RETRANSMIT_MS * (2 ** losses - 1);
  }

  /** How much longer a process takes to answer. */
  slowness(address: Address): number {
    let ms = 0;
    for (const one of this.active.values()) if (one.kind === 'slow' && one.address === address) ms += one.ms;
    return ms;
  }

  /** How far the clock on the wall of a host is off. */
  skew(host: string): number {
    let ms = 0;
    for (const one of this.active.values()) if (one.kind === 'skew' && one.host === host) ms += one.ms;
    return nearestTick(ms);
  }

  /** Whether it travels without a connection. */
  isDatagram(to: Address, type: string): boolean {
    return this.definitions[componentOf(to)]?.datagrams?.includes(type) === true;
  }

  /** How one direction between two addresses is. */
  wire(from: Address, to: Address): Wire {
    const known = this.wires.get(from) ?? new Map<Address, Wire>();
    const wire = known.get(to) ?? this.makeWire(from, to);
    this.wires.set(from, known.set(to, wire));
    return wire;
  }

  private makeWire(from: Address, to: Address): Wire {
    const { machines } = this;
    if (from === to || !machines.has(hostOf(from)) || !machines.has(hostOf(to))) return NOTHING;
    // A process calls its own machine's kernel: there is no wire between them.
    if (hostOf(from) === hostOf(to) && [from, to].some((one) => componentOf(one) === 'machine')) return NOTHING;
    const wire = { cut: false, dead: false, ms: 0, jitterMs: 0, rate: 0 };
    let isDisturbed = false;
    for (const one of this.active.values()) {
      if (!('a' in one)) continue;
      const isForth = leads(one, from, to);
      if (!isForth && !leads(one, to, from)) continue;
      isDisturbed = true;
      if (one.kind === 'cut') {
        wire.dead = true;
        wire.cut ||= isForth || !one.oneWay;
      } else if (one.kind === 'latency') {
        wire.ms += one.ms;
        wire.jitterMs += one.jitterMs;
      } else {
        wire.rate = 1 - (1 - wire.rate) * (1 - one.rate);
      }
    }
    return isDisturbed ? wire : NOTHING;
  }
}

/** The time, and what is disturbed at that time. */
export interface Conditions {
  readonly now: number;
  readonly disturbances: Disturbances | null;
}

/** Whether the way between two addresses goes from the first side of a disturbance to its second. */
export const leads = ({ a, b }: { readonly a: Side; readonly b: Side }, from: Address, to: Address): boolean =>
  isIn(a, b, from) && isIn(b, a, to);

function isIn(side: Side, other: Side, address: Address): boolean {
  const isNamed = (names: Side): boolean => names.includes(address) || names.includes(hostOf(address));
  return isNamed(side) || (side.includes('*') && !isNamed(other));
}
