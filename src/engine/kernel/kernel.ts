import { spendWork } from '../../model/work.ts';
import { MAX_AT_ONCE_PER_PROCESS, MAX_MESSAGES_AT_ONCE } from './limits.ts';
import { Machines } from './machines.ts';
import { crash, runStep } from './run-step.ts';
import type { Process } from './types.ts';
import {
  ComponentError,
  type ConnectionRefusedBody,
  EngineError,
  hostOf,
  isRequest,
  type Message,
  type ProcessExitedBody,
} from './types.ts';

/**
 * Moves virtual time from due message to due message, hands each to its component's step and turns the effects into new
 * messages. It knows no Kubernetes.
 */
export class Kernel extends Machines {
  delivered = 0;
  /** How many messages were delivered since time last moved. */
  atOnce = 0;
  /** The message that is known to make its receiver fail: it crashes instead of taking it. */
  fatal: number | undefined;
  /** Called for every message when it has been delivered; set by whoever observes the run. */
  tap: ((message: Message) => void) | undefined;

  /** How many non-periodic messages and timers are pending. The cluster is settled at zero. */
  get pending(): number {
    return this.agenda.pending;
  }

  /**
   * Delivers every message that is due until then, each at its own time. `stop` is asked after each message: when it
   * says true, time stays where it is then, and the result is false.
   */
  advanceTo(target: number, stop?: (message: Message) => boolean): boolean {
    for (;;) {
      const message = this.deliverNext(target);
      if (message === undefined) break;
      if (stop?.(message)) return false;
    }
    this.passTo(target);
    return true;
  }

  /** Delivers exactly one message, moving time to it; undefined when none is due by the end. */
  deliverNext(end = Number.POSITIVE_INFINITY): Message | undefined {
    const message = this.agenda.next();
    if (message === undefined || message.dueAt > end) return undefined;
    spendWork(message.periodic ? 'heartbeat' : 'message');
    this.agenda.take(message);
    this.passTo(message.dueAt);
    this.atOnce++;
    this.delivered++;
    this.current = message.id;
    this.log.atHand = message;
    this.deliver(message);
    this.current = 0;
    return message;
  }

  private deliver(message: Message): void {
    const { connections } = this;
    if (this.cutWires?.stops(message) || connections.isOld(message)) return;
    const process = this.processes.get(message.to);
    if (process === undefined) {
      this.refuse(message);
      return;
    }
    if (connections.dialling.size > 0 && connections.connects(message)) return;
    try {
      this.handle(process, message);
    } catch (error) {
      throw new ComponentError(message, error);
    }
    this.tap?.(message);
  }

  private handle(process: Process, message: Message): void {
    if (message.id === this.fatal) {
      this.atOnce = 0;
      crash(this, process, message);
      return;
    }
    if (this.atOnce > MAX_MESSAGES_AT_ONCE && this.atOnce > MAX_AT_ONCE_PER_PROCESS * this.processes.size)
      throw new EngineError(`more than ${MAX_MESSAGES_AT_ONCE} messages while time stands still`);
    runStep(this, process, message);
  }

  /** Moves the clock over an interval in which no message is due. */
  passTo(at: number): void {
    if (at <= this.now) return;
    this.now = at;
    this.atOnce = 0;
  }

  private refuse(message: Message): void {
    const { from, to, body, periodic } = message;
    const host = this.machines.get(hostOf(to));
    if (host !== undefined && isRequest(body)) {
      if (!host.powered || host.booting) {
        this.connections.unanswered(message);
        return;
      }
      const refused: ConnectionRefusedBody = { type: 'connectionRefused', requestId: body.requestId, peer: to };
      this.post(to, from, refused, this.arrival(to, from, this.now), message.id, periodic);
    } else if (host?.powered && body.type === 'processExited')
      host.exits = [...host.exits, { parent: to, exit: body as ProcessExitedBody }];
    this.tap?.(message);
  }
}
