/** The blue lines. Every component has one to the API server, and the kubelet one to its runtime. */

import { programAt } from '../../../model/machines/address.ts';
import { isBetween, linkBetween } from '../../../model/state/links.ts';
import { BAD, BRAND, IDLE_WIRE, WARN } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { arrow, shifted } from '../../kit/sheet/marks.ts';
import { badge } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { px } from '../../kit/sheet/units.ts';
import { replicasOf } from '../../kit/status.ts';
import { withStep } from '../../kit/wires.ts';
import { isOff } from '../contents/columns.ts';
import { isCutOff } from '../contents/node-rules.ts';
import type { PlacedColumn } from '../layout/index.ts';
import type { PlaneLayout } from '../layout/plane.ts';
import { CARD } from '../layout/rules.ts';
import { agentAreas, agentMode } from './agents.ts';
import { thingsIn } from './free-room.ts';
import { hasRuleDots } from './pipes.ts';
import type { MapDrawing } from './shared.ts';

/** The line from the nodes meets the API server at least so far above its foot. */
const INLET = 11;

export function addWires(map: MapDrawing, plane: PlaneLayout): void {
  const { sheet, layout } = map;
  const { step, numbered } = sheet.focus;
  const all = [...memberWires(sheet, plane), ...layout.columns.flatMap((column) => nodeWires(map, plane, column))];
  const wires = withStep(all, step, numbered).map((wire) => withFault(sheet, wire));
  // Whole wires lie on top, so that the shared line stays whole while anything uses it.
  sheet.wires.push(...wires.filter(({ isDashed }) => isDashed), ...wires.filter(({ isDashed }) => !isDashed));
  addMemberCuts(sheet, plane);
  for (const column of layout.columns) {
    addCut(map, column);
    addWriting(map, column);
  }
}

export function withFault({ state }: Sheet, wire: Wire): Wire {
  const { link, machines } = wire;
  const kinds = state.faults.filter((one) => link && isBetween(one, link)).map(({ fault }) => fault.kind);
  const isDead = machines?.every((node) => isOff(state, node));
  if (kinds.length === 0 && !isDead) return wire;
  const colour = isDead || kinds.includes('partition') ? BAD : WARN;
  const { start: _start, end: _end, ...plain } = wire;
  return { ...plain, colour, width: 1.7, isDashed: true };
}

export function wireOf({ state }: Sheet, from: string, points: readonly Point[], side = from, to = 'apiserver'): Wire {
  // Whatever runs outside the control plane reaches it through its load balancer, if it has one.
  const balancer = side === 'kubectl' || side !== from ? replicasOf(state, 'load-balancer')[0] : undefined;
  const link = programAt(from) ? undefined : linkBetween(side, balancer?.address ?? to, state.addresses());
  return { id: `${from} ${to}`, from, to, points, link, carries: 'control', colour: IDLE_WIRE, width: 2.4 };
}

function memberWires(sheet: Sheet, { members }: PlaneLayout): Wire[] {
  return members.flatMap(({ id, icon, mode, wire }) => {
    if (wire === undefined || mode === 'absent') return [];
    const isCloud = icon === 'cloud' && id.includes('@');
    return isCloud ? wireOf(sheet, 'cloud-controller-manager', wire, undefined, id) : wireOf(sheet, id, wire);
  });
}

function nodeWires(map: MapDrawing, plane: PlaneLayout, column: PlacedColumn): Wire[] {
  const { sheet, layout } = map;
  const { id, node, nodes, plate } = column;
  const server = plane.apiserver.area;
  const y = busY(map, plane);
  const edge = (layout.columns[0]?.area.x ?? server.x) - 9;
  const inlet = Math.min(y, bottom(server) - INLET);
  const riser = inlet < y ? [point(edge - 4, y), point(edge - 4, inlet)] : [];
  const rest =
    layout.side === 'plane'
      ? [...riser, point(right(server), inlet)]
      : [point(edge, y), point(edge, centre(plane.header).y), point(server.x, centre(plane.header).y)];
  const toServer = (from: string, area: Rect): Wire => {
    const start = point(centre(area).x, area.y);
    const own = [start, point(start.x, y)] as const;
    return { ...wireOf(sheet, from, [...own, ...rest], id), own };
  };
  const areas = agentAreas(map, column);
  const [kubelet, proxy, runtime] = ['kubelet', 'kube-proxy', 'containerd'].map((agent) => areas.get(agent));
  const wires: Wire[] = [{ ...toServer(kubelet ? `kubelet@${node}` : id, kubelet ?? plate), machines: nodes }];
  // Without a kubelet to end at, the node's own line would run through its other agents.
  if (kubelet === undefined && areas.size > 0) wires.length = 0;
  if (proxy && !isOff(sheet.state, node)) wires.push(toServer(`kube-proxy@${node}`, proxy));
  if (kubelet && runtime && !isOff(sheet.state, node)) {
    const points = [point(right(kubelet), centre(kubelet).y), point(runtime.x, centre(kubelet).y)];
    const [from, to] = [`kubelet@${node}`, `containerd@${node}`];
    wires.push({ id: `${from} ${to}`, from, to, points, carries: 'control', colour: IDLE_WIRE, width: 2.4 });
  }
  return wires;
}

function busY({ layout }: MapDrawing, { apiserver }: PlaneLayout): number {
  const y = layout.agents.y + layout.agents.busY;
  if (layout.side !== 'plane') return y;
  // It rises a little into the line of the nodes' notes, rather than bend on its way to the API server.
  const level = Math.min(y, bottom(apiserver.area) - INLET);
  return level >= layout.agents.y - (layout.notes.height > 0 ? 4 : -4) ? level : y;
}

/** A node that is cut off has a pair of scissors on its line. Its pods run on. */
function addCut({ sheet }: MapDrawing, { id, node }: PlacedColumn): void {
  // It stands where the line leaves the node, because the rest is shared with the other nodes.
  const [at] = sheet.wires.find(({ machines }) => machines?.[0] === node)?.own ?? [];
  if (node !== undefined && at !== undefined && !isOff(sheet.state, node) && isCutOff(sheet.state, node))
    sheet.add(`cut/${id}`, badge(shifted(at, 0, -6), GLYPHS.scissors, BAD, 11));
}

/** The line of a component beside the API server is too short for its colour alone to be noticed. */
function addMemberCuts(sheet: Sheet, plane: PlaneLayout): void {
  for (const { id, link, points } of memberWires(sheet, plane)) {
    const isCut = sheet.state.faults.some((one) => one.fault.kind === 'partition' && link && isBetween(one, link));
    const [from, to] = points;
    if (isCut && from && to)
      sheet.add(`cut/${id}`, badge(point((from.x + to.x) / 2, (from.y + to.y) / 2), GLYPHS.scissors, BAD, 13));
  }
}

/** A line may pass behind a Service's sign. */
const isSign = ({ aliases }: Box): boolean => aliases?.includes('lists/services') === true;

/** While kube-proxy acts, an arrow leads from it up to the rule that it writes. */
function addWriting(map: MapDrawing, column: PlacedColumn): void {
  const { sheet, contents, layout } = map;
  const proxy = agentAreas(map, column).get('kube-proxy');
  const bar = layout.rows.flatMap(({ bars }) => bars).find(({ service }) => service === contents.service);
  if (!proxy || !bar || !hasRuleDots(map, bar) || agentMode(map, 'kube-proxy', column.node ?? '') !== 'acting') return;
  const rule = sheet.boxes.find(({ id }) => id === `rules/${column.node}`);
  if (rule === undefined) return;
  const tipY = bottom(rule) + px(5);
  const isFree = (x: number): boolean =>
    x < Math.min(right(proxy), right(rule)) - px(3) &&
    thingsIn(sheet, rect(x - 6, tipY, 12, proxy.y - tipY - 1)).every(isSign);
  const x = [rule.x + px(54), rule.x + px(14), Math.max(proxy.x, rule.x) + px(6)]
    .filter((one) => one > proxy.x)
    .find(isFree);
  // The way around to a row of dots would seem to end at the Service's sign. Both its ends are lit anyway.
  if (x === undefined && layout.isOnAxis && !layout.rules.hasCards) return;
  const edge = column.area.x + 3;
  const { y } = centre(proxy);
  const level = rule.y + Math.min(rule.height, CARD.head) / 2;
  const around = [point(proxy.x, y), point(edge, y), point(edge, level), point(Math.max(edge + 12, rule.x), level)];
  sheet.lines(
    `writes/${column.id}`,
    arrow(x === undefined ? around : [point(x, proxy.y), point(x, tipY)], BRAND, px(2), px(8)),
  );
}
