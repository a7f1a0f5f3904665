/** Who calls whom. All arrows point at the API server, which alone has a line to etcd. */

import { BAD, BRAND, IDLE_WIRE, INK, mix, WIRE } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, right } from '../../kit/geometry.ts';
import type { Wire } from '../../kit/scene.ts';
import { isRecorded } from '../../kit/staging.ts';
import { withStep } from '../../kit/wires.ts';
import { addHeartbeats } from '../drawing/beads.ts';
import type { MapSheet } from '../drawing/shared.ts';
import { wireOf, withFault } from '../drawing/wires.ts';
import { agentHero, componentHero, type Hero, isApiDown, isOut } from './cast.ts';
import type { Layout, NodeLayout } from './layout.ts';

const WIDTH = { usual: 3.2, toRuntime: 5, toEtcd: 11 };
const CALLING = mix(BRAND, 60, IDLE_WIRE);

export function addWires(map: MapSheet, layout: Layout, balancer: { id: string; area: Rect } | undefined): void {
  const { sheet } = map;
  const all = [
    ...planeWires(map, layout),
    ...(balancer ? cloudWire(map, layout, balancer) : []),
    ...layout.nodes.flatMap((node) => nodeWires(map, layout, node)),
  ];
  const told = withStep(
    all.filter(({ isDashed }) => !isDashed),
    sheet.focus.step,
  ).map((wire) => {
    const own = all.find(({ id }) => id === wire.id) ?? wire;
    return withFault(sheet, own === wire ? wire : { ...wire, width: Math.max(own.width, 5.5) });
  });
  const wires = [...all.filter(({ isDashed }) => isDashed), ...told];
  // Whole wires lie on top, so that a shared line stays whole while anything uses it.
  const rank = ({ isDashed }: Wire): number => (isDashed ? 0 : 1);
  sheet.wires.push(...wires.toSorted((one, other) => rank(one) - rank(other)));
  if (sheet.focus.isLive && !isRecorded(sheet.focus)) addHeartbeats(map);
}

const dead = ({ end: _end, ...wire }: Wire, colour: string): Wire => ({ ...wire, colour, width: 2.4, isDashed: true });

/** It is grey if nobody answers, and otherwise red if the caller has stopped. */
function call(map: MapSheet, caller: Hero | undefined, wire: Wire): Wire {
  if (isApiDown(map)) return dead(wire, WIRE);
  return caller && isOut(caller) ? dead(wire, BAD) : { ...wire, end: 'arrow', colour: CALLING, width: WIDTH.usual };
}

function planeWires(map: MapSheet, { plane }: Layout): Wire[] {
  const { sheet } = map;
  const { you, clients, trunkX, etcd } = plane;
  const server = plane.apiserver.area;
  const down = (x: number): Point => point(x, server.y - 2);
  const wires = [...clients].map(([part, { area, tile }]) => {
    const points =
      trunkX === undefined
        ? [point(centre(area).x, bottom(area)), down(centre(area).x)]
        : [point(area.x, centre(tile).y), point(trunkX, centre(tile).y), down(trunkX)];
    return call(map, componentHero(map, part), wireOf(sheet, part, points));
  });
  if (you)
    wires.push(
      call(map, undefined, wireOf(sheet, 'kubectl', [point(centre(you).x, bottom(you)), down(centre(you).x)])),
    );
  if (etcd === undefined) return wires;
  const { x } = centre(server);
  const wire = wireOf(sheet, 'etcd', [point(x, etcd.area.y), point(x, bottom(server))]);
  return [
    ...wires,
    isApiDown(map) ? { ...dead(wire, BAD), width: 4 } : { ...wire, colour: BRAND, width: WIDTH.toEtcd },
  ];
}

/** Only where the nodes stand beside the control plane. */
function cloudWire(map: MapSheet, { plane, riserX }: Layout, { id, area }: { id: string; area: Rect }): Wire[] {
  const part = 'cloud-controller-manager';
  const card = plane.clients.get(part)?.area;
  if (card === undefined || area.x < right(card)) return [];
  const { y } = centre(area);
  const from = y > card.y + 30 && y < bottom(card) - 14 ? y : centre(card).y;
  const turn = from === y ? [] : [point(riserX, from), point(riserX, y)];
  const points = [point(right(card), from), ...turn, point(area.x, y)];
  return [call(map, componentHero(map, part), wireOf(map.sheet, part, points, undefined, id))];
}

/** They run below the agents, where they cross nothing. */
function nodeWires(map: MapSheet, { plane, riserX }: Layout, { name, agents, busY }: NodeLayout): Wire[] {
  const { area: server, tile } = plane.apiserver;
  const y = Math.max(centre(tile).y, centre(server).y);
  const inlet = point(riserX > server.x ? right(server) + 2 : server.x - 2, y);
  const wires = (['kube-proxy', 'kubelet'] as const).flatMap((part): Wire[] => {
    const area = agents.get(part)?.area;
    if (area === undefined) return [];
    const hero = agentHero(map, part, name);
    const own = [point(centre(area).x, bottom(area)), point(centre(area).x, busY)] as const;
    const wire = wireOf(map.sheet, hero.id, [...own, point(riserX, busY), point(riserX, y), inlet], `node/${name}`);
    return [call(map, hero, { ...wire, own, ...(part === 'kubelet' && { machines: [name] }) })];
  });
  const [kubelet, runtime] = [agents.get('kubelet')?.tile, agents.get('containerd')?.tile];
  if (kubelet === undefined || runtime === undefined) return wires;
  const ends = [agentHero(map, 'kubelet', name), agentHero(map, 'containerd', name)] as const;
  const [from, to] = [ends[0].id, ends[1].id];
  const points = [point(right(kubelet), centre(kubelet).y), point(runtime.x - 2, centre(kubelet).y)];
  // It is a socket on the node, so it has the colour of the programs and not that of the API.
  const link: Wire = { id: `${from} ${to}`, from, to, points, carries: 'control', colour: INK, width: WIDTH.toRuntime };
  return [...wires, ends.some(isOut) ? dead(link, BAD) : { ...link, end: 'arrow' }];
}
