import type { Mirror } from '../../../mirror/mirror.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import type { ActiveFault, Fault } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { wiresOf } from '../../../model/machines/links.ts';
import { powerCutsOf } from '../../../model/machines/power-cuts.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { MachineCommand } from '../../../model/protocol/act.ts';
import type { Selection } from '../../../model/protocol/selection.ts';
import { attempt } from '../../session/cluster.ts';
import { canCrash } from '../../session/crashable.ts';
import { startDrawing } from '../../session/partition-drawing.ts';
import type { Session } from '../../session/session.ts';
import { openBreak, selectedNode } from '../../session/view.ts';
import { type Action, connected } from './action.ts';
import { CLOUD_ACTIONS } from './cloud-actions.ts';
import { LABELS } from './labels.ts';

/** What can be done with an object. */
export const OBJECT_ACTIONS: readonly Action[] = [
  {
    id: 'delete',
    label: LABELS.delete,
    keys: ['Delete'],
    group: 'object',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) && target?.type === 'object' && session.mirror.object(target.key) !== undefined,
    run: (session, target) => {
      if (target?.type !== 'object') return;
      const { kind, namespace, name } = splitKey(target.key);
      const apiVersion = session.mirror.object(target.key)?.apiVersion;
      void attempt(session, { act: 'delete', ref: { apiVersion, kind, namespace, name } });
    },
  },
  {
    id: 'cordon',
    label: LABELS.cordon,
    group: 'object',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) && nodeObject(session.mirror, target) !== undefined && !isCordoned(session.mirror, target),
    run: (session, target) => cordon(session, target, true),
  },
  {
    id: 'uncordon',
    label: LABELS.uncordon,
    group: 'object',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isCordoned(session.mirror, target),
    run: (session, target) => cordon(session, target, false),
  },
  machineAction('add-machine', 'add'),
  machineAction('add-bare-machine', 'addBare'),
  machineAction('remove-machine', 'remove'),
];

/** What can be broken, and healed. */
export const FAULT_ACTIONS: readonly Action[] = [
  {
    id: 'power-off',
    label: LABELS['power-off'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isPowered(session.mirror, machineOf(target)) === true,
    run: (session, target) => inject(session, { kind: 'node-power-off', target: machineOf(target) }),
  },
  {
    id: 'zone-off',
    label: LABELS['zone-off'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && poweredZoneOf(session.mirror, target) !== undefined,
    run: (session, target) => inject(session, { kind: 'zone-outage', target: poweredZoneOf(session.mirror, target) }),
  },
  {
    id: 'power-on',
    label: LABELS['power-on'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isPowered(session.mirror, machineOf(target)) === false,
    run: (session, target) => healNode(session, machineOf(target)),
  },
  {
    id: 'reboot',
    label: LABELS.reboot,
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isPowered(session.mirror, machineOf(target)) === true,
    run: (session, target) => inject(session, { kind: 'node-reboot', target: machineOf(target) }),
  },
  {
    id: 'kubelet-stop',
    label: LABELS['kubelet-stop'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isRunning(session.mirror, agentOf(target, 'kubelet')),
    run: (session, target) =>
      inject(session, { kind: 'kubelet-stop', target: hostOf(agentOf(target, 'kubelet') ?? '') }),
  },
  {
    id: 'runtime-stop',
    label: LABELS['runtime-stop'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isRunning(session.mirror, agentOf(target, 'containerd')),
    run: (session, target) =>
      inject(session, { kind: 'runtime-stop', target: hostOf(agentOf(target, 'containerd') ?? '') }),
  },
  {
    id: 'proxy-stop',
    label: LABELS['proxy-stop'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) && target?.type !== 'component' && isRunning(session.mirror, agentOf(target, 'kube-proxy')),
    run: (session, target) =>
      inject(session, { kind: 'kube-proxy-stop', target: hostOf(agentOf(target, 'kube-proxy') ?? '') }),
  },
  {
    id: 'cut-off',
    label: LABELS['cut-off'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) && sideNamed(session.mirror, target) !== undefined && !isCutOff(session.mirror, target),
    run: (session, target) => inject(session, { kind: 'partition', target: [sideNamed(session.mirror, target) ?? ''] }),
  },
  {
    id: 'reconnect',
    label: LABELS.reconnect,
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && isCutOff(session.mirror, target),
    run: (session, target) => {
      for (const { id } of cutsOf(session.mirror, target)) void attempt(session, { act: 'heal', id });
    },
  },
  {
    id: 'component-crash',
    label: LABELS['component-crash'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) &&
      target?.type === 'component' &&
      canCrash(target.address) &&
      isRunning(session.mirror, target.address),
    run: (session, target) => {
      if (target?.type === 'component') inject(session, { kind: 'component-crash', target: target.address });
    },
  },
  {
    id: 'component-stop',
    label: LABELS['component-stop'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) &&
      target?.type === 'component' &&
      canCrash(target.address) &&
      isRunning(session.mirror, target.address),
    run: (session, target) => {
      if (target?.type === 'component')
        inject(session, { kind: 'component-crash', target: target.address, stay: true });
    },
  },
  {
    id: 'container-crash',
    label: LABELS['container-crash'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && podOf(session.mirror, target)?.status?.phase === 'Running',
    run: (session, target) => inject(session, { kind: 'container-crash', target: podName(target) }),
  },
  {
    id: 'container-oom',
    label: LABELS['container-oom'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && podOf(session.mirror, target)?.status?.phase === 'Running',
    run: (session, target) => inject(session, { kind: 'container-oom', target: podName(target) }),
  },
  {
    id: 'image-gone',
    label: LABELS['image-gone'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) &&
      imageOf(session.mirror, target) !== undefined &&
      !isGone(session.mirror, imageOf(session.mirror, target)),
    run: (session, target) => inject(session, { kind: 'image-pull-error', target: imageOf(session.mirror, target) }),
  },
  {
    id: 'probe-fail',
    label: LABELS['probe-fail'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) &&
      podOf(session.mirror, target)?.spec?.containers.some((container) => container.readinessProbe !== undefined) ===
        true,
    run: (session, target) => inject(session, { kind: 'probe-fail', target: podName(target) }),
  },
  ...CLOUD_ACTIONS,
  {
    id: 'registry-down',
    label: LABELS['registry-down'],
    group: 'fault',
    enabled: (session) => connected(session) && !isGone(session.mirror, undefined),
    run: (session) => inject(session, { kind: 'image-pull-error' }),
  },
  {
    id: 'draw-cut',
    label: LABELS['draw-cut'],
    keys: ['x'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) && (target === null || sideNamed(session.mirror, target) !== undefined),
    run: (session, target) => {
      const name = sideNamed(session.mirror, target);
      startDrawing(session, { a: name === undefined ? [] : [name] });
    },
  },
  {
    id: 'break-more',
    label: LABELS['break-more'],
    group: 'fault',
    needsTarget: true,
    enabled: (session, target) => connected(session) && canBreak(session.mirror, target),
    run: (session, target) => openBreak(session, target ?? session.view.getState().selection),
  },
  {
    id: 'heal-all',
    label: LABELS['heal-all'],
    group: 'fault',
    enabled: (session) => connected(session) && session.mirror.faults.length + session.mirror.planned.length > 0,
    run: (session) => void attempt(session, { act: 'heal' }),
  },
];

function inject(session: Session, fault: Fault): void {
  void attempt(session, { act: 'inject', fault });
}

function healNode(session: Session, name: string | undefined): void {
  for (const { id } of powerCutsOf(session.mirror, name)) void attempt(session, { act: 'heal', id });
}

function machineOf(target: Selection | null): string | undefined {
  if (target?.type === 'machine') return target.name;
  return selectedNode(target);
}

function poweredZoneOf(mirror: Mirror, target: Selection | null): string | undefined {
  const machine = mirror.machine(machineOf(target) ?? '');
  return machine?.powered ? machine.zone : undefined;
}

const isPowered = (mirror: Mirror, name: string | undefined): boolean | undefined =>
  name === undefined ? undefined : mirror.machine(name)?.powered;

/** In a large cluster the page knows most nodes' agents only from their machines. */
const isRunning = (mirror: Mirror, address: string | undefined): boolean =>
  address !== undefined &&
  (mirror.component(address)?.running ?? mirror.machine(hostOf(address))?.running.includes(componentOf(address))) ===
    true;

/** The address of a node's agent: of that agent itself, or of the node that it is on. */
function agentOf(target: Selection | null, agent: 'kubelet' | 'containerd' | 'kube-proxy'): string | undefined {
  if (target?.type === 'component') return componentOf(target.address) === agent ? target.address : undefined;
  const machine = machineOf(target);
  return machine === undefined ? undefined : `${agent}@${machine}`;
}

function nodeObject(mirror: Mirror, target: Selection | null): Node | undefined {
  const name = selectedNode(target);
  return name === undefined ? undefined : mirror.object<Node>(`Node//${name}`);
}

const isCordoned = (mirror: Mirror, target: Selection | null): boolean =>
  nodeObject(mirror, target)?.spec?.unschedulable === true;

/** They are in the menu of a worker. */
function machineAction(id: 'add-machine' | 'add-bare-machine' | 'remove-machine', what: MachineCommand['do']): Action {
  return {
    id,
    label: LABELS[id],
    group: 'object',
    needsTarget: true,
    enabled: (session, target) =>
      connected(session) && session.mirror.machine(selectedNode(target) ?? '')?.role === 'worker',
    run: (session, target) =>
      void attempt(session, {
        act: 'machine',
        command: { do: what, ...(what === 'remove' && { name: selectedNode(target) }) },
      }),
  };
}

function cordon(session: Session, target: Selection | null, unschedulable: boolean): void {
  const node = selectedNode(target);
  if (node !== undefined) void attempt(session, { act: 'cordon', node, unschedulable });
}

function podOf(mirror: Mirror, target: Selection | null): Pod | undefined {
  if (target?.type !== 'object' || splitKey(target.key).kind !== 'Pod') return undefined;
  return mirror.object<Pod>(target.key);
}

function podName(target: Selection | null): string | undefined {
  if (target?.type !== 'object') return undefined;
  const { namespace, name } = splitKey(target.key);
  return `${namespace}/${name}`;
}

/** The image of the first container. */
const imageOf = (mirror: Mirror, target: Selection | null): string | undefined =>
  podOf(mirror, target)?.spec?.containers[0]?.image;

const isGone = (mirror: Mirror, image: string | undefined): boolean =>
  mirror.faults.some(({ fault }) => fault.kind === 'image-pull-error' && fault.target === image);

/** What a machine or component is called where the wires are meant; undefined for one that is down. */
export function sideNamed(mirror: Mirror, target: Selection | null): string | undefined {
  if (target?.type === 'component') return isRunning(mirror, target.address) ? wiresOf(target.address) : undefined;
  const machine = machineOf(target);
  return isPowered(mirror, machine) === true ? machine : undefined;
}

/** Cuts between it and everything else. */
function cutsOf(mirror: Mirror, target: Selection | null): readonly ActiveFault[] {
  const name = target?.type === 'component' ? wiresOf(target.address) : machineOf(target);
  return mirror.faults.filter(
    ({ fault }) => fault.kind === 'partition' && fault.to === undefined && [fault.target].flat().includes(name),
  );
}

const isCutOff = (mirror: Mirror, target: Selection | null): boolean => cutsOf(mirror, target).length > 0;

/** Whether there is any kind of fault for it. */
const canBreak = (mirror: Mirror, target: Selection | null): boolean =>
  target?.type === 'component'
    ? canCrash(target.address) || AGENTS.has(componentOf(target.address))
    : machineOf(target) !== undefined || podOf(mirror, target) !== undefined;

const AGENTS = new Set(['kubelet', 'containerd', 'cloud']);
