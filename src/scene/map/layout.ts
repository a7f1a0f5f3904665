/** Where everything on the map stands, in the units of its sheet. */

import { wrap } from '../kit/drawing/measure.ts';
import { bottom, clamp, columns, point, type Rect, rect, type Size } from '../kit/geometry.ts';
import { groupBy } from '../kit/group-by.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL, widestOf } from '../kit/sheet/type.ts';
import { type Column, columnsOf } from './contents/columns.ts';
import { type Alert, alertsOf } from './contents/components.ts';
import type { Bar, Contents, ShownRow } from './contents/index.ts';
import type { Row } from './contents/rows.ts';
import { isOnSwitch } from './drawing/switches.ts';
import { type Heading, type HeadingRoom, hasNamesake, headingOf, stepperOf } from './heading-layout.ts';
import {
  AGENT_PITCH,
  AGENTS_SIDE_BY_SIDE,
  ALERT_INDENT,
  ALERT_LINES,
  BAND,
  BAR,
  CHIP_PITCH,
  CREDIT,
  ENTRANCE_PITCH,
  flow,
  GAP,
  LINE,
  MARGIN,
  METER_PITCH,
  NODE_HEAD,
  RULE_LINES,
  TAB_WIDTH,
  USERS_HEIGHT,
} from './measures.ts';
import { heightBelow, type PlaneLayout, planeLayoutOf } from './plane-layout.ts';
import { TEXT } from './text.ts';

export interface Layout {
  /** Headings stand beside the columns, and not across them. */
  readonly hasGutter: boolean;
  /** Rows are thin: pods have their words beside them, and a bar is a line. */
  readonly isThin: boolean;
  readonly alerts: readonly Placed<Alert>[];
  readonly users: Rect;
  /** Where room was made for all calls: how far the first lane is from the rows, and each from the next. */
  readonly lanes?: { readonly first: number; readonly pitch: number };
  /** Where there is room, the users are customers in front of a shop. */
  readonly street?: Rect;
  /** No Service is drawn, so the customers' pipe branches above the nodes. */
  readonly forksAbove?: boolean;
  /** The nodes have their names at their feet, as in the close-ups. */
  readonly hasBarsBelow?: boolean;
  /** Everything above this stays in sight while the rest scrolls. */
  readonly headEnd: number;
  readonly columns: readonly Placed<Column>[];
  readonly rows: readonly PlacedRow[];
  /** The strips at the foot of the columns. That of a layer which is off has no height. */
  readonly capacity: Rect;
  readonly rules: Rect;
  readonly agents: Rect;
  readonly agentLines: readonly (readonly string[])[];
  readonly plane?: PlaneLayout;
  readonly isPlaneBeside: boolean;
  /** It comes with the components: in the free corner below the headings, or else below the control plane. */
  readonly history: Rect;
  readonly shelf: Rect;
}

export type Placed<T> = T & { readonly area: Rect };

export interface PlacedRow extends ShownRow {
  readonly bars: readonly Placed<Bar>[];
  /** Its ground, across all columns. */
  readonly area: Rect;
  readonly heading: Placed<Heading>;
  /** The strip in which its pods stand. */
  readonly cells: Rect;
  /** In a figure, its pods are all of the size at which so many fit in a cell. */
  readonly fullest?: number;
}

const MOST_COLUMNS = 6;
const COLUMN = { least: 156, comfortable: 250, most: 520 };
const GUTTER = { least: 280, most: 400 };
const PLANE_WIDTH = 336;
/** The height of the strip for a row's pods. */
const CELLS = { oneLine: 30, thin: 44, least: 90, comfortable: 156, most: 190 };
/** Between the columns and the control plane, for the wires. */
const WIRE_ROOM = 22;

/** From this width of the sheet on, the control plane stands beside the nodes. */
const LEAST_WITH_PLANE = 880;
const LEAST_WITH_GUTTER = 840;
const LEAST_FOR_THREE = 440;
const LEAST_ROWS_HEIGHT = 360;
/** Beside a task the room is tall, and the nodes fill it. */
const ROWS_BESIDE_TASK = 600;
const STREET_HEIGHT = 174;
const LOW_SHEET = 720;

/** Whether a sheet of this width lacks the room for headings beside the columns. */
export const isNarrowSheet = (width: number, hasComponents: boolean): boolean =>
  width - (hasComponents ? PLANE_WIDTH + WIRE_ROOM : 0) < LEAST_WITH_GUTTER;

/** The size at which nothing is cramped. With more room than this, the whole map grows. */
export function comfortableSize(contents: Contents): Size {
  const { nodes } = contents;
  const columns = clamp(nodes.length, 3, MOST_COLUMNS) * COLUMN.comfortable;
  const hasPlane = contents.plane !== undefined;
  const height = 150 + roomyHeight(contents, CELLS.comfortable) + sum(Object.values(feetOf(contents, false, false)));
  return {
    width: GUTTER.most + columns + (hasPlane ? PLANE_WIDTH : 0),
    height: Math.max(height + (wantsStreet(contents) ? STREET_HEIGHT : 0), hasPlane ? 680 : 0),
  };
}

export function layoutOf(sheet: Sheet, contents: Contents): Layout {
  const { layers, nodes, important } = contents;
  const hasPlane = contents.plane !== undefined;
  const left = layers.has('traffic') ? sheet.by(66, 32) : MARGIN;
  const isLow = sheet.height < LOW_SHEET;
  const isPlaneBeside = hasPlane && sheet.width >= LEAST_WITH_PLANE;
  const end = sheet.width - sheet.by(MARGIN, 6) - (isPlaneBeside ? PLANE_WIDTH + WIRE_ROOM : 0);
  const gutter = sheet.by(Math.round(clamp(0.3 * (end - left), GUTTER.least, GUTTER.most)), 0);
  const across = end - left - gutter;
  const most = clamp(Math.floor((across + GAP) / (COLUMN.least + GAP)), across < LEAST_FOR_THREE ? 2 : 3, MOST_COLUMNS);
  const shown = columnsOf(sheet, nodes, important, most);

  const street = hasStreet(sheet, contents) ? rect(4, 2, end - 4, STREET_HEIGHT) : undefined;
  const forAlerts = street ? rect(left, bottom(street) + 6, end - left, 0) : rect(MARGIN, 6, end - MARGIN, 0);
  const faultsOfSlides = sheet.focus.guided?.leftBySlides?.faults;
  const broken = alertsOf(sheet.state, shown, isPlaneBeside, faultsOfSlides);
  const unseen = broken.filter(({ fault }) => !(isPlaneBeside && isOnSwitch(sheet, fault)));
  const alerts = placeAlerts(unseen, forAlerts);
  const top = Math.max(street ? bottom(street) : 0, ...alerts.map(({ area }) => bottom(area))) + GAP;
  const users = rect(
    MARGIN,
    top,
    sheet.by(left + gutter - GAP, end) - MARGIN,
    contents.hasUsers ? sheet.by(USERS_HEIGHT, 52) : 0,
  );
  const columnsTop = sheet.by(top, bottom(users) + 4);
  const headEnd = columnsTop + NODE_HEAD + (layers.has('capacity') ? 3 : 2) * LINE + 4;

  const isSlim = across / shown.length < AGENTS_SIDE_BY_SIDE;
  const feet = feetOf(contents, isSlim, isLow);
  const planeHeight = contents.plane && !isPlaneBeside ? heightBelow(contents.plane) : 0;
  const hasHistory = hasPlane && sheet.focus.hasControls === true && !sheet.focus.guided?.isPresented;
  const historyHeight = hasHistory && !isPlaneBeside ? sheet.by(0, 4 * LINE + 2) : 0;
  const belowColumns = (hasPlane ? WIRE_ROOM : 0) + planeHeight + historyHeight;
  // The users' way to the rules passes above the first row.
  const rowsTop = headEnd + (layers.has('rules') && contents.hasUsers ? 14 : 0);
  const shelfHeight = contents.shelf.length > 0 ? CHIP_PITCH + GAP : 0;
  const free = sheet.height - rowsTop - sum(Object.values(feet)) - belowColumns - shelfHeight - CREDIT;
  const headings = sheet.by(0, (LINE + 6) * contents.rows.filter((row) => hasPods(row) && !hasNamesake(row)).length);
  const isThin = roomyHeight(contents, CELLS.least) + headings > free + top;
  const rows = fitRows(sheet, contents, rect(left, rowsTop, end - left, free), {
    width: sheet.by(gutter - GAP, end - left),
    cellWidth: across / shown.length,
    isThin,
    hasGutter: !sheet.isNarrow,
  });

  // The nodes keep their height while rows come and go.
  const leastRows = sheet.focus.guided?.isBesideTask ? ROWS_BESIDE_TASK : LEAST_ROWS_HEIGHT;
  const rowsEnd = Math.max(rowsTop + Math.min(free, leastRows), ...rows.map(({ area }) => bottom(area) + 6));
  const capacity = rect(left + gutter, rowsEnd, across, feet.capacity);
  const rules = { ...capacity, y: bottom(capacity), height: feet.rules };
  const agents = { ...rules, y: bottom(rules), height: feet.agents };
  const width = Math.min(across, Math.max(2, shown.length) * COLUMN.most);
  const areas = columns(rect(left + gutter, columnsTop, width, bottom(agents) - columnsTop), shown.length, GAP);
  const plane = isPlaneBeside
    ? rect(end + WIRE_ROOM, GAP, PLANE_WIDTH, sheet.height - GAP - CREDIT)
    : rect(MARGIN, bottom(agents) + WIRE_ROOM, end - MARGIN, planeHeight);
  return {
    hasGutter: !sheet.isNarrow,
    street,
    isThin,
    alerts,
    users,
    headEnd,
    columns: shown.map((column, i) => ({ ...column, area: areas[i] as Rect })),
    rows,
    capacity,
    rules,
    agents,
    agentLines: agentLinesOf(contents, isSlim),
    plane: contents.plane && planeLayoutOf(sheet, contents.plane, plane, isPlaneBeside),
    isPlaneBeside,
    history: sheet.by(
      rect(MARGIN, rowsEnd, users.width - GAP, hasHistory ? bottom(agents) + WIRE_ROOM - rowsEnd - 2 : 0),
      rect(MARGIN, bottom(plane), plane.width, historyHeight),
    ),
    shelf: rect(MARGIN, bottom(agents) + belowColumns + GAP, end - MARGIN, 0),
  };
}

/** With traffic alone, an app of few rows leaves room for it. */
const wantsStreet = ({ layers, hasUsers, users, rows }: Contents): boolean =>
  layers.size === 1 && hasUsers && users?.isAsking === true && rows.filter(hasPods).length <= 3;

const hasStreet = (sheet: Sheet, contents: Contents): boolean =>
  wantsStreet(contents) && !sheet.isNarrow && sheet.height >= STREET_HEIGHT + 170 + roomyHeight(contents, CELLS.least);

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

/** A narrow sheet has no line to spare for the system's pods on each node. */
export const isCountedInHeading = ({ isSystem, folded }: Row, hasGutter: boolean): boolean =>
  !hasGutter && isSystem && folded !== undefined;

export const hasPods = ({ type }: Row): boolean => type === 'owner' || type === 'bare-pods';

export function feetOf(
  contents: Contents,
  isSlim: boolean,
  isLow: boolean,
): Record<'capacity' | 'rules' | 'agents', number> {
  const { layers, service } = contents;
  const ruleLines = isLow ? RULE_LINES - 1 : RULE_LINES;
  return {
    capacity: layers.has('capacity') ? 2 * METER_PITCH + LINE + 4 : 0,
    rules: layers.has('rules') && service ? (ruleLines + 1) * LINE + 16 : 0,
    agents: agentLinesOf(contents, isSlim).length * AGENT_PITCH + 4,
  };
}

export const agentLinesOf = ({ agents }: Contents, isSlim: boolean): string[][] => [
  ...groupBy(agents, (agent) => (agent === 'containerd' && !isSlim ? 'kubelet' : agent)).values(),
];

/** It depends only on which objects there are, so that no fault turns the rows thin. */
function roomyHeight({ rows }: Contents, cells: number): number {
  const barsOf = ({ bars }: ShownRow): number =>
    sum(bars.map(({ entrances }) => BAR.roomy + entrances.length * ENTRANCE_PITCH));
  return sum(rows.map((row) => barsOf(row) + (hasPods(row) ? cells : row.type === 'band' ? BAND : 0) + GAP));
}

/** The rows, as high as the room allows. If even the lowest do not fit, the map scrolls. */
function fitRows(sheet: Sheet, contents: Contents, room: Rect, forHeadings: HeadingRoom): PlacedRow[] {
  const { isThin } = forHeadings;
  const headings = contents.rows.map((row) => {
    const stepper = sheet.isAskedFor(`scale-up/${row.id}`) ? stepperOf(sheet, row) : 0;
    return headingOf(sheet, contents, row, { ...forHeadings, stepper });
  });
  const place = (cells: number): PlacedRow[] => {
    let y = room.y + (contents.rows.every(({ isSystem }) => isSystem) ? cells : 0);
    return contents.rows.map((row, i) => {
      const placed = placeRow(row, headings[i] as Heading, { ...room, y, height: cells }, forHeadings);
      y = bottom(placed.area) + (cells === CELLS.oneLine ? 1 : isThin ? 3 : GAP);
      return placed;
    });
  };
  const least = headings.some(({ hasTab }) => hasTab) ? CELLS.oneLine : CELLS.thin;
  for (let cells = CELLS.most; cells > least; cells -= 4) {
    const rows = place(cells);
    if (rows.every(({ area }) => bottom(area) + 6 <= bottom(room))) return rows;
  }
  return place(least);
}

/** `room` has the height that its pods get. Without a gutter the heading stands above its bars. */
export function placeRow(row: ShownRow, heading: Heading, room: Rect, { isThin, hasGutter }: HeadingRoom): PlacedRow {
  const isAbove = !hasGutter && heading.onBar === undefined;
  let y = room.y + (isAbove ? heading.height + 2 : 0);
  const bars = row.bars.map((bar) => {
    const area = rect(room.x, y + bar.entrances.length * ENTRANCE_PITCH, room.width, isThin ? BAR.thin : BAR.roomy);
    y = bottom(area) + 1;
    return { ...bar, area };
  });
  // Beside the Service's name a thin bar is only a line, and the pods move up to it.
  const lift = isThin && hasGutter && bars.length > 0 ? BAR.thin - (heading.hasTab ? 0 : BAR.line) : 0;
  const cells = rect(
    room.x,
    y - lift,
    room.width,
    hasPods(row) ? room.height : row.folded && !isCountedInHeading(row, hasGutter) ? BAND : 0,
  );
  const corner = heading.hasTab
    ? point(room.x + TAB_WIDTH - 6, cells.y + 3)
    : point(room.x, isAbove ? room.y : hasGutter ? y : bottom(cells));
  const area = { ...corner, width: heading.width, height: heading.height };
  const top = isAbove ? room.y : (bars.at(-1)?.area.y ?? y);
  return {
    ...row,
    bars,
    cells,
    heading: { ...heading, area },
    area: rect(room.x, top, room.width, Math.max(bottom(cells), bottom(area)) - top),
  };
}

/** Side by side where they fit, and a long one in several lines. */
export function placeAlerts(alerts: readonly Alert[], room: Rect): Placed<Alert>[] {
  const rest = alerts.length > MOST_ALERTS ? alerts.slice(MOST_ALERTS - 1) : [];
  const shown = alerts.slice(0, alerts.length - rest.length);
  if (rest.length > 0) shown.push({ id: 'fault/more', words: TEXT.moreFaults(rest.length) });
  return flow(shown, room, ({ words }) => {
    const lines = wrap(words, { size: SMALL, isBold: true }, room.width - ALERT_INDENT - GAP, ALERT_LINES);
    return { width: widestOf(lines) + ALERT_INDENT + GAP, height: lines.length * LINE + GAP };
  });
}

const MOST_ALERTS = 8;
