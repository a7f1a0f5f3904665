/** Where the parts stand. Each is next to the card that it writes, so that the trail reads in one direction. */
import { isSystemKey } from '../../../../model/keys.ts';
import { bottom, centre, columns, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { BAR_HEIGHT } from '../../../kit/sheet/nodes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import type { Trail } from './trail.ts';

export const SPOKES = ['controller-manager', 'scheduler', 'cloud-controller-manager', 'etcd'] as const;
export const AGENTS = ['kubelet', 'containerd', 'kube-proxy'] as const;
export type Spoke = (typeof SPOKES)[number];
export type Agent = (typeof AGENTS)[number];

export interface Plane {
  /** Together they are the ground of the control plane. */
  readonly panels: readonly Rect[];
  readonly apiserver: Rect;
  readonly cards: readonly Rect[];
  readonly spokes: Readonly<Record<Spoke | 'kubectl', Rect>>;
  readonly nodesTop: number;
}

function widePlane({ slots, isOfOutage }: Trail, hasCloud: boolean): Plane {
  const cards = columns(rect(20, 188, 920, 76), slots, 10);
  const above = (first: number, last = first): Rect =>
    rect((cards[first] as Rect).x, 36, right(cards[last] as Rect) - (cards[first] as Rect).x, 68);
  const isLong = isOfOutage && slots === 5;
  const spokes = {
    kubectl: above(0),
    'controller-manager': above(1, isLong && !hasCloud ? 2 : 1),
    scheduler: above(isLong ? 3 : 2),
    'cloud-controller-manager': above(isLong ? 2 : slots - 2),
    etcd: above(slots - 1),
  };
  const left = spokes['controller-manager'].x - 9;
  const panels = [rect(left, 2, 958 - left, 310), rect(2, 168, 956, 144)];
  return { panels, apiserver: rect(10, 177, 940, 126), cards, spokes, nodesTop: 360 };
}

/** Leaves the left edge and the strip above the nodes to the customers' requests, which do not pass the API server. */
function besideRequests({ panels, apiserver, cards, spokes, nodesTop }: Plane): Plane {
  const moved = (area: Rect): Rect => {
    const x = 34 + area.x * 0.965;
    return area.y < 160
      ? { ...area, x, width: area.width * 0.965 }
      : rect(x, area.y - 28, area.width * 0.965, area.height);
  };
  const [upper, lower] = panels.map(moved) as [Rect, Rect];
  return {
    ...{
      panels: [{ ...upper, height: upper.height - 28 }, lower],
      apiserver: moved(apiserver),
      cards: cards.map(moved),
    },
    spokes: Object.fromEntries(Object.entries(spokes).map(([name, area]) => [name, moved(area)])) as Plane['spokes'],
    nodesTop,
  };
}

/** With pipes, the right edge is left to them, and the nodes are taller so that a finger can choose an agent. */
function narrowPlane({ slots }: Trail, hasCloud: boolean, isPiped: boolean): Plane {
  const [left, end] = isPiped ? [282, 366] : [300, 410];
  const height = (end - 78) / slots - 6;
  const cards = Array.from({ length: slots }, (_, i) => rect(16, 68 + i * (height + 6), 226, height));
  const pitch = (end - 146) / (hasCloud ? 4 : 3);
  const beside = (row: number): Rect => rect(left, 144 + row * pitch, 172, pitch - 6);
  const spokes = {
    kubectl: rect(left, 4, 172, 108),
    'controller-manager': beside(0),
    scheduler: beside(1),
    'cloud-controller-manager': beside(2),
    etcd: beside(hasCloud ? 3 : 2),
  };
  const panels = [rect(2, 2, 260, end - 2), rect(2, 116, left + 176, end - 116)];
  return { panels, apiserver: rect(8, 8, 242, end - 14), cards, spokes, nodesTop: isPiped ? 424 : 450 };
}

/** With few arrows, there is room for the ways of the requests. */
export const hasPipes = (sheet: Sheet): boolean => sheet.choice('arrows') !== undefined;

export function planeOf(sheet: Sheet, trail: Trail, hasCloud: boolean): Plane {
  if (sheet.isNarrow) return narrowPlane(trail, hasCloud, hasPipes(sheet));
  const plane = widePlane(trail, hasCloud);
  return hasPipes(sheet) ? besideRequests(plane) : plane;
}

/** From a part to the API server. */
export function wayIn(sheet: Sheet, { apiserver, spokes }: Plane, name: Spoke | 'kubectl'): Point[] {
  const { x, y } = centre(spokes[name]);
  return sheet.by(
    [point(x, bottom(spokes[name])), point(x, apiserver.y)],
    [point(spokes[name].x, y), point(right(apiserver), y)],
  );
}

export interface Tray {
  readonly name: string;
  readonly area: Rect;
  readonly agents: Readonly<Record<Agent, Rect>>;
  readonly pods: Rect;
}

export function traysOf(
  sheet: Sheet,
  names: readonly string[],
  top: number,
  agents: readonly Agent[],
  { hasNames = false, isFullWidth = false } = {},
): Tray[] {
  const gap = sheet.by(12, 8);
  const width = Math.min(sheet.width - 12, isFullWidth ? Infinity : names.length * (sheet.by(480, 240) + gap) - gap);
  const areas = columns(rect((sheet.width - width) / 2, top, width, sheet.height - 4 - top), names.length, gap);
  const isPlain = sheet.choice('arrows') || sheet.focus.guided?.isPresented;
  const explained = isPlain ? undefined : nodeWithJobs(sheet, names);
  return areas.map((area, i) => {
    const name = names[i] as string;
    const free = rect(area.x + 8, area.y + 8, area.width - 16, area.height - BAR_HEIGHT - 16);
    const isRoomy = free.width > 380 || (name === explained && !hasPods(sheet, name));
    const rowOf = (agent: Agent): Rect =>
      agentIn(sheet, free, agents.length, Math.max(0, agents.indexOf(agent)), isRoomy);
    const last = rowOf(agents.at(-1) ?? 'kubelet');
    const beside = sheet.by(
      rect(right(last) + 12, free.y, right(free) - right(last) - 12, free.height),
      hasPipes(sheet)
        ? rect(free.x + 6, free.y, free.width - 6, POD_ROW - 8)
        : rect(free.x, bottom(last) + 5, free.width, bottom(free) - bottom(last) - 2),
    );
    return {
      ...{ name, area, pods: agents.length > 0 ? beside : inOneRow(free, hasNames) },
      agents: { kubelet: rowOf('kubelet'), containerd: rowOf('containerd'), 'kube-proxy': rowOf('kube-proxy') },
    };
  });
}

/** A pipe comes down to each pod, so none may stand below another. */
function inOneRow(free: Rect, hasNames: boolean): Rect {
  if (free.height > 170) return rect(free.x, free.y + 22, free.width, 116);
  return hasNames ? rect(free.x, free.y + 10, free.width, free.height - 60) : free;
}

/** On a narrow sheet with pipes, the pods stand above the agents, in a row of this height. */
const POD_ROW = 66;

function agentIn(sheet: Sheet, free: Rect, count: number, row: number, isRoomy: boolean): Rect {
  if (sheet.isNarrow && hasPipes(sheet)) {
    const pitch = (free.height + 6 - POD_ROW) / Math.max(2, count);
    return rect(free.x + 10, free.y + POD_ROW + row * pitch, free.width - 10, pitch - 4);
  }
  if (sheet.isNarrow)
    return count === 1 && free.width > 200
      ? rect(free.x, free.y, free.width, 82)
      : rect(free.x + 6, free.y + row * 35, free.width - 6, 31);
  if (count === 1) return rect(free.x + 8, free.y + 13, sheet.choice('pipes') ? 132 : free.width > 400 ? 214 : 160, 88);
  const pitch = Math.min(52, (free.height + 4) / count);
  const top = free.y + (free.height + 4 - count * pitch) / 2;
  return rect(
    free.x + 10,
    top + row * pitch,
    isRoomy ? Math.min(292, free.width - 10) : 126,
    pitch - (count > 2 ? 4 : 8),
  );
}

/** From the API server, at `x`, to an agent of a node or to the node itself. `lane` keeps parallel ways apart. */
export function wayDown(sheet: Sheet, plane: Plane, tray: Tray, to: Agent | undefined, lane = 0, x?: number): Point[] {
  const { apiserver, nodesTop } = plane;
  const target = to === undefined ? tray.area : tray.agents[to];
  const isPiped = sheet.isNarrow && hasPipes(sheet);
  const isCovered = to !== undefined && (isPiped || target.y > tray.agents.kubelet.y);
  const end = isCovered ? tray.area.x + 6 : centre(target).x + lane * 26;
  const start = x ?? sheet.by(Math.max(end, apiserver.x + 20), centre(apiserver).x + lane * 26);
  const level = nodesTop - sheet.by(lane > 0 ? 7 : 30, isPiped ? 43 : lane > 0 ? 9 : 23);
  const down = Math.abs(start - end) < 1 ? [] : [point(start, level), point(end, level)];
  const last = isCovered ? [point(end, centre(target).y), point(target.x, centre(target).y)] : [point(end, target.y)];
  return [point(start, bottom(apiserver)), ...down, ...last];
}

export const hasPods = ({ state }: Sheet, node: string): boolean =>
  state.podsOnNode(node).some((key) => !isSystemKey(key));

/** The node whose agents say what they do. Among three, only one without pods has room for that. */
export function nodeWithJobs(sheet: Sheet, names: readonly string[]): string | undefined {
  const working = names.filter((name) => sheet.state.machine(name)?.powered);
  const empty = names.length > 2 ? working.findLast((name) => !hasPods(sheet, name)) : undefined;
  return empty ?? (sheet.focus.only ? working.at(-1) : names.find((name) => hasPods(sheet, name))) ?? names[0];
}
