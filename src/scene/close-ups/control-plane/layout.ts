/** Gives each part its place: etcd left of the API server, the controllers and the scheduler right of it. */
import { clamp, columns, type Rect, rect, type Size } from '../../kit/geometry.ts';
import { replicasOf } from '../../kit/status.ts';
import type { Context, ControlPlaneComponent } from './context.ts';

export interface ComponentArea {
  readonly area: Rect;
  /** A folded part shows only its name and how it is. */
  readonly isFolded: boolean;
}

export interface Layout extends Size {
  readonly kubectl: Rect;
  readonly frame: Rect;
  readonly workers: Rect | undefined;
  readonly places: ReadonlyMap<ControlPlaneComponent, ComponentArea>;
  /** The folded parts stand in a row above the open one, and there are no wires. */
  readonly isNarrow: boolean;
}

const SIDES: readonly (readonly ControlPlaneComponent[])[] = [
  ['etcd', 'cloud-controller-manager'],
  ['apiserver'],
  ['controller-manager', 'scheduler'],
];

/** The width that a part needs, the width that it gets when the address names it, and the height that it needs. */
const NEEDS: Readonly<
  Record<ControlPlaneComponent, { readonly least: number; readonly roomy: number; readonly height: number }>
> = {
  apiserver: { least: 400, roomy: 620, height: 400 },
  etcd: { least: 230, roomy: 640, height: 200 },
  'controller-manager': { least: 420, roomy: 620, height: 300 },
  'cloud-controller-manager': { least: 420, roomy: 620, height: 300 },
  scheduler: { least: 420, roomy: 780, height: 250 },
};

const FOLDED_WIDTH = 124;
const FOLDED_HEIGHT = 44;
const MOST_WIDTH = 900;
/** Between columns there is room for wires. */
const GUTTER = 34;
const GAP = 10;
const NARROW = 760;
/** The room for the replicas of a part and its Lease, and for each member of etcd. */
export const REPLICAS_HEIGHT = 50;
export const MEMBER_HEIGHT = 44;

export function layoutOf(context: Context, size: Size): Layout {
  const isNarrow = size.width < NARROW;
  const [margin, pad, heading] = isNarrow ? [4, 4, 4] : [16, 12, 34];
  const sides = SIDES.map((side) => side.filter((part) => context.has(part)));
  const hasWorkers = !isNarrow && size.height >= 620 && context.has('workers');
  const top = isNarrow ? 40 : 50;
  const foot = hasWorkers ? 48 : 6;
  const tabs = isNarrow && sides.flat().length > 1 ? FOLDED_HEIGHT + 6 : 0;
  const strip = isNarrow ? 0 : stripsOf(sides.find((side) => side.includes(context.open)) ?? []);
  const needed = Math.max(
    NEEDS.apiserver.height,
    heightOf(context, 'apiserver'),
    heightOf(context, context.open) + strip,
  );
  const height = Math.max(size.height, top + heading + tabs + needed + pad + foot);
  const frame = rect(margin, top, size.width - 2 * margin, height - top - foot);
  const room = rect(frame.x + pad, frame.y + heading, frame.width - 2 * pad, frame.height - heading - pad);
  const places = new Map(isNarrow ? asTabs(context, sides.flat(), room, tabs) : asColumns(context, sides, room));
  const hub = isNarrow ? frame : (places.get('apiserver') as ComponentArea).area;
  return {
    width: size.width,
    height,
    frame,
    places,
    isNarrow,
    kubectl: rect(hub.x + (isNarrow ? 0 : 12), isNarrow ? 4 : 8, 100, 30),
    workers: hasWorkers ? rect(margin, height - foot + 8, frame.width, 34) : undefined,
  };
}

function heightOf({ state }: Context, part: ControlPlaneComponent): number {
  const { length } = replicasOf(state, part);
  if (length <= 1) return NEEDS[part].height;
  return NEEDS[part].height + (part === 'etcd' ? 30 + length * MEMBER_HEIGHT : REPLICAS_HEIGHT);
}

function asTabs(
  { open, state }: Context,
  parts: readonly ControlPlaneComponent[],
  room: Rect,
  tabs: number,
): [ControlPlaneComponent, ComponentArea][] {
  const others = parts.filter((part) => part !== open && replicasOf(state, part).length > 0);
  const cells = columns({ ...room, height: FOLDED_HEIGHT }, others.length, 4);
  return [
    ...others.map((part, i): [ControlPlaneComponent, ComponentArea] => [
      part,
      { area: cells[i] as Rect, isFolded: true },
    ]),
    [open, { area: { ...room, y: room.y + tabs, height: room.height - tabs }, isFolded: false }],
  ];
}

/** The open part is unfolded first, then the API server, then the others while there is room. */
function asColumns(
  context: Context,
  all: readonly (readonly ControlPlaneComponent[])[],
  room: Rect,
): [ControlPlaneComponent, ComponentArea][] {
  const { open, isPinned } = context;
  const sides = all
    .filter((parts) => parts.length > 0)
    .map((parts) => ({
      parts,
      main: parts.includes(open) ? open : (parts[0] as ControlPlaneComponent),
      width: FOLDED_WIDTH,
    }));
  const rank = (part: ControlPlaneComponent): number => (part === open ? 0 : part === 'apiserver' ? 1 : 2);
  let spare = room.width - sides.length * (FOLDED_WIDTH + GUTTER) + GUTTER;
  for (const side of [...sides].sort((one, other) => rank(one.main) - rank(other.main))) {
    const isOpen = side.main === open;
    const more = NEEDS[side.main][isOpen && isPinned ? 'roomy' : 'least'] - FOLDED_WIDTH;
    const fits = more <= spare && heightOf(context, side.main) + stripsOf(side.parts) <= room.height;
    if (!isOpen && !(fits && replicasOf(context.state, side.main).length > 0)) continue;
    side.width += Math.min(more, spare);
    spare -= Math.min(more, spare);
  }
  const unfolded = sides.filter(({ width }) => width > FOLDED_WIDTH);
  const total = unfolded.reduce((sum, { width }) => sum + width, 0);
  for (const side of unfolded) side.width = Math.min(MOST_WIDTH, Math.floor(side.width * (1 + spare / total)));
  const used = sides.reduce((sum, { width }) => sum + width + GUTTER, -GUTTER);
  let x = room.x + Math.floor((room.width - used) / 2) - GUTTER;
  return sides.flatMap(({ parts, main, width }) => {
    x += GUTTER + width;
    return stacked(context, parts, main, { ...room, x: x - width, width });
  });
}

const stripsOf = (parts: readonly ControlPlaneComponent[]): number => (parts.length - 1) * (FOLDED_HEIGHT + GAP);

/** One or two parts above each other. */
function stacked(
  context: Context,
  parts: readonly ControlPlaneComponent[],
  main: ControlPlaneComponent,
  column: Rect,
): [ControlPlaneComponent, ComponentArea][] {
  const isFolded = column.width <= FOLDED_WIDTH;
  const [upper, lower] = parts as [ControlPlaneComponent, ControlPlaneComponent?];
  if (lower === undefined) return [[upper, { area: column, isFolded }]];
  const room = column.height - GAP;
  const above = heightOf(context, upper);
  const below = heightOf(context, lower);
  const isAlone = context.isPinned && main === context.open;
  const areBothOpen = lower === 'scheduler' && !isAlone && above + below <= room;
  const shared = isFolded ? room / 2 : clamp((room * above) / (above + below), above, room - below);
  const split = Math.round(isFolded || areBothOpen ? shared : main === upper ? room - FOLDED_HEIGHT : FOLDED_HEIGHT);
  const placeOf = (part: ControlPlaneComponent, area: Rect): [ControlPlaneComponent, ComponentArea] => [
    part,
    { area, isFolded: isFolded || (!areBothOpen && part !== main) },
  ];
  return [
    placeOf(upper, { ...column, height: split }),
    placeOf(lower, { ...column, y: column.y + split + GAP, height: room - split }),
  ];
}
