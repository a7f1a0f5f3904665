import type { Frame, MessageView } from '../model/cluster.ts';

/** Real time of one hop: at 1× the hop itself is over within a single frame. */
const HOP_MS = 450;
const MAX_FLIGHTS = 48;

/** Replays the paths of real programs' requests slowly enough to be followed on the diagram. */
export class SlowReplay {
  private flights: MessageView[] = [];
  /** Below zero, where no message of the run is. */
  private nextId = -1;

  /** `rate`: virtual per real time. */
  add(way: readonly MessageView[], now: number, rate: number): void {
    this.flights = this.flights.filter(({ dueAt }) => dueAt > now).slice(-MAX_FLIGHTS);
    for (const [hop, message] of way.entries()) {
      const sentAt = now + hop * HOP_MS * rate;
      this.flights.push({ ...message, id: this.nextId--, cause: 0, sentAt, dueAt: sentAt + HOP_MS * rate });
    }
  }

  clear(): void {
    this.flights = [];
  }

  isFlying(now: number): boolean {
    return this.flights.some(({ dueAt }) => dueAt > now);
  }

  /** Adds the replayed messages that are in flight to a frame. */
  over(frame: Frame): Frame {
    const flying = this.flights.filter(({ sentAt, dueAt }) => sentAt <= frame.now && frame.now < dueAt);
    return flying.length === 0 ? frame : { ...frame, inFlight: [...flying, ...frame.inFlight] };
  }
}
