import type { ActiveFault } from '../../model/cluster.ts';
import { isBetween, LINK_FAULTS, linkOf } from '../session/fault-sides.ts';
import { componentOf, hostOf } from '../session/keys.ts';
import { bottom, type Point, pathOf, pointAt, right } from './geometry.ts';
import type { Edge, Layout } from './layout/types.ts';
import { partIn, placesOf } from './parts.ts';

/** A broken line, over the line itself. */
export interface BrokenLine {
  readonly edge: Edge;
  readonly fault: ActiveFault;
}

/** Where faults are shown, and healed: on a line or at the corner of a part. */
export interface Badge {
  readonly id: string;
  readonly at: Point;
  readonly faults: readonly ActiveFault[];
  readonly isOnLine: boolean;
}

/** Which part a fault is about, when it is about one. */
const AGENT: Readonly<Record<string, string>> = {
  'kubelet-stop': 'kubelet',
  'runtime-stop': 'containerd',
  'kube-proxy-stop': 'kube-proxy',
};

/** The lines that faults are on, and a badge for each: one per fault and machine. */
export function brokenLines(
  layout: Layout,
  faults: readonly ActiveFault[],
  addresses: readonly string[],
): { readonly lines: readonly BrokenLine[]; readonly badges: readonly Badge[] } {
  const lines = new Map<string, BrokenLine>();
  const badges: Badge[] = [];
  const seen = new Set<string>();
  for (const edge of layout.edges) {
    const link = linkOf(edge, addresses);
    if (link === undefined || isBorrowed(layout, edge)) continue;
    const broken = faults.filter((fault) => isBetween(fault, link));
    const way = edge.points.map(({ x, y }) => `${x},${y}`).join(' ');
    // What speaks on a node shares its line.
    for (const fault of broken) lines.set(`${fault.id} ${way}`, lines.get(`${fault.id} ${way}`) ?? { edge, fault });
    const machine = edge.from.replace(/^(node\/|.*@)/, '');
    const fresh = broken.filter(({ id }) => !seen.has(`${id} ${machine}`));
    if (fresh.length === 0) continue;
    for (const { id } of fresh) seen.add(`${id} ${machine}`);
    badges.push({ id: edge.id, at: inGutter(layout, edge.points), faults: fresh, isOnLine: true });
  }
  return { lines: [...lines.values()], badges };
}

/** The way to another machine's API server is drawn on the wire to the load balancer, which that machine's cut leaves whole. */
const isBorrowed = ({ loadBalancer }: Layout, { from, to }: Edge): boolean =>
  loadBalancer !== undefined &&
  componentOf(to) === 'apiserver' &&
  ['scheduler', 'controller-manager'].includes(componentOf(from)) &&
  hostOf(from) !== hostOf(to);

/** Where a line crosses the gutter, for there is room; else its middle. */
function inGutter({ gutter }: Layout, points: readonly Point[]): Point {
  const y = bottom(gutter) - 20;
  for (const [i, to] of points.entries()) {
    const from = points[i - 1] ?? to;
    if (from.x === to.x && Math.min(from.y, to.y) < y && Math.max(from.y, to.y) > y) return { x: to.x, y };
  }
  return pointAt(pathOf(points), 0.5);
}

const WORD_HEIGHT = 18;

/** Badges of the faults that are on a part and not on a line. */
export function partBadges(layout: Layout, faults: readonly ActiveFault[]): readonly Badge[] {
  const places = placesOf(layout);
  const byPart = new Map<string, ActiveFault[]>();
  for (const active of faults) {
    const address = placeOfFault(active);
    const part = address && (places.has(address) ? address : partIn(places, address));
    if (part === undefined) continue;
    const known = byPart.get(part);
    if (known) known.push(active);
    else byPart.set(part, [active]);
  }
  return [...byPart].map(([part, found]) => {
    const rect = places.get(part)!;
    // A part that is only a word has the badge in the place of its mark.
    const at =
      rect.height <= WORD_HEIGHT
        ? { x: rect.x + 2, y: rect.y + rect.height / 2 }
        : { x: right(rect) - 4, y: rect.y + 1 };
    return { id: part, at, faults: found, isOnLine: false };
  });
}

/** The part or address that a fault is about, when it is about one. */
function placeOfFault({ fault }: ActiveFault): string | undefined {
  const [target] = [fault.target ?? []].flat();
  if (target === undefined || target.includes('/') || LINK_FAULTS.includes(fault.kind)) return undefined;
  if (fault.kind === 'image-pull-error') return undefined;
  const agent = AGENT[fault.kind];
  if (agent !== undefined) return `${agent}@${target}`;
  return componentOf(target) === target ? `node/${target}` : target;
}
