import type { Pod } from '../../model/api/generated/types.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import type { Endpoint, Hop, Match, Obstacle, Packet, Way } from '../../model/views/packet.ts';
import { CLOUD_HOST } from '../api/client/cloud-api.ts';
import { dropsNewConnection } from '../components/runtime/connection-table.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import { WORLD_ADDRESS } from '../os/network/outside-names.ts';
import { passCloud } from './cloud-network.ts';
import { Passage } from './filter.ts';
import { type MachineNetwork, networkOf } from './machine-network.ts';
import { forbiddenBy } from './policies.ts';
import type { Site } from './site.ts';
import { track } from './tracking.ts';
import { crossing } from './wires.ts';

declare module '../os/node/administration.ts' {
  interface Administration {
    /** For a machine whose rules somebody has edited. */
    editedPassage(machine: MachineNetwork, packet: Packet): Passage;
  }
}

/** A packet goes over so many machines at most: routes may lead in a circle. */
const MAX_MACHINES = 8;
const LOOPBACK = '127.0.0.1';

/**
 * Sends the first packet of a connection from outside or from a machine (from one of its pods, when the packet has a
 * pod's address), and follows it over each machine's rules and routes to where it ends.
 */
export function openWay(site: Site, packet: Packet, from: string, first: string, afterMs = 0): Way {
  const { kernel } = site;
  const itself =
    packet.source === packet.destination && from === first ? networkOf(kernel, first).podAt(packet.source) : undefined;
  // What a pod sends to its own address meets no rule and no policy.
  if (itself !== undefined)
    return { hops: [first, itself].map((place) => ({ place, afterMs, came: packet, goes: packet, matches: [] })) };
  const hops: Hop[] = [];
  let at = afterMs;
  let here = from;
  let next: string | undefined = first;
  let goes = from === first && packet.destination === LOOPBACK ? { ...packet, source: LOOPBACK } : packet;
  while (next !== undefined && hops.length < MAX_MACHINES) {
    const ms = crossing(kernel, here, next, true);
    if (typeof ms !== 'number') return { hops, obstacle: ms };
    at += ms;
    const isOwn = here === next && hops.length === 0;
    const machine = networkOf(kernel, next);
    const passed: Passed =
      next === CLOUD_HOST
        ? { matches: [], ...passCloud(kernel, goes) }
        : pass(site, machine, goes, isOwn && machine.podAt(goes.source) === undefined);
    const { pod, to, obstacle, matches } = passed;
    // A list that has grown has spare room, and the ways of a thousand requests and all their calls are kept.
    hops.push({ place: next, afterMs: at, came: goes, goes: passed.goes, matches: matches.slice() });
    if (obstacle !== undefined) return { hops, obstacle };
    goes = passed.goes;
    if (pod !== undefined) {
      const inside = crossing(kernel, next, next, true) as number;
      hops.push({ place: pod, afterMs: at + inside, came: goes, goes, matches: [] });
    }
    here = next;
    next = to;
  }
  return { hops: hops.slice() };
}

/** What a machine makes of a packet: it goes to one of its pods, to another machine, to itself, or no further. */
interface Passed extends Pick<Hop, 'goes' | 'matches'> {
  readonly pod?: string;
  readonly to?: string;
  readonly obstacle?: Obstacle;
}

function pass(site: Site, machine: MachineNetwork, packet: Packet, isOwn: boolean): Passed {
  const { kernel } = site;
  const { name, tracker } = machine;
  if (tracker !== undefined && dropsNewConnection(tracker, kernel.now, kernel.wallNow(name)))
    return { goes: packet, matches: [], obstacle: { because: 'table-full', machine: name } };
  const { state } = machine;
  const passage = state?.editedRules
    ? part('administration').editedPassage(machine, packet)
    : new Passage(machine, state?.packetFilter ?? null, packet);
  const passed = throughHooks(site, machine, passage, isOwn);
  machine.count(passage.counted);
  // An entry is kept only for a packet that has passed the filter.
  if (passed.obstacle === undefined || passed.obstacle.because === 'nobody-there')
    track(kernel, machine, packet, passed.obstacle === undefined);
  return passed;
}

/** From the wire or a pod a packet meets PREROUTING first, from a process of the machine itself OUTPUT. */
function throughHooks(site: Site, machine: MachineNetwork, passage: Passage, isOwn: boolean): Passed {
  const { name } = machine;
  const { matches, packet } = passage;
  let verdict = passage.through('filter', isOwn ? 'OUTPUT-PRE-DNAT' : 'PREROUTING-PRE-DNAT');
  if (verdict === 'ACCEPT') passage.through('nat', isOwn ? 'OUTPUT' : 'PREROUTING');
  const isForMachine = machine.isLocal(passage.packet.destination);
  if (verdict === 'ACCEPT') verdict = passage.through('filter', isOwn ? 'OUTPUT' : isForMachine ? 'INPUT' : 'FORWARD');
  const stopped = (obstacle: Obstacle): Passed => ({ goes: passage.packet, matches, obstacle });
  if (verdict !== 'ACCEPT') {
    const service = serviceOfRule((matches.at(-1) as Match).rule);
    const because = verdict === 'DROP' ? 'dropped' : 'rejected';
    const isUntold = verdict === 'REJECT' && !machine.tellsRefusal(packet.source);
    return stopped({ because, machine: name, ...(service && { service }), ...(isUntold && { isUntold }) });
  }
  if (isForMachine) return { goes: passage.packet, matches };
  const left = leave(site, machine, passage.packet, matches);
  if (left.obstacle !== undefined) return left;
  passage.through('nat', 'POSTROUTING');
  return passage.isMasqueraded ? { ...left, goes: masqueraded(passage, machine, left.pod !== undefined) } : left;
}

const serviceOfRule = onceForEach(({ fact }: Match['rule']): string | undefined =>
  'service' in fact && fact.say !== 'rule-wrong-port' ? fact.service?.split(':')[0] : undefined,
);

/** Where it goes from here: to a pod of this machine, or by a route to another one. */
function leave(site: Site, machine: MachineNetwork, goes: Packet, matches: readonly Match[]): Passed {
  const { name } = machine;
  const { destination: address } = goes;
  // The way through the internet is not followed.
  if (address === WORLD_ADDRESS) return { goes, matches, obstacle: forbiddenAt(site, machine, goes, undefined) };
  const pod = machine.podAt(address);
  const to = pod === undefined ? machine.routeTo(address) : undefined;
  if (pod === undefined && (to === undefined || to === name)) {
    const because = machine.isOwnRange(address) ? 'nobody-there' : 'no-route';
    return { goes, matches, obstacle: { because, machine: name, address } };
  }
  const { source } = goes;
  // The answer needs a route too.
  if (pod !== undefined && machine.isOfPods(source) && !machine.isOwnRange(source) && !machine.routeTo(source))
    return { goes, matches, obstacle: { because: 'no-route', machine: name, address: source } };
  const obstacle = forbiddenAt(site, machine, goes, pod);
  if (obstacle !== undefined) return { goes, matches, obstacle };
  return pod === undefined ? { goes, matches, to: to as string } : { goes, matches, pod };
}

/** NetworkPolicies are minded on the machines of the pods; what a machine sends its own pods always gets there. */
function forbiddenAt(
  site: Site,
  machine: MachineNetwork,
  packet: Packet,
  pod: string | undefined,
): Obstacle | undefined {
  if (site.list('NetworkPolicy').length === 0) return undefined;
  const sides = [
    ['Egress', machine.podAt(packet.source)],
    ['Ingress', machine.isLocal(packet.source) ? undefined : pod],
  ] as const;
  for (const [direction, key] of sides) {
    const [, namespace = '', name = ''] = key?.split('/') ?? [];
    const of = name === '' ? undefined : site.get('Pod', namespace, name);
    const policies = of && forbiddenBy(site, direction, of as Pod, packet);
    if (policies !== undefined) return { because: 'policy', machine: machine.name, direction, namespace, policies };
  }
  return undefined;
}

/** With the address that the machine has where the packet leaves. */
function masqueraded({ packet, isFullyRandom }: Passage, machine: MachineNetwork, isForPod: boolean): Packet {
  const source = isForPod ? machine.gateway : machine.address;
  if (!isFullyRandom) return { ...packet, source };
  return { ...packet, source, sourcePort: FIRST_FREE_PORT + Math.floor(machine.draw() * FREE_PORTS) };
}

const FIRST_FREE_PORT = 1_024;
const FREE_PORTS = 64_512;

/** The same packet is sent again, because nothing came back: where it was let through before, it goes the same way. */
export function openAgain(site: Site, packet: Packet, from: string, first: string, way: Way, afterMs: number): Way {
  const { hops, obstacle } = way;
  // It has passed the filter, so connection tracking keeps the choice, although nobody has the address.
  if (
    obstacle?.because === 'nobody-there' &&
    obstacle.machine !== CLOUD_HOST &&
    !networkOf(site.kernel, obstacle.machine).podAt(obstacle.address)
  )
    return way;
  const isOnWire = obstacle?.because === 'no-power' || obstacle?.because === 'wire-cut';
  const passed = isOnWire ? hops : hops.slice(0, -1);
  const last = passed.at(-1);
  const next = isOnWire ? undefined : hops.at(-1);
  const to = next?.place ?? (obstacle?.because === 'wire-cut' ? obstacle.to : undefined);
  const machine = obstacle !== undefined && 'machine' in obstacle ? obstacle.machine : first;
  const rest = openWay(site, last?.goes ?? packet, last?.place ?? from, to ?? machine, afterMs + (last?.afterMs ?? 0));
  return { ...rest, hops: [...passed, ...rest.hops] };
}

/** How long a packet of an open connection takes from one place of its way to another, in either direction. */
export function travel(kernel: Kernel, places: readonly string[]): number | Obstacle {
  let ms = 0;
  for (let i = 1; i < places.length; i++) {
    const leg = crossing(kernel, places[i - 1] as string, places[i] as string, false);
    if (typeof leg !== 'number') return leg;
    ms += leg;
  }
  return ms;
}

/** The machine that the last packet came to. */
export const machineOf = ({ hops }: Way): string => hops.findLast(({ place }) => !isPod(place))?.place ?? '';

/** Who is to answer, by the rules or by the address itself: also when the packet did not get there. */
export function endpointOf(kernel: Kernel, way: Way): Endpoint | undefined {
  const { hops, obstacle } = way;
  const last = hops.at(-1);
  if (last === undefined || obstacle?.because === 'dropped' || obstacle?.because === 'rejected') return undefined;
  // The packet has met no rule yet.
  if (obstacle?.because === 'table-full' && hops.every(({ came, goes }) => came.destination === goes.destination))
    return undefined;
  if (last.place === CLOUD_HOST) return undefined;
  const { destination, port } = last.goes;
  const isBeyond = obstacle?.because === 'no-power' || obstacle?.because === 'wire-cut';
  const node = !isBeyond ? machineOf(way) : 'to' in obstacle ? obstacle.to : obstacle.machine;
  const pod = isPod(last.place) ? last.place : kernel.machines.has(node) && networkOf(kernel, node).podAt(destination);
  return { address: `${destination}:${port}`, node, pod: pod || '' };
}

const isPod = (place: string): boolean => place.startsWith('Pod/');
