/** The control plane: one frame, with the API server in its middle and a wire from every other part to it. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { linkBetween } from '../../../../model/machines/links.ts';
import { isSystemKey } from '../../../../model/objects/keys.ts';
import { objectsOf } from '../../../../model/protocol/cluster-state.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { addressOf, type Context, machinesOf } from '../../../kit/cards/context.ts';
import { podCells } from '../../../kit/cards/pods.ts';
import { BAD, BRAND, CANVAS, GROUND_CONTROL, INK, mix, OUTLINE, WIRE } from '../../../kit/colours.ts';
import { CARD, DOWN, ground } from '../../../kit/drawing/boxes.ts';
import { code, either, icon, optional, row, SMALL, text, title } from '../../../kit/drawing/row.ts';
import { bottom, centre, clamp, columns, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Box, Scene, Wire } from '../../../kit/scene.ts';
import { nodeLabel, nodeStatus, replicasOf, statusItem } from '../../../kit/status.ts';
import { TEXT } from '../../../kit/text.ts';
import { apiServerBoxes } from './api-server.ts';
import { cloudControllerBoxes, controllerManagerBoxes } from './controllers.ts';
import { etcdBoxes } from './etcd.ts';
import { type Layout, NARROW } from './layout.ts';
import { plugBox } from './plug.ts';
import { schedulerBoxes } from './scheduler.ts';

export type Drawing = Pick<Scene, 'boxes' | 'wires'>;

/** Where the parts stand in the frame. */
export interface Places {
  readonly hub: Rect;
  readonly etcd: Rect;
  readonly cloud: Rect;
  readonly controllers: Rect;
  readonly scheduler: Rect;
  /** The level at which kubectl's wire reaches the API server. */
  readonly kubectlY: number;
}

export function placesIn({ state }: Context, { control, hasSidebar, balancer }: Layout): Places {
  const isRoomy = control.height >= 240 && control.width >= 800;
  const [pad, heading, between] = isRoomy ? [16, 44, 12] : [control.width < NARROW ? 8 : 10, 34, 8];
  const inner = rect(control.x + pad, control.y + heading, control.width - 2 * pad, control.height - heading - pad);
  const gap = Math.round(clamp((control.width - 420) / 10, 16, 68));
  const hubWidth = 2 * Math.round(clamp(control.width * 0.27, 104, 256) / 2);
  const hub = rect(Math.round(centre(control).x) - hubWidth / 2, inner.y, hubWidth, inner.height);
  const side = hub.x - gap - inner.x;
  const isReplicated = replicasOf(state, 'scheduler').length > 1;
  const isInCloud = addressOf(state, 'cloud') !== undefined;
  const cloudHeight = control.width < NARROW ? 40 : isInCloud && inner.height >= 170 ? 58 : isRoomy ? 42 : 30;
  // kubectl's wire passes above etcd, unless it goes to a load balancer.
  const above = hasSidebar && balancer === undefined ? (isRoomy ? 38 : 22) : 0;
  const upper = Math.round(
    (inner.height - between) * (isReplicated ? 0.54 : inner.height < 130 && control.width >= NARROW ? 0.5 : 0.6),
  );
  const x = right(hub) + gap;
  return {
    hub,
    etcd: rect(inner.x, inner.y + above, side, inner.height - above - cloudHeight - between),
    cloud: rect(inner.x, bottom(inner) - cloudHeight, side, cloudHeight),
    controllers: rect(x, inner.y, side, upper),
    scheduler: rect(x, inner.y + upper + between, side, inner.height - upper - between),
    kubectlY: inner.y + (isRoomy ? 18 : 12),
  };
}

export function controlPlane(context: Context, layout: Layout, places: Places): Drawing {
  const { state, shows } = context;
  const { hub, etcd, cloud, controllers, scheduler } = places;
  const boxes = [...frame(context, layout, hub), ...apiServerBoxes(context, hub)];
  const wires: Wire[] = [];
  // Each wire has a level of its own, so that no two read as one wire that passes through the API server.
  const levels = [places.kubectlY];
  const add = (part: string, id: string, area: Rect, draw: (context: Context, area: Rect) => Box[]): void => {
    const middle = Math.round(centre(area).y);
    const isFree = (y: number): boolean => levels.every((level) => Math.abs(level - y) >= 12);
    const y =
      [0, 12, -12, 20, -20]
        .map((by) => middle + by)
        .find((one) => isFree(one) && one > area.y + 6 && one < bottom(area) - 6) ?? middle;
    levels.push(y);
    if (!shows(part)) return;
    const points = area.x < hub.x ? [point(right(area), y), point(hub.x, y)] : [point(area.x, y), point(right(hub), y)];
    const isAbsent = addressOf(state, id) === undefined;
    const wire = controlWire(context, id, 'apiserver', points);
    wires.push(isAbsent ? { ...wire, colour: OUTLINE, isDashed: true, end: undefined } : wire);
    boxes.push(...draw(context, area));
  };
  add('cloud', 'cloud-controller-manager', cloud, cloudControllerBoxes);
  add('etcd', 'etcd', etcd, etcdBoxes);
  add('scheduler', 'scheduler', scheduler, schedulerBoxes);
  add('controller-manager', 'controller-manager', controllers, controllerManagerBoxes);
  const address = addressOf(state, 'load-balancer');
  if (layout.balancer !== undefined && address !== undefined) {
    const { x } = centre(hub);
    boxes.push(balancerBox(context, address, layout.balancer));
    const wire = controlWire(context, address, 'apiserver', [point(x, layout.balancer.y), point(x, bottom(hub))]);
    wires.push({ ...wire, colour: BRAND, width: 2, end: undefined });
  }
  return { boxes, wires };
}

export function controlWire({ state }: Context, from: string, to: string, points: readonly Point[]): Wire {
  const link = linkBetween(from, to, state.addresses());
  return { id: `${from} ${to}`, from, to, points, link, carries: 'control', colour: WIRE, width: 1.5, end: 'plug' };
}

/** The frame is the control-plane node. Several such machines, or a hosted one, stand in its heading. */
function frame(context: Context, { control, hasSidebar }: Layout, hub: Rect): Box[] {
  const { state } = context;
  const isRoomy = hub.y - control.y > 40;
  const y = isRoomy ? 22 : 17;
  const hosts = new Set(['apiserver', 'etcd'].flatMap((one) => replicasOf(state, one).map(({ host }) => host)));
  const machines = [...new Set([...machinesOf(state, 'control-plane'), ...hosts])];
  const heading = title(TEXT.controlPlane.title, isRoomy ? 17 : 14);
  const isOff = machines.length > 0 && machines.every((name) => !state.machine(name)?.powered);
  const paint = isOff ? DOWN : { fill: GROUND_CONTROL, stroke: mix(BRAND, 32, CANVAS) };
  const from = control.x + 14 + heading.width + 10;
  // In a narrow picture kubectl's wire comes down through the middle of the heading.
  const strip = rect(hasSidebar ? from : Math.max(from, centre(hub).x + 14), control.y + y - 12, 0, 24);
  const room = right(control) - 10 - strip.x;
  const cells = columns(
    { ...strip, width: Math.min(room, machines.length * (machines.length === 1 ? 330 : 220)) },
    machines.length,
    6,
  );
  const [only] = machines.length === 1 ? machines : [];
  const isHosted = machines.every((name) => state.machine(name)?.role === 'outside');
  const used = machines.length === 0 ? strip.x : right(cells.at(-1) as Rect) + 12;
  const pods = objectsOf<Pod>(
    state,
    machines.flatMap((name) => state.podsOnNode(name).filter((key) => context.showsSystem || !isSystemKey(key))),
  );
  const podsWidth = Math.min(pods.length * 24, right(control) - 14 - used);
  const whose = machines.length === 0 ? TEXT.controlPlane.absent : TEXT.controlPlane.hosted;
  const notes = isHosted ? whose : only && pods.length === 0 ? TEXT.controlPlane.alsoRuns : '';
  const marks = [
    ground(control, 16, paint),
    ...row(14, from - control.x, y, [heading]),
    ...row(used - control.x, control.width - 16, y, [], [notes && optional(1, text(notes))]),
  ];
  return [
    { id: 'control-plane', layer: 'frame', ...control, marks, opens: 'control-plane' },
    ...machines.flatMap((name, i) => machineChip(context, name, cells[i] as Rect, machines.length === 1)),
    ...(podsWidth < 22
      ? []
      : podCells(context, pods, rect(used, strip.y + 1, podsWidth, 22), pods.length, 'control-plane').boxes),
  ];
}

function machineChip(context: Context, name: string, area: Rect, isAlone: boolean): Box[] {
  const { state, roles, hasControls } = context;
  const status = nodeStatus(state, name);
  const { powered, role } = state.machine(name) ?? {};
  const hasPlug = hasControls && area.width >= 110;
  const paint = !powered ? DOWN : roles.concerns(`node/${name}`) ? { ...CARD, stroke: INK } : CARD;
  const marks = [
    ground(area, 7, paint),
    ...row(
      6,
      area.width - (hasPlug ? 26 : 5),
      12,
      [
        optional(5, icon('machine', undefined, 14)),
        isAlone && role === 'control-plane' && optional(6, text(TEXT.node.kind, { size: SMALL })),
        area.width >= 70 && text(name, { colour: INK, isBold: true, isName: true, size: SMALL }),
      ],
      [statusItem(status, SMALL)],
      5,
    ),
  ];
  const selects =
    role === 'control-plane'
      ? ({ type: 'object', key: `Node//${name}` } as const)
      : ({ type: 'machine', name } as const);
  const chip: Box = {
    id: `node/${name}`,
    layer: 'card',
    ...area,
    marks,
    label: nodeLabel(state, name),
    tooltip: name,
    selects,
    isActive: roles.concerns(`node/${name}`),
  };
  if (role === 'control-plane') Object.assign(chip, { opens: `node/${name}` });
  return hasPlug ? [chip, plugBox(name, powered === true, rect(right(area) - 25, area.y, 24, 24))] : [chip];
}

function balancerBox({ state }: Context, address: string, area: Rect): Box {
  const backends = viewOf(state.component(address), 'load-balancer')?.backends;
  const up = backends?.filter((backend) => backend.up).length ?? 0;
  const all = backends?.length ?? 0;
  const says = backends === undefined ? TEXT.down : TEXT.balancer.up(up, all);
  const colour = up < all || backends === undefined ? BAD : undefined;
  const marks = [
    ground(area, 14, backends === undefined ? DOWN : { ...CARD, stroke: BRAND, strokeWidth: 1.5 }),
    ...row(
      12,
      area.width - 12,
      14,
      [icon('balancer', BRAND), title(TEXT.balancer.title, 13)],
      [either(1, text(says, { size: SMALL, colour }), code(`${up}/${all}`, { size: SMALL, colour }))],
    ),
  ];
  const label = backends === undefined ? `${TEXT.balancer.title}, ${TEXT.down}` : TEXT.balancer.label(up, all);
  return {
    id: address,
    layer: 'card',
    ...area,
    marks,
    label,
    term: 'load balancer',
    selects: { type: 'component', address },
  };
}
