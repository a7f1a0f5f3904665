import type { ComponentView, Frame, MachineView } from '../../model/cluster.ts';
import { isNodeAgent } from '../../model/machines/address.ts';
import type { Topics } from './topics.ts';

/** The mirror's machines, and the processes on them. */
export class MirrorMachines {
  readonly machines = new Map<string, MachineView>();
  readonly components = new Map<string, ComponentView>();
  /** The keys of both, as arrays that stay the same until one comes or goes. */
  names: readonly string[] = [];
  addresses: readonly string[] = [];
  readonly #topics: Topics;

  constructor(topics: Topics) {
    this.#topics = topics;
  }

  apply(frame: Frame): void {
    if (frame.full) {
      this.machines.clear();
      this.components.clear();
      this.names = [];
      this.addresses = [];
    }
    this.#putComponents(frame.components);
    this.#putMachines(frame);
  }

  /** A frame without `gone` repeats all machines: only those that differ are taken. */
  #putMachines({ machines, gone }: Frame): void {
    let isNew = false;
    const changed = new Set<string>();
    for (const machine of machines) {
      const old = this.machines.get(machine.name);
      if (old !== undefined && sameMachine(old, machine)) continue;
      isNew ||= old === undefined;
      this.machines.set(machine.name, machine);
      changed.add(machine.name);
    }
    const listed = gone === undefined ? new Set(machines.map(({ name }) => name)) : undefined;
    const removed = gone?.machines ?? this.names.filter((name) => !listed?.has(name));
    for (const name of removed) if (this.machines.delete(name)) changed.add(name);
    for (const name of changed) this.#topics.changed(`machine:${name}`);
    if (changed.size > 0 || gone?.componentsOn.length) this.#correctComponents(changed, gone?.componentsOn ?? []);
    if (!isNew && removed.length === 0) return;
    this.names = [...this.machines.keys()];
    this.#topics.changed('machines');
  }

  /** A process that died with its machine's power had no last word: the machine knows what runs on it. */
  #correctComponents(changed: ReadonlySet<string>, unreported: readonly string[]): void {
    for (const component of this.components.values()) {
      const { address, host, running } = component;
      if (unreported.includes(host) && isNodeAgent(address)) this.components.delete(address);
      else if (running && changed.has(host) && !this.machines.get(host)?.running.includes(component.component))
        this.components.set(address, { ...component, running: false });
      else continue;
      this.#topics.changed(`component:${address}`);
    }
    if (unreported.length === 0) return;
    this.addresses = [...this.components.keys()];
    this.#topics.changed('components');
  }

  #putComponents(components: readonly ComponentView[]): void {
    let isNew = false;
    for (const component of components) {
      isNew ||= !this.components.has(component.address);
      this.components.set(component.address, component);
      this.#topics.changed(`component:${component.address}`);
    }
    if (!isNew) return;
    this.addresses = [...this.components.keys()];
    this.#topics.changed('components');
  }
}

function sameMachine(one: MachineView, other: MachineView): boolean {
  return (
    one.powered === other.powered &&
    one.boots === other.boots &&
    one.internalIP === other.internalIP &&
    one.cpuMillis === other.cpuMillis &&
    one.memoryBytes === other.memoryBytes &&
    one.running.length === other.running.length &&
    one.running.every((component) => other.running.includes(component))
  );
}
