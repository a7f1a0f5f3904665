/** The upright pieces in the gaps between columns. All lines that leave one slot share a trunk. */
import { type LayerEdge, levelOf, type Slot, type Way } from './types.ts';

export interface Trunk {
  /** Gap `n` lies to the left of column `n`. */
  readonly gap: number;
  /** The levels at which it is joined from the left and from the right. */
  readonly lefts: number[];
  readonly rights: number[];
  /** Counted from the left of its gap. Trunks that do not meet share one, and a straight line needs none. */
  track: number;
}

/** For each way, the trunk of each of its steps. Lines that end in one point share theirs with each other instead. */
export function trunksOf(ways: readonly Way[], arrivals: readonly number[]): Trunk[][] {
  const leaving = new Map<Slot, Trunk>();
  const gathering = new Map<Slot, Trunk>();
  const used = ways.map((): Trunk[] => []);
  for (const [i, { slots, isBack, isGathered }] of ways.entries())
    for (const [n, start] of slots.slice(0, -1).entries()) {
      const next = slots[n + 1] as Slot;
      const gap = start.column + (isBack && start.isLane ? 0 : 1);
      const [trunks, key] = isGathered ? [gathering, next] : [leaving, start];
      const trunk = trunks.get(key) ?? { gap, lefts: [], rights: [], track: -1 };
      const join = ({ column }: Slot, y: number): void => {
        const side = column < gap ? trunk.lefts : trunk.rights;
        if (!side.includes(y)) side.push(y);
      };
      join(start, levelOf(start));
      join(next, next.isLane ? levelOf(next) : (arrivals[i] ?? 0));
      trunks.set(key, trunk);
      used[i]?.push(trunk);
    }
  const all = [...leaving.values(), ...gathering.values()].map(spanned).filter(({ top, bottom }) => top < bottom);
  for (const gap of new Set(all.map(({ trunk }) => trunk.gap)))
    giveTracks(all.filter(({ trunk }) => trunk.gap === gap));
  return used;
}

interface Spanned {
  readonly trunk: Trunk;
  readonly top: number;
  readonly bottom: number;
}

function spanned(trunk: Trunk): Spanned {
  const levels = [...trunk.lefts, ...trunk.rights];
  return { trunk, top: Math.min(...levels), bottom: Math.max(...levels) };
}

/** Lines that are nearer than this look like one, which is worse than many crossings. */
const NEAR = 6;
const MERGED = 20;

function costOf(left: Spanned, right: Spanned): number {
  const within = (levels: readonly number[], { top, bottom }: Spanned): number =>
    levels.filter((y) => y >= top && y <= bottom).length;
  const merged = left.trunk.rights.filter((y) => right.trunk.lefts.some((other) => Math.abs(other - y) < NEAR));
  return within(left.trunk.rights, right) + within(right.trunk.lefts, left) + MERGED * merged.length;
}

function giveTracks(trunks: readonly Spanned[]): void {
  let ordered: Spanned[] = [];
  for (const one of [...trunks, ...trunks]) {
    ordered = ordered.filter((other) => other !== one);
    let best = 0;
    let least = 0;
    let cost = 0;
    for (const [i, other] of ordered.entries()) {
      cost += costOf(other, one) - costOf(one, other);
      if (cost < least) [best, least] = [i + 1, cost];
    }
    ordered.splice(best, 0, one);
  }
  for (const [i, { trunk, top, bottom }] of ordered.entries()) {
    const met = ordered.slice(0, i).filter((other) => other.top < bottom + 2 * NEAR && top < other.bottom + 2 * NEAR);
    trunk.track = Math.max(-1, ...met.map((other) => other.trunk.track)) + 1;
  }
}

const PLAY = 13;
const PITCH = 18;

/** Each caller has its own arrowhead, in the order in which they come. A line stays straight if it can. */
export function arrivalsOf(edges: readonly LayerEdge[], ways: readonly Way[]): number[] {
  const byPort = new Map<string, number[]>();
  for (const [i, { to, entry }] of edges.entries())
    byPort.set(`${to} ${entry.y}`, [...(byPort.get(`${to} ${entry.y}`) ?? []), i]);
  const comesAt = (i: number): number => levelOf(ways[i]?.slots.at(-2) as Slot);
  const arrivals: number[] = [];
  for (const all of byPort.values()) {
    all.sort((one, other) => comesAt(one) - comesAt(other));
    const [first = 0] = all;
    const { entry, play = PLAY } = edges[first] as LayerEdge;
    const middle = (ways[first]?.slots.at(-1)?.y ?? 0) + entry.y;
    const pitch = Math.min(PITCH, Math.max(12, play), (2 * play) / Math.max(1, all.length - 1));
    const ys = all.map((_, n) => middle + (n - (all.length - 1) / 2) * pitch);
    const fixed: number[] = [];
    for (const [n, i] of all.entries()) {
      const y = comesAt(i);
      const hasRoom = y - n * pitch >= middle - play - 1 && y + (all.length - 1 - n) * pitch <= middle + play + 1;
      if (ways[i]?.isBack || !hasRoom || fixed.some((m) => (ys[m] ?? 0) + (n - m) * pitch > y)) continue;
      for (const [m, at] of ys.entries()) ys[m] = m === n ? y : (m < n ? Math.min : Math.max)(at, y + (m - n) * pitch);
      fixed.push(n);
    }
    for (const [n, i] of all.entries()) arrivals[i] = fixed.includes(n) ? comesAt(i) : Math.round(ys[n] ?? 0);
  }
  return arrivals;
}
