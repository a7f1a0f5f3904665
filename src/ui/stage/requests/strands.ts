import { CLOUD, CLOUD_HOST } from '../../session/cloud.ts';
import type { End } from '../../session/request-ends.ts';
import type { Session } from '../../session/session.ts';
import { bottom, type Point, type Rect, rect } from '../geometry.ts';
import { balancerAt } from '../layout/cloud.ts';
import type { Layout, MachineBox } from '../layout/types.ts';
import { placeOf, seatsOf } from '../seats.ts';

/** The way of all requests that go to one endpoint, or of many to one node: up from the users, into a node, and on. */
export interface Strand {
  readonly id: string;
  readonly ends: readonly End[];
  readonly isBad: boolean;
  readonly points: readonly Point[];
}

/** From the middle of one strand to that of the next. */
const APART = 6;
/** More of them are one trunk, and a rail under the nodes. */
const MOST = 6;

const isLowest = ({ machines }: Layout, { rect: { y } }: MachineBox): boolean =>
  machines.every((other) => other.rect.y <= y + 1);

/** To the lowest row of nodes a line goes straight up, to another one between the columns. */
const columnOf = (layout: Layout, box: MachineBox): number =>
  box.rect.x + (isLowest(layout, box) ? layout.measures.wire : -layout.measures.gap / 2);

/** Where requests come up from the users to the node of that name. */
export function trunkAt(layout: Layout, entry: string | undefined): number {
  if (entry === CLOUD_HOST) return balancerAt(layout);
  const box = layout.machines.find(({ name }) => name === entry);
  return box === undefined ? layout.under.x + layout.measures.wire : columnOf(layout, box);
}

/** Where the rules of the node that requests come in at are shown; undefined when there is no room below it. */
export function tabOf(layout: Layout, entry: string | undefined): Rect | undefined {
  const { machines, under, measures } = layout;
  const box = machines.find(({ name }) => name === entry);
  if (box === undefined || !isLowest(layout, box) || under.height < measures.tab + 4) return undefined;
  return rect(box.rect.x + measures.name - 2, bottom(box.rect) - 1, box.rect.width - measures.name, measures.tab);
}

/** The strands to these ends, from left to right. */
export function strandsOf(
  session: Session,
  layout: Layout,
  entry: string | undefined,
  ends: readonly End[],
): readonly Strand[] {
  const { cards, machines, under, measures } = layout;
  const from = cards.users?.y;
  if (from === undefined) return [];
  const isFew = ends.length <= MOST;
  const trunk = trunkAt(layout, entry);
  const cloud = cards[CLOUD];
  if (cloud !== undefined && ends.length === 1 && ends[0]?.node === CLOUD_HOST)
    return [
      {
        id: CLOUD,
        ends,
        isBad: true,
        points: [
          { x: trunk, y: from },
          { x: trunk, y: cloud.y + cloud.height / 2 },
        ],
      },
    ];
  const bundles = machines
    .toSorted((a, b) => columnOf(layout, a) - columnOf(layout, b))
    .flatMap((box) => {
      const there = ends.filter(({ node }) => node === box.name);
      return isFew ? there.map((end) => ({ box, ends: [end] })) : there.length > 0 ? [{ box, ends: there }] : [];
    });
  const level = Math.max(...machines.map((box) => bottom(box.rect))) + Math.min(measures.tab, under.height) / 2;
  return bundles.map(({ box, ends }, i) => {
    const isBad = ends.some((end) => end.isBad);
    const column = columnOf(layout, box);
    const x =
      trunk + (isFew ? (i - (bundles.length - 1) / 2) * APART : isBad ? APART * (Math.sign(column - trunk) || 1) : 0);
    // Whoever goes further runs below those who turn up before.
    const passed = new Set(
      bundles.map((one) => columnOf(layout, one.box)).filter((at) => (at - trunk) * (column - at) > 0),
    );
    const y = level + (isFew ? Math.min(passed.size, 2) * APART : 0);
    const up = [
      { x, y: from },
      { x, y },
      { x: column, y },
    ];
    if (isBad && isLowest(layout, box)) {
      // The tab is in the way of a mark.
      const points = column === trunk ? [up[0]!, { x, y: level + measures.tab / 2 + 6 }] : up;
      return { id: `${box.name} ${ends[0]?.endpoint}`, ends, isBad, points };
    }
    const points = [...up, ...into(session, layout, box, isFew ? ends[0]?.pod : undefined, isFew || isBad)];
    return { id: `${box.name} ${isFew ? ends[0]?.endpoint : ''}`, ends, isBad, points };
  });
}

/** From the rail to the pod where no words are in the way, else to the edge of its card. */
function into(
  session: Session,
  layout: Layout,
  box: MachineBox,
  pod: string | undefined,
  goesUp: boolean,
): readonly Point[] {
  const x = columnOf(layout, box);
  const edge = bottom(box.rect);
  if (!isLowest(layout, box))
    return goesUp
      ? [
          { x, y: edge - 8 },
          { x: box.rect.x + 2, y: edge - 8 },
        ]
      : [];
  const { slots, grid } = seatsOf(session, box, layout.measures);
  const slot = pod === undefined ? -1 : slots.indexOf(pod);
  if (slot < 0 || slot % grid.columns !== 0 || !['named', 'short'].includes(grid.mode) || box.figures !== undefined)
    return [{ x, y: edge }];
  const seat = placeOf(session, box, pod!, layout.measures);
  if (slot + grid.columns >= slots.length) return [{ x, y: bottom(seat) - 3 }];
  const [side, y] = [box.rect.x + 7, seat.y + seat.height / 2 - 2];
  return [
    { x, y: edge - 6 },
    { x: side, y: edge - 6 },
    { x: side, y },
    { x: seat.x, y },
  ];
}
