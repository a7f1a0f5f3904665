import { stepOnDraft } from './draft.ts';
import { WAITS_ASIDE_MS } from './limits.ts';
import type { Machines } from './machines.ts';
import { wholeTicks } from './time.ts';
import {
  type Address,
  type Chooser,
  type Deferring,
  type Effect,
  EngineError,
  type Env,
  type HeartbeatSkipping,
  type Message,
  type Process,
  type Step,
} from './types.ts';

/** Exit code of a Go program that panics. */
const PANIC = 2;

/** Hands a message to its component, and does what the step asks for. */
export function runStep(kernel: Machines, process: Process, message: Message): void {
  const { step, inPlace } = kernel.definition(process.component);
  follow(kernel, process, message, step, inPlace);
}

/**
 * The component is known to fail at this message: its process ends without having seen it, and whoever looks after it
 * starts it again. A computer boots anew; a program on the user's own goes on.
 */
export function crash(kernel: Machines, process: Process, message: Message): void {
  const { address, host, component, parent } = process;
  const { failed, inPlace } = kernel.definition(component);
  if (parent !== undefined) kernel.kill(address, PANIC);
  else if (component === 'machine') {
    kernel.powerOff(host);
    kernel.powerOn(host);
  } else if (failed !== undefined) follow(kernel, process, message, failed, inPlace);
}

function follow(kernel: Machines, process: Process, message: Message, step: Step<unknown>, inPlace = false): void {
  const env = new StepEnv(kernel, process, message);
  const effects = inPlace
    ? step(process.state, message, env)
    : stepOnDraft(process, (draft) => step(draft, message, env));
  for (const effect of effects) {
    perform(kernel, effect, process, message);
    if (effect.effect === 'exit') break;
  }
}

function perform(kernel: Machines, effect: Effect, process: Process, message: Message): void {
  const { now } = kernel;
  const { address, host } = process;
  switch (effect.effect) {
    case 'send': {
      let leaves = effect.delayMs ? now + wholeTicks(effect.delayMs) : now;
      const periodic = effect.periodic ?? message.periodic;
      // What waits long for its turn (a client's rate limit) must not hold up what is sent meanwhile.
      const isInLine = leaves - now < WAITS_ASIDE_MS;
      if (kernel.disturbances !== null) leaves += wholeTicks(kernel.disturbances.slowness(address));
      const link = kernel.wires.link(address, effect.to, leaves);
      const due = kernel.arrivalOn(link, address, leaves, isInLine, effect.body.type);
      const cause = effect.cause ?? message.id;
      const sent = kernel.post(address, link.to, effect.body, due, cause, periodic, leaves);
      if (effect.also) kernel.log.also.set(sent.id, effect.also);
      return;
    }
    case 'timer': {
      const { key } = effect;
      const due = now + wholeTicks(Math.max(0, effect.afterMs));
      if (!Number.isFinite(due)) throw new EngineError(`${address} waits for a time that is none (${key})`);
      kernel.setTimer(address, key, due, effect.cause ?? message.id, effect.periodic ?? message.periodic);
      return;
    }
    case 'cancel':
      kernel.agenda.cancel(address, effect.key);
      return;
    case 'startProcess':
      kernel.spawn(effect.component, host, effect.config, address, effect.tag, message.periodic);
      return;
    case 'stopProcess': {
      const child = kernel.processes.get(`${effect.component}@${host}`);
      if (child) kernel.endProcess(child);
      return;
    }
    case 'log': {
      const parent = kernel.processes.get(process.parent ?? '');
      const output = parent && kernel.definition(parent.component).output;
      for (const more of output?.(parent?.state, process.tag, effect.line, kernel.wallNow(host)) ?? [])
        perform(kernel, more, parent as Process, message);
      return;
    }
    case 'exit':
      kernel.kill(address, effect.exitCode);
      return;
  }
}

class StepEnv implements Env {
  readonly now: number;
  readonly self: Address;
  readonly host: string;
  readonly version: string | undefined;
  readonly messageId: number;
  readonly periodic: boolean;
  private readonly kernel: Machines;

  constructor(kernel: Machines, process: Process, message: Message) {
    this.kernel = kernel;
    this.now = kernel.now;
    this.self = process.address;
    this.host = process.host;
    this.version = process.version;
    this.messageId = message.id;
    this.periodic = message.periodic;
  }

  get objectLimit(): number | undefined {
    return this.kernel.objectLimit;
  }

  get heartbeats(): HeartbeatSkipping | undefined {
    return this.kernel.heartbeats;
  }

  get backlog(): Deferring | undefined {
    return this.kernel.backlog;
  }

  get choices(): Chooser {
    return this.kernel.choices;
  }

  get wallNow(): number {
    return this.kernel.wallNow(this.host);
  }

  localState(component: string, host = this.host): unknown {
    return this.kernel.processes.get(`${component}@${host}`)?.state;
  }

  machineConfigs(): object[] {
    return [...this.kernel.machines.values()].map(({ config }) => config);
  }

  machineAt(host: string): ReturnType<Required<Env>['machineAt']> {
    const { kernel } = this;
    const machine = kernel.machines.get(host);
    if (!machine?.powered) return undefined;
    if (host !== this.host) kernel.visited.add(host);
    const diskOf = (component: string): unknown => {
      const running = kernel.processes.get(`${component}@${host}`);
      return running ? kernel.definition(component).save?.(running.state) : machine.disks[component];
    };
    return { config: machine.config, diskOf };
  }

  random(): number {
    return this.kernel.randomOf(this.self);
  }
}
