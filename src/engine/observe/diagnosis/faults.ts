/** Faults as causes. A cut wire or a failing registry is in no object, so only the fault can name it. */
import type { ActiveFault, Fault } from '../../../model/cluster.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { FAULT_KINDS } from '../../inputs/faults/catalogue.ts';
import { podNamed } from '../../inputs/faults/targets.ts';
import { leads } from '../../kernel/disturbances.ts';
import type { Cause } from './cause.ts';
import type { Examination } from './examination.ts';

export const JUST_HEALED = { say: 'fault-just-ended' } as const;

export const causeOfFault = (exam: Examination, active: ActiveFault): Cause => ({
  subject: subjectOf(exam, active.fault),
  fact: { say: 'fault-begun', fault: active.fault },
  ...endedBy(exam, active),
});

/** What a cause gets from the fault that has brought it about, if one has. */
export function endedBy(
  exam: Examination,
  active: ActiveFault | undefined,
): Pick<Cause, 'fault' | 'repairs' | 'isInfrastructure'> {
  if (active === undefined) return { isInfrastructure: true };
  // The same fault can be made twice, and the cause lasts until both have ended.
  const same = exam.faults.filter(({ fault }) => JSON.stringify(fault) === JSON.stringify(active.fault));
  const repair: Repair = { acts: same.map(({ id }) => ({ act: 'heal', id })) };
  return { isInfrastructure: true, fault: active.id, repairs: [repair] };
}

export const faultOn = (exam: Examination, target: string, ...kinds: readonly string[]): ActiveFault | undefined =>
  exam.faults.find(({ fault }) => kinds.includes(fault.kind) && fault.target === target);

/** The fault on the way between two addresses or machines. A cut comes before one that only delays or loses packets. */
export function faultBetween(exam: Examination, one: string, others: readonly string[]): Cause | undefined {
  const found = exam.faults.filter(({ id }) => {
    const sides = exam.kernel.disturbances?.active.get(id);
    return sides && 'a' in sides && others.some((other) => leads(sides, one, other) || leads(sides, other, one));
  });
  const worst = found.find(({ fault }) => fault.kind === 'partition') ?? found[0];
  return worst && causeOfFault(exam, worst);
}

/** A machine is known by its Node, if it has one. */
export function machineKey(exam: Examination, name: string): string {
  const key = keyOf('Node', '', name);
  return exam.object(key) ? key : `machine@${name}`;
}

function subjectOf(exam: Examination, fault: Fault): string {
  const [target = ''] = [fault.target ?? []].flat();
  switch (FAULT_KINDS[fault.kind]?.on) {
    case 'zone':
      return `zone/${target}`;
    case 'image':
      return 'registry';
    case 'pod':
      return keyOf('Pod', podNamed(fault).namespace, podNamed(fault).pod);
    case 'balancer':
    case 'cluster':
      return 'cloud';
    default:
      return exam.kernel.machines.has(target) ? machineKey(exam, target) : target;
  }
}
