import { bytes, cpuMillis } from '../../model/api/quantity.ts';
import type { MachineView } from '../../model/cluster.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Machine, Process } from '../kernel/types.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { LAPTOP } from '../setup/machines.ts';

/** The machines as one observer last saw them. */
export class MachineViews {
  private readonly known = new Map<string, { readonly view: MachineView; readonly config: object }>();
  private processes: readonly Process[] = [];
  private running = new Map<string, string[]>();
  workers = 0;

  get all(): MachineView[] {
    return [...this.known.values()].map(({ view }) => view);
  }

  isNode(name: string): boolean {
    const role = this.known.get(name)?.view.role;
    return role === 'worker' || role === 'control-plane';
  }

  /** Looks again, and says what is different. */
  update(kernel: Kernel): { readonly changed: MachineView[]; readonly removed: string[] } {
    const running = this.runningOn(kernel);
    const isThere = (machine: Machine | undefined): boolean =>
      machine !== undefined && machine.name !== LAPTOP && !(machine.config as MachineConfig).isRemoved;
    const removed = [...this.known.keys()].filter((name) => !isThere(kernel.machines.get(name)));
    for (const name of removed) this.known.delete(name);
    const changed: MachineView[] = [];
    this.workers = 0;
    for (const machine of kernel.machines.values()) {
      if (!isThere(machine)) continue;
      const { name, config } = machine;
      if ((config as MachineConfig).role === 'worker') this.workers++;
      const old = this.known.get(name);
      const there = running.get(name) ?? [];
      if (old?.config === config && isCurrent(old.view, machine, there)) continue;
      const view = viewOf(machine, there);
      this.known.set(name, { view, config });
      changed.push(view);
    }
    return { changed, removed };
  }

  /** The components of each machine. Most frames have the same thousands of processes as the one before. */
  private runningOn(kernel: Kernel): ReadonlyMap<string, readonly string[]> {
    const processes = [...kernel.processes.values()];
    if (processes.length === this.processes.length && processes.every((one, i) => one === this.processes[i]))
      return this.running;
    const running = new Map<string, string[]>();
    for (const { host, component } of processes)
      if (running.get(host)?.push(component) === undefined) running.set(host, [component]);
    [this.processes, this.running] = [processes, running];
    return running;
  }
}

const isCurrent = (view: MachineView, { powered, boots }: Machine, running: readonly string[]): boolean =>
  view.powered === powered &&
  view.boots === boots &&
  (view.running === running ||
    (view.running.length === running.length && view.running.every((component, i) => component === running[i])));

function viewOf({ config, powered, boots }: Machine, running: readonly string[]): MachineView {
  const { name, role, internalIP, zone, cpu, memory } = config as MachineConfig;
  const size = { cpuMillis: cpuMillis(cpu), memoryBytes: bytes(memory) };
  return { name, role, powered, boots, internalIP, ...(zone && { zone }), running, ...size };
}
