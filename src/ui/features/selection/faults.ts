/** What one click breaks, or switches on again. */

import type { Pod } from '../../../model/api/generated/types.ts';
import type { ActiveFault, Fault, MachineView } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { wiresOf } from '../../../model/state/links.ts';
import { powerCutsOf } from '../../../model/state/power-cuts.ts';
import type { Selection } from '../../../model/state/selection.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { canCrash } from '../../session/crashable.ts';
import { startDrawing } from '../../session/partition-drawing.ts';
import { isRunning, sideNamed } from '../../session/sides.ts';
import { openBreak } from '../../session/view.ts';
import { LABELS } from '../actions/labels.ts';
import type { Choice, Offer } from './choice.ts';
import type { Subject } from './subject.ts';

type Id = Exclude<keyof typeof LABELS, 'lessons'>;

/** The agents of a node, each with the action and the kind of fault that stop it. */
const AGENTS: readonly { readonly component: string; readonly id: Id; readonly kind: string }[] = [
  { component: 'kubelet', id: 'kubelet-stop', kind: 'kubelet-stop' },
  { component: 'containerd', id: 'runtime-stop', kind: 'runtime-stop' },
  { component: 'kube-proxy', id: 'proxy-stop', kind: 'kube-proxy-stop' },
];

const injecting = (id: Id, fault: Fault): Offer => ({
  id,
  label: LABELS[id],
  isDanger: true,
  acts: [{ act: 'inject', fault }],
});

const healing = (id: Id, faults: readonly ActiveFault[]): Offer[] =>
  faults.length === 0 ? [] : [{ id, label: LABELS[id], acts: faults.map((one) => ({ act: 'heal', id: one.id })) }];

/** A component that is down with its machine is started by switching that on. */
export function restoring({ mirror, selection, machine, address }: Subject): Offer[] {
  const power = powerCutsOf(mirror, address === undefined ? machine?.name : hostOf(address));
  const own = mirror.faults.filter((fault) => concerns(fault, selection) && !power.includes(fault));
  const partitions = own.filter(({ fault }) => fault.kind === 'partition');
  const stops = own.filter(
    ({ fault }) => fault.kind === 'component-crash' || AGENTS.some(({ kind }) => kind === fault.kind),
  );
  return [
    ...healing('power-on', power),
    ...healing('reconnect', partitions),
    ...healing('start', address === undefined ? [] : stops),
  ];
}

export function machineFaults(mirror: Mirror, { name: target, zone, powered }: MachineView): Offer[] {
  if (!powered) return [];
  const agents = AGENTS.filter(({ component }) => isRunning(mirror, `${component}@${target}`));
  return [
    injecting('power-off', { kind: 'node-power-off', target }),
    ...(zone === undefined ? [] : [injecting('zone-off', { kind: 'zone-outage', target: zone })]),
    injecting('reboot', { kind: 'node-reboot', target }),
    ...agents.map(({ id, kind }) => injecting(id, { kind, target })),
  ];
}

export function componentFaults(mirror: Mirror, target: string): Offer[] {
  if (!isRunning(mirror, target)) return [];
  if (canCrash(target))
    return [
      injecting('component-stop', { kind: 'component-crash', target, stay: true }),
      injecting('component-crash', { kind: 'component-crash', target }),
    ];
  const own = AGENTS.filter(({ component }) => component === componentOf(target));
  return own.map(({ id, kind }) => injecting(id, { kind, target: hostOf(target) }));
}

export function cuts({ mirror, selection, machine }: Subject): Offer[] {
  const name = sideNamed(mirror, selection);
  if (name === undefined) return [];
  const present = mirror.faults.filter(
    ({ fault }) => fault.kind === 'partition' && [fault.target].flat().includes(name),
  );
  if (present.some(({ fault }) => fault.to === undefined)) return [];
  const whole = injecting('cut-off', { kind: 'partition', target: [name] });
  if (machine?.role !== 'worker' || present.length > 0) return [whole];
  // Only these processes are cut off, so that requests still pass between the machines.
  const to = mirror.addresses().filter((address) => ['apiserver', 'load-balancer'].includes(componentOf(address)));
  return [injecting('cut-from-control-plane', { kind: 'partition', target: [name], to }), whole];
}

export function podFaults(mirror: Mirror, { metadata, spec, status }: Pod): Offer[] {
  const target = `${metadata.namespace}/${metadata.name}`;
  const image = spec.containers[0]?.image;
  const isImageGone = mirror.faults.some(({ fault }) => fault.kind === 'image-pull-error' && fault.target === image);
  const offers: Offer[] = [];
  // The API goes on calling a pod Running after its machine has lost power.
  const isRunning = status?.phase === 'Running' && mirror.machine(spec.nodeName ?? '')?.powered === true;
  if (isRunning)
    offers.push(
      injecting('container-crash', { kind: 'container-crash', target }),
      injecting('container-oom', { kind: 'container-oom', target }),
    );
  if (image !== undefined && !isImageGone)
    offers.push(injecting('image-gone', { kind: 'image-pull-error', target: image }));
  const isFailing = mirror.faults.some(({ fault }) => fault.kind === 'probe-fail' && fault.target === target);
  if (isRunning && !isFailing && spec.containers.some(({ readinessProbe }) => readinessProbe))
    offers.push(injecting('probe-fail', { kind: 'probe-fail', target }));
  return offers;
}

/** The faults that take more than one click. */
export function otherFaults({ session, mirror, selection, machine, pod, address }: Subject): Choice[] {
  const side = sideNamed(mirror, selection);
  const hasFaults = address !== undefined && (canCrash(address) || /^(kubelet|containerd|cloud)@/.test(address));
  const choices: Choice[] = [];
  if (side !== undefined)
    choices.push({ id: 'draw-cut', label: LABELS['draw-cut'], run: () => startDrawing(session, { a: [side] }) });
  if (machine || pod || hasFaults)
    choices.push({ id: 'break-more', label: LABELS['break-more'], run: () => openBreak(session, selection) });
  return choices;
}

/** Whether a fault was done to this thing. */
function concerns({ fault }: ActiveFault, thing: Selection): boolean {
  const targets = [fault.target ?? [], fault.to ?? []].flat();
  switch (thing.type) {
    case 'object': {
      const { kind, namespace, name } = splitKey(thing.key);
      const full = `${namespace}/${name}`;
      if (kind === 'Node') return targets.includes(name);
      if (kind === 'Service') return fault.kind === 'cloud-lb-stop' && targets.includes(full);
      return kind === 'Pod' && targets.some((target) => target === full || target.startsWith(`${full}/`));
    }
    case 'machine':
      return targets.includes(thing.name);
    case 'component': {
      const component = componentOf(thing.address);
      if (targets.includes(wiresOf(thing.address))) return true;
      if (component === 'cloud') return fault.kind.startsWith('cloud-');
      const agent = AGENTS.find(({ kind }) => kind === fault.kind);
      return agent?.component === component && targets.includes(hostOf(thing.address));
    }
    default:
      return false;
  }
}
