/** What stands around the API server: the reader, the other components, and the machines that they run on. */

import type { Service } from '../../../model/api/generated/types.ts';
import { showsPart } from '../../../model/lessons/shown-parts.ts';
import { componentOf, programAt } from '../../../model/machines/address.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import { type ComponentView, viewOf } from '../../../model/views/components.ts';
import { controllerTitle } from '../../kit/controllers.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import { OVERDUE_SECONDS, secondsSinceHeartbeat } from '../../kit/heartbeats.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { foremost, nodeStatus, replicasOf } from '../../kit/status.ts';
import { SHARED, TEXT } from '../text.ts';
import { isOff } from './columns.ts';
import { COMPONENT_NAMES, type Component, outageOf } from './components.ts';

export interface Part {
  /** The name of a component of the control plane, `kubectl`, or the address of another process. */
  readonly id: string;
  readonly name: string;
  /** What it does, or why it cannot. A part without it takes one line. */
  readonly says?: string;
  readonly mode: 'idle' | 'down' | 'absent';
  readonly icon: IconName;
  /** Empty unless there are several. */
  readonly replicas: readonly ComponentView[];
  /** Where its replicas are not listed, they are stacked behind it. */
  readonly copies?: number;
  readonly options: BoxOptions;
}

export interface Plane {
  /** These reach the API server from outside the control plane. */
  readonly clients: readonly Part[];
  readonly machines: readonly string[];
  readonly controllers: readonly Part[];
  readonly apiserver: Part;
  readonly etcd?: Part;
  /** The cloud, and its offer of a public address while no Service has asked for one. */
  readonly outside: readonly Part[];
  /** Below the nodes: the room beside the API server, if that is not half of all. */
  readonly sideWidth?: number;
}

const MOST_PROGRAMS = 2;
const CLOUD_CONTROLLER = 'cloud-controller-manager';

export function planeOf(sheet: Sheet, nodes: readonly string[]): Plane {
  const { state, focus } = sheet;
  const shows = (part: string): boolean => showsPart(focus.only, part);
  const hosts = ['apiserver', 'etcd'].flatMap((one) => replicasOf(state, one).map(({ host }) => host));
  const cloud = shows('cloud') ? replicasOf(state, 'cloud')[0] : undefined;
  const controllers = (['controller-manager', 'scheduler', CLOUD_CONTROLLER] as const).filter((one) =>
    shows(one === CLOUD_CONTROLLER ? 'cloud' : one),
  );
  return {
    clients: [
      ...(shows('kubectl') ? [you(sheet)] : []),
      ...state.addresses().filter(programAt).slice(-MOST_PROGRAMS).map(program),
      ...replicasOf(state, 'load-balancer').map(balancer),
    ],
    machines: state
      .machineNames()
      .filter((name) => state.machine(name)?.role === 'control-plane' || hosts.includes(name)),
    controllers: controllers.map((one) => componentPart(sheet, one, nodes)),
    apiserver: componentPart(sheet, 'apiserver', nodes),
    etcd: shows('etcd') ? componentPart(sheet, 'etcd', nodes) : undefined,
    outside: cloud ? [cloudPart(cloud), ...addressOffer(sheet)] : [],
  };
}

/** A projector has room for the components. The rest is left out for as long as it works. */
export function forProjector({ state }: Sheet, plane: Plane): Plane {
  const isDown = ({ mode }: Part): boolean => mode === 'down';
  return {
    ...plane,
    clients: plane.clients.filter((part) => isDown(part) || programAt(part.id)),
    machines: plane.machines.filter((name) => state.machine(name)?.role === 'control-plane' || isOff(state, name)),
    controllers: plane.controllers.filter(({ mode }) => mode !== 'absent'),
    outside: plane.outside.filter(isDown),
  };
}

const SINGLE = { mode: 'idle', replicas: [] } as const;

const you = (sheet: Sheet): Part => ({
  ...SINGLE,
  id: 'kubectl',
  name: TEXT.plane.you,
  icon: 'terminal',
  options: {
    term: 'kubectl',
    label: sheet.offers('kubectl') ? SHARED.you.terminal : SHARED.you.kubectl,
    action: { do: 'terminal' },
  },
});

function program(id: string): Part {
  const name = programAt(id) ?? '';
  return { ...SINGLE, id, name, icon: 'controller-manager', options: { label: SHARED.you.program({ name }) } };
}

function balancer(process: ComponentView): Part {
  const { address, running } = process;
  const { backends = [] } = viewOf(process, 'load-balancer') ?? {};
  const up = backends.filter((backend) => backend.up).length;
  const label = running ? SHARED.balancer.label(up, backends.length) : `${SHARED.balancer.title}, ${SHARED.down}`;
  return {
    ...SINGLE,
    id: address,
    name: TEXT.plane.balancer,
    mode: running ? 'idle' : 'down',
    icon: 'balancer',
    options: { label, term: 'load balancer', selects: { type: 'component', address } },
  };
}

function cloudPart(process: ComponentView): Part {
  const { address } = process;
  const { api = 'failing', balancers = [], counts } = viewOf(process, 'cloud') ?? {};
  const stock = counts?.disks
    ? TEXT.plane.cloudHas(balancers.length, counts.disks)
    : SHARED.cloud.balancers(balancers.length);
  const says = api === 'works' ? stock : SHARED.cloud.api[api];
  return {
    ...SINGLE,
    id: address,
    name: SHARED.cloud.title,
    says,
    mode: api === 'works' ? 'idle' : 'down',
    icon: 'cloud',
    options: { label: `${SHARED.cloud.title}, ${says}`, selects: { type: 'component', address } },
  };
}

function addressOffer(sheet: Sheet): Part[] {
  const { state } = sheet;
  const id = 'cloud/offer';
  const services = state.keysOfKind('Service').filter((key) => !isSystemKey(key));
  if (!sheet.offers(id) || objectsOf<Service>(state, services).some(({ spec }) => spec.type === 'LoadBalancer'))
    return [];
  const options: BoxOptions = { label: SHARED.cloud.ask, action: { do: 'ask-for-address', services } };
  return [{ ...SINGLE, id, name: TEXT.plane.publicAddress, mode: 'absent', icon: 'plus', options }];
}

const DETAILS: Readonly<Record<Component, Pick<BoxOptions, 'term' | 'opens'>>> = {
  apiserver: { term: 'API server', opens: 'control-plane/api-server' },
  etcd: { term: 'etcd', opens: 'control-plane/etcd' },
  scheduler: { term: 'scheduler', opens: 'control-plane/scheduler' },
  'controller-manager': { term: 'controller manager', opens: 'control-plane/controllers' },
  'cloud-controller-manager': { term: 'cloud controller manager', opens: 'control-plane/cloud-controllers' },
};

export function componentPart(sheet: Sheet, component: Component, nodes: readonly string[]): Part {
  const { state } = sheet;
  const isOfCloud = component === CLOUD_CONTROLLER;
  const part = {
    ...SINGLE,
    id: component,
    name: COMPONENT_NAMES[component],
    icon: isOfCloud ? 'cloud' : component,
  } as const;
  const spoken = isOfCloud ? SHARED.cloudController.title : part.name;
  const replicas = replicasOf(state, component);
  const process = foremost(replicas);
  if (process === undefined) {
    const says = SHARED.cloudController.absent;
    const selects = isOfCloud ? ({ type: 'ghost', component } as const) : undefined;
    return {
      ...part,
      says,
      mode: 'absent',
      options: { term: DETAILS[component].term, label: `${spoken}, ${says}`, selects },
    };
  }
  const outage = outageOf(state, component);
  const says = outage ?? (component === 'controller-manager' ? controllersWork(sheet, nodes) : TEXT.jobs[component]);
  const status = component === 'etcd' ? SHARED.etcd.revisionIs(state.etcdRevision) : SHARED.running;
  return {
    ...part,
    says,
    mode: outage ? 'down' : 'idle',
    replicas: replicas.length > 1 ? replicas : [],
    options: {
      ...DETAILS[component],
      label: process.running ? `${spoken}, ${status}, ${says}` : `${spoken}, ${SHARED.down}`,
      selects: { type: 'component', address: process.address },
    },
  };
}

/** The controller that acts in this step, or else how long one has been waiting for a node that it still takes for Ready. */
function controllersWork({ state, focus: { step } }: Sheet, nodes: readonly string[]): string {
  const [acting] = step?.actors.some((one) => componentOf(one) === 'controller-manager')
    ? (step.controllers ?? [])
    : [];
  if (acting !== undefined) return controllerTitle(acting);
  const silent = nodes.find(
    (node) => state.machine(node)?.running.includes('kubelet') === false && nodeStatus(state, node).isReady,
  );
  const seconds = secondsSinceHeartbeat(state, silent ?? '') ?? 0;
  return silent && seconds > OVERDUE_SECONDS
    ? TEXT.plane.silent(shortHost(silent), seconds)
    : TEXT.jobs['controller-manager'];
}
