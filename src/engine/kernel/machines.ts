import { Connections } from './connections.ts';
import { CutWires } from './cut-wires.ts';
import { type Disturbance, Disturbances } from './disturbances.ts';
import { Traffic } from './traffic.ts';
import {
  type Address,
  assert,
  type Body,
  type ConnectionLostBody,
  componentOf,
  hostOf,
  type Machine,
  type Process,
  type ProcessExitedBody,
} from './types.ts';

/** The middle layer of the kernel: the machines' power, and the processes that start and end on them. */
export class Machines extends Traffic {
  readonly connections = new Connections(this);
  /** Processes that a fault makes crash at each start. */
  readonly failing = new Set<Address>();
  /** What is held up by `disturbances`; null until there is the first. */
  cutWires: CutWires | null = null;

  /** Told before a process ends and after a disturbance has begun; set by the layer above. */
  listener: { ending(process: Process): void; disturbed(): void } | undefined;

  override clear(): void {
    super.clear();
    this.machines.clear();
    this.connections.hanging.clear();
    this.connections.dialling.clear();
    this.failing.clear();
    this.cutWires = null;
  }

  addMachine(name: string, config: object): Machine {
    assert(!this.machines.has(name), `machine ${name} exists`);
    const machine: Machine = {
      name,
      config,
      powered: false,
      booting: false,
      boots: 0,
      disks: {},
      ran: new Set(),
      exits: [],
    };
    this.machines.set(name, machine);
    this.disturbances?.machineAdded();
    return machine;
  }

  machine(name: string): Machine {
    const machine = this.machines.get(name);
    assert(machine, `no machine ${name}`);
    return machine;
  }

  /** Gives the machine power: its `machine` process starts and boots the rest. */
  powerOn(name: string): void {
    const machine = this.machine(name);
    if (machine.powered) return;
    machine.powered = true;
    machine.boots++;
    // Its processes read this all the time. A spread or `Object.assign` would give each machine's a hidden class of its own.
    const config = Object.fromEntries([...Object.entries(machine.config), ['boots', machine.boots]]);
    this.spawn('machine', name, config, undefined, '');
    machine.booting = true;
  }

  /** Cuts the power: every process is gone at once, nobody is told, connections to it hang. */
  powerOff(name: string): void {
    const machine = this.machine(name);
    if (!machine.powered) return;
    const answers = this.agenda.answers();
    for (const process of [...this.processes.values()]) {
      if (process.host === name) this.endProcess(process, true, answers);
    }
    machine.powered = false;
    machine.exits = [];
  }

  spawn(
    name: string,
    host: string,
    config: object,
    parent: Address | undefined,
    tag: string,
    periodic = false,
  ): Process {
    const address = `${name}@${host}`;
    const component = componentOf(name);
    assert(!this.processes.has(address), `${address} is already running`);
    const definition = this.definition(component);
    const machine = this.machine(host);
    const { disks } = machine;
    const disk = disks[component];
    // What a process read from the disk is its own from now on; its end writes it back.
    delete disks[component];
    const version = versionIn(config) ?? versionIn(machine.config);
    const process: Process = {
      address,
      host,
      component,
      state: definition.create(config, disk, host, version),
      parent,
      tag,
      startedAt: this.now,
      ...(version !== undefined && { version }),
    };
    this.processes.set(address, process);
    this.turnover++;
    this.agenda.admit(address);
    if (name === component) machine.ran.add(component);
    machine.booting = false;
    this.connections.reset(address);
    if (this.failing.has(address)) this.kill(address, 1);
    else {
      this.post(address, address, { type: 'start' }, this.now, this.current, periodic);
      for (const order of this.disturbances?.ordersFor(address) ?? []) this.submit(address, order);
    }
    this.tellOfExits(address);
    return process;
  }

  /** Ends a process as `kill -9` does; its parent, if it runs, sees the exit code. */
  kill(address: Address, exitCode: number): void {
    const process = this.processes.get(address);
    assert(process, `no process ${address}`);
    this.endProcess(process);
    if (process.parent !== undefined) {
      const body: ProcessExitedBody = { type: 'processExited', address, tag: process.tag, exitCode };
      this.post(address, process.parent, body, this.now, this.current, false);
    }
  }

  /** A parent that starts anew finds what became of its children meanwhile, as containerd does with its shims. */
  private tellOfExits(parent: Address): void {
    const machine = this.machine(hostOf(parent));
    const { exits } = machine;
    if (exits.length === 0) return;
    machine.exits = exits.filter((kept) => kept.parent !== parent);
    for (const kept of exits)
      if (kept.parent === parent) this.post(kept.exit.address, parent, kept.exit, this.now, this.current, false);
  }

  /** A process that loses its power ends silently, and its peers notice later. */
  endProcess(process: Process, isSilent = false, answers = this.agenda.answers()): void {
    this.listener?.ending(process);
    const { address, component, host, state } = process;
    const definition = this.definition(component);
    definition.ending?.(state, this.now);
    if (definition.save) this.machine(host).disks[component] = definition.save(state);
    this.processes.delete(address);
    this.turnover++;
    this.heartbeats?.interrupt();
    // A client whose answer is still in flight has a connection too.
    const answered = answers.filter(({ from }) => from === address).map(({ to }) => to);
    const peers = [...new Set([...(definition.peers?.(state) ?? []), ...answered])];
    this.cutWires?.processEnded(address, peers);
    this.connections.forget(address);
    this.agenda.dismiss(address);
    // What a slow process has sent is late, but on its way.
    this.agenda.dropUnsent(address, this.now + (this.disturbances?.slowness(address) ?? 0));
    const told = peers.filter((peer) => this.processes.has(peer));
    if (isSilent) this.connections.hang(address, told);
    else {
      const body: ConnectionLostBody = { type: 'connectionLost', peer: address };
      for (const peer of told)
        this.post(address, peer, body, this.arrival(address, peer, this.now), this.current, true);
    }
  }

  /** Begins a disturbance of wires, clocks or speed; `undisturb` with the same id ends it, whatever else goes on. */
  disturb(id: string, disturbance: Disturbance): void {
    this.disturbed().begin(id, disturbance);
    this.listener?.disturbed();
    for (const name of this.machines.keys()) if (this.wallNow(name) !== this.now) this.visited.add(name);
    if (disturbance.kind === 'order') this.order(disturbance.to, disturbance.body);
  }

  undisturb(id: string): void {
    this.cutWires?.end(id);
  }

  /** The disturbances, created on first use. */
  disturbed(): CutWires {
    this.disturbances ??= new Disturbances(this.definitions, this.machines);
    this.cutWires ??= new CutWires(this, this.connections, this.disturbances);
    return this.cutWires;
  }

  /** Sends a message from outside to one process, or to all running processes of a component. */
  order(to: Address, body: Body): void {
    for (const { address, component } of this.processes.values())
      if (address === to || component === to) this.submit(address, body);
  }
}

const versionIn = (config: { readonly version?: string }): string | undefined => config.version;
