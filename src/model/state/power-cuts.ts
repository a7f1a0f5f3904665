import type { ClusterState } from './cluster-state.ts';
import type { ActiveFault } from './faults.ts';
import { hitByOutage } from './zones.ts';

const POWER_FAULTS: ReadonlySet<string> = new Set(['node-power-off', 'node-reboot', 'cloud-vm-gone']);

/** The faults that keep a machine off. One whose zone has no power comes back only with its zone. */
export function powerCutsOf(state: ClusterState, name: string | undefined): ActiveFault[] {
  const machines = state.machineNames().flatMap((one) => state.machine(one) ?? []);
  return state.faults.filter(({ fault }) =>
    fault.kind === 'zone-outage'
      ? hitByOutage(fault, machines).some((machine) => machine.name === name)
      : POWER_FAULTS.has(fault.kind) && [fault.target].flat().includes(name),
  );
}
