import type { Connections } from './connections.ts';
import { type Disturbance, type Disturbances, NOTHING, RETRANSMIT_MS } from './disturbances.ts';
import { CONNECTION_LOST_AFTER_MS } from './limits.ts';
import { hash32, mix } from './random.ts';
import type { Traffic } from './traffic.ts';
import { type Address, type ConnectionLostBody, isRequest, type Message } from './types.ts';

/** What the kernel itself tells of connections and processes travels on no wire. */
const KERNEL_NEWS: ReadonlySet<string> = new Set(['connectionLost', 'connectionRefused', 'processExited']);

/** A message that waits for its connection. */
interface Held {
  readonly message: Message;
  readonly since: number;
}

/** Two addresses between which nothing passes. */
export interface Broken {
  readonly since: number;
  /** The connection is given up, or there was none: what is sent now has to dial first. */
  lost: boolean;
  held: Held[];
}

/**
 * What cut and bad wires do to what is on them. Components speak over TCP: what is sent over a cut wire waits and arrives
 * late when the cut heals (at the next retransmission); after 45 s both ends give the connection up, and each request
 * dials anew. Only datagrams (`ComponentDefinition.datagrams`) are ever lost silently.
 */
export class CutWires {
  /** By pair of addresses. */
  readonly broken = new Map<string, Broken>();
  private readonly traffic: Traffic;
  private readonly connections: Connections;
  private readonly disturbances: Disturbances;

  constructor(traffic: Traffic, connections: Connections, disturbances: Disturbances) {
    this.traffic = traffic;
    this.connections = connections;
    this.disturbances = disturbances;
  }

  begin(id: string, disturbance: Disturbance): void {
    const { disturbances } = this;
    disturbances.begin(id, disturbance);
    if (disturbance.kind !== 'cut') return;
    for (const [from, links] of this.traffic.wires.links) {
      for (const to of links.keys()) {
        if (disturbances.wire(from, to).dead && !this.broken.has(pairOf(from, to)) && this.isConnected(from, to))
          this.break(from, to);
      }
    }
  }

  end(id: string): void {
    const { disturbances } = this;
    disturbances.end(id);
    for (const [pair, broken] of this.broken) {
      const [a, b] = pair.split(' ') as [Address, Address];
      const isDead = disturbances.wire(a, b).dead;
      const freed = broken.held.filter(({ message: { from, to } }) => !disturbances.wire(from, to).cut);
      if (isDead) broken.held = broken.held.filter((held) => !freed.includes(held));
      else this.broken.delete(pair);
      this.release(freed);
    }
  }

  /** A process is gone, and its connections with it; `told` are those who hear of it anyway. */
  processEnded(address: Address, told: readonly Address[]): void {
    for (const [pair, broken] of this.broken) {
      if (!pair.split(' ').includes(address)) continue;
      broken.lost = true;
      const { held } = broken;
      broken.held = held.filter(({ message: { to, body } }) => body.type === 'connectionLost' && to !== address);
      // Whoever said something over the connection, or was to be answered, hears that it is gone when the wire carries
      // anything again.
      const waiting = held[0]?.message;
      if (waiting === undefined) continue;
      const other = waiting.from === address ? waiting.to : waiting.from;
      // What was still on its way behind that goes with it.
      this.takeBack(({ from, to }) => from === address && to === other);
      if (told.includes(other)) continue;
      const body: ConnectionLostBody = { type: 'connectionLost', peer: address };
      this.traffic.post(address, other, body, this.traffic.now, this.traffic.current, true);
    }
  }

  /** Whether a message that is due does not arrive: it is lost, waits, or is news of something that is no longer so. */
  stops(message: Message): boolean {
    const { from, to, body } = message;
    if (body.type === 'connectionLost' && 'since' in body) return !this.givenUp(message, body);
    // A parent hears of its child's end from its own machine, not over a wire; so does a dialler that nobody answers.
    if (body.type === 'processExited' || body.type === 'connectionRefused') return false;
    const { disturbances } = this;
    const wire = disturbances.active.size === 0 ? NOTHING : disturbances.wire(from, to);
    if (wire === NOTHING) return false;
    if (disturbances.isDatagram(to, body.type))
      return wire.cut || (wire.rate > 0 && mix(hash32(from, message.id)) < wire.rate);
    if (!wire.dead || isLate(message)) return false;
    const broken = this.broken.get(pairOf(from, to));
    // Without a connection from before, one open direction does not help: no new one can be made.
    if (!wire.cut && broken?.lost === false) return false;
    this.hold(message, broken);
    return true;
  }

  private hold(message: Message, known: Broken | undefined): void {
    const { now } = this.traffic;
    const { from, to, body } = message;
    const broken = known ?? { since: now, lost: true, held: [] };
    if (known === undefined) this.broken.set(pairOf(from, to), broken);
    if (!broken.lost || body.type === 'connectionLost') broken.held.push({ message, since: now });
    else if (isRequest(body)) this.connections.redial(message);
    // An answer over a connection that is no more is lost, and with it what was sent behind it.
    else this.takeBack((one) => one.from === from && one.to === to && !isRequest(one.body));
  }

  /** Sends again what waited between two addresses, at the next moment at which TCP tries. */
  private release(held: readonly Held[]): void {
    const isEnd = ({ message }: Held): boolean => message.body.type === 'connectionLost';
    // The end of an old connection is known before anything is said over a new one.
    for (const { message } of held.filter(isEnd))
      this.traffic.agenda.push({ ...message, sentAt: this.traffic.now, dueAt: this.traffic.now });
    const first = new Map<Address, number>();
    const again = held.filter((one) => !isEnd(one));
    // What was sent after it, or is yet to leave, does not overtake it when the wire is whole again.
    const { now } = this.traffic;
    const sent = new Map(again.map(({ message: { from, to } }) => [from, to]));
    const behind = sent.size === 0 ? [] : this.takeBack(({ from, to }) => sent.get(from) === to);
    for (const { message, since } of again) {
      const start = first.get(message.from) ?? since;
      first.set(message.from, start);
      this.traffic.resend(message, nextTry(start, now));
    }
    for (const message of behind) this.traffic.resend(message, now);
  }

  private break(a: Address, b: Address): void {
    const since = this.traffic.now;
    this.broken.set(pairOf(a, b), { since, lost: false, held: [] });
    const at = since + CONNECTION_LOST_AFTER_MS;
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const) {
      const body: ConnectionLostBody = { type: 'connectionLost', peer: from, since };
      this.traffic.post(from, to, body, at, this.traffic.current, true);
    }
  }

  /** True: the connection is dead still, and this end learns it now. */
  private givenUp({ from, to }: Message, { since }: ConnectionLostBody): boolean {
    const broken = this.broken.get(pairOf(from, to));
    if (broken === undefined || broken.since !== since) return false;
    if (!broken.lost) this.dropTraffic(from, to, broken);
    broken.lost = true;
    return (this.traffic.processes.get(to)?.startedAt ?? since) <= (since as number);
  }

  /** Drops the messages of a broken connection, including those that retransmissions would have delivered later. */
  private dropTraffic(a: Address, b: Address, broken: Broken): void {
    const { now } = this.traffic;
    broken.held = [];
    this.takeBack(
      ({ from, to, body, sentAt, dialledAt }) =>
        ((from === a && to === b) || (from === b && to === a)) &&
        // A request that is yet to leave dials anew, or does so already.
        (!isRequest(body) || (sentAt <= now && dialledAt === undefined)),
    );
  }

  /** Takes back what is on its way over connections, of those that are meant. */
  private takeBack(isMeant: (message: Message) => boolean): Message[] {
    return this.traffic.agenda.takeBack(
      (one) => isMeant(one) && !KERNEL_NEWS.has(one.body.type) && !this.disturbances.isDatagram(one.to, one.body.type),
    );
  }

  /** Both processes have spoken to each other since they started. */
  private isConnected(a: Address, b: Address): boolean {
    const {
      processes,
      wires: { links },
    } = this.traffic;
    const one = processes.get(a);
    const other = processes.get(b);
    if (one === undefined || other === undefined) return false;
    const lastAt = (from: Address, to: Address): number =>
      links.get(from)?.get(to)?.lastDueAt ?? Number.NEGATIVE_INFINITY;
    return Math.max(lastAt(a, b), lastAt(b, a)) >= Math.max(one.startedAt, other.startedAt);
  }
}

const pairOf = (a: Address, b: Address): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

/** News of a connection whose host lost its power: nobody sent it. */
const isLate = ({ body }: Message): boolean => body.type === 'connectionLost' && 'silent' in body;

/** The first moment from `now` on at which what was first sent at `since` is sent again. */
function nextTry(since: number, now: number): number {
  let at = since + RETRANSMIT_MS;
  for (let wait = RETRANSMIT_MS * 2; at < now; wait *= 2) at += wait;
  return at;
}
