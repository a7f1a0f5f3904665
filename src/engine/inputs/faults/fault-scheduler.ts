import type { ActiveFault, Fault, Mark } from '../../../model/cluster.ts';
import type { Fact } from '../../../words/facts.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { nearestTick } from '../../kernel/time.ts';
import { hostOf, type Message } from '../../kernel/types.ts';
import { type FaultBegun, type FaultHealed, type FaultPlanned, factOfAct } from './acts.ts';
import { FaultError } from './catalogue.ts';
import { beginChaos, type Chaos, strike } from './chaos.ts';
import { examine, healFault, placeOf, startFault } from './faults.ts';

/** The active and the planned faults. It is part of a cluster's snapshot. */
export interface FaultState {
  nextFault: number;
  faults: ActiveFault[];
  /** Faults that were asked for with `inMs`, until their time comes. */
  planned: ActiveFault[];
  chaos: Chaos[];
}

/** Receives the marks and captions of faults. */
export interface FaultListener {
  mark(mark: Mark): void;
  /** Adds a caption for the log entry with this id. */
  tell(fact: Fact, messageId: number): void;
}

/** Something that happens at a known time without a message, such as the start or the end of a fault. */
export interface ScheduledEvent {
  readonly at: number;
  /** Returns its entry in the message log; undefined when it could not be carried out. */
  run(): Message | undefined;
}

/** Starts and heals faults: now, at a planned time, or at random during chaos. */
export class FaultScheduler {
  private readonly kernel: Kernel;
  private readonly state: FaultState;
  private readonly listener: FaultListener;

  constructor(kernel: Kernel, state: FaultState, listener: FaultListener) {
    this.kernel = kernel;
    this.state = state;
    this.listener = listener;
  }

  /** Starts a fault, now or after `inMs`. Throws a `FaultError` that says what is wrong with it; nothing has happened then. */
  start(asked: Fault, cause?: number): ActiveFault {
    const id = `fault-${this.state.nextFault}`;
    const { inMs, ...rest } = examine(this.kernel, asked);
    const fault = rest as Fault;
    if (!inMs) {
      const { started } = this.begin(id, fault, undefined, cause);
      this.state.nextFault++;
      return started;
    }
    const body: FaultPlanned = { type: 'plan', planned: fault, inMs };
    const { id: messageId } = this.kernel.act(placeOf(this.kernel, fault), body, () => {});
    const planned = { id, fault, since: nearestTick(this.kernel.now + inMs), planId: messageId };
    const fact = factOfAct(body);
    this.state.nextFault++;
    this.state.planned = [...this.state.planned, planned];
    this.listener.mark({ at: this.kernel.now, kind: 'act', fact, messageId });
    this.listener.tell(fact, messageId);
    return planned;
  }

  private begin(id: string, asked: Fault, by?: string, cause?: number): { message: Message; started: ActiveFault } {
    const fault = examine(this.kernel, asked);
    let active: ActiveFault | undefined;
    const body: FaultBegun = { type: 'fault', fault };
    const start = (): void => {
      active = startFault(this.kernel, id, fault, by);
    };
    const message = this.kernel.act(placeOf(this.kernel, fault), body, start, cause);
    if (active !== undefined) {
      this.state.faults = [...this.state.faults, active];
      if (active.fault.kind === 'chaos') this.state.chaos = [...this.state.chaos, beginChaos(active, this.kernel)];
    }
    this.listener.mark({ at: this.kernel.now, kind: 'fault', fact: factOfAct(body), messageId: message.id, fault: id });
    this.listener.tell({ say: 'fault-explained', fault }, message.id);
    return { message, started: active ?? { id, fault, since: this.kernel.now } };
  }

  /**
   * Heals one fault, or all. Healing a chaos fault also heals the faults that it started. Throws a `FaultError` for an
   * id that is not active.
   */
  heal(id?: string, cause?: number): Message | undefined {
    let last: Message | undefined;
    const isMeant = (one: ActiveFault): boolean => id === undefined || one.id === id || one.by === id;
    const healed = this.state.faults.filter(isMeant);
    const unplanned = this.state.planned.filter(isMeant);
    if (id !== undefined && healed.length + unplanned.length === 0)
      throw new FaultError(`there is no active fault ${id}`);
    this.state.planned = this.state.planned.filter((planned) => !unplanned.includes(planned));
    this.state.chaos = this.state.chaos.filter((chaos) => !healed.some((active) => active.id === chaos.id));
    for (const { fault, planId: messageId } of unplanned)
      this.listener.mark({ at: this.kernel.now, kind: 'heal', fact: { say: 'fault-called-off', fault }, messageId });
    for (const active of healed) {
      const { fault } = active;
      this.state.faults = this.state.faults.filter((one) => one !== active);
      const body: FaultHealed = { type: 'heal', fault };
      // What was restored is known only afterwards, so it is added to the logged body.
      const heal = (): void => void Object.assign(body, healFault(this.kernel, active, this.state.faults));
      last = this.kernel.act(placeOf(this.kernel, fault), body, heal, cause);
      const fact = factOfAct(body);
      this.listener.mark({ at: this.kernel.now, kind: 'heal', fact, messageId: last.id, fault: active.id });
      this.listener.tell(fact, last.id);
    }
    return last;
  }

  /** The faults of a machine end with it. Healing them would switch it on again. */
  forgetMachine(name: string): void {
    const isOnIt = ({ fault: { target } }: ActiveFault): boolean =>
      typeof target === 'string' && hostOf(target) === name;
    for (const { id } of this.state.faults.filter(isOnIt)) this.kernel.undisturb(id);
    this.state.faults = this.state.faults.filter((one) => !isOnIt(one));
  }

  /** The next scheduled event; undefined when nothing is planned. */
  next(): ScheduledEvent | undefined {
    let next: ScheduledEvent | undefined;
    for (const { since, id, fault, planId } of this.state.planned) {
      if (next === undefined || since < next.at)
        next = { at: since, run: () => this.carryOut(id, fault, undefined, planId) };
    }
    for (const chaos of this.state.chaos) {
      if (next === undefined || chaos.at < next.at) next = { at: chaos.at, run: () => this.strike(chaos) };
    }
    for (const { until, id } of this.state.faults) {
      if (until !== undefined && (next === undefined || until < next.at))
        next = { at: until, run: () => this.heal(id) };
    }
    return next;
  }

  private strike(chaos: Chaos): Message | undefined {
    const { fault, chaos: next } = strike(chaos, this.kernel);
    this.state.chaos = this.state.chaos.map((one) => (one === chaos ? next : one));
    return fault && this.carryOut(`fault-${this.state.nextFault++}`, fault, chaos.id);
  }

  private carryOut(id: string, fault: Fault, by?: string, planId?: number): Message | undefined {
    this.state.planned = this.state.planned.filter((planned) => planned.id !== id);
    try {
      return this.begin(id, fault, by, planId).message;
    } catch (error) {
      // Its target may be broken or gone by now.
      if (!(error instanceof FaultError)) throw error;
      this.listener.mark({
        at: this.kernel.now,
        kind: 'act',
        fact: { say: 'fault-impossible', why: error.message },
        messageId: planId,
      });
      return undefined;
    }
  }
}
