import { COMPONENTS } from '../kit/components.ts';
import { perSession } from '../session/per-session.ts';
import type { Session } from '../session/session.ts';
import { type Rect, rect } from './geometry.ts';
import type { Measures } from './layout/measures.ts';
import type { MachineBox } from './layout/types.ts';
import { assignSlots, type PodGrid, podGrid, type Slots, slotRect } from './slots.ts';

export interface Seats {
  readonly area: Rect;
  readonly slots: Slots;
  readonly grid: PodGrid;
}

interface Kept {
  readonly keys: readonly string[];
  readonly slots: Slots;
}

interface Seating {
  readonly kept: Map<string, Kept>;
}

const seatingOf = perSession((): Seating => ({ kept: new Map<string, Kept>() }));

/** Pods of kube-system that another part of the diagram stands for: the control plane's, and the agents of each node. */
const SHOWN_ELSEWHERE = Object.values(COMPONENTS).flatMap(({ pod }) => (pod ? [`Pod/kube-system/${pod}-`] : []));

/** Who sits where on a node: the same list until pods come or go. */
function slotsOf(session: Session, node: string): Slots {
  const seating = seatingOf(session);
  const keys = session.mirror.podsOnNode(node);
  const before = seating.kept.get(node);
  if (before?.keys === keys) return before.slots;
  const slots = assignSlots(
    before?.slots ?? [],
    keys.filter((key) => !SHOWN_ELSEWHERE.some((start) => key.startsWith(start))),
  );
  seating.kept.set(node, { keys, slots });
  return slots;
}

/** The pods on a card, and how they are drawn. A single row stands in the middle of its room. */
export function seatsOf(session: Session, { name, pods }: MachineBox, { type }: Measures): Seats {
  const slots = slotsOf(session, name);
  const grid = podGrid(pods, slots.length, type);
  const rows = Math.ceil(slots.length / grid.columns);
  const free = grid.mode === 'density' ? 0 : pods.height - rows * grid.cell.height;
  const from = rows === 1 ? Math.max(0, Math.min(free / 2, 28)) : 0;
  return { area: rect(pods.x, pods.y + from, pods.width, pods.height - from), slots, grid };
}

/** Where a pod is drawn on its node's card; the middle of the pods when they are too many to have places. */
export function placeOf(session: Session, box: MachineBox, key: string, measures: Measures): Rect {
  const { area, slots, grid } = seatsOf(session, box, measures);
  const slot = slots.indexOf(key);
  return slot < 0 || grid.mode === 'density' ? area : slotRect(area, grid, slot);
}
