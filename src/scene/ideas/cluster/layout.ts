/** Where the parts of the architecture stand, and the ways between them. */
import { bottom, centre, columns, type Point, point, type Rect, rect, right } from '../../geometry.ts';
import type { Sheet } from '../kit/sheet.ts';

export const SPOKES = ['etcd', 'scheduler', 'cloud-controller-manager', 'controller-manager'] as const;
export const AGENTS = ['kubelet', 'containerd', 'kube-proxy'] as const;
export type Spoke = (typeof SPOKES)[number];
export type Agent = (typeof AGENTS)[number];

export interface Plane {
  readonly panel: Rect;
  readonly apiserver: Rect;
  readonly spokes: Readonly<Record<Spoke, Rect>>;
  readonly you: Point;
  /** From each part, and from `kubectl`, to the API server. */
  readonly ways: Readonly<Record<Spoke | 'kubectl', readonly Point[]>>;
  /** The heights at which a message's words stand: above the upper parts, and between the control plane and the nodes. */
  readonly quoteAbove: number;
  readonly quoteBelow: number;
  /** The height of the line from which the wires go down to the nodes. */
  readonly bus: number;
}

function widePlane(): Plane {
  const apiserver = rect(446, 60, 200, 160);
  const spokes = {
    etcd: rect(156, 60, 224, 68),
    scheduler: rect(712, 60, 226, 68),
    'cloud-controller-manager': rect(156, 152, 224, 68),
    'controller-manager': rect(712, 152, 226, 68),
  };
  const wayOf = (area: Rect): Point[] =>
    (area.x < apiserver.x ? [right(area), apiserver.x] : [area.x, right(apiserver)]).map((x) =>
      point(x, centre(area).y),
    );
  return {
    ...{ panel: rect(142, 6, 810, 228), apiserver, spokes, you: point(68, 84) },
    ways: {
      ...waysOf(spokes, wayOf),
      kubectl: [point(100, 92), point(124, 92), point(124, 140), point(apiserver.x, 140)],
    },
    ...{ quoteAbove: 31, quoteBelow: 261, bus: 291 },
  };
}

function narrowPlane(): Plane {
  const apiserver = rect(160, 146, 308, 70);
  const spokes = {
    etcd: rect(12, 44, 220, 62),
    scheduler: rect(248, 44, 220, 62),
    'cloud-controller-manager': rect(12, 256, 220, 62),
    'controller-manager': rect(248, 256, 220, 62),
  };
  const wayOf = (area: Rect): Point[] =>
    (area.y < apiserver.y ? [bottom(area), apiserver.y] : [area.y, bottom(apiserver)]).map((y) =>
      point(area.x < 200 ? 190 : 380, y),
    );
  return {
    ...{ panel: rect(6, 2, 468, 326), apiserver, spokes, you: point(76, 154) },
    ways: { ...waysOf(spokes, wayOf), kubectl: [point(102, 166), point(apiserver.x, 166)] },
    ...{ quoteAbove: 352, quoteBelow: 352, bus: 380 },
  };
}

const waysOf = (spokes: Plane['spokes'], wayOf: (area: Rect) => Point[]): Record<Spoke, Point[]> =>
  Object.fromEntries(SPOKES.map((name) => [name, wayOf(spokes[name])])) as Record<Spoke, Point[]>;

export const planeOf = (sheet: Sheet): Plane => sheet.by(widePlane, narrowPlane)();

export interface Tray {
  readonly name: string;
  readonly area: Rect;
  readonly agents: Readonly<Record<Agent, Rect>>;
  readonly pods: Rect;
}

/** Without its agents, a tray is all for pods. */
export function traysOf(sheet: Sheet, names: readonly string[], top: number, hasAgents: boolean): Tray[] {
  const gap = sheet.by(14, 8);
  const width = Math.min(sheet.width - 12, names.length * (sheet.by(380, 230) + gap) - gap);
  const areas = columns(rect((sheet.width - width) / 2, top, width, sheet.height - 4 - top), names.length, gap);
  return areas.map((area, i) => {
    const agentAt = (row: number): Rect =>
      sheet.isNarrow
        ? rect(area.x + 14, area.y + 10 + row * 42, area.width - 20, 34)
        : rect(area.x + 18, area.y + 7 + row * 58, 172, 52);
    const free = rect(area.x + 8, area.y + 22, area.width - 16, area.height - 76);
    const beside = sheet.isNarrow
      ? rect(free.x, area.y + 136, free.width, area.height - 188)
      : rect(area.x + 198, free.y + 20, area.width - 206, free.height - 30);
    return {
      ...{ name: names[i] as string, area, pods: hasAgents ? beside : free },
      agents: { kubelet: agentAt(0), containerd: agentAt(1), 'kube-proxy': agentAt(2) },
    };
  });
}

/** From the API server to an agent of a node, or to the node itself. */
export function wayDown(sheet: Sheet, { apiserver, bus }: Plane, { area, agents }: Tray, to?: Agent): Point[] {
  const trunk = sheet.by(centre(apiserver).x, 240);
  const start = [point(trunk, bottom(apiserver)), point(trunk, bus)];
  if (to === undefined) return [...start, point(centre(area).x, bus), point(centre(area).x, area.y)];
  const { x, y } = centre(agents[to]);
  if (to === 'kubelet') return [...start, point(x, bus), point(x, agents[to].y)];
  const edge = area.x + sheet.by(9, 6);
  return [...start, point(edge, bus), point(edge, y), point(agents[to].x, y)];
}
