/** The plain map has no gutter, and fills a sheet that does not scroll. */

import { destinationsOf } from '../../../model/traffic/requests.ts';
import { bottom, clamp, columns, type Rect, rect, type Size } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { WIDE } from '../../kit/sheet/sheet.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import { columnsOf } from '../contents/columns.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import { headingOf, stepperOf } from '../heading-layout.ts';
import { hasPods, type Layout, type PlacedRow, placeRow } from '../layout.ts';
import { AGENT_PITCH, CHIP_PITCH, GAP, NODE_HEAD, WAITING_HEIGHT } from '../measures.ts';
import { boardLayoutOf } from './board-layout.ts';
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
const STATIC_PODS_HEIGHT = 190;
const HELP_HEIGHT = 76;

/** It has the shape of its room, and is as small as its contents allow, so that its type is large. */
export function sheetFor(room: Size, sheet: Sheet): Size {
  // A hidden stage has no room at all.
  if (room.width <= 0 || room.height <= 0) return WIDE;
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

/** Makes the sheet taller if even one row does not fit. */
export function plainLayoutOf(sheet: Sheet, cast: Cast, contents: Contents, trail: Trail): Layout {
  const hasPlane = cast.has('apiserver');
  const isPlaneBeside = hasPlane && isBesideOn(sheet);
  // A slide with customers may pull a plug, and the node needs room for its whole name beside it.
  const planeShare = sheet.focus.guided?.isPresented && contents.hasUsers && trail.slots === 4 ? 0.445 : 0.47;
  const planeWidth = isPlaneBeside ? planeShare * sheet.width : sheet.width - 4;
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
  const agentsHeight = foot + contents.agents.length * agentPitch(sheet, contents.agents.length) + 2;
  const shelfHeight = contents.shelf.length > 0 ? CHIP_PITCH + 4 : 0;
  const below = hasPlane
    ? WIRE_ROOM + (isPlaneBeside ? 36 : planeHeight)
    : 8 + shelfHeight + (trail.waiting.length > 0 ? WAITING_HEIGHT : 0);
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
    shelf: { ...none, y: sheet.height - CHIP_PITCH },
  };
}

/** An agent is tall enough to say what it does where there is height to spare. */
function agentPitch(sheet: Size, count: number): number {
  if (isBesideOn(sheet)) return count === 1 ? 96 : 66;
  return sheet.height > 660 && count === 1 ? 62 : AGENT_PITCH;
}

/** Of the strip above the nodes. The street gives way to the control plane, and to further rows. */
function stripHeight({ width, height, isNarrow }: Sheet, cast: Cast, { hasUsers, rows }: Contents): number {
  if (cast.isGrowing) return HELP_HEIGHT;
  if (!hasUsers) return 0;
  if (cast.has('apiserver')) return isBesideOn({ width, height }) ? 76 : 64;
  if (height < Math.min(600, 310 + 100 * Math.max(1, rows.length))) return 86;
  if (height >= 620 && rows.length < 2 && !cast.isAskedFor('objects')) return Math.max(250, 0.39 * height);
  return isNarrow ? 150 : 174;
}

function rowsIn(sheet: Sheet, cast: Cast, contents: Contents, room: Rect): PlacedRow[] {
  const called = new Set(destinationsOf(sheet.state, contents.users).map(({ pod }) => pod));
  const hasLane = ({ bars, shown }: ShownRow, i: number): boolean =>
    contents.hasUsers && bars.length === 0 && i > 0 && shown.some(({ key }) => called.has(key));
  const place = (rows: readonly ShownRow[], height: number): PlacedRow[] => {
    let { y } = room;
    return rows.map((row, i) => {
      const forHeading = {
        width: room.width,
        cellWidth: Infinity,
        isThin: false,
        hasGutter: false,
        stepper: sheet.focus.guided?.isBesideTask ? stepperOf(sheet, row) : 0,
      };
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
