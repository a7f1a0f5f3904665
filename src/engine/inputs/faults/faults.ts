import type { ActiveFault, Fault } from '../../../model/cluster.ts';
import { CLOUD } from '../../api/client/cloud-api.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { nearestTick } from '../../kernel/time.ts';
import type { Address } from '../../kernel/types.ts';
import type { Healing } from './acts.ts';
import { completed, FAULT_KINDS } from './catalogue.ts';
import { checkCloudFault } from './cloud.ts';
import { kindOf, staysDown } from './kinds.ts';
import {
  anyProcess,
  COMPONENTS,
  checkPod,
  machinesOfOutage,
  memberOf,
  nodeOf,
  processOf,
  sidesOf,
  targetOf,
  zoneOf,
} from './targets.ts';

/** How long a rebooting machine is without power before it boots. */
const REBOOT_OFF_MS = 3_000;

/** The fault with its defaults, and all names as the cluster has them. Throws a `FaultError` that says what is wrong. */
export const examine = (kernel: Kernel, asked: Fault): Fault => settled(completed(asked), kernel);

/**
 * Checks and starts a fault; undefined for one that is over as soon as it has happened. Throws a `FaultError` that says
 * what is wrong; then nothing has happened.
 */
export function startFault(kernel: Kernel, id: string, asked: Fault, by?: string): ActiveFault | undefined {
  const fault = examine(kernel, asked);
  const kind = kindOf(fault);
  kind.start(fault, kernel, id);
  if (kind.heal === undefined || (fault.kind === 'component-crash' && !staysDown(fault))) return undefined;
  const forMs = fault.forMs ?? (fault.kind === 'node-reboot' ? REBOOT_OFF_MS : undefined);
  const until = forMs === undefined ? undefined : nearestTick(kernel.now + forMs);
  return { id, fault, since: kernel.now, ...(until !== undefined && { until }), ...(by && { by }) };
}

/** Undoes a fault, and says what came back. What one of the `others` (still active ones) keeps broken stays broken. */
export function healFault(kernel: Kernel, active: ActiveFault, others: readonly ActiveFault[]): Healing {
  const { id, fault } = active;
  const kind = kindOf(fault);
  const holdsOf = (one: Fault): readonly string[] => kindOf(one).holds?.(one, kernel) ?? [];
  const holds = new Set(holdsOf(fault));
  const same = others.map((other) => other.fault).filter((other) => holdsOf(other).some((one) => holds.has(one)));
  const stays = new Set(same.flatMap(holdsOf));
  kind.heal?.(fault, kernel, id, same);
  if (same.length > 0 && [...holds].every((one) => stays.has(one))) return { but: 'same' };
  const comesBack = kind.comesBack?.(fault, kernel);
  const isAlike = others.some(
    (other) => other.fault.kind === fault.kind && (Array.isArray(fault.target) || other.fault.target === fault.target),
  );
  return { ...(comesBack && { comesBack }), ...(isAlike && { but: 'alike' }) };
}

/** The process or machine that a fault is done to, as an address; the user's own for one that is about no single place. */
export function placeOf(kernel: Kernel, fault: Fault): Address {
  const { kind } = fault;
  const target = kind === 'zone-outage' ? machinesOfOutage(fault, kernel) : fault.target;
  const name = typeof target === 'string' ? target : (target?.[0] ?? '');
  if (kernel.machines.has(name)) return `machine@${name}`;
  if (FAULT_KINDS[kind]?.needsCloud) return CLOUD;
  for (const { address, component, state } of kernel.processes.values()) {
    if (address === name || component === (COMPONENTS[name] ?? name)) return address;
    const pod = name.split('/', 2).join('/');
    if (component === 'containerd' && (state as ContainerdState).sandboxes.keysBy('pod', pod).size > 0) return address;
  }
  return 'user@outside';
}

/**
 * What it is done to exists, and is named by machine once it has begun: what runs first may be another one later. Throws
 * a `FaultError`.
 */
function settled(fault: Fault, kernel: Kernel): Fault {
  if (FAULT_KINDS[fault.kind]?.needsCloud) checkCloudFault(fault, kernel);
  switch (FAULT_KINDS[fault.kind]?.on) {
    case 'machine':
      nodeOf(fault, kernel);
      return fault;
    case 'zone':
      return { ...fault, target: zoneOf(fault, kernel) };
    case 'pod':
      checkPod(fault, kernel);
      return fault;
    case 'component': {
      const find = fault.kind === 'component-crash' ? processOf : anyProcess;
      return { ...fault, target: find(targetOf(fault), kernel) };
    }
    case 'sides': {
      const [target, to] = sidesOf(fault, kernel);
      return { ...fault, target: [...target], ...(fault.to !== undefined && { to: [...to] }) };
    }
    case 'etcd':
      return { ...fault, target: memberOf(fault, kernel) };
    default:
      return fault;
  }
}
