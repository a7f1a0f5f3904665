/** What stands around the API server: the reader, the other components, and the machines that they run on. */

import type { Lease, Service } from '../../../model/api/generated/types.ts';
import { isReadersProgram, programAt } from '../../../model/machines/address.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { type ComponentView, viewOf } from '../../../model/views/components.ts';
import { virtualTime } from '../../kit/api-time.ts';
import type { IconName } from '../../kit/drawing/icons.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { includes } from '../../kit/staging.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import type { Parts } from '../parts.ts';
import { SHARED, TEXT } from '../text.ts';
import { COMPONENT_NAMES, type Component, outageOf } from './components.ts';
import { upgradedServerOf } from './versions.ts';
import { clockText } from './waits.ts';

export interface Member {
  /** The name of a component of the control plane, `kubectl`, or the address of another process. */
  readonly id: string;
  /** From the longest to the shortest. Without any, it is only its icon. */
  readonly names: readonly string[];
  /** What it holds, or why it cannot work, from the longest to the shortest. */
  readonly says?: readonly string[];
  /** A button that is the one thing to try is drawn as if it were acting. */
  readonly mode: 'idle' | 'acting' | 'down' | 'absent';
  readonly icon: IconName;
  /** In a line that is too narrow, it gives up its name before the others' names are cut. */
  readonly canBeIcon?: boolean;
  /** Empty unless there are several. */
  readonly replicas: readonly ComponentView[];
  readonly options: BoxOptions;
}

export interface Plane {
  readonly you?: Member;
  /** Real programs that use the API server. */
  readonly programs: readonly Member[];
  /** It stands in front of several API servers. */
  readonly balancer?: Member;
  /** Those that have a plate. A machine that runs only etcd has its plug at its member instead. */
  readonly machines: readonly string[];
  /** The controller manager and the scheduler. */
  readonly controllers: readonly Member[];
  readonly cloudController?: Member;
  readonly apiserver: Member;
  readonly etcd?: Member;
  /** The cloud, and buttons such as its offer of a public address. */
  readonly outside: readonly Member[];
}

const MOST_PROGRAMS = 2;
const CLOUD_CONTROLLER = 'cloud-controller-manager';

/** An empty cluster in free play is about its architecture, so it also shows the component that it lacks. */
export function planeOf(sheet: Sheet, parts: Parts, isEmpty: boolean): Plane {
  const { state, focus } = sheet;
  const hosts = replicasOf(state, 'apiserver').map(({ host }) => host);
  const cloud = parts.has('cloud') ? replicasOf(state, 'cloud')[0] : undefined;
  const isAskedFor =
    parts.has('absent') ||
    (isEmpty && parts.has('system') && (includes(focus, 'extras') || includes(focus, 'creation'))) ||
    (focus.selection?.type === 'ghost' && !['users', 'registry'].includes(focus.selection.component));
  const hasManager = parts.has('cloud') && (isAskedFor || replicasOf(state, CLOUD_CONTROLLER).length > 0);
  const [balancer] = replicasOf(state, 'load-balancer');
  const member = (component: Component): Member =>
    parts.has('starting') ? whileStarting(memberOf(state, component, parts)) : memberOf(state, component, parts);
  return {
    you: parts.has('kubectl') ? you(sheet) : undefined,
    programs: state.addresses().filter(isReadersProgram).slice(-MOST_PROGRAMS).map(program),
    balancer: balancer && balancerOf(balancer),
    machines: state
      .machineNames()
      .filter((name) => state.machine(name)?.role === 'control-plane' || hosts.includes(name)),
    controllers: (['controller-manager', 'scheduler'] as const).filter((one) => parts.has(one)).map(member),
    cloudController: hasManager ? memberOf(state, CLOUD_CONTROLLER, parts) : undefined,
    apiserver: member('apiserver'),
    etcd: parts.has('etcd') ? member('etcd') : undefined,
    outside: cloud ? [cloudOf(cloud), ...addressOffer(sheet)] : [],
  };
}

const SINGLE = { mode: 'idle', replicas: [] } as const;

const you = (sheet: Sheet): Member => ({
  ...SINGLE,
  id: 'kubectl',
  names: [TEXT.plane.you, 'kubectl'],
  icon: 'terminal',
  options: {
    term: 'kubectl',
    label: sheet.offers('kubectl') ? SHARED.you.terminal : SHARED.you.kubectl,
    action: { do: 'terminal' },
  },
});

function program(id: string): Member {
  const name = programAt(id) ?? '';
  return { ...SINGLE, id, names: [name], icon: 'controller-manager', options: { label: SHARED.you.program({ name }) } };
}

function balancerOf(process: ComponentView): Member {
  const { address, running } = process;
  const { backends = [] } = viewOf(process, 'load-balancer') ?? {};
  const up = backends.filter((backend) => backend.up).length;
  const label = running ? SHARED.balancer.label(up, backends.length) : `${SHARED.balancer.title}, ${SHARED.down}`;
  return {
    ...SINGLE,
    id: address,
    names: [],
    mode: running ? 'idle' : 'down',
    icon: 'balancer',
    options: { label, tooltip: label, selects: { type: 'component', address } },
  };
}

function cloudOf(process: ComponentView): Member {
  const { address } = process;
  const { api = 'failing', balancers = [], counts } = viewOf(process, 'cloud') ?? {};
  const stock = counts?.disks
    ? TEXT.plane.cloudHas(balancers.length, counts.disks)
    : SHARED.cloud.balancers(balancers.length);
  const label = `${SHARED.cloud.title}, ${api === 'works' ? stock : SHARED.cloud.api[api]}`;
  return {
    ...SINGLE,
    id: address,
    names: [SHARED.cloud.title],
    mode: api === 'works' ? 'idle' : 'down',
    icon: 'cloud',
    options: { label, tooltip: label, selects: { type: 'component', address } },
  };
}

function addressOffer(sheet: Sheet): Member[] {
  const { state } = sheet;
  const id = 'cloud/offer';
  const services = state.keysOfKind('Service').filter((key) => !isSystemKey(key));
  if (!sheet.offers(id) || objectsOf<Service>(state, services).some(({ spec }) => spec.type === 'LoadBalancer'))
    return [];
  const options: BoxOptions = { label: SHARED.cloud.ask, action: { do: 'ask-for-address', services } };
  return [{ ...SINGLE, id, names: [TEXT.plane.publicAddress], mode: 'absent', icon: 'plus', options }];
}

const DETAILS: Readonly<Record<Component, Pick<BoxOptions, 'term' | 'opens'>>> = {
  apiserver: { term: 'API server', opens: 'control-plane/api-server' },
  etcd: { term: 'etcd', opens: 'control-plane/etcd' },
  scheduler: { term: 'scheduler', opens: 'control-plane/scheduler' },
  'controller-manager': { term: 'controller manager', opens: 'control-plane/controllers' },
  'cloud-controller-manager': { term: 'cloud controller manager', opens: 'control-plane/cloud-controllers' },
};

function namesOf(component: Component): string[] {
  const name = COMPONENT_NAMES[component];
  if (component === CLOUD_CONTROLLER) return [SHARED.cloudController.title, name, TEXT.plane.cloud];
  return component === 'controller-manager' ? [name, TEXT.controllers] : [name];
}

function memberOf(state: ClusterState, component: Component, parts: Parts): Member {
  const isOfCloud = component === CLOUD_CONTROLLER;
  const names = namesOf(component);
  const member = { ...SINGLE, id: component, names, icon: isOfCloud ? 'cloud' : component } as const;
  const replicas = replicasOf(state, component);
  const process = foremost(replicas);
  if (process === undefined) {
    const label = `${names[0]}, ${SHARED.cloudController.absent}`;
    const selects = isOfCloud ? ({ type: 'ghost', component } as const) : undefined;
    return { ...member, mode: 'absent', options: { term: DETAILS[component].term, label, selects } };
  }
  const outage = outageOf(state, component);
  const status = component === 'etcd' ? SHARED.etcd.revisionIs(state.etcdRevision) : SHARED.running;
  const spoken = process.running ? [status, outage ?? TEXT.jobs[component]] : [SHARED.down];
  return {
    ...member,
    says: sayingsOf(state, component, outage, parts),
    mode: outage ? 'down' : 'idle',
    replicas: replicas.length > 1 ? replicas : [],
    options: {
      ...DETAILS[component],
      label: [names[0], ...spoken].join(', '),
      selects: { type: 'component', address: process.address },
    },
  };
}

function whileStarting(member: Member): Member {
  if (member.mode === 'idle') return member;
  const options = { ...member.options, label: `${member.names[0]}, ${TEXT.starting}` };
  return { ...member, mode: 'absent', says: [TEXT.starting], replicas: [], options };
}

function sayingsOf(state: ClusterState, component: Component, outage: string | undefined, parts: Parts): string[] {
  if (component === 'apiserver') {
    const host = foremost(replicasOf(state, component))?.host ?? '';
    // The numbers of its replicas follow these words.
    const usual = replicasOf(state, component).length > 1 ? TEXT.plane.replicas : TEXT.plane.knows;
    if (outage === undefined) return [upgradedServerOf(state, host, parts) ?? usual];
    const time = clockText(Math.floor((state.now - lastRenewal(state)) / 1000));
    return [
      TEXT.plane.frozen(outage, time),
      outage,
      outage === TEXT.plane.cannotStore ? TEXT.plane.cannotStoreShort : outage,
    ];
  }
  if (outage !== undefined) return component === 'etcd' ? [outage, TEXT.plane.noQuorum] : [outage];
  if (component !== 'etcd') return [];
  const members = replicasOf(state, 'etcd');
  const { voters = members.length, needed = 1 } = viewOf(foremost(members), 'etcd')?.quorum ?? {};
  if (members.length <= 1) return [TEXT.plane.stores];
  return [TEXT.plane.quorum(needed, voters), TEXT.plane.needs(needed, voters), TEXT.plane.quorumShort(needed)];
}

/** The leaders renew their Leases every two seconds, so the latest renewal tells when the last write got through. */
function lastRenewal(state: ClusterState): number {
  const keys = state.keysOfKind('Lease').filter((key) => key.startsWith('Lease/kube-system/'));
  const times = objectsOf<Lease>(state, keys).map(({ spec }) => virtualTime(spec?.renewTime) ?? 0);
  return Math.min(state.now, Math.max(0, ...times));
}
