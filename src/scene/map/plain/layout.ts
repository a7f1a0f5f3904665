/** The plain map has no gutter, and fills a sheet that does not scroll. */

import { destinationsOf } from '../../../model/requests.ts';
import { bottom, centre, clamp, columns, inset, type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import { around, shifted } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { WIDE } from '../../kit/sheet/sheet.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import { columnsOf } from '../contents/columns.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import type { Part } from '../contents/parts.ts';
import { headingOf } from '../heading-layout.ts';
import { hasPods, type Layout, type PlacedRow, placeRow } from '../layout.ts';
import { AGENT_PITCH, GAP, NODE_HEAD, WAITING_HEIGHT } from '../measures.ts';
import type { PlaneLayout } from '../plane-layout.ts';
import type { Trail } from './cards.ts';
import { Cast } from './cast.ts';
import { inOneRow } from './contents.ts';
import { plainParts } from './parts.ts';
import { controlPlaneNode } from './static-pods.ts';

/** The smallest sheets with the control plane beside the nodes, and below them before agents and users are added. */
const WITH_PLANE = { beside: { width: 990, height: 490 }, below: { width: 480, height: 516 } };
const WITHOUT_PLANE = { width: 480, height: 320 };
/** At this scale the smallest type has 15 px. */
const LEGIBLE = 15.3 / SMALL;
const LARGEST = { width: 1180, height: 800 };
const LEAST_COLUMN = 140;
const ROW = { least: 62, named: 84, most: 240 };
/** Above the pods, for the customers' pipe. */
const PIPE_LANE = 22;
const WIRE_ROOM = 38;
/** Beside the control plane, by the number of agents. */
const AGENT_PITCHES = [0, 96, 66, 66];
const STATIC_PODS_HEIGHT = 190;
const HELP_HEIGHT = 76;

/** It has the shape of its room, and is as small as its contents allow, so that its type is large. */
export function sheetFor(room: Size, sheet: Sheet): Size {
  const cast = new Cast(sheet);
  // Present mode enlarges the whole scene.
  const legible = sheet.focus.guided?.isPresented ? 0 : LEGIBLE;
  const scaleOf = ({ width, height }: Size): number => Math.min(room.width / width, room.height / height);
  const lines = ['kubelet', 'containerd', 'kube-proxy', 'users'].filter((part) => cast.has(part)).length;
  const beside = scaleOf(WITH_PLANE.beside);
  const below = scaleOf({ ...WITH_PLANE.below, height: WITH_PLANE.below.height + lines * 44 });
  const scale = cast.has('apiserver')
    ? Math.max(beside, beside < LEGIBLE ? Math.min(0.9, below) : 0)
    : Math.max(scaleOf({ width: 820, height: 520 }), Math.min(legible, scaleOf(WITHOUT_PLANE)));
  return {
    width: Math.round(Math.min(LARGEST.width, room.width / scale)),
    height: Math.round(Math.min(LARGEST.height, room.height / scale)),
  };
}

const isBesideOn = ({ width }: Size): boolean => width >= WIDE.width;

export const hasPipes = (sheet: Sheet, { hasUsers }: Contents): boolean => hasUsers && sheet.choice('pipes') !== 'none';

/** Makes the sheet taller if even one row does not fit. */
export function plainLayoutOf(sheet: Sheet, cast: Cast, contents: Contents, trail: Trail): Layout {
  const hasPlane = cast.has('apiserver');
  const isPlaneBeside = hasPlane && isBesideOn(sheet);
  const planeWidth = isPlaneBeside ? 0.47 * sheet.width : sheet.width - 4;
  const planeHeight = hasPlane && !isPlaneBeside ? Math.max(340, (contents.hasUsers ? 0.48 : 0.54) * sheet.height) : 0;
  const forksAbove = contents.hasUsers && contents.rows.every(({ bars }) => bars.length === 0);
  const left = contents.hasUsers && !forksAbove ? (hasPlane || sheet.isNarrow ? 30 : 64) : 4;
  const end = sheet.width - 4 - (isPlaneBeside ? planeWidth + WIRE_ROOM : cast.has('kube-proxy') ? 10 : 0);
  const shown = columnsOf(
    sheet,
    contents.nodes,
    contents.important,
    clamp(Math.floor((end - left) / LEAST_COLUMN), 3, 5),
  );

  const strip = rect(4, 2, end - 4, stripHeight(sheet, cast, contents));
  const top = bottom(strip) + (forksAbove ? clamp(0.4 * strip.height, 32, 70) : strip.height > 0 ? GAP : 2);
  // Pipes come from above, so a node stands on its bar unless wires need its foot.
  const foot = hasPlane ? 0 : NODE_HEAD + 4;
  const headEnd = top + (hasPlane ? NODE_HEAD : 0) + 6;
  const agentsHeight =
    foot +
    contents.agents.length *
      (isPlaneBeside
        ? (AGENT_PITCHES[contents.agents.length] ?? 0)
        : sheet.height > 660 && contents.agents.length === 1
          ? 62
          : AGENT_PITCH) +
    2;
  const below = hasPlane
    ? WIRE_ROOM + (isPlaneBeside ? 36 : planeHeight)
    : 8 + (trail.waiting.length > 0 ? WAITING_HEIGHT : 0);
  const room = rect(left, headEnd, end - left, sheet.height - headEnd - agentsHeight - below);
  const rows = rowsIn(sheet, cast, contents, room);
  const rowsEnd = Math.max(
    bottom(room),
    headEnd + (controlPlaneNode(sheet, cast) ? STATIC_PODS_HEIGHT : 0),
    ...rows.map(({ area }) => bottom(area)),
  );
  sheet.height += rowsEnd - bottom(room);

  const agents = { ...room, y: rowsEnd, height: agentsHeight };
  const areas = columns({ ...room, y: top, height: bottom(agents) - top }, shown.length, GAP);
  const forPlane = isPlaneBeside
    ? rect(end + WIRE_ROOM, 4, planeWidth, sheet.height - GAP)
    : rect(2, bottom(agents) + WIRE_ROOM, planeWidth, planeHeight - 4);
  const none = { ...agents, height: 0 };
  return {
    hasGutter: false,
    isThin: false,
    alerts: [],
    users: strip,
    forksAbove,
    hasBarsBelow: !hasPlane,
    street: contents.hasUsers ? strip : undefined,
    headEnd,
    columns: shown.map((column, i) => ({ ...column, area: areas[i] as Rect })),
    rows,
    capacity: none,
    rules: none,
    agents,
    agentLines: contents.agents.map((agent) => [agent]),
    plane: hasPlane ? boardLayoutOf(plainParts(sheet, cast, trail), trail, forPlane, isPlaneBeside) : undefined,
    isPlaneBeside,
    history: none,
    shelf: none,
  };
}

/** Of the strip above the nodes. The street gives way to the control plane, and to further rows. */
function stripHeight({ width, height, isNarrow }: Sheet, cast: Cast, { hasUsers, rows }: Contents): number {
  if (cast.isGrowing) return HELP_HEIGHT;
  if (!hasUsers) return 0;
  if (cast.has('apiserver')) return isBesideOn({ width, height }) ? 76 : 64;
  if (height < Math.min(600, 310 + 100 * Math.max(1, rows.length))) return 86;
  if (height >= 620 && rows.length < 2) return Math.max(250, 0.39 * height);
  return isNarrow ? 150 : 174;
}

function rowsIn(sheet: Sheet, cast: Cast, contents: Contents, room: Rect): PlacedRow[] {
  const called = new Set(destinationsOf(sheet.state, contents.users).map(({ pod }) => pod));
  const hasLane = ({ bars, shown }: ShownRow, i: number): boolean =>
    contents.hasUsers && bars.length === 0 && i > 0 && shown.some(({ key }) => called.has(key));
  const place = (rows: readonly ShownRow[], height: number): PlacedRow[] => {
    let { y } = room;
    return rows.map((row, i) => {
      const forHeading = { width: room.width, cellWidth: Infinity, isThin: false, hasGutter: false };
      const placed = placeRow(row, headingOf(sheet, contents, row, forHeading), { ...room, y, height }, forHeading);
      const shift = hasLane(row, i) ? PIPE_LANE : 0;
      y = bottom(placed.area) + shift + 2;
      return {
        ...placed,
        area: { ...placed.area, height: placed.area.height + shift },
        cells: { ...placed.cells, y: placed.cells.y + shift },
      };
    });
  };
  const shareOf = (rows: readonly ShownRow[]): number =>
    (bottom(room) - bottom(place(rows, 0).at(-1)?.area ?? room)) / Math.max(1, rows.filter(hasPods).length);
  const least = cast.has('apiserver') ? ROW.least : ROW.named;
  const areNamed = contents.rows.length <= MOST_NAMED_ROWS && contents.rows.some(({ hasHeading }) => hasHeading);
  const rows = areNamed || shareOf(contents.rows) >= least ? contents.rows : inOneRow(sheet, cast, contents.rows);
  return place(rows, clamp(shareOf(rows), least - 2, ROW.most));
}

/** So many rows keep their headings even if the sheet has to grow. */
const MOST_NAMED_ROWS = 4;

const BOARD_HEAD = 60;
const TITLE_HEIGHT = 28;

/** The API server is a board, and each other part stands beside the card that it usually writes. */
function boardLayoutOf(
  parts: readonly Part[],
  { cards, slots, isOfOutage }: Trail,
  room: Rect,
  isBeside: boolean,
): PlaneLayout {
  const board = rect(
    room.x + GAP,
    room.y + (isBeside ? TITLE_HEIGHT : 0) + 6,
    parts.length > 1 ? 0.47 * room.width : room.width - 2 * GAP,
    room.height - TITLE_HEIGHT - 14,
  );
  const pitch =
    (board.height - BOARD_HEAD - 2) / (parts.length === 1 && !cards[0]?.entry ? Math.max(3, cards.length) : slots);
  const slotAt = (i: number): Rect =>
    rect(
      board.x + 6,
      board.y + (isBeside ? GAP : BOARD_HEAD) + i * pitch,
      board.width - 12,
      pitch - (isBeside ? 8 : 4),
    );
  const isBare = cards.every(({ words }) => words === '');
  // Small cards have no places that the parts would have to match.
  const isSpread = isBare && cards.length > 0 && parts.length <= 4 && parts[0]?.id !== 'kubectl';
  const isLong = isOfOutage && slots === 5 && !isSpread;
  const places: Readonly<Record<string, number>> = {
    kubectl: 0,
    'controller-manager': isSpread ? 0 : 1,
    scheduler: isLong ? 3 : 2,
    'cloud-controller-manager': isLong ? 2 : 3,
    etcd: slots - 1,
  };
  // Beside the nodes, the board has its name at its foot, where their wires and that of etcd arrive.
  const foot = { ...board, y: bottom(board) - BOARD_HEAD + 2, height: BOARD_HEAD - 2 };
  const x = right(board) + 0.11 * room.width;
  const spokes = parts.flatMap((part) => {
    const place = places[part.id];
    if (place === undefined) return [];
    const slot = isBeside && !isSpread && part.id === 'etcd' ? foot : slotAt(place);
    const hasNeighbour = parts.some(({ id }) => Math.abs((places[id] ?? place) - place) === 1);
    const area = inset(
      { ...slot, x, width: right(room) - GAP - x },
      0,
      Math.max(hasNeighbour || part.id === 'kubectl' ? 0 : -7, (slot.height - 84) / 2),
    );
    return {
      ...part,
      area:
        part.id === 'kubectl'
          ? { ...area, y: area.y + (isBeside ? 12 : 0), height: area.height - (isBeside ? 16 : 4) }
          : area,
    };
  });
  const smallSlotAt = (i: number): Rect =>
    around(shifted(centre(board), 62 * (i < 3 ? i - 1 : i - 3.5), i < 3 ? -100 : 100), 50, 56);
  const corner = slotAt(1).y - 5;
  return {
    frame: room,
    // The reader stands outside the control plane.
    grounds: parts.some(({ id }) => id === 'kubectl')
      ? [
          { ...room, width: board.width + 2 * GAP },
          { ...room, y: corner, height: bottom(room) - corner },
        ]
      : [room],
    title: { ...board, y: isBeside ? room.y + 3 : bottom(board) + 7, height: TITLE_HEIGHT },
    machines: [],
    spokes,
    apiserver: {
      ...(parts.find(({ id }) => id === 'apiserver') as Part),
      area: board,
      nameArea: isBare ? board : isBeside ? foot : { ...foot, y: board.y },
    },
    outside: [],
    cards: cards.map((card, i) => ({ ...card, area: isBare ? smallSlotAt(i) : slotAt(i) })),
  };
}
